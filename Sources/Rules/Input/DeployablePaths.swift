import Inventory

extension Input {
  static let deployablePaths = Rule(
    "input/deployable-paths",
    title: "Flux and Argo CD can build what they deploy",
    problem: "GitOps cannot deploy a path",
    severity: .high, urgency: .rejected,
    why: """
      If kustomize cannot build a path, Flux and Argo CD apply none of its objects. The cluster \
      keeps its old state, and later changes, such as security updates, do not reach it.
      """,
    fix: fixForPaths,
    examples: """
      -- flux/apps.yaml --
      apiVersion: kustomize.toolkit.fluxcd.io/v1
      kind: Kustomization
      metadata: {name: apps, namespace: flux-system}
      spec: {path: ./apps}
      -- apps/kustomization.yaml --
      resources: [shop.yaml]
      -- apps/shop.yaml --
      apiVersion: v1
      kind: Namespace
      metadata: {name: shop}
      # passes
      # fails: a name that no anchor has
      -- apps/shop.yaml --
      apiVersion: v1
      kind: Namespace
      metadata: {name: ↓*shop}
      # fails, mitigated: this Flux has kustomize 4
      -- apps/kustomization.yaml --
      resources: [shop.yaml]
      patches: [↓patch.yaml]
      -- apps/patch.yaml --
      {apiVersion: apps/v1, kind: Deployment, metadata: {name: flux}, spec: {replicas: 1}}
      -- apps/shop.yaml --
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: flux}
      spec: {template: {spec: {containers: [{name: a, image: "fluxcd/kustomize-controller:v0.35.1"}]}}}
      """,
    further: """
      # fails: only the missing file is a mistake, not the patch for what it has
      -- apps/kustomization.yaml --
      resources: [shop.yaml, ↓web.yaml]
      patches:
      - patch: |
          apiVersion: apps/v1
          kind: Deployment
          metadata: {name: web, namespace: shop}
          spec: {replicas: 2}
      # fails: this Flux has kustomize 5
      -- apps/kustomization.yaml --
      resources: [shop.yaml]
      patches: [↓patch.yaml]
      -- apps/patch.yaml --
      {apiVersion: apps/v1, kind: Deployment, metadata: {name: flux}, spec: {replicas: 1}}
      -- apps/shop.yaml --
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: flux}
      spec: {template: {spec: {containers: [{name: a, image: "fluxcd/kustomize-controller:v1.6.0"}]}}}
      # not applicable: input/buildable-kustomizations covers what no GitOps object deploys
      -- no flux/apps.yaml --
      # fails: the other paths of this source are here
      -- flux/root.yaml --
      apiVersion: kustomize.toolkit.fluxcd.io/v1
      kind: Kustomization
      metadata: {name: root}
      spec: {path: ./flux}
      -- flux/db.yaml --
      apiVersion: kustomize.toolkit.fluxcd.io/v1
      kind: Kustomization
      metadata: {name: db}
      spec: {path: ↓./database}
      # fails: the definition of GitRepository includes no other repository
      -- flux/root.yaml --
      apiVersion: kustomize.toolkit.fluxcd.io/v1
      kind: Kustomization
      metadata: {name: root}
      spec: {path: ./flux}
      -- flux/db.yaml --
      apiVersion: kustomize.toolkit.fluxcd.io/v1
      kind: Kustomization
      metadata: {name: db}
      spec: {path: ↓./database}
      -- flux/gotk-components.yaml --
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: gitrepositories.source.toolkit.fluxcd.io}
      spec: {names: {kind: GitRepository}, versions: [{schema: {include: {}}}]}
      # fails: without a kustomization, Flux takes both files
      -- flux/db.yaml --
      apiVersion: kustomize.toolkit.fluxcd.io/v1
      kind: Kustomization
      metadata: {name: db}
      spec: {path: ↓./db}
      -- db/a.yaml --
      {apiVersion: v1, kind: ConfigMap, metadata: {name: db}}
      -- db/b.yaml --
      {apiVersion: v1, kind: ConfigMap, metadata: {name: db}}
      # passes: Flux ignores one of them
      -- flux/db.yaml --
      apiVersion: kustomize.toolkit.fluxcd.io/v1
      kind: Kustomization
      metadata: {name: db}
      spec: {path: ./db}
      -- db/a.yaml --
      {apiVersion: v1, kind: ConfigMap, metadata: {name: db}}
      -- db/b.yaml --
      {apiVersion: v1, kind: ConfigMap, metadata: {name: db}}
      -- .sourceignore --
      b.yaml
      # fails: with directory, Argo CD does not run kustomize
      -- flux/apps.yaml --
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: apps}
      spec: {source: {path: apps, directory: {recurse: ↓true}}}
      -- apps/kustomization.yaml --
      apiVersion: kustomize.config.k8s.io/v1beta1
      kind: Kustomization
      resources: [shop.yaml]
      # passes: the kustomization is excluded
      -- flux/apps.yaml --
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: apps}
      spec: {source: {path: apps, directory: {recurse: true, exclude: kustomization.yaml}}}
      -- apps/kustomization.yaml --
      apiVersion: kustomize.config.k8s.io/v1beta1
      kind: Kustomization
      resources: [shop.yaml]
      """,
    judging: \.deployedKustomizations
  ) { kustomization, cluster in kustomization.verdict(withTemplatesIn: cluster, fix: fixForPaths) }

  private static let fixForPaths = Fix(
    byMessage: """
      Fix the reported error or add the missing file, and check that kubectl kustomize builds \
      the path. The whole path is applied as soon as it builds, so preview the changes first \
      (flux diff kustomization, argocd app diff). Remove an entry only if its objects may be \
      deleted from the cluster.
      """)
}

extension Cluster {
  fileprivate var deployedKustomizations: [DeploymentRemark] {
    undeployablePaths.map(DeploymentRemark.init) + (inputs.deployment.isGitOps ? builds : [])
  }
}
