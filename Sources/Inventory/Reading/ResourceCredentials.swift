import Text
import YAML

/// Finds the credentials that are written in the fields of custom resources.
enum ResourceCredentials {
  /// `Redaction.secretKeys` has these too, so their values are taken out of the input.
  private static let keys = ["password", "clientSecret", "client_secret", "client-secret"]
  private static let mostNodes = 5_000

  /// Other rules read the values of charts; the rest have encrypted values, or whole objects in them.
  private static let otherKinds: Set<String> = [
    "HelmRelease", "HelmChart", "Application", "ApplicationSet", "SealedSecret", "Template",
    "SopsSecret", "CustomResourceDefinition",
  ]

  /// The fields of an untouched object that can hold one, in their order.
  static func fields(in object: ListedObject) -> [Node.Entry] {
    guard object.apiVersion.holds("."),
      !object.apiVersion.holds(".k8s.io/"),
      !otherKinds.contains(object.kind), let spec = object.node["spec"] ?? object.node["config"]
    else { return [] }
    var found: [Node.Entry] = []
    var pending = [spec]
    var steps = 0
    while let node = pending.popLast(), steps < mostNodes {
      steps += 1
      pending += node.items.filter { $0.text == nil }
      // Strimzi names a key of the Secret so.
      if node["secretName"] != nil || node["kind"] != nil { continue }
      for entry in node.entries
      where !LiteralCredential.namesKeys(entry.key) && !entry.key.hasPrefix("encrypted") {
        if entry.value.text == nil {
          pending.append(entry.value)
        } else if keys.contains(entry.key) {
          found.append(entry)
        }
      }
    }
    return found.sorted { $0.value.location.offset < $1.value.location.offset }
  }

  /// No schema says whether the field takes a value or the name of one, so words do not count.
  static func holdsCredential(_ field: Node.Entry) -> Bool {
    let text = field.value.text ?? ""
    let isRandom = text.pieces(atAnyOf: "-_./:").contains { word in
      word.utf8.count >= 8 && word.contains(where: \.isNumber) && word.contains(where: \.isLetter)
    }
    // Spinnaker refers to a Secret with `encrypted:k8s!n:NAME!k:KEY`.
    return isRandom && !["ENC[", "encrypted", "SCRAM-"].contains(where: text.hasPrefix)
      && !LiteralCredential.isReference(text)
      && LiteralCredential.isWritten(name: field.key, value: text)
  }
}
