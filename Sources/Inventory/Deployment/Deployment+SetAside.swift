import Kustomize
import Text
import YAML

extension Deployment {
  /// Leaves out what by convention does not run; examples are audited if there is nothing else.
  func withoutSetAside(
    _ files: [(path: String, file: SourceFile)]
  ) -> [(path: String, file: SourceFile)] {
    var kept: [(path: String, file: SourceFile)] = []
    var aside: [(path: String, folder: String)] = []
    var examples: [(path: String, file: SourceFile)] = []
    let releases = ReleaseFolders(files.map(\.file), named: found.named)
    let compared = Set(files.map(\.path).filter(SetAside.isExpected).map(TreePath.parent))
    let joining = Set(
      files.filter { Self.isKustomization($0.file) && $0.path.holds("/example") }
        .map { TreePath.parent($0.path) }.filter(joinsMany))
    // Tests name the manifests beside them that they read.
    let tests = Dictionary(
      grouping: files.filter { $0.path.hasSuffix("_test.go") || isTestOfPolicies($0.file) }
    ) { TreePath.parent($0.path) }
    let ofKind = foldersOfKind(among: files)
    let spare = spareFolders(among: files)
    lazy var recurses: Bool =
      instructions.mention("apply -R") || instructions.mention("--recursive")
    func isScripted(_ path: String) -> Bool {
      let folder = TreePath.parent(path)
      return scriptedFiles.contains(path) || scriptedFiles.contains(folder)
        || applied.contains(folder)
        || recurses && scriptedFiles.contains(where: path.isInside)
    }
    let stock = ClusterFolders.stockInventories(in: found)
    // A copy of Kubespray brings examples that its playbooks do not apply.
    let extras: [String] = found.files.filter { $0.path.lastPiece("/") == "upgrade-cluster.yml" }
      .prefix(10)
      .map { $0.path.dropLast("upgrade-cluster.yml".count) + "contrib/" }
    for (path, file) in files where !stock.contains(where: { file.path.hasPrefix($0) }) {
      let old = releases.parent(ofOlder: file.path).map { parent in
        let whole = file.path.hasPrefix("/") && !parent.hasPrefix("/") ? "/" + parent : parent
        let own = SetAside.part(of: whole + "/v*", below: found.named)
        return own.holds("/") ? String(own) : whole + "/v*"
      }
      let folder = TreePath.parent(path)
      func reasonByContent() -> String? {
        let name = Array(TreePath.lastPart(path).utf8)
        let isRead = (tests[folder] ?? []).contains { test in
          test.path.hasSuffix(".go")
            ? test.file.bytes.firstRange(of: name) != nil : isFixture(file, of: test.file)
        }
        if isRead || compared.contains(folder) || SetAside.isForTests(file) { return "test" }
        if extras.contains(where: file.path.hasPrefix) { return "contrib" }
        let home = ofKind.contains(folder) ? folder : spare.first { path.isInside($0) }
        return home.map(TreePath.lastPart)
      }
      guard
        let reason = old ?? SetAside.folder(of: file, named: found.named) ?? reasonByContent(),
        !(SetAside.mayBeApplied(reason) && isScripted(path)),
        !(reason == "test" && isInTestEnvironment(file)),
        // Many of them show what can be chosen.
        !(reason.hasPrefix("example") && joining.contains(folder) && joining.count < 3),
        // Evidence for people may lie beside the texts, and so may what users install.
        !SetAside.isOfTexts(reason) || Self.isKustomization(file)
          || path.lastPiece("/").holds(".yaml.")
          || Manifests.mayStand(in: file) && !instructions.install(file)
      else {
        kept.append((path, file))
        continue
      }
      guard Manifests.mayStand(in: file) || Self.isKustomization(file) || reason == "generated"
      else {
        if ScriptedReleases.isWorkflow(file) { kept.append((path, file)) }
        continue
      }
      // A workflow may have a manifest in one of its scripts.
      if path.holds("/.github/workflows/"), file.bytes.holds("\njobs:") { continue }
      aside.append((path, reason))
      if SetAside.showsUse(reason) { examples.append((path, file)) }
    }
    let isEmpty = !kept.contains { Manifests.mayStand(in: $0.file) }
    // Nobody named a folder in which these would be aside.
    if isEmpty, found.named.isEmpty { return files }
    // Rook has only CustomResourceDefinitions beside the examples that everybody applies.
    func run(_ files: [(path: String, file: SourceFile)]) -> Bool {
      files.contains { Manifests.mayRun($0.file) }
    }
    // A template for operators has its only cluster in `clusters/example`.
    let hasOnlyCluster =
      examples.contains { $0.path.hasSuffix("/flux-system/gotk-sync.yaml") }
      && !kept.contains { GitOpsObject.holdsSync($0.file) }
    // The configuration of a kind cluster has such a document only as a patch.
    func setsUpCluster() -> Bool {
      for (_, file) in kept where Manifests.mayStand(in: file) && file.bytes.holds("kubeadm.k8s") {
        let documents = Stream(reading: file).documents
        if documents.contains(where: { $0["kind"]?.text == "ClusterConfiguration" }) { return true }
      }
      return false
    }
    if !examples.isEmpty,
      isEmpty || hasOnlyCluster || run(examples) && !run(kept) && !setsUpCluster()
    {
      notes.showsOnlyExamples = true
      notes.isTemplate =
        (isEmpty || hasOnlyCluster) && isTemplate(examples.map(\.file), beside: kept.map(\.file))
      return kept + examples
    }
    let (whole, bases) = withoutBases(kept, of: aside)
    setAside = aside + bases
    return whole
  }

  /// Whether the file is in a folder `test` beside one for production with the same base or mostly
  /// the same files, and nothing else in its path says that it does not run.
  private func isInTestEnvironment(_ file: SourceFile) -> Bool {
    let path = tree.path(of: file)
    let own = SetAside.part(of: file.path, below: found.named).pieces("/")
    guard let index = own.dropLast().firstIndex(of: "test"),
      SetAside.folder(in: own.filter { $0 != "test" }.joined(separator: "/")[...]) == nil
    else { return false }
    let folder = "/" + path.pieces("/").dropLast(own.count - index - 1).joined(separator: "/")
    if let known = testEnvironments[folder] { return known }
    let names = tree.names(in: folder).filter {
      !ManifestSigns.isKustomization($0) && ($0.isYAMLFile || tree.hasFolder("\(folder)/\($0)"))
    }
    let bases = outline(of: folder)?.folders ?? []
    let isOne = ["prod", "production"].contains { name in
      let twin = folder.dropLast("test".count) + name
      return names.count { tree.has("\(twin)/\($0)") } * 2 > names.count
        || outline(of: String(twin))?.folders.contains(where: bases.contains) == true
    }
    testEnvironments[folder] = isOne
    return isOne
  }

  /// Whether it is a test for Kyverno or Chainsaw in a folder for tests or policies. Elsewhere, it may
  /// check the real manifests.
  private func isTestOfPolicies(_ file: SourceFile) -> Bool {
    let words: [Substring]
    switch file.path.lastPiece("/") {
    case "kyverno-test.yaml": words = ["test", "tests", "policy", "policies", "kyverno"]
    case "chainsaw-test.yaml": words = ["test", "tests"]
    default: return false
    }
    return tree.folders(of: file).contains {
      $0.pieces(atAnyOf: "-_.").contains(where: words.contains)
    }
  }

  /// Whether the test names the file beside it, unless that has the policy under test.
  private func isFixture(_ file: SourceFile, of test: SourceFile) -> Bool {
    let name = file.path.lastPiece("/")
    return [" ", " ./", "[", "\"", "'"].contains {
      test.bytes.firstRange(of: Array("\($0)\(name)".utf8)) != nil
    }
      && !["kyverno.io/", "admissionregistration.k8s.io/"].contains(where: file.bytes.holds)
  }

  /// Folders such as `dev` with plain manifests and the configuration of a kind cluster, unless nothing
  /// else runs. One beside a folder `prod` is an environment.
  private func foldersOfKind(among files: [(path: String, file: SourceFile)]) -> Set<String> {
    let configurations = files.filter {
      SetAside.configuresKind($0.file) && !tree.folders(of: $0.file).isEmpty
    }
    let folders = Set(configurations.map { TreePath.parent($0.path) }).filter { folder in
      tree.kustomization(in: folder) == nil
        && !["/prod", "/production"].contains { tree.hasFolder(TreePath.parent(folder) + $0) }
    }
    let hasOthers =
      !folders.isEmpty
      && files.contains { path, file in
        !folders.contains(TreePath.parent(path)) && Manifests.mayRun(file)
          && SetAside.folder(of: file, named: found.named) == nil && !SetAside.isForTests(file)
      }
    return hasOthers ? folders : []
  }

  /// Whether the examples are called just that, and nothing in the input tells of production. `recipes`,
  /// `samples` and `demo` are also names of applications.
  private func isTemplate(_ examples: [SourceFile], beside others: [SourceFile]) -> Bool {
    var parents: Set<Substring> = []
    for file in examples where Manifests.mayRun(file) {
      let folders = tree.folders(of: file)
      let isCalledSo = folders.contains {
        ["example", "examples", "example-manifests"].contains($0)
      }
      if !isCalledSo { return false }
      guard let index = folders.firstIndex(of: "example"), index > folders.startIndex else {
        continue
      }
      parents.insert(folders[index - 1])
    }
    // A cluster may be called `example`, unless people are told to copy it.
    for parent in parents.intersection(["clusters", "environments", "envs", "overlays"]) {
      let commands: [String] = ["r", "R", "a"].map { "cp -\($0) \(parent)/example" }
      if !commands.contains(where: instructions.mention) { return false }
    }
    for file in examples + others where Manifests.mayStand(in: file) {
      let path: String = tree.innerPart(of: file.path)
      if EnvironmentRank(path) == .production || file.names("prod", after: "namespace:")
        || file.bytes.holds("\n  uid: ")
      {
        return false
      }
    }
    return !others.contains { Manifests.mayStand(in: $0) && $0.names(kind: "Application") }
  }

  /// Whether a kustomization puts together many parts of the repository: even as an example, it says
  /// how they are installed.
  func joinsMany(_ folder: String) -> Bool {
    guard let outline = outline(of: folder) else { return false }
    return outline.folders.count { !$0.hasPrefix(folder + "/") } >= 5
  }
}
