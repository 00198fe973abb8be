import Assessment
import Engine
import Text

extension Format {
  /// SARIF 2.1.0 within the limits of GitHub and GitLab.
  ///
  /// https://docs.github.com/en/code-security/reference/code-scanning/sarif-files/sarif-support
  /// https://docs.gitlab.com/user/application_security/detect/sarif/
  public static let sarif = Format(
    name: "sarif", summary: "for code scanning on GitHub and GitLab, and for editors"
  ) { audit, style, out in
    var writer = JSONWriter()
    writer.object { json in
      json.string("$schema", "https://json.schemastore.org/sarif-2.1.0.json")
      json.string("version", "2.1.0")
      json.array("runs") { json in json.run(audit, style) }
    }
    out += writer.text
    out += "\n"
  }
}

/// The limits of the consumers.
private enum Most {
  /// Hosts read the first ones only.
  static let results = 5000
  /// GitLab refuses 10 MB; notifications follow the results.
  static let bytes = 9_500_000
  static let related = 5
  static let tags = 10
  /// GitLab drops results with a longer message or description.
  static let characters = 1024
}

extension JSONWriter {
  fileprivate mutating func run(_ audit: Audit, _ style: Style) {
    let annotations = audit.annotations(style)
    object { json in
      json.object("tool") { json in
        json.object("driver") { json in
          json.string("name", Product.name)
          json.string("semanticVersion", Product.version)
          var seen: Set<String> = []
          let rules = annotations.map(\.rule).filter { seen.insert($0.id).inserted }
          json.array("rules") { json in for rule in rules { json.rule(rule) } }
        }
      }
      // What stands before the last slash tells apart the uploads for one commit. Only where there
      // is no id does upload-sarif make one from its category, or from the job and its matrix.
      if let cluster = audit.context.clusterName {
        json.object("automationDetails") { json in
          json.string("id", "\(Product.name)/\(clipped(visible(cluster), 100))/")
        }
      }
      json.string("columnKind", "unicodeCodePoints")
      json.object("originalUriBaseIds") { json in
        json.object(Self.root) { json in json.text("description", "The root of the repository.") }
      }
      let run = Run(
        hasWaivers: annotations.contains { $0.state == .waived },
        hasBaseline: annotations.contains { $0.state == .baseline })
      var shown = 0
      json.array("results") { json in
        for annotation in annotations.prefix(Most.results) where json.size < Most.bytes {
          json.result(annotation, run, style)
          shown += 1
        }
      }
      json.invocation(audit, style, leftOut: annotations.count - shown)
    }
  }

  /// What all results tell if one does.
  private struct Run {
    let hasWaivers: Bool
    let hasBaseline: Bool
  }

  private static let root = "%SRCROOT%"

  private mutating func rule(_ rule: Rule) {
    row { json in
      json.string("id", rule.id)
      json.string("name", rule.id)
      json.text("shortDescription", clipped(rule.problem, Most.characters))
      json.text("fullDescription", clipped(rule.why, Most.characters))
      let more = "\(Product.name) explain \(rule.id)"
      json.object("help") { json in
        json.string("text", "\(rule.fix.text)\n\(more)")
        json.string(
          "markdown", "\(plain(rule.why))\n\n**Fix:** \(plain(rule.fix.text))\n\n`\(more)`")
      }
      json.object("defaultConfiguration") { json in json.string("level", rule.severity.level) }
      json.object("properties") { json in
        let isAboutSecurity = rule.isAboutSecurity
        let tags = [rule.area] + (isAboutSecurity ? ["security"] : []) + rule.aliases
        json.array("tags", tags.prefix(Most.tags))
        json.string("precision", "high")
        json.string("problem.severity", rule.severity.recommendation)
        if isAboutSecurity {
          let rank = rule.severity.rank
          json.string("security-severity", "\(rank / 10).\(rank % 10)")
        }
      }
    }
  }

  private mutating func result(_ annotation: Annotation, _ run: Run, _ style: Style) {
    let first = annotation.findings.first
    let related = (first?.related ?? []).prefix(Most.related)
    row { json in
      json.string("ruleId", annotation.rule.id)
      json.string("level", annotation.rule.severity.level)
      json.number("rank", annotation.rule.severity.rank)
      json.text("message", message(annotation, related))
      json.array("locations") { json in
        json.object { json in json.location(annotation.place) }
      }
      if !related.isEmpty {
        json.array("relatedLocations") { json in
          for (index, each) in related.enumerated() {
            json.object { json in
              json.number("id", index + 1)
              json.location(Place(each.location, style))
              json.text("message", clipped(visible(each.message), Most.characters))
            }
          }
        }
      }
      json.object("partialFingerprints") { json in
        json.string("primaryLocationLineHash", annotation.fingerprint)
      }
      if run.hasWaivers {
        json.array("suppressions") { json in
          if annotation.state == .waived { json.suppression(first?.excuse ?? "") }
        }
      }
      if run.hasBaseline {
        json.string("baselineState", annotation.state == .baseline ? "unchanged" : "new")
      }
    }
  }

  private mutating func suppression(_ reason: String) {
    object { json in
      json.string("kind", "external")
      json.string("status", "accepted")
      json.string("justification", clipped(visible(reason), Most.characters))
    }
  }

  private mutating func location(_ place: Place) {
    object("physicalLocation") { json in
      json.object("artifactLocation") { json in
        let path = encoded(place.path)
        json.string("uri", path.hasPrefix("/") ? "file://\(path)" : path)
        if !path.hasPrefix("/") { json.string("uriBaseId", Self.root) }
      }
      json.object("region") { json in
        json.number("startLine", place.start.line)
        json.number("startColumn", place.start.column)
        json.number("endLine", place.end.line)
        json.number("endColumn", place.end.column)
      }
    }
  }

  /// What could not be checked, and what found no room.
  private mutating func invocation(_ audit: Audit, _ style: Style, leftOut: Int) {
    array("invocations") { json in
      json.object { json in
        json.bool("executionSuccessful", audit.readiness != .notAudited)
        json.array("toolExecutionNotifications") { json in
          var warnings = audit.failuresBesideFindings(style) + audit.warnings
          if leftOut > 0 {
            warnings.append("\(counted(leftOut, "more finding")) did not fit here.")
          }
          for text in warnings {
            json.row { json in
              json.string("level", "warning")
              json.text("message", text)
            }
          }
          for (need, rules) in Unchecked(audit, withHosts: false).groups {
            json.row { json in
              json.string("level", "note")
              json.text(
                "message", "Not checked without \(need.input): \(rules.joined(separator: ", "))")
            }
          }
        }
      }
    }
  }

  private mutating func text(_ key: String, _ text: String) {
    object(key) { json in json.string("text", text) }
  }
}

/// What is wrong, as a sentence, then links to what it rests on, then the fix.
private func message(_ annotation: Annotation, _ related: ArraySlice<Related>) -> String {
  var text = withoutLinks(annotation.sentence) + "."
  for (index, each) in related.prefix(3).enumerated() {
    var words = ""
    for character in clipped(visible(each.message), 60) {
      if "\\[]".contains(character) { words += "\\" }
      words.append(character)
    }
    text += "\(index == 0 ? " See" : ",") [\(words)](\(index + 1))"
  }
  if !related.isEmpty { text += "." }
  let fix = withoutLinks(annotation.findings.first?.visibleFix ?? "")
  return clipped("\(text)\n\(fix)", Most.characters)
}

/// Viewers make links of `[text](target)`, also where names look so.
private func withoutLinks(_ text: String) -> String { text.replacing("](", with: "] (") }

/// The path as a relative reference (RFC 3986, section 4.2).
private func encoded(_ path: String) -> String {
  var bytes: [UInt8] = []
  for byte in path.utf8 {
    switch byte {
    case UInt8(ascii: "a")...UInt8(ascii: "z"), UInt8(ascii: "A")...UInt8(ascii: "Z"),
      UInt8(ascii: "0")...UInt8(ascii: "9"), UInt8(ascii: "-"), UInt8(ascii: "."),
      UInt8(ascii: "_"), UInt8(ascii: "~"), UInt8(ascii: "/"):
      bytes.append(byte)
    default:
      bytes.append(UInt8(ascii: "%"))
      bytes += hexadecimal([byte]).uppercased().utf8
    }
  }
  return String(decoding: bytes, as: UTF8.self)
}

extension Severity {
  fileprivate var level: String {
    switch self {
    case .critical, .high: "error"
    case .medium: "warning"
    case .low, .info: "note"
    }
  }

  fileprivate var recommendation: String {
    switch self {
    case .critical, .high: "error"
    case .medium: "warning"
    case .low, .info: "recommendation"
    }
  }

  /// In the middle of the range that GitLab reads as this severity.
  fileprivate var rank: Int {
    switch self {
    case .critical: 95
    case .high: 80
    case .medium: 50
    case .low: 20
    case .info: 5
    }
  }
}
