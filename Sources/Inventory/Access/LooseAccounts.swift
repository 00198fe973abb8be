public import Kubernetes
import Text

// A binding with the wrong namespace leaves two loose ends: a subject that does not exist, and pods
// without permissions.
extension AccessFacts {
  /// The names of the service accounts that bindings refer to and that are not in the input.
  public var namesOfMissingAccounts: Set<String> {
    cluster.cache.missingAccounts.value {
      let subjects = cluster.bindings.flatMap { binding in
        binding.subjects.filter {
          $0.isServiceAccount && $0.name != "default"
            && !hasServiceAccount($0.name, in: $0.namespace ?? binding.object.namespace)
        }
      }
      return Set(subjects.map(\.name))
    }
  }

  /// By the name of its service account, a workload that no binding gives permissions.
  public var unboundWorkloads: [String: Workload] {
    cluster.cache.unbound.value {
      let unbound = cluster.workloads.filter { bindings(ofAccountOf: $0).isEmpty }
      return Dictionary(unbound.map { ($0.template.serviceAccountName, $0) }) { first, _ in first }
    }
  }
}
