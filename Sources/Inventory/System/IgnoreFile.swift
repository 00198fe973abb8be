import Text

/// Patterns for paths in the syntax of `.gitignore` (git's documentation, gitignore(5)).
struct IgnoreFile {
  private struct Pattern {
    let glob: Glob
    /// Whether a path that matches is kept after all (`!`).
    let isNegated: Bool
    /// Whether only folders match (a slash at the end).
    let isOfFolders: Bool
    /// Whether the whole path below the file's folder has to match, not only the name.
    let isOfPath: Bool

    func matches(_ path: ArraySlice<UInt8>, named name: ArraySlice<UInt8>, isFolder: Bool) -> Bool {
      (isFolder || !isOfFolders) && glob.matches(isOfPath ? path : name)
    }
  }

  private static func name(in path: ArraySlice<UInt8>) -> ArraySlice<UInt8> {
    path.lastIndex(of: UInt8(ascii: "/")).map { path[($0 + 1)...] } ?? path
  }

  private let patterns: [Pattern]

  init(_ bytes: some Collection<UInt8>) {
    let text = bytes.starts(with: [0xEF, 0xBB, 0xBF]) ? Array(bytes.dropFirst(3)) : Array(bytes)
    patterns = text.split(separator: UInt8(ascii: "\n")).compactMap(Self.pattern)
  }

  private static func pattern(_ line: ArraySlice<UInt8>) -> Pattern? {
    var line = line
    if line.last == UInt8(ascii: "\r") { line = line.dropLast() }
    if line.first == UInt8(ascii: "#") { return nil }
    line = withoutBlanksAtEnd(line)
    let isNegated = line.first == UInt8(ascii: "!")
    if isNegated { line = line.dropFirst() }
    let slash = UInt8(ascii: "/")
    let isOfFolders = line.last == slash
    if isOfFolders { line = line.dropLast() }
    let isOfPath = line.contains(slash)
    if line.first == slash { line = line.dropFirst() }
    if line.isEmpty { return nil }
    return Pattern(
      glob: Glob(line), isNegated: isNegated, isOfFolders: isOfFolders, isOfPath: isOfPath)
  }

  /// Blanks at the end of a line do not count, unless a backslash is before them.
  private static func withoutBlanksAtEnd(_ line: ArraySlice<UInt8>) -> ArraySlice<UInt8> {
    var end = line.startIndex
    var index = line.startIndex
    while index < line.endIndex {
      let isEscaped = line[index] == UInt8(ascii: "\\") && index + 1 < line.endIndex
      if isEscaped { index += 1 }
      if isEscaped || line[index] != UInt8(ascii: " ") { end = index + 1 }
      index += 1
    }
    return line[..<end]
  }

  /// Whether the path, relative to the file's folder, is left out; nil if no pattern matches.
  /// Of several that match, the last decides.
  func ignores(_ path: ArraySlice<UInt8>, isFolder: Bool) -> Bool? {
    let name = Self.name(in: path)
    return patterns.last { $0.matches(path, named: name, isFolder: isFolder) }.map { !$0.isNegated }
  }

  /// The same for a file, where a pattern that matches a folder above it matches the file, too
  /// (fluxcd/pkg, `sourceignore/gitignore/pattern.go`).
  func ignores(fileOrFolders path: ArraySlice<UInt8>) -> Bool? {
    let folders = path.indices.filter { path[$0] == UInt8(ascii: "/") }.map { path[..<$0] }
    let match = patterns.last { pattern in
      pattern.matches(path, named: Self.name(in: path), isFolder: false)
        || folders.contains { pattern.matches($0, named: Self.name(in: $0), isFolder: true) }
    }
    return match.map { !$0.isNegated }
  }
}
