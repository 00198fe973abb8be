import Kubernetes
import Text
import YAML

/// The Applications of Argo CD that install charts from folders of the input.
struct ChartUsers {
  private struct User {
    let owner: GitOpsObject
    let source: Node
    /// From the top of the repository; a directory generator leaves its pattern here.
    let path: String
    /// One set for each Application that an ApplicationSet makes.
    let parameters: [Generators.Parameters]
    /// Whether the template and the parameters tell all about them.
    let isKnown: Bool
  }

  private var byPath: [[Substring]: [User]] = [:]
  private var patterns: [(glob: Glob, excluded: [Glob], user: User)] = []
  private let values: ValueFiles
  /// More Applications of one set are not told apart.
  private static let mostApplications = 16

  init(_ objects: [Object], _ files: [SourceFile], _ values: ValueFiles) {
    self.values = values
    for object in objects where object.group == "argoproj.io" {
      for source in object.argoSources where source["chart"] == nil {
        guard let path = source["path"]?.text, let owner = GitOpsObject(object, source: source)
        else { continue }
        let sets: [String: [Generators.Parameters]] =
          owner.isTemplate
          ? Generators.byPath(path, object.spec["generators"].items) {
            Self.files(matching: $0, among: files, around: object)
          } : [path: [[:]]]
        let isKnown = !Self.changesTemplate(object)
        for path in sets.keys.sorted() {
          var own = sets[path] ?? []
          let isFleet = own.count > Self.mostApplications
          if isFleet { own = [own[0].filter { $0.key.hasPrefix("path") }] }
          add(
            User(
              owner: owner, source: source, path: path, parameters: own,
              isKnown: isKnown && !isFleet))
        }
      }
    }
  }

  /// Whether an ApplicationSet changes or drops some of the Applications that its template makes.
  private static func changesTemplate(_ set: Object) -> Bool {
    set.spec["templatePatch"] != nil
      || set.spec["generators"].items.contains { generator in
        generator["selector"] != nil || generator.descendants().contains { $0.key == "template" }
      }
  }

  private mutating func add(_ user: User) {
    let parts = user.path.pieces("/").filter { $0 != "." }
    if !user.path.holds("*") {
      byPath[parts, default: []].append(user)
    } else if user.owner.markerFiles.isEmpty, user.parameters.first?["path"] == user.path {
      patterns.append((Glob(parts.joined(separator: "/").utf8), user.owner.excludedFolders, user))
    }
  }

  /// The files of a git generator. The top of the repository is one of the folders around the object.
  private static func files(matching glob: Glob, among files: [SourceFile], around object: Object)
    -> [(path: String, file: SourceFile)]
  {
    var top = ""
    for part in object.location.path.pieces("/", keepingEmpty: true) {
      let start = top.utf8.count
      let found = files.filter {
        $0.path.hasPrefix(top) && glob.matches(Array($0.path.utf8.dropFirst(start))[...])
      }
      if !found.isEmpty { return found.map { (String($0.path.dropFirst(top.count)), $0) } }
      top += part + "/"
    }
    return []
  }

  /// How the Applications nearest to production install the chart; nil if there is none that may be for
  /// production.
  func installation(of chart: ChartFolder) -> ChartInstallation? {
    // The path of a source begins at the top of the repository, which may lie anywhere.
    let parts = chart.folder.pieces("/")
    for start in 0...parts.count {
      let path = parts[start...].joined(separator: "/")
      let top = String(chart.folder.dropLast(path.isEmpty ? 0 : path.count + 1))
      let bytes = Array(path.utf8)[...]
      var users: [User] = byPath[Array(parts[start...])] ?? []
      for (glob, excluded, user) in patterns
      where glob.matches(bytes) && user.owner.object.location.path.hasPrefix(top) {
        if !excluded.contains(where: { $0.matches(bytes) }) { users.append(user) }
      }
      // Any repository has the path `.`.
      users.removeAll {
        path.isEmpty && ($0.path.holds("*") || !$0.owner.object.location.path.hasPrefix(top))
      }
      if users.isEmpty { continue }
      var all: [ChartInstallation] = []
      for user in users {
        for set in user.parameters {
          var one = ChartInstallation(chart, by: user.owner.object, user.source, top: top, values) {
            Generators.text(of: $0, [set], folder: user.path.holds("*") ? path : nil) ?? "*"
          }
          if !user.isKnown { one.isComplete = false }
          all.append(one)
        }
      }
      return ChartInstallation(nearestOf: all)
    }
    return nil
  }
}
