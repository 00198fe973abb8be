public import Kubernetes
import Text
import YAML

extension TrafficFacts {
  /// Whether it works on custom resources, and nothing in the input calls its Services: no route, no
  /// webhook and no other workload. Its work waits while it is down, and no request fails.
  public func isUncalledOperator(_ workload: Workload) -> Bool {
    // Some register their webhooks when they start.
    guard isOperator(workload), !cluster.access.rights(of: workload).registersWebhooks else {
      return false
    }
    return cluster.services(of: workload).allSatisfy { service in
      let ports = requestPorts(of: service, to: workload)
      // Clients can learn an address for plain HTTP from the status of a resource, as those of Knative do.
      let servesHTTP = ports.contains { $0["port"]?.int == 80 || $0["name"]?.text == "http" }
      return ports.isEmpty
        || !servesHTTP && service.type == "ClusterIP" && !isRouted(service)
          && callers[service.name[...], default: []].allSatisfy { $0 === workload.object }
    }
  }

  /// Whether it may write the status or the finalizers of custom resources.
  public func isOperator(_ workload: Workload) -> Bool {
    !workload.keepsData && !workload.isIngressController
      && (cluster.access.rights(of: workload).reconciles || isOperatorByName(workload))
  }

  /// In a dump without roles, its image and an account of its own have to tell. The usual ports of
  /// webhooks leave it open, because such a dump lacks their configurations too.
  private func isOperatorByName(_ workload: Workload) -> Bool {
    guard workload.object.isFromCluster, workload.program?.baseName.hasSuffix("-operator") == true,
      workload.template.serviceAccountName != "default",
      cluster.objects("ClusterRole").isEmpty, cluster.objects("Role").isEmpty
    else { return false }
    let ofWebhooks: Set<Int> = [443, 8443, 9443]
    return cluster.services(of: workload).allSatisfy { service in
      !requestPorts(of: service, to: workload).contains {
        ofWebhooks.contains($0["port"]?.int ?? 0)
      }
    }
  }

  /// By the name of a Service, the objects that may call it because they name it.
  var callers: [Substring: [Object]] {
    cluster.cache.callers.value {
      let names = Set(cluster.services.map { $0.name[...] })
      var callers: [Substring: [Object]] = [:]
      for object in cluster.objects {
        let words = Self.addresses(in: object).flatMap {
          Self.words(in: $0?.text ?? "")
        }
        for name in names.intersection(words) { callers[name, default: []].append(object) }
      }
      for release in cluster.releases {
        let texts = release.documents.map { String(decoding: Canonical.text($0), as: UTF8.self) }
        for name in names.intersection(texts.flatMap(Self.words)) {
          callers[name, default: []].append(release.object)
        }
      }
      return callers
    }
  }

  private static func words(in text: String) -> [Substring] {
    text.pieces(atAnyOf: " \t\r\n\"'=:/.,@;()[]{}<>?|`")
  }

  private static func addresses(in object: Object) -> [Node?] {
    switch object.kind {
    case "ValidatingWebhookConfiguration", "MutatingWebhookConfiguration":
      object.node["webhooks"].items.map { $0["clientConfig"]["service"]["name"] }
    case "CustomResourceDefinition":
      [object.spec["conversion"]["webhook"]["clientConfig"]["service"]["name"]]
    case "APIService": [object.spec["service"]["name"]]
    case "VirtualService":
      object.spec["http"].items.flatMap { $0["route"].items }.map { $0["destination"]["host"] }
    case "ConfigMap": object.valuesWithoutDashboards
    default:
      (object.template?.containers ?? []).flatMap { container -> [Node?] in
        container.environment.map { $0["value"] } + container.arguments.map(Optional.some)
      }
    }
  }
}
