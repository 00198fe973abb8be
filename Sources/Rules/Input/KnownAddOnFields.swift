import Inventory
import Kubernetes

extension Input {
  static let knownAddOnFields = Rule(
    "input/known-add-on-fields",
    title: "Objects of common add-ons have only known fields",
    problem: "Field that the add-on may not support",
    severity: .low,
    why: """
      The API server drops or rejects fields that a CustomResourceDefinition does not define. \
      kready checks against recent releases of 19 add-ons, such as Argo CD, cert-manager, Flux, \
      Gateway API, Istio and Traefik.
      """,
    fix: """
      Look up the field with kubectl explain. If your release supports it, add that release's \
      CustomResourceDefinition to the input.
      """,
    examples: """
      # passes
      -- HTTPRoute --
      spec.hostnames: [a.example]
      # fails
      -- HTTPRoute --
      spec: {↓ingressClassName: nginx}
      """,
    judging: \.objectFields
  ) { fields, _ in
    guard let doubts = fields.doubts else { return .notApplicable }
    // The fork perfectra1n/volsync has this mover.
    let isOfVolSync = fields.object.group == "volsync.backube"
    return doubts.first { !isOfVolSync || $0.name != "kopia" }.map {
      .fails($0.message, at: $0.location)
    } ?? .passes
  }
}
