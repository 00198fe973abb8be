import Inventory
import Kubernetes
import YAML

// How to close a path from outside the cluster to a node or to the API.
extension Network {
  /// `remedy` closes the inner end of the path; the rest tells how to close the outer one.
  static func fixForPath(_ remedy: String, to workload: Workload, in cluster: Cluster) -> Fix {
    let hasOwnAddress = cluster.services(of: workload).contains {
      $0.isExternal
    }
    let closing =
      hasOwnAddress
      ? "change the Service to ClusterIP, drop nodePort and externalTrafficPolicy, and remove it from any Ingress or route"
      : "remove the Service from Ingresses and routes"
    return """
      \(remedy) If external access is not needed, \(closing). If the workload must stay as it is, \
      add a login or an allowlist that still admits its clients, and waive the finding.
      """
  }

  static func remedy(removing privilege: String) -> String {
    "Remove \(privilege) if the application works without it, or move that work to an unexposed workload."
  }

  static let remedyForToken = """
    If no container in the pod uses the service account token, set automountServiceAccountToken: \
    false. Otherwise, give the pod an account with only the permissions it uses.
    """

  static let fixForPropagation: Fix = """
    The container's mount with mountPropagation: Bidirectional requires privileged mode. Move that \
    work to a workload that is not exposed, or run the pod on dedicated, tainted nodes, and waive \
    the finding.
    """

  static let fixForSpegel: Fix = """
    Spegel needs the socket, and containerd pulls from its NodePort, so keep both. Allow only node \
    addresses to reach the port, and waive the finding.
    """

  static func fixForToken(of workload: Workload, _ power: Power, isNodePort: Bool) -> Fix? {
    if !isNodePort, workload.runs(["notification-controller"]) {
      return """
        Flux receives webhooks here, so keep the route. Limit it to the addresses of your Git \
        provider, or waive the finding.
        """
    }
    if !isNodePort, workload.runs(["argocd"]) {
      return """
        Argo CD needs these permissions. Restrict its route (or its load balancer, if dedicated) \
        to the addresses of your VPN, pipelines and Git provider's webhooks.
        """
    }
    guard power == .nodeProxy, workload.runs(["prometheus"]) else { return nil }
    let closing: String =
      isNodePort
      ? "if Prometheus needs no external access, remove its routes, and change the Service to ClusterIP (drop nodePort and externalTrafficPolicy)"
      : "require a login for Prometheus"
    return """
      Replace nodes/proxy with nodes/metrics in its role. If it scrapes through \
      /api/v1/nodes/NAME/proxy, first have it scrape the kubelets directly. Or, \(closing).
      """
  }
}
