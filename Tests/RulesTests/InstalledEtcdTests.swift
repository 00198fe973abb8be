import Testing

/// An installer's configuration that names no host.
@Suite struct InstalledEtcdTests {
  @Test(arguments: [
    ("synced-writes", "extraArgs: {unsafe-no-fsync: '⟨false¦true⟩'}"),
    ("no-forced-new-cluster", "extraArgs: {force-new-cluster: '⟨false¦true⟩'}"),
    ("encrypted-clients", "extraArgs: {listen-client-urls: '⟨https¦http⟩://0.0.0.0:2379'}"),
    ("encrypted-peers", "extraArgs: {listen-peer-urls: '⟨https¦http⟩://0.0.0.0:2380'}"),
    ("backend-quota", "extraArgs: {quota-backend-bytes: '⟨8589934592¦8192⟩'}"),
    ("durable-data", "dataDir: ⟨/var/lib¦/dev/shm⟩/etcd"),
    ("known-good-version", "imageTag: ⟨3.6.99¦3.5.1⟩-0"),
    ("guarded-reconfiguration", "imageTag: ⟨3.5¦3.4⟩.13-0"),
    ("guarded-reconfiguration", "imageTag: ⟨3.3¦3.4⟩.13-0"),
    ("guarded-reconfiguration", "imageTag: 3.4.13-0, extraArgs: {⟨pre-vote: 'true'¦⟩}"),
  ])
  func kubeadm(_ rule: String, _ setting: String) throws {
    try Variants.expectOnlySecondToFail(
      """
      etcd/\(rule) partial
      apiVersion: kubeadm.k8s.io/v1beta3
      kind: ClusterConfiguration
      etcd: {local: {\(setting)}}
      """)
  }

  @Test func aPartOfTheSettingsIsEnoughForAValueThatIsSet() throws {
    try Variants.expectOnlySecondToFail(
      """
      etcd/synced-writes partial
      apiVersion: k0s.k0sproject.io/v1beta1
      kind: ClusterConfig
      metadata: {name: k0s}
      spec: {storage: {etcd: {extraArgs: {unsafe-no-fsync: '⟨false¦true⟩'}}}}
      """)
  }

  @Test func variablesCountAsFlags() throws {
    try Variants.expectOnlySecondToFail(
      """
      etcd/synced-writes partial
      apiVersion: kubeadm.k8s.io/v1beta4
      kind: ClusterConfiguration
      etcd: {local: {extraEnvs: [{name: ETCD_UNSAFE_NO_FSYNC, value: '⟨false¦true⟩'}]}}
      """)
  }

  @Test func k3sExposesMetricsByItsOwnKey() throws {
    try Variants.expectOnlySecondToFail(
      """
      etcd/private-metrics partial
      -- k3s/config.yaml --
      cluster-init: true
      tls-san: [api.shop.io]
      node-ip: 10.0.0.2
      etcd-expose-metrics: ⟨false¦true⟩
      """)
  }
}
