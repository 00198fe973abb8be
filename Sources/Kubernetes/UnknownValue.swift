public import Text
public import YAML

// A manifest may be filled in on its way to the cluster: by envsubst, Flux, kustomize, ytt, Jinja or
// a person. What is not known yet is neither right nor wrong, and the rest of the object can be
// judged. Readers of typed values ask here, and so does the engine before it reports a finding.

/// Only in values: as a key, `SEARCH_PLACEHOLDER` is an ordinary setting.
private let markerForSed = "_PLACEHOLDER"

extension Node {
  /// Whether the value, or part of it, is a placeholder or encrypted.
  public var isUnknown: Bool {
    switch kind {
    case .string: string.map { hasPlaceholder($0) || $0.hasSuffix(markerForSed) } ?? false
    // ytt writes the value as a comment: `replicas: #@ data.values.replicas`.
    case .null: location.isBeforeComment(of: "#@")
    default: false
    }
  }

  /// Whether words or dots ask a person to fill the value in: `your_host`, `example...`.
  public var looksLikePlaceholder: Bool {
    guard let text = string, text.utf8.count < 80 else { return false }
    let words = text.lowercased().pieces(atAnyOf: "-_ ")
    return text.hasSuffix("...")
      || words.count > 2 && words.last == "here" && words.joined().allSatisfy(\.isLetter)
      || words.count > 1 && ["your", "insert", "replace", "replaced", "change"].contains(words[0])
  }
}

extension Node {
  /// Whether it is unknown, or has an unknown value in it.
  public var holdsUnknown: Bool {
    guard isMapping || isSequence else { return isUnknown }
    var pending = [self]
    var steps = 0
    while let node = pending.popLast(), steps < 10_000 {
      if node.isUnknown { return true }
      steps += 1
      pending += node.items + node.entries.map(\.value)
    }
    return false
  }
}

extension Optional where Wrapped == Node {
  public var isUnknown: Bool { self?.isUnknown ?? false }
}

extension Location {
  /// Whether the value at this place, or part of it, is a placeholder or encrypted.
  public var holdsUnknown: Bool {
    let range = (offset..<offset + length).clamped(to: file.bytes.indices)
    if file.bytes[range].suffix(markerForSed.utf8.count).elementsEqual(markerForSed.utf8) {
      return true
    }
    return file.bytes.withUnsafeBufferPointer {
      hasPlaceholder(UnsafeBufferPointer(rebasing: $0[range]))
    }
  }

  fileprivate func isBeforeComment(of mark: String) -> Bool {
    guard file.bytes.indices.contains(offset) else { return false }
    let rest = file.bytes[(offset + length)...].drop { $0 == 0x20 || $0 == UInt8(ascii: ":") }
    return rest.starts(with: mark.utf8)
  }
}
