import Testing

/// Workloads of OpenShift and OpenKruise.
extension CommandTests {
  /// A DeploymentConfig or CloneSet creates only the pods of its template.
  @Test(arguments: [
    """
    but no pod in the input matches
    -- web.yaml
    apiVersion: apps.openshift.io/v1
    kind: DeploymentConfig
    metadata: {name: web, namespace: shop}
    spec:
      template: {metadata: {labels: {app: web}}, spec: {containers: [{name: a, image: "a:1"}]}}
    ---
    apiVersion: v1
    kind: Service
    metadata: {name: front, namespace: shop}
    spec: {selector: {deploymentconfig: ⟨web¦ledger⟩}, ports: [{port: 80}]}
    """,
    """
    but no pod in the input matches
    -- web.yaml
    apiVersion: apps.kruise.io/v1alpha1
    kind: CloneSet
    metadata: {name: web, namespace: shop}
    spec:
      replicas: 2
      selector: {matchLabels: {app: web}}
      template: {metadata: {labels: {app: web}}, spec: {containers: [{name: a, image: "a:1"}]}}
    ---
    apiVersion: v1
    kind: Service
    metadata: {name: front, namespace: shop}
    spec: {selector: {app: web, ⟨lifecycle.apps.kruise.io/¦⟩state: Normal}, ports: [{port: 80}]}
    """,
  ])
  func customWorkloadsExcuseNoService(_ text: String) throws {
    try expectPhraseInSecondVariant(text, "--all")
  }

  /// OpenKruise validates selectors as Kubernetes does.
  @Test(arguments: [
    """
    has a selector that does not match
    -- web.yaml
    apiVersion: apps.kruise.io/v1alpha1
    kind: CloneSet
    metadata: {name: web, namespace: shop}
    spec:
      replicas: 2
      selector: {matchLabels: {app: ⟨web¦shop⟩}}
      template: {metadata: {labels: {app: web}}, spec: {containers: [{name: a, image: "a:1"}]}}
    """
  ])
  func aCloneSetSelectsItsOwnPods(_ text: String) throws {
    try expectPhraseInSecondVariant(text, "--all")
  }
}
