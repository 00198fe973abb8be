public import YAML

/// A map of strings such as labels, annotations or a Service's selector.
public struct Labels: Sendable {
  public let node: Node?

  public init(_ node: Node?) { self.node = node }

  public subscript(key: String) -> String? { node[key]?.text }

  public var isEmpty: Bool { node.entries.isEmpty }

  public var pairs: [(key: String, value: String)] {
    node.entries.map { ($0.key, $0.value.text ?? "") }
  }

  /// Whether every pair of `other` is among these labels.
  public func contains(_ other: Labels) -> Bool {
    other.pairs.allSatisfy { self[$0.key] == $0.value }
  }

  /// Labels that controllers add to each of their pods, and those with which Vault marks its leader.
  public static let ofSinglePods: Set<String> = [
    "statefulset.kubernetes.io/pod-name", "apps.kubernetes.io/pod-index", "pod-template-hash",
    "controller-revision-hash", "pod-template-generation", "rollouts-pod-template-hash",
    "batch.kubernetes.io/job-completion-index", "batch.kubernetes.io/job-name", "job-name",
    "batch.kubernetes.io/controller-uid", "controller-uid", "jobset.sigs.k8s.io/jobset-name",
    "jobset.sigs.k8s.io/replicatedjob-name", "jobset.sigs.k8s.io/job-index",
    "leaderworkerset.sigs.k8s.io/name", "leaderworkerset.sigs.k8s.io/worker-index",
    "leaderworkerset.sigs.k8s.io/group-index", "vault-active", "openbao-active",
    "apps.kruise.io/cloneset-instance-id", "lifecycle.apps.kruise.io/state",
  ]
}
