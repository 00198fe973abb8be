import Kustomize
import Text

// What the commands in scripts and texts apply.
extension Instructions {
  /// The folders that they give to `kubectl apply -k`, or build and pipe into `kubectl apply`.
  func appliedFolders(in tree: InputTree) -> Set<String> {
    let files = texts.filter { $0.bytes.holds(" -k ") || $0.bytes.holds("kustomize ") }
    var applied: Set<String> = []
    for file in files {
      // A variable may stand for the clone of another repository.
      let runsHereForProduction =
        Self.isForProduction(file, in: tree) && !ScriptedReleases.makesClusterForTests(file)
        && !file.bytes.holds("git clone")
      var loops = runsHereForProduction ? FolderLoops.parents(in: file) : [:]
      for command in KubectlCommand.all(in: file, of: tree) where command.applies {
        // `kustomize build --enable-helm FOLDER |` and `kubectl kustomize FOLDER |`
        let built = command.source.drop { $0 != "kustomize" }.dropFirst().filter {
          $0 != "build" && !$0.hasPrefix("-")
        }
        let written = command.values(of: ["-k", "--kustomize"]) + built
        applied.formUnion(command.paths(written))
        guard command.isRun, !command.choosesCluster, runsHereForProduction else {
          continue
        }
        applied.formUnion(written.compactMap { Self.kustomization(at: $0, of: file, in: tree) })
        for word in written where word.hasPrefix("$") {
          let name: String = word.pieces(atAnyOf: "${}/").joined(separator: "/")
          guard let parent = loops.removeValue(forKey: name) else { continue }
          // After `cd apps`, the folder of the script is not meant.
          let folder = command.paths([parent[...]]).last(where: tree.has)
          let all: [String] = folder.map { tree.folders(in: $0) } ?? []
          applied.formUnion(all.filter { tree.kustomization(in: $0) != nil })
        }
      }
    }
    return applied
  }

  /// The folder that `${ROOT}/k8s/data` means, if the variable stands for the folder of the script or for
  /// one above it.
  private static func kustomization(
    at written: Substring, of script: SourceFile, in tree: InputTree
  ) -> String? {
    let variable = written.prefix { $0 != "/" }.lowercased()
    let rest = String(written.drop { $0 != "/" }.dropFirst())
    guard variable.hasPrefix("$"), !rest.isEmpty,
      ["root", "repo", "script", "project", "here", "workspace"].contains(where: variable.holds)
    else { return nil }
    return TreePath.folders(above: tree.path(of: script)).compactMap { TreePath.join($0, rest) }
      .first { tree.kustomization(in: $0) != nil }
  }

  /// Whether it is a shell script whose path names neither tests nor another environment.
  private static func isForProduction(_ file: SourceFile, in tree: InputTree) -> Bool {
    let script: String = tree.innerPart(of: file.path)
    return isScript(file) && EnvironmentRank(script) <= .unknown
      && SetAside.folder(in: script.replacing("scripts/", with: "")[...]) == nil
  }

  /// The files in the folders that a README gives to `kubectl apply -f` and does not delete again; none
  /// that are for other environments than production. A single file is more often a task that runs once.
  func filesOfReadmes(in tree: InputTree) -> Set<String> {
    let readmes = texts.filter { $0.path.hasSuffix("README.md") && $0.bytes.holds(" -f ") }
    var applied: Set<String> = []
    for file in readmes {
      // By its section, so that one about uninstalling takes nothing back.
      var sections: [Int: Set<String>] = [:]
      for command in KubectlCommand.all(in: file, of: tree) where !command.choosesCluster {
        let paths = command.paths(command.values(of: ["-f"]))
        if command.deletes { sections[command.section]?.subtract(paths) }
        if command.applies { sections[command.section, default: []].formUnion(paths) }
      }
      applied.formUnion(sections.values.joined())
    }
    if applied.isEmpty { return [] }
    return Set(
      tree.files(below: "/").filter { path, file in
        applied.contains(TreePath.parent(path))
          && EnvironmentRank(tree.distinctPart(of: file.path)) <= .unknown
      }.map(\.path))
  }

  /// The files that scripts give to `kubectl apply -f` and do not delete; none that are for tests or
  /// other environments than production.
  func appliedFiles(in tree: InputTree) -> Set<String> {
    let scripts = texts.filter { Self.isScript($0) && $0.bytes.holds("kubectl") }
    let hasVariables = scripts.contains { $0.bytes.holds("-f $") || $0.bytes.holds("-f \"$") }
    let all = hasVariables ? tree.files(below: "/") : []
    let byName = Dictionary(grouping: all) { $0.path.lastPiece("/") }
    /// `${MANIFESTS}/issuer.yaml` is the only file with such a path.
    func onlyFile(_ name: Substring) -> [String] {
      let end = name.drop { $0 != "/" }
      let same = byName[end.lastPiece("/"), default: []].filter { $0.path.hasSuffix(end) }
      guard same.count == 1, !end.isEmpty,
        EnvironmentRank(tree.folders(of: same[0].file).joined(separator: "/")) <= .unknown
      else { return [] }
      return [same[0].path]
    }
    var applied: Set<String> = []
    for file in scripts where Self.isForProduction(file, in: tree) {
      let own = tree.path(of: file).pieces("/")
      let commands = KubectlCommand.all(in: file, of: tree).filter(\.isRun)
      let deleted = Set(commands.filter(\.deletes).flatMap(\.files))
      for command in commands where command.words.contains("apply") {
        guard command.applies, !command.choosesCluster else { continue }
        for name in command.files
        where !deleted.contains(name) && EnvironmentRank(String(name)) <= .unknown {
          let paths = name.hasPrefix("$") ? onlyFile(name) : command.paths([name])
          // `cd ../dev` may have come before.
          applied.formUnion(
            paths.filter {
              EnvironmentRank($0.pieces("/").filter { !own.contains($0) }.joined(separator: "/"))
                <= .unknown
            })
        }
      }
    }
    return applied
  }
}
