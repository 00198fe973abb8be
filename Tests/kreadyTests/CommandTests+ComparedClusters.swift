import Foundation
import Testing

extension CommandTests {
  @Test func theFirstBindingOfAnotherClusterIsNew() throws {
    let pod = """
      apiVersion: v1
      kind: Pod
      metadata: {name: a}
      spec: {containers: [{name: a, image: "a:1"}]}
      """
    func bound(to role: String) -> String {
      """
      \(pod)
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRoleBinding
      metadata: {name: b}
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: \(role)}
      subjects: [{kind: ServiceAccount, name: s, namespace: a}]
      """
    }
    for (folder, objects) in [
      ("old/overlays/prod-eu", bound(to: "view")), ("old/overlays/prod-us", pod),
      ("new/overlays/prod-eu", bound(to: "view")),
      ("new/overlays/prod-us", bound(to: "cluster-admin")),
    ] {
      try write(objects, folder + "/objects.yaml")
      try write("resources: [objects.yaml]", folder + "/kustomization.yaml")
      try write(
        "apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration", folder + "/kubeadm.yaml")
    }
    #expect(try run("diff", "old", "new").out.contains("failed gate"))
  }

  @Test func theFirstBindingInAGitOpsRepositoryIsNew() throws {
    let sync = """
      apiVersion: kustomize.toolkit.fluxcd.io/v1
      kind: Kustomization
      metadata: {name: flux-system, namespace: flux-system}
      spec: {path: ./flux}
      """
    for folder in ["old", "new"] {
      try write(sync, folder + "/flux/sync.yaml")
      try write(
        "apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration", folder + "/kubeadm.yaml")
    }
    try write(
      """
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRoleBinding
      metadata: {name: b}
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}
      subjects: [{kind: ServiceAccount, name: s, namespace: a}]
      """, "new/flux/binding.yaml")
    #expect(try run("diff", "old", "new").out.contains("failed gate"))
  }

  @Test(arguments: [("", 1), (", uid: a1", 0)])
  func theFirstBindingIsNewExceptInADump(_ uid: String, _ code: Int) throws {
    for folder in ["old", "new"] {
      try write(
        "apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration", folder + "/kubeadm.yaml")
    }
    try write(
      """
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRoleBinding
      metadata: {name: b\(uid)}
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}
      subjects: [{kind: ServiceAccount, name: s, namespace: a}]
      """, "new/binding.yaml")
    _ = try run("audit", "new", "-o", "json=new.json")
    for path in ["new", "new.json"] {
      let ended = try run("diff", "old", path)
      #expect(Int(ended.code) == code, "\(path)")
    }
  }
}
