import Flags
public import Kubernetes
import Text
import YAML

extension Cluster {
  /// Whether it is a controller without leader election, of which two pods would do the same work.
  public func worksAgainstItself(_ workload: Workload) -> Bool {
    guard servesOnlyWebhooks(workload) || makesWorkloads(workload) else { return false }
    return electsLeader(workload) == false
  }

  /// Whether it is an operator: it may watch and create StatefulSets, Deployments or pods.
  private func makesWorkloads(_ workload: Workload) -> Bool {
    let rights = access.rights(of: workload)
    guard rights.watches, rights.createsWorkloads else { return false }
    // An API that starts workloads for its users has users all the same. With data of its own, it is
    // a program such as Jenkins, which cannot run twice.
    return !services(of: workload).contains(where: traffic.isRouted)
      || workload.hasPersistentVolumes && workload.template.serviceAccountName != "default"
  }

  /// Whether it works on objects of the API and not for clients: it may watch some.
  func isController(_ workload: Workload) -> Bool {
    access.rights(of: workload).watches
  }

  /// Whether two pods of a controller would agree which of them works.
  ///
  /// A flag such as `--leader-elect` tells, or the right to write Leases. nil if neither the flag nor
  /// the roles of the program are in the input.
  public func electsLeader(_ workload: Workload) -> Bool? {
    if let isOn = workload.leaderElectionFlag { return isOn }
    let roles = access.bindings(ofAccountOf: workload).compactMap { access.role(of: $0) }
    if roles.isEmpty { return nil }
    return roles.contains { role in
      role.rules.contains { rule in
        (rule.allows("create") || rule.allows("update"))
          && rule.covers("leases", in: "coordination.k8s.io")
      }
    }
  }

  /// Whether the API server is the only client: each Service of the workload stands behind a webhook.
  public func servesOnlyWebhooks(_ workload: Workload) -> Bool {
    let served = services(of: workload).filter { !$0.ports.isEmpty }
    if served.isEmpty { return false }
    let webhooks =
      (objects("ValidatingWebhookConfiguration") + objects("MutatingWebhookConfiguration"))
      .flatMap { $0.node["webhooks"].items }.compactMap { $0["clientConfig"]["service"] }
    let conversions = objects("CustomResourceDefinition").compactMap {
      $0.spec["conversion"]["webhook"]["clientConfig"]["service"]
    }
    let clients = (webhooks + conversions).filter { client in
      // kustomize can set the namespace later.
      guard let own = workload.namespace, let other = client["namespace"]?.text else { return true }
      return own == other
    }
    let names = Set(clients.compactMap { $0["name"]?.text })
    return served.allSatisfy {
      names.contains($0.name) || traffic.requestPorts(of: $0, to: workload).isEmpty
    }
      && served.contains { names.contains($0.name) }
  }
}

extension Workload {
  /// What a flag such as `--leader-elect` says; nil if there is none.
  public var leaderElectionFlag: Bool? {
    for argument in template.running.flatMap(\.words).reversed() {
      let parts = argument.text.drop { $0 == "-" }.pieces("=", atMost: 2)
      guard let name = parts.first else { continue }
      let isOn = parts.count < 2 ? true : GoValue.bool(String(parts[1]))
      switch name {
      case "leader-elect", "leader-election", "enable-leader-election", "enable-leader-elect":
        return isOn
      case "disable-leader-election", "disable-leader-elect": return isOn.map { !$0 }
      default: continue
      }
    }
    return nil
  }
}
