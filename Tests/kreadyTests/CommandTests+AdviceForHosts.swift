import Testing

/// Advice that kubeadm, etcd and the kubelet accept.
extension CommandTests {

  @Test func kubeadmPassesAnOldEtcdItsOwnFlags() throws {
    try expectPhraseInSecondVariant(
      """
      versions/known-flags
      -- kubeadm.yaml
      apiVersion: kubeadm.k8s.io/v1beta4
      kind: ClusterConfiguration
      kubernetesVersion: ⟨v1.34.3¦v1.36.0⟩
      etcd: {local: {imageTag: 3.5.21-0}}
      """, "--all")
  }

  @Test func anExternalEtcdGetsNoLocalSettings() throws {
    try expectPhraseInSecondVariant(
      """
      {name: pre-vote, value: "true"} in etcd.local.extraArgs
      -- kubeadm.yaml
      apiVersion: kubeadm.k8s.io/v1beta4
      kind: ClusterConfiguration
      etcd: ⟨{external: {endpoints: ["https://10.0.0.1:2379"]}}¦{local: {}}⟩
      -- hosts/cp-1/etc/kubernetes/manifests/etcd.yaml
      apiVersion: v1
      kind: Pod
      metadata: {name: etcd, namespace: kube-system}
      spec:
        hostNetwork: true
        containers:
        - name: etcd
          command: [etcd, --name=cp-1, --pre-vote=false, "--initial-cluster=cp-1=https://10.0.0.1:2380"]
          image: registry.k8s.io/etcd:3.6.5-0
      """, "--all")
  }

  @Test func extraArgumentsFollowTheVersion() throws {
    try expectPhraseInSecondVariant(
      """
      {name: profiling, value:
      -- hosts/cp-1/etc/kubernetes/manifests/kube-apiserver.yaml
      apiVersion: v1
      kind: Pod
      metadata: {name: kube-apiserver, namespace: kube-system}
      spec:
        hostNetwork: true
        containers:
        - name: kube-apiserver
          command: [kube-apiserver, --proxy-client-cert-file=/etc/kubernetes/pki/front-proxy-client.crt]
          image: registry.k8s.io/kube-apiserver:⟨v1.30.3¦v1.34.3⟩
      """, "--all")
  }

  @Test func shutdownAdviceNamesItsGate() throws {
    try expectPhraseInSecondVariant(
      """
      turn on the feature gate GracefulNodeShutdown
      -- hosts/w-1/var/lib/kubelet/config.yaml
      apiVersion: kubelet.config.k8s.io/v1beta1
      kind: KubeletConfiguration
      featureGates: {GracefulNodeShutdown: ⟨true¦false⟩}
      """, "--all")
  }

  @Test func certificateAdviceNamesItsGate() throws {
    try expectPhraseInSecondVariant(
      """
      turn on the feature gate RotateKubeletServerCertificate
      -- hosts/w-1/var/lib/kubelet/config.yaml
      apiVersion: kubelet.config.k8s.io/v1beta1
      kind: KubeletConfiguration
      featureGates: {RotateKubeletServerCertificate: ⟨true¦false⟩}
      """, "--all")
  }

  @Test func aGracePeriodNeedsItsGate() throws {
    try expectPhraseInSecondVariant(
      """
      requires the feature gate
      -- hosts/w-1/var/lib/kubelet/config.yaml
      apiVersion: kubelet.config.k8s.io/v1beta1
      kind: KubeletConfiguration
      shutdownGracePeriod: 30s
      featureGates: {GracefulNodeShutdown: ⟨true¦false⟩}
      """, "--all")
  }
}
