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

  init(_ patches: [Node]) {
    for section in TalosSection.allCases {
      for part in patches.flatMap({ section.parts(in: $0) }) {
        let content = Self.content(part)
        // A strategic merge patch replaces the policy. The result of a JSON patch is not known.
        if section != .audit || part["op"] != nil {
          changes[section.rawValue, default: []].insert(content)
        } else if part["rules"] != nil, let policy = ServerFile.audit.document(part).first {
          if policies[content] == nil { contents.append(content) }
          policies[content, default: []].append(policy)
        }
      }
    }
    pending = contents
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
