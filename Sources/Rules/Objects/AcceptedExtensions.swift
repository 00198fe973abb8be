import Inventory
import Kubernetes

extension Objects {
  static let acceptedExtensions = Rule(
    "objects/accepted-extensions",
    title: "The API server accepts CRDs, APIServices and admission policies",
    problem: "API server rejects the CRD, APIService or admission policy",
    severity: .high,
    why: """
      The API server rejects the object. Without a CustomResourceDefinition or an APIService, the \
      objects of its API cannot be created. Without an admission policy or its binding, nothing is \
      enforced.
      """,
    fix: Fix(byMessage: "Correct the field as the message says."),
    examples: """
      # passes
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: shops.example.com}
      spec:
        group: example.com
        scope: Namespaced
        names: {kind: Shop, plural: shops}
        versions:
        - {name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}
      # fails
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: ↓shop.example.com}
      spec:
        group: example.com
        scope: Namespaced
        names: {kind: Shop, plural: shops}
        versions:
        - {name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}
      # fails
      apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingAdmissionPolicyBinding
      metadata: {name: replicas}
      spec: {policyName: replicas, validationActions: ↓[Deny, Warn]}
      """,
    judging: subjects
  ) { reviewed, _ in reviewed.verdict }

  private static func subjects(_ cluster: Cluster) -> [ReviewedObject] {
    reviewed(kinds, in: cluster)
  }

  private static let kinds: Set<String> = [
    "CustomResourceDefinition", "APIService", "ValidatingAdmissionPolicy",
    "ValidatingAdmissionPolicyBinding",
  ]
}
