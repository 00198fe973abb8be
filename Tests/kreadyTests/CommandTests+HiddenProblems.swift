import Testing

extension CommandTests {
  @Test(arguments: [
    """
    In staging: Deployment/web container web uses acme/Web
    -- prod/web.yaml
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web}
    spec:
      selector: {matchLabels: {app: web}}
      template:
        metadata: {labels: {app: web}}
        spec: {containers: [{name: web, image: "acme/web:1.4"}]}
    -- staging/web.yaml
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web}
    spec:
      selector: {matchLabels: {app: web}}
      template:
        metadata: {labels: {app: web}}
        spec: {containers: [{name: web, image: "acme/⟨web¦Web⟩:1.4"}]}
    """,
    """
    refers to statefulset.yaml, which does not exist
    -- prod/kustomization.yaml
    resources: [secret.yaml, ⟨¦statefulset.yaml, ⟩web.yaml]
    -- prod/secret.yaml.example
    kind: Secret
    -- prod/web.yaml
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web}
    spec:
      selector: {matchLabels: {app: web}}
      template:
        metadata: {labels: {app: web}}
        spec: {containers: [{name: web, image: "acme/web:1.4"}]}
    -- .git/HEAD
    ref: refs/heads/main
    """,
    """
    refers to statefulset.yaml, which does not exist
    -- prod/kustomization.yaml
    resources: [web.yaml, ../base]
    -- prod/web.yaml
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web}
    spec:
      selector: {matchLabels: {app: web}}
      template:
        metadata: {labels: {app: web}}
        spec: {containers: [{name: web, image: "acme/web:1.4"}]}
    -- base/kustomization.yaml
    resources: [secret.yaml, ⟨¦statefulset.yaml, ⟩web.yaml]
    -- base/web.yaml
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web}
    spec:
      selector: {matchLabels: {app: web}}
      template:
        metadata: {labels: {app: web}}
        spec: {containers: [{name: web, image: "acme/web:1.4"}]}
    -- .git/HEAD
    ref: refs/heads/main
    -- base/secret.yaml.example
    kind: Secret
    """,
    """
    eks-dev NOT READY
    -- clusters/eks-dev/root.yaml
    apiVersion: argoproj.io/v1alpha1
    kind: Application
    metadata: {name: root, namespace: argocd}
    spec: {project: default, source: {repoURL: "https://example.com/a", path: clusters/eks-dev}, destination: {name: in-cluster}}
    -- clusters/eks-dev/kustomization.yaml
    resources: [apps.yaml]
    -- clusters/eks-dev/apps.yaml
    apiVersion: argoproj.io/v1alpha1
    kind: ApplicationSet
    metadata: {name: apps, namespace: argocd}
    spec:
      generators: [{list: {elements: [{env: ⟨dev¦prod⟩}]}}]
      template:
        metadata: {name: web}
        spec: {project: default, source: {repoURL: "https://example.com/a", path: "apps/web/{{env}}"}, destination: {name: in-cluster}}
    -- clusters/eks-prod/root.yaml
    apiVersion: argoproj.io/v1alpha1
    kind: Application
    metadata: {name: root, namespace: argocd}
    spec: {project: default, source: {repoURL: "https://example.com/a", path: clusters/eks-prod}, destination: {name: in-cluster}}
    -- clusters/eks-prod/kustomization.yaml
    resources: [apps.yaml]
    patches: [{target: {name: apps}, patch: "[{op: replace, path: /spec/generators/0/list/elements, value: []}]"}]
    -- clusters/eks-prod/apps.yaml
    apiVersion: argoproj.io/v1alpha1
    kind: ApplicationSet
    metadata: {name: apps, namespace: argocd}
    spec:
      generators: [{list: {elements: [{env: prod}]}}]
      template:
        metadata: {name: web}
        spec: {project: default, source: {repoURL: "https://example.com/a", path: "apps/web/{{env}}"}, destination: {name: in-cluster}}
    -- apps/web/dev/kustomization.yaml
    resources: [../base]
    -- apps/web/prod/kustomization.yaml
    resources: [../base]
    -- apps/web/base/kustomization.yaml
    resources: [web.yaml]
    -- apps/web/base/web.yaml
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web}
    spec:
      selector: {matchLabels: {app: web}}
      template:
        metadata: {labels: {app: web}}
        spec: {containers: [{name: web, image: "acme/web:1.4"}]}
    ---
    {apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: web}, ports: [{port: 80}]}}
    """,
    """
    1 variant: argocd/argocd
    -- argocd/kustomization.yaml
    resources: [web.yaml⟨¦, argocd⟩]
    -- argocd/web.yaml
    {apiVersion: argoproj.io/v1alpha1, kind: Application, metadata: {name: web, namespace: argocd}, spec: {project: default, source: {repoURL: "https://example.com/a", path: web}, destination: {name: in-cluster}}}
    -- argocd/argocd/application.yaml
    {apiVersion: argoproj.io/v1alpha1, kind: Application, metadata: {name: argocd, namespace: argocd}, spec: {project: default, source: {repoURL: "https://example.com/a", path: argocd/argocd}, destination: {name: in-cluster}}}
    -- argocd/argocd/kustomization.yaml
    resources: [a.yaml]
    -- argocd/argocd/a.yaml
    {apiVersion: v1, kind: ConfigMap, metadata: {name: a, namespace: argocd}}
    ---
    {apiVersion: v1, kind: ConfigMap, metadata: {name: b, namespace: argocd}}
    -- web/kustomization.yaml
    resources: [web.yaml]
    -- web/web.yaml
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web}
    spec:
      selector: {matchLabels: {app: web}}
      template:
        metadata: {labels: {app: web}}
        spec: {containers: [{name: web, image: "acme/web:1.4"}]}
    """,
  ])
  func oneProblemDoesNotHideAnother(_ text: String) throws {
    try expectPhraseInSecondVariant(text)
  }
}
