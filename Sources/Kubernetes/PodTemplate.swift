import Text
public import YAML

/// A pod as an object describes it: its metadata and its spec.
///
/// A class, so that what was read of it is read once.
public final class PodTemplate: Sendable {
  /// The node that holds `metadata` and `spec`.
  public let node: Node
  public let spec: Node
  public let containers: [Container]
  public let labels: Labels
  public let securityContext: Node?
  public let volumes: [Node]
  private let volumesByName: [String: [Node]]
  private let mountsByName: [String: [Node]]
  /// The containers that run as long as the pod does.
  public let running: [Container]
  /// Whether an operator adds to what is written, so that missing fields tell nothing.
  public let isPartial: Bool

  /// Whether the container only changes some fields of the sidecar that Istio injects, whose template has
  /// resources and a restricted security context (istio.io, "Installing the Sidecar"). A gateway's has neither.
  public func isInjected(_ container: Container) -> Bool {
    container.name == "istio-proxy" && container.image?.text == "auto" && running.count > 1
      && !node["metadata"]["annotations"].entries.contains {
        ["inject.istio.io/templates", "sidecar.istio.io/proxy"].contains(where: $0.key.hasPrefix)
      }
  }

  /// The node with the `metadata` and `spec` of the pods, for the kinds of object that have one.
  public static func node(ofGroup group: String, kind: String, in object: Node) -> Node? {
    switch (group, kind) {
    case ("", "Pod"): object
    case ("", "PodTemplate"): object["template"]
    // The pod of a Revision is its `spec`, as that of a Pod.
    case ("serving.knative.dev", "Revision"): object
    case ("batch", "CronJob"): object["spec"]["jobTemplate"]["spec"]["template"]
    case ("", "ReplicationController"), ("batch", "Job"),
      ("apps", "Deployment"), ("apps", "ReplicaSet"), ("apps", "StatefulSet"),
      ("apps", "DaemonSet"), ("extensions", "Deployment"), ("extensions", "DaemonSet"),
      ("extensions", "ReplicaSet"), ("apps.openshift.io", "DeploymentConfig"),
      ("argoproj.io", "Rollout"), ("serving.knative.dev", "Service"),
      ("serving.knative.dev", "Configuration"),
      // OpenKruise, `apis/apps/v1alpha1` and `apis/apps/v1beta1`: pods are made from the template
      // as it is.
      ("apps.kruise.io", "CloneSet"), ("apps.kruise.io", "StatefulSet"),
      ("apps.kruise.io", "DaemonSet"), ("apps.kruise.io", "BroadcastJob"):
      object["spec"]["template"]
    default: nil
    }
  }

  /// nil when there is no pod spec, as in a fragment that patches one.
  public convenience init?(_ node: Node?) {
    guard let node, let spec = node["spec"], spec.isMapping else { return nil }
    self.init(node, spec: spec, containers: Self.containers(of: spec))
  }

  /// A pod whose containers are under other keys than those of a pod spec.
  init(
    _ node: Node, spec: Node, containers: [Container], isPartial: Bool = false,
    outerVolumes: [Node] = []
  ) {
    self.node = node
    self.spec = spec
    self.containers = containers
    self.isPartial = isPartial
    running = containers.filter(\.runsAlong)
    labels = Labels(node["metadata"]["labels"])
    securityContext = spec["securityContext"]
    let all: [Node] = spec["volumes"].items + outerVolumes
    volumes = all
    volumesByName = Self.byName(all)
    mountsByName = Self.byName(containers.flatMap(\.volumeMounts))
  }

  private static func byName(_ nodes: [Node]) -> [String: [Node]] {
    var found: [String: [Node]] = [:]
    for node in nodes { found[node["name"]?.text ?? "", default: []].append(node) }
    return found
  }

  public func volume(named name: String?) -> Node? { volumesByName[name ?? ""]?.first }

  /// The mounts of a volume in all containers.
  public func volumeMounts(named name: String?) -> [Node] { mountsByName[name ?? ""] ?? [] }

  /// The containers of a pod spec, in the order in which they start.
  static func containers(of spec: Node) -> [Container] {
    var containers: [Container] = []
    for item in spec["initContainers"].items where item.isMapping {
      let isSidecar = item["restartPolicy"]?.string == "Always"
      containers.append(Container(item, role: isSidecar ? .sidecar : .initial))
    }
    for item in spec["containers"].items where item.isMapping {
      containers.append(Container(item, role: .main))
    }
    for item in spec["ephemeralContainers"].items where item.isMapping {
      containers.append(Container(item, role: .ephemeral))
    }
    return containers
  }

  /// Some containers of a pod without the rest of it, for what its template does not have.
  public static func only(_ containers: [Container]) -> PodTemplate? {
    nothing.map { PodTemplate($0.apart, spec: $0.apart, containers: containers) }
  }

  /// An empty mapping.
  static let nothing = Stream(reading: SourceFile(path: "", text: "{}")).documents.first

  /// A container of which only the image is known, since a chart makes the rest of the pod.
  public static func ofChart(_ container: Container) -> PodTemplate {
    PodTemplate(container.node, spec: container.node, containers: [container])
  }

  /// The same as a part of a pod, whose rest is not known.
  public var partial: PodTemplate {
    PodTemplate(node, spec: spec, containers: containers, isPartial: true)
  }

  public var annotations: Labels { Labels(node["metadata"]["annotations"]) }
  /// Whether a container mounts the volume, as far as the containers are known.
  public func mounts(_ volume: Node) -> Bool {
    guard !isPartial, let name = volume["name"]?.text else { return true }
    return mountsByName[name] != nil
  }

  public var hostNetwork: Bool { spec["hostNetwork"]?.bool ?? false }
  public var tolerations: [Node] { spec["tolerations"].items }
  public var priorityClassName: String? { spec["priorityClassName"]?.string }
  /// The field that names the service account, in its current or its deprecated spelling.
  public var serviceAccount: Node? {
    spec["serviceAccountName"].given ?? spec["serviceAccount"].given
  }
  public var serviceAccountName: String { serviceAccount?.text ?? "default" }

  /// The names of the ConfigMaps in its volumes, also in projected ones.
  public var mountedConfigMaps: [String] {
    volumes.flatMap { [$0] + $0["projected"]["sources"].items }.compactMap {
      $0["configMap"]["name"]?.text
    }
  }

  /// The value at `path` of the container's security context, else of the pod's.
  public func effectiveSecurity(_ key: String, of container: Container) -> Node? {
    if let own = container.securityContext[key], !own.isNull { return own }
    guard let shared = securityContext[key], !shared.isNull else { return nil }
    return shared
  }

  /// Whether the taint is tolerated; an empty key with `Exists` tolerates everything.
  public func tolerates(key: String, effect: String) -> Bool {
    tolerations.contains { toleration in
      let wanted = toleration["key"]?.text ?? ""
      let effects = toleration["effect"]?.text ?? ""
      let exists = toleration["operator"]?.text == "Exists"
      return (wanted == key || (wanted.isEmpty && exists)) && (effects.isEmpty || effects == effect)
    }
  }
}
