import Flags
public import Inventory
public import Kubernetes
import Text
import Validation
public import YAML

extension ObjectFields {
  /// The verdict on the problems that a rule reports: the first, with the others as related places.
  public func verdict(adding words: String = "", _ isOwn: (FieldProblem) -> Bool) -> Verdict {
    guard let problems = self.problems else { return .notApplicable }
    return verdict(on: problems.filter(isOwn), adding: words)
  }

  public func verdict(on own: [FieldProblem], adding words: String = "")
    -> Verdict
  {
    guard let first = own.first else { return .passes }
    let more = own.count > 1 ? " (and \(counted(own.count - 1, "more field")))" : ""
    let definition =
      self.definition.map { [Related("definition of the kind", at: $0.location)] } ?? []
    return .fails(
      first.message + words + more, at: first.location,
      related: definition
        + own.dropFirst().prefix(9).map { Related($0.message, at: $0.location) },
      whateverValue: first.kind == .wrongType(due: "a list", is: "a string")
    ).covering(places: own.map { $0.location }).listing(
      own.map { $0.printableField.replacing("***", with: "?") }.asDetails)
  }
}

extension Node? {
  /// Whether it has a value other than Go's zero value, whatever a template fills in.
  public var isSurelySet: Bool {
    guard let node = given else { return false }
    return node.descendants(limit: 200).contains { _, inner in
      guard !inner.isNull, let text = inner.text else { return false }
      return text != "" && text != "false" && !(text.hasPrefix("{{") && text.hasSuffix("}}"))
    }
  }
}

extension Object {
  /// The failure of a file that is decoded strictly. Fields of other releases do not count, because the
  /// reader may have another version than the cluster.
  public func unknownFields(minor: Int?) -> Verdict? {
    let isStrict: Bool =
      switch kind {
      case "KubeSchedulerConfiguration": apiVersion.hasSuffix("/v1")
      case "AuthenticationConfiguration", "AuthorizationConfiguration": true
      case "EncryptionConfiguration": minor ?? 0 >= 31
      case "AdmissionConfiguration": minor ?? 0 >= 32
      default: false
      }
    guard isStrict, minor ?? 0 <= 36,
      let all = FieldWalk.problems(inConfiguration: self, minor: minor)
    else { return nil }
    let unknown = all.filter { $0.isUnknown }
    guard let first = unknown.first else { return nil }
    return .fails(
      first.message, at: first.location,
      related: unknown.dropFirst().prefix(9).map { Related($0.message, at: $0.location) },
      fix: "Rename, move or remove the field. The component does not start with it.",
      leading: ["input/known-configuration-fields"]
    ).covering(places: unknown.map { $0.location })
  }
}
