public import Text

/// The files that builds may read.
///
/// Paths have no `.`, `..` or doubled slashes in them; the top is an empty path or `/`.
public protocol FileTree {
  func item(at path: String) -> FileTreeItem?
  /// Whether what is not in the tree does not exist, and is not only out of sight.
  func knows(_ path: String) -> Bool
}

extension FileTree {
  public func knows(_ path: String) -> Bool { true }
}

public enum FileTreeItem: Sendable {
  case file(SourceFile)
  case folder
}

/// Paths inside a tree.
public enum TreePath {
  /// A path written in a file of `folder`; nil where it leads above the top.
  public static func join(_ folder: String, _ path: String) -> String? {
    let isAbsolute = path.hasPrefix("/")
    if !isAbsolute, isPlain(path) {
      return folder.isEmpty || folder.hasSuffix("/") ? folder + path : "\(folder)/\(path)"
    }
    var parts = isAbsolute ? [] : folder.pieces("/")
    for part in path.pieces("/") where part != "." {
      guard part == ".." else {
        parts.append(part)
        continue
      }
      if parts.isEmpty { return nil }
      parts.removeLast()
    }
    let joined = parts.joined(separator: "/")
    return isAbsolute || folder.hasPrefix("/") ? "/" + joined : joined
  }

  /// Whether a path has neither `.` nor `..`, and no slash too many.
  private static func isPlain(_ path: String) -> Bool {
    var isAtStart = true
    for byte in path.utf8 {
      if isAtStart, byte == UInt8(ascii: ".") || byte == UInt8(ascii: "/") { return false }
      isAtStart = byte == UInt8(ascii: "/")
    }
    return !isAtStart
  }

  /// Whether a path is a folder, or lies below it.
  public static func lies(_ path: String, in folder: String) -> Bool {
    if folder.isEmpty || folder == "/" || path == folder { return true }
    return path.hasPrefix(folder)
      && path.utf8.dropFirst(folder.utf8.count).first == UInt8(ascii: "/")
  }

  public static func lastPart(_ path: String) -> String {
    let name = path.lastPiece("/")
    return name.isEmpty ? path : String(name)
  }

  /// The folder that holds a file or folder; the top holds itself.
  public static func parent(_ path: String) -> String {
    guard let slash = path.utf8.lastIndex(of: UInt8(ascii: "/")), slash > path.startIndex else {
      return path.hasPrefix("/") ? "/" : ""
    }
    return String(path[..<slash])
  }

  /// From the folder of a path up to the root, or to the first part of a relative path.
  public static func folders(above path: String) -> [String] {
    Array(sequence(first: parent(path)) { parent($0) == $0 ? nil : parent($0) })
  }
}
