import Kubernetes
import Text
import YAML

/// What shows that a cluster is not for production: its name, or nodes that run on a laptop or in CI.
enum DevelopmentTools {
  /// One sentence for the report, or none.
  static func notice(about draft: Draft) -> [String] {
    if let name = draft.inputs.deployment.standInForProduction,
      !draft.inputs.deployment.buildsProduction
    {
      return ["no cluster here is named as production, so \(name) is judged as if it were"]
    }
    let tools = draft.objects.filter { $0.kind == "Node" }.map(tool)
    guard let tool = tools.first ?? nil, !tools.contains(nil) else { return [] }
    return ["this cluster runs on \(tool), which is made for development, not for production"]
  }

  private static func tool(of node: Object) -> String? {
    let provider = node.spec["providerID"]?.text ?? ""
    if provider.hasPrefix("kind://") { return "kind" }
    if provider.hasPrefix("k3s://k3d-") { return "k3d" }
    if node.labels["minikube.k8s.io/name"] != nil { return "minikube" }
    return ["docker-desktop": "Docker Desktop", "lima-rancher-desktop": "Rancher Desktop"][
      node.name]
  }
}
