import Foundation
import Testing

/// What excuses a finding in one input does not hide it in a similar one.
extension CommandTests {
  @Test(arguments: excuseCases.components(separatedBy: "\n\n"))
  func anExcuseCoversOnlyTheFirstVariant(_ text: String) throws {
    try expectPhraseInSecondVariant(text, "--all")
  }

  /// A phrase, and files with two variants.
  private static let excuseCases = """
    depends on itself through
    -- flux/root.yaml
    apiVersion: kustomize.toolkit.fluxcd.io/v1
    kind: Kustomization
    metadata: {name: flux-system, namespace: flux-system}
    spec: {path: ./flux}
    ---
    apiVersion: kustomize.toolkit.fluxcd.io/v1
    kind: Kustomization
    metadata: {name: apps, namespace: flux-system}
    spec: {path: ./apps, wait: ⟨false¦true⟩}
    -- apps/web.yaml
    apiVersion: kustomize.toolkit.fluxcd.io/v1
    kind: Kustomization
    metadata: {name: web, namespace: flux-system}
    spec: {path: ./web, dependsOn: [{name: apps}]}
    -- web/settings.yaml
    {apiVersion: v1, kind: ConfigMap, metadata: {name: web, namespace: shop}}

    but no pod in the input matches
    -- kustomization.yaml
    resources: ["https://github.com/example/store/deploy?ref=v1.0.0", own.yaml]
    patches: [{path: patch.yaml}]
    -- patch.yaml
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: store}
    spec: {template: {metadata: {labels: {app: ⟨store¦other⟩}}, spec: {enableServiceLinks: false}}}
    -- own.yaml
    {apiVersion: v1, kind: Service, metadata: {name: store}, spec: {selector: {app: store}, ports: [{port: 80}]}}
    ---
    {apiVersion: v1, kind: Pod, metadata: {name: web}, spec: {containers: [{name: a, image: "web:1"}]}}

    but no kustomization lists
    -- kustomization.yaml
    resources: [web, more]
    -- web/kustomization.yaml
    {namespace: shop, resources: [pod.yaml]}
    -- web/pod.yaml
    apiVersion: v1
    kind: Pod
    metadata: {name: web}
    spec: {containers: [{name: a, image: "a:1", envFrom: [{configMapRef: {name: settings}}]}]}
    -- more/kustomization.yaml
    {namespace: ⟨blog¦shop⟩, resources: [account.yaml]}
    -- more/account.yaml
    {apiVersion: v1, kind: ServiceAccount, metadata: {name: more}}
    -- more/settings.yaml
    {apiVersion: v1, kind: ConfigMap, metadata: {name: settings}, data: {A: b}}

    CLUSTERS
    -- app.yaml
    {apiVersion: argoproj.io/v1alpha1, kind: Application, metadata: {name: all}, spec: {source: {path: central}}}
    -- base/kustomization.yaml
    configMapGenerator: [{name: a}, {name: b}]
    -- central/kustomization.yaml
    resources: [../base]
    configMapGenerator: [{name: c}, {name: d}, {name: e}, {name: f}, {name: g}, {name: h}]
    -- factory/kustomization.yaml
    ⟨configMapGenerator: [{name: a}, {name: b}]¦resources: [../base]⟩
    -- deploy.sh
    kubectl apply -k factory

    a:latest
    -- root.yaml
    {apiVersion: argoproj.io/v1alpha1, kind: Application, metadata: {name: root}, spec: {source: {path: list}}}
    -- list/web.yaml
    {apiVersion: argoproj.io/v1alpha1, kind: Application, metadata: {name: web}, spec: {source: {path: web}}}
    -- web/kustomization.yaml
    resources: [pod.yaml]
    -- web/pod.yaml
    {apiVersion: v1, kind: Pod, metadata: {name: web}, spec: {containers: [{name: a, image: "a:1"}]}}
    -- sets/tenants.yaml
    apiVersion: argoproj.io/v1alpha1
    kind: ApplicationSet
    metadata: {name: tenants}
    spec:
      generators: [{list: {elements: [{name: acme}]}}]
      template:
        metadata: {name: acme}
        spec: {source: {path: web⟨¦, kustomize: {namespace: acme, images: ["a:latest"]}⟩}}

    cannot start:
    -- talos/controlplane.yaml
    version: v1alpha1
    machine: {type: controlplane, kubelet: {extraConfig: {imageGCHighThresholdPercent: 70}}}
    cluster: {controlPlane: {endpoint: "https://10.0.0.1:6443"}}
    -- talos/patches/more.yaml
    ⟨machine: {kubelet: {extraConfig: {imageGCLowThresholdPercent: 60}}}¦cluster: {etcd: {extraArgs: {log-level: warn}}}⟩

    cannot start:
    -- talos/controlplane.yaml
    version: v1alpha1
    machine: {type: controlplane}
    cluster:
      controlPlane: {endpoint: "https://10.0.0.1:6443"}
      apiServer: {extraArgs: {tls-min-version: TLS1.2}}
    -- talos/patches/tls.yaml
    cluster: {apiServer: {extraArgs: {tls-min-version: ⟨VersionTLS12¦TLS1.2⟩}}}

    uses an emptyDir for its volume data
    -- web.yaml
    apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: web}
    spec:
      selector: {matchLabels: {app: web}}
      template:
        metadata: {labels: {app: web}}
        spec:
          initContainers:
          - {name: b, image: "b:1", args: ["s3://files"], volumeMounts: [{name: ⟨config¦data⟩, mountPath: /out}]}
          containers: [{name: a, image: "a:1"}]
          volumes: [{name: data, emptyDir: {}}, {name: config, emptyDir: {}}]

    reserves no memory
    -- cluster.yaml
    apiVersion: kops.k8s.io/v1alpha2
    kind: Cluster
    metadata: {name: shop.example.com}
    spec:
      kubernetesVersion: 1.35.2
      kubelet: {kubeReserved: {cpu: 100m⟨, memory: 1Gi¦⟩}}
      masterKubelet: {kubeReserved: {cpu: 200m}}

    blocks non-root users
    -- web.yaml
    apiVersion: v1
    kind: Pod
    metadata: {name: web}
    spec:
      containers: [{name: a, image: "a:1"}]
      volumes: [{name: key, secret: {secretName: key, items: [{key: a, path: a, mode: ⟨292¦256⟩}]}}]
    """
}
