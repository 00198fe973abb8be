public import Inventory
public import Kubernetes
import Text
import YAML

extension Network {
  /// The verdict while the network plugin's own policies may allow more.
  static let otherPolicies = Verdict.notAssessed(
    missing: .other("a manual review of the network plugin's own policies"))
}

extension TargetPort {
  /// `8080`, `http`
  var shown: String { number.map(String.init) ?? name ?? "" }
}

extension ServiceCall: Subject {
  public var title: String { client.title }
  public var apiObject: Object? { client.object }
}

extension Cluster {
  /// The rules with which Kyverno generates objects, such as NetworkPolicies.
  var generatingRules: [Node] {
    objects("ClusterPolicy").flatMap { $0.spec["rules"].items }.filter {
      $0["generate"] != nil
    }
  }
}

extension Network {
  static var generatedPolicies: Verdict {
    .notAssessed(missing: .other("the NetworkPolicies that Kyverno generates"))
  }

  /// The failure of pods that policies isolate, unless policies that are not judged may allow more.
  static func blocked(
    _ message: String, _ direction: NetworkReach.Direction, of workload: Workload,
    in cluster: Cluster,
    at place: Location? = nil, fix: Fix? = nil
  ) -> Verdict {
    if cluster.traffic.mayObeyPlugin(workload, direction) { return otherPolicies }
    let policies = cluster.traffic.networkReach(of: workload).limits(direction)
    let isAll =
      cluster.isWhole
      || cluster.isClosed(around: workload.object)
        && !cluster.traffic.networkPolicies.contains {
          $0.folder != workload.object.folder
            && ($0.namespace == nil || $0.namespace == workload.namespace)
        }
    guard isAll else { return .notAssessed(missing: .wholeCluster) }
    return .fails(
      message, at: place,
      related: policies.suffix(3).map {
        Related("a NetworkPolicy that isolates the pods", at: $0.location)
      }, fix: fix
    ).missing("NetworkPolicy").relying(on: policies.map(\.spec))
  }
}

extension Cluster {
  /// The Services in the input, and those that CloudNativePG is told to add (cloudnative-pg.io, "Service
  /// management").
  var exposingServices: [Service] {
    var all = services
    for database in objects("Cluster", group: "postgresql.cnpg.io") {
      let file = database.namespace.map(database.file.applied) ?? database.file
      for entry in database.spec["managed"]["services"]["additional"].items {
        guard let template = entry["serviceTemplate"] else { continue }
        let object = Object(template, apiVersion: "v1", kind: "Service", in: file)
        let isThere = objects("Service", named: object.name).contains {
          $0.namespace == object.namespace
        }
        if !isThere, let service = Service(object) { all.append(service) }
      }
    }
    return all
  }
}

extension Service {
  /// Whether it is a template without ports, to which CloudNativePG adds that of PostgreSQL.
  var getsPortOfPostgres: Bool { object.node["kind"] == nil && ports.isEmpty }
}
