import Foundation
import Testing

/// Values that look like credentials but are not.
extension CommandTests {
  @Test(
    arguments: ["--client-secret=VALUE", "postgres://a:VALUE@db/a", "password='VALUE'"],
    [true, false])
  func anEscapedPlaceholderIsNoCredential(_ form: String, _ isPlaceholder: Bool) throws {
    let value: String = isPlaceholder ? #"\u003cshop-login\u003e"# : "Zq7hT2mX9pLw"
    let argument: String = form.replacingOccurrences(of: "VALUE", with: value)
    try write(
      """
      {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "web", "namespace": "shop"},
       "spec": {"containers": [{"name": "a", "image": "a:1", "args": ["\(argument)"]}]}}
      """, "dump/pods.json")
    let report = try run("audit", "dump", "-o", "json").out
    #expect(report.contains("\"message\": \"has a plain-text") != isPlaceholder)
  }

  @Test(arguments: [
    """
    has a plain-text value for ssh_private_key
    -- hosts.yaml
    all:
      vars: {ssh_private_key: ⟨~/.ssh/id_ed25519¦Xk29fjq81Lm/Rb4Tn1VdXk29fjq81LmRb4Tn1Vd7Hs2=⟩}
      children: {kube_control_plane: {hosts: {a: {}}}, etcd: {hosts: {a: {}}}}
    """,
    """
    has a plain-text value for secret
    -- cluster.yaml
    apiVersion: eksctl.io/v1alpha5
    kind: ClusterConfig
    metadata: {name: shop}
    nodeGroups: [{name: a, ⟨taints: {secret: "true:NoSchedule"}¦tags: {secret: Xk29fjq81Lm}⟩}]
    """,
  ])
  func aPathOrTaintIsNoCredential(_ text: String) throws {
    try expectPhraseInSecondVariant(text, "--all")
  }

  @Test func theKeyOfAReferencedSecretIsNoCredential() throws {
    try expectPhraseInSecondVariant(
      """
      has a plain-text value for apiKeySecretKey
      -- shop.yaml
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: shop}
      spec:
        chart: {spec: {chart: shop}}
        values: {⟨apiKeySecretRef¦account⟩: shop, apiKeySecretKey: Xk29fjq81Lm}
      """, "--all")
  }

  @Test func theTokenOfAnOperatorOfNATSIsPublicUnlikeThatOfAUser() throws {
    let header = "eyJ0eXAiOiJKV1QiLCJhbGciOiJlZDI1NTE5LW5rZXkifQ"
    let (ofOperator, ofUser) = (
      "eyJuYXRzIjp7InR5cGUiOiJvcGVyYXRvciJ9fQ", "eyJuYXRzIjp7InR5cGUiOiJ1c2VyIn19"
    )
    try expectPhraseInSecondVariant(
      """
      plain-text value
      -- release.yaml
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: nats, namespace: shop}
      spec:
        interval: 1h
        chartRef: {kind: OCIRepository, name: nats}
        values: {operator: \(header).⟨\(ofOperator)¦\(ofUser)⟩.Xk29fjq81Lm}
      """, "--all")
  }

  @Test(arguments: ["toBeReplaced", "your-password", "'TO_BE_FILLED'", "'set via a Secret'"])
  func aPlaceholderInAFlagIsNoCredential(_ value: String) throws {
    try expectPhraseInSecondVariant(
      """
      --password
      -- pod.yaml
      apiVersion: v1
      kind: Pod
      metadata: {name: web, namespace: shop}
      spec: {containers: [{name: web, image: "web:1.0", args: ["--password=⟨\(value)¦Xk29fjq81Lm⟩"]}]}
      """, "--all")
  }

  @Test func aKeyForBrowsersIsNoCredential() throws {
    try anExcuseCoversOnlyTheFirstVariant(
      """
      contains a plain-text credential
      -- web.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: web, namespace: shop}
      data:
        AMPLITUDE_⟨API¦SECRET⟩_KEY: 7c41e09b52d8a6f3190b84d7e25c63a9
      """)
  }

  @Test(arguments: [
    """
    tls/no-keys-in-configurations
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
              ⟨tlsSecret¦jwtSecret⟩: wild2024
    """,
    """
    tls/no-keys-in-configurations
    -- hosts.yaml
    all:
      vars: {ansible_ssh_pass: ⟨vagrant¦Xk29fjq81Lm⟩}
      children: {kube_control_plane: {hosts: {a: {}}}}
    """,
  ])
  func aNameOrPublicLoginIsNoLeak(_ text: String) throws {
    try expectPhraseInSecondVariant(text, "--all")
    #expect(try run("audit", "in2", "--all", "-o", "html").out.contains("Xk29fjq81Lm") == false)
  }

  @Test(arguments: [
    "auth:\n      strategy: ⟨anonymous¦openid⟩", "auth:\n        strategy: '⟨anonymous¦openid⟩'",
    "⟨auth¦other⟩:\n      strategy: anonymous",
  ])
  func kialiSignsNothingWithoutALogin(_ login: String) throws {
    try anExcuseCoversOnlyTheFirstVariant(
      """
      sets signing_key to a well-known default
      -- kiali.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: kiali, namespace: mesh}
      data:
        config.yaml: |
          \(login)
          login_token:
            signing_key: changeme
      """)
  }

  @Test(arguments: ["ThisIsNotARealPassword", "not-a-real-password"])
  func aPasswordThatSaysItIsNotRealIsNoCredential(_ value: String) throws {
    try expectPhraseInSecondVariant(
      """
      plain-text credential in DB_PASSWORD
      -- settings.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: web, namespace: shop}
      data: {DB_PASSWORD: ⟨\(value)¦Zq7hT2mX9pLw⟩}
      """, "--all")
  }
}
