import Testing

extension CommandTests {
  @Test(arguments: [
    """
    Argo CD deletes the role
    -- ⟨app.txt¦app.yaml⟩
    {apiVersion: argoproj.io/v1alpha1, kind: Application, metadata: {name: hooks}, spec: {source: {repoURL: "https://example.com/a", path: hooks}}}
    -- hooks/kustomization.yaml
    resources: [role.yaml]
    -- hooks/role.yaml
    apiVersion: rbac.authorization.k8s.io/v1
    kind: ClusterRole
    metadata: {name: a, annotations: {helm.sh/hook: pre-install, helm.sh/hook-delete-policy: hook-succeeded}}
    rules: [{apiGroups: [admissionregistration.k8s.io], resources: [mutatingwebhookconfigurations], verbs: [update]}]
    ---
    apiVersion: rbac.authorization.k8s.io/v1
    kind: ClusterRoleBinding
    metadata: {name: a}
    roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: a}
    subjects: [{kind: ServiceAccount, name: a, namespace: shop}]
    """,
    """
    a release may replace the value
    -- shop/Chart.yaml
    {apiVersion: v2, name: shop, version: 1.0.0, dependencies: [{name: redis, version: 1.0.0, repository: "oci://example.com"}]}
    -- shop/values.yaml
    redis: {auth: {password: ⟨password¦CHANGE_ME⟩}}
    -- shop/templates/web.yaml
    containers: {{ .Values.web }}
    """,
    """
    switched off
    -- a.yaml
    apiVersion: v1
    kind: ConfigMap
    metadata: {name: a}
    data:
      config.yml: |
        database:
          type: ⟨MySQL¦SQLite⟩
          password: root
    """,
    """
    CI jobs that run Docker
    -- a.yaml
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: runner}
    spec:
      replicas: 1
      selector: {matchLabels: {app: runner}}
      template:
        metadata: {labels: {app: runner}}
        spec: {containers: [{name: a, image: "docker:⟨28¦28-dind⟩", securityContext: {privileged: true}}]}
    """,
    """
    plain-text credential in URL
    -- a.yaml
    apiVersion: v1
    kind: ConfigMap
    metadata: {name: a}
    data: {URL: "postgres://user:password@db.⟨example¦acme⟩.com/shop"}
    """,
    """
    maintains its node
    -- a.yaml
    apiVersion: apps/v1
    kind: DaemonSet
    metadata: {name: prune}
    spec:
      selector: {matchLabels: {app: prune}}
      template:
        metadata: {labels: {app: prune}}
        spec: {containers: [{name: a, image: "busybox:1.37", securityContext: {privileged: true}, args: [sh, -c, "chroot /host crictl ⟨exec¦rmi⟩ --prune"]}]}
    """,
    """
    exceeds its memory limit
    -- a.yaml
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web}
    spec:
      replicas: 1
      selector: {matchLabels: {app: web}}
      template:
        metadata: {labels: {app: web}}
        spec: {containers: [{name: a, image: "acme/web:1.4", envFrom: [{configMapRef: {name: web}}], resources: {limits: {memory: 1Gi}}}]}
    ---
    {apiVersion: v1, kind: ConfigMap, metadata: {name: web}, data: {⟨OTHER_OPTS¦JAVA_OPTS_APPEND⟩: -Xmx2g}}
    """,
    """
    auxiliary service
    -- a.yaml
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
    {apiVersion: v1, kind: Service, metadata: {name: web, labels: {app: web}}, spec: {selector: {app: web}, ports: [{name: http, port: 80}]}}
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: speed}
    spec:
      replicas: 1
      selector: {matchLabels: {app: speed}}
      template:
        metadata: {labels: {app: speed}}
        spec: {containers: [{name: a, image: "acme/⟨shop¦iperf3⟩:1.0"}]}
    ---
    {apiVersion: v1, kind: Service, metadata: {name: speed, labels: {app: speed}}, spec: {selector: {app: speed}, ports: [{name: http, port: 80}], type: NodePort}}
    """,
    """
    logs stay in the pod
    -- a.yaml
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web}
    spec:
      # ⟨Some¦One⟩ pod. Its logs stay in the pod.
      replicas: 1
      selector: {matchLabels: {app: web}}
      template:
        metadata: {labels: {app: web}}
        spec: {containers: [{name: a, image: "acme/web:1.4"}]}
    ---
    {apiVersion: v1, kind: Service, metadata: {name: web, labels: {app: web}}, spec: {selector: {app: web}, ports: [{name: http, port: 80}]}}
    """,
    """
    runs only one ingress controller pod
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
    -- traefik/values.yaml
    ports: {}
    -- traefik/README.md
    # Traefik in ⟨minikube¦Berlin⟩
    ```
    helm repo add traefik https://traefik.github.io/charts
    helm install traefik traefik/traefik -f values.yaml
    ```
    """,
  ])
  func theSurroundingsChangeAFinding(_ text: String) throws {
    try expectPhraseInSecondVariant(text, "--all")
  }
}
