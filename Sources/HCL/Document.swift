public import Text

extension Expression {
  /// What a `document` has in place of a value that is not known, and that may be of any type.
  public static let placeholder = "${unknown}"

  /// In bytes. Values may share their parts, so a small one can be huge in writing.
  public static let largestDocument = 1 << 20

  /// The YAML that a value stands for: the text of a string or file, or what `yamlencode` makes of it.
  /// Places in it lead to where its parts were written. nil beyond the `largestDocument`.
  public var document: SourceFile? {
    if kind == .file { return place.file }
    let writer = DocumentWriter()
    if kind == .string || kind == .template {
      writer.write(text: self, isQuoted: false)
    } else {
      writer.write(kind == .encoded ? parts[0] : self)
    }
    return writer.isFull
      ? nil : SourceFile(path: place.file.path, bytes: writer.bytes, origins: writer.origins)
  }
}

private final class DocumentWriter {
  private(set) var bytes: [UInt8] = []
  private(set) var origins = Origins()

  var isFull: Bool { bytes.count > Expression.largestDocument }

  /// As JSON, with one entry on each line.
  func write(_ value: Expression) {
    if isFull { return }
    origins.append(bytes.count, value.place)
    switch value.kind {
    case .word, .null: add(value.text)
    case .list, .set, .map:
      add(value.kind == .map ? "{" : "[")
      for (index, entry) in (value.entries ?? []).enumerated() {
        add(index == 0 ? "\n " : ",\n ")
        if value.kind == .map {
          write(entry.key)
          add(": ")
        }
        write(entry.value)
      }
      add(value.kind == .map ? "\n }" : "\n ]")
    default:
      add("\"")
      write(text: value, isQuoted: true)
      add("\"")
    }
  }

  func write(text value: Expression, isQuoted: Bool) {
    for part in value.kind == .template ? value.parts : [value] where !isFull {
      // In `{a: ${b}}`, what follows a comma would be read as a key, and keys are not kept secret.
      let maySplit =
        !isQuoted && !value.place.contains(part.place) && part.text.holds(",")
        && !part.text.holds("\n")
      let isShown = part.kind == .string && !maySplit
      let text = isShown ? part.text : Expression.placeholder
      guard isQuoted else {
        origins.append(bytes.count, part.place, isVerbatim: isShown)
        add(text)
        continue
      }
      for byte in text.utf8 {
        switch byte {
        case 0x0A: add("\\n")
        case 0x22, 0x5C: bytes += [0x5C, byte]
        default: bytes.append(max(byte, 0x20))
        }
      }
    }
  }

  @inline(never) private func add(_ text: String) { bytes += text.utf8 }
}

extension Location {
  fileprivate func contains(_ other: Location) -> Bool {
    file === other.file && other.offset >= offset && other.offset - offset <= length
  }
}
