import Inventory
import Kubernetes
import Text
import YAML

/// A workload that accepts requests from outside the cluster, with the object that exposes it.
struct ExposedWorkload: Subject {
  let workload: Workload
  let service: Service
  let entry: Object

  /// The start of a message.
  var exposure: String {
    entry.spec["type"]?.text == "NodePort"
      ? "accepts external requests on a NodePort"
      : entry.isForStaff ? "accepts requests from outside the cluster" : "accepts external requests"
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
  /// routes for the staff come last.
  var exposures: [ExposedWorkload] {
    var entries: [(service: Service, entry: Object)] = services.filter {
      $0.type == "LoadBalancer" || $0.type == "NodePort"
    }.map { ($0, $0.object) }
    entries += traffic.routedServices.map { ($0.service, $0.source) }
    entries.removeAll { traffic.admitsOnlyKnownClients($0.entry) }
    entries = entries.filter { !$0.entry.isForStaff } + entries.filter { $0.entry.isForStaff }
    return entries.flatMap { service, entry in
      workloads(of: service).map { ExposedWorkload(workload: $0, service: service, entry: entry) }
    }
  }
}
