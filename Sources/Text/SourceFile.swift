import Synchronization

/// One input file: its path as the user gave it, and its bytes.
///
/// A file can also be *embedded*: text found inside another file, such as the
/// `ClusterConfiguration` string of a ConfigMap. Places in it are then told as their place in a
/// literal block, or else as the place of the whole text.
public final class SourceFile: Sendable {
  /// The path, relative to where the user pointed. An archive is a folder whose name ends with `!`,
  /// as in `dump.tgz!/shop/pods.json`; `shownPath` has the form to print.
  public let path: String
  public let bytes: [UInt8]
  /// The place of the enclosing text when this file is embedded in another.
  public let enclosing: Location?
  /// Where its parts were written, when it was put together from other files.
  public let origins: Origins?
  /// The namespace for its objects that name none, where a tool deploys the file to one.
  public let namespace: String?
  /// How many bytes and lines of the file come before `bytes`, if these are only a part of it.
  public let skipped: (bytes: Int, lines: Int)
  /// The only positions that are known of a file that is not there: those of its first two bytes.
  private let remembered: Range<Position>?
  private let lines = Mutex<LineIndex?>(nil)
  private let generated = Once<Bool>()
  private let enclosedLines = Once<Origins?>()

  public init(
    path: String, bytes: [UInt8], enclosing: Location? = nil, origins: Origins? = nil,
    namespace: String? = nil, remembered: Range<Position>? = nil,
    skipped: (bytes: Int, lines: Int) = (0, 0)
  ) {
    self.path = path
    self.bytes = bytes
    self.enclosing = enclosing
    self.origins = origins
    self.namespace = namespace
    self.remembered = remembered
    self.skipped = skipped
  }

  /// The same file with other bytes, such as one without its secrets.
  public func holding(_ bytes: [UInt8]) -> SourceFile {
    SourceFile(
      path: path, bytes: bytes, enclosing: enclosing, origins: origins, namespace: namespace,
      skipped: skipped)
  }

  /// Some lines of the file, which keep their numbers. The range of bytes begins with a line.
  public func part(_ range: Range<Int>) -> SourceFile {
    let range = range.clamped(to: bytes.indices)
    return SourceFile(
      path: path, bytes: Array(bytes[range]), enclosing: enclosing, origins: origins,
      namespace: namespace,
      skipped: (skipped.bytes + range.lowerBound, position(at: range.lowerBound).line - 1))
  }

  /// The same file, as `kubectl apply --namespace` reads it.
  public func applied(to namespace: String) -> SourceFile {
    SourceFile(
      path: path, bytes: bytes, enclosing: enclosing, origins: origins, namespace: namespace,
      skipped: skipped)
  }

  public convenience init(path: String, text: String) {
    self.init(path: path, bytes: Array(text.utf8))
  }

  /// A number that equal contents share, for finding them.
  public var contentHash: Int {
    var hasher = Hasher()
    bytes.withUnsafeBytes { hasher.combine(bytes: $0) }
    return hasher.finalize()
  }

  /// The place from `offset` for `length` bytes; the start of the file by default.
  public func location(at offset: Int = 0, length: Int = 0) -> Location {
    Location(file: self, offset: offset, length: length)
  }

  /// Line and column (from 1, columns in Unicode scalars) of a byte offset.
  ///
  /// The index of line starts is made on first use, since most files have no findings.
  public func position(at offset: Int) -> Position {
    if let remembered { return offset > 0 ? remembered.upperBound : remembered.lowerBound }
    return lines.withLock { cached in
      let index: LineIndex
      if let cached {
        index = cached
      } else {
        index = LineIndex(bytes)
        cached = index
      }
      let own = index.position(at: offset, in: bytes)
      return Position(line: skipped.lines + own.line, column: own.column)
    }
  }
}

extension SourceFile {
  /// Where a place in this file was written; nil if that is this file.
  func source(of place: Location) -> Location? {
    if let built = origins?.place(of: place) { return built }
    guard let enclosing, skipped.bytes == 0,
      let lines = enclosedLines.value({ Origins(ofLines: bytes, in: enclosing) }),
      let start = lines.place(of: place)
    else { return enclosing }
    let last = lines.place(of: location(at: place.offset + max(place.length - 1, 0), length: 1))
    guard place.length > start.length, let last, last.offset > start.offset else { return start }
    return start.file.location(at: start.offset, length: last.offset + last.length - start.offset)
  }

  /// Whether a program writes the file, by its name, the comment at its head or its first object, so that
  /// changes to it are lost.
  public var isGenerated: Bool { generated.value { hasSignOfGenerator } }

  private var hasSignOfGenerator: Bool {
    // kubebuilder writes the second one from comments in Go.
    if [".generated.yaml", "config/rbac/role.yaml"].contains(where: path.hasSuffix) { return true }
    let signs: [StaticString] = [
      "DO NOT EDIT", "Do not edit", "do not edit", "Do not modify", "utogenerated", "uto-generated",
      "enerated by", "@generated",
    ]
    // These write a first version, which people edit.
    let starters: [StaticString] = ["by kubeadm", "by kubectl", "by kompose"]
    func holds(_ word: StaticString, in range: Range<Int>) -> Bool {
      bytes.firstPlace(of: word, in: range) != nil
    }
    let head = 0..<min(bytes.count, 1_500)
    let found = signs.filter { holds($0, in: head) }
    var rest = bytes[head]
    while !found.isEmpty, let first = rest.first, "#-/\n".utf8.contains(first) {
      let line = rest.prefix { $0 != UInt8(ascii: "\n") }.indices
      if found.contains(where: { holds($0, in: line) }),
        !starters.contains(where: { holds($0, in: line) })
      {
        return true
      }
      rest = rest.dropFirst(line.count + 1)
    }
    return holds("controller-gen.kubebuilder.io/version", in: 0..<500)
  }
}

extension String {
  /// The path as people read it: `dump.tgz!shop/pods.json` for `dump.tgz!/shop/pods.json`.
  public var shownPath: String {
    guard holds("!/") else { return self }
    var shown: [UInt8] = []
    for byte in utf8 where byte != UInt8(ascii: "/") || shown.last != UInt8(ascii: "!") {
      shown.append(byte)
    }
    return String(decoding: shown, as: UTF8.self)
  }
}
