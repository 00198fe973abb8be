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
    var entries: [(service: Service, entry: Object)] = services.filter(\.isExternal).map {
      ($0, $0.object)
    }
    entries += traffic.routedServices.map { ($0.service, $0.source) }
    entries.removeAll { traffic.admitsOnlyKnownClients($0.entry) }
    var all: [ExposedWorkload] = []
    for (service, entry) in entries {
      let isOnlyBalancer: Bool =
        entry === service.object && service.type == "LoadBalancer"
        && entry.spec["externalIPs"].items.isEmpty
      let isInternal: Bool = entry.isForStaff || isOnlyBalancer && traffic.isPrivate(service)
      for workload in backends(of: service) {
        all.append(
          ExposedWorkload(
            workload: workload, service: service, entry: entry, isInternal: isInternal))
      }
    }
    return all.filter { !$0.isInternal } + all.filter { $0.isInternal }
  }

  /// The workloads that a Service selects, without those that lack the named target ports that others
  /// have. If all lack them, a webhook or a patch may add the ports.
  private func backends(of service: Service) -> [Workload] {
    let all = workloads(of: service)
    if all.count < 2 { return all }
    func hasPort(_ workload: Workload) -> Bool {
      service.ports.contains { traffic.target(of: $0, in: workload).number != nil }
    }
    guard all.contains(where: hasPort), !service.ports.contains(where: \.holdsUnknown) else {
      return all
    }
    return all.filter { workload in
      let ports = workload.template.running.flatMap(\.ports)
      return hasPort(workload) || ports.isEmpty || ports.contains(where: \.holdsUnknown)
    }
  }
}
