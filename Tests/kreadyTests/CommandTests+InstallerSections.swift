import Foundation
import Testing

/// Each section of an installer's configuration counts for the nodes that get it, and for no others.
extension CommandTests {
  @Test(arguments: sectionCases.components(separatedBy: "\n\n"))
  func aSectionShowsOnlyInTheSecondVariant(_ text: String) throws {
    try anExcuseCoversOnlyTheFirstVariant(text)
  }

  /// A phrase, and files with two variants.
  private static let sectionCases = """
    kubelet on the control plane: accepts unauthenticated
    -- cluster.yaml
    apiVersion: kops.k8s.io/v1alpha2
    kind: Cluster
    metadata: {name: shop.example.com}
    spec:
      kubernetesVersion: 1.35.2
      kubelet: {readOnlyPort: 10255}
      masterKubelet: {⟨maxPods: 50¦readOnlyPort: 10255⟩}

    set spec.masterKubelet.readOnlyPort: 0
    -- cluster.yaml
    apiVersion: kops.k8s.io/v1alpha2
    kind: Cluster
    metadata: {name: shop.example.com}
    spec:
      kubernetesVersion: 1.35.2
      ⟨kubelet¦masterKubelet⟩: {readOnlyPort: 10255}

    kops edit instancegroup east
    -- cluster.yaml
    apiVersion: kops.k8s.io/v1alpha2
    kind: Cluster
    metadata: {name: shop.example.com}
    spec:
      kubernetesVersion: 1.35.2
    ---
    apiVersion: kops.k8s.io/v1alpha2
    kind: InstanceGroup
    metadata: {name: east}
    spec: {role: Node, kubelet: {readOnlyPort: ⟨0¦10255⟩}}

    feature gate DynamicKubeletConfig
    -- cluster.yaml
    apiVersion: kops.k8s.io/v1alpha2
    kind: Cluster
    metadata: {name: shop.example.com}
    spec:
      kubernetesVersion: 1.35.2
      kubelet: {featureGates: {⟨¦DynamicKubeletConfig: "true"⟩}}
    ---
    apiVersion: kops.k8s.io/v1alpha2
    kind: InstanceGroup
    metadata: {name: east}
    spec: {role: Node, kubelet: {featureGates: {NodeSwap: "true"}}}

    uses the ipvs mode
    -- cp.yaml
    version: v1alpha1
    machine: {type: controlplane}
    cluster: {etcd: {}}
    ---
    {apiVersion: v1alpha1, kind: KubeAPIServerConfig, image: "kube-apiserver:v1.35.2"}
    ---
    apiVersion: v1alpha1
    kind: KubeProxyConfig
    mode: ipvs
    enabled: ⟨false¦true⟩

    allows anonymous requests to every path
    -- cp.yaml
    version: v1alpha1
    machine: {type: controlplane}
    cluster: {etcd: {}}
    ---
    {apiVersion: v1alpha1, kind: KubeAPIServerConfig, image: "kube-apiserver:v1.35.2"}
    ---
    apiVersion: v1alpha1
    kind: KubeAuthenticationConfig
    configuration: {anonymous: {enabled: true⟨, conditions: [{path: /livez}]¦⟩}}

    stores new Secrets in plain text
    -- cp.yaml
    version: v1alpha1
    machine: {type: controlplane}
    cluster: {etcd: {}}
    ---
    {apiVersion: v1alpha1, kind: KubeAPIServerConfig, image: "kube-apiserver:v1.35.2"}
    ---
    apiVersion: v1alpha1
    kind: KubeEtcdEncryptionConfig
    config: {resources: [{resources: [secrets], providers: [⟨{kms: {name: a}}, ¦⟩{identity: {}}]}]}

    has no pod-security.kubernetes.io/enforce label
    -- cp.yaml
    version: v1alpha1
    machine: {type: controlplane}
    cluster: {etcd: {}}
    ---
    {apiVersion: v1alpha1, kind: KubeAPIServerConfig, image: "kube-apiserver:v1.35.2"}
    ---
    apiVersion: v1alpha1
    kind: KubeAdmissionControlConfig
    name: ⟨PodSecurity¦Other⟩
    configuration: {defaults: {enforce: restricted}}
    -- shop.yaml
    {apiVersion: v1, kind: Namespace, metadata: {name: shop}}
    ---
    {apiVersion: v1, kind: Pod, metadata: {name: a, namespace: shop}, spec: {containers: [{name: a, image: "a:1"}]}}

    edge NOT READY
    -- clusters/attic/sync.yaml
    apiVersion: kustomize.toolkit.fluxcd.io/v1
    kind: Kustomization
    metadata: {name: flux-system, namespace: flux-system}
    spec: {path: ./clusters/attic, interval: 1m, prune: true, sourceRef: {kind: GitRepository, name: flux-system}}
    -- clusters/edge/sync.yaml
    apiVersion: kustomize.toolkit.fluxcd.io/v1
    kind: Kustomization
    metadata: {name: flux-system, namespace: flux-system}
    spec: {path: ./clusters/edge, interval: 1m, prune: true, sourceRef: {kind: GitRepository, name: flux-system}}
    -- inventory.yml
    k3s_cluster:
      children: {server: {hosts: {one: {}}}}
      vars: {k3s_version: v1.29.1+k3s1}
    edge: {hosts: {⟨two¦one⟩: {}}}

    rke2 token rotate
    -- rke2/config.yaml
    server: https://10.0.0.1:9345
    ⟨token-file: /etc/token¦token: k8Rw2xQv71LpZt40⟩

    writes no audit log
    -- group_vars/all.yml
    kube_version: 1.35.2
    -- roles/first/tasks/main.yml
    - command: ⟨kubeadm init¦uptime⟩
    """
}
