import Text

/// Templates that are valid YAML: ytt has its instructions in comments, and Emrichen in tags.
///
/// carvel.dev/ytt/docs, "Syntax" and "Overlays".
struct YAMLTemplates {
  /// The folders of which ytt reads all files. Overlays also change those without instructions.
  private var folders: Set<Substring> = []

  init(among files: [SourceFile], named: [String]) {
    // Indented, they may be the text of a Secret, as for Carvel's packages.
    let signs: [StaticString] = ["\n#@overlay/match", "\n#@data/values"]
    for file in files where Self.isOfYtt(file) {
      guard signs.contains(where: ([0x0A] + file.bytes).holds) else { continue }
      // In the folder that the user named, there is more than one project.
      if let folder = Self.parent(of: file.path[...]),
        SetAside.part(of: file.path, below: named).holds("/")
      {
        folders.insert(folder)
      }
    }
  }

  func hold(_ file: SourceFile) -> Bool {
    if Self.isOfYtt(file) || Self.isOfEmrichen(file) { return true }
    if folders.isEmpty { return false }
    var path = file.path[...]
    while let folder = Self.parent(of: path) {
      if folders.contains(folder) { return true }
      path = folder
    }
    return false
  }

  private static func isOfYtt(_ file: SourceFile) -> Bool {
    guard file.bytes.holds("#@") else { return false }
    let signs: [StaticString] = ["#@ ", "#@overlay/", "#@data/", "#@schema/"]
    return signs.contains { file.bytes.holds($0) }
  }

  private static func isOfEmrichen(_ file: SourceFile) -> Bool {
    (file.path.hasSuffix(".in.yaml") || file.path.hasSuffix(".in.yml"))
      && ["!Var ", "!If", "!Include", "!Format ", "!Lookup "].contains(where: file.bytes.holds)
  }

  private static func parent(of path: Substring) -> Substring? {
    path.utf8.lastIndex(of: UInt8(ascii: "/")).map { path[..<$0] }
  }
}
