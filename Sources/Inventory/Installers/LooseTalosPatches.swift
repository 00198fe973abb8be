import Kubernetes
import Text
import YAML

/// The place of one file of the API server in a machine configuration, by the kind of its document.
enum TalosSection: String, CaseIterable {
  case authentication = "KubeAuthenticationConfig"
  case authorization = "KubeAuthorizerConfig"
  case admission = "KubeAdmissionControlConfig"
  case audit = "KubeAuditPolicyConfig"
  case encryption = "KubeEtcdEncryptionConfig"

  /// The field of the document, and the key of cluster.apiServer that it replaces since 1.14.
  private var place: (field: String?, key: String?) {
    switch self {
    case .authentication: ("configuration", nil)
    case .authorization: (nil, "authorizationConfig")
    case .admission: (nil, "admissionControl")
    case .audit: ("configuration", "auditPolicy")
    case .encryption: ("config", nil)
    }
  }

  /// What a document or a patch sets there.
  func parts(in root: Node) -> [Node] {
    if root["kind"]?.text == rawValue { return [place.field.flatMap { root[$0] } ?? root] }
    guard let key = place.key else { return [] }
    if let node = (root["cluster"] ?? root)["apiServer"][key] {
      return node.isSequence ? node.items : [node]
    }
    return root.items.filter { $0["path"]?.text?.hasPrefix("/cluster/apiServer/" + key) == true }
  }
}

/// What the patches that may or may not be applied to a machine set in the files of the API server.
final class LooseTalosPatches {
  /// By the kind of a section, the contents of the parts that leave its file unknown.
  private var changes: [String: Set<String>] = [:]
  /// The audit policies by their content, and the contents in the order of the input.
  private var policies: [String: [Object]] = [:]
  private var contents: [String] = []
  /// The contents whose policies no machine has been given yet.
  private var pending: [String] = []
  /// The JSON patches that matter only to some audit policies.
  private var appendsRules = false
  private var mayRestoreResults = false

  init(_ patches: [Node]) {
    for section in TalosSection.allCases {
      for patch in patches {
        let parts = section.parts(in: patch)
        for part in parts where section != .audit || !readAudit(part, isAlone: parts.count == 1) {
          changes[section.rawValue, default: []].insert(Self.content(part))
        }
      }
    }
    pending = contents
  }

  /// Notes what a part of a patch does to the audit policy; false if that is unknown.
  private func readAudit(_ part: Node, isAlone: Bool) -> Bool {
    // A strategic merge patch replaces the policy.
    guard let operation = part["op"]?.text else {
      add(policy: part)
      return true
    }
    guard ["add", "replace", "remove"].contains(operation), !part.holdsUnknown else { return false }
    let path: String = (part["path"]?.text ?? "").pieces("/").dropFirst(3).joined(separator: "/")
    let value: Node? = part["value"]
    if path.isEmpty, isAlone, let value, value["rules"] != nil {
      add(policy: value)
    } else if path == "rules/-", operation == "add" {
      appendsRules = true
    } else if path.hasPrefix("omitStages"), !Self.omitsResults(value) {
      mayRestoreResults = true
    } else {
      return path == "omitManagedFields"
    }
    return true
  }

  private func add(policy node: Node) {
    guard node["rules"] != nil, let policy = ServerFile.audit.document(node).first else { return }
    let content = Self.content(node)
    if policies[content] == nil { contents.append(content) }
    policies[content, default: []].append(policy)
  }

  private static func omitsResults(_ stages: Node?) -> Bool {
    stages?.text == "ResponseComplete" || stages.items.contains { $0.text == "ResponseComplete" }
  }

  /// Whether a JSON patch may change what an audit policy records.
  func mayChange(policy: Node) -> Bool {
    // The first rule that matches applies, so none after a rule without conditions does.
    let isClosed = policy["rules"].items.contains { rule in
      rule.entries.allSatisfy { $0.key == "level" || $0.key.hasPrefix("omit") }
    }
    return mayChange(.audit, []) || appendsRules && !isClosed
      || mayRestoreResults && Self.omitsResults(policy["omitStages"])
  }

  /// Whether a patch may add something to the parts that a machine has.
  func mayChange(_ section: TalosSection, _ own: [Node]) -> Bool {
    changes[section.rawValue]?.isSubset(of: Set(own.map(Self.content))) == false
  }

  /// Of the audit policies that may replace a machine's own: the first, and those not returned before.
  func takePolicies(replacing own: [Node]) -> [Object] {
    let applied = Set(own.map(Self.content))
    guard let first = contents.first(where: { !applied.contains($0) }) else { return [] }
    var found: [Object] = []
    if pending.first != first, let policy = policies[first]?.first { found.append(policy) }
    for content in pending where !applied.contains(content) { found += policies[content] ?? [] }
    pending.removeAll { !applied.contains($0) }
    return found
  }

  private static func content(_ node: Node) -> String {
    let values: [String] = node.descendants().map { $0.key + "=" + ($0.node.text ?? "") }
    return values.sorted().joined(separator: "\n")
  }
}
