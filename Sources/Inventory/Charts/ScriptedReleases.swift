import Kubernetes
import Text
import YAML

/// The charts from other repositories that scripts, workflows, READMEs, helmfiles, Terraform and Ansible
/// install. Those that only tests, examples or developers install do not count.
struct ScriptedReleases {
  /// Those whose values are in the input, each once.
  private(set) var releases: [ChartRelease] = []
  /// Each of the other charts once.
  private(set) var missing: [DeploymentNotes.Missing] = []

  init(in found: FoundInputs, besides others: [ChartRelease], with files: ValueFiles) {
    // Scripts install Argo CD and the network plugin once, before a release takes them over.
    var known = Set(others.flatMap { [$0.object.name, String(($0.chart ?? "").lastPiece("/"))] })
    // Those of the input are named by their Chart.yaml.
    known.formUnion(
      found.files.filter { $0.path.hasSuffix("/Chart.yaml") }.map {
        String($0.path.folder.lastPiece("/"))
      })
    var seen: Set<Location> = []
    var unread: [(chart: String, place: Location)] = []
    for (tool, installation) in Self.installations(in: found, with: files) {
      guard let chart = installation.chart, !known.contains(chart) else { continue }
      // Beside GitOps objects, commands tell how the cluster began.
      if !found.deployment.isGitOps || tool == .terraform, let release = installation.release,
        Self.isForProduction(release.location.path, in: found)
      {
        if seen.insert(release.location.outermost).inserted { releases.append(release) }
      } else if tool.showsUse(of: installation) {
        unread.append((chart, installation.place))
      }
    }
    known.formUnion(releases.compactMap(\.chart))
    for (chart, place) in unread where known.insert(chart).inserted {
      missing.append(.init(kind: .chart, name: chart, place: place))
    }
  }

  /// Whether it is a workflow that deploys charts. One that only installs them is a test.
  static func isWorkflow(_ file: SourceFile) -> Bool {
    file.path.holds(".github/workflows/") && file.bytes.holds("helm upgrade")
  }

  private static func isForProduction(_ path: String, in found: FoundInputs) -> Bool {
    let path = SetAside.part(of: path, below: found.named)
    let own = path.hasPrefix(".github/workflows/") ? path.lastPiece("/") : path
    return SetAside.folder(in: own) == nil && EnvironmentRank(String(own)) <= .unknown
  }

  /// Those of READMEs come last: what runs is more often up to date.
  private static func installations(in found: FoundInputs, with files: ValueFiles)
    -> [(Tool, HelmInstallation)]
  {
    let repositories = Once<[Substring: Substring]>()
    var all: [(Tool, HelmInstallation)] = []
    for file in found.files {
      guard let tool = Tool(of: file), isForProduction(file.path, in: found) else { continue }
      func read(_ written: Substring) -> Node? { values(at: written, beside: file, in: files) }
      let own: [HelmInstallation] =
        switch tool {
        case .shell, .readme:
          HelmInstallation.lines(of: file).filter { $0.words.contains("helm") }.compactMap {
            HelmInstallation(
              command: $0, repositories: repositories.value { added(in: found.files) }, values: read
            )
          }
        case .terraform: HelmInstallation.ofTerraform(file, values: read)
        case .helmfile: HelmInstallation.ofHelmfile(file, values: read)
        case .ansible:
          HelmInstallation.lines(of: file).filter { $0.words.dropLast() == ["chart_ref:"] }
            .map { HelmInstallation(reference: $0.words[1], place: $0.place) }
        }
      all += own.map { (tool, $0) }
    }
    return all.filter { $0.0 != .readme } + all.filter { $0.0 == .readme }
  }

  /// A path begins at the file or at a folder above it, which a variable may stand for.
  private static func values(at written: Substring, beside file: SourceFile, in files: ValueFiles)
    -> Node?
  {
    let path = written.hasPrefix("$") ? written.drop { $0 != "/" }.dropFirst() : written
    guard String(path).isPlainWord else { return nil }
    // Above the file, a name alone is that of other values.
    let steps = path.dropFirst(2).holds("/") ? 0..<6 : 0..<1
    return steps.lazy.compactMap { step in
      files.values(
        at: Fragment.joined(String(file.path.folder), String(repeating: "../", count: step) + path))
    }.first { $0["sops"] == nil }
  }

  private enum Tool {
    case shell, readme, helmfile, terraform, ansible

    /// Whether the chart is worth naming without its values. A text may tell of one that somebody could
    /// install, `deploy/shop` may be a folder, and a helmfile is named as a whole.
    func showsUse(of installation: HelmInstallation) -> Bool {
      self == .terraform || self == .ansible || self == .shell && installation.source != nil
    }

    /// nil if the file installs no chart, or does so in a cluster for tests.
    init?(of file: SourceFile) {
      let (path, bytes) = (file.path, file.bytes)
      let trials: [StaticString] = [
        "kind create cluster", "minikube start", "k3d cluster create", "kind-action", "setup-kind",
        "setup-minikube", "k3d-action", "action-k3s",
      ]
      let isText = path.hasSuffix("README.md")
      if isText || path.hasSuffix(".sh") || path.hasSuffix("Makefile") || isWorkflow(file),
        bytes.holds("helm "), !trials.contains(where: bytes.holds)
      {
        self = isText ? .readme : .shell
      } else if path.hasSuffix(".tf"), bytes.holds("\"helm_release\"") {
        self = .terraform
      } else if path.holds("tasks/") || path.holds("playbook"), bytes.holds("chart_ref:") {
        self = .ansible
      } else if LocalCharts.listsReleases(file) {
        self = .helmfile
      } else {
        return nil
      }
    }
  }

  /// The URLs of the repositories that `helm repo add` names, in scripts and instructions.
  private static func added(in files: [SourceFile]) -> [Substring: Substring] {
    var urls: [Substring: Substring] = [
      "bitnami": "https://charts.bitnami.com/bitnami", "stable": "https://charts.helm.sh/stable",
    ]
    for line in files.filter({ $0.bytes.holds(" repo add ") }).flatMap(HelmInstallation.lines) {
      let words = line.words.drop { $0 != "repo" }.dropFirst(2).filter { !$0.hasPrefix("-") }
      if let name = words.first { urls[name] = words.dropFirst().first ?? "" }
    }
    return urls
  }
}
