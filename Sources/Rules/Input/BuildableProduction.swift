import Inventory
import Text

extension Input {
  static let buildableProduction = Rule(
    "input/buildable-production",
    title: "The production overlay can be built",
    problem: "Production overlay cannot be built",
    severity: .high,
    why: """
      kustomize refuses the whole overlay, so production cannot be deployed or updated. Until it \
      is corrected, the other findings are about the base, without the overlay's changes.
      """,
    fix: """
      Run kubectl kustomize on the overlay, and correct each error until it builds. A listed \
      folder needs a kustomization.yaml, and a patch needs the kind, name and namespace of one of \
      the resources.
      """,
    examples: """
      -- prod/web.yaml --
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: web, namespace: shop}
      -- prod/kustomization.yaml --
      resources: [web.yaml]
      patches: [{path: patch.yaml}]
      # passes
      -- prod/patch.yaml --
      {apiVersion: v1, kind: ConfigMap, metadata: {name: web, namespace: shop}, data: {a: b}}
      # fails: the patch does not name the namespace
      -- prod/patch.yaml --
      ↓{apiVersion: v1, kind: ConfigMap, metadata: {name: web}, data: {a: b}}
      # not applicable: a pipeline may write the missing file, see input/buildable-kustomizations
      """,
    judging: \.productionBuilds
  ) { kustomization, _ in kustomization.verdict }
}

extension Cluster {
  fileprivate var productionBuilds: [DeploymentRemark] {
    let refused = inputs.deployment.refused
    return refused.isEmpty && inputs.deployment.buildsProduction
      ? builds : refused.filter(\.stopsProduction).map(DeploymentRemark.init)
  }
}
