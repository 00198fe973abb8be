import Text

/// Tells that no script, pipeline or text of a repository has a name.
struct Mentions: Sendable {
  /// Each question reads them all.
  private static let mostBytes = 50_000_000

  private let files: [SourceFile]

  /// nil if the input is only a part of its repository, or too large.
  init?(_ found: FoundInputs, _ tree: InputTree) {
    let size: Int = found.files.reduce(0) { $0 + $1.bytes.count }
    guard found.excluded == 0, tree.isWholeRepository, size <= Self.mostBytes else { return nil }
    files = found.files
  }

  func lack(_ name: String, besides isKnown: (SourceFile) -> Bool) -> Bool {
    let word: [UInt8] = Array(name.utf8)
    return files.allSatisfy { $0.bytes.firstRange(of: word) == nil || isKnown($0) }
  }
}
