import Inventory
import Kubernetes
import Text
import YAML

/// A workload that accepts requests from outside the cluster, with the object that exposes it.
struct ExposedWorkload: Subject {
  let workload: Workload
  let service: Service
  let entry: Object
  /// Whether the entry is meant for the staff, or is a load balancer with a private address.
  let isInternal: Bool

  var mitigation: String? {
    if entry.isForStaff { return SideRole.forStaff.reason }
    return isInternal ? "its load balancer has a private address" : nil
  }

  /// The start of a message.
  var exposure: String {
    entry.spec["type"]?.text == "NodePort"
      ? "accepts external requests on a NodePort"
      : isInternal ? "accepts requests from outside the cluster" : "accepts external requests"
  }

  var title: String { workload.title }
  var location: Location { workload.location }
  var apiObject: Object? { workload.object }
}

extension Cluster {
  var exposedWorkloads: [ExposedWorkload] {
    var seen: Set<Location> = []
    return exposures.filter { seen.insert($0.location).inserted }
  }

  /// The workloads that Services, Ingresses and routes open to strangers, once for each of these;
  /// internal ones come last.
  var exposures: [ExposedWorkload] {
    var entries: [(service: Service, entry: Object)] = services.filter {
      $0.type == "LoadBalancer" || $0.type == "NodePort"
    }.map { ($0, $0.object) }
    entries += traffic.routedServices.map { ($0.service, $0.source) }
    entries.removeAll { traffic.admitsOnlyKnownClients($0.entry) }
    var all: [ExposedWorkload] = []
    for (service, entry) in entries {
      let isOnlyBalancer: Bool =
        entry === service.object && service.type == "LoadBalancer"
        && entry.spec["externalIPs"].items.isEmpty
      let isInternal: Bool = entry.isForStaff || isOnlyBalancer && traffic.isPrivate(service)
      for workload in workloads(of: service) where hasPort(of: service, workload) {
        all.append(
          ExposedWorkload(
            workload: workload, service: service, entry: entry, isInternal: isInternal))
      }
    }
    return all.filter { !$0.isInternal } + all.filter { $0.isInternal }
  }

  /// A Service sends nothing to pods that have none of its named target ports. Pods without any port
  /// may get theirs from a patch.
  private func hasPort(of service: Service, _ workload: Workload) -> Bool {
    service.ports.isEmpty || workload.template.running.allSatisfy(\.ports.isEmpty)
      || service.ports.contains { port in
        let target = traffic.target(of: port, in: workload)
        return target.number != nil || target.name.map { $0.isEmpty || hasPlaceholder($0) } != false
      }
      // Another workload has the port, or else a webhook may add a container that has it.
      || workloads(of: service).count == 1
  }
}
