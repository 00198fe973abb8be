import Text
import YAML

/// Builds kustomizations as `kustomize build` does.
///
/// What a folder yields is kept, so that a base costs each further overlay only what it changes.
public final class Builder {
  let tree: any FileTree
  /// Whether each object remembers what may have changed it.
  var notesChanges = false
  /// Whether the values of Secrets are hidden from replacements.
  var hidesSecrets = false
  /// Whether kustomizations may name files outside their folders, as Flux lets them.
  public var allowsOutsideFiles = false
  /// Whether a build goes on without what kustomize refuses, and notes it.
  private(set) var passesOverMistakes = false
  /// Which lists merge, for the folder that is being built.
  var schema = MergeSchema.builtIn
  /// The folders that are being built, the outermost first.
  private var path: [String] = []
  private var yields: [String: Result<Yield, BuildError>] = [:]
  private var documents: [String: Result<[Value], BuildError>] = [:]
  private var kustomizations: [String: Result<Kustomization, BuildError>] = [:]

  /// More objects than this are not built.
  private static let mostObjects = 200_000

  private var links: UInt32 = 1

  public init(_ tree: any FileTree) { self.tree = tree }

  /// One with the same settings that has built nothing yet.
  init(like other: Builder) {
    tree = other.tree
    allowsOutsideFiles = other.allowsOutsideFiles
    passesOverMistakes = other.passesOverMistakes
  }

  /// One for the same files that goes on without what kustomize refuses.
  public var passingOverMistakes: Builder {
    let builder = Builder(like: self)
    builder.passesOverMistakes = true
    return builder
  }

  /// The same that also reads files outside the folders, as Flux and `LoadRestrictionsNone` do. Without
  /// such a file, the build would have mistakes that nobody made.
  public var passingOverRestrictions: Builder {
    let builder = passingOverMistakes
    builder.allowsOutsideFiles = true
    return builder
  }

  /// The first of so many numbers that no scalar has yet.
  func newLinks(_ count: Int) -> UInt32 {
    defer { links &+= UInt32(truncatingIfNeeded: count) }
    return links
  }

  /// The file that describes a folder; nil when it has none.
  func kustomization(in folder: String, at place: Location?) throws(BuildError) -> Kustomization {
    if let known = kustomizations[folder] { return try known.get() }
    let result = Result { () throws(BuildError) in try load(folder, at: place) }
    // An error is about the place that names the folder.
    if place != nil || (try? result.get()) != nil { kustomizations[folder] = result }
    return try result.get()
  }

  /// Builds a folder without a kustomization as if one listed these files and folders in it.
  public func build(
    _ folder: String, listing paths: [String], finish: Finish?
  ) throws(BuildError) -> Build {
    var text = "resources:"
    for path in paths where TreePath.lies(path, in: folder) {
      let name = path.dropFirst(folder.count + 1)
      let quoted = name.pieces("'", keepingEmpty: true)
      text += "\n- '\(quoted.joined(separator: "''"))'"
    }
    let path = TreePath.join(folder, "kustomization.yaml") ?? folder
    kustomizations[folder] = .success(
      try Kustomization(SourceFile(path: path, text: text), path: path))
    return try build(folder, finish: finish)
  }

  private func load(_ folder: String, at place: Location?) throws(BuildError) -> Kustomization {
    var files: [(file: SourceFile, path: String)] = []
    for name in Kustomization.fileNames {
      if let path = TreePath.join(folder, name), case .file(let file) = tree.item(at: path) {
        files.append((file, path))
      }
    }
    guard let (file, path) = files.first else {
      let place = place ?? SourceFile(path: folder, bytes: []).location()
      var error = BuildError(
        "refers to the folder \(TreePath.lastPart(folder)), which has no kustomization.yaml",
        at: place)
      error.plainFolder = folder
      throw error
    }
    if files.count > 1 {
      throw BuildError("stands beside another kustomization file", at: files[1].file.location())
    }
    return try Kustomization(file, path: path)
  }

  /// What a folder yields, from memory where it was built before.
  func yield(of folder: String, at place: Location?) throws(BuildError) -> Yield {
    if let known = yields[folder], case .success(let yield) = known {
      // What it needs may not be on the way to it.
      if let other = yield.folders.first(where: { isOnTheWay($0) }) {
        throw cycle(other, at: place ?? SourceFile(path: folder, bytes: []).location())
      }
      return yield
    }
    if case .failure(let error) = yields[folder] { throw error }
    do {
      let yield = try target(folder, onto: Yield(), at: place)
      yields[folder] = .success(yield)
      return yield
    } catch {
      // A cycle depends on where one begins.
      if error.kind != .cycle { yields[folder] = .failure(error) }
      throw error
    }
  }

  /// Whether a folder is one of those that are being built, or holds one of them.
  private func isOnTheWay(_ folder: String) -> Bool {
    path.contains { TreePath.lies($0, in: folder) }
  }

  private func cycle(_ folder: String, at place: Location) -> BuildError {
    BuildError(
      "refers to \(folder.isEmpty ? "its own folder" : TreePath.lastPart(folder)), which creates a cycle",
      at: place, kind: .cycle)
  }

  /// Builds a folder, with what a GitOps object adds to it. Components work on what was
  /// gathered before them.
  func target(
    _ folder: String, onto yield: Yield, at place: Location?, with added: Layer.Addition = .init()
  ) throws(BuildError) -> Yield {
    if isOnTheWay(folder) {
      throw cycle(folder, at: place ?? SourceFile(path: folder, bytes: []).location())
    }
    let kustomization = try kustomization(in: folder, at: place)
    path.append(folder)
    defer { path.removeLast() }
    var layer = Layer(
      builder: self, folder: folder, kustomization: kustomization, added: added, yield: yield)
    layer.yield.folders.insert(folder)
    try layer.build()
    guard layer.yield.resources.count <= Self.mostObjects else {
      throw BuildError(
        "yields more than \(Self.mostObjects) objects", at: kustomization.fields.place)
    }
    return layer.yield
  }

  /// A file that a kustomization names; it has to lie in the folder or below.
  func file(_ name: PlacedText, in folder: String) throws(BuildError) -> SourceFile {
    guard !name.text.isEmpty else { throw BuildError("has an empty path", at: name.place) }
    // A folder may lie anywhere, so with `../bsae` the mistake is that there is none.
    func isMissingFolder(_ path: String) -> Bool {
      !TreePath.lastPart(path).holds(".") && tree.knows(path) && tree.item(at: path) == nil
    }
    guard let path = TreePath.join(folder, name.text), !name.text.hasPrefix("/"),
      allowsOutsideFiles || TreePath.lies(path, in: folder) || isMissingFolder(path)
    else {
      let isMissing =
        TreePath.join(folder, name.text).map { tree.knows($0) && tree.item(at: $0) == nil } == true
      let fault = isMissing ? "does not exist" : "is outside its folder"
      throw BuildError(
        "refers to \(name.text), which \(fault); kustomize reads only files in or below the kustomization's folder",
        at: name.place, kind: .outsideFolder, missingFile: isMissing ? name.text : nil)
    }
    switch tree.item(at: path) {
    case .file(let file): return file
    case .folder:
      throw BuildError("refers to the folder \(name.text) instead of a file", at: name.place)
    case nil:
      // A literal may stand in a list of files.
      let parts = name.text.withoutCredentials.pieces("=", keepingEmpty: true)
      let shown = "\(parts.first ?? "")" + (parts.count > 1 ? "=***" : "")
      throw BuildError(
        "refers to \(shown), which does not exist", at: name.place, missingFile: name.text)
    }
  }

  /// The objects of a file, lists unpacked.
  func objects(in file: SourceFile) throws(BuildError) -> [Value] {
    if let known = documents[file.path] { return try known.get() }
    let result = Result { () throws(BuildError) in try Manifest.objects(in: file) }
    documents[file.path] = result
    return try result.get()
  }
}
