public import Kubernetes

/// What a pod asks for, and what others see of it.
public struct Demand: Sendable, Hashable {
  public var namespace: String
  /// The labels that some selector looks at.
  public var labels: [String: String]
  /// The title of the workload it belongs to, or its own.
  public var workload = ""
  public var successor = Successor.anywhere
  public var purpose = Purpose.other
  /// Whether the workload needs more than half of its pods; nil if it may.
  public var votes: Bool? = false
  /// Whether it has a disk that only one node can attach.
  public var hasDisk = false
  /// What it requests of each resource; none is zero.
  public var requests: [String: Quantity] = [:]
  /// What it requests instead if its priority is negative, and gives up for any other pod.
  var yielded: [String: Quantity] = [:]
  public var place = PlaceDemand()
  public var ports: [HostPort] = []
  /// The spread constraints that refuse (`DoNotSchedule`).
  public var spread: [SpreadConstraint] = []
  /// The required terms.
  public var affinity: [PodTerm] = []
  public var antiAffinity: [PodTerm] = []
  /// Claims that only one pod may use, by namespace and name.
  public var exclusiveClaims: [String] = []
  public var priority = 0
  /// Whether a ResourceQuota that came or shrank after the pod refuses its successor.
  public var breaksQuota = false
  /// Whether the template of its workload names the node. Its successor then starts there without
  /// the scheduler, in spite of a cordon (kubernetes.io, "Safely Drain a Node").
  public var isPinned = false
  /// What may keep its successor away even if the board has a node for it.
  public var doubt: Impact.Stay?

  public init(namespace: String, labels: [String: String] = [:]) {
    self.namespace = namespace
    self.labels = labels
  }
}

/// What everybody in the cluster needs, whatever it is called.
public enum Purpose: Sendable, Hashable {
  case clusterDNS, ingress, other
}

/// What comes after a pod whose node is gone.
public enum Successor: Sendable, Hashable {
  /// A new pod, on any node that takes it.
  case anywhere
  /// A new pod of the same name, so not before the old one is surely gone: that of a StatefulSet.
  case ofSameName
  /// Nothing until the node is back: the pod of a DaemonSet, or one that a kubelet has from a file.
  case withNode
  /// Nothing ever: no controller makes another.
  case none
}

/// Which nodes a pod asks for, whoever else is there.
public struct PlaceDemand: Sendable, Hashable {
  /// The node selector.
  public var labels: [String: String] = [:]
  /// The required node affinity, of which one term has to match; nil without any.
  public var terms: [NodeTerm]?
  public var tolerations: [Toleration] = []
  /// Where its volumes can be attached: of each, one term has to match.
  public var volumes: [[NodeTerm]] = []
  /// Zones and regions in the labels of its volumes.
  public var volumeZones: [Requirement] = []
  /// Whether a claim or its class is missing, or waits to be bound.
  public var hasUnboundVolume = false

  public init() {}

  /// Whether the node selector and the affinity match.
  func wants(_ node: NodeState) -> Bool {
    labels.allSatisfy { node.labels[$0.key] == $0.value }
      && (terms.map { $0.contains { $0.matches(node) } } ?? true)
  }

  func tolerates(_ taint: Taint) -> Bool { tolerations.contains { $0.covers(taint) } }

  func tolerates(_ taints: [Taint]) -> Bool { taints.allSatisfy(tolerates) }
}

/// A port of the node that a container takes.
public struct HostPort: Sendable, Hashable {
  public var address: String
  public var number: Int
  public var transport: String

  public init(_ number: Int, transport: String = "TCP", address: String = "0.0.0.0") {
    self.number = number
    self.transport = transport
    self.address = address
  }

  func clashes(with other: HostPort) -> Bool {
    number == other.number && transport == other.transport
      && (address == other.address || address == "0.0.0.0" || other.address == "0.0.0.0")
  }
}

/// A topology spread constraint with `DoNotSchedule`.
public struct SpreadConstraint: Sendable, Hashable {
  public var topologyKey: String
  public var maxSkew: Int
  public var minDomains: Int
  public var selector: Selector
  /// `nodeAffinityPolicy: Honor`, the default.
  public var honorsAffinity: Bool
  /// `nodeTaintsPolicy: Honor`; the default is to ignore taints.
  public var honorsTaints: Bool

  public init(
    _ topologyKey: String, maxSkew: Int = 1, minDomains: Int = 1, selector: Selector,
    honorsAffinity: Bool = true, honorsTaints: Bool = false
  ) {
    self.topologyKey = topologyKey
    self.maxSkew = maxSkew
    self.minDomains = minDomains
    self.selector = selector
    self.honorsAffinity = honorsAffinity
    self.honorsTaints = honorsTaints
  }
}

/// A term of a pod affinity or anti-affinity.
public struct PodTerm: Sendable, Hashable {
  public var topologyKey: String
  public var selector: Selector
  public var namespaces: [String]
  /// Selects further namespaces by their labels.
  public var namespaceSelector: Selector

  public init(
    _ topologyKey: String, selector: Selector, namespaces: [String],
    namespaceSelector: Selector = .nothing
  ) {
    self.topologyKey = topologyKey
    self.selector = selector
    self.namespaces = namespaces
    self.namespaceSelector = namespaceSelector
  }

  func matches(_ pod: Demand, _ namespaces: [String: [String: String]]) -> Bool {
    (self.namespaces.contains(pod.namespace)
      || namespaceSelector.matches(namespaces[pod.namespace] ?? [:]))
      && selector.matches(pod.labels)
  }
}
