public import Kubernetes
import Text
import YAML

extension TrafficFacts {
  /// The NetworkPolicies of Kubernetes. Network plugins have other kinds of policies.
  public var networkPolicies: [Object] {
    cluster.objects("NetworkPolicy", group: "networking.k8s.io")
  }

  /// Ingresses of every API version that had them.
  public var ingresses: [Object] {
    cluster.objects("Ingress").filter {
      $0.group == "networking.k8s.io" || $0.group == "extensions"
    }
  }

  /// The admission webhooks of the API server.
  public var admissionWebhooks: [AdmissionWebhook] {
    let configurations =
      cluster.objects("ValidatingWebhookConfiguration")
      + cluster.objects("MutatingWebhookConfiguration")
    return configurations.flatMap { object in
      object.node["webhooks"].items.map { AdmissionWebhook(node: $0, object: object) }
    }
  }

  /// The workloads that serve the webhook; none if they are not in the cluster or not in the input.
  public func backends(of webhook: AdmissionWebhook) -> [Workload] {
    service(of: webhook).map { cluster.workloads(of: $0) } ?? []
  }

  /// A webhook that the workload serves, and without which the API server rejects requests.
  public func requiredWebhook(of workload: Workload) -> AdmissionWebhook? {
    let webhooks = webhooksByService
    if webhooks.isEmpty { return nil }
    for own in cluster.services(of: workload)
    where cluster.isAppliedTogether(own.object, workload.object) {
      let found = webhooks[own.name]?.first {
        $0.refusesWhenDown && service(of: $0)?.object === own.object
      }
      if let found { return found }
    }
    return nil
  }

  /// Whether all its requests are for webhooks that the API server skips while they are down.
  public func servesOnlyOptionalWebhooks(_ workload: Workload) -> Bool {
    let webhooks = webhooksByService
    if webhooks.isEmpty { return false }
    let used = cluster.services(of: workload).filter { !requestPorts(of: $0, to: workload).isEmpty }
    return !used.isEmpty
      && used.allSatisfy { own in
        let served = webhooks[own.name, default: []].filter {
          service(of: $0)?.object === own.object
        }
        // A pod that misses its sidecar or its credentials stays broken.
        return !served.isEmpty && !served.contains { $0.refusesWhenDown || $0.seesPods }
          && own.type == "ClusterIP" && !isRouted(own)
          && requestPorts(of: own, to: workload).count == 1
          && !cluster.objects("CustomResourceDefinition", group: "apiextensions.k8s.io").contains {
            $0.spec["conversion"]["webhook"]["clientConfig"]["service"]["name"]?.text == own.name
          }
      }
  }

  private var webhooksByService: [String: [AdmissionWebhook]] {
    cluster.cache.webhooks.value {
      Dictionary(grouping: admissionWebhooks) {
        $0.node["clientConfig"]["service"]["name"]?.text ?? ""
      }
    }
  }

  /// The Service that the webhook names.
  public func service(of webhook: AdmissionWebhook) -> Service? {
    let reference = webhook.node["clientConfig"]["service"]
    guard let name = reference["name"]?.text else { return nil }
    let namespace = reference["namespace"]?.text
    let named = services(named: name, beside: namespace)
    let inside = named.filter { $0.namespace == namespace }
    let candidates = inside.isEmpty ? named.filter { $0.namespace == nil } : inside
    return cluster.nearest(candidates, to: webhook.object) { $0.object }.first
  }

  private func services(named name: String, beside namespace: String?) -> [Service] {
    cluster.index.objectsByName["Service/\(name)", beside: namespace].compactMap {
      Service(cluster.objects[$0])
    }
  }

  /// The Service of a name in a namespace; one that names no namespace may be of any.
  public func service(_ name: String, in namespace: String?) -> Service? {
    services(named: name, beside: namespace).first {
      $0.namespace == namespace || $0.namespace == nil
    }
  }

  public func hasService(_ name: String, in namespace: String?) -> Bool {
    service(name, in: namespace) != nil
  }
}
