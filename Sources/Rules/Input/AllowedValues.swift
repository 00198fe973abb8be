import Inventory
import Kubernetes

extension Input {
  static let allowedValues = Rule(
    "input/allowed-values",
    title: "Custom resources have only values that their definition allows",
    problem: "Value is not allowed",
    severity: .high, urgency: .rejected,
    why: """
      A CustomResourceDefinition can limit a field to a list of values, a pattern or a range, and \
      the API server rejects an object with any other value. Values are case-sensitive. kready \
      uses the definition in the input, or that of a recent release of 19 common add-ons.
      """,
    fix: fixForValues,
    traits: [.general],
    examples: """
      # passes
      apiVersion: autoscaling.k8s.io/v1
      kind: VerticalPodAutoscaler
      metadata: {name: web}
      spec:
        targetRef: {apiVersion: apps/v1, kind: Deployment, name: web}
        updatePolicy: {updateMode: Initial}
      # fails
      apiVersion: autoscaling.k8s.io/v1
      kind: VerticalPodAutoscaler
      metadata: {name: web}
      spec:
        targetRef: {apiVersion: apps/v1, kind: Deployment, name: web}
        updatePolicy: {updateMode: ↓initial}
      # fails, mitigated: another release of the add-on may allow the value
      apiVersion: notification.toolkit.fluxcd.io/v1beta3
      kind: Provider
      metadata: {name: chat}
      spec: {type: ↓teams}
      # fails, mitigated
      apiVersion: external-secrets.io/v1beta1
      kind: ExternalSecret
      metadata: {name: db}
      spec: {data: [{secretKey: ↓db/password, remoteRef: {key: db}}]}
      """,
    further: """
      # passes: OpenShift converts it to lower case
      apiVersion: route.openshift.io/v1
      kind: Route
      metadata: {name: web}
      spec: {to: {kind: Service, name: web}, tls: {termination: Edge}}
      # passes: the Flux Operator adds this kind
      apiVersion: notification.toolkit.fluxcd.io/v1beta3
      kind: Alert
      metadata: {name: chat}
      spec: {eventSources: [{kind: FluxInstance, name: flux}]}
      """,
    judging: \.objectFields
  ) { fields, cluster in
    guard var values = fields.invalidValues else { return .notApplicable }
    // The Flux Operator and other controllers add their own kinds to these definitions.
    if fields.definition == nil, fields.object.group == "notification.toolkit.fluxcd.io" {
      values.removeAll { $0.path.hasSuffix(".kind") && $0.violation?.isUnknownChoice == true }
    }
    // Patterns were added to v1beta1 of External Secrets after its first release.
    let isLoose = fields.object.apiVersion == "external-secrets.io/v1beta1"
    let isUncertain =
      fields.definition == nil
      && values.compactMap(\.violation).allSatisfy {
        $0.isUnknownChoice || isLoose && $0.isOfPattern
      }
    return fields.verdict(on: values)
      .mitigated(by: isUncertain ? "another release of the add-on may allow the value" : nil)
      .mitigated(by: cluster.isOnlyBase ? "an overlay may replace it" : nil)
  }

  private static let fixForValues = Fix(
    byMessage: "Correct the value; kubectl explain describes the field.")
}
