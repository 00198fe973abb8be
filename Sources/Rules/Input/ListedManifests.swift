import Inventory
import Text

extension Input {
  static let listedManifests = Rule(
    "input/listed-manifests",
    title: "Kustomizations list all manifests in their folder",
    problem: "Kustomization leaves out a manifest",
    severity: .low,
    why: """
      A kustomization deploys only the files it lists. A policy, PodDisruptionBudget or quota that \
      is missing from the list has no effect.
      """,
    fix: """
      If the objects should always be deployed, list the file under resources (a patch under \
      patches, a generator under generators). Do not list a restore or another one-off task: it would run at once. Move such files \
      to a folder such as examples.
      """,
    examples: """
      # passes
      -- kustomization.yaml --
      resources: [shop.yaml]
      -- shop.yaml --
      apiVersion: v1
      kind: Namespace
      metadata: {name: shop}
      # fails
      -- kustomization.yaml --
      configMapGenerator: [{name: settings, literals: [level=info]}]
      -- quota.yaml --
      ↓apiVersion: v1
      kind: ResourceQuota
      metadata: {name: all, namespace: shop}
      """,
    further: """
      # fails: the other folders are listed
      -- flux/apps.yaml --
      apiVersion: kustomize.toolkit.fluxcd.io/v1
      kind: Kustomization
      metadata: {name: apps, namespace: flux-system}
      spec: {path: ./apps}
      -- apps/kustomization.yaml --
      resources: [a, b]
      -- apps/a/kustomization.yaml --
      configMapGenerator: [{name: a}]
      -- apps/b/kustomization.yaml --
      configMapGenerator: [{name: b}]
      -- apps/shop/kustomization.yaml --
      ↓configMapGenerator: [{name: shop}]
      # fails: a forgotten patch
      -- kustomization.yaml --
      resources: [web.yaml]
      -- web.yaml --
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec:
        selector: {matchLabels: {app: web}}
        template: {metadata: {labels: {app: web}}, spec: {containers: [{name: a, image: "a:1"}]}}
      -- replicas.yaml --
      ↓apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec: {replicas: 3}
      """,
    judging: \.unlistedManifests
  ) { remark, _ in
    remark.verdict
  }
}

extension Cluster {
  fileprivate var unlistedManifests: [DeploymentRemark] {
    inputs.deployment.unlisted.map(DeploymentRemark.init) + builds
  }
}
