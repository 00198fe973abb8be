import Testing

@testable import Engine

/// The general fix would not work, or would stop the control plane, with these installers and settings.
@Suite struct InstallerSpecificFixTests {
  @Test(arguments: [
    """
    rbac/anonymous-auth|remove anonymous-auth from the API server's extraArgs
    -- controlplane.yaml --
    version: v1alpha1
    machine: {type: controlplane}
    cluster: {apiServer: {extraArgs: {anonymous-auth: "true"}}}
    """,
    """
    versions/supported|eksctl upgrade cluster
    apiVersion: eksctl.io/v1alpha5
    kind: ClusterConfig
    metadata: {name: shop, version: "1.29"}
    """,
    """
    versions/supported|talosctl upgrade-k8s
    -- controlplane.yaml --
    version: v1alpha1
    machine: {type: controlplane}
    cluster: {apiServer: {image: "registry.k8s.io/kube-apiserver:v1.29.1"}}
    -- eksctl.yaml --
    {apiVersion: eksctl.io/v1alpha5, kind: ClusterConfig, metadata: {name: other}}
    """,
    """
    ha/three-listed-hosts|Unless nodeLocalLoadBalancing is enabled
    -- k0sctl.yaml --
    apiVersion: k0sctl.k0sproject.io/v1beta1
    kind: Cluster
    metadata: {name: shop}
    spec: {hosts: [{role: controller, ssh: {address: 10.0.1.10}}, {role: worker, ssh: {address: 10.0.1.11}}]}
    -- eksctl.yaml --
    {apiVersion: eksctl.io/v1alpha5, kind: ClusterConfig, metadata: {name: other}}
    """,
    """
    objects/permitted-applications|The entry !kube-* overrides
    -- argo.yaml --
    apiVersion: argoproj.io/v1alpha1
    kind: AppProject
    metadata: {name: apps, namespace: argocd}
    spec:
      sourceRepos: ["*"]
      destinations: [{server: "*", namespace: "!kube-*"}, {server: "*", namespace: "*"}]
    ---
    apiVersion: argoproj.io/v1alpha1
    kind: Application
    metadata: {name: dns, namespace: argocd}
    spec:
      project: apps
      source: {repoURL: "https://example.com/infra.git", path: dns}
      destination: {server: "https://kubernetes.default.svc", namespace: kube-system}
    """,
    """
    versions/supported|Terraform then replaces the cluster
    -- main.tf --
    resource "digitalocean_kubernetes_cluster" "shop" { version = "1.29.1-do.0" }
    """,
    """
    apiserver/limited-access|or the nodes cannot reach the API server. Set api_server_access_profile.authorized_ip_ranges
    -- main.tf --
    resource "azurerm_kubernetes_cluster" "shop" {}
    """,
    """
    workloads/distinct-probes|failureThreshold to at least 12
    -- Service --
    spec.ports: [{port: 80}]
    -- Deployment --
    spec.template.spec.containers:
    - name: web
      livenessProbe: {httpGet: {port: 80}}
      readinessProbe: {httpGet: {port: 80}, periodSeconds: 1, failureThreshold: 60}
    """,
    """
    versions/updated-chart-repositories|add the new URL there first
    apiVersion: argoproj.io/v1alpha1
    kind: Application
    metadata: {name: kured}
    spec:
      project: platform
      source: {repoURL: "https://charts.karpenter.sh", chart: karpenter, targetRevision: 0.16.3}
    """,
    """
    ha/managed-control-plane|Do not change regional here
    -- main.tf --
    module "shop" {
      source   = "terraform-google-modules/kubernetes-engine/google"
      regional = false
    }
    """,
    """
    rbac/managed-authorization|Terraform would delete it
    -- main.tf --
    module "shop" { source = "Azure/aks/azurerm" }
    """,
    """
    pods/no-secrets-in-files|add any new kind there first
    -- project.yaml --
    apiVersion: argoproj.io/v1alpha1
    kind: AppProject
    metadata: {name: shop}
    spec: {namespaceResourceWhitelist: [{group: "", kind: Secret}]}
    -- Secret --
    stringData: {password: Zu7kkq9Lm2}
    """,
    """
    pods/no-secrets-in-files|destination.overwrite: true
    -- vault.yaml --
    apiVersion: secrets.hashicorp.com/v1beta1
    kind: VaultStaticSecret
    metadata: {name: other}
    -- Secret --
    stringData: {password: Zu7kkq9Lm2}
    """,
    """
    workloads/pre-stop-pause|in a patch for this workload only
    -- kustomization.yaml --
    resources: [all.yaml]
    patches:
    - target: {kind: Deployment}
      patch: '[{op: add, path: /spec/template/spec/containers/-, value: {name: proxy, image: "a:1"}}]'
    -- all.yaml --
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web}
    spec:
      replicas: 2
      selector: {matchLabels: {app: web}}
      template: {metadata: {labels: {app: web}}, spec: {containers: [{name: web, image: "web:1"}]}}
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: worker}
    spec:
      selector: {matchLabels: {app: worker}}
      template: {metadata: {labels: {app: worker}}, spec: {containers: [{name: worker, image: "web:1"}]}}
    ---
    apiVersion: v1
    kind: Service
    metadata: {name: web, annotations: {cloud.google.com/neg: '{"ingress": true}'}}
    spec: {selector: {app: web}, ports: [{port: 80}]}
    ---
    apiVersion: networking.k8s.io/v1
    kind: Ingress
    metadata: {name: web, annotations: {kubernetes.io/ingress.class: gce}}
    spec: {defaultBackend: {service: {name: web, port: {number: 80}}}}
    """,
  ])
  func theFixFitsTheInput(_ text: String) throws {
    let head = text.prefix { $0 != "\n" }
    let parts = head.split(separator: "|")
    let failures = try Variants.failures(
      of: parts[0], in: String(text.dropFirst(head.count + 1)), isWhole: false)
    #expect(failures.map { $0.fix?.text.contains(parts[1]) } == [true], "\(head)")
  }
}
