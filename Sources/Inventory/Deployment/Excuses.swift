import Kustomize
import Text
import YAML

/// Why a kustomization can be right although what it needs is not in the repository.
struct Excuses {
  let tree: InputTree

  /// Whether what kustomize refuses is no mistake of the repository.
  func accept(_ error: BuildError, in folder: String) -> Bool {
    if let file = error.missingFile, Self.isRemote(file) || isGenerated(file, in: folder) {
      return true
    }
    // A plugin of Argo CD writes the output of `helm template` there.
    if let file = error.missingFile, tree.hasFile(folder + "/Chart.yaml"),
      ["all", "manifest", "helm", "rendered"].contains(where: file.lastPiece("/").hasPrefix)
    {
      return true
    }
    return getsObjectsFromOutside(folder)
  }

  /// Whether all that is missing is a file for a generator that git ignores.
  func isOfIgnoredSettings(_ error: BuildError, in folder: String) -> Bool {
    guard let file = error.missingFile else { return false }
    return [".env", ".key", ".pem", ".crt", ".txt", ".properties"].contains(where: file.holds)
      && isGenerated(file, in: folder)
  }

  /// Whether no pipeline can avoid the error, by writing a file, replacing a variable or passing a flag.
  func isCertain(_ error: BuildError) -> Bool {
    error.missingFile == nil && !error.message.holds("outside its folder")
      && !hasPlaceholder(error.message)
      && !error.place.file.bytes.holds("${") && !error.place.file.bytes.holds("{{")
  }

  /// What is missing where an error is accepted.
  static func kind(of error: BuildError) -> DeploymentNotes.Missing.Kind {
    error.missingFile.map(isRemote) == true ? .remote : .unbuilt
  }

  /// Whether kustomize fetches the file (`api/internal/loader/fileloader.go`).
  private static func isRemote(_ file: String) -> Bool {
    file.hasPrefix("https://") || file.hasPrefix("http://")
  }

  /// Whether it has patches and nothing to patch: Fleet and `helm --post-renderer` hand it the objects
  /// of a chart.
  private func getsObjectsFromOutside(_ folder: String) -> Bool {
    guard let file = tree.kustomization(in: folder),
      let node = Stream(reading: file).documents.first
    else { return false }
    let sources = [
      "resources", "bases", "components", "generators", "configMapGenerator", "secretGenerator",
      "helmCharts", "helmChartInflationGenerator",
    ]
    let patches = ["patches", "patchesStrategicMerge", "patchesJson6902", "transformers", "images"]
    return sources.allSatisfy { node[$0].items.isEmpty }
      && patches.contains { !node[$0].items.isEmpty }
  }

  /// Whether git ignores a file that the kustomization names, so that a script makes it.
  private func isGenerated(_ name: String, in folder: String) -> Bool {
    guard let path = TreePath.join(folder, name) else { return false }
    return isIgnored(path, isFolder: false)
      || name.holds("/") && TreePath.parent(path) != "/"
        && isIgnored(TreePath.parent(path), isFolder: true)
  }

  private func isIgnored(_ path: String, isFolder: Bool) -> Bool {
    var above = TreePath.parent(path)
    while true {
      let prefix = above == "/" ? "/" : above + "/"
      if case .file(let file)? = tree.item(at: prefix + ".gitignore"),
        let ignores = IgnoreFile(file.bytes)
          .ignores(Array(path.utf8.dropFirst(prefix.utf8.count))[...], isFolder: isFolder)
      {
        return ignores
      }
      if above == "/" { return false }
      above = TreePath.parent(above)
    }
  }
}

/// Scripts and texts of the repository, which can apply files that no kustomization lists.
struct Instructions {
  private let texts: [SourceFile]
  private let readme: SourceFile?

  init(_ files: [SourceFile]) {
    let endings = [
      ".md", ".sh", ".mk", "makefile", "justfile", ".just", "taskfile.yml", "taskfile.yaml",
    ]
    texts = files.filter { file in
      let path = file.path.lowercased()
      return endings.contains(where: path.hasSuffix) || path.contains(".github/workflows/")
    }
    readme = texts.filter { $0.path.hasSuffix("README.md") }.min {
      $0.path.utf8.count < $1.path.utf8.count
    }
  }

  /// Whether users are told to install a file of the documentation: `doc/install.yaml` by the README at
  /// the top, `docs/deploy/driver.yaml` by any of them.
  func install(_ file: SourceFile) -> Bool {
    let parts = file.path.pieces("/").suffix(3)
    let name = file.path.lastPiece("/")
    if parts.first.map({ SetAside.isOfTexts(String($0)) }) == true,
      ["deploy", "releases", "install"].contains(parts.dropFirst().first)
    {
      return EnvironmentRank(String(name)) <= .unknown && mention(parts.joined(separator: "/"))
    }
    guard let readme, ["install", "deploy"].contains(where: name.holds),
      !parts.suffix(2).contains(where: { SetAside.showsUse(String($0)) })
    else { return false }
    let path = file.path.dropFirst(readme.path.count - "README.md".count)
    return readme.bytes.firstRange(of: Array("-f \(path)".utf8)) != nil
  }

  /// The folders that they give to `kubectl apply -k`, seen from their own.
  func appliedFolders(in tree: InputTree) -> Set<String> {
    Set(
      texts.filter { $0.bytes.holds("apply -k ") }.flatMap { file in
        String(decoding: file.bytes, as: UTF8.self).pieces(around: "apply -k ").dropFirst()
          .compactMap { rest in
            TreePath.join(
              TreePath.parent(tree.path(of: file)),
              String(rest.prefix { !$0.isWhitespace && $0 != "`" }))
          }
      })
  }

  /// Whether one of them names the path in a command with `-f`.
  func apply(_ path: String) -> Bool {
    let path = Array(path.utf8)
    return texts.contains { file in
      file.bytes.firstRange(of: path) != nil
        && file.bytes.split(separator: UInt8(ascii: "\n")).lazy.map(Array.init).contains {
          $0.holds("-f ") && $0.firstRange(of: path) != nil
        }
    }
  }

  /// Whether one of them has the name of the file.
  func mention(_ name: String) -> Bool {
    let name = Array(name.utf8)
    return texts.contains { $0.bytes.firstRange(of: name) != nil }
  }
}
