import Text

/// Tells the repository of a cluster at home, whose owner can wait for a pod to start again.
enum HomeLab {
  private static let names: [StaticString] = [
    "homelab", "home lab", "home-lab", "home-ops", "home cluster", "home kubernetes",
  ]

  /// Whether the README in the folder that was named says so in its title, or begins with "for my home
  /// lab". One that recommends a program for home labs does neither, and none counts that speaks of
  /// production or customers there.
  static func isDescribed(in found: FoundInputs) -> Bool {
    guard found.named.count == 1, let top = found.named.first else { return false }
    let path = (top.hasSuffix("/") ? top : top + "/") + "README.md"
    guard let readme = found.files.first(where: { $0.path == path || "./" + $0.path == path })
    else { return false }
    let head = String(decoding: readme.bytes.prefix(1_500), as: UTF8.self).lowercased()
    if head.holds("production") || head.holds("customer") { return false }
    let lines = head.pieces("\n")
    let title = lines.prefix(8).prefix { !$0.hasPrefix("```") }.first {
      $0.hasPrefix("#") || $0.holds("<h1")
    }
    return lines.contains { line in
      let isOwn =
        line.holds(" for my ") || line.holds("welcome to my ")
        || line == title && !line.holds(" for ")
      return isOwn && names.contains(where: line.holds)
    }
  }
}
