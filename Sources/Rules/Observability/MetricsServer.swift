import Flags
import Inventory
import Kubernetes
import Text
import YAML

extension Observability {
  static let metricsServer = Rule(
    "observability/metrics-server",
    title: "The resource metrics API is available",
    problem: "No resource metrics API",
    severity: .medium,
    why: """
      Without the resource metrics API, HorizontalPodAutoscalers cannot scale on CPU or memory, \
      and kubectl top does not work.
      """,
    fix: """
      Check that the kubelets have serving certificates from the cluster's CA; with kubeadm, set \
      serverTLSBootstrap: true and approve their CSRs. Then install metrics-server with two \
      replicas.
      """,
    aliases: ["POP-402", "CFG005", "check_metrics_server_is_running"],
    needs: [.manifests],
    examples: """
      -- ↓Deployment --
      # passes
      -- Deployment kube-system/metrics-server --
      spec.template.spec.containers:
      - name: metrics-server
        image: registry.k8s.io/metrics-server/metrics-server:v0.8.0
      # fails, complete
      """,
    further: """
      # passes
      -- APIService --
      # not assessed
      # fails
      -- Deployment --
      -- APIService --
      status: {conditions: [{type: Available, status: ↓"False"}]}
      # fails
      -- Deployment --
      -- Deployment kube-system/metrics-server --
      spec.template.spec.containers: [{name: a, image: "registry.k8s.io/metrics-server/metrics-server:v0.8.0"}]
      -- KubeletConfiguration --
      authentication.webhook.enabled: ↓false
      """,
    judging: \.observedCluster
  ) { _, cluster in
    let apis = cluster.objects("APIService").filter {
      $0.name.hasSuffix(".metrics.k8s.io") && !$0.name.contains("custom")
        && !$0.name.contains("external")
    }
    let conditions = apis.flatMap { $0.node["status"]["conditions"].items }
    if let first = conditions.first, conditions.allSatisfy({ $0["status"]?.text == "False" }) {
      return .fails(
        "has a metrics.k8s.io API that is not available", at: first["status"]?.location,
        fix: "Repair metrics-server. The APIService's Available condition shows the error.")
    }
    let servers = cluster.workloads.filter { $0.runs(["metrics-server"]) }
    if let server = servers.first, servers.allSatisfy(cluster.isParked), cluster.isWhole,
      apis.allSatisfy({ $0.spec["service"]["name"]?.text?.holds("metrics-server") == true })
    {
      return .fails(
        "has its metrics-server scaled to zero", at: server.spec["replicas"]?.location,
        fix: "Scale metrics-server up again.")
    }
    if let server = servers.first, let refusal = refusedToken(of: server, in: cluster) {
      return refusal
    }
    if !apis.isEmpty || !servers.isEmpty { return .passes }
    let charts: [String] = ["metrics-server", "prometheus-adapter", "kube-prometheus"]
    return cluster.isWhole
      ? cluster.unrenderedChart(where: charts.contains)
        ?? .fails("does not serve the metrics.k8s.io API")
      : .notAssessed(missing: .wholeCluster)
  }

  /// metrics-server sends its token unless it has a client certificate (its README, "Requirements").
  private static func refusedToken(of server: Workload, in cluster: Cluster) -> Verdict? {
    let arguments = server.template.containers.flatMap(\.arguments).compactMap(\.text)
    let others: [StaticString] = ["--kubelet-client-cert", "--kubeconfig", "insecure-kubelet"]
    if arguments.contains(where: { others.contains(where: $0.holds) }) { return nil }
    let refusing = cluster.kubelets.first { kubelet in
      let option = kubelet["authentication-token-webhook"]
      return option.isSet && option.bool == false && kubelet["anonymous-auth"].bool == false
        && !kubelet.lacksConfigFile
    }
    return refusing.map {
      .fails(
        "has a metrics-server whose token the \($0.title) does not accept",
        at: $0["authentication-token-webhook"].location,
        fix: """
          Set authentication.webhook.enabled: true for the kubelets. Check first that their \
          authorization.mode is Webhook, because AlwaysAllow would give every pod full access.
          """)
    }
  }
}

extension Cluster {
  /// The cluster at its first object, for findings about what does not exist.
  var observedCluster: [WholeCluster] {
    asWhole("the cluster", at: objects.first?.node.location)
  }
}
