import Text
import YAML

extension ChartFolder {
  /// The folders of the charts with dependencies that nothing names or installs, where GitOps objects name
  /// most charts. Empty if a generator chooses folders or files by a pattern.
  static func unused(among charts: [ChartFolder], in found: FoundInputs) -> Set<String> {
    let doubtful = charts.filter { $0.installation == nil && $0.definition["dependencies"] != nil }
    guard found.deployment.isGitOps, !doubtful.isEmpty, (3...200).contains(charts.count),
      let files = found.allFiles,
      !files.contains(where: {
        $0.bytes.holds("Files.Glob")
          || $0.bytes.holds("generators:")
            && ["directories:", "files:"].contains(where: $0.bytes.holds)
      })
    else { return [] }
    func isNamed(_ chart: ChartFolder) -> Bool {
      let name = Array(chart.folder.dropLast().lastPiece("/").utf8)
      let loop = Array("\(chart.folder.dropLast().folder.lastPiece("/"))/*".utf8)
      return name.isEmpty
        || files.contains { file in
          guard file.path.hasPrefix(chart.folder) else {
            return [name, loop].contains { file.bytes.firstRange(of: $0) != nil }
          }
          return file.path.hasSuffix("/fleet.yaml") || file.bytes.holds("helm install")
            || file.bytes.holds("helm upgrade")
        }
    }
    let unnamed = doubtful.filter { !isNamed($0) }
    // Applications in another repository would leave most charts unnamed.
    if unnamed.isEmpty || charts.count(where: isNamed) * 3 < charts.count * 2 { return [] }
    return Set(unnamed.map(\.folder))
  }
}
