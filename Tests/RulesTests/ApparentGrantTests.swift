import Testing
import Text

/// What looks like a credential or like a wrong grant, and its nearest neighbour, which is one.
@Suite struct ApparentGrantTests {
  @Test(arguments: cases.pieces(around: "\n\n"))
  func onlyTheSecondVariantFailsInFull(_ text: Substring) throws {
    try Variants.expectOnlySecondToFail(text)
  }

  @Test(arguments: [
    "resource \"aws_eks_access_entry\" \"a\" { type = \"⟨EC2_LINUX¦STANDARD⟩\" }",
    """
    module "karpenter" {
      source = "terraform-aws-modules/eks/aws//modules/karpenter"
      version = "~> ⟨20¦19⟩.1"
    }
    """,
    """
    module "karpenter" {
      source = "terraform-aws-modules/eks/aws//modules/karpenter"
      create_access_entry = ⟨true¦false⟩
    }
    """,
  ])
  func terraformMayAdmitTheNodes(_ block: String) throws {
    try Variants.expectOnlySecondToFail(
      """
      rbac/mapped-node-roles
      -- ConfigMap kube-system/aws-auth --
      data: {mapRoles: "- {rolearn: 'arn:aws:iam::111122223334:role/ci', groups: [ci]}"}
      -- class.yaml --
      {apiVersion: karpenter.k8s.aws/v1, kind: EC2NodeClass, metadata: {name: a}, spec: {role: Node}}
      -- main.tf --
      \(block)
      """)
  }

  private static let cases = """
    pods/no-credentials-in-config-maps
    -- key.yaml --
    apiVersion: v1
    kind: ConfigMap
    metadata: {name: key}
    data:
      run.sh: |
        head='-----BEGIN OPENSSH PRIVATE KEY-----'
        ⟨¦body='b3BlbnNzaC1rZXktdjEAAAAABG5vbmUAAAAEbm9uZQAAAAAAAAABAAAAMwAAAAtzc2gtZW'⟩
        tail='-----END OPENSSH PRIVATE KEY-----'

    pods/no-literal-credentials
    -- Deployment --
    spec.template.spec.containers: [{name: a, env: [{name: API_KEY, value: sk-⟨1111111111¦Zu7kkq9Lm2⟩}]}]

    pods/no-secrets-in-files
    -- dex.yaml --
    apiVersion: v1
    kind: Secret
    metadata: {name: dex}
    stringData:
      config.yaml: |
        ca: |
          -----BEGIN CERTIFICATE-----
          MIIBijCCATCgAwIBAgIRAKe1fimhdjgMm+tAfHtovvowCgYIKoZIzj0EAwIwFTET
          -----END CERTIFICATE-----
        client_secret: ⟨${CLIENT_SECRET}¦Zu7kkq9Lm2⟩

    rbac/no-cluster-admin-bindings mitigated
    -- ClusterRoleBinding people --
    roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}
    subjects: [{kind: Group, name: ⟨sre¦web⟩-team@example.com}]

    rbac/no-broad-groups mitigated
    -- ClusterRoleBinding reviews --
    roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: "⟨system:auth-delegator¦edit⟩"}
    subjects: [{kind: Group, name: "system:serviceaccounts"}]
    """
}
