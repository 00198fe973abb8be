import Rules
import Testing

/// Slips in the files of installers and of Helm.
@Suite struct InstallerFieldTests {
  @Test(arguments: [
    ("version: v1alpha1\nmachine: {type: worker}\nCluster: {}", "did you mean cluster?"),
    ("machine: {kublet: {image: k}}", "did you mean kubelet?"),
    ("machine: {kubelet: {sysctls: {a: b}}}", "it belongs in machine"),
    ("machine: {network: {interfaces: [{dchp: true}]}}", "did you mean dhcp?"),
    ("machine: {kubelet: {extraConfig: {any: 1}}, nodeLabels: {$patch: delete}}", nil),
    ("machine: {kubelet: {}}\ninstall: {}", "it belongs in machine"),
    ("machine: {cpus: 4, disk: 20}", nil),
    ("machine: {kubelet: {}}\nnodes: [a]", nil),
  ])
  func talos(_ text: String, _ hint: String?) throws {
    let failures = try Judged.failures("input/known-talos-fields", "-- talos/a.yaml --\n" + text)
    #expect(failures.count == (hint == nil ? 0 : 1))
    #expect(failures.allSatisfy { $0.message.contains(hint ?? "") })
  }

  @Test(arguments: [
    ("node-label: [a=b]\nnode-label+: [c=d]", 0), ("node-labels+: [a=b]", 1),
    ("etcd-extra-mount: [/a:/a]", 0), ("flannel-backend: none", 1),
  ])
  func rke2(_ text: String, _ count: Int) throws {
    let file = "-- hosts/cp-1/etc/rancher/rke2/config.yaml --\n" + text
    #expect(try Judged.failures("input/known-installer-fields", file).count == count)
  }

  @Test(arguments: [
    ("version: 1.0", 0), ("version: v1", 0), ("version: 2024.01.05-rc.1+a", 0),
    ("version: ${VERSION}", 0), ("version: 1.2.3.4", 1), ("version: 1.0.0-a_b", 1), ("", 1),
    ("version: 1\nkeywords: web", 1), ("version: 1\nmaintainers: [ann]", 1),
    ("version: 1\ndependencies:", 0), ("version: 1\ndependencies: [{name: a}, {name: a}]", 1),
    ("version: 1\ndependencies: [{name: a}, {name: a, alias: b}]", 0),
    ("version: 1\ndependencies: [{name: a}, {version: 1.0.0}]", 1),
  ])
  func charts(_ text: String, _ count: Int) throws {
    let file = "-- shop/Chart.yaml --\napiVersion: v2\nname: shop\n" + text
    #expect(try Judged.failures("input/valid-charts", file).count == count)
  }

  @Test(arguments: [
    ("ENC[AES256_GCM,data:k3Vx9QzLk3Vx9QzL,iv:Zm9v,tag:YmFy,type:str]", 0),
    ("S1JTRUMtZml4dHVyZS1lbmNyeXB0aW9uLWtleS0wMDE=", 1),
  ])
  func aKeyThatSOPSLeavesOut(_ value: String, _ count: Int) throws {
    let file = """
      -- talos/patch.yaml --
      machine: {}
      cluster: {secretboxEncryptionSecret: "\(value)"}
      sops: {mac: "ENC[AES256_GCM,data:k3Vx9QzL,type:str]", encrypted_regex: ^key$}
      """
    #expect(try Judged.failures("tls/no-keys-in-configurations", file).count == count)
  }

  @Test(arguments: [
    ("etc/kubernetes/manifests", "--kubeconfig=/etc/kubernetes/scheduler.conf", 0),
    ("etc/kubernetes/manifests", "--config=/etc/kubernetes/unseen.yaml", 0),
    ("etc/kubernetes/manifests", "--v=2", 1), ("pods", "--v=2", 0),
  ])
  func aSchedulerNeedsAKubeconfig(_ folder: String, _ flag: String, _ count: Int) throws {
    let file = """
      -- hosts/cp-1/\(folder)/kube-scheduler.yaml --
      apiVersion: v1
      kind: Pod
      metadata: {name: kube-scheduler, namespace: kube-system}
      spec:
        containers:
        - {name: s, image: "registry.k8s.io/kube-scheduler:v1.35.0", command: [kube-scheduler, \(flag)]}
      """
    #expect(try Judged.failures("versions/valid-options", file).count == count)
  }

  @Test(arguments: ["password:hunter", "password: a,hunter", "hunter42x9QzL7: a"])
  func aPasswordThatBecameAKeyIsNotPrinted(_ entry: String) throws {
    let file = """
      -- talos/a.yaml --
      machine: {kubelet: {}, registries: {config: {r.io: {auth: {\(entry)}}}}}
      """
    #expect(try !Judged.failure("input/known-talos-fields", file).message.contains("hunter"))
  }
}
