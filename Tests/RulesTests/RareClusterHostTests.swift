import Testing
import Text

/// Rare faults of the control plane and its backups are found.
@Suite struct RareClusterHostTests {
  @Test(arguments: cases.pieces(around: "\n\n"))
  func onlyTheSecondVariantFails(_ text: Substring) throws {
    try Variants.expectOnlySecondToFail(text)
  }

  private static let cases = """
    apiserver/encryption-at-rest
    cp-1$ kube-apiserver --encryption-provider-config=/a.yaml
    cp-2$ kube-apiserver --v=2⟨ --encryption-provider-config=/a.yaml¦⟩

    apiserver/encryption-provider-order
    -- EncryptionConfiguration --
    resources:
    - resources: [secrets]
      providers: [⟨{kms: {apiVersion: v2, name: a, endpoint: "unix:///a"}}¦⟩]

    apiserver/no-insecure-port
    -- Pod kube-system/kube-apiserver --
    spec.containers:
    - name: kube-apiserver
      image: registry.k8s.io/kube-apiserver:v1.18.20
      command: [kube-apiserver, --etcd-servers=https://a:2379⟨, --insecure-port=0¦⟩]

    apiserver/service-account-keys
    -- Pod kube-system/kube-apiserver --
    spec.containers:
    - name: kube-apiserver
      image: registry.k8s.io/kube-apiserver:v1.34.1
      command: [kube-apiserver, --service-account-key-file=/a,
        --service-account-signing-key-file=/b⟨, --service-account-issuer=c¦⟩]

    apiserver/valid-encryption-configuration
    -- EncryptionConfiguration --
    resources:
    - resources: [secrets]
      providers: [{aescbc: {keys: [{⟨name: a, ¦⟩secret: q83vEjRWeJq83vEjRWeJqw==}]}}]

    apiserver/valid-encryption-configuration
    -- EncryptionConfiguration --
    resources:
    - resources: [secrets]
      providers:
      - kms: {apiVersion: v2, name: a, endpoint: "unix:///a"}
      - kms: {apiVersion: v2, name: ⟨b¦a⟩, endpoint: "unix:///b"}

    apiserver/valid-encryption-configuration
    -- EncryptionConfiguration --
    resources:
    - resources: [secrets]
      providers:
      - kms: {name: a, endpoint: "unix:///a"}
      - kms: {⟨¦apiVersion: v2, ⟩name: a, endpoint: "unix:///b"}

    apiserver/valid-encryption-configuration
    -- EncryptionConfiguration --
    resources:
    - resources: [secrets]
      providers:
      - kms: {name: a, endpoint: "unix:///a"}
      - kms: {name: a, endpoint: "unix:///b"}
    cp-1$ kube-apiserver --encryption-provider-config-automatic-reload=⟨false¦true⟩

    backup/off-cluster-location
    -- BackupStorageLocation --
    spec.config.s3Url: https://⟨b¦a⟩.shop.io
    -- StatefulSet minio --
    spec.template.spec.containers: [{name: a, image: minio/minio}]
    spec.volumeClaimTemplates: [{metadata: {name: data}}]
    -- Service minio --
    spec.ports: [{port: 9000}]
    -- Ingress --
    spec.rules:
    - host: a.shop.io
      http: {paths: [{path: /, backend: {service: {name: minio, port: {number: 9000}}}}]}

    backup/schedule-active
    -- Schedule --
    spec: {schedule: 0 3 1 * *, template: {ttl: ⟨2160h¦240h⟩}}

    backup/storage-location
    -- Schedule ⟨velero¦shop⟩/daily --
    spec.schedule: 0 3 * * *
    -- BackupStorageLocation --
    spec.provider: aws

    backup/storage-location
    -- Schedule --
    spec.schedule: 0 3 * * *
    -- BackupStorageLocation --
    spec.objectStorage.bucket: ⟨¦s3://⟩backups

    backup/storage-location
    -- Schedule --
    spec.schedule: 0 3 * * *
    -- BackupStorageLocation --
    status.phase: ⟨Available¦Unavailable⟩

    backup/storage-location
    apiVersion: helm.toolkit.fluxcd.io/v2
    kind: HelmRelease
    metadata: {name: velero, namespace: velero}
    spec:
      chart: {spec: {chart: velero}}
      values: {configuration: {backupStorageLocation: [{bucket: a, accessMode: Read⟨Write¦Only⟩}]}}
    -- Schedule --
    spec.schedule: 0 3 * * *

    backup/volumes-covered
    -- Schedule --
    spec.schedule: 0 3 * * *
    spec.template.ttl: 720h
    -- StatefulSet --
    spec.template.spec.volumes: [{name: a, persistentVolumeClaim: {claimName: web}}]
    -- PersistentVolumeClaim --
    metadata.labels: {velero.io/exclude-from-backup: "⟨false¦true⟩"}

    backup/working-snapshots
    -- CronJob --
    spec.jobTemplate.spec.template.spec.containers:
    - {name: a, image: etcd, command: [etcdctl, snapshot, save, /backup/etcd.db]}
    spec.jobTemplate.spec.suspend: ⟨false¦true⟩

    backup/working-snapshots
    -- CronJob --
    spec.jobTemplate.spec.template.spec.containers:
    - {name: a, image: etcd, command: [etcdctl, snapshot, save, /backup/etcd.db]}
    spec.jobTemplate.spec.parallelism: ⟨1¦0⟩

    etcd/agreed-leader
    -- etcdctl/status.json --
    [{"Endpoint": "https://10.0.1.11:2379", "Status": {"version": "3.6.14", "dbSize": 20480,
      "header": {"cluster_id": 7, "member_id": 1}, "leader": 1, "raftIndex": 9, "raftTerm": 2}},
     {"Endpoint": "https://10.0.2.11:2379", "Status": {"version": "3.6.14", "dbSize": 20480,
      "header": {"cluster_id": 7, "member_id": 2}, "leader": ⟨1¦2⟩, "raftIndex": 9, "raftTerm": 2}}]

    etcd/agreed-leader
    -- etcdctl/member-list.txt --
    a1, started, cp-1, https://10.0.1.11:2380, https://10.0.1.11:2379, false
    -- etcdctl/status.txt --
    https://10.0.1.11:2379, a1, 3.6.14, 20 MB, ⟨true¦false⟩, false, 5, 950, 950,

    etcd/guarded-network-state
    -- DaemonSet flannel --
    spec.template.spec.containers:
    - name: a
      image: flannel/flannel:v0.26.0
      env:
      - {name: FLANNELD_ETCD_CERTFILE, value: /a.crt}
      - {name: FLANNELD_ETCD_ENDPOINTS, value: "⟨https¦http⟩://10.0.1.11:2379"}

    etcd/restorable-snapshots
    -- snapshot-status.json --
    {"hash": 3313456892, "revision": ⟨470000¦0⟩, "totalKey": 6, "totalSize": 20480}

    ha/agreeing-authorities
    cp-1$ kube-apiserver --client-ca-file=/pki/ca.crt
    cp-2$ kube-apiserver --client-ca-file=/pki/old.crt
    -- hosts/cp-1/pki/ca.crt --
    <authority.crt>
    -- hosts/cp-2/pki/old.crt --
    <⟨¦replaced-⟩authority.crt>

    ha/balanced-endpoint
    cp-{1..3}$ kube-apiserver --advertise-address=10.0.#.11
    -- ClusterConfiguration --
    controlPlaneEndpoint: 10.0.0.10:6443
    -- hosts/w-1/etc/kubernetes/kubelet.conf --
    apiVersion: v1
    kind: Config
    clusters: [{name: a, cluster: {server: "https://10.0.⟨0.10¦1.11⟩:6443"}}]

    ha/floating-address
    -- hosts/cp-{1..2}/etc/keepalived/keepalived.conf --
    vrrp_script api {
      script "killall -0 haproxy"
    }
    vrrp_instance api {
      priority 10#
      virtual_ipaddress {
        10.0.0.10
      }
    ⟨  track_script {
        api
      }
    ¦⟩}

    ha/floating-address
    -- hosts/cp-{1..2}/etc/keepalived/keepalived.conf --
    vrrp_script api {
      script "killall -0 haproxy"
      weight -20
    }
    vrrp_instance api {
      priority 10#
      virtual_ipaddress {
        10.0.0.10
      }
      track_script {
        api
      }
    ⟨¦  nopreempt
    ⟩}

    ha/three-control-plane-hosts
    cp-{1..⟨3¦2⟩}$ kube-apiserver --etcd-servers=https://10.0.1.11:2379
    cp-1$ etcd --name=cp-1 --initial-cluster=cp-1=https://10.0.1.11:2380

    ha/working-balancer
    cp-1$ kube-apiserver --advertise-address=10.0.1.11
    -- lb/haproxy.cfg --
    global
    listen api
      bind *:6443
      mode tcp
      option httpchk GET /⟨readyz¦⟩
      server cp-1 10.0.1.11:6443 check check-ssl verify none
      server cp-2 10.0.2.11:6443 check check-ssl verify none

    ha/working-balancer
    cp-1$ kube-apiserver --advertise-address=10.0.1.11
    -- lb/haproxy.cfg --
    global
    listen api
      bind *:6443
      mode tcp
      option httpchk GET /readyz
      server cp-1 10.0.1.11:6443 check check-ssl verify ⟨none¦required⟩
      server cp-2 10.0.2.11:6443 check check-ssl verify none

    nodes/proxy-exceptions
    -- hosts/w-1/etc/kubernetes/kubelet.conf --
    apiVersion: v1
    kind: Config
    clusters: [{name: a, cluster: {server: "https://api.shop.io:6443"}}]
    -- hosts/w-1/etc/systemd/system/kubelet.service --
    [Service]
    ExecStart=/usr/bin/kubelet
    Environment="HTTPS_PROXY=http://proxy:3128" "NO_PROXY=localhost⟨,.shop.io¦⟩"
    """
}
