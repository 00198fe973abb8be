import Kubernetes
import Text
import YAML

/// The pods of the inputs, each of them where it is to be judged.
///
/// What a controller makes is judged at the controller, if that is in the inputs. Of the pods that
/// remain, one stands for all of its controller.
struct JudgedPods {
  /// Objects whose pods are as they are written, with at most one pod of each controller.
  private(set) var workloads: [Workload] = []
  /// Pods that operators complete, and containers that a pod has beyond the template of its
  /// controller: injected and ephemeral ones.
  private(set) var fragments: [Workload] = []

  private struct Name: Hashable {
    let kind: String
    let group: String
    let namespace: String
    let name: String

    /// The object that makes controllers with such names, each with a suffix: dumps often leave out
    /// the ReplicaSets between Deployments and their pods.
    var maker: Name? {
      let makers = [
        "apps/ReplicaSet": ("Deployment", "apps"), "batch/Job": ("CronJob", "batch"),
        "/ReplicationController": ("DeploymentConfig", "apps.openshift.io"),
      ]
      guard let (kind, group) = makers["\(group)/\(self.kind)"],
        let dash = name.utf8.lastIndex(of: UInt8(ascii: "-"))
      else { return nil }
      return Name(kind: kind, group: group, namespace: namespace, name: String(name[..<dash]))
    }
  }

  /// Pods of one controller, and the first of them.
  private struct Group {
    var first: Object
    var others = 0
  }

  private var controllers: [Name: Object] = [:]
  private var groups: [Group] = []
  private var groupsByKey: [String: Int] = [:]
  /// The first pod with containers that its controller does not have, and how many more have them.
  private var additions: [(pod: Object, containers: [Container], others: Int)] = []
  private var additionsByKey: [String: Int] = [:]
  /// The controllers of what is judged by itself.
  private var makers: Set<Name> = []

  /// Controllers of controllers: a CronWorkflow, its Workflow and so on.
  private static let deepestOwner = 8

  init(_ objects: [Object], without staticPods: Set<Int>, _ kinds: CustomKinds) {
    let embedded = objects.map { EmbeddedPods.find(in: $0, kinds) }
    if objects.contains(where: { $0.controller != nil }) {
      for (index, object) in objects.enumerated() where object.kind != "Pod" {
        if object.template?.containers.isEmpty == false || !embedded[index].isEmpty {
          controllers[Self.name(of: object)] = object
        }
      }
    }
    for (index, object) in objects.enumerated() {
      if staticPods.contains(index) || object.template?.containers.isEmpty ?? true { continue }
      add(object)
    }
    // A dump has the workloads that Flagger has created.
    let canaries = Dictionary(
      grouping: objects.filter { $0.group == "flagger.app" && !$0.isFromCluster }
    ) { $0.spec["targetRef"]["name"]?.text ?? "" }
    workloads = groups.compactMap { group in
      let canary = canaries[group.first.name]?.first {
        $0.spec["targetRef"]["kind"]?.text == group.first.kind
          && $0.namespace == group.first.namespace
          && ($0.namespace != nil || $0.folder == group.first.folder)
      }
      return Workload(group.first, others: group.others, canary: canary)
    }
    .filter { !$0.isStaticPod }
    fragments = additions.compactMap { pod, containers, others in
      PodTemplate.only(containers).map { Workload(pod, template: $0, others: others) }
    }
    for pods in embedded {
      guard let object = pods.first?.object, controller(of: object) == nil else { continue }
      // The only pod of an object is judged as it runs, if it is in the inputs. Of several, some
      // may not run at the moment.
      if pods.count == 1, makers.contains(Self.name(of: object)) { continue }
      fragments += pods
    }
  }

  private mutating func add(_ object: Object) {
    guard let reference = object.controller else {
      groups.append(Group(first: object))
      return
    }
    let owner = Self.name(in: reference, of: object)
    // The build controller of OpenShift makes privileged pods, which nobody can change.
    if owner.group == "build.openshift.io" { return }
    if let controller = controller(of: object), let template = controller.template {
      addContainers(of: object, beyond: template, owner)
      return
    }
    makers.insert(owner)
    guard let key = Self.key(of: object, owner) else {
      groups.append(Group(first: object))
      return
    }
    guard let index = groupsByKey[key] else {
      groupsByKey[key] = groups.count
      groups.append(Group(first: object))
      return
    }
    groups[index].others += 1
    // Of the ReplicaSets of a Deployment, all but the newest are empty.
    if groups[index].first.spec["replicas"]?.int == 0, object.spec["replicas"]?.int != 0 {
      groups[index].first = object
    } else if let template = groups[index].first.template {
      addContainers(of: object, beyond: template, owner)
    }
  }

  /// What tells pods of one controller from others of it; nil for objects that are one of a kind.
  private static func key(of object: Object, _ owner: Name) -> String? {
    guard ["Pod", "ReplicaSet", "Job"].contains(object.kind) else { return nil }
    let containers = object.template?.containers.filter { $0.role != .ephemeral } ?? []
    let names = containers.map(\.name).joined(separator: ",")
    let key = "\(object.kind)/\(owner.namespace)/\(owner.kind)/\(owner.name)/\(names)"
    let isOfKubernetes = owner.group.isEmpty || owner.group == "apps" || owner.group == "batch"
    return isOfKubernetes ? key : "\(key)/\(content(of: object.template))"
  }

  /// What one controller may write differently into its pods: the steps of a Workflow, for example,
  /// have containers of the same names. Volumes are left out, since their names differ by pod.
  private static func content(of template: PodTemplate?) -> String {
    guard let template else { return "" }
    let host = ["hostNetwork", "hostPID", "hostIPC", "securityContext"].compactMap {
      template.spec[$0]
    }
    let parts = template.containers.filter { $0.role != .ephemeral }.flatMap { container in
      container.node.entries.filter { $0.key != "volumeMounts" }.map(\.value)
    }
    let paths = template.volumes.compactMap { $0["hostPath"] }
    return (host + parts + paths).map { String(decoding: Canonical.text($0), as: UTF8.self) }
      .joined(separator: "\n")
  }

  private mutating func addContainers(
    of object: Object, beyond template: PodTemplate, _ owner: Name
  ) {
    guard let own = object.template?.containers else { return }
    let known = template.containers
    if own.count == known.count, zip(own, known).allSatisfy({ $0.name == $1.name }) { return }
    let names = Set(known.map(\.name))
    // Knative names the container of a Service itself and adds a proxy.
    if names.contains("") { return }
    let more = own.filter { !names.contains($0.name) }
    if more.isEmpty { return }
    let added = more.map(\.name).joined(separator: ",")
    let key = "\(object.kind)/\(owner.namespace)/\(owner.kind)/\(owner.name)/\(added)"
    if let index = additionsByKey[key] {
      additions[index].others += 1
    } else {
      additionsByKey[key] = additions.count
      additions.append((object, more, 0))
    }
  }

  /// The controller of the object, if it is in the inputs and is judged itself or by its own.
  private func controller(of object: Object) -> Object? {
    let found = owner(of: object)
    var next = found
    for _ in 0..<Self.deepestOwner {
      guard let object = next else { return found }
      next = owner(of: object)
    }
    return nil
  }

  private func owner(of object: Object) -> Object? {
    guard !controllers.isEmpty, let reference = object.controller else { return nil }
    let name = Self.name(in: reference, of: object)
    return controllers[name] ?? name.maker.flatMap { controllers[$0] }
  }

  private static func name(of object: Object) -> Name {
    Name(
      kind: object.kind, group: object.group, namespace: object.namespace ?? "", name: object.name)
  }

  private static func name(in reference: Node, of object: Object) -> Name {
    let group = reference["apiVersion"]?.text?.pieces("/").dropLast().first ?? ""
    return Name(
      kind: reference["kind"]?.text ?? "", group: String(group), namespace: object.namespace ?? "",
      name: reference["name"]?.text ?? "")
  }
}
