import Foundation
import Testing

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
}
