import Flags
import Inventory
import Kubernetes
import Text
import YAML

extension APIServer {
  static let denyServiceExternalIps = Rule(
    "apiserver/deny-service-external-ips",
    title: "Services cannot claim arbitrary external IPs",
    problem: "Any Service can claim an external IP",
    severity: .low,
    why: """
      Anyone who can create Services can set any address in externalIPs and intercept traffic from \
      nodes and pods to that address (CVE-2020-8554). Some tools wrongly recommend disabling the \
      DenyServiceExternalIPs plugin.
      """,
    fix: Fix(
      """
      Add DenyServiceExternalIPs to --enable-admission-plugins if no Service needs externalIPs. \
      Otherwise, allow only specific addresses with a ValidatingAdmissionPolicy on spec.externalIPs.
      """,
      .set("enable-admission-plugins")),
    aliases: ["CIS 1.2.3", "C-0115", "C-0283", "KCV-0003"],
    needs: [.apiServer],
    examples: """
      # passes
      cp-1$ kube-apiserver --enable-admission-plugins=DenyServiceExternalIPs
      # fails
      cp-1$ ↓kube-apiserver --enable-admission-plugins=NodeRestriction
      """,
    further: """
      # passes
      cp-1$ kube-apiserver --secure-port=6443
      -- ValidatingAdmissionPolicy external-ips --
      spec.validations:
      - expression: "!has(object.spec.externalIPs) || object.spec.externalIPs.size() == 0"
      # passes
      cp-1$ kube-apiserver --admission-control=DenyServiceExternalIPs
      # passes: OpenShift has its own plugin
      cp-1$ kube-apiserver --enable-admission-plugins=network.openshift.io/ExternalIPRanger
      # fails: Kubernetes 1.18 does not have the plugin
      -- Pod kube-system/kube-apiserver --
      spec.containers:
      - name: kube-apiserver
        image: registry.k8s.io/kube-apiserver:v1.18.20
        command: [↓kube-apiserver, --v=2]
      """,
    judging: \.apiServers
  ) { server, cluster in
    let enabled = server.enabledPlugins
    // OpenShift's plugin allows only the ranges in externalIP.policy of the Network object.
    let plugins = ["DenyServiceExternalIPs", "network.openshift.io/ExternalIPRanger"]
    if enabled.isSet, enabled.list.contains(where: plugins.contains) { return .passes }
    if cluster.restrictsExternalIps { return .passes }
    let fix: Fix? =
      server.isBefore(21)
      ? """
      Use an admission webhook to reject Services with externalIPs. Kubernetes 1.20 and older have \
      no plugin for it.
      """ : server.fix(adding: "DenyServiceExternalIPs")
    return server.verdictOnAbsence(
      .fails("allows Services to claim any external IP", fix: fix))
  }
}

extension Cluster {
  /// Whether a policy in the cluster checks the external IPs of Services.
  fileprivate var restrictsExternalIps: Bool {
    let policies = objects("ValidatingAdmissionPolicy")
    let byExpression = policies.contains { policy in
      policy.spec["validations"].items.contains {
        $0["expression"]?.text?.contains("externalIPs") == true
      }
    }
    if byExpression || !objects("K8sExternalIPs").isEmpty { return true }
    return (objects("ClusterPolicy") + objects("ValidatingPolicy")).contains {
      $0.name.contains("external-ip")
    }
  }
}
