import Kubernetes
import Testing
import Text

@testable import Inventory

/// Files that are not Kubernetes' are counted and cause no finding.
@Suite struct ForeignFileTests {
  @Test(arguments: [
    ("settings.json", "{\n  // comment\n  \"a\": 1,\n}"), ("renovate.json5", "{a: 'b', /* c */}"),
    ("ci.yaml", "a: [\n"), ("install.sh", "cat <<EOF\napiVersion: v1\nkind: Pod\nEOF\n"),
    ("run", "#!/bin/sh\nkube-apiserver --profiling\n"),
    ("main.go", "package main\n\nconst a = `\napiVersion: v1\nkind: Pod\nspec: [\n`\n"),
    ("a.libsonnet", "{ apiVersion: 'v1', kind: 'Pod', a:: 1 }"),
    ("key.asc", "-----BEGIN PGP PUBLIC KEY BLOCK-----\n\nmQ==\n"),
    ("tasks.yml", "- name: a\n  k8s:\n    definition: {{ b }}\n"), ("twice.yaml", "a: 1\na: 2\n"),
    ("kubelet.service.j2", "[Service]\nExecStart=/usr/bin/kubelet --v={{ level }}\n"),
    ("web.yaml.bak", "apiVersion: extensions/v1beta1\nkind: Deployment\nmetadata: {name: a}\n"),
    ("web.yaml.backup_20251217", "apiVersion: v1\nkind: Pod\nmetadata: {name: a}\n"),
    ("env.yaml", "apiVersion: tanka.dev/v1alpha1\nkind: Environment\nmetadata: {name: a/b}\n"),
    ("catalog.yaml", "apiVersion: backstage.io/v1alpha1\nkind: API\nmetadata: {name: A}\n"),
    ("web.yaml.orig", "apiVersion: v1\nkind: Pod\nmetadata: [\n"),
    ("pod.yaml", "# Run: podman kube play pod.yaml\napiVersion: v1\nkind: Pod\n"),
    ("agent.yaml", "apiVersion: v1\nkind: Pod\nspec: {containers: [{name: a}]}\na: #{IMAGE}\n"),
    ("web.yaml.tmpl", "apiVersion: v1\nkind: Pod\nmetadata: {name: a}\n"),
    ("certs/ca.crt", "-----BEGIN CERTIFICATE-----\nMIIB\n-----END CERTIFICATE-----\n"),
    ("settings.yaml", "apiVersion: v1\nkind: Full\ndomain: a.com\nmetadata: {region: local}\n"),
    ("kind", "cluster:\n  kind: [\n"), ("skaffold.yaml", "apiVersion: skaffold/v4\nkind: Config\n"),
  ])
  func filesOfOthersAreCounted(_ path: String, _ text: String) throws {
    let inputs = try cluster([(path, text)]).inputs
    #expect(inputs.unreadable.isEmpty && inputs.duplicateKeys.isEmpty && inputs.remarks.isEmpty)
    #expect(inputs.unrecognised.map(\.path) == [path])
  }

  /// The first bytes of PKCS #12, of a Java keystore, and of a private key in DER.
  @Test(arguments: [
    [0x30, 0x82, 0x0E, 0xC9, 0x02, 0x01, 0x03, 0x30, 0x82, 0, 0],
    [0xFE, 0xED, 0xFE, 0xED, 0, 0, 0, 2, 0],
    [0x30, 0x82, 0x04, 0xA4, 0x02, 0x01, 0x00, 0x02, 0, 0],
  ])
  func keystoresAreNoBrokenCertificates(_ bytes: [UInt8]) {
    let kind = InputKind(of: SourceFile(path: "trust.jks", bytes: bytes))
    guard case .foreign = kind else {
      Issue.record("\(kind)")
      return
    }
  }

  @Test(arguments: [
    ("a.yaml", "apiVersion: v1\nkind: Pod\nmetadata: [\n"),
    ("a.yaml", "kind: Pod\n---\napiVersion: v1\nkind: Pod\n  a: 1\n"),
    ("a.yaml", "a: [\n---\napiVersion: v1\nkind: Namespace\nmetadata: {name: a}\n"),
    ("a.json", "{\"apiVersion\": \"v1\", \"items\": [{\"kind\": \"Pod\",}, }"),
    ("kustomization.yaml", "resources: [\n"),
    ("config", "apiVersion: v1\nkind: Config\nusers: [\n"),
  ])
  func brokenManifestsAreReported(_ path: String, _ text: String) throws {
    #expect(try cluster([(path, text)]).inputs.unreadable.count == 1)
  }

  @Test func theKubeletRunsBackupCopiesToo() throws {
    let text = "apiVersion: v1\nkind: Pod\nmetadata: {name: a}\n"
    let path = "hosts/cp-1/etc/kubernetes/manifests/a.yaml.bak"
    #expect(try cluster([(path, text)]).inputs.objects == 1)
  }

  @Test(arguments: ["certs/ca.crt", "hosts/cp-1/etc/kubernetes/pki/ca.crt"])
  func certificatesInUseHaveToBeReadable(_ path: String) throws {
    let damaged = "-----BEGIN CERTIFICATE-----\nMIIB\n-----END CERTIFICATE-----\n"
    let kubeconfig = """
      apiVersion: v1
      kind: Config
      clusters: [{name: a, cluster: {server: https://a, certificate-authority: certs/ca.crt}}]

      """
    let files = [(path, damaged), ("kubeconfig", kubeconfig)]
    #expect(try cluster(files).inputs.unreadable.map(\.location.path) == [path])
  }

  @Test func listedFilesAreMeantForKubernetes() throws {
    let files = [("o/kustomization.yaml", "resources: [a.yaml]\n"), ("o/a.yaml", "metadata: [\n")]
    #expect(try cluster(files).inputs.unreadable.map(\.location.path) == ["o/a.yaml"])
  }

  @Test(arguments: [
    ("a.yaml", "\0GITCRYPT\0abc", "git-crypt"),
    ("vars.yml", "$ANSIBLE_VAULT;1.1;AES256\n3132\n", "Ansible Vault"),
    ("a.yaml", "a: !vault |\n  $ANSIBLE_VAULT;1.1;AES256\n  31\n", "Ansible Vault"),
    ("a.json", "{\"data\": \"ENC[AES256_GCM,data:a]\", \"sops\": {\"mac\": \"b\"}}", "SOPS"),
  ])
  func encryptedFilesAreNamed(_ path: String, _ text: String, _ tool: String) throws {
    let inputs = try cluster([(path, text)]).inputs
    #expect(inputs.encrypted.map(\.reason) == [tool])
    #expect(inputs.unreadable.isEmpty && inputs.unrecognised.isEmpty)
  }

  @Test func anEncryptedSecretExists() throws {
    let text =
      "apiVersion: v1\nkind: Secret\nmetadata: {name: a}\ndata: {b: 'ENC[AES256_GCM,data:c]'}\nsops: {mac: d}\n"
    let cluster = try cluster([("a.yaml", text)])
    #expect(cluster.objects.map(\.name) == ["a"] && cluster.inputs.encrypted.count == 1)
  }
}
