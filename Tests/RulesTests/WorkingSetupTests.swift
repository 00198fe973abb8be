import Testing
import Text

/// What works is told from a neighbour that does not.
@Suite struct WorkingSetupTests {
  @Test(arguments: cases.pieces(around: "\n\n"))
  func onlyTheSecondVariantFails(_ text: Substring) throws {
    try Variants.expectOnlySecondToFail(text)
  }

  private static let letters = String(repeating: "ABCDEFGHIJKLMNOPQRST", count: 50)

  private static let cases = """
    ha/three-control-plane-hosts partial
    cp-1$ etcd --name=cp-1 --initial-cluster=cp-1=https://cp-1:2380
    cp-1$ kube-apiserver --etcd-servers=https://127.0.0.1:2379
    -- kubeadm.yaml --
    {apiVersion: kubeadm.k8s.io/v1beta4, kind: ClusterConfiguration, controlPlaneEndpoint: "⟨api¦cp-1⟩.acme.com:6443"}

    etcd/quorum-size partial
    cp-1$ etcd --name=cp-1 --initial-cluster=cp-1=https://cp-1:2380
    cp-1$ kube-apiserver --etcd-servers=https://127.0.0.1:2379
    -- kubeadm.yaml --
    {apiVersion: kubeadm.k8s.io/v1beta4, kind: ClusterConfiguration, controlPlaneEndpoint: "⟨api¦cp-1⟩.acme.com:6443"}

    etcd/durable-data
    -- hosts/cp-1/etc/kubernetes/manifests/etcd.yaml --
    apiVersion: v1
    kind: Pod
    metadata: {name: etcd, namespace: kube-system}
    spec:
      volumes: [{name: a, hostPath: {path: /var/lib/etcd}}]
      containers:
      - name: etcd
        image: registry.k8s.io/etcd:3.6.4-0
        volumeMounts: [{name: a, mountPath: ⟨/var/lib/etcd¦/data⟩}]
        command:
        - etcd
        - --name=cp-1
        - --initial-cluster=cp-1=https://10.0.0.1:2380

    etcd/listeners
    -- hosts/cp-1/etc/kubernetes/manifests/etcd.yaml --
    apiVersion: v1
    kind: Pod
    metadata: {name: etcd, namespace: kube-system}
    spec:
      volumes: [{name: a, hostPath: {path: /var/lib/etcd}}]
      containers:
      - name: etcd
        image: registry.k8s.io/etcd:3.6.4-0
        volumeMounts: [{name: a, mountPath: /var/lib/etcd}]
        command:
        - etcd
        - --name=cp-1
        - --initial-cluster=cp-1=https://10.0.0.1:2380,cp-2=https://10.0.0.2:2380
        - --initial-advertise-peer-urls=https://10.0.0.1:2380
        ⟨¦#⟩- --listen-peer-urls=https://10.0.0.1:2380

    apiserver/valid-encryption-configuration
    apiVersion: apiserver.config.k8s.io/v1
    kind: EncryptionConfiguration
    resources: [{resources: [secrets], providers: [⟨identity¦secretbox⟩: {}]}]

    apiserver/service-account-keys
    cp-1$ kube-apiserver --service-account-⟨signing-endpoint¦issuer⟩=/run/a

    ha/spare-worker mitigated
    -- Node --
    -- Deployment kube-system/scaler --
    spec.template.spec.containers: [{name: a, image: "⟨¦rancher/hardened-⟩cluster-autoscaler:v1.10.2"}]

    ha/leader-election
    cp-{1..3}$ kube-apiserver --v=2
    -- Deployment kube-system/second --
    spec.replicas: ⟨1¦2⟩
    spec.template.spec.containers: [{name: a, image: "kube-scheduler:v1.35.2", command: [kube-scheduler, --leader-elect=false]}]

    backup/etcd-snapshots
    -- Node --
    metadata.uid: a
    metadata.resourceVersion: "1"
    metadata.labels: {node-role.kubernetes.io/⟨worker¦control-plane⟩: ""}

    backup/snapshot-off-host
    -- CronJob kube-system/save --
    spec.jobTemplate.spec.template.spec.containers: [{name: a, command: [sh, -c, "etcdctl snapshot save /a; aws --region a s3 ⟨cp¦ls⟩ /a $TO"]}]

    rbac/no-anonymous-bindings
    -- ClusterRole login --
    rules: [{apiGroups: [login.concierge.pinniped.dev], resources: [⟨tokencredentialrequests¦jwtauthenticators⟩], verbs: [create]}]
    -- ClusterRoleBinding login --
    roleRef: {kind: ClusterRole, name: login}
    subjects: [{kind: Group, name: "system:unauthenticated"}]

    rbac/no-long-lived-tokens
    -- Secret --
    type: kubernetes.io/service-account-token
    metadata.annotations: {kubernetes.io/created-by: ⟨openshift.io/create-dockercfg-secrets¦ann⟩}

    pods/no-literal-credentials
    -- Deployment --
    spec.template.spec.containers: [{name: a, env: [{name: DB_PASSWORD, value: "⟨bao:secret/data/a#¦⟩Zq7c4naryX9w"}]}]

    pods/no-sensitive-host-paths
    -- DaemonSet --
    spec.template.spec.volumes: [{name: a, hostPath: {path: /}}]
    spec.template.spec.containers:
    - {name: a, image: "⟨node-exporter¦shop⟩:1", volumeMounts: [{name: a, mountPath: /host, readOnly: true}]}
    - {name: logs, image: "fluent/fluent-bit:3.1"}

    storage/no-local-state
    -- Deployment --
    spec.template.spec.containers: [{name: a, image: "acme/⟨kong¦kong-store⟩:1", ports: [{containerPort: 5432}]}]

    storage/no-local-state
    -- Deployment --
    spec.template.spec.containers: [{name: a, image: "postgres:17", command: [⟨tail, -f, /dev/null¦postgres⟩]}]

    storage/no-local-state
    -- Deployment --
    spec.template.spec.containers: [{name: a, image: "elasticsearch:8.1.0", env: [{name: node.roles, value: ⟨ingest¦data⟩}]}]

    storage/existing-claims
    -- StatefulSet --
    spec.volumeClaimTemplates: [{metadata: {name: ⟨data¦logs⟩}}]
    spec.template.spec.volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]

    storage/existing-classes
    -- PersistentVolumeClaim --
    spec.storageClassName: longhorn
    -- release.yaml --
    apiVersion: helm.toolkit.fluxcd.io/v2
    kind: HelmRelease
    metadata: {name: a, namespace: shop}
    spec: {chart: {spec: {chart: ⟨longhorn¦secrets-store-csi-driver⟩, sourceRef: {kind: HelmRepository, name: r}}}, values: {}}

    objects/existing-settings
    -- Deployment --
    spec.template.spec.volumes: [{name: a, configMap: {name: ⟨openshift-¦⟩service-ca.crt}}]
    spec.template.spec.containers: [{name: web, volumeMounts: [{name: a, mountPath: /etc/web}]}]

    workloads/matching-nodes
    -- Node --
    spec.taints: [{key: nvidia.com/gpu, effect: NoSchedule}]
    -- Deployment --
    spec.template.spec.containers: [{name: a, resources: {limits: {⟨nvidia.com/gpu¦cpu⟩: 1}}}]

    objects/healthy-pods
    -- Node --
    status.conditions: [{type: Ready, status: "True", lastHeartbeatTime: "2026-11-19T12:00:00Z"}]
    -- Pod --
    status.phase: Running
    status.containerStatuses: [{name: a, restartCount: 90, lastState: {terminated: {reason: Error, finishedAt: "2026-11-⟨09¦19⟩T11:00:00Z"}}}]

    disruption/allows-drains
    -- PodDisruptionBudget --
    spec.maxUnavailable: 0
    spec.selector.matchLabels: {⟨critical-operation¦critical⟩: "true"}

    observability/essential-alerts
    -- Node --
    metadata.labels: {⟨kubernetes.azure.com/agentpool¦pool⟩: a}

    observability/logs-collected
    -- DaemonSet --
    spec.template.spec.containers: [{name: a, image: "⟨mcr.microsoft.com/azuremonitor/containerinsights/ciprod¦shop⟩:3"}]

    tls/no-committed-key-files
    -- .gitignore --
    ⟨age.key¦*.log⟩
    -- age.key --
    AGE-SECRET-KEY-1\(letters.prefix(58))

    tls/no-committed-key-files
    -- .gitignore --
    *.log
    -- deploy --
    -----BEGIN OPENSSH PRIVATE KEY-----
    b3BlbnNzaC1rZXktdjEAAAAA⟨CmFlczI¦BG5vbmU⟩\(letters)

    tls/no-committed-key-files
    -- .gitignore --
    *.log
    -- key.json --
    {"type": "service_account", "private_key": "-----BEGIN PRIVATE KEY-----\\n⟨MII...¦\(letters)⟩"}
    """
}
