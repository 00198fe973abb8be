import Inventory
import Kubernetes
import Text
import YAML

extension Observability {
  static let validRules = Rule(
    "observability/valid-rules",
    title: "Prometheus rules have no syntax errors",
    problem: "Syntax error in a Prometheus rule",
    severity: .high, urgency: .broken,
    why: """
      A single rule that cannot be parsed invalidates the whole PrometheusRule, so none of its \
      alerts are loaded.
      """,
    fix: """
      Correct the rule. Save the content of spec as a file and run promtool check rules on it. \
      This also finds unknown functions and wrong types, which kready does not check.
      """,
    examples: """
      # passes
      -- PrometheusRule --
      spec.groups:
      - name: web
        rules:
        - alert: Down
          expr: absent(up{job=~"web[(]"} == 1)
      # fails
      -- PrometheusRule --
      spec.groups:
      - name: web
        rules:
        - alert: Down
          expr: ↓absent(up{job="web"} == 1
      # fails
      -- PrometheusRule --
      spec.groups:
      - name: web
        rules:
        - alert: Down
          expr: ↓up{job=web} == 0
      # fails
      -- PrometheusRule --
      spec.groups:
      - name: web
        rules:
        - alert: Down
          expr: ↓up = 0
      # fails
      -- PrometheusRule --
      spec.groups:
      - name: web
        rules:
        - alert: Down
          expr: up == 0
          for: ↓5min
      # fails
      -- PrometheusRule --
      spec.groups: [{name: web, rules: []}, {name: ↓web, rules: []}]
      # fails
      -- PrometheusRule --
      spec.groups:
      - name: web
        rules:
        - alert: ↓Down
          expr: up == 0
          annotations:
            summary: "Pod {{ $label.pod }} is down"
      # fails
      -- PrometheusRule --
      spec.groups:
      - name: web
        rules:
        - alert: Down
          expr: ↓up{job=~"web\\.shop"} == 0
      """,
    judging: \.ruleObjects
  ) { object, _ in
    var groups: Set<String> = []
    for name in object.spec["groups"].items.compactMap({ $0["name"] })
    where !groups.insert(name.text ?? "").inserted {
      return .fails("cannot be loaded: two groups are named \(name.text ?? "")", at: name.location)
    }
    for rule in object.prometheusRules {
      let name = (rule["alert"] ?? rule["record"])?.text ?? "a rule"
      if let node = rule["expr"], !node.isUnknown, let mistake = Query(node.text ?? "").mistake {
        return .fails("cannot be loaded: in \(name), \(mistake)", at: node.location)
      }
      if rule["annotations"].entries.map(\.value).contains(where: usesLabel) {
        // At the template itself, the finding would count as one about a placeholder.
        return .fails(
          "cannot be loaded: in \(name), a template variable must be written as $labels",
          at: rule["alert"]?.location)
      }
      guard let node = rule["for"].given, let text = node.text, text != "0", !text.isEmpty,
        !node.isUnknown
      else { continue }
      let units = text.pieces(where: \.isNumber)
      if text.last?.isNumber == true
        || !units.allSatisfy({ ["y", "w", "d", "h", "m", "s", "ms"].contains($0) })
      {
        return .fails(
          "cannot be loaded: in \(name), \(text) is not a duration such as 5m", at: node.location)
      }
    }
    return .passes
  }

  private static func usesLabel(_ template: Node) -> Bool {
    guard let text = template.text else { return false }
    return ["{{ $label.", "{{$label.", "{{ labels.", "{{labels."].contains(where: text.holds)
      && !text.holds("`") && !text.holds("{{ \"") && !text.holds(":=")
  }
}
