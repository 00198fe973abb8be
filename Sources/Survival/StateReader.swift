public import Kubernetes
import Text
import YAML

extension ClusterState {
  /// The state that the objects of a cluster tell.
  public init(_ objects: [Object]) { self = StateReader(objects).state }
}

/// Makes a state from the objects of a cluster.
private struct StateReader {
  private(set) var state = ClusterState()
  private var nodeNumbers: [String: Int] = [:]
  private var demandNumbers: [Demand: Int] = [:]
  /// Demands that all pods of one maker share, by its uid.
  private var shared: [String: Int] = [:]
  /// The status of the ResourceQuotas that are about all pods, by namespace.
  private var quotas: [String: [Node?]] = [:]
  /// The namespaces in which a LimitRange may give new pods what a quota requires.
  private var defaulted: Set<String> = []
  private let volumes: VolumeIndex
  private let owners: OwnerIndex
  private static let computeType = "eks.amazonaws.com/compute-type"

  init(_ objects: [Object]) {
    volumes = VolumeIndex(objects)
    owners = OwnerIndex(objects)
    state.replicas = owners.replicas
    var hasDrainCleaner = false
    for object in objects {
      if let node = ClusterNode(object), nodeNumbers[node.name] == nil {
        nodeNumbers[node.name] = state.nodes.count
        state.nodes.append(NodeState(node))
      } else if object.kind == "Namespace", object.group.isEmpty {
        state.namespaces[object.name] = dictionary(object.metadata["labels"])
      } else if let budget = DisruptionBudget(object) {
        state.budgets.append(Budget(budget))
      } else if object.name == "strimzi-drain-cleaner", object.kind == "Deployment" {
        hasDrainCleaner = true
      } else if object.kind == "ResourceQuota", object.spec["scopes"].items.isEmpty,
        object.spec["scopeSelector"].given == nil
      {
        quotas[object.namespace ?? "default", default: []].append(object.node["status"])
      } else if object.kind == "LimitRange" {
        defaulted.insert(object.namespace ?? "default")
      }
    }
    for (index, object) in objects.enumerated()
    where object.kind == "Pod" && object.group.isEmpty {
      add(object, at: index)
    }
    // Fargate makes a node for each pod. Its present nodes stand for the new ones.
    for index in state.nodes.indices where state.nodes[index].labels[Self.computeType] == "fargate"
    {
      state.nodes[index].allocatable?["pods"] = nil
    }
    state.freePrimaries()
    state.findOperators(hasDrainCleaner: hasDrainCleaner)
    state.dropUnseenLabels()
  }

  private mutating func add(_ pod: Object, at index: Int) {
    let phase = pod.node["status"]["phase"]?.text
    guard let template = pod.template, phase != "Succeeded", phase != "Failed" else { return }
    let name = pod.spec["nodeName"]?.text ?? ""
    // On a node that is not in the inputs it is none of their concern.
    if !name.isEmpty, nodeNumbers[name] == nil { return }
    state.pods.append(
      PodState(
        name: pod.name, demand: demand(of: pod, template), node: nodeNumbers[name],
        isReady: pod.node["status"]["conditions"].items.contains {
          $0["type"]?.text == "Ready" && $0["status"]?.text == "True"
        }, isLeaving: pod.metadata["deletionTimestamp"].given != nil, origin: index))
    state.pods[state.pods.count - 1].isStarting = phase == "Pending"
  }

  /// Whether a quota is exceeded already, or requires an amount that a container does not set.
  private func breaksQuota(_ template: PodTemplate, in namespace: String) -> Bool {
    let mayBeSet = defaulted.contains(namespace) || template.spec["resources"].given != nil
    for status in quotas[namespace] ?? [] {
      let used = amounts(status["used"])
      for (key, hard) in amounts(status["hard"]) {
        let name = key.pieces(atAnyOf: "./").last.map(String.init) ?? key
        guard ["pods", "cpu", "memory"].contains(name) else { continue }
        if let sum = used[key], sum > hard { return true }
        if name == "pods" || mayBeSet { continue }
        let side = key.hasPrefix("limits.") ? "limits" : "requests"
        for container in template.containers where container.role != .ephemeral {
          if container.resources[side][name].given == nil { return true }
        }
      }
    }
    return false
  }

  private mutating func demand(of pod: Object, _ template: PodTemplate) -> Int {
    let maker = pod.controller
    let uid = maker["uid"]?.text ?? ""
    if let known = shared[uid] { return known }
    var demand = Demand(template, in: pod.namespace ?? "default")
    volumes.add(template, to: &demand)
    demand.breaksQuota = breaksQuota(template, in: demand.namespace)
    (demand.workload, demand.successor) = owners.owner(of: pod)
    let nextNode: String? = owners.nodeName(after: pod, of: demand.workload)
    if let nextNode {
      demand.isPinned = nextNode == template.spec["nodeName"]?.text
      if !demand.isPinned { demand.doubt = .pinnedElsewhere }
    }
    if demand.successor == .anywhere,
      !["ReplicaSet", "ReplicationController", "Job"].contains(maker["kind"]?.text),
      template.volumes.contains(where: { $0["persistentVolumeClaim"] != nil })
    {
      demand.doubt = .operated
    }
    if !template.spec["resourceClaims"].items.isEmpty { demand.doubt = .device }
    if demand.breaksQuota { demand.doubt = .quota }
    // Longhorn deletes its budget in a drain, unless the node has the last replica of a volume.
    if maker["kind"]?.text == "InstanceManager", volumes.isLonghornReplicated == true {
      demand.successor = .withNode
    }
    if demand.successor == .ofSameName { demand.votes = template.hasQuorumMember }
    if let workload = Workload(pod) {
      demand.purpose =
        workload.runsClusterDNS
        ? .clusterDNS : workload.isIngressController ? .ingress : .other
    }
    if demand.successor == .withNode {
      // It never looks for another node.
      demand.place = PlaceDemand()
      demand.spread = []
      demand.affinity = []
    }
    if template.spec["schedulerName"]?.text == "fargate-scheduler" {
      demand.place.tolerations.append(Toleration(Self.computeType, effect: "NoSchedule"))
      demand.requests = [:]
      demand.spread = []
      demand.antiAffinity = []
    }
    let number = demandNumbers[demand] ?? state.demands.count
    if number == state.demands.count {
      demandNumbers[demand] = number
      state.demands.append(demand)
    }
    if !uid.isEmpty, nextNode == nil, ["ReplicaSet", "DaemonSet"].contains(maker["kind"]?.text) {
      shared[uid] = number
    }
    return number
  }
}

extension Demand {
  /// What the pods of a template ask for, their volumes left aside.
  init(_ template: PodTemplate, in namespace: String) {
    self.init(namespace: namespace, labels: dictionary(template.labels.node))
    let spec = template.spec
    requests = Survival.requests(of: template)
    place.labels = dictionary(spec["nodeSelector"])
    let affinity = spec["affinity"]
    place.terms = NodeTerm.terms(
      affinity["nodeAffinity"]["requiredDuringSchedulingIgnoredDuringExecution"])
    place.tolerations = template.tolerations.compactMap(Toleration.init)
    ports = HostPort.ports(of: template)
    spread = spec["topologySpreadConstraints"].items.compactMap { SpreadConstraint($0, labels) }
    self.affinity = PodTerm.terms(affinity["podAffinity"], of: self)
    antiAffinity = PodTerm.terms(affinity["podAntiAffinity"], of: self)
    priority = spec["priority"]?.int ?? 0
    // It gives way to every other pod: such pods hold room for others.
    if priority < 0, !requests.isEmpty {
      yielded = requests
      requests = [:]
      // Nobody misses a placeholder.
      if !template.running.allSatisfy(\.rests) { doubt = .lowPriority }
    }
  }
}

extension ClusterState {
  /// CloudNativePG promotes an instance on another node when that of the primary is cordoned, so
  /// that the budget of the primary holds no pod.
  fileprivate mutating func freePrimaries() {
    var places: [String: Set<Int>] = [:]
    for pod in pods where pod.isReady && !pod.isLeaving {
      let demand = demands[pod.demand]
      guard let node = pod.node, let name = demand.labels["cnpg.io/cluster"],
        demand.workload == "\(demand.namespace)/Cluster/\(name)"
      else { continue }
      places["\(demand.namespace)/\(name)-primary", default: []].insert(node)
    }
    for index in budgets.indices {
      let key = "\(budgets[index].namespace)/\(budgets[index].name)"
      if places[key, default: []].count > 1 { budgets[index].selector = Selector.nothing }
    }
  }

  /// KubeVirt migrates virtual machines, Strimzi's Drain Cleaner has brokers restarted, and
  /// Zalando's operator, depending on its settings, promotes a replica on another node.
  fileprivate mutating func findOperators(hasDrainCleaner: Bool) {
    var places: [String: Set<Int>] = [:]
    for pod in pods where pod.isReady && !pod.isLeaving {
      let demand = demands[pod.demand]
      guard let node = pod.node, demand.labels["spilo-role"] != nil,
        let name = demand.labels["cluster-name"]
      else { continue }
      places["\(demand.namespace)/postgres-\(name)-pdb", default: []].insert(node)
    }
    for (index, budget) in budgets.enumerated() {
      let names = (budget.selector.requirements ?? []).filter { $0.key == "strimzi.io/name" }
        .flatMap(\.values)
      let nodes = places["\(budget.namespace)/\(budget.name)"] ?? []
      budgets[index].hasOperator =
        nodes.count > 1 || budget.name.hasPrefix("kubevirt-disruption-budget-")
        // Longhorn deletes it when a cordoned node has no last replica (`canDeleteInstanceManagerPDB`).
        || (budget.selector.requirements ?? []).contains { $0.key == "longhorn.io/component" }
        || hasDrainCleaner
          && names.contains { $0.hasSuffix("-kafka") || $0.hasSuffix("-zookeeper") }
    }
  }

  /// Whether only budgets hold pods whose operators may move them.
  public func waitsForOperator(_ drain: Drain) -> Bool {
    !drain.held.isEmpty
      && drain.held.allSatisfy { $0.budgets.count == 1 && budgets[$0.budgets[0]].hasOperator }
  }

  /// Leaves out the labels that no selector looks at, which tell the pods of one workload apart.
  fileprivate mutating func dropUnseenLabels() {
    var selectors = budgets.map(\.selector)
    for demand in demands {
      selectors += demand.spread.map(\.selector)
      selectors += (demand.affinity + demand.antiAffinity).map(\.selector)
    }
    let seen = Set(selectors.flatMap { $0.requirements ?? [] }.map(\.key))
    var numbers: [Demand: Int] = [:]
    var kept: [Demand] = []
    let renumbered = demands.map { demand in
      var demand = demand
      demand.labels = demand.labels.filter { seen.contains($0.key) }
      let number = numbers[demand] ?? kept.count
      if number == kept.count {
        numbers[demand] = number
        kept.append(demand)
      }
      return number
    }
    demands = kept
    for index in pods.indices { pods[index].demand = renumbered[pods[index].demand] }
  }
}
