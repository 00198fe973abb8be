import Kubernetes
import Kustomize
import Text
import YAML

// What becomes of the files that no build has taken.
extension Deployment {
  /// Whether a file can stand for a kustomization: it lies in its folder or in one above, or has a
  /// whole application in it. `prod/web.yaml` is no variant of `staging/`.
  private func isAllInOne(_ objects: [Object], _ path: String, _ built: Set<String>) -> Bool {
    let folder = TreePath.parent(path)
    return objects.count > 4 || folder.isEmpty || built.contains(folder)
      || built.contains { $0.hasPrefix(folder + "/") }
  }

  /// Whether a file that no GitOps object takes is a backup, is switched off by its ending or by a comment,
  /// or is unreadable and not listed in the kustomization of its folder or of the one above.
  private func isLeftOver(_ file: SourceFile, _ path: String, _ built: Set<String>) -> Bool {
    guard file.bytes.holds("apiVersion:"), file.bytes.holds("\nmetadata:"),
      !tree.used.contains(path),
      HostPath.host(of: file.path) == nil, !file.path.holds("etc/kubernetes/")
    else { return false }
    let folder = TreePath.parent(path)
    let (name, above) = (path.lastPiece("/"), TreePath.parent(folder))
    let isBackup =
      ["backup", "backups"].contains(folder.lastPiece("/"))
      || name.pieces(atAnyOf: "-_.").dropLast().last == "backup"
    if isBackup, file.bytes.holds(" uid: ") { return true }
    // The templates of a chart are deployed without a list.
    let isBelowList =
      built.contains(folder) || built.contains(above) && !tree.hasFile(above + "/Chart.yaml")
    return name.holds(".yaml.") && found.memory.kind(of: file) == .documents
      && !file.bytes.holds(" uid: ")
      || isBelowList && Manifests.mayStand(in: file)
        && !Stream(reading: file).errors.isEmpty
  }

  /// Whether a kustomization names a file, if only in a comment, or a generator such as KSOPS does.
  func isNamed(_ path: String, below folder: String) -> Bool {
    var names = [TreePath.lastPart(path)]
    // A script decrypts `secrets.enc.yaml` to the `secrets.yaml` that is listed.
    let clear = TreePath.lastPart(path).replacing(".enc.", with: ".")
    if !tree.hasFile(TreePath.parent(path) + "/" + clear) { names.append(clear) }
    let lists = [tree.kustomization(in: folder)].compactMap(\.self)
    return (lists + decrypters).contains { list in
      names.contains(where: list.names(file:))
    }
  }

  /// Whether the kustomization beside a file has its entry in a comment.
  private func isCommentedOut(_ path: String) -> Bool {
    let name = TreePath.lastPart(path)
    guard let list = tree.kustomization(in: TreePath.parent(path))?.bytes,
      list.firstRange(of: Array(name.utf8)) != nil
    else { return false }
    return String(decoding: list, as: UTF8.self).pieces("\n").contains { line in
      let comment = line.drop { $0 != "#" }.pieces(atAnyOf: " \r").joined(separator: " ") + " "
      return ["- ", "- ./", "path: "].contains { comment.contains($0 + name + " ") }
    }
  }

  /// The paths of the workloads that kustomizations of the kind Component bring, if no build takes these.
  func workloads(ofComponentsAmong folders: [String], besides built: Set<String>) -> Set<String> {
    let taken = Set(built.map { tree.origin(of: $0) })
    var paths: Set<String> = []
    for folder in folders where !taken.contains(folder) {
      guard let list = tree.kustomization(in: folder), list.names(kind: "Component") else {
        continue
      }
      paths.formUnion(
        listed("resources", in: list, from: folder).filter { $0.hasPrefix(folder + "/") })
    }
    if paths.isEmpty { return [] }
    let files = found.files.filter { paths.contains(tree.path(of: $0)) && Manifests.mayRun($0) }
    return Set(files.map { tree.path(of: $0) })
  }

  /// The paths in a list at the top of a file.
  func listed(_ key: String, in file: SourceFile, from folder: String) -> [String] {
    let items: [Node] = Stream(reading: file).documents.flatMap { $0[key].items }
    return items.compactMap(\.text).compactMap { TreePath.join(folder, $0) }
  }

  /// The folder whose kustomization would list a file: its own, or the one above if that lists other
  /// files of the folder.
  private func lister(of path: String, among built: Set<String>) -> String? {
    let folder = TreePath.parent(path)
    if tree.kustomization(in: folder) != nil { return built.contains(folder) ? folder : nil }
    guard
      let above = TreePath.folders(above: folder).prefix(3).first(where: {
        tree.kustomization(in: $0) != nil
      }),
      built.contains(above), let list = tree.kustomization(in: above)
    else { return nil }
    return list.lists(filesOf: folder.dropFirst(above.count + 1)) ? above : nil
  }

  /// Whether a controller needs the object before it can deploy anything, so that people apply it.
  private static func isOfBootstrap(_ object: Object) -> Bool {
    object.group == "source.toolkit.fluxcd.io"
      || object.group == "argoproj.io" && object.kind == "AppProject"
  }

  /// `AppProject/shop` for each project that is deployed, also as a plain file.
  static func projects(inFilesOf roots: [BuiltRoot]) -> [String] {
    var seen: Set<String> = []
    var names: [String] = []
    for file in roots.flatMap(\.root.files)
    where file.origins == nil && seen.insert(file.path).inserted && file.names(kind: "AppProject") {
      for node in Stream(reading: file).documents where node["kind"]?.text == "AppProject" {
        let name: String = node["metadata"]["name"]?.text ?? ""
        names.append("AppProject/" + name)
      }
    }
    return names
  }

  /// Whether a file has only projects of Argo CD that nothing deploys: people apply them first. Not so
  /// where a kustomization has it in a comment, or should list it.
  private func isOfProjects(
    _ objects: [Object], _ path: String, _ built: Set<String>, _ known: Set<String>
  ) -> Bool {
    guard
      objects.allSatisfy({ $0.kind == "AppProject" && !known.contains("AppProject/" + $0.name) })
    else { return false }
    if isCommentedOut(path) { return false }
    return lister(of: path, among: built) == nil || instructions.mention(TreePath.lastPart(path))
  }

  /// Whether a command applies the file, and not one of its name in another folder.
  func isApplied(_ path: String) -> Bool {
    let name = TreePath.lastPart(path)
    let starts: [String] = [" ", "./", "}/", "\(TreePath.parent(path).lastPiece("/"))/"]
    return starts.contains { instructions.apply("\($0)\(name)") }
  }

  /// Whether a file has only objects that no build has. People fill in Secrets before they apply them.
  func addsObjects(_ file: SourceFile, to known: Set<String>, withSecrets: Bool) -> Bool {
    let objects = Manifests.onlyObjects(in: file)
    if objects.isEmpty || !withSecrets && objects.contains(where: { $0.kind == "Secret" }) {
      return false
    }
    // Several tools may each create the namespace.
    let others = objects.filter { $0.kind != "Namespace" }
    return (others.isEmpty ? objects : others).allSatisfy {
      !known.contains("\($0.kind)/\($0.name)")
    }
  }

  /// Whether a file beside a kustomization changes objects that are built, and nothing names it.
  private func isForgottenPatch(
    _ file: SourceFile, _ path: String, _ objects: [Object], _ built: Set<String>,
    _ known: Set<String>
  ) -> Bool {
    let own = TreePath.parent(path)
    let isInPatches = own.hasSuffix("/patches") && !built.contains(own)
    let folder = isInPatches ? TreePath.parent(own) : own
    let list = isInPatches ? tree.kustomization(in: folder) : nil
    let suffix = list.flatMap { Stream(reading: $0).documents.first["nameSuffix"]?.text } ?? ""
    return built.contains(folder) && !isNamed(path, below: folder)
      && objects.allSatisfy { object in
        let name = "\(object.kind)/\(object.name)"
        // A workload whose pods have no labels or no image cannot be applied alone.
        let pod = object.template
        if isInPatches { return pod?.labels.isEmpty == true && known.contains(name + suffix) }
        if let first = pod?.containers.first, first.image == nil { return known.contains(name) }
        return known.contains(name) && Fragment.isOne(object, of: file, named: found.named)
      } && !(isInPatches ? isApplied(path) : instructions.mention(TreePath.lastPart(path)))
  }

  /// Decides on a file that no build has taken.
  func sort(
    _ file: SourceFile, _ path: String, _ built: Set<String>, _ hasGitOps: Bool,
    _ known: Set<String>, _ plain: inout [SourceFile]
  ) {
    if isCommentedOutAbove(path) {
      if !path.holds("/patches/"), Manifests.mayStand(in: file) {
        notes.undeployed.append(file.path)
      }
      return
    }
    let objects = Manifests.onlyObjects(in: file)
    // The configuration of a component and a Kustomization of Flux are not among these objects.
    let isUnusedConfiguration =
      objects.isEmpty && !judgesAll
      && (file.bytes.holds(".config.k8s.io/") || GitOpsObject.mayStand(in: file))
      && !tree.used.contains(path)
      && isCommentedOut(path) && !instructions.mention(TreePath.lastPart(path))
    if isUnusedConfiguration
      || hasGitOps && (isLeftOver(file, path, built) || isUnlistedSync(file, path, built))
    {
      return notes.undeployed.append(file.path)
    }
    guard let object = objects.first else { return plain.append(file) }
    if isObserved(object, in: file) {
      return hasGitOps && isRecord(file, of: objects)
        ? notes.undeployed.append(file.path) : plain.append(file)
    }
    if isForgottenPatch(file, path, objects, built, known) {
      return notes.unlisted.append(
        .init(
          file.path, "is a patch that its kustomization does not list, so it changes nothing",
          at: object.node.location,
          fix: "If the change is still wanted, list the file in patches. Otherwise, delete it."))
    }
    if objects.allSatisfy(Fragment.onlyMarksPods) { return notes.undeployed.append(file.path) }
    // What is there for those who do not use kustomize, or in the place of a part of it.
    let workloads = objects.filter { $0.template != nil }
    let telling = workloads.isEmpty ? objects : workloads
    if telling.count > 1 || !workloads.isEmpty,
      isAllInOne(objects, path, built), !isCommentedOut(path),
      hasGitOps || !EnvironmentFiles.areForDevelopment(built, below: TreePath.parent(path)),
      telling.allSatisfy({ known.contains("\($0.kind)/\($0.name)") })
    {
      // The same names do not prove the same content.
      return judgesAll ? plain.append(file) : notes.variants.append(file.path)
    }
    if hasGitOps, isOfProjects(objects, path, built, known) { return plain.append(file) }
    if !hasGitOps, !judgesAll, isSpareCopy(path, built) {
      return notes.undeployed.append(file.path)
    }
    guard hasGitOps || built.contains(TreePath.parent(path)) else { return plain.append(file) }
    if !hasGitOps, kustomizesOnlyWorkloads, !isCommentedOut(path) { return plain.append(file) }
    if object.kind == "ArtifactGenerator"
      || objects.allSatisfy({ $0.annotations["config.kubernetes.io/local-config"] == "true" })
      || object.group == "kind.x-k8s.io"
    {
      return
    }
    // A chart may be published, and installed from its repository.
    let isOfChart =
      path.holds("/templates/")
      && tree.hasFile(TreePath.parent(TreePath.parent(path)) + "/Chart.yaml")
    if hasGitOps, !isOfChart, !objects.allSatisfy(Self.isOfBootstrap) {
      notes.undeployed.append(file.path)
    }
    if objects.contains(where: { Fragment.isOne($0, of: file, named: found.named) }) { return }
    guard let folder = lister(of: path, among: built), !isNamed(path, below: folder) else {
      if hasGitOps || workloads.isEmpty { return }
      return judgesAll || isApplied(path) ? plain.append(file) : notes.undeployed.append(file.path)
    }
    if objects.allSatisfy(SetAside.isForm)
      || path.hasSuffix(".template.yaml") && objects.allSatisfy({ $0.kind == "Secret" })
    {
      if !hasGitOps { notes.setAside["sample", default: 0] += 1 }
      return
    }
    // kubebuilder writes these for users who want them.
    if ["_viewer_role.yaml", "_editor_role.yaml", "_admin_role.yaml"].contains(
      where: path.hasSuffix)
    {
      return
    }
    let isMentioned = instructions.mention(file, in: tree)
    // Texts name encrypted files to say how they are edited.
    if isMentioned, !hasGitOps && object.node["sops"] == nil || isApplied(path) {
      if hasGitOps { return }
      // People apply it themselves.
      return !judgesAll && instructions.onlyOffer(TreePath.lastPart(path))
        ? notes.undeployed.append(file.path) : plain.append(file)
    }
    // Secrets are kept out of GitOps on purpose, unless they are encrypted for it.
    let wanted = objects.filter { $0.kind != "Secret" || $0.node["sops"] != nil }
    let names = wanted.map { "\($0.kind)/\($0.name)" }
    let ofBuild = namespaces(ofUnlisted: object.file, below: folder)
    let areBuilt: Bool =
      names.allSatisfy(known.contains)
      && !objects.contains { isForOtherNamespace($0, builtInto: ofBuild) }
    if hasGitOps, areBuilt { return }
    for one in wanted {
      let possible = PossibleNamespaces(ofBuild: ofBuild, own: one.namespace)
      let made: [String] = MadeSettings.secrets(of: one).map { "Secret/\($0)" }
      for name in ["\(one.kind)/\(one.name)"] + made {
        notes.unlistedObjects.add(name, in: possible, path: file.path.shownPath)
      }
    }
    let name = TreePath.lastPart(path)
    if isMentioned || name.hasPrefix("_") || instructions.haveProgram(using: name) { return }
    // Listing it would overwrite data with a backup.
    if objects.allSatisfy({ $0.kind.hasSuffix("Restore") }) { return }
    // Its first comment says why it is not listed.
    let head = String(
      decoding: file.bytes.prefix(min(500, object.node.location.offset)), as: UTF8.self
    ).lowercased()
    if head.holds("kustomization"),
      ["intentionally", "deliberately", "on purpose"].contains(where: head.holds)
    {
      return
    }
    let message = "is not listed in its kustomization, so kustomize leaves it out"
    let fix = """
      If the file is a template, add .example to its name. Do not list it before you have checked \
      its values: it would overwrite the Secret in the cluster.
      """
    let fixForTwins = """
      Objects of the same kinds and names are already deployed. If this is another version of them, \
      delete it or move it to a folder such as examples. List it only if it is for another namespace.
      """
    var note = DeploymentNotes.Note(
      file.path, message, at: object.node.location,
      fix: names.isEmpty ? fix : areBuilt ? fixForTwins : nil)
    if !hasGitOps, isAppliedFileByFile(folder) {
      note.doubt = "the files of this folder are applied one by one"
    }
    notes.unlisted.append(note)
    if judgesAll, !areBuilt { plain.append(file) }
    if !judgesAll, !hasGitOps { notes.undeployed.append(file.path) }
  }
}
