import Inventory
import Kubernetes
import Text
import YAML

/// The tokens of a PromQL expression (prometheus `promql/parser/lex.go`).
///
/// The operators of VictoriaMetrics and Loki read PrometheusRules too. So only what is wrong in their
/// languages as well counts as a mistake.
struct Query {
  /// Names, numbers, strings with their quotes, brackets and operators.
  private(set) var tokens: [String] = []
  private var isCut = false
  private var hasBadEscape = false

  init(_ text: String) {
    var rest = Array(text.utf8)[...]
    while let first = rest.first {
      var length = 1
      if first == UInt8(ascii: "#") {
        rest = rest.drop { $0 != 0x0A }
        continue
      } else if "\"'`".utf8.contains(first) {
        while length < rest.count, rest[rest.startIndex + length] != first {
          let isEscape = rest[rest.startIndex + length] == 0x5C && first != 0x60
          if isEscape, let next = rest.dropFirst(length + 1).first, ".-/dsw".utf8.contains(next) {
            hasBadEscape = true
          }
          length += isEscape ? 2 : 1
        }
        isCut = length >= rest.count
        length += 1
      } else if Self.isOfName(first) {
        length = rest.prefix(while: Self.isOfName).count
      } else if "=!<>|".utf8.contains(first) {
        length += rest.dropFirst().prefix(while: "=~<>".utf8.contains).count
      }
      if first > 0x20 { tokens.append(String(decoding: rest.prefix(length), as: UTF8.self)) }
      rest = rest.dropFirst(length)
    }
  }

  private static func isOfName(_ byte: UInt8) -> Bool {
    (97...122).contains(byte | 0x20) || (48...58).contains(byte) || byte == 46 || byte == 95
      || byte > 127
  }

  /// `metric{label="value"}`
  struct Matcher {
    let metric, label: String
    let value: Substring
  }

  /// The tokens without parentheses and label matchers, and the matchers that ask for equality.
  var parts: (operands: [String], matchers: [Matcher]) {
    var (operands, matchers, isInLabels) = ([String](), [Matcher](), false)
    for (index, token) in tokens.enumerated() {
      if token == "{" || token == "}" {
        isInLabels = token == "{"
      } else if !isInLabels {
        if token != "(" && token != ")" { operands.append(token) }
      } else if token == "=", index + 1 < tokens.count {
        matchers.append(
          Matcher(
            metric: operands.last ?? "", label: tokens[index - 1],
            value: tokens[index + 1].dropFirst().dropLast()))
      }
    }
    return (operands, matchers)
  }

  /// Why it cannot be parsed; nil if no mistake is found.
  var mistake: String? {
    if isCut { return "a string is not closed" }
    if hasBadEscape { return "a backslash in a string must be doubled" }
    // Pipelines of LogQL and templates of MetricsQL have other uses for `=`.
    let isPlain = !tokens.contains { $0.hasPrefix("|") || $0.lowercased() == "with" }
    var open: [String] = []
    for (token, next) in zip(tokens, tokens.dropFirst() + [""]) {
      if open.last == "{", token.hasPrefix("\""), next.first?.isLetter == true,
        next.lowercased() != "or"
      {
        return "a comma is missing before \(next)"
      }
      switch token {
      case "["
      where next.first?.isNumber == true && ["min", "sec", "hr"].contains(where: next.holds):
        return "\(next) is not a duration such as 5m"
      case "by" where isPlain && next.first?.isLetter == true:
        return "the labels after by need parentheses"
      case "|" where next == "|": return "conditions must be joined with \"or\", not with ||"
      case "~" where next == "=": return "~= is not an operator"
      case "=~" where next.hasPrefix("\"*"), "!~" where next.hasPrefix("\"*"):
        return "a regular expression needs .* instead of *"
      case "(", "[", "{": open.append(token)
      case ")", "]", "}":
        guard let last = open.popLast() else { return "\(token) has no opening bracket" }
        if !["()", "[]", "{}"].contains(last + token) { return "\(token) does not match \(last)" }
      case "&": return "conditions must be joined with \"and\", not with &&"
      case "=>", "=<", "<>": return "\(token) is not an operator"
      case "==" where open.last == "{": return "labels must be compared with =, not with =="
      case "=" where isPlain && open.last != "{": return "values are compared with ==, not with ="
      case "=", "!=", "=~", "!~":
        if isPlain, open.last == "{", next.first.map("\"'`".contains) != true {
          return "a label value needs quotes"
        }
      case "+", "-", "/", "%", ">", "<", ">=", "<=", "==", "and", "or", "unless":
        if next.isEmpty || next == ")" { return "nothing follows \(token)" }
      default: break
      }
    }
    return open.last.map { "\($0) is not closed" }
  }
}

extension Object {
  /// The alerting and recording rules of a PrometheusRule.
  var prometheusRules: [Node] { spec["groups"].items.flatMap { $0["rules"].items } }
}

extension Cluster {
  var ruleObjects: [Object] { objects("PrometheusRule") }

  /// The ConfigMaps that Prometheus itself mounts, without those that the operator generates. Loki
  /// and VictoriaMetrics accept more in such files.
  var prometheusMaps: [Object] {
    var seen: Set<ObjectIdentifier> = []
    return workloads.filter { $0.runs(["prometheus"]) }.flatMap { mountedConfigMaps(of: $0) }
      .filter {
        $0.metadata["ownerReferences"] == nil && seen.insert(ObjectIdentifier($0)).inserted
      }
  }
}
