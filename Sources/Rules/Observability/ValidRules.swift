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
      alerts are loaded. With an invalid rule file in its ConfigMap, Prometheus does not start.
      """,
    fix: """
      Correct the rule. Save the groups as a file and run promtool check rules on it. \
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
      """,
    further: """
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
      # fails
      -- PrometheusRule --
      spec.groups:
      - name: web
        rules:
        - alert: ↓Down
          expr: up == 0
          annotations: {summary: '{{ $value | printf \\"%.0f\\" }} are up'}
      """,
    judging: \.prometheusInputs
  ) { input, _ in
    let object = input.object
    var faults = Faults()
    guard object.kind == "ConfigMap" else {
      addMistakes(inGroups: object.spec["groups"].items, to: &faults)
      return faults.verdict ?? .passes
    }
    var result = Verdict.notApplicable
    for entry in object.node["data"].entries
    where entry.key.isYAMLFile || entry.key.hasSuffix("rules") {
      let key: [UInt8] = Array(entry.key.utf8)
      if let loaded = input.loaded, !loaded.contains(where: { $0.matches(key[...]) }) { continue }
      // Text whose credentials were taken out may have lost a bracket.
      guard let text = entry.value.string, text.holds("expr:"), !text.holds("xxx"),
        let groups = entry.value.embeddedDocuments.first?["groups"]
      else { continue }
      addMistakes(inGroups: groups.items, to: &faults)
      result = .passes
    }
    return faults.verdict ?? result
  }

  private static func addMistakes(inGroups all: [Node], to faults: inout Faults) {
    var groups: Set<String> = []
    for name in all.compactMap({ $0["name"] })
    where !groups.insert(name.text ?? "").inserted {
      faults.add(
        Verdict.fails(
          "cannot be loaded: two groups are named \(name.text ?? "")", at: name.location),
        as: "group \(name.text ?? "")")
    }
    for rule in all.flatMap({ $0["rules"].items }) {
      let name = (rule["alert"] ?? rule["record"])?.text ?? "a rule"
      if let node = rule["expr"], !node.isUnknown, let mistake = Query(node.text ?? "").mistake {
        faults.add(
          Verdict.fails("cannot be loaded: in \(name), \(mistake)", at: node.location),
          as: "expr of \(name)")
      }
      for entry in rule["annotations"].entries + rule["labels"].entries where rule["alert"] != nil {
        guard let mistake = mistake(inTemplate: entry.value.text ?? "") else { continue }
        // At the template itself, the finding would count as one about a placeholder.
        faults.add(
          Verdict.fails("cannot be loaded: in \(name), \(mistake)", at: rule["alert"]?.location),
          as: "template of \(name)")
      }
      guard let node = rule["for"].given, let text = node.text, text != "0", !text.isEmpty,
        !node.isUnknown
      else { continue }
      if !isPrometheusDuration(text) {
        faults.add(
          Verdict.fails(
            "cannot be loaded: in \(name), \(text) is not a duration such as 5m", at: node.location),
          as: "duration of \(name)")
      }
    }
  }

  static func isPrometheusDuration(_ text: String) -> Bool {
    let units: [Substring] = ["y", "w", "d", "h", "m", "s", "ms"]
    return text.last?.isNumber != true && text.pieces(where: \.isNumber).allSatisfy(units.contains)
  }

  private static func mistake(inTemplate text: String) -> String? {
    // Text that is escaped for Helm, variables of its own, and comments.
    if ["`", "{{ \"", "{{\"", ":=", "{/*", "- /*"].contains(where: text.holds) { return nil }
    if ["{{ $label.", "{{$label.", "{{ labels.", "{{labels."].contains(where: text.holds) {
      return "a template variable must be written as $labels"
    }
    // The backslashes of a string in double quotes, in a string without them.
    if text.holds("$value | printf \\\""), !text.holds("${") {
      return "a template has a backslash before a quote"
    }
    // Escaped quotes and variables of Flux hide where an action ends.
    if ["\\\"", "${", "/*"].contains(where: text.holds) { return nil }
    for action in text.pieces(around: "{{").dropFirst() {
      var code = ""
      for (index, part) in action.pieces("\"", keepingEmpty: true).enumerated()
      where index % 2 == 0 { code += part }
      let inner = code.prefix { $0 != "}" }
      // Other actions may be meant for a program that renders the manifest.
      guard inner.holds("$labels") || inner.holds("$value") else { continue }
      if code.holds("}"), !code.holds("}}") { return "{{ is closed with a single }" }
      for word in inner.pieces(atAnyOf: " \t\n|()") {
        if foreignFunctions.pieces(" ").contains(word) {
          return "a template uses '\(word)', which Prometheus does not define"
        }
        if word.hasPrefix("$labels."), word.holds("-") { return "\(word) cannot contain a hyphen" }
      }
    }
    return nil
  }

  /// What people know from Helm or expect, and neither Prometheus nor vmalert defines.
  private static let foreignFunctions =
    "default add sub mul div mulf divf round int upper lower trunc replace humanizeBytes * / +"
}

private struct PrometheusInput: ObjectSubject {
  let object: Object
  /// The file names in `rule_files`; nil if the input has no configuration.
  let loaded: [Glob]?
}

extension Cluster {
  fileprivate var prometheusInputs: [PrometheusInput] {
    let maps: [Object] = prometheusMaps
    let files: [Node] = maps.compactMap { $0.prometheusFile }
    var loaded: [Glob] = []
    for file in files {
      for item in file["rule_files"].items where loaded.count < 256 {
        loaded.append(Glob((item.text ?? "").lastPiece("/").utf8))
      }
    }
    // A key can be mounted under another name.
    func rename(_ key: Node?, to path: Node?) {
      guard loaded.count < 256, let key = key?.text, let path = path?.text else { return }
      let name: [UInt8] = Array(path.lastPiece("/").utf8)
      if loaded.contains(where: { $0.matches(name[...]) }) { loaded.append(Glob(key.utf8)) }
    }
    for workload in workloads where !loaded.isEmpty && workload.runs(["prometheus"]) {
      for volume in workload.template.volumes {
        for item in volume["configMap"]["items"].items { rename(item["key"], to: item["path"]) }
      }
      for container in workload.template.containers {
        for mount in container.volumeMounts { rename(mount["subPath"], to: mount["mountPath"]) }
      }
    }
    return (ruleObjects + maps).map {
      PrometheusInput(object: $0, loaded: files.isEmpty ? nil : loaded)
    }
  }
}
