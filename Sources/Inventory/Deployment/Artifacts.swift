import Kustomize
import Text
import YAML

/// The folders of the repository that the ArtifactGenerators of Flux copy into their artifacts.
///
/// fluxcd/source-watcher, `docs/spec/v1beta1/artifactgenerators.md`. An artifact is followed only if it
/// consists of whole folders (`from: "@source/FOLDER/**"`) of which none overwrites another.
struct Artifacts {
  /// The path of a folder in the tree, and its place in the artifact.
  private typealias Copy = (from: String, to: [Substring])

  /// The path of the file with the generator, and the copies; none if the artifact is not followed.
  private var byName: [String: [(file: String, copies: [Copy])]] = [:]
  /// By the path at which one copy of an artifact finds another, the folder that is copied there.
  private(set) var neighbours: [String: String] = [:]
  /// The folders that different artifacts have at the same such path.
  private var contested: Set<String> = []

  init() {}

  init(_ files: [SourceFile], in tree: InputTree) {
    for file in files where file.names(kind: "ArtifactGenerator") {
      for document in Stream(reading: file).documents
      where document["kind"]?.text == "ArtifactGenerator" {
        add(document["spec"], at: tree.path(of: file), in: tree)
      }
    }
  }

  private mutating func add(_ spec: Node?, at file: String, in tree: InputTree) {
    let sources = spec["sources"].items
    let own = sources.first { $0["name"]?.text == "flux-system" || sources.count == 1 }
    let tops = Array(TreePath.folders(above: file).filter(tree.knows).reversed())
    for artifact in spec["artifacts"].items {
      let written = artifact["copy"].items
      let copies = written.prefix(32).compactMap { Self.copy($0, of: own, below: tops, in: tree) }
      let places = copies.count == written.count ? Self.places(of: copies, in: tree) : nil
      byName[artifact["name"]?.text ?? "", default: []].append((file, places == nil ? [] : copies))
      for (place, folder) in places ?? [] {
        if let other = neighbours.updateValue(folder, forKey: place), other != folder {
          contested.formUnion([other, folder])
        }
      }
    }
  }

  private static func copy(_ node: Node, of source: Node?, below tops: [String], in tree: InputTree)
    -> Copy?
  {
    let (from, to) = ((node["from"]?.text ?? "").pieces("/"), node["to"]?.text ?? "")
    // The repositories of others have short paths too, such as `deploy`.
    let shortest = source["name"]?.text == "flux-system" ? 3 : 4
    guard from.count >= shortest, from.first == "@\(source["alias"]?.text ?? "")",
      from.last == "**",
      to.hasSuffix("/"), node["exclude"].items.allSatisfy({ $0.text?.hasSuffix(".md") == true })
    else { return nil }
    let path = from.dropFirst().dropLast().joined(separator: "/")
    let folder = tops.compactMap { TreePath.join($0, path) }.first(where: tree.hasFolder)
    return folder.map { ($0, Array(to.pieces("/").dropFirst())) }
  }

  /// Where each copy finds the others, if not where they are; nil if another folder is there.
  private static func places(of copies: [Copy], in tree: InputTree) -> [(String, String)]? {
    if Set(copies.map(\.to)).count < copies.count { return nil }
    var places: [(String, String)] = []
    for one in copies {
      for other in copies where !other.to.isEmpty && other.to != one.to {
        let shared = zip(one.to, other.to).prefix { $0 == $1 }.count
        let way = one.to.dropFirst(shared).map { _ in ".." } + other.to.dropFirst(shared)
        guard let place = TreePath.join(one.from, way.joined(separator: "/")) else { return nil }
        if place == other.from { continue }
        if tree.hasFolder(place) { return nil }
        places.append((place, other.from))
      }
    }
    return places
  }

  /// The folders that are at a path of an artifact; none if that is not known.
  ///
  /// Each cluster can have an artifact of the name, so the generator nearest to `file` counts.
  func folders(at path: String, of name: String, near file: String, in tree: InputTree) -> [String]
  {
    func nearness(_ other: String) -> (Int, Int) {
      let (one, other) = (file.pieces("/"), other.pieces("/"))
      return (zip(one, other).prefix { $0 == $1 }.count, Set(one).intersection(other).count)
    }
    let copies = byName[name]?.max { nearness($0.file) < nearness($1.file) }?.copies ?? []
    if copies.contains(where: { contested.contains($0.from) }) { return [] }
    let parts = path.pieces("/").filter { $0 != "." }
    let own = copies.filter { parts.starts(with: $0.to) }.compactMap { from, to in
      TreePath.join(from, (["."] + parts.dropFirst(to.count)).joined(separator: "/"))
    }.filter(tree.hasFolder)
    // Without a kustomization, Flux takes what is in the subfolders too.
    if own.contains(where: { tree.kustomization(in: $0) != nil }) { return own }
    return own + copies.filter { $0.to != parts && $0.to.starts(with: parts) }.map(\.from)
  }
}
