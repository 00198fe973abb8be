import Text

/// What the `.git` of a work tree says about it.
///
/// git `Documentation/gitrepository-layout.adoc`.
struct GitCheckout {
  /// The folder with `HEAD` and `index`.
  private let own: [UInt8]

  /// `folder` is the root of the work tree.
  init(_ folder: [UInt8]) {
    let git = folder + "/.git".utf8
    // Work trees and submodules have a file that names their folder.
    let link = Self.contents(of: git) ?? []
    own = link.starts(with: "gitdir: ".utf8) ? Self.path(link.dropFirst(8), from: folder) : git
  }

  var index: [UInt8] { Self.contents(of: own + "/index".utf8) ?? [] }

  /// All work trees of a repository share it.
  var configuration: [UInt8] {
    let common = Self.contents(of: own + "/commondir".utf8).map { Self.path($0[...], from: own) }
    return Self.contents(of: (common ?? own) + "/config".utf8) ?? []
  }

  /// Whether the work tree has all files of a commit of the repository with this URL.
  func isClone(of url: String) -> Bool {
    if Self.contents(of: own + "/info/sparse-checkout".utf8) != nil { return false }
    return origin == Self.address(url[...])
  }

  /// The host and the names in the URL of the remote `origin`, in lower case.
  var origin: [Substring]? {
    var isOfOrigin = false
    for line in String(decoding: configuration, as: UTF8.self).pieces("\n") {
      let words = line.pieces(atAnyOf: " \t\r=")
      // Other remotes may be the templates from which it was made.
      if words.first?.hasPrefix("[") == true { isOfOrigin = words == ["[remote", "\"origin\"]"] }
      if isOfOrigin, words.count == 2, words[0] == "url" { return Self.address(words[1]) }
    }
    return nil
  }

  /// `main` or `master`, if one of them is checked out.
  var mainBranch: String? {
    let head = Self.contents(of: own + "/HEAD".utf8) ?? []
    return ["main", "master"].first { head.elementsEqual("ref: refs/heads/\($0)\n".utf8) }
  }

  /// The host and the names in a URL for HTTPS or SSH, without a login.
  private static func address(_ url: Substring) -> [Substring] {
    let rest = url.lowercased().replacing(".git", with: "").pieces(around: "://").last ?? ""
    return rest.lastPiece("@").pieces(atAnyOf: ":/")
  }

  /// The path in the first line of a file, which may be relative to a folder.
  private static func path(_ text: ArraySlice<UInt8>, from folder: [UInt8]) -> [UInt8] {
    let path = Array(text.prefix { $0 != UInt8(ascii: "\n") })
    return path.first == UInt8(ascii: "/") ? path : folder + "/".utf8 + path
  }

  private static func contents(of path: [UInt8]) -> [UInt8]? {
    guard FileSystem.entry(path, followingLinks: true) == .file else { return nil }
    return try? FileSystem.read(path, shownAs: "", followingLinks: true)
  }
}
