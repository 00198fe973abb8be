import Testing

/// `kubectl get all,nodes,ns -A` lists no quotas, budgets and policies.
extension CommandTests {
  @Test(arguments: [
    """
    has no ResourceQuota
    -- all.yaml
    {apiVersion: v1, kind: Namespace, metadata: {name: shop, uid: a, resourceVersion: "1"}}
    ---
    {apiVersion: v1, kind: Node, metadata: {name: cp-1}}
    ---
    apiVersion: v1
    kind: Pod
    metadata: {name: kube-apiserver-cp-1, namespace: kube-system}
    spec:
      nodeName: cp-1
      containers: [{name: kube-apiserver, image: kube-apiserver, command: [kube-apiserver, --v=2]}]
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web, namespace: shop}
    spec:
      selector: {matchLabels: {app: web}}
      template: {metadata: {labels: {app: web}}, spec: {containers: [{name: a, image: "a:1"}]}}
    ---
    apiVersion: rbac.authorization.k8s.io/v1
    kind: ⟨¦Cluster⟩RoleBinding
    metadata: {name: view}
    roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
    """
  ])
  func aDumpWithoutBindingsIsNotTheWholeCluster(_ text: String) throws {
    try expectPhraseInSecondVariant(text, "--all")
  }
}
