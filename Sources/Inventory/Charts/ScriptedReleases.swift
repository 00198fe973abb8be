import Kubernetes
import Text

/// The charts from other repositories that scripts, Terraform and Ansible install.
enum ScriptedReleases {
  /// Each chart once. Charts that only tests, examples or developers install do not count.
  static func missing(in found: FoundInputs, besides releases: [ChartRelease])
    -> [DeploymentNotes.Missing]
  {
    // Scripts install Argo CD and the network plugin once, before a release takes them over.
    var known = Set(releases.flatMap { [$0.object.name, String(($0.chart ?? "").lastPiece("/"))] })
    var missing: [DeploymentNotes.Missing] = []
    for file in found.files {
      guard let read = reader(of: file) else { continue }
      let path = SetAside.part(of: file.path, below: found.named)
      guard SetAside.folder(in: path) == nil, EnvironmentRank(String(path)) <= .unknown else {
        continue
      }
      let text = String(decoding: file.bytes, as: UTF8.self).replacing("\\\n", with: " ")
      let lines = text.pieces("\n").map {
        $0.pieces(atAnyOf: " \t\r\"';").prefix { $0.first != "#" }
      }
      for chart in read(lines.map(Array.init)).map({ $0.lastPiece("/").prefix { $0 != ":" } })
      where isName(chart) && known.insert(String(chart)).inserted {
        missing.append(.init(kind: .chart, name: String(chart), place: file.location()))
      }
    }
    return missing
  }

  /// What finds the charts among the words of each line; nil if the file installs none.
  private static func reader(of file: SourceFile) -> (([[Substring]]) -> [Substring])? {
    if file.path.hasSuffix(".sh") || file.path.hasSuffix("Makefile") {
      let bytes = file.bytes
      let isForTests = bytes.holds("kind create cluster") || bytes.holds("minikube start")
      return bytes.holds("helm ") && !isForTests ? { $0.compactMap(chart(inCommand:)) } : nil
    }
    if file.path.hasSuffix(".tf"), file.bytes.holds("\"helm_release\"") {
      return { $0.filter { $0.count == 3 && $0[0] == "chart" }.map { $0[2] }.filter(isRemote) }
    }
    guard file.path.hasSuffix("ml"), file.path.holds("tasks/") || file.path.holds("playbook"),
      file.bytes.holds("chart_ref:")
    else { return nil }
    return { $0.filter { $0.count == 2 && $0[0] == "chart_ref:" }.map { $0[1] }.filter(isRemote) }
  }

  /// `bitnami/redis` of `helm -n shop upgrade --install cache bitnami/redis -f a/b.yaml`.
  private static func chart(inCommand words: [Substring]) -> Substring? {
    guard let start = words.firstIndex(of: "helm"), !words.contains("echo"),
      !words.contains("plugin"), !words.contains("--dry-run"),
      let verb = words[start...].firstIndex(where: { $0 == "install" || $0 == "upgrade" })
    else { return nil }
    return zip(words[verb...], words[verb...].dropFirst()).first { before, word in
      !["-f", "--values", "--kubeconfig", "--post-renderer"].contains(before)
        && (word.hasPrefix("oci://") || word.pieces("/").count == 2) && !word.holds("=")
        && isRemote(word)
    }?.1
  }

  /// Folders with charts are named by their Chart.yaml.
  private static func isRemote(_ chart: Substring) -> Bool {
    !["$", ".", "/", "charts/", "helm/"].contains(where: chart.hasPrefix)
  }

  /// Unlike a variable or a file.
  private static func isName(_ chart: Substring) -> Bool {
    // A chart of definitions runs nothing.
    !chart.isEmpty && chart.allSatisfy { $0.isLowercase || $0.isNumber || $0 == "-" }
      && !chart.holds("crd")
  }
}
