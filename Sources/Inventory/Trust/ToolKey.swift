public import Text

/// A private key in the file format of a tool. Nothing of the key is kept.
public struct ToolKey: Sendable {
  /// What the key is for.
  public enum Kind: Sendable {
    case ssh, age, cloudAccount
  }

  public let kind: Kind
  /// The line of the key, in a copy of the file that has only its line breaks.
  public let location: Location

  /// nil for other files, and for keys that are encrypted or have been shortened.
  init?(in file: SourceFile) {
    let bytes = file.bytes
    guard bytes.count < 8_000, !file.path.hasSuffix("ml") else { return nil }
    func key(_ start: StaticString, length: Int) -> Int? {
      guard let place = bytes.firstPlace(of: start, in: bytes.indices) else { return nil }
      let word = bytes[(place + start.utf8CodeUnitCount)...].prefix { !" \"`'.-".utf8.contains($0) }
      // Placeholders repeat a few characters.
      return word.count >= length && Set(word.prefix(length)).count > 16 ? place : nil
    }
    let place: Int?
    if bytes.starts(with: "-----BEGIN OPENSSH".utf8) {
      // OpenSSH, PROTOCOL.key: the magic "openssh-key-v1" and the cipher "none", in Base64.
      (kind, place) = (.ssh, key("b3BlbnNzaC1rZXktdjEAAAAABG5vbmU", length: 250))
    } else if bytes.first == UInt8(ascii: "{"), bytes.holds("\"service_account") {
      (kind, place) = (.cloudAccount, key("-----BEGIN PRIVATE KEY-----\\n", length: 800))
    } else if ["# created: ", "# public key: ", "Public key: ", "AGE-"].contains(where: {
      bytes.starts(with: $0.utf8)
    }) {
      (kind, place) = (.age, key("AGE-SECRET-KEY-1", length: 58))
    } else {
      return nil
    }
    guard let place else { return nil }
    location = file.blankLine(at: place)
  }
}

extension SourceFile {
  /// The line of an offset, in a copy of the file that has only its line breaks, and so no secrets.
  func blankLine(at offset: Int) -> Location {
    let breaks = bytes.prefix(offset).filter { $0 == UInt8(ascii: "\n") }
    return SourceFile(path: path, bytes: Array(breaks)).location(at: breaks.count)
  }
}
