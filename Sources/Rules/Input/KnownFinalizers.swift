import Inventory
import Kubernetes
import Text
import YAML

extension Input {
  static let knownFinalizers = Rule(
    "input/known-finalizers",
    title: "Argo CD finalizers are spelt correctly",
    problem: "Argo CD ignores a misspelt finalizer",
    severity: .low,
    // argo-cd, `isPropagationPolicyFinalizer`.
    why: """
      Argo CD neither acts on a misspelt finalizer nor removes it. When you delete the \
      Application, the deletion hangs and its resources stay in the cluster.
      """,
    fix: """
      Remove the finalizer. Correct its spelling instead only if deleting the Application should \
      delete all its resources, including PVCs, and no deletion is pending.
      """,
    examples: """
      # passes
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: web, finalizers: [resources-finalizer.argocd.argoproj.io/background]}
      # fails
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: web, finalizers: [↓resources-finalizer.argoproj.io]}
      """,
    judging: argoApplications
  ) { application, _ in
    let metadata = application.spec["template"]["metadata"] ?? application.metadata
    let finalizers = metadata["finalizers"].items
    let meant = "resources-finalizer.argocd.argoproj.io"
    for node in finalizers {
      guard let name = node.text, name.hasPrefix("resource"), name.holds(".argo"),
        ![meant, meant + "/foreground", meant + "/background"].contains(name)
      else { continue }
      return .fails("has the finalizer \(name); did you mean \(meant)?", at: node.location)
    }
    return finalizers.isEmpty ? .notApplicable : .passes
  }
}
