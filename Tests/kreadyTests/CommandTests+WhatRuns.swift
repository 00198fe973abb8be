import Testing

extension CommandTests {
  @Test(arguments: [
    """
    prod READY
    -- base/kustomization.yaml
    resources: [web.yaml]
    -- base/web.yaml
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web}
    spec:
      replicas: 1
      selector: {matchLabels: {app: web}}
      template:
        metadata: {labels: {app: web}}
        spec: {containers: [{name: a, image: "acme/web:1.4"}]}
    -- prod/kustomization.yaml
    resources: [../base]
    -- customer/kustomization.yaml
    resources: [../prod]
    -- deploy.sh
    kubectl apply -k ⟨customer¦prod⟩
    """,
    """
    Deployment/ingest
    -- base/kustomization.yaml
    resources: [web.yaml]
    -- base/web.yaml
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web}
    spec:
      replicas: 1
      selector: {matchLabels: {app: web}}
      template:
        metadata: {labels: {app: web}}
        spec: {containers: [{name: a, image: "acme/web:1.4"}]}
    -- base/ingest.yaml
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: ingest}
    spec:
      replicas: 1
      selector: {matchLabels: {app: ingest}}
      template:
        metadata: {labels: {app: ingest}}
        spec: {containers: [{name: a, image: "acme/web:1.4"}]}
    -- README.md
    ⟨There is also the opt-in¦Edit⟩ base/ingest.yaml.
    """,
    """
    Deployment/ingest
    -- base/kustomization.yaml
    # ingest.yaml is applied on demand.
    resources: [web.yaml]
    -- base/web.yaml
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web}
    spec:
      replicas: 1
      selector: {matchLabels: {app: web}}
      template:
        metadata: {labels: {app: web}}
        spec: {containers: [{name: a, image: "acme/web:1.4"}]}
    -- base/ingest.yaml
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: ingest}
    spec:
      replicas: 1
      selector: {matchLabels: {app: ingest}}
      template:
        metadata: {labels: {app: ingest}}
        spec: {containers: [{name: a, image: "acme/web:1.4"}]}
    -- deploy.sh
    ⟨cat¦kubectl apply -f⟩ base/ingest.yaml
    """,
    """
    Deployment/old
    -- base/kustomization.yaml
    resources: [web.yaml]
    -- base/web.yaml
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web}
    spec:
      replicas: 1
      selector: {matchLabels: {app: web}}
      template:
        metadata: {labels: {app: web}}
        spec: {containers: [{name: a, image: "acme/web:1.4"}]}
    -- ⟨archive¦extra⟩/db/old.yaml
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: old}
    spec:
      replicas: 1
      selector: {matchLabels: {app: old}}
      template:
        metadata: {labels: {app: old}}
        spec: {containers: [{name: a, image: "acme/web:1.4"}]}
    """,
    """
    Pod/probe
    -- web.yaml
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web}
    spec:
      replicas: 1
      selector: {matchLabels: {app: web}}
      template:
        metadata: {labels: {app: web}}
        spec: {containers: [{name: a, image: "acme/web:1.4"}]}
    -- ⟨test¦latest⟩-pod.yaml
    apiVersion: v1
    kind: Pod
    metadata: {name: probe}
    spec: {containers: [{name: a, image: "ubuntu:24.04"}]}
    """,
    """
    describes a home lab
    -- README.md
    # Personal ⟨finance app on a¦K3s⟩ cluster with Flux
    -- web.yaml
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web}
    spec:
      replicas: 1
      selector: {matchLabels: {app: web}}
      template:
        metadata: {labels: {app: web}}
        spec: {containers: [{name: a, image: "acme/web:1.4"}]}
    ---
    {apiVersion: v1, kind: Service, metadata: {name: web, labels: {app: web}}, spec: {selector: {app: web}, ports: [{name: http, port: 80}], type: LoadBalancer}}
    """,
    """
    describes a home lab
    -- README.md
    ⟨A dashboard¦GitOps repository⟩ for homelab infrastructure.
    -- web.yaml
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web}
    spec:
      replicas: 1
      selector: {matchLabels: {app: web}}
      template:
        metadata: {labels: {app: web}}
        spec: {containers: [{name: a, image: "acme/web:1.4"}]}
    ---
    {apiVersion: v1, kind: Service, metadata: {name: web, labels: {app: web}}, spec: {selector: {app: web}, ports: [{name: http, port: 80}], type: LoadBalancer}}
    """,
    """
    because a base renames Namespace/kong
    -- base/kustomization.yaml
    namespace: shop
    resources: [a.yaml]
    -- base/a.yaml
    {apiVersion: v1, kind: Namespace, metadata: {name: ⟨shop¦kong⟩}}
    -- prod/kustomization.yaml
    resources: [../base, a.yaml]
    -- prod/a.yaml
    {apiVersion: v1, kind: Namespace, metadata: {name: shop}}
    """,
  ])
  func theRepositoryShowsWhatRuns(_ text: String) throws {
    try expectPhraseInSecondVariant(text, "--all")
  }
}
