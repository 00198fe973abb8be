import Text

/// A condition on one label.
public struct Requirement: Sendable, Hashable {
  public enum Operation: Sendable, Hashable {
    case isIn, isNotIn, exists, doesNotExist, isGreater, isLess
    /// One that Kubernetes does not know; no label meets it.
    case unknown
  }

  public var key: String
  public var operation: Operation
  public var values: [String]

  public init(_ key: String, _ operation: Operation, _ values: [String] = []) {
    self.key = key
    self.operation = operation
    self.values = values
  }

  /// apimachinery `labels.Requirement.Matches`.
  func holds(for value: String?) -> Bool {
    switch operation {
    case .isIn: return value.map(values.contains) ?? false
    case .isNotIn: return value.map { !values.contains($0) } ?? true
    case .exists: return value != nil
    case .doesNotExist: return value == nil
    case .isGreater, .isLess:
      guard let own = value.flatMap({ Int($0) }), let bound = values.first.flatMap({ Int($0) })
      else { return false }
      return operation == .isGreater ? own > bound : own < bound
    case .unknown: return false
    }
  }
}

/// Which labels are meant: all requirements have to hold.
public struct Selector: Sendable, Hashable {
  /// nil for a selector that is not written, which matches nothing.
  public var requirements: [Requirement]?

  public init(requirements: [Requirement]?) { self.requirements = requirements }

  public static let nothing = Selector(requirements: nil)

  public func matches(_ labels: [String: String]) -> Bool {
    requirements?.allSatisfy { $0.holds(for: labels[$0.key]) } ?? false
  }
}

/// A term of a node affinity.
public struct NodeTerm: Sendable, Hashable {
  public var labels: [Requirement]
  /// Conditions on the name of the node.
  public var names: [Requirement]

  public init(labels: [Requirement], names: [Requirement] = []) {
    self.labels = labels
    self.names = names
  }

  /// component-helpers `scheduling/corev1/nodeaffinity`: an empty term matches no node.
  func matches(_ node: NodeState) -> Bool {
    !(labels.isEmpty && names.isEmpty)
      && labels.allSatisfy { $0.holds(for: node.labels[$0.key]) }
      && names.allSatisfy { $0.key == "metadata.name" && $0.holds(for: node.name) }
  }
}

/// What keeps pods off a node that do not tolerate it.
public struct Taint: Sendable, Hashable {
  public var key: String
  public var value: String
  public var effect: String

  public init(_ key: String, value: String = "", effect: String) {
    self.key = key
    self.value = value
    self.effect = effect
  }

  /// What `kubectl cordon` sets.
  static let cordon = Taint("node.kubernetes.io/unschedulable", effect: "NoSchedule")
  /// What the node controller sets on a node that it does not hear of.
  static let unreachable = [
    Taint("node.kubernetes.io/unreachable", effect: "NoSchedule"),
    Taint("node.kubernetes.io/unreachable", effect: "NoExecute"),
  ]
}

public struct Toleration: Sendable, Hashable {
  public var key: String
  /// nil for every value: the operator `Exists`.
  public var value: String?
  /// Empty for every effect.
  public var effect: String
  /// For how long a pod stays on a node after a taint with `NoExecute`; nil for ever.
  public var seconds: Int?

  public init(_ key: String, value: String? = nil, effect: String = "", seconds: Int? = nil) {
    self.key = key
    self.value = value
    self.effect = effect
    self.seconds = seconds
  }

  /// api `core/v1/toleration.go`, `ToleratesTaint`.
  func covers(_ taint: Taint) -> Bool {
    (effect.isEmpty || effect == taint.effect) && (key.isEmpty || key == taint.key)
      && (value.map { $0 == taint.value } ?? true)
  }
}
