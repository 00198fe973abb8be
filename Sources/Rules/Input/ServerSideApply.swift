import Inventory
import Kubernetes
import Text
import YAML

extension Input {
  static let serverSideApply = Rule(
    "input/server-side-apply",
    title: "Argo CD uses server-side apply for large CustomResourceDefinitions",
    problem: "CRD is too large for Argo CD's client-side apply",
    severity: .high, urgency: .rejected,
    why: """
      By default, Argo CD stores a copy of each object in an annotation, which is limited to \
      256 KiB. The API server rejects a larger CustomResourceDefinition ("metadata.annotations: \
      Too long"), so the sync fails and the operator is not installed or upgraded.
      """,
    fix: "Add ServerSideApply=true to syncPolicy.syncOptions of the Application.",
    examples: """
      # passes
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: keda}
      spec:
        source: {repoURL: "https://kedacore.github.io/charts", chart: keda, targetRevision: 2.17.0}
        syncPolicy: {automated: {}, syncOptions: [ServerSideApply=true]}
      # fails
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: keda}
      spec:
        source: {repoURL: "https://kedacore.github.io/charts", chart: ↓keda, targetRevision: 2.17.0}
        syncPolicy: {automated: {}}
      # fails, mitigated: the option can be chosen for each manual sync
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: keda}
      spec:
        source: {repoURL: "https://kedacore.github.io/charts", chart: ↓keda, targetRevision: 2.17.0}
      """,
    judging: \.largeDefinitions
  ) { large, _ in
    let policy = large.object.applicationSpec["syncPolicy"]
    let options = policy["syncOptions"].items
    if (options + large.ownOptions).contains(where: avoidsAnnotation) { return .passes }
    guard large.isCertain, !policy["syncOptions"].isUnknown else {
      return .notAssessed(missing: .finalValues)
    }
    let isAutomated = policy["automated"] != nil && policy["automated"]["enabled"]?.bool != false
    return Verdict.fails(
      "installs the CRD \(large.name), which is too large for client-side apply", at: large.place,
      related: large.definition.map { [Related("the CRD", at: $0)] } ?? []
    ).relying(on: options)
      .mitigated(by: isAutomated ? nil : "a manual sync can choose server-side apply")
  }

  private static func avoidsAnnotation(_ options: Node) -> Bool {
    options.text?.holds("ServerSideApply=true") == true
      || options.text?.holds("Replace=true") == true
  }
}

/// An Application or ApplicationSet with a CustomResourceDefinition of more than 256 KiB as JSON.
private struct LargeDefinition: ObjectSubject {
  let object: Object
  let name: String
  /// Where the object names the chart, or else the object itself.
  let place: Location
  /// Where the definition is, unless a chart has it.
  var definition: Location?
  /// The sync options in the annotations of the definition.
  let ownOptions: [Node]
  /// Whether nothing that is missing from the input can leave the definition out.
  var isCertain = true

  static let annotation = "argocd.argoproj.io/sync-options"
}

/// A chart with such a definition. The sizes were measured in the history of each chart; for External
/// Secrets, see the release notes of 0.19.0.
private struct ChartWithLargeDefinition {
  let name: String
  /// A part of the addresses from which the chart comes.
  let source: String
  let firstVersion: String
  let definition: String
  /// The values that leave the definition out when they are false.
  let switches: [String]

  init(_ row: Substring) {
    let words = row.pieces(" ").map(String.init)
    (name, source, firstVersion, definition) = (words[0], words[1], words[2], words[3])
    switches = Array(words[4...])
  }

  static let all: [Self] = """
    kube-prometheus-stack prometheus-community 20.0.0 prometheuses.monitoring.coreos.com crds.enabled
    prometheus-operator-crds prometheus-community 0.1.0 prometheuses.monitoring.coreos.com \
    crds.prometheuses.enabled
    cloudnative-pg cloudnative-pg 0.20.2 poolers.postgresql.cnpg.io crds.create
    keda kedacore 2.12.0 scaledjobs.keda.sh crds.install
    kyverno kyverno 3.0.0 policies.kyverno.io crds.install crds.groups.kyverno.policies
    external-secrets external-secrets 0.19.0 secretstores.external-secrets.io installCRDs \
    crds.createSecretStore
    gha-runner-scale-set-controller actions-runner-controller 0.6.0 \
    autoscalingrunnersets.actions.github.com
    """.pieces("\n").map(Self.init)
}

extension Cluster {
  fileprivate var largeDefinitions: [LargeDefinition] {
    var found: [LargeDefinition] = []
    for release in releases {
      let own = release.object.argoSources.filter { $0["chart"]?.location == release.location }
      for (application, source) in release.installation?.users ?? own.map({ (release.object, $0) })
      {
        if let large = Self.largeDefinition(of: release, from: source, in: application) {
          found.append(large)
        }
      }
    }
    if inputs.deployment.filesOfApplications.isEmpty { return found }
    let definitions = objects("CustomResourceDefinition").filter { !$0.isFromCluster }
    // JSON is shorter than the file that it is made of.
    let large = definitions.filter { $0.file.bytes.count > 262_144 && $0.sizeAsJSON > 262_144 }
    if large.isEmpty { return found }
    for application in objects("Application", group: "argoproj.io") {
      let files = inputs.deployment.filesOfApplications[DeploymentNotes.key(of: application)] ?? []
      // A plugin may add the annotation.
      let hasPlugin = application.argoSources.contains { $0["plugin"] != nil }
      let own = large.filter { files.contains($0.file.path) }
      guard let definition = own.first(where: { $0.syncOptions == nil }) ?? own.first else {
        continue
      }
      found.append(
        LargeDefinition(
          object: application, name: definition.name, place: application.location,
          definition: definition.location, ownOptions: [definition.syncOptions].compactMap(\.self),
          isCertain: !hasPlugin))
    }
    return found
  }

  private static func largeDefinition(
    of release: ChartRelease, from source: Node, in application: Object
  ) -> LargeDefinition? {
    guard let chart = ChartWithLargeDefinition.all.first(where: { $0.name == release.chart }),
      release.repository?.contains(chart.source) == true, source["helm"]["skipCrds"]?.bool != true,
      !release.isOlder(than: chart.firstVersion)
    else { return nil }
    let switches: [Node?] = chart.switches.map { release.values[path: $0].node }
    if switches.contains(where: { $0?.bool == false }) { return nil }
    // The charts have different names for the annotations of their definitions.
    let values = release.documents.flatMap { $0.descendants(limit: 20_000) }
    return LargeDefinition(
      object: application, name: chart.definition,
      place: (source["chart"] ?? source["path"])?.location ?? release.location,
      ownOptions: values.filter { $0.key == LargeDefinition.annotation }.map(\.node),
      isCertain: release.showsAllValues && release.hasReadableVersion
        && (!release.isOfChartFile || release.exactVersion != nil)
        && !switches.contains { $0.isUnknown })
  }
}

extension Object {
  fileprivate var syncOptions: Node? { annotations.node[LargeDefinition.annotation] }

  /// A little less than the bytes of its JSON without blanks: escapes are not counted.
  fileprivate var sizeAsJSON: Int {
    var size = 0
    for (_, node) in node.descendants(limit: 200_000) {
      size += (node.text?.utf8.count ?? 0) + (node.text == nil || node.string != nil ? 2 : 0)
      for entry in node.entries { size += entry.key.utf8.count + 3 }
    }
    return size
  }
}
