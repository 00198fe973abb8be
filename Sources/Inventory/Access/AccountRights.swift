public import Kubernetes
import Synchronization
import Text

/// What the roles of a service account tell about the programs that use it.
struct AccountRights: Sendable {
  /// It works on objects of the API and not for clients.
  let watches: Bool
  /// It may create StatefulSets, Deployments or pods.
  let createsWorkloads: Bool
  let createsJobs: Bool
  let changesDeployments: Bool
  let registersWebhooks: Bool
  /// It may write the status or the finalizers of custom resources.
  let reconciles: Bool

  fileprivate init(_ rules: [PolicyRule]) {
    let changing = rules.filter { $0.allows("patch") || $0.allows("update") }
    watches = rules.contains { $0.allows("watch") }
    createsWorkloads = rules.contains {
      $0.allows("create")
        && ($0.covers("statefulsets", in: "apps") || $0.covers("deployments", in: "apps")
          || $0.covers("pods"))
    }
    createsJobs = rules.contains { $0.allows("create") && $0.covers("jobs", in: "batch") }
    changesDeployments = changing.contains { $0.covers("deployments", in: "apps") }
    registersWebhooks = rules.contains { $0.grant(of: .webhooks) != nil || $0.grantsEverything }
    reconciles = changing.contains { rule in
      rule.apiGroups.contains { $0.holds(".") && !$0.hasSuffix(".k8s.io") }
        && rule.resources.contains { $0.hasSuffix("/status") || $0.hasSuffix("/finalizers") }
    }
  }
}

extension AccessFacts {
  /// The rights that roles in the input give to the service account of a workload.
  func rights(of workload: Workload) -> AccountRights {
    // Without a namespace, the account `default` of one folder is not that of another.
    let account = workload.template.serviceAccountName
    let folder = workload.namespace == nil && account == "default" ? workload.object.folder : nil
    let key = "\(workload.namespace ?? "")/\(account)/\(folder ?? "")"
    if let known = cluster.cache.rights.withLock({ $0[key] }) { return known }
    let own = bindings(ofAccountOf: workload).filter { folder == nil || $0.object.folder == folder }
    let rights = AccountRights(own.compactMap { role(of: $0) }.flatMap(\.rules))
    cluster.cache.rights.withLock { $0[key] = rights }
    return rights
  }

  /// Whether a workload beside the object may create pods that no manifest shows.
  public func mayCreatePods(beside object: Object) -> Bool {
    cluster.workloads(besides: object).prefix(200).contains { workload in
      let own = rights(of: workload)
      return own.createsWorkloads || own.createsJobs
    }
  }
}
