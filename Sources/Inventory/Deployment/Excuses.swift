import Kustomize
import Text
import YAML

/// Why a kustomization can be right although what it needs is not in the repository.
struct Excuses {
  let tree: InputTree
  /// Nil where a controller builds, so that no script runs first.
  var instructions: Instructions?
  /// Whether people apply the kustomization, so that they can copy an example first.
  var isByHand = true

  /// Whether what kustomize refuses is no mistake of the repository.
  func accept(_ error: BuildError, in folder: String) -> Bool {
    if let file = error.missingFile, Self.isRemote(file) || isGenerated(file, in: folder) {
      return true
    }
    if isInAbsentSubmodule(error) || isOfHologit(error) { return true }
    if let plain = error.plainFolder, isGenerated("kustomization.yaml", in: plain) { return true }
    // A plugin of Argo CD writes the output of `helm template` there.
    if let file = error.missingFile,
      tree.hasFile(folder + "/Chart.yaml") || tree.hasFile(namer(of: error) + "/Chart.yaml"),
      ["all", "manifest", "manifests", "helm", "rendered"].contains(
        file.lastPiece("/").prefix(while: \.isLetter))
    {
      return true
    }
    return getsObjectsFromOutside(folder)
  }

  /// Whether hologit copies files from other repositories into the folder: it has a mapping at the same
  /// path below `.holo/branches/NAME`.
  private func isOfHologit(_ error: BuildError) -> Bool {
    guard error.missingFile != nil else { return false }
    let folder = namer(of: error)
    return TreePath.folders(above: folder).contains { top in
      let own = top == "/" ? "" : top
      return tree.folders(in: own + "/.holo/branches").contains {
        tree.hasFolder($0 + folder.dropFirst(own.count))
      }
    }
  }

  /// The folder of the file that has the error.
  private func namer(of error: BuildError) -> String {
    TreePath.parent(tree.path(of: error.place.outermost.file))
  }

  /// Whether what is missing is kept outside the repository on purpose: a file for a generator that git
  /// ignores, or one of a submodule.
  func isKeptOutside(_ error: BuildError) -> Bool {
    guard let file = error.missingFile else { return false }
    let namer = namer(of: error)
    // A file in YAML can also be a manifest.
    let isForGenerator =
      [".env", ".key", ".pem", ".crt", ".txt", ".properties"].contains(where: file.holds)
      || !file.hasSuffix(".yaml") && !file.hasSuffix(".yml")
        && error.place.file.bytes.holds("secretGenerator")
    return isForGenerator && isGenerated(file, in: namer) || isInAbsentSubmodule(error)
  }

  /// What is missing, if it `isKeptOutside`.
  func missing(for error: BuildError) -> DeploymentNotes.Missing {
    .init(
      kind: isInAbsentSubmodule(error) ? .repository : .uncommitted, name: error.missingFile ?? "",
      place: error.place)
  }

  /// Whether the missing file is in a submodule of Git that is not checked out.
  private func isInAbsentSubmodule(_ error: BuildError) -> Bool {
    let namer = namer(of: error)
    guard let name = error.missingFile, let path = TreePath.join(namer, name) else { return false }
    return tree.isInAbsentSubmodule(path)
  }

  /// Whether a script runs `kubectl apply -k` on the folder. That command has no flag
  /// to allow files outside the folder.
  private func isAppliedWithoutFlag(_ folder: String) -> Bool {
    let texts = instructions?.texts ?? []
    let own = folder.pieces("/")
    return texts.filter { !$0.path.hasSuffix(".md") && $0.bytes.holds(" -k ") }.contains { script in
      KubectlCommand.all(in: script, of: tree).filter { $0.isRun && $0.applies }
        .flatMap { $0.values(of: ["-k"]) }
        .contains { path in
          // A variable may choose the environment.
          let parts = path.pieces("/").filter { $0 != "." }
          return parts.count > 1 && parts.dropLast() == own.dropLast().suffix(parts.count - 1)
            && (parts.last == own.last || parts.last?.hasPrefix("$") == true)
        }
    }
  }

  static let olderVersions = "older versions of kustomize accept it"

  /// Why an error may stop no deployment; nil if no pipeline can avoid it by writing a file, replacing a
  /// variable or passing a flag.
  func doubt(about error: BuildError, in folder: String) -> String? {
    if hasTemplate(error) { return "a pipeline may create the file from its template" }
    if error.missingFile != nil, !isMistyped(error), !isForgotten(error) {
      return "a pipeline may add the file"
    }
    switch error.kind {
    case .outsideFolder:
      return error.missingFile != nil || isAppliedWithoutFlag(folder)
        ? nil : "it may be built with --load-restrictor LoadRestrictionsNone"
    case .emptyKustomization: return "it may be a placeholder"
    case .emptyPatch: return "kustomize 5.8.1 accepts it"
    case .plainPatchPath, .policyWithImages: return Self.olderVersions
    case .noObject, .repeatedObject, .joinedNamespaces, .unknownField, .unmatchedPatch, .cycle,
      .other:
      break
    }
    // Kubeflow and Open Data Hub build with a kustomize of their own, which sets the namespace first.
    if let field = error.field, field == "metadata.namespace" || field.hasPrefix("varReference."),
      instructions?.mention("kfctl") == true
    {
      return "kfctl may accept it"
    }
    if hasPlaceholder(error.message)
      || ["${", "{{", ": @@"].contains(where: error.place.file.bytes.holds)
    {
      return "a pipeline may fill in its variables first"
    }
    let folders = tree.kustomization(in: folder).map(tree.folders) ?? []
    let ranks = folders.map { EnvironmentRank(String($0)) }
    if ranks.contains(.production) { return nil }
    if ranks.contains(.development) { return "it is for development" }
    if lacksOverlays(folder) { return DeploymentNotes.unusedBase }
    return folders.contains("components") ? "it may be an option that nothing uses" : nil
  }

  /// Whether it is called `base` and has no overlay, although nearly all other bases have some. A
  /// controller that builds it shows that it is used.
  private func lacksOverlays(_ folder: String) -> Bool {
    guard TreePath.lastPart(folder) == "base", let instructions else { return false }
    let application = TreePath.parent(folder)
    let all = tree.folders(in: TreePath.parent(application)).filter { tree.hasFolder($0 + "/base") }
    let lone = all.filter { tree.folders(in: $0).count == 1 }
    return lone.contains(application) && lone.count * 10 <= all.count
      && !instructions.deploy(TreePath.lastPart(application) + "/base")
      && !instructions.mayDeployAnyBase
  }

  /// Whether there is a `web.yaml.tpl` for the missing `web.yaml`.
  private func hasTemplate(_ error: BuildError) -> Bool {
    let namer = namer(of: error)
    let list: String? = error.plainFolder.map { $0 + "/kustomization.yaml" }
    guard let path = list ?? error.missingFile.flatMap({ TreePath.join(namer, $0) }) else {
      return false
    }
    let start = TreePath.lastPart(path) + "."
    return tree.names(in: TreePath.parent(path)).contains {
      $0.hasPrefix(start) && InputKind.isTemplate($0)
    }
  }

  /// Whether the missing file or folder is there with a slightly different name, or on another level.
  private func isMistyped(_ error: BuildError) -> Bool {
    let namer = namer(of: error)
    guard let name = error.missingFile, instructions?.mention(name) != true,
      let path = TreePath.join(namer, name)
    else { return false }
    // Pipelines write the files of generators, and Secrets.
    let last = name.lastPiece("/")
    guard !last.holds("secret"),
      !last.holds(".") || last.isYAMLFile
    else { return false }
    let plain = name.pieces("/").drop { $0 == ".." || $0 == "." }.joined(separator: "/")
    if name.hasPrefix("../"),
      TreePath.folders(above: namer).prefix(4).contains(where: {
        tree.kustomization(in: "\($0)/\(plain)") != nil
      })
    {
      return true
    }
    // The first part of the path that is not there.
    guard let lost = ([path] + TreePath.folders(above: path)).last(where: { !tree.has($0) }) else {
      return false
    }
    let wanted = TreePath.lastPart(lost).lowercased()
    if TreePath.parent(path) == namer, wasRenamed(wanted, in: namer, error.place.outermost.file) {
      return true
    }
    return similarName(to: lost) != nil
  }

  /// Whether the missing file is a manifest that people write by hand, beside others, and neither a
  /// template nor a script has its name. Pipelines write `release.yaml`, settings and whole folders.
  private func isForgotten(_ error: BuildError) -> Bool {
    guard let instructions, let name: String = error.missingFile, name.isYAMLFile, !name.holds("/"),
      !name.holds("secret"), !name.holds("patch")
    else { return false }
    let stem = String(name.prefix { $0 != "." })
    let words: [Substring] = stem.pieces { !$0.isLetter }
    let namer = namer(of: error)
    let others: [String] = tree.names(in: namer).filter { !$0.hasPrefix("kustomization.") }
    guard Self.everydayKinds.contains(words.last ?? ""), others.contains(where: { $0.isYAMLFile }),
      !others.contains(where: { $0.hasPrefix(stem) || $0.holds("template") })
    else { return false }
    return !instructions.mayMention(name)
  }

  private static let everydayKinds: Set<Substring> = [
    "cronjob", "deployment", "hpa", "httproute", "ingress", "namespace", "networkpolicy", "pdb",
    "pvc", "rbac", "backup", "certificate", "daemonset", "issuer", "podmonitor", "rolebinding",
    "service", "serviceaccount", "servicemonitor", "statefulset", "worker", "frontend", "backend",
    "database", "postgres", "redis",
  ]

  /// The name that was probably meant for a missing file.
  func suggestion(for error: BuildError) -> String? {
    let namer = namer(of: error)
    guard isMistyped(error), let path = error.missingFile.flatMap({ TreePath.join(namer, $0) })
    else { return nil }
    // `pv.yaml` is not meant by `pvc.yaml` if it is listed too.
    guard let name = similarName(to: path), !name.hasPrefix("kustomization."),
      name != TreePath.lastPart(namer),
      error.place.outermost.file.bytes.firstRange(of: Array(name.utf8)) == nil
    else { return nil }
    return name
  }

  private func similarName(to path: String) -> String? {
    let wanted = TreePath.lastPart(path).lowercased()
    return tree.names(in: TreePath.parent(path)).sorted().first { other in
      let other = other.lowercased()
      return other == wanted + ".yaml"
        || other.filter(\.isNumber) == wanted.filter(\.isNumber)
          && editDistance(Array(other.utf8), Array(wanted.utf8)) < 2
    }
  }

  /// Whether the folder has a manifest that its kustomization does not name, and that is neither a template
  /// for the missing one nor the file of a tool.
  private func wasRenamed(_ wanted: String, in folder: String, _ list: SourceFile) -> Bool {
    guard wanted.holds(".") else { return false }
    let stem = String(wanted.prefix { $0 != "." })
    let otherFiles: [StaticString] = [
      "kustomiz", "example", "sample", "template", "tmpl", "tpl", "values", "secret", "helmfile",
      "chart", "skaffold", "compose", "taskfile",
    ]
    return tree.names(in: folder).contains { other in
      other.isYAMLFile && !other.hasPrefix(".")
        && !other.lowercased().hasPrefix(stem + ".")
        && !otherFiles.contains(where: other.lowercased().holds)
        && list.bytes.firstRange(of: Array(other.utf8)) == nil
    }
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

  /// Whether a script makes a file that the kustomization names: one writes it, git ignores it, or
  /// there is an example to copy.
  private func isGenerated(_ name: String, in folder: String) -> Bool {
    guard let path = TreePath.join(folder, name) else { return false }
    let ending = path.pieces("/").suffix(2).joined(separator: "/")
    let hasForm = isByHand && [".example", ".sample"].contains { tree.hasFile(path + $0) }
    return hasForm || instructions?.write(ending) == true || isIgnored(path, isFolder: false)
      || TreePath.folders(above: path).prefix(max(0, name.pieces("/").count { $0 != "." } - 1))
        .contains {
          $0 != "/" && isIgnored($0, isFolder: true)
        }
  }

  private func isIgnored(_ path: String, isFolder: Bool) -> Bool {
    for above in TreePath.folders(above: path) {
      let prefix = above == "/" ? "/" : above + "/"
      if case .file(let file)? = tree.item(at: prefix + ".gitignore"),
        let ignores = IgnoreFile(file.bytes)
          .ignores(Array(path.utf8.dropFirst(prefix.utf8.count))[...], isFolder: isFolder)
      {
        return ignores
      }
    }
    return false
  }
}
