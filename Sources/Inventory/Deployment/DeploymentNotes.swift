public import Kubernetes
import Kustomize
public import Text

/// What was found out about what runs, and what was left out for it.
public struct DeploymentNotes: Sendable {
  /// The kustomization files for production that were built, and on which no other builds.
  public internal(set) var finalOverlays: Set<String> = []
  /// A predicate about a file, with its place.
  public struct Note: Sendable {
    public let subject: String
    public let message: String
    public let place: Location
    /// What to do, where the fix of the rule is too general.
    public internal(set) var fix: String?
    /// Whether it keeps the overlay for production from being built, whatever a pipeline adds first.
    public internal(set) var stopsProduction = false
    /// Why what kustomize refuses may stop no deployment, as it reads after "because".
    public internal(set) var doubt: String?
    /// Whether the overlay was built all the same, as older versions of kustomize build it.
    public internal(set) var isBuilt = false
    /// The other mistakes with the same cause, for which it stands too.
    public internal(set) var others: [Note] = []
    /// The path of the kustomization that cannot be built for it.
    public internal(set) var overlay: String?
    /// Whether it is kustomize that refuses it.
    public internal(set) var failsBuild = false
    var kind = BuildError.Kind.other

    init(_ subject: String, _ message: String, at place: Location, fix: String? = nil) {
      self.fix = fix
      self.subject = subject.shownPath
      self.message = message
      self.place = place
    }
  }

  /// Objects that come from elsewhere, and are not judged for that reason.
  public struct Missing: Sendable {
    public enum Kind: String, Sendable, CaseIterable {
      case chart = "Helm release"
      case localChart = "Helm chart"
      case helmfile
      case generator = "Jsonnet, CUE or Dhall file"
      case template = "OpenShift template"
      case resourceSet = "Flux ResourceSet"
      case gitOpsSet = "GitOpsSet"
      case tasks = "Ansible file with workloads"
      case resources = "Terraform file with workloads"
      case remote = "remote base"
      case unbuilt = "incomplete kustomization"
      case plugin = "kustomize plugin"
      case repository = "path not in the input"
      /// A Secret or the like that is kept out of the repository.
      case uncommitted = "uncommitted file"
      /// Its folder was built too often for other objects.
      case unread = "unread GitOps path"

      /// Whether only its name is known, and no command brings it.
      public var isPath: Bool { self == .repository || self == .uncommitted }

      /// `2 remote bases` and so on.
      public func phrase(for count: Int) -> String {
        switch self {
        case .repository: counted(count, rawValue, plural: "paths not in the input")
        case .tasks: counted(count, rawValue, plural: "Ansible files with workloads")
        case .resources: counted(count, rawValue, plural: "Terraform files with workloads")
        case .uncommitted: counted(count, "file kept out of Git", plural: "files kept out of Git")
        default: counted(count, rawValue)
        }
      }

      /// The command that gives kready what is missing.
      var command: String? {
        switch self {
        // The values of a release are in its object, where Helm does not find them.
        case .chart, .generator, .resourceSet, .gitOpsSet, .tasks, .resources, .unread:
          "kubectl get all,ing,pdb,pvc -A -o yaml | kready audit -"
        case .localChart: "helm template NAME CHART -f values.yaml | kready audit -"
        case .helmfile: "helmfile template | kready audit -"
        case .template: "oc process --local -f FILE -p NAME=VALUE | kready audit -"
        case .remote, .unbuilt: "kustomize build DIR | kready audit -"
        case .plugin: "kustomize build \(DeploymentNotes.pluginOptions)DIR | kready audit -"
        case .repository, .uncommitted: nil
        }
      }
    }
    public let kind: Kind
    public let name: String
    public let place: Location
    /// The command that prints the objects, where it is known to the letter.
    var rendering: String?

    /// The command that gives kready what is missing, or all that runs.
    public var command: String? {
      if let rendering { return "\(rendering) | kready audit -" }
      return kind.command
    }
  }

  /// The kustomizations that were built and judged, by the path of their folder.
  public var builds: [String] = []
  /// Their paths in the repository.
  var buildTitles: [String] = []
  /// Whether one of them is for production, by its path in the repository.
  public var buildsProduction: Bool {
    buildTitles.contains { $0.holds("prod") && EnvironmentRank($0) == .production }
  }
  /// The kustomizations that kustomize refuses.
  public var refused: [Note] = []
  /// Whether the input has other clusters or environments.
  public var hasOtherClusters = false
  /// The name of this cluster, and those of all clusters in the order of the report; `all` is empty if
  /// the input has only one.
  var names: (own: String, all: [String]) = ("", [])
  /// The name of this environment, if it decides the verdict although it is for staging or development.
  var standInForProduction: String?
  /// The name of the only environment, if that is for development or staging.
  public var onlyEnvironment: String?
  /// The notice that the cluster is not named as production, or runs on a laptop.
  public internal(set) var noticeOnEnvironment: String?
  /// The name of the folder below `clusters` from which a GitOps controller deploys it.
  var clusterFolder: String?
  /// The paths of the files that name no environment, and that the first cluster has too.
  var sharedFiles: Set<String> = []
  /// Whether GitOps objects tell what is deployed.
  public var isGitOps = false
  /// What kustomize refuses in the folders that GitOps objects deploy.
  public var undeployable: [Note] = []
  /// Parts of kustomizations without effect, and what merges lose.
  public var ineffective: [Note] = []
  /// Names of generated objects that kustomize does not change with them.
  public var unfollowed: [Note] = []
  /// Manifests beside a kustomization that does not list them.
  public var unlisted: [Note] = []
  /// The objects in these.
  public var unlistedObjects = UnlistedObjects()
  /// Keys and tokens in committed Secrets that nothing deploys. Of several clusters, one has them.
  public var straySecrets: [Note] = []
  public var missing: [Missing] = []
  /// The objects that lack a patch, by the path of their kustomization. Only those that people apply are
  /// here: people may have files that are not committed, and a controller does not.
  var unfinished: [String: Set<Build.Source>] = [:]
  /// The paths of the files whose objects Flux or Argo CD creates again when they are deleted.
  var restoredFiles: Set<String> = []
  /// By the path of a file that is deployed as it is, the GitOps objects that take it.
  public var sourcesOfFiles: [String: Set<String>] = [:]
  /// By `key(of:)` an Application, the paths of the files and kustomizations that it deploys.
  public var filesOfApplications: [String: Set<String>] = [:]
  /// The namespaces that Argo CD creates for the folders that it deploys, with their labels.
  var createdNamespaces: [String: Labels] = [:]
  /// What the whole repository says about the objects of Flux.
  public var flux = FluxIndex()
  /// The kustomizations of this cluster that have `helmCharts`.
  var filesWithCharts: [SourceFile] = []
  /// By the path of an overlay, the namespaces of the charts among its parts; nil where one names none.
  var namespacesOfCharts: [String: Set<String?>] = [:]
  /// Where there are such charts or remote resources, the files that may patch their objects.
  var possiblePatches: [SourceFile] = []
  /// The remote resources of the kustomizations that this cluster is built from.
  public var remoteResources: [Missing] = []
  /// The manifests that scripts apply from a URL.
  public var scriptedManifests: [Missing] = []
  /// What the kustomizations of this cluster merge into objects from elsewhere.
  var strayPatches: [SourceFile] = []
  /// For each root of GitOps, the environment of its namespaces, and its files, the start first.
  var chains: [(rank: EnvironmentRank, files: [SourceFile])] = []
  /// Whether this environment is known to run in the same cluster as production.
  public var sharesClusterWithProduction = false
  /// By `FluxContent.key(of:)`.
  var fluxContents: [String: FluxContent] = [:]
  /// The names of the images whose tags a pipeline sets before it builds a kustomization.
  var replacedImages: Set<String> = []
  /// Whether a script or a workflow installs charts or definitions, maybe before Flux starts.
  public var installsByScript = false
  /// As `workload/container` or `path/container`, those whose images a pipeline sets in the cluster, each
  /// with the environments that it does so for. nil stands for all.
  var replacedContainers: [String: [EnvironmentRank?]] = [:]
  /// Whether a script or a README changes `allow-snippet-annotations` of ingress-nginx in the cluster.
  public internal(set) var scriptsAllowSnippets = false
  /// The names of the images that only Tilt builds and fills in, on the machines of developers.
  var imagesOfTilt: Set<String> = []
  /// The places of workloads in plain files that production gets from an overlay.
  var copiesOfProduction: Set<Location> = []
  /// What scripts change in manifests before they apply them.
  var substitutions: [SedSubstitution] = []
  /// The names of the Secrets whose values KSOPS replaces with encrypted ones.
  public var replacedSecrets: [ReplacedSecret] = []
  /// The folders of kustomizations that are variants of those that are judged.
  public var variants: [String] = []
  /// Those of the variants that Fleet applies to other targets than the judged one.
  public var overlaysOfFleet: [String] = []
  /// By the path of a variant, what is judged in its place; not known for all.
  public var judgedInstead: [String: String] = [:]
  /// The variants with objects of their own, which are judged.
  public var partlyJudged: Set<String> = []
  /// The folders of kustomizations that nothing deploys.
  public var forgotten: [String] = []
  /// The names of the submodules of Git that are not checked out.
  public internal(set) var absentSubmodules: [String] = []
  /// The paths of manifests that no GitOps object leads to.
  public var undeployed: [String] = []
  /// Files in folders that by convention hold nothing that runs, by the name of the folder.
  public var setAside: [String: Int] = [:]
  /// The path of one of them, if the name of its folder does not lead to it.
  public var firstSetAside: String?
  /// Those of these names that stand for a kind of file and not for a folder, as `sample` does for
  /// `app.yaml.sample`.
  public var kindsSetAside: Set<String> = []
  /// Whether there is nothing but examples, which are judged for that reason.
  public var showsOnlyExamples = false
  /// Whether these are plainly there to be copied, and nothing else in the input can be production.
  public var isTemplate = false
  /// Whether it is an environment for developers, beside one that is nearer to production.
  public var isForDevelopment = false

  public init() {}

  /// Each place once: a base is built for many overlays.
  var withoutRepetitions: DeploymentNotes {
    func once(_ notes: [Note]) -> [Note] {
      var known: Set<String> = []
      return notes.filter { note in
        let place = note.place.outermost
        return known.insert("\(place.file.path):\(place.offset)").inserted
      }
    }
    var notes = self
    notes.refused = once(refused)
    notes.undeployable = once(undeployable)
    notes.ineffective = once(ineffective)
    notes.unfollowed = once(unfollowed)
    notes.unlisted = once(unlisted)
    return notes
  }
}

extension DeploymentNotes {
  /// Without both flags, kustomize refuses plugins such as KSOPS.
  static let pluginOptions = "--enable-alpha-plugins --enable-exec "

  /// The command that builds the kustomization at a place.
  static func building(at place: Location, hasCharts: Bool = false, hasPlugins: Bool = false)
    -> String
  {
    let folder = place.path.shownPath.pieces("/", keepingEmpty: true).dropLast()
      .joined(separator: "/")
    let options = hasCharts ? "--enable-helm " : hasPlugins ? pluginOptions : ""
    let shown = folder.isEmpty ? "." : folder.isPlainWord ? folder : "DIR"
    return "kustomize build \(options)\(shown)"
  }

  /// What to do if the manifests may be in a submodule that is not checked out, as a sentence.
  public var adviceOnSubmodules: String? {
    guard let name = absentSubmodules.first else { return nil }
    return "The submodule \(visible(name)) is not checked out (git submodule update --init)."
  }

  /// The commands that give kready what is missing, each once, for what is nearest to production.
  public var commands: [String] {
    var commands: [String] = []
    for kind in Missing.Kind.allCases {
      let ranked = missing.filter { $0.kind == kind }.map {
        (rank: EnvironmentRank($0.rendering ?? ""), command: $0.command)
      }
      guard let command = ranked.min(by: { $0.rank < $1.rank })?.command,
        !commands.contains(command)
      else { continue }
      commands.append(command)
    }
    return commands
  }

  private static let fixes: [BuildRemark.Kind: String] = [
    .unusedImage: """
    If the entry should apply, first set its tag to the version that runs now, because it may be \
    out of date. Then correct the name, or move the entry to the kustomization that uses the image. If that kustomization \
    already sets the image, delete this entry, unless a script edits it or adds resources.
    """,
    .unusedPatch:
      "If the patch is still wanted, correct the kind, name or namespace of its target. It then applies for the first time, so check the output of kubectl kustomize before you deploy. Otherwise, delete it.",
    .patchWithoutObjects:
      "This kustomization has no resources. To patch the objects of another one, make it a Component, and list it under components. The patch then applies for the first time, so check the output of kubectl kustomize.",
    .lostList:
      "Move the entries that are still wanted to the last list. They then apply for the first time, so check the output of kubectl kustomize.",
    .lostSecret:
      "A patch replaces the whole envFrom list. If the container needs the Secret, repeat its entry in the patch.",
    .lostPatch:
      "Check that the patch is still wanted, then put a line with --- before its first line.",
  ]

  /// What tells an Application from its namesakes. Its namespace may be set only when it is deployed.
  public static func key(of application: Object) -> String {
    "\(application.name) \(application.location.outermost.description)"
  }

  /// Keeps what a build tells beside its objects, which stand in the file at `path`.
  mutating func add(_ build: Build, at path: String) {
    if let patches = build.strayPatches { strayPatches.append(patches) }
    for gap in build.gaps {
      if gap.kind == .chart { namespacesOfCharts[path, default: []].insert(gap.namespace) }
      let kind: Missing.Kind =
        switch gap.kind {
        case .chart: .chart
        case .remote: .remote
        case .plugin: .plugin
        case .encrypted: .unbuilt
        }
      missing.append(
        Missing(
          kind: kind, name: gap.name, place: gap.place,
          rendering: gap.kind == .plugin
            ? nil : Self.building(at: gap.place, hasCharts: kind == .chart)))
    }
    ineffective += build.remarks.filter { $0.kind != .unfollowedName }.map {
      Note($0.place.path, $0.message, at: $0.place, fix: Self.fixes[$0.kind])
    }
  }
}
