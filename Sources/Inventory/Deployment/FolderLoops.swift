import Text

/// The loops of a shell script that go through everything in one folder.
enum FolderLoops {
  /// By the variable of each loop, that folder as it is written. Empty if the script may skip some.
  static func parents(in script: SourceFile) -> [String: String] {
    var lists: [String: String] = [:]
    var loops: [String: String] = [:]
    var seen: Set<String> = []
    for line in Instructions.commands(in: script) {
      let words: [Substring] = line.pieces(atAnyOf: " \t\r\"'`;=(){}$")
      guard let first = words.first, !first.hasPrefix("#") else { continue }
      if words.contains("continue"), !line.holds("kustomization.y") { return [:] }
      if first == "for", words.count > 3, words[2] == "in" {
        let list: [Substring] = Array(words.dropFirst(3).prefix { $0 != "do" })
        let folder: String? = lists[list.joined(separator: " ")] ?? parent(of: list)
        let name = String(words[1])
        // Two loops with one variable cannot be told apart.
        loops[name] = seen.insert(name).inserted || loops[name] == folder ? folder : nil
      } else if chooses(words), !line.holds("kustomization.y") {
        for word in words { loops[String(word.prefix { $0 != "/" })] = nil }
      } else if line.holds("=") {
        lists[String(first)] = parent(of: Array(words.dropFirst()))
      }
    }
    return loops
  }

  /// Whether a command reads new values, or tests more than that a folder exists.
  private static func chooses(_ words: [Substring]) -> Bool {
    let signs: [Substring] = "[ [[ test case read -q".pieces(" ")
    return words.contains { signs.contains($0) } && !words.contains("-d")
  }

  /// `apps` of `apps/*/`, and of a `find apps` that looks for nothing narrower than manifests.
  private static func parent(of words: [Substring]) -> String? {
    if words.count == 1, words[0].pieces("/").last == "*" {
      return "./" + words[0].pieces("/").dropLast().joined(separator: "/")
    }
    let neutral: [Substring] = """
      -name *.yaml kustomization.yaml -type d f -maxdepth -mindepth 1 | cut -d / -d/ -f2 -f2-2 sort -u \
      uniq xargs -n1 dirname
      """.pieces(" ")
    guard words.count > 1, words[0] == "find",
      words.dropFirst(2).allSatisfy({ neutral.contains($0) })
    else { return nil }
    return String(words[1])
  }
}
