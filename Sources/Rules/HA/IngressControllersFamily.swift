import Inventory
import Kubernetes
import Text
import YAML

// Ingress controllers whose pods come neither from the input nor from a chart.
extension HA {
  /// Those that a Gateway or its class uses. Where their pods are in the input, other rules judge these.
  static func envoyProxies(_ cluster: Cluster) -> [Object] {
    let proxies = cluster.objects("EnvoyProxy", group: "gateway.envoyproxy.io")
    if proxies.isEmpty { return [] }
    let showsPods = cluster.workloads.contains {
      $0.template.labels["app.kubernetes.io/managed-by"] == "envoy-gateway"
    }
    if showsPods { return [] }
    var used: Set<String> = []
    func use(_ parameters: Node?, beside user: Object) {
      guard let name = parameters["name"]?.text else { return }
      used.insert(name)
      used.insert("\(parameters["namespace"]?.text ?? user.namespace ?? "")/\(name)")
    }
    // By the name of a class, whether one of its Gateways has no settings of its own.
    var isInherited: [String: Bool] = [:]
    for gateway in cluster.objects("Gateway") {
      let own = gateway.spec["infrastructure"]["parametersRef"]
      use(own, beside: gateway)
      let name: String = gateway.spec["gatewayClassName"]?.text ?? ""
      isInherited[name] = isInherited[name] == true || own == nil
    }
    for one in cluster.objects("GatewayClass") where isInherited[one.name] != false {
      use(one.spec["parametersRef"], beside: one)
    }
    return proxies.filter { proxy in
      guard let namespace = proxy.namespace else { return used.contains(proxy.name) }
      return used.contains("\(namespace)/\(proxy.name)") || used.contains("/\(proxy.name)")
    }
  }

  /// Only a written number counts: the settings of the class or an autoscaler may supply a missing one.
  static func replication(ofProxy proxy: Object, in cluster: Cluster) -> Verdict {
    let pods = proxy.spec["provider"]["kubernetes"]
    if pods["envoyDaemonSet"].given != nil { return .passes }
    let isScaled = pods["envoyHpa"].given != nil
    let (part, field) = isScaled ? ("envoyHpa", "minReplicas") : ("envoyDeployment", "replicas")
    guard let written = pods[part][field], let count = written.int, count > 0 else {
      return .notApplicable
    }
    if count > 1 { return .passes }
    if written.forbidsMorePods || cluster.isForDevelopment(proxy) {
      return .notApplicable
    }
    let verb = isScaled ? "can run" : "runs"
    return .fails(
      "\(verb) only one proxy for its Gateways (\(part).\(field) is 1)", at: written.location,
      fix: Fix("Set \(part).\(field) to 2 or more, and spread the pods over nodes.")
    ).mitigated(by: cluster.limitOfOneNode)
  }

  /// Where a kustomization takes the manifests of ingress-nginx from their URL.
  static func remoteControllers(_ cluster: Cluster) -> [Location] {
    cluster.inputs.deployment.remoteResources.filter {
      $0.name.holds("kubernetes/ingress-nginx") && $0.name.holds("/provider/")
        && !$0.name.holds("/provider/kind")
    }.map(\.place)
  }

  /// The Deployment in `deploy/static/provider` of kubernetes/ingress-nginx has no `replicas`.
  static func replication(ofRemoteAt base: Location, in cluster: Cluster) -> Verdict {
    let name = "ingress-nginx-controller"
    let scalers = cluster.objects("HorizontalPodAutoscaler") + cluster.objects("ScaledObject")
    if scalers.contains(where: { $0.spec["scaleTargetRef"]["name"]?.text?.contains(name) == true })
    {
      return .notApplicable
    }
    let unknown = Verdict.notAssessed(missing: .other("the output of kustomize build"))
    guard remoteControllers(cluster).allSatisfy({ $0 == base }),
      let counts = cluster.inputs.deployment.replicas(ofRemote: "ingress-nginx-controller"),
      counts.allSatisfy({ $0.int != nil && $0.int == counts[0].int })
    else { return unknown }
    let count = counts.first?.int ?? 1
    // Another kustomization may be one of several that build on this one.
    if count > 1 { return counts.contains { $0.location.path == base.path } ? .passes : unknown }
    if count < 1 || counts.contains(where: \.forbidsMorePods) { return .notApplicable }
    return .fails(
      "installs only one ingress controller pod (replicas is \(counts.isEmpty ? "not set" : "1"))",
      at: counts.first?.location,
      fix: Fix(
        "In the kustomization, set replicas: [{name: \(name), count: 2}], and spread the pods over nodes. With host ports, each pod needs its own node."
      )
    ).mitigated(by: cluster.limitOfOneNode)
  }
}
