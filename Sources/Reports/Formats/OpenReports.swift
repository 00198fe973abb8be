import Assessment
import Engine
import Text

extension Format {
  /// Objects of OpenReports 0.2 (github.com/openreports/reports-api, `config/crd`) for
  /// `kubectl apply -f`: a `Report` for each namespace, and `ClusterReport`s for the rest.
  ///
  /// Policy Reporter shows them, and takes the property `resultID` for the identity of a result
  /// (kyverno/policy-reporter, `pkg/report/result/id_generator.go`).
  public static let openReports = Format(
    name: "openreports", summary: "Report objects for kubectl apply and Policy Reporter",
    isOnlyList: true
  ) { audit, style, out in
    var json = JSONWriter()
    json.object { json in
      json.string("apiVersion", "v1")
      json.string("kind", "List")
      json.array("items") { json in
        for (name, audit) in audit.named {
          for report in OpenReport.reports(audit, named: name, style) { json.report(report) }
        }
      }
    }
    out += json.text + "\n"
  }
}

/// One `Report`, or one `ClusterReport` if it has no namespace.
private struct OpenReport {
  /// The most that one object takes, in bytes.
  ///
  /// `kubectl apply` keeps a copy of it in an annotation, for which there are 256 KiB
  /// (kubernetes/kubectl issue 712).
  static let mostBytes = 200_000

  let name: String
  let namespace: String?
  let results: ArraySlice<OpenResult>

  static func reports(_ audit: Audit, named cluster: String?, _ style: Style) -> [OpenReport] {
    var ofCluster: [OpenResult] = []
    var byNamespace: [String: [OpenResult]] = [:]
    for finding in audit.findings {
      var result = OpenResult(finding, audit)
      result.isListed = finding.severity >= style.minSeverity
      if let namespace = finding.object?.namespace, namespace.isLabel {
        byNamespace[namespace, default: []].append(result)
      } else {
        ofCluster.append(result)
      }
    }
    ofCluster += audit.outcomes.compactMap { OpenResult($0, audit) }
    let name = cluster.map { "kready-\($0.asLabel)" } ?? "kready"
    return parts(ofCluster, name, nil)
      + byNamespace.sorted { $0.key < $1.key }.flatMap { parts($0.value, name, $0.key) }
  }

  /// As many reports as the size of the results needs, at least one.
  private static func parts(
    _ results: [OpenResult], _ name: String, _ namespace: String?
  ) -> [OpenReport] {
    var parts: [OpenReport] = []
    var start = 0
    var size = 0
    func add(upTo end: Int) {
      let name = parts.isEmpty ? name : "\(name).\(parts.count + 1)"
      parts.append(OpenReport(name: name, namespace: namespace, results: results[start..<end]))
    }
    for (index, result) in results.enumerated() {
      let more = result.isListed ? result.size : 0
      if index > start, size + more > mostBytes {
        add(upTo: index)
        (start, size) = (index, 0)
      }
      size += more
    }
    add(upTo: results.count)
    return parts
  }
}

/// What one rule says of one subject, or of all if nothing is wrong.
private struct OpenResult {
  enum Outcome: String, CaseIterable { case pass, fail, warn, error, skip }

  let rule: Rule
  let area: String
  let outcome: Outcome
  let message: String
  /// The object, or the host as the node of that name.
  let resource: ObjectReference?
  let time: Timestamp
  let properties: [(String, String)]
  /// What `--min-severity` hides still counts in the summary.
  var isListed = true

  /// Waived findings are skipped; known ones and opinions are warnings, which do not score.
  init(_ finding: Finding, _ audit: Audit) {
    rule = finding.rule
    area = audit.title(of: rule.area)
    switch finding.state {
    case .open: outcome = rule.severity == .info ? .warn : .fail
    case .baseline: outcome = .warn
    case .waived: outcome = .skip
    }
    message = "\(finding.subject) \(finding.message)"
    resource =
      finding.object
      ?? finding.host.map {
        ObjectReference(apiVersion: "v1", kind: "Node", namespace: nil, name: $0)
      }
    time = audit.context.now
    properties =
      [
        ("resultID", finding.id), ("state", finding.excuse ?? finding.state.rawValue),
        ("location", finding.location.description), ("fix", finding.fix),
      ]
  }

  /// A rule that found nothing or could not run; nil for others.
  init?(_ outcome: RuleResult, _ audit: Audit) {
    switch outcome.status {
    case .passed:
      self.outcome = .pass
      message = outcome.rule.title
    case .notAssessed:
      self.outcome = .skip
      message = "Not checked. Missing: " + outcome.missing.map(\.input).joined(separator: ", ")
    default: return nil
    }
    rule = outcome.rule
    area = audit.title(of: rule.area)
    resource = nil
    time = audit.context.now
    properties = []
  }

  /// At most what it takes in the annotation, where each of `<>&` is written with six characters.
  var size: Int {
    var json = JSONWriter()
    json.result(self)
    return json.text.utf8.reduce(json.size) { size, byte in
      switch byte {
      case UInt8(ascii: "<"), UInt8(ascii: ">"), UInt8(ascii: "&"): size + 5
      default: size
      }
    }
  }
}

extension JSONWriter {
  fileprivate mutating func report(_ report: OpenReport) {
    object { json in
      json.string("apiVersion", "openreports.io/v1alpha1")
      json.string("kind", report.namespace == nil ? "ClusterReport" : "Report")
      json.object("metadata") { json in
        json.string("name", report.name)
        if let namespace = report.namespace { json.string("namespace", namespace) }
        json.object("labels") { $0.string("app.kubernetes.io/managed-by", Product.name) }
      }
      json.string("source", Product.name)
      if let namespace = report.namespace {
        json.resource(
          "scope",
          ObjectReference(apiVersion: "v1", kind: "Namespace", namespace: nil, name: namespace))
      }
      json.object("summary") { json in
        for outcome in OpenResult.Outcome.allCases {
          json.number(outcome.rawValue, report.results.count { $0.outcome == outcome })
        }
      }
      json.array("results") { json in
        for result in report.results where result.isListed { json.result(result) }
      }
    }
  }

  fileprivate mutating func result(_ result: OpenResult) {
    object { json in
      json.string("policy", result.rule.id)
      json.string("category", result.area)
      json.string("severity", result.rule.severity.rawValue)
      json.string("result", result.outcome.rawValue)
      json.bool("scored", result.outcome == .pass || result.outcome == .fail)
      json.string("message", clipped(visible(result.message), 2000))
      if let resource = result.resource {
        json.array("resources") { $0.resource(nil, resource) }
      }
      json.object("timestamp") { json in
        json.number("seconds", Int(result.time.seconds))
        json.number("nanos", 0)
      }
      if result.properties.isEmpty { return }
      json.object("properties") { json in
        for (name, text) in result.properties {
          let lines = text.pieces("\n", keepingEmpty: true)
          json.string(name, clipped(lines.map { visible($0) }.joined(separator: "\n"), 2000))
        }
      }
    }
  }

  private mutating func resource(_ key: String?, _ reference: ObjectReference) {
    object(key) { json in
      json.string("apiVersion", reference.apiVersion)
      json.string("kind", reference.kind)
      if let namespace = reference.namespace { json.string("namespace", namespace) }
      json.string("name", clipped(reference.name, 253))
    }
  }
}

extension Audit {
  fileprivate func title(of area: String) -> String {
    areas.first { $0.id == area }?.title ?? area
  }
}

extension String {
  /// Whether it can be the name of a namespace (RFC 1123).
  fileprivate var isLabel: Bool {
    func isPlain(_ byte: UInt8?) -> Bool {
      byte.map { (0x61...0x7A).contains($0) || (0x30...0x39).contains($0) } ?? false
    }
    return utf8.count <= 63 && isPlain(utf8.first) && isPlain(utf8.last)
      && utf8.allSatisfy { isPlain($0) || $0 == UInt8(ascii: "-") }
  }

  /// A label that differs from those of other names: `prod`, `clusters-prod-1f3a5b7c`.
  fileprivate var asLabel: String {
    if isLabel { return self }
    let words = lowercased().pieces { !String($0).isLabel }.joined(separator: "-")
    let hash = hexadecimal(SHA256.digest(Array(utf8)).prefix(4))
    return words.isEmpty ? hash : "\(words.prefix(40))-\(hash)"
  }
}
