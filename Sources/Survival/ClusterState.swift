public import Kubernetes

// From objects to answers:
//
//     ClusterState   who asks for what, and stands where: plain values
//     Board          the same, with everything kept at hand that the scheduler looks at
//     Refusal        whether a pod may stand on a node
//     Search         every order and every choice, for few pods and nodes
//     Proofs         what holds for every order and every choice, for many
//     Simulation     takes nodes away or drains them, and says what becomes of their pods
//
// The rules are those of kube-scheduler 1.34 with its default profile,
// `pkg/scheduler/framework/plugins`.

/// A cluster as a value, from which something can be taken away.
public struct ClusterState: Sendable {
  public var nodes: [NodeState] = []
  public var pods: [PodState] = []
  /// What pods ask for, each combination once.
  public var demands: [Demand] = []
  public var budgets: [Budget] = []
  /// How many pods workloads are to have, by their titles, as far as it is written.
  public var replicas: [String: Int] = [:]
  /// The labels of the namespaces by their names.
  public var namespaces: [String: [String: String]] = [:]

  public init() {}
}

/// A node as the scheduler sees it.
public struct NodeState: Sendable {
  public var name: String
  public var labels: [String: String]
  /// Those that keep pods off; preferences are left out.
  public var taints: [Taint]
  public var isCordoned: Bool
  /// What pods may request in all, `pods` among them; nil if the node does not tell.
  public var allocatable: [String: Quantity]?

  /// Whether the node controller does not hear of it any more.
  public var isUnreachable: Bool { taints.contains { $0.key == "node.kubernetes.io/unreachable" } }

  public init(
    name: String, labels: [String: String] = [:], taints: [Taint] = [], isCordoned: Bool = false,
    allocatable: [String: Quantity]? = nil
  ) {
    self.name = name
    self.labels = labels
    self.taints = taints
    self.isCordoned = isCordoned
    self.allocatable = allocatable
  }
}

/// A pod on a node, or one that waits for it.
public struct PodState: Sendable {
  public var name: String
  /// What it asks for, as an index of `ClusterState.demands`.
  public var demand: Int
  /// An index of `ClusterState.nodes`; nil for a pending pod.
  public var node: Int?
  public var isReady: Bool
  /// Whether it is being deleted.
  public var isLeaving: Bool
  /// Whether its phase is Pending, as when its image cannot be pulled.
  var isStarting = false
  /// Where it was in the objects from which the state was read.
  public var origin: Int?

  public init(
    name: String, demand: Int, node: Int?, isReady: Bool = true, isLeaving: Bool = false,
    origin: Int? = nil
  ) {
    self.origin = origin
    self.name = name
    self.demand = demand
    self.node = node
    self.isReady = isReady
    self.isLeaving = isLeaving
  }
}
