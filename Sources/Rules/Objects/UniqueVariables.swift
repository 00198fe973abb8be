import Inventory
import Kubernetes
import Text
import YAML

extension Objects {
  static let uniqueVariables = Rule(
    "objects/unique-variables",
    title: "Environment variables are set once",
    problem: "Duplicate environment variable",
    severity: .medium, urgency: .other,
    why: """
      If a variable is set twice, the later value wins. When the list changes, kubectl apply can \
      drop the wrong one.
      """,
    fix: """
      Remove the value that you do not need. The next kubectl apply removes both values, and a \
      second one restores the variable. For a Deployment, run kubectl rollout pause, apply twice, \
      and then resume. For other kinds, use kubectl replace, with replicas (if any) set to the \
      current count.
      """,
    aliases: [
      "environment-variable-key-duplication", "duplicate-env-var", "C-0295", "CFG007",
    ],
    needs: [.manifests],
    examples: """
      # passes
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        env: [{name: A, value: a}, {name: B, value: b}]
      # fails
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        env: [{name: A, value: a}, {name: ↓A, value: b}]
      """,
    further: """
      # passes: both values are the same
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        env: [{name: A, value: a}, {name: A, value: a}]
      # not applicable
      -- Deployment --
      # passes: both come from the same key
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        env:
        - {name: A, valueFrom: {secretKeyRef: {name: db, key: user}}}
        - {name: A, valueFrom: {secretKeyRef: {key: user, name: db}}}
      # fails
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        env:
        - {name: A, valueFrom: {secretKeyRef: {name: db, key: user}}}
        - {name: ↓A, valueFrom: {configMapKeyRef: {name: db, key: user}}}
      """,
    judging: \.allContainers
  ) { subject, _ in
    let variables = subject.container.environment
    if variables.isEmpty { return .notApplicable }
    var values: [String: Node] = [:]
    for variable in variables {
      guard let name = variable["name"], let text = name.text, !text.isEmpty else { continue }
      guard let first = values[text] else {
        values[text] = variable
        continue
      }
      if source(of: first) == source(of: variable) { continue }
      return .fails(
        "sets the variable \(text) twice", at: name.location,
        related: [Related("first value", at: first.location)])
    }
    return .passes
  }

  /// The fields of a variable and their values, in no particular order.
  private static func source(of variable: Node) -> Set<String> {
    Set(variable.descendants(limit: 20).map { "\($0.key)=\($0.node.text ?? "")" })
      .subtracting(["value=", "valueFrom="])
  }
}
