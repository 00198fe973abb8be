import Foundation
import Testing

/// Dumps that list only some kinds or objects.
extension CommandTests {
  /// With `--complete`, all that `kubectl get all` omits would be reported as missing.
  @Test func aDumpWithoutTheNodesOfItsPodsIsNotTheWholeCluster() throws {
    try expectPhraseInSecondVariant(
      """
      add --complete
      -- all.yaml
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web, namespace: shop}
      spec:
        selector: {matchLabels: {app: web}}
        template: {metadata: {labels: {app: web}}, spec: {containers: [{name: a, image: "a:1"}]}}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: a, namespace: shop, uid: a, resourceVersion: "1"}
      spec: {⟨nodeName: one, ¦⟩containers: [{name: a, image: "a:1"}]}
      status: {phase: Running}
      """)
  }

  /// `kubectl get all,nodes,ns -A` lists no quotas, budgets and policies.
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

  /// `kubectl get deploy,svc` lists the Service of a StatefulSet, but not its pods.
  @Test(arguments: [
    """
    but no pod in the input matches
    -- all.yaml
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: orders-api, namespace: shop, uid: a, resourceVersion: "1"}
    spec:
      selector: {matchLabels: {app: orders-api}}
      template: {metadata: {labels: {app: orders-api}}, spec: {containers: [{name: a, image: "a:1"}]}}
    ---
    apiVersion: v1
    kind: Service
    metadata: {name: orders-db, namespace: shop, uid: b, resourceVersion: "1"}
    spec: {selector: {app: orders-db}, ports: [{port: 80}]}
    ---
    apiVersion: v1
    kind: Service
    metadata: {name: front, namespace: shop, uid: c, resourceVersion: "1"}
    spec: {⟨selector: {app: orders-api}, ¦⟩ports: [{port: 80}]}
    """
  ])
  func similarPodsWithAServiceProveNoTypo(_ text: String) throws {
    try expectPhraseInSecondVariant(text, "--all")
  }

  @Test(arguments: ["secrets", "resourcequotas"])
  func aKindThatWasNotListedIsAGap(_ kind: String) throws {
    try write("These kinds could not be read.\n\(kind)\n", "dump/objects/not-read.txt")
    try write(
      """
      {apiVersion: v1, kind: Namespace, metadata: {name: shop}}
      ---
      {apiVersion: v1, kind: LimitRange, metadata: {name: a, namespace: shop}, spec: {limits: []}}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: web, namespace: shop}
      spec: {containers: [{name: a, image: "a:1"}]}
      """, "dump/objects/all.yaml")
    let report = try run("audit", "dump", "-o", "json").out
    #expect(report.contains("Some kinds of objects could not be read") == (kind != "secrets"))
    #expect(report.contains("\"message\": \"has no ResourceQuota") == (kind == "secrets"))
  }

  @Test(arguments: ["secrets", "horizontalpodautoscalers.autoscaling"])
  func anUnlistedAutoscalerMaySetTheReplicas(_ kind: String) throws {
    try write("These kinds could not be read.\n\(kind)\n", "dump/objects/not-read.txt")
    try write(
      """
      apiVersion: v1
      kind: Service
      metadata: {name: web, namespace: shop}
      spec: {selector: {app: web}, ports: [{port: 80}]}
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web, namespace: shop}
      spec:
        replicas: 1
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec: {containers: [{name: a, image: "a:1"}]}
      """, "dump/objects/all.yaml")
    let report = try run("audit", "dump", "-o", "json").out
    #expect(report.contains("\"message\": \"has only one replica") == (kind == "secrets"))
  }

  /// `kubectl get all` lists no LimitRanges.
  @Test func podsShowTheDefaultsOfTheirNamespace() throws {
    try expectPhraseInSecondVariant(
      """
      scales on CPU utilization, but
      -- all.yaml
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web, namespace: shop, uid: a, resourceVersion: "1"}
      spec:
        selector: {matchLabels: {app: web}}
        template: {metadata: {labels: {app: web}}, spec: {containers: [{name: a, image: "a:1"}]}}
      ---
      apiVersion: autoscaling/v1
      kind: HorizontalPodAutoscaler
      metadata: {name: web, namespace: shop}
      spec:
        scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}
        maxReplicas: 3
        targetCPUUtilizationPercentage: 70
      ---
      apiVersion: v1
      kind: Pod
      metadata:
        name: a
        namespace: shop
        annotations:
          kubernetes.io/limit-ranger: "LimitRanger plugin set: ⟨cpu, ¦⟩memory request for container a"
      spec: {containers: [{name: a, image: "a:1", resources: {requests: {cpu: 1, memory: 1Gi}}}]}
      """)
  }
}
