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
    // With `./`, the folder is normalised too, which most folders are already.
    let isBelow =
      path.hasPrefix("./") && isPlain(folder.hasPrefix("/") ? String(folder.dropFirst()) : folder)
    let own = isBelow ? String(path.dropFirst(2)) : path
    if isPlain(own) {
      return folder.isEmpty || folder.hasSuffix("/") ? folder + own : "\(folder)/\(own)"
    }
    if isAbsolute, isPlain(String(path.dropFirst())) { return path }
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
    // Whether the part so far has nothing but dots.
    var hasNoName = true
    for byte in path.utf8 {
      if byte == UInt8(ascii: "/") {
        if hasNoName { return false }
        hasNoName = true
      } else if byte != UInt8(ascii: ".") {
        hasNoName = false
      }
    }
    return !hasNoName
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
    var path = path
    return path.withUTF8 { bytes in
      var end = bytes.count - 1
      while end >= 0, bytes[end] != UInt8(ascii: "/") { end -= 1 }
      if end <= 0 { return end == 0 ? "/" : "" }
      return String(decoding: UnsafeBufferPointer(rebasing: bytes[..<end]), as: UTF8.self)
    }
  }

  /// From the folder of a path up to the root, or to the first part of a relative path.
  public static func folders(above path: String) -> [String] {
    var folders = [parent(path)]
    while let last = folders.last, !last.isEmpty, last != "/" { folders.append(parent(last)) }
    return folders
  }
}
