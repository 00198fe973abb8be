import Inventory
import Kubernetes
import YAML

extension Versions {
  static let storedVersions = Rule(
    "versions/stored-versions",
    title: "CustomResourceDefinitions contain all stored versions",
    problem: "Stored version is missing",
    severity: .high, urgency: .broken,
    why: """
      The API server cannot read objects stored in etcd in a version that the definition no longer \
      lists. It also rejects a change to the definition that drops a stored version.
      """,
    fix: """
      Add the missing version back to spec.versions, with served: false. Rewrite all objects in \
      the storage version, and only then remove the old version from status.storedVersions and \
      spec.versions.
      """,
    aliases: ["observability-crd-status", "operator-crd-versioning", "operator-crd-*"],
    examples: """
      # passes
      -- CustomResourceDefinition --
      spec.group: example.org
      spec.names: {kind: Thing, plural: things}
      spec.scope: Namespaced
      spec.versions:
      - name: v1
        served: true
        storage: true
        schema: {openAPIV3Schema: {type: object}}
      status.storedVersions: [v1]
      # fails
      -- CustomResourceDefinition --
      spec.group: example.org
      spec.names: {kind: Thing, plural: things}
      spec.scope: Namespaced
      spec.versions:
      - name: v1
        served: true
        storage: true
        schema: {openAPIV3Schema: {type: object}}
      status.storedVersions: [↓v1beta1, v1]
      """,
    further: """
      # not applicable
      apiVersion: example.org/v1
      kind: Thing
      metadata: {name: a, namespace: shop}
      # passes: the kind is retired
      -- CustomResourceDefinition things.example.org --
      spec.group: example.org
      spec.names: {kind: Thing, plural: things}
      spec.scope: Namespaced
      spec.versions:
      - name: v1
        served: false
        storage: true
        schema: {openAPIV3Schema: {type: object}}
      status.storedVersions: [v1]
      # not applicable: a manifest does not show what is stored
      -- CustomResourceDefinition --
      spec.group: example.org
      spec.names: {kind: Thing, plural: things}
      spec.scope: Namespaced
      spec.versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]
      """,
    judging: \.customDefinitions
  ) { object, _ in
    let versions = object.spec["versions"].items
    let names = versions.compactMap { $0["name"]?.text }
    let stored = object.node["status"]["storedVersions"].items
    if names.isEmpty || stored.isEmpty { return .notApplicable }
    if let missing = stored.first(where: { !names.contains($0.text ?? "") }) {
      return .fails(
        "may have objects stored as \(missing.text ?? ""), which is not in spec.versions",
        at: missing.location)
    }
    // Who serves none of them has retired the kind, and keeps it until its objects are gone.
    return .passes
  }
}

extension Cluster {
  var customDefinitions: [Object] {
    objects("CustomResourceDefinition", group: "apiextensions.k8s.io")
  }
}
