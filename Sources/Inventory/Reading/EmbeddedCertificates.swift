import Certificates
import Kubernetes
import Text
import YAML

/// Finds certificates anywhere in documents: installers' configurations, ConfigMaps, custom
/// resources. They stand there as PEM, or as PEM in base64.
struct EmbeddedCertificates {
  let file: SourceFile
  let host: String?

  /// Kinds whose certificates are read field by field, are asked for and not yet in use, or were
  /// handed out once and are kept as a record.
  private static let others: Set<String> = [
    "Secret", "MutatingWebhookConfiguration", "ValidatingWebhookConfiguration", "APIService",
    "CustomResourceDefinition", "CertificateSigningRequest", "CertificateRequest",
    "Order", "ControllerRevision",
  ]
  /// So that aliases of aliases cannot keep the reader busy.
  private static let mostNodes = 2_000_000

  /// One place on the way down: the keys to it, and the object they start from.
  private struct Step {
    let node: Node
    let keys: [String]
    let owner: String
  }

  func read(_ document: Node, into draft: inout Draft) {
    var pending = [Step(node: document, keys: [], owner: fileName)]
    var left = Self.mostNodes
    // Readers that know the document have told what these are for.
    let known = Set(
      draft.certificates.lazy.filter { $0.location.file === file }.map(\.location.offset))
    while let step = pending.popLast(), left > 0 {
      left -= 1
      if step.node.isMapping {
        guard let owner = owner(of: step) else { continue }
        let keys = owner == step.owner ? step.keys : []
        for entry in step.node.entries.reversed() {
          pending.append(Step(node: entry.value, keys: keys + [entry.key], owner: owner))
        }
      } else if step.node.isSequence {
        for item in step.node.items.reversed() {
          pending.append(Step(node: item, keys: step.keys, owner: step.owner))
        }
      } else if let text = step.node.string, text.utf8.count > 100,
        !known.contains(step.node.location.offset)
      {
        readText(text, step, into: &draft)
      }
    }
  }

  private var fileName: String { String(file.path.lastPiece("/")) }

  /// The object that a mapping is, or is part of; nil for one that is read elsewhere.
  private func owner(of step: Step) -> String? {
    guard let kind = step.node["kind"]?.string else { return step.owner }
    if Self.others.contains(kind) || step.node["apiVersion"]?.string == "kready/v1" { return nil }
    if kind == "Config", step.node["users"] != nil { return nil }
    guard step.node["metadata"] != nil, let object = Object(step.node, in: file),
      !object.name.isEmpty
    else { return step.owner }
    return object.title
  }

  private func readText(_ text: String, _ step: Step, into draft: inout Draft) {
    // A licence in the form of a certificate serves nobody.
    if let key = step.keys.last?.lowercased(), key.holds("license"), !key.hasSuffix(".crt") {
      return
    }
    let title = "\(step.keys.joined(separator: ".")) of \(step.owner)"
    if text.utf8.starts(with: "LS0tLS1CRUdJTi".utf8) {
      if let bytes = Base64.decode(text.utf8) { add(bytes, title, step.node, into: &draft) }
    } else {
      let bytes = Array(text.utf8)
      guard PEM.mayStand(in: bytes) else { return }
      let places = BlockPlaces(of: step.node, text: bytes)
      add(bytes, title, step.node, into: &draft) { places[$0] }
    }
  }

  /// What cannot be read is no mistake here: scripts and templates quote certificates too.
  private func add(
    _ bytes: [UInt8], _ title: String, _ node: Node, into draft: inout Draft,
    at place: (Int) -> Location? = { _ in nil }
  ) {
    for (order, entry) in CertificateFile(bytes).entries.enumerated() {
      draft.certificates.append(
        CertificateUse(
          certificate: entry.certificate, source: .document, host: host, title: title,
          location: place(entry.offset) ?? node.location, order: order))
    }
  }
}

/// Where the file has the blocks of PEM in the text of a node. Both have equally many, in the same
/// order, however the text is written.
struct BlockPlaces {
  private static let start: StaticString = "-----BEGIN "

  private let file: SourceFile
  /// Where the blocks begin in the text, and where in the file.
  private let inText: [Int]
  private let inFile: [Int]

  init(of node: Node, text: [UInt8]) {
    file = node.location.file
    inText = Self.starts(in: text, from: 0, atMost: .max)
    inFile = Self.starts(in: file.bytes, from: node.location.offset, atMost: inText.count)
  }

  private static func starts(in bytes: [UInt8], from offset: Int, atMost count: Int) -> [Int] {
    var starts: [Int] = []
    var rest = max(0, offset)
    while starts.count < count, rest < bytes.count,
      let next = bytes.firstPlace(of: start, in: rest..<bytes.count)
    {
      starts.append(next)
      rest = next + start.utf8CodeUnitCount
    }
    return starts
  }

  /// The place of the first block that begins at an offset of the text or behind it.
  subscript(offset: Int) -> Location? {
    var low = 0
    var high = inText.count
    while low < high {
      let middle = (low + high) / 2
      if inText[middle] < offset { low = middle + 1 } else { high = middle }
    }
    guard low < inFile.count else { return nil }
    return Location(file: file, offset: inFile[low], length: Self.start.utf8CodeUnitCount)
  }
}
