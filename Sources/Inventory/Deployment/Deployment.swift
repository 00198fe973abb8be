import Kubernetes
import Kustomize
import Text
import YAML

/// Finds out what of the inputs runs: kustomizations are built, and what nothing deploys is left out.
final class Deployment {
  let found: FoundInputs
  let judgesAll: Bool
  let tree: InputTree
  let builder: Builder
  /// Goes on where kustomize stops. It is made late, because Flux changes the settings of `builder`.
  lazy var rescuer = builder.passingOverMistakes
  private lazy var unrestricted = builder.passingOverRestrictions
  let instructions: Instructions
  /// The kustomizations that scripts and instructions apply.
  let applied: Set<String>
  /// The generators of KSOPS.
  let decrypters: [SourceFile]
  var notes = DeploymentNotes()
  private(set) var builtNamespaces = BuiltNamespaces()
  /// The kustomizations that could not be built.
  private var unbuilt: [String] = []
  /// The files that by convention do not run, with the name of the folder that says so.
  var setAside: [(path: String, folder: String)] = []
  /// The answers of `isAppliedFileByFile`.
  var appliedFileByFile: [String: Bool] = [:]
  /// Whether each folder `test` is an environment.
  var testEnvironments: [String: Bool] = [:]
  /// The files and folders that scripts apply without kustomize.
  lazy var scriptedFiles: Set<String> = instructions.appliedFiles(in: tree)
  lazy var kustomizesOnlyWorkloads = listOnlyWorkloads()

  static func clusters(in found: FoundInputs, judgesAll: Bool) -> [ClusterInputs] {
    var found = FleetOverlays.applied(to: found)
    found.deployment.showsOnlyExamples = SetAside.isOfExamples(found.named)
    found.deployment.absentSubmodules = absentSubmodules(in: found)
    found.allFiles = found.files
    found.speaksOfOneNode = NodeRemarks.sayOneNode(found.files)
    let releases = ReleaseFolders(found.files, named: found.named)
    let isPlain =
      releases.isEmpty && ClusterFolders.stockInventories(in: found).isEmpty
      && !found.files.contains { file in
        isKustomization(file) || SetAside.folder(of: file, named: found.named) != nil
          || GitOpsObject.mayStand(in: file) || SetAside.isExpected(file.path)
          || SetAside.configuresKind(file) || file.path.holds("/archive/")
          || SetAside.isInOldCopy(file.path) || found.files.count > 1 && SetAside.isTestPod(file)
          || file.path.hasSuffix("-test.yaml") && file.names(kind: "Test")
      }
    if isPlain { Pipelines(found, Instructions(found.files)).record(in: &found.deployment) }
    var clusters = [ClusterInputs(name: nil, isDecisive: true, found: found)]
    if !isPlain {
      let deployment = Deployment(found, judgesAll: judgesAll)
      clusters = deployment.clusters()
    }
    guard clusters.count == 1, let only = clusters.first else { return clusters }
    let folders = ClusterFolders.split(only)
    if folders.count > 1 { return folders }
    let environments = EnvironmentFolders.split(only)
    if environments.count > 1 { return environments }
    let suffixed = SuffixedFolders.split(only)
    if suffixed.count > 1 { return suffixed }
    let guessed = ClusterFolders.splitByWorkloads(only)
    if guessed.count > 1 { return guessed }
    if judgesAll { return ClusterFolders.splitByDistribution(only) }
    let named = EnvironmentFiles.split(only)
    if named.count > 1 { return named }
    let rivals = ClusterFolders.splitByRivals(only)
    return rivals.count > 1 ? rivals : ClusterFolders.splitByDistribution(only)
  }

  private init(_ found: FoundInputs, judgesAll: Bool) {
    self.found = found
    self.judgesAll = judgesAll
    tree = InputTree(found.files, named: found.named, outside: found.repository)
    builder = Builder(tree)
    // Scripts and Argo CD's settings say so: `kustomize build --load-restrictor LoadRestrictionsNone`.
    builder.allowsOutsideFiles = found.files.contains { file in
      // Before kustomize 4, the option was `--load_restrictor none`.
      file.bytes.holds("LoadRestrictionsNone")
        || file.path.hasSuffix(".flux.yaml") && file.bytes.holds("load_restrictor")
    }
    instructions = Instructions(
      found.files, isWholeRepository: tree.isWholeRepository && found.excluded == 0)
    applied = instructions.appliedFolders(in: tree)
      .union(InstalledFiles.folders(ofTerraformIn: found.files, tree))
    decrypters = found.files.filter { $0.names(kind: "ksops") || $0.names(kind: "Ksops") }
    notes.showsOnlyExamples = found.deployment.showsOnlyExamples
    notes.flux = FluxIndex(isPartial: !tree.isWholeRepository)
  }

  private func clusters() -> [ClusterInputs] {
    var files: [(path: String, file: SourceFile)] = found.files.map { (tree.path(of: $0), $0) }
    if !judgesAll { files = withoutSetAside(files) }
    let folders = files.filter { Self.isKustomization($0.file) }.map {
      TreePath.parent($0.path)
    }
    let overlays = overlays(folders)
    var roots: [BuiltRoot] = []
    var deployed: Set<String>?
    var presumed: Set<String> = []
    if !judgesAll, GitOpsObject.mayDecide(among: files.map(\.file)) {
      let gitOps = GitOps(tree, found, builder) { [tree, applied, instructions] in
        applied.union(instructions.appliedFiles(in: tree).map(TreePath.parent))
      }
      let loose = files.filter { !Self.isKustomization($0.file) }
      if let found = gitOps.roots(overlays: overlays, files: loose) {
        roots = found
        deployed = gitOps.taken
        presumed = gitOps.pathsOfUnseenSyncs(among: loose)
        let (isOfExamples, isTemplate) = (notes.showsOnlyExamples, notes.isTemplate)
        notes = gitOps.notes
        notes.showsOnlyExamples = isOfExamples
        notes.isTemplate = isTemplate
        notes.isGitOps = true
        let unchanged = gitOps.unchangedFolders.intersection(found.flatMap(\.folders))
        roots += appliedByHand(among: overlays).filter { !onlyLists(unchanged, $0) }
      } else {
        notes.missing += gitOps.notes.missing.filter { $0.kind == .repository }
        notes.undeployable = gitOps.notes.undeployable
        notes.flux = gitOps.notes.flux
      }
    }
    if deployed == nil {
      let unused: Set<String> = judgesAll ? [] : unusedOverlays(overlays, among: folders)
      leaveOut(unused, from: &files, besides: overlays)
      let all = overlays.filter { !unused.contains($0) }.flatMap { buildWholeOrParts($0) }
      roots = withoutBundles(judgesAll ? all : withoutTests(all))
    }
    let built = Set(roots.flatMap { $0.folders })
    var known = Set(roots.flatMap { $0.root.objects.map { "\($0.kind)/\($0.name)" } })
    known.formUnion(Self.projects(inFilesOf: roots))
    for each in roots { builtNamespaces.add(each.root) }
    noteUnlistedFolders(overlays, built)
    let options = unbuilt.isEmpty ? [] : components(among: folders, unusedBy: unbuilt)
    let environments = Environments(
      Root.shortened(roots.map(\.root), in: tree), areClusters: deployed != nil
    )
    .withoutEmptyClusters()
    let judged = Set(environments.clusters.flatMap(\.roots).compactMap(\.clusterFolder))
    let optional = workloads(ofComponentsAmong: folders, besides: built)
    let byHand: Set<String> =
      deployed == nil
      ? [] : scriptedFiles.union(instructions.filesOfReadmes(in: tree))
    var installed: Set<String> = []
    if let deployed { installed = InstalledFiles.paths(in: files, tree, beside: deployed) }
    var plain: [SourceFile] = []
    for (path, file) in files {
      // A key is leaked whether or not a generator reads it.
      if ToolKey(in: file) != nil {
        plain.append(file)
        continue
      }
      if Self.isKustomization(file), built.contains(TreePath.parent(path)) { continue }
      if tree.used.contains(path), !isOfRefused(path, besides: built, options) {
        guard optional.contains(path), deployed?.contains(path) != true else { continue }
        if judgesAll { plain.append(file) } else { notes.undeployed.append(file.path) }
        continue
      }
      if deployed?.contains(path) == true { continue }
      if !judgesAll, isUnlisted(file, at: path, by: unbuilt) {
        notes.undeployed.append(file.path)
        continue
      }
      let isInstalled = installed.contains(path)
      let isApplied = isInstalled || byHand.contains(path)
      if roots.isEmpty || isApplied && addsObjects(file, to: known, withSecrets: isInstalled) {
        plain.append(file)
      } else {
        // The files of a cluster that is not judged must not go to the others.
        let isPresumed =
          presumed.contains(path)
          && (Root(title: tree.ownPart(of: file.path)).clusterFolder.map { judged.contains($0) }
            ?? true)
        sort(file, path, built, deployed != nil && !isPresumed, known, &plain)
      }
    }
    let decrypted = decryptedFiles(in: built)
    notes.undeployed.removeAll { decrypted.contains($0) }
    let above = TreePath.parent(built.first ?? "/")
    if !judgesAll, !roots.isEmpty, deployed == nil,
      !EnvironmentFiles.areForDevelopment(built, below: above)
    {
      let (kept, variants) = RenderedFolders.split(plain, known: known)
      plain = kept
      notes.variants += variants.map(\.path)
    }
    notes.straySecrets = straySecrets(
      besides: plain + environments.clusters.flatMap(\.roots).flatMap(\.files))
    // Whatever its name, what something deploys is not left out.
    for (path, folder) in setAside
    where !tree.used.contains(path) && deployed?.contains(path) != true
      && !(ManifestSigns.isKustomization(path) && built.contains(TreePath.parent(path)))
    {
      notes.setAside[folder, default: 0] += 1
      if notes.firstSetAside == nil, case .file(let file)? = tree.item(at: path),
        !tree.innerPart(of: file.path).hasPrefix(folder + "/")
      {
        notes.firstSetAside = file.path
      }
    }
    // A controller deploys what is committed.
    if deployed == nil {
      Pipelines(found, instructions).record(in: &notes)
      notes.installsByScript = instructions.installsDefinitions
      notes.copiesOfProduction = copiesOfProduction(among: plain, roots.map(\.root))
    } else {
      notes.replacedImages = Pipelines.imagesOfUpdater(in: found)
    }
    notes.overlaysOfFleet = found.deployment.overlaysOfFleet
    notes.variants += environments.variants + notes.overlaysOfFleet
    // The report names the first.
    let ranks = notes.forgotten.map { EnvironmentRank(tree.ownPart(of: $0)) }
    if let index = ranks.firstIndex(of: .production) { notes.forgotten.swapAt(0, index) }
    noteKindsSetAside()
    noteJudgedVariant(among: roots.map(\.root), environments)
    noteFoldersOfPlugins()
    let loose = LooseFiles(plain, for: environments.clusters, in: tree)
    return inputs(of: environments, loose, built: roots)
  }

  /// A kustomization that is judged, with the folders that it builds on.
  struct BuiltRoot {
    var root: Root
    var folders: Set<String>
  }

  /// What an overlay brings. Where it cannot be built, that is all but its mistakes, or else the folders
  /// that it names, each alone.
  private func buildWholeOrParts(_ folder: String) -> [BuiltRoot] {
    let certain = notes.refused.count { $0.doubt == nil }
    if let root = build(folder) {
      if folder.lastPiece("/").isCalledProduction {
        notes.finalOverlays.formUnion(root.root.files.map(\.path))
      }
      return [root]
    }
    let isCertain = notes.refused.count { $0.doubt == nil } > certain
    let parts = (outline(of: folder)?.folders ?? []).filter {
      outline(of: $0)?.isComponent == false
    }
    // Without the patches of the overlay, its bases lack replicas and volumes that it gives them.
    guard let build = try? unrestricted.build(folder),
      build.hasAllObjects || !parts.isEmpty && parts.allSatisfy(build.folders.contains)
    else { return buildAlone(parts, isMistakeKnown: isCertain) }
    if !build.hasAllObjects {
      // A base may have a mistake that the first one hides.
      let before = notes
      _ = buildAlone(parts, isMistakeKnown: isCertain)
      let refused = notes.refused
      notes = before
      notes.refused = refused
    }
    return [root(of: folder, build)].compactMap(\.self)
  }

  private func buildAlone(_ parts: [String], isMistakeKnown: Bool) -> [BuiltRoot] {
    parts.compactMap { part in
      let before = notes
      let root = build(part)
      // One mistake is enough, unless a pipeline may avoid it.
      let hasOwn =
        notes.refused.count { $0.doubt == nil } > before.refused.count { $0.doubt == nil }
      if root == nil, isMistakeKnown || !hasOwn { notes = before }
      return root
    }
  }

  func build(_ folder: String) -> BuiltRoot? {
    do throws(BuildError) {
      return root(of: folder, try builder.build(folder))
    } catch {
      // Older releases build it, and newer ones build the same once the mistakes are mended.
      if error.isOfNewerReleases, let build = try? rescuer.build(folder),
        build.mistakes.allSatisfy(\.isOfNewerReleases)
      {
        for mistake in build.mistakes {
          var note = DeploymentNotes.Note(mistake)
          note.doubt = Excuses.olderVersions
          note.isBuilt = true
          notes.refused.append(note)
        }
        return root(of: folder, build)
      }
      // Secrets that are kept out of the repository do not change the rest of the overlay.
      let excuses = Excuses(tree: tree, instructions: instructions)
      if excuses.isKeptOutside(error),
        let build = try? rescuer.build(folder),
        build.mistakes.allSatisfy(excuses.isKeptOutside)
      {
        notes.missing += build.mistakes.map(excuses.missing)
        return root(of: folder, build)
      }
      unbuilt.append(folder)
      if excuses.accept(error, in: folder) {
        notes.missing.append(.init(excused: error))
        if let hidden = certainMistake(behind: error, in: folder, excuses) {
          noteRefusal(hidden, of: folder, excuses)
        }
        return nil
      }
      noteRefusal(error, of: folder, excuses)
      return nil
    }
  }

  /// Whether a file was read for a kustomization that could not be built: it is judged as it stands.
  private func isOfRefused(_ path: String, besides built: Set<String>, _ options: Set<String>)
    -> Bool
  {
    !unbuilt.isEmpty
      && !TreePath.folders(above: path).contains {
        $0 != "/" && built.contains($0) || options.contains($0)
      }
  }
}
