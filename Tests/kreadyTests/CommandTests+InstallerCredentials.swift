import Foundation
import Testing

/// Credentials in the files of installers are reported, but never shown.
extension CommandTests {
  @Test(arguments: installerCredentialCases.components(separatedBy: "\n\n"))
  func aCredentialOfAnInstallerIsReportedButNotShown(_ text: String) throws {
    try expectPhraseInSecondVariant(text, "--all")
    for format in ["text", "json", "html", "sarif", "markdown"] {
      let report = try run("audit", "in2", "--all", "-o", format).out
      #expect(!report.contains("Xk29fjq81Lm"))
    }
  }

  private static let installerCredentialCases = """
    Write ${NAME} in place of each credential
    -- k0sctl.yaml
    apiVersion: k0sctl.k0sproject.io/v1beta1
    kind: Cluster
    metadata: {name: shop}
    spec:
      hosts: [{role: controller, ssh: {address: 10.0.0.1}}]
      k0s: {config: {spec: {storage: {kine: {dataSource: "mysql://root:⟨$DB¦Xk29fjq81Lm⟩@tcp(db)/k"}}}}}

    has a plain-text value for password
    -- k0s.yaml
    apiVersion: k0s.k0sproject.io/v1beta1
    kind: ClusterConfig
    metadata: {name: k0s}
    spec:
      network: {controlPlaneLoadBalancing: {keepalived: {vrrpInstances: [{authPass: Rb4Tn1Vd}]}}}
      extensions: {helm: {repositories: [{password: ⟨your-password¦Xk29fjq81Lm⟩}]}}

    has a plain-text value for secret_key
    -- cluster.yml
    nodes: [{address: 10.0.0.1, role: [controlplane, etcd]}]
    services: {etcd: {backup_config: {s3backupconfig: {secret_key: ⟨S3_SECRET_KEY¦Xk29fjq81Lm⟩}}}}

    HCLOUD_TOKEN
    -- cluster.yaml
    hetzner_token: ⟨xxxxxxxxxxxx¦Xk29fjq81Lm⟩
    k3s_version: v1.32.0+k3s1
    masters_pool: {instance_count: 3}

    has a plain-text value for password
    -- k3s/registries.yaml
    configs: {r.shop.io: {auth: {username: shop, password: "⟨{{ password }}¦Xk29fjq81Lm⟩"}}}

    has a plain-text value for pullSecret
    -- install-config.yaml
    apiVersion: v1
    baseDomain: shop.io
    metadata: {name: shop}
    pullSecret: '{"auths":{"r.shop.io":{"auth":"⟨aWQ6cGFzcwo=¦aWQ6WGsyOWZqcTgxTG0=⟩"}}}'

    has a plain-text value for S3_SECRET_ACCESS_KEY
    -- cluster.yaml
    apiVersion: kops.k8s.io/v1alpha2
    kind: Cluster
    metadata: {name: shop.io}
    spec:
      etcdClusters: [{name: main, manager: {env: [{name: S3_SECRET_ACCESS_KEY, value: ⟨REDACTED¦Xk29fjq81Lm⟩}]}}]
    """

  @Test(arguments: [
    """
    Move the values to group_vars or host_vars
    -- hosts.ini
    [kube_control_plane]
    a ansible_become_pass= ansible_user=ops ansible_ssh_pass=⟨xxxxxxxx¦Rb4,Xk29fjq81Lm⟩
    """,
    """
    Move the values to group_vars or host_vars
    -- hosts.ini
    [server]
    a
    [k3s_cluster:children]
    server
    [all:vars]
    ansible_password="⟨{{ login }}¦Xk29fjq81Lm⟩"
    """,
    """
    ansible-vault encrypt_string
    -- group_vars/all.yml
    kube_version: 1.34.1
    vsphere_password: "⟨{{ login }}¦Xk29fjq81Lm⟩"
    """,
    """
    k3s token rotate
    -- group_vars/all.yml
    k3s_version: v1.34.1+k3s1
    token: "⟨{{ login }}¦Xk29fjq81Lm⟩"
    """,
  ])
  func credentialsOfAnsibleBelongInItsVault(_ text: String) throws {
    try expectPhraseInSecondVariant(text, "--all")
    #expect(try run("audit", "in2", "--all", "-o", "html").out.contains("Xk29fjq81Lm") == false)
  }

  @Test func aCredentialInATextOfAnInstallerIsNamed() throws {
    try expectPhraseInSecondVariant(
      """
      has a plain-text value for adminPassword
      -- k0s.yaml
      apiVersion: k0s.k0sproject.io/v1beta1
      kind: ClusterConfig
      metadata: {name: k0s}
      spec:
        extensions:
          helm:
            charts:
            - name: shop
              values: |
                ⟨replicas: 2¦adminPassword: Xk29fjq81Lm⟩
      """, "--all")
  }

  @Test(arguments: [
    """
    has a plain-text value for datastore-endpoint
    -- k3s/config.yaml
    tls-san: [api.shop.io]
    datastore-endpoint: "mysql://k3s:⟨<password>¦/Xk29fjq81Lm⟩@tcp(db)/k3s"
    """,
    """
    has a plain-text value for datastore-endpoint
    -- k3s/config.yaml
    tls-san: [api.shop.io]
    datastore-endpoint: "mysql://k3s:⟨<password>¦Xk29<fjq81Lm⟩@tcp(db)/k3s"
    """,
  ])
  func aGeneratedDatastorePasswordIsReported(_ text: String) throws {
    try expectPhraseInSecondVariant(text, "--all")
  }

  @Test(arguments: [
    "⟨https://10.0.0.5:2379,https://10.0.0.6:2379¦mysql://k3s:Xk29fjq81Lm@tcp(db:3306)/k3s⟩",
    "postgres://k3s⟨¦:Xk2@9f:jq/81Lm⟩@db:5432/k3s",
    "postgres://k3s:⟨${DB_PASSWORD}¦Xk29fjq81Lm⟩@db/k3s",
    "postgres://db/k3s?⟨sslmode=require¦password=Xk29fjq81Lm⟩",
  ])
  func aDatastoreIsASecretOnlyWithItsPassword(_ endpoint: String) throws {
    try expectPhraseInSecondVariant(
      """
      has a plain-text value for datastore-endpoint
      -- k3s/config.yaml
      tls-san: [api.shop.io]
      write-kubeconfig-mode: "0600"
      datastore-endpoint: "\(endpoint)"
      """)
  }

  @Test(arguments: [
    """
    has an encryption key and a plain-text value for password
    -- cluster.yml
    nodes: [{address: 10.0.0.1, role: [controlplane, etcd]}]
    private_registries: [{password: ⟨your-password¦Xk29fjq81Lm⟩}]
    services:
      kube-api:
        secrets_encryption_config:
          enabled: true
          custom_config:
            apiVersion: apiserver.config.k8s.io/v1
            kind: EncryptionConfiguration
            resources:
            - resources: [secrets]
              providers: [{aescbc: {keys: [{name: a, secret: WGsyOWZqcTgxTG1SYjRUbg==}]}}]
    """
  ])
  func aPasswordDoesNotHideAnEncryptionKey(_ text: String) throws {
    try expectPhraseInSecondVariant(text, "--all")
  }

  @Test(arguments: [
    """
    revoke the old ones
    -- talos/registry.yaml
    machine: {registries: {config: {r.shop.io: {auth: {auth: "⟨${AUTH}¦aWQ6WGsyOWZqcTgxTG0=⟩"}}}}}
    """,
    """
    revoke the old ones
    -- talos/registry.yaml
    apiVersion: v1alpha1
    kind: RegistryAuthConfig
    name: r.shop.io
    password: ⟨your-password¦Xk29fjq81Lm⟩
    """,
    """
    revoke the old ones
    -- cluster.yaml
    apiVersion: eksctl.io/v1alpha5
    kind: ClusterConfig
    metadata: {name: shop}
    nodeGroups: [{name: a, overrideBootstrapCommand: "export REGISTRY_PASSWORD=⟨$LOGIN¦Xk29fjq81Lm⟩"}]
    """,
  ])
  func aLoginOfTheNodesIsReported(_ text: String) throws {
    try expectPhraseInSecondVariant(text, "--all")
    #expect(try run("audit", "in2", "--all", "-o", "html").out.contains("Xk29fjq81Lm") == false)
  }

  @Test(arguments: [
    """
    has a plain-text value for rootPassword of minio
    -- k0s.yaml
    apiVersion: k0s.k0sproject.io/v1beta1
    kind: ClusterConfig
    metadata: {name: k0s}
    spec:
      extensions:
        helm:
          charts:
          - name: minio
            values: |
              ⟨replicas: 2¦rootPassword: Xk29fjq81Lm⟩
    """,
    """
    cache.auth.password
    -- shop.yaml
    apiVersion: helm.toolkit.fluxcd.io/v2
    kind: HelmRelease
    metadata: {name: shop}
    spec:
      chart: {spec: {chart: shop}}
      values: {db: {password: changeme}, cache: {auth: {password: ⟨""¦changeme⟩}}}
    """,
  ])
  func aPasswordIsNamedWithItsComponent(_ text: String) throws {
    try expectPhraseInSecondVariant(text, "--all")
    #expect(try run("audit", "in2", "--all", "-o", "html").out.contains("Xk29fjq81Lm") == false)
  }
}
