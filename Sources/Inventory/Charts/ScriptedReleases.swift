import Kubernetes
import Text
import YAML

/// The charts from other repositories that scripts, workflows, READMEs, helmfiles, Terraform and Ansible
/// install. Those that only tests, examples or developers install do not count.
struct ScriptedReleases {
  /// Those whose values are in the input, each once.
  private(set) var releases: [ChartRelease] = []
  /// Each of the other charts once, and the files in which Ansible or Terraform defines workloads.
  private(set) var missing: [DeploymentNotes.Missing] = []
  /// By the path of a `Chart.yaml` that Terraform installs, the values that it passes; none unless it
  /// does so once, for production.
  private(set) var valuesOfFolders: [String: [Node]] = [:]

  /// `isDump` says that the input has what really runs.
  init(
    in found: FoundInputs, _ terraform: TerraformProject?, besides others: [ChartRelease],
    isDump: Bool
  ) {
    // Scripts install Argo CD and the network plugin once, before a release takes them over.
    var known = Set(others.flatMap { [$0.object.name, String(($0.chart ?? "").lastPiece("/"))] })
    // Those of the input are named by their Chart.yaml.
    known.formUnion(
      found.files.filter { $0.path.hasSuffix("/Chart.yaml") }.map {
        String($0.path.folder.lastPiece("/"))
      })
    // A file that cannot be read may be filled in first, so its errors are not reported.
    var all = Self.installations(in: found, with: ValueFiles(found.files))
    let ofTerraform = terraform?.installations(values: Self.values(in:)) ?? []
    all += ofTerraform.map { (.terraform, $0) }
    for one in ofTerraform {
      guard let path = one.terraform?.definition else { continue }
      let known: [Node] = one.values.compactMap(\.self)
      let isOnlyUse =
        valuesOfFolders[path] == nil && known.count == one.values.count
        && EnvironmentRank(String(one.namespace ?? "")) <= .unknown
        && known.allSatisfy { Self.isForProduction($0.location.path, in: found) }
      valuesOfFolders[path] = isOnlyUse ? known + (one.terraform?.assignments ?? []) : []
    }
    all = Self.withoutRepeats(ofReadmesIn: all)
    let commands = Dictionary(grouping: all.filter(\.0.isOfCommands).map(\.1), by: \.identity)
    lazy var running: Set<String> = Self.workloads(in: found.files)
    var seen: Set<String> = []
    var unread: [(chart: String, place: Location)] = []
    for (tool, installation) in all {
      if installation.isOfHiddenChart {
        let name = installation.name ?? installation.terraform?.address[...] ?? ""
        unread.append((String(name), installation.place))
        continue
      }
      guard let chart = installation.chart, !known.contains(chart) else { continue }
      let paths = installation.values.compactMap { $0?.location.path }
      let others = tool.isOfCommands ? commands[installation.identity, default: []] : []
      // Beside GitOps objects, commands tell how the cluster began.
      if !isDump, !found.deployment.isGitOps || tool == .terraform,
        paths.allSatisfy({ Self.isForProduction($0, in: found) }),
        // A command without values may be out of date.
        !installation.values.isEmpty || installation.version == nil
          || !Self.isOfMigration(installation.place, in: found) && !running.contains(chart),
        let release = installation.reconciled(with: others.prefix(64))?.release
      {
        let key =
          "\(installation.identity) \(installation.namespace ?? "") " + paths.joined(separator: " ")
        // Two resources are two releases, even if variables hide their names.
        if tool == .terraform || seen.insert(key).inserted {
          releases.append(release)
        }
      } else if tool.showsUse(of: installation) {
        unread.append((chart, installation.place))
      }
    }
    known.formUnion(releases.compactMap(\.chart))
    for (chart, place) in unread where known.insert(chart).inserted {
      missing.append(.init(kind: .chart, name: chart, place: place))
    }
    for file in found.files
    where !isDump && Playbook.definesWorkloads(file) && Self.isForProduction(file.path, in: found) {
      missing.append(.init(kind: .tasks, name: file.path, place: file.location()))
    }
    for file in isDump ? [] : terraform?.filesWithWorkloads ?? [] {
      missing.append(.init(kind: .resources, name: file.path, place: file.location()))
    }
  }

  /// The names of the workloads among the manifests, without an ending `-controller`.
  private static func workloads(in files: [SourceFile]) -> Set<String> {
    let objects = files.filter(Manifests.mayRun).flatMap(Manifests.onlyObjects)
    return Set(
      objects.filter { $0.template != nil }.map { $0.name.replacing("-controller", with: "") })
  }

  private static func isOfMigration(_ place: Location, in found: FoundInputs) -> Bool {
    SetAside.part(of: place.path, below: found.named).pieces { !$0.isLetter }.contains {
      $0.hasPrefix("migrat")
    }
  }

  /// Whether it is a workflow that deploys charts. One that only installs them is a test.
  static func isWorkflow(_ file: SourceFile) -> Bool {
    file.path.holds(".github/workflows/") && file.bytes.holds("helm upgrade")
  }

  /// Whether neither its path nor its commands say that a script is for tests or developers.
  static func installsProduction(_ script: SourceFile, in found: FoundInputs) -> Bool {
    isForProduction(script.path, in: found) && !makesClusterForTests(script)
  }

  static func makesClusterForTests(_ file: SourceFile) -> Bool {
    let signs: [StaticString] = [
      "kind create cluster", "minikube start", "k3d cluster create", "kind-action", "setup-kind",
      "setup-minikube", "k3d-action", "action-k3s", "use-context docker-desktop",
      "use-context minikube", "use-context kind-",
    ]
    // `# Traefik in minikube`
    let title = file.path.hasSuffix(".md") ? Array(file.bytes.prefix { $0 != 0x0A }) : []
    return signs.contains(where: file.bytes.holds)
      || [" in minikube", " on minikube", " in Minikube", " on Minikube"].contains(
        where: title.holds)
  }

  private static func isForProduction(_ path: String, in found: FoundInputs) -> Bool {
    let path = SetAside.part(of: path, below: found.named)
    let own = path.hasPrefix(".github/workflows/") ? path.lastPiece("/") : path
    return SetAside.folder(in: own) == nil && EnvironmentRank(String(own)) <= .unknown
      && !["revert", "rollback"].contains(where: own.lastPiece("/").hasPrefix)
  }

  /// A README counts only for charts that nothing else installs, and without its version: what runs is
  /// more often up to date.
  private static func withoutRepeats(ofReadmesIn installations: [(Tool, HelmInstallation)])
    -> [(Tool, HelmInstallation)]
  {
    let scripted = Set(installations.filter { $0.0 != .readme }.map(\.1.chart))
    var all = installations.filter { $0.0 != .readme || !scripted.contains($0.1.chart) }
    for index in all.indices where all[index].0 == .readme { all[index].1.version = nil }
    return all
  }

  /// The values in a text, without their secrets; nil unless it is one plain document.
  private static func values(in file: SourceFile) -> Node? {
    let stream = Redaction.cleanedValues(file)
    return stream.errors.isEmpty && stream.documents.count == 1
      ? stream.documents.first.flatMap { ValueFiles.arePlain($0) ? $0 : nil } : nil
  }

  private static func installations(in found: FoundInputs, with files: ValueFiles)
    -> [(Tool, HelmInstallation)]
  {
    let repositories = Once<[Substring: Substring]>()
    var all: [(Tool, HelmInstallation)] = []
    for file in found.files {
      guard let tool = Tool(of: file), isForProduction(file.path, in: found) else { continue }
      func read(_ path: Substring) -> Node? { values(at: path, beside: file, in: files) }
      let own: [HelmInstallation]
      if tool.isOfCommands {
        own = HelmCommand.all(in: file, among: found.files).compactMap { command in
          HelmInstallation(command, repositories: repositories.value { added(in: found.files) }) {
            values(at: $0, after: command.folder, beside: file, in: files)
          }
        }
      } else if tool == .helmfile {
        own = HelmInstallation.ofHelmfile(file, values: read)
      } else {
        own = HelmInstallation.ofPlaybook(file, values: read)
      }
      all += own.map { (tool, $0) }
    }
    // Which of several tasks for a release runs last depends on the inventory.
    let tasks = Dictionary(grouping: all.indices.filter { all[$0].0 == .ansible }) {
      all[$0].1.identity
    }
    let optional = Playbook.OptionalParts(among: tasks.isEmpty ? [] : found.files)
    for same in tasks.values {
      for index in same where same.count > 1 || optional.contain(all[index].1.place.path) {
        all[index].1.values.append(nil)
      }
    }
    return all
  }

  /// A path begins at the file, or at a folder above it. Where a variable or `cd` names the folder, it
  /// must be the only one that ends so.
  private static func values(
    at written: Substring, after folder: Substring? = nil, beside file: SourceFile,
    in files: ValueFiles
  ) -> Node? {
    let isOwn = ["$(dirname", "${BASH_SOURCE", "SCRIPT_DIR", "script_dir"]
      .contains(
        where: (written.hasPrefix("$") ? written : folder ?? "").holds)
    var path = String(written.hasPrefix("$") ? written.drop { $0 != "/" }.dropFirst() : written)
    guard path.isPlainWord else { return nil }
    var found: Node?
    if !isOwn, written.hasPrefix("$") || folder?.holds("$") == true {
      found = files.values(endingIn: ("/" + Fragment.joined("", path))[...])
    } else {
      if !isOwn, let folder { path = "\(folder)/\(path)" }
      // Above the file, a name alone is that of other values.
      for step in 0..<(path.dropFirst(2).holds("/") ? 6 : 1) where found == nil {
        let up = String(repeating: "../", count: step)
        found = files.values(at: Fragment.joined(String(file.path.folder), up + path))
      }
    }
    // Helm merges further documents. Beside a Chart.yaml, values are the defaults of that chart.
    guard let found, found["sops"] == nil,
      !found.location.path.hasSuffix("values.yaml")
        || files.values(at: Fragment.joined(String(found.location.path.folder), "Chart.yaml"))
          == nil,
      found.location.file.bytes.firstPlace(
        of: "\n---", in: found.location.offset..<found.location.file.bytes.count) == nil
    else { return nil }
    return found
  }

  private enum Tool {
    case shell, readme, helmfile, terraform, ansible

    var isOfCommands: Bool { self == .shell || self == .readme }

    /// Whether the chart is worth naming without its values. A text may tell of one that somebody could
    /// install, `deploy/shop` may be a folder, and a helmfile is named as a whole.
    func showsUse(of installation: HelmInstallation) -> Bool {
      self == .terraform || self == .ansible || self == .shell && installation.source != nil
    }

    /// nil if the file installs no chart, or does so in a cluster for tests.
    init?(of file: SourceFile) {
      let (path, bytes) = (file.path, file.bytes)
      let isText = path.hasSuffix("README.md")
      if isText || path.hasSuffix(".sh") || path.hasSuffix("Makefile") || isWorkflow(file),
        bytes.holds("helm "), !makesClusterForTests(file)
      {
        self = isText ? .readme : .shell
      } else if Playbook.mayHaveTasks(path), bytes.holds("chart_ref:") {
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
    for command in files.filter({ $0.bytes.holds(" repo add ") }).flatMap({
      HelmCommand.all(in: $0)
    }) {
      let words = command.parsed.arguments
      if words.count > 3, words.starts(with: ["repo", "add"]) { urls[words[2]] = words[3] }
    }
    return urls
  }
}
