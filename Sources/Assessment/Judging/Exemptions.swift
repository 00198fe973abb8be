import Engine
import Kubernetes
import Text
import YAML

// The annotations with which people have told other tools to skip a check. They waive nothing, because
// the checks are only similar, and most give no reason.
extension Advice {
  /// The tool and its check, such as `Checkov's check CKV_K8S_16`, if the object is exempt from
  /// one that is an alias of the rule.
  static func exemption(of judgement: Judgement, from rule: Rule) -> String? {
    guard let object = judgement.object, !rule.aliases.isEmpty, !rule.traits.contains(.leak),
      !rule.urgency.isBroken
    else { return nil }
    for entry in object.metadata["annotations"].entries {
      guard let (tool, checks) = skipped(by: entry.key, entry.value.text ?? ""),
        let check = checks.first(where: { rule.aliases.contains(String($0)) })
      else { continue }
      return "\(tool)'s check \(check)"
    }
    return nil
  }

  /// The documentation of each tool: "Ignoring violations for specific cases" (KubeLinter), "Ignoring a
  /// test" (kube-score), "Exemptions" (Polaris), "Suppressing and Skipping Policies" (Checkov).
  private static func skipped(by key: String, _ value: String) -> (String, [Substring])? {
    let name = key.lastPiece("/")
    switch key.prefix(while: { $0 != "/" }) {
    case "ignore-check.kube-linter.io": return ("KubeLinter", [name])
    case "kube-score" where name == "ignore":
      return ("kube-score", value.pieces(atAnyOf: ", \n"))
    case "polaris.fairwinds.com" where name.hasSuffix("-exempt") && value.lowercased() == "true":
      return ("Polaris", [name.dropLast("-exempt".count)])
    case "checkov.io" where name.hasPrefix("skip"):
      return ("Checkov", [value.prefix { $0 != "=" }])
    default: return nil
    }
  }
}
