import YAML

/// The pods that a custom resource describes.
///
/// Operators' kinds hold whole pod templates (RayCluster, JobSet), parts of a pod spec (Prometheus)
/// or containers alone (Argo's Workflow, Tekton's Task). All of them are found by their shape; where
/// the definition of the kind is in the input, its schema decides what is a list of containers. An
/// operator may add to any of them, so only what is written can be judged. In the same way, the
/// containers of a Deployment are found that are beside its pod template.
public struct EmbeddedPods {
  /// One collection on the way from the object to a pod.
  private struct Step {
    let value: Int
    /// The index of the enclosing step.
    let parent: Int
    /// The key that leads here; nil for an item of a sequence.
    let key: Int?
    /// The number of the item in its sequence.
    var position = 0
  }

  /// Merged mappings can repeat each other without end; no real object has so many collections.
  private static let mostSteps = 100_000

  private let object: Object
  private let kinds: CustomKinds
  private let values: Values
  private var steps: [Step] = []

  private init(_ object: Object, _ kinds: CustomKinds) {
    self.object = object
    self.kinds = kinds
    values = Values(object.node)
  }

  /// The pods in the order of the text; none for kinds that make none or only describe rules,
  /// values and objects for other tools.
  public static func find(in object: Object, _ kinds: CustomKinds) -> [Workload] {
    guard object.template?.containers.isEmpty ?? true, mayHavePods(object) else { return [] }
    var walk = EmbeddedPods(object, kinds)
    let found = walk.run()
    return found.map { index, template in
      Workload(object, template: template, part: found.count == 1 ? "" : walk.name(of: index))
    }
  }

  /// Whether it is a custom resource that may have pods, or a workload of Kubernetes whose pods are
  /// not where they belong.
  private static func mayHavePods(_ object: Object) -> Bool {
    let group = object.group
    if !group.utf8.contains(UInt8(ascii: ".")) { return misplacing.contains(object.kind) }
    if group.hasSuffix(".k8s.io") && !group.hasSuffix(".x-k8s.io") { return false }
    return !others.contains(group) && !(group == "argoproj.io" && object.kind.hasPrefix("App"))
  }

  private static let misplacing: Set<String> = [
    "Deployment", "StatefulSet", "DaemonSet", "ReplicaSet", "ReplicationController", "Job",
    "CronJob", "Pod",
  ]

  /// Patterns of policies, values of charts, and objects that must not exist look like pods.
  private static let others: Set<String> = [
    "kyverno.io", "policies.kyverno.io", "constraints.gatekeeper.sh", "mutations.gatekeeper.sh",
    "templates.gatekeeper.sh", "helm.toolkit.fluxcd.io", "helm.cattle.io", "fleet.cattle.io",
    "kustomize.toolkit.fluxcd.io", "policy.open-cluster-management.io", "velero.io",
  ]

  private mutating func run() -> [(step: Int, template: PodTemplate)] {
    var found: [(Int, PodTemplate)] = []
    var pending: [Step] = [Step(value: values.root, parent: -1, key: nil)]
    var pairs: [(key: Int, value: Int)] = []
    var items: [Int] = []
    let bytes = values.bytes
    while let step = pending.popLast(), steps.count < Self.mostSteps {
      let index = steps.count
      steps.append(step)
      let first = pending.count
      if values.shape(step.value) == .sequence {
        items.removeAll(keepingCapacity: true)
        values.appendItems(of: step.value, to: &items)
        for (position, item) in items.enumerated() where isCollection(item) {
          pending.append(Step(value: item, parent: index, key: nil, position: position))
        }
      } else {
        pairs.removeAll(keepingCapacity: true)
        values.appendPairs(of: step.value, to: &pairs)
        var mayBePod = false
        for (key, value) in pairs where isCollection(value) {
          if let word = values.keyRange(key) {
            if index == 0, Self.ignored.contains(where: { bytes[word].elementsEqual($0) }) {
              continue
            }
            if Self.conditions.contains(where: { bytes[word].starts(with: $0) }) { continue }
            if Self.signs.contains(where: { bytes[word].elementsEqual($0) }) { mayBePod = true }
          }
          pending.append(Step(value: value, parent: index, key: key))
        }
        if mayBePod, let template = template(at: index) { found.append((index, template)) }
      }
      pending[first...].reverse()
    }
    return found
  }

  /// Aliases are left out: what they stand for is written elsewhere in the object.
  private func isCollection(_ value: Int) -> Bool {
    values.resolved(value) == value && values.shape(value) != .scalar
  }

  /// openshift/api `build/v1/types.go`, `BuildStrategy`: the fields of a build that have `env`.
  private static let strategies = ["dockerStrategy", "sourceStrategy", "customStrategy"]

  private static let ignored = ["metadata", "status"].map { Array($0.utf8) }
  /// What begins so describes pods that others make: `matchingCriteria`, `exemptions`.
  private static let conditions = ["match", "exempt", "criteria"].map { Array($0.utf8) }
  private static let signs =
    (["containers", "container", "script", "steps"] + strategies).map { Array($0.utf8) }
}

extension EmbeddedPods {
  private func template(at index: Int) -> PodTemplate? {
    let step = steps[index]
    let spec = values.node(step.value)
    let containers = containers(of: spec, at: index)
    if containers.isEmpty { return nil }
    // The metadata of the object itself are not those of its pods.
    let isOfTemplate = step.key.map { values.keyText($0) == "spec" } ?? false && step.parent > 0
    let node = isOfTemplate ? values.node(steps[step.parent].value) : spec
    return PodTemplate(
      node, spec: spec, containers: containers, isPartial: true,
      outerVolumes: object.group == "argoproj.io" ? volumesOfWorkflow(for: containers, spec) : [])
  }

  /// A step of Argo Workflows gets those volumes of its workflow that it mounts and does not define.
  private func volumesOfWorkflow(for containers: [Container], _ step: Node) -> [Node] {
    let mounted = Set(containers.flatMap(\.volumeMounts).map { $0["name"]?.text })
      .subtracting(step["volumes"].items.map { $0["name"]?.text })
    if mounted.isEmpty { return [] }
    let workflow = object.spec["workflowSpec"] ?? object.spec
    let steps = workflow["templates"].items.prefix(200)
    return workflow["volumes"].items.prefix(200).filter { volume in
      let name = volume["name"]?.text
      guard mounted.contains(name) else { return false }
      // The first step stands for all, so that the volume is reported once.
      let first = steps.first {
        ($0["container"] ?? $0["script"])["volumeMounts"].items.contains {
          $0["name"]?.text == name
        }
      }
      return first == nil || first?.location == step.location
    }
  }

  private func containers(of spec: Node, at index: Int) -> [Container] {
    if let listed = spec["containers"], isListOfContainers(listed, at: index) {
      return PodTemplate.containers(of: spec)
    }
    // Argo Workflows, `pkg/apis/workflow/v1alpha1/workflow_types.go`, `Template`.
    let single = spec["container"] ?? spec["script"]
    if let single, single["image"]?.string != nil {
      return spec["initContainers"].items.map { Container($0, role: .initial) }
        + [Container(single, role: .main)]
        + spec["sidecars"].items.map { Container($0, role: .sidecar) }
    }
    // Tekton, `pkg/apis/pipeline/v1/task_types.go`, `TaskSpec`.
    if object.group == "tekton.dev" {
      return spec["steps"].items.filter { $0["image"] != nil }.map { Container($0, role: .main) }
        + spec["sidecars"].items.map { Container($0, role: .sidecar) }
    }
    if object.group == "build.openshift.io" {
      return Self.strategies.compactMap { spec[$0] }.map { Container($0, role: .main) }
    }
    return []
  }

  private func isListOfContainers(_ list: Node, at index: Int) -> Bool {
    let items = list.items
    guard !items.isEmpty, items.allSatisfy({ $0["name"]?.text != nil || $0["image"] != nil }) else {
      return false
    }
    if let schema = schema(at: index)["properties"]["containers"]["items"]["properties"],
      !schema.entries.isEmpty
    {
      return schema["image"] != nil && schema["name"] != nil
    }
    return items.contains { item in
      item["image"]?.string != nil || Self.fields.contains { item[$0]?.isNull == false }
    }
  }

  /// Fields that little but a container has; operators fill in the image.
  private static let fields = ["volumeMounts", "securityContext", "envFrom", "livenessProbe"]

  /// What the definition of the kind says of the mapping.
  private func schema(at index: Int) -> Node? {
    guard var schema = kinds.schema(of: object) else { return nil }
    for step in path(to: index) {
      let inner =
        step.key.map { key in
          schema["properties"][values.keyText(key)] ?? schema["additionalProperties"]
        } ?? schema["items"]
      guard let inner else { return nil }
      schema = inner
    }
    return schema
  }

  /// The steps below the object itself, the outermost first.
  private func path(to index: Int) -> [Step] {
    var path: [Step] = []
    var index = index
    while index > 0 {
      path.append(steps[index])
      index = steps[index].parent
    }
    return path.reversed()
  }

  /// `workerGroupSpecs[small]`: the path without the words that every pod template has in it.
  private func name(of index: Int) -> String {
    var name = ""
    for step in path(to: index) {
      guard let key = step.key else {
        let item = values.node(step.value)
        let own = item["name"] ?? item["groupName"] ?? item["metadata"]["name"]
        name += "[\(own?.text ?? "\(step.position)")]"
        continue
      }
      let word = values.keyText(key)
      if word == "spec" || word == "template" { continue }
      name += name.isEmpty ? word : ".\(word)"
    }
    return name
  }
}
