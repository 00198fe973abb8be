import Foundation
import Testing

extension CommandTests {
  @Test(arguments: embeddedFileCases.components(separatedBy: "\n\n"))
  func theFixForAnEmbeddedFileHasTheStepsOfItsInstaller(_ text: String) throws {
    let phrase = try writeFiles(text, to: "in")
    #expect(try run("audit", "in", "--now", "2027-01-01", "-o", "json").out.contains(phrase))
  }

  private static let embeddedFileCases = """
    not on the hosts. Then run talosctl apply-config
    -- cp.yaml
    version: v1alpha1
    machine: {type: controlplane}
    cluster:
      apiServer: {auditPolicy: {apiVersion: audit.k8s.io/v1, kind: Policy, rules: [{level: None}]}}

    needs a reboot, which this command may start at once
    -- cp.yaml
    version: v1alpha1
    machine:
      type: controlplane
      files:
      - path: /var/audit.yaml
        op: create
        content: |
          {apiVersion: audit.k8s.io/v1, kind: Policy, rules: [{level: None}]}
    cluster:
      apiServer: {extraArgs: {audit-policy-file: /var/audit.yaml}}

    not on the hosts. Then run kops update cluster
    -- cluster.yaml
    apiVersion: kops.k8s.io/v1alpha2
    kind: Cluster
    metadata: {name: shop.example.com}
    spec:
      kubeAPIServer: {auditPolicyFile: /srv/audit.yaml}
      fileAssets:
      - path: /srv/audit.yaml
        content: |
          {apiVersion: audit.k8s.io/v1, kind: Policy, rules: [{level: None}]}

    in the KubeadmControlPlane, not on the hosts
    -- plane.yaml
    apiVersion: controlplane.cluster.x-k8s.io/v1beta1
    kind: KubeadmControlPlane
    metadata: {name: shop}
    spec:
      version: v1.35.2
      kubeadmConfigSpec:
        clusterConfiguration: {apiServer: {extraArgs: {authentication-config: /etc/users.yaml}}}
        files:
        - path: /etc/users.yaml
          content: |
            {apiVersion: apiserver.config.k8s.io/v1, kind: AuthenticationConfiguration, jwt: []}
    """
}
