import Testing
import Text

/// A file, host or value that is missing from the input is not a fault of the cluster.
@Suite struct PartlyCollectedClusterTests {
  @Test(arguments: cases.pieces(around: "\n\n"))
  func onlyTheSecondVariantFails(_ text: Substring) throws {
    try Variants.expectOnlySecondToFail(text)
  }

  private static let cases = """
    nodes/kubelet-authorization partial
    -- hosts/w-1/kubelet.service --
    [Service]
    ExecStart=/usr/bin/kubelet --v=2 ⟨--config=${FILE}¦⟩

    nodes/kubelet-client-ca partial
    -- hosts/w-1/kubelet.service --
    [Service]
    ExecStart=/usr/bin/kubelet --config=/etc/kubernetes/node.yaml
    -- hosts/w-1/etc/kubernetes/⟨kubeadm.yaml --
    {apiVersion: kubeadm.k8s.io/v1beta4, kind: ClusterConfiguration}
    ---¦node.yaml --⟩
    apiVersion: kubelet.config.k8s.io/v1beta1
    kind: KubeletConfiguration
    maxPods: 80

    etcd/agreeing-timings partial
    -- hosts/etcd-1/etc/etcd.env --
    ETCD_NAME=etcd-1
    ETCD_ELECTION_TIMEOUT=⟨${TIMEOUT}¦1500⟩
    -- hosts/etcd-2/etc/etcd.env --
    ETCD_NAME=etcd-2
    ETCD_ELECTION_TIMEOUT=2500

    backup/snapshot-off-host partial
    -- job.yaml --
    apiVersion: batch/v1
    kind: CronJob
    metadata: {name: etcd-backup, namespace: kube-system}
    spec:
      schedule: "0 * * * *"
      jobTemplate:
        spec:
          template:
            spec:
              restartPolicy: Never
              initContainers: [{name: a, image: "a:1", command: [etcdctl, snapshot, save, /b/etcd.db]}]
              containers: [{name: b, image: "b:1", args: [/b/etcd.db, "--to=⟨${STORE}¦/tmp⟩"]}]

    apiserver/no-insecure-port partial
    -- cluster.yaml --
    apiVersion: kops.k8s.io/v1alpha2
    kind: Cluster
    metadata: {name: prod.example.com}
    spec: {kubernetesVersion: 1.⟨18¦16⟩.3}

    rbac/controller-credentials partial
    -- map.yaml --
    apiVersion: v1
    kind: ConfigMap
    metadata:
      name: config
      namespace: shop
      ownerReferences: [⟨{kind: HostedControlPlane, name: shop}¦⟩]
    data:
      config.yaml: |
        apiVersion: kubecontrolplane.config.openshift.io/v1
        kind: KubeControllerManagerConfig
        extendedArguments: {v: ["2"]}

    ha/known-etcd-servers partial
    e-1$ etcd --name=e-1 --initial-cluster=e-1=https://10.1.0.1:2380,e-2=https://10.1.0.2:2380 \
    --advertise-client-urls=https://10.⟨0¦1⟩.0.1:2379
    cp-1$ kube-apiserver --etcd-servers=https://10.0.0.1:2379,https://10.0.0.2:2379

    ha/known-backends partial
    cp-{1..2}$ kube-apiserver --advertise-address=10.0.#.11
    cp-{1..2}$ etcd --name=cp-# --initial-cluster=cp-1=https://cp-1:2380,cp-2=https://cp-2:2380⟨,cp-3=https://cp-3:2380¦⟩
    -- lb/haproxy.cfg --
    listen api
      bind *:6443
      server cp-1 10.0.1.11:6443 check
      server cp-2 10.0.2.11:6443 check
      server cp-3 10.0.3.11:6443 check

    nodes/ip-forwarding mitigated
    -- hosts/w-1/etc/sysctl.d/60-hardening.conf --
    net.ipv4.ip_forward = 0
    -- hosts/w-1/etc/systemd/system/⟨k3s.service --
    [Service]
    ExecStart=/usr/local/bin/k3s server¦kubelet.service --
    [Service]
    ExecStart=/usr/bin/kubelet --v=2⟩

    ha/three-control-plane-hosts partial
    cp-1$ kube-apiserver --secure-port=6443
    cp-2$ kube-apiserver --apiserver-count=⟨3¦2⟩

    ha/three-control-plane-hosts partial
    cp-1$ kube-apiserver --etcd-servers=https://127.0.0.1:2379
    cp-2$ kube-apiserver --etcd-servers=https://127.0.0.1:2379
    cp-1$ etcd --name=cp-1 --initial-cluster=cp-1=https://cp-1:2380
    cp-2$ etcd --name=cp-2 --initial-cluster=cp-1=https://cp-1:2380,cp-2=https://cp-2:2380⟨,cp-3=https://cp-3:2380¦⟩

    ha/three-control-plane-hosts partial
    -- hosts/cp-2/etc/rancher/rke2/config.yaml --
    tls-san: [api.example.com]
    ⟨server: https://api.example.com:9345¦debug: false⟩

    etcd/quorum-size partial
    -- hosts/cp-2/etc/rancher/rke2/config.yaml --
    tls-san: [api.example.com]
    server: https://cp-⟨1¦2⟩.example.com:9345

    etcd/quorum-size partial
    -- hosts/cp-2/etc/rancher/rke2/config.yaml --
    tls-san: [api.example.com]
    ⟨server: https://api.example.com:9345¦debug: false⟩
    """
}
