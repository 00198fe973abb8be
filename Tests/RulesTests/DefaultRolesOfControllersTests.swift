import Testing

@Suite struct DefaultRolesOfControllersTests {
  @Test func kubeProxyNeedsMoreThanView() throws {
    try Variants.expectOnlySecondToFail(
      """
      rbac/working-controllers
      -- DaemonSet --
      spec.template.spec.hostNetwork: true
      spec.template.spec.serviceAccountName: kube-proxy
      spec.template.spec.containers: [{name: a, image: "registry.k8s.io/kube-proxy:v1.34.1"}]
      -- ClusterRoleBinding --
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: "⟨system:node-proxier¦view⟩"}
      subjects: [{kind: ServiceAccount, name: kube-proxy, namespace: shop}]
      """)
  }
}
