public import Text
public import YAML

/// One container of a pod, whatever its role.
///
/// A class, so that what was read of it is read once.
public final class Container: Sendable {
  /// What part a container plays in its pod's life.
  public enum Role: String, Sendable {
    case main = "container"
    case initial = "init container"
    /// An init container with `restartPolicy: Always`, which runs beside the main ones.
    case sidecar = "sidecar"
    case ephemeral = "ephemeral container"
  }

  public let node: Node
  public let role: Role
  public let name: String
  public let image: ImageReference?
  /// Its requests and limits: the node of `resources`.
  public let resources: Node?
  public let readinessProbe: Node?
  public let livenessProbe: Node?
  public let ports: [Node]
  public let environment: [Node]
  /// Whether it takes variables from a ConfigMap.
  public let loadsConfigMaps: Bool
  /// `command` and `args`, the whole argument vector as far as the manifest tells it.
  public let arguments: [Node]
  public let securityContext: Node?
  /// Whether it runs in privileged mode.
  public let isPrivileged: Bool
  let knownSettings = Once<[Setting]>()

  public init(_ node: Node, role: Role) {
    self.node = node
    self.role = role
    name = node["name"]?.text ?? ""
    let name = name
    image = node["image"]?.text.map { ImageReference($0, ofContainer: name) }
    resources = node["resources"]
    readinessProbe = Self.probe("readinessProbe", in: node)
    livenessProbe = Self.probe("livenessProbe", in: node)
    securityContext = node["securityContext"]
    isPrivileged = securityContext["privileged"]?.bool == true
    ports = node["ports"].items
    environment = node["env"].items
    loadsConfigMaps =
      (node["envFrom"].items + environment).contains {
        ($0["configMapRef"] ?? $0["valueFrom"]["configMapKeyRef"]) != nil
      }
    arguments = node["command"].items + node["args"].items
  }

  public var location: Location { node.location }
  /// Its name in a sentence. The steps of workflows may have none.
  public var mention: String { name.isEmpty ? "a container" : name }
  /// `container web`, or only `container` if it has no name.
  public var phrase: String {
    name.isEmpty || name == "container"
      ? "container" : "container \(name.withPlaceholdersAsWritten)"
  }
  public var imageLocation: Location { node["image"]?.location ?? node.location }

  /// Whether it runs for as long as the pod does.
  public var runsAlong: Bool { role == .main || role == .sidecar }

  public func request(_ resource: String) -> Quantity? {
    Quantity(resources["requests"][resource])
  }

  public func limit(_ resource: String) -> Quantity? {
    Quantity(resources["limits"][resource])
  }

  /// Whether a request or limit is written, even if its value is a placeholder or no quantity.
  public func writes(_ list: String, _ resource: String) -> Bool {
    for node in [resources, resources[list]] {
      if let text = node?.text { return hasPlaceholder(text) }
    }
    return resources[list][resource].map { !$0.isNull } ?? false
  }

  public func probe(_ kind: String) -> Node? { Self.probe(kind, in: node) }

  private static func probe(_ kind: String, in node: Node) -> Node? {
    guard let probe = node[kind], !probe.isNull else { return nil }
    return probe
  }

  public var startupProbe: Node? { probe("startupProbe") }

  public var volumeMounts: [Node] { node["volumeMounts"].items }
}

extension Container {
  /// Whether a port of this name or number is among the container's ports.
  public func declares(_ port: String) -> Bool {
    ports.contains { $0["name"]?.text == port || $0["containerPort"]?.text == port }
  }

  /// The number of the container's port with this name; any other port as it is written.
  public func number(ofPort port: Node?) -> String {
    guard let text = port?.text else { return "" }
    return ports.first { $0["name"]?.text == text }?["containerPort"]?.text ?? text
  }

  /// Whether it has a `hostPort`. 0 means none.
  public var hasHostPort: Bool {
    ports.contains { $0["hostPort"].given != nil && $0["hostPort"]?.int != 0 }
  }

  /// The innermost volume mount that contains an absolute path.
  public func mount(of path: String) -> Node? {
    func folder(_ mount: Node) -> String { mount["mountPath"]?.text ?? "" }
    return volumeMounts.filter { !folder($0).isEmpty && path.isInside(folder($0)) }
      .max { folder($0).utf8.count < folder($1).utf8.count }
  }
}
