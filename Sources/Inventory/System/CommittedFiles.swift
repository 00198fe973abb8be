import Kustomize
import Text

extension FoundInputs {
  /// Whether Git tracks the file. A copy of a repository has no index; there, whether the file lies below a
  /// `.gitignore`, and none leaves it out.
  func isCommitted(_ file: SourceFile) -> Bool {
    let disk = DiskTree()
    let path = disk.path(of: file.path)
    func way(from folder: String) -> [UInt8] {
      Array(path.utf8.dropFirst(folder.utf8.count).drop { $0 == UInt8(ascii: "/") })
    }
    if let repository, path.isInside(repository),
      FileSystem.entry(Array((repository + "/.git").utf8), followingLinks: true) != nil
    {
      return GitIndex(of: Array(repository.utf8)).tracks(way(from: repository), isFolder: false)
    }
    let verdicts = files.filter { $0.path.lastPiece("/") == ".gitignore" }.compactMap {
      list -> Bool? in
      let folder = TreePath.parent(disk.path(of: list.path))
      guard path.isInside(folder) else { return nil }
      let (ignores, inner) = (IgnoreFile(list.bytes), way(from: folder))
      let ends = inner.indices.filter { inner[$0] == UInt8(ascii: "/") } + [inner.count]
      return ends.contains { ignores.ignores(inner[..<$0], isFolder: $0 < inner.count) == true }
    }
    return !verdicts.isEmpty && !verdicts.contains(true)
  }
}
