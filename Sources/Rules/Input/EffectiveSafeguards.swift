import Inventory
import Kubernetes
import Text
import YAML

extension Input {
  static let effectiveSafeguards = Rule(
    "input/effective-safeguards",
    title: "Probes, limits and security settings are in the right place",
    problem: "Misplaced field",
    severity: .high,
    why: """
      A probe, limit or security setting with the wrong name or in the wrong place has no effect. \
      The API server rejects or drops the field.
      """,
    fix: Fix(
      byMessage: """
        Rename or move the field as the finding says. Test the change, because the setting will \
        take effect for the first time.
        """),
    aliases: ["schema-validation", "kubeconform", "kubesec"],
    examples: """
      # passes
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        livenessProbe: {tcpSocket: {port: 80}}
        resources: {limits: {memory: 1Gi}}
      # fails
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        resources: {limits: {memory: 1Gi}, ↓livenessProbe: {tcpSocket: {port: 80}}}
      # fails, mitigated: nothing is lost
      -- Deployment --
      spec.template.spec.containers: [{name: a, ↓capabilities: {}}]
      """,
    further: """
      # fails
      -- Deployment --
      ↓spec.resources: {limits: {memory: 1Gi}}
      # fails
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        ↓runAsNonRoot: true
      # fails
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        securityContext: {↓readOnlyRootFileSystem: true}
      # fails
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        livenessProbe: {tcpSocket: {port: 80}, ↓initialDelay: 3}
      # fails
      -- NetworkPolicy a --
      spec: {podSelector: {}, ingress: [{↓form: [{podSelector: {}}]}]}
      # not applicable
      apiVersion: example.org/v1
      kind: Thing
      metadata: {name: a, namespace: shop}
      spec: {size: 1}
      # fails: it is requests, although claims have a field request
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        resources: {↓request: {cpu: 100m}}
      """,
    judging: \.fieldsOfObjectsAndPatches
  ) { fields, _ in
    func isOwn(_ problem: FieldProblem) -> Bool { problem.isUnknown && problem.isSafeguard }
    let isLost = fields.problems?.contains { isOwn($0) && !setsNothing($0, in: fields.object) }
    return fields.verdict(isOwn).mitigated(by: isLost == true ? nil : "the field is empty")
  }

  /// Whether its value is `{}`. That of a selector means everything.
  private static func setsNothing(_ problem: FieldProblem, in object: Object) -> Bool {
    object.template != nil
      && object.node.descendants().contains { _, node in
        node.entries.contains {
          $0.keyLocation == problem.location && $0.value.isMapping && $0.value.entries.isEmpty
        }
      }
  }
}
