import Testing

extension CommandTests {
  @Test(arguments: [
    """
    describes a single-node cluster
    -- README.md
    # Single-node k3s
    It runs Home Assistant (HA)⟨ in an HA cluster¦⟩.
    -- web.yaml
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
    describes a single-node cluster
    -- README.md
    A single EC2 server runs k3s⟨ for three agents¦⟩.
    -- web.yaml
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
    describes a single-node cluster
    -- README.md
    A single EC2 server runs k3s.
    It has ⟨a VPS with workers¦backend, workers, frontend⟩.
    -- web.yaml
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
    has the placeholder your-org
    -- web.yaml
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web}
    spec:
      selector: {matchLabels: {app: web}}
      template:
        metadata: {labels: {app: web}}
        spec: {containers: [{name: web, image: "ghcr.io/⟨acme/your-org¦your-org/web⟩:1.4"}]}
    """,
    """
    it is self-signed with the common name *
    -- certs/web.crt
    -----BEGIN CERTIFICATE-----
    ⟨MIIBGzCBwaADAgECAgEBMAoGCCqGSM49BAMCMBcxFTATBgNVBAMMDHNob3AuZXhh
    bXBsZTAeFw0yNjAxMDEwMDAwMDBaFw0yNjEyMDEwMDAwMDBaMBcxFTATBgNVBAMM
    DHNob3AuZXhhbXBsZTBZMBMGByqGSM49AgEGCCqGSM49AwEHA0IABLgGgasQZHk4
    zZO1NqDlLPgkEHL4RfRhSlmjyK2Y1hZpIcAxGVpFdbMzThCdD2AYktPTa3TwN9md
    sJDJ34nUOIAwCgYIKoZIzj0EAwIDSQAwRgIhANtIo3hWGcoJrItvV4bPBgDbpURr
    VQi+lw+JCHbSNSvMAiEAyALP1bEnmmgLPGEYHNU8IjKRysFrRa9Co1nMVVdC0yY=¦MIIBBDCBq6ADAgECAgEBMAoGCCqGSM49BAMCMAwxCjAIBgNVBAMMASowHhcNMjYw
    MTAxMDAwMDAwWhcNMjYxMjAxMDAwMDAwWjAMMQowCAYDVQQDDAEqMFkwEwYHKoZI
    zj0CAQYIKoZIzj0DAQcDQgAE9zKGm3a2oBkdCRHDwMjCLJq3ORbP6B0prnwRmbxD
    9OcVMNllf8y94CcNZpZGoMKqpyuo3bcr83MhsJSnpRaoXjAKBggqhkjOPQQDAgNI
    ADBFAiALuJczRbdutwTWwAgi3VmlKuCjrFve9XoecDR8FHzFPgIhALJW6yUuKaR2
    ofvP/Zcjxu3oNYGGVgDV8ZQgm2MjrzxZ⟩
    -----END CERTIFICATE-----
    """,
    """
    the address is in a private network
    -- web.yaml
    {apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: web}, ports: [{port: 80}], externalIPs: [198.⟨20¦18⟩.0.2]}}
    """,
    """
    only ServerSideApply=true is lost
    -- web.yaml
    apiVersion: v1
    kind: Namespace
    metadata:
      name: shop
      annotations:
        argocd.argoproj.io/sync-options: ⟨Prune=false¦ServerSideApply=true⟩
        argocd.argoproj.io/sync-options: Delete=false
    """,
    """
    A comment in the file says
    -- web.yaml
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web}
    spec:
      # ⟨Le nombre de pods¦Le bot doit tourner en un seul exemplaire⟩
      replicas: 1
      selector: {matchLabels: {app: web}}
      template:
        metadata: {labels: {app: web}}
        spec: {containers: [{name: web, image: "acme/web:1.4"}]}
    ---
    {apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: web}, ports: [{port: 80}]}}
    """,
    """
    A comment in the file says
    -- web.yaml
    apiVersion: v1
    kind: Pod
    metadata: {name: web}
    spec:
      containers: [{name: web, image: "acme/web:1.4"}]
      # The runtime needs ⟨its own group¦signals that the default profile denies⟩.
      securityContext:
        appArmorProfile:
          type: Unconfined
    """,
    """
    when its VPN is down
    -- web.yaml
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web}
    spec:
      selector: {matchLabels: {app: web}}
      template:
        metadata: {labels: {app: web}}
        spec: {containers: [{name: web, image: "acme/web:1.4", livenessProbe: {exec: {command: [curl, "https://⟨db.example¦ipinfo.io⟩/"]}}}]}
    """,
    """
    also need an ingress rule
    -- web.yaml
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web}
    spec:
      selector: {matchLabels: {app: web}}
      template:
        metadata: {labels: {app: web}}
        spec: {containers: [{name: web, image: "acme/web:1.4", env: [{name: CART_URL, value: "http://cart"}]}]}
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: cart}
    spec:
      selector: {matchLabels: {app: cart}}
      template:
        metadata: {labels: {app: cart}}
        spec: {containers: [{name: web, image: "acme/web:1.4"}]}
    ---
    {apiVersion: v1, kind: Service, metadata: {name: cart}, spec: {selector: {app: cart}, ports: [{port: 80}]}}
    ---
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: deny}
    spec: {podSelector: {}, policyTypes: [⟨¦Ingress, ⟩Egress], egress: [{ports: [{port: 53, protocol: UDP}]}]}
    -- kustomization.yaml
    resources: [web.yaml]
    """,
    """
    container {{.APP}}-main has no
    -- web.yaml
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web}
    spec:
      selector: {matchLabels: {app: web}}
      template:
        metadata: {labels: {app: web}}
        spec:
          containers:
          - name: ⟨web¦{{.APP}}⟩-main
            image: acme/web:1.4
    ---
    {apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: web}, ports: [{port: 80}]}}
    """,
    """
    workloads/replicas Only one
    -- web.yaml
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web}
    spec:
      selector: {matchLabels: {app: web}}
      template:
        metadata: {labels: {app: web}}
        spec: {containers: [{name: web, image: "⟨binwiederhier/ntfy¦acme/web⟩:v2.14.0"}]}
    ---
    {apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: web}, ports: [{port: 80}]}}
    """,
    """
    In each unprivileged container's securityContext, set runAsNonRoot
    -- web.yaml
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web}
    spec:
      selector: {matchLabels: {app: web}}
      template:
        metadata: {labels: {app: web}}
        spec: {containers: [{name: web, image: "acme/web:1.4"}], initContainers: [{name: tune, image: "busybox:1.37", securityContext: {privileged: ⟨false¦true⟩}}]}
    """,
    """
    a CronJob needs none
    -- job.yaml
    {apiVersion: batch/v1, kind: CronJob, metadata: {name: a}, spec: {⟨backoffLimit: 1¦selector: {}⟩}}
    """,
  ])
  func circumstancesChangeTheFinding(_ text: String) throws {
    try expectPhraseInSecondVariant(text, "--all")
  }
}
