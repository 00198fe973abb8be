public import Flags
public import Kubernetes
import Survival
public import Text

/// All input about one cluster, joined and indexed.
///
/// A class, so that rules share one index; it never changes once made.
public final class Cluster: Sendable {
  /// What was read, as a plain value.
  let read: Draft
  /// The time of the audit.
  public var now: Timestamp { read.now }
  /// Whether the input is the whole cluster, so that missing objects do not exist.
  public var isWhole: Bool { read.claimsToBeWhole }
  /// Whether the user named only a folder `base`, which overlays complete, or a file in it.
  public var isOnlyBase: Bool {
    !isWhole && read.named.count == 1
      && read.named[0].pieces("/").suffix(read.named[0].isYAMLFile ? 2 : 1).first == "base"
  }
  /// The version of the cluster: as given by the user, or that of the oldest API server.
  public var version: Version? { read.version }
  public let inputs: Inputs

  /// Every API object, in the order of the inputs; patches and other fragments are left out.
  public var objects: [Object] { read.objects }
  /// The same objects with the invalid fields in them.
  public let objectFields: [ObjectFields]
  /// The configuration files of components with the invalid fields in them.
  public let configurationFields: [ObjectFields]
  /// The workloads to check, without static pods and what a controller in the inputs made.
  public let workloads: [Workload]
  /// Everything that says what a pod runs: the workloads, the pods in custom resources, which their
  /// operators complete, and the containers that pods have beyond the template of their controller.
  /// Rules that look for what is missing cannot judge them, only those that judge what is written.
  public let podSpecs: [Workload]
  /// What kustomizations set in objects that are not in the input, such as those of a remote base.
  public let patchesOfRemoteObjects: [Object]
  /// Workloads that run until they are stopped. Knative workloads, which scale with requests and
  /// have other defaults, are left out.
  public let longRunningWorkloads: [Workload]
  /// Every container of `podSpecs`, whatever its role, but for those of patches.
  public let allContainers: [WorkloadContainer]
  /// The containers of all workloads that run for as long as their pods do.
  public let runningContainers: [WorkloadContainer]
  /// The charts that Flux, Argo CD, Fleet or k3s install, and those that a `Chart.yaml` depends on.
  public var releases: [ChartRelease] { read.releases }
  /// These and the `helmCharts` of kustomize. Patches may change all that the latter render, so they only
  /// tell what is written in their values.
  public var chartsWithValues: [ChartRelease] { read.releases + read.kustomizedCharts }
  /// The other charts in the input, with the values that they have unless a release replaces them.
  public var chartDefaults: [ChartRelease] { read.chartDefaults }
  /// The `Chart.yaml` of each chart in the input, without subcharts and libraries.
  public var chartFiles: [SourceFile] { read.chartFiles }
  /// What is known of the pods of these charts, and of some operators: an image each.
  public let chartPods: [Workload]
  /// The releases whose values ask for privileged mode or other access to the node.
  public let privilegedReleases: [PrivilegedRelease]
  /// The containers of `podSpecs` that name an image, and those of `chartPods`.
  public let imageUses: [WorkloadContainer]
  public let services: [Service]
  public let budgets: [DisruptionBudget]
  public let nodes: [ClusterNode]
  /// What nodes can give to pods, without sizes that another covers.
  public let nodeSizes: [NodeSize]
  public let roles: [Role]
  public let bindings: [Binding]
  /// Files and documents that are not API objects: component configurations, kubeadm's and others.
  public let configurations: [Object]
  let configurationsByKind: [String: [Object]]
  /// Prometheus' own files with rules, which are no objects of Kubernetes.
  var ruleFiles: [Object] { read.ruleFiles }
  /// The systemd units of all hosts, those of no component among them.
  public let units: [SystemdUnit]
  /// Configuration files of operating systems by the host, which is empty where none is named.
  public let systemFiles: [String: [SystemFile]]

  /// The installers of the cluster, the most specific first.
  public var installers: [RecognisedInstaller] { read.installers }
  public var hosts: [Host] { read.hosts }
  /// Components that a Deployment, DaemonSet or StatefulSet runs on no host in particular.
  public var hostedComponents: [Component] { read.hosted }
  /// The components of the hosts in their order, then those that workloads run.
  let componentsByProgram: [Program: [Component]]
  public var etcdClusters: [EtcdCluster] { read.etcdClusters }
  /// The snapshots of etcd whose status was printed.
  public var etcdSnapshots: [EtcdSnapshot] { read.etcdSnapshots }
  public var certificates: [CertificateUse] { read.certificates }
  public var balancers: [Balancer] { read.balancers }
  /// Keys in files of their own; of private ones only the public part.
  public var keys: [KeyUse] { read.keys }
  public var kubeconfigs: [Kubeconfig] { read.kubeconfigs }
  public var evidence: [EvidenceRecord] { read.evidence }
  /// The connections of the control plane, and how they are protected.
  public let connections: [Connection]
  /// `kind: Topology` documents: which nodes share a host, rack or power supply.
  public var topologies: [Object] { read.topologies }

  /// The workloads that scale others with the size of the cluster.
  let proportionalAutoscalers: [Workload]
  let hostsByName: [String: Host]
  let unitsByHost: [String: [SystemdUnit]]
  let index: ClusterIndex
  let changes: OutsideChanges
  let chains: CertificateChains
  let cache = AnswerCache()
  /// What the certificates are used for, from flags, kubeconfigs and bundles.
  public let certificateRoles: [CertificateRole]
  /// The certificates without those of trust stores: files of twenty and more.
  public let ownCertificates: [CertificateUse]

  init(_ draft: Draft) {
    read = draft
    inputs = draft.inputs
    let kinds = CustomKinds(draft.objects, charts: Set(draft.releases.compactMap(\.chart)))
    objectFields = ObjectFields.judged(draft.objects, kinds, minor: draft.version?.minor)
    configurations = draft.configurations + draft.mounted.map(\.document) + draft.serverFiles
    configurationsByKind = Dictionary(grouping: configurations, by: { $0.kind })
    configurationFields = ObjectFields.judged(
      configurations: configurations, minor: draft.version?.minor)
    units = draft.units.map(\.unit)
    unitsByHost = Dictionary(grouping: units) { HostPath.host(of: $0.location.path) ?? "" }
    hostsByName = Dictionary(draft.hosts.map { ($0.name, $0) }) { first, _ in first }
    systemFiles = Dictionary(grouping: draft.systemFiles) { $0.host ?? "" }
    let pods = JudgedPods(draft.objects, without: draft.staticPods, kinds)
    workloads = pods.workloads
    let written: [Workload] = pods.workloads + pods.fragments
    patchesOfRemoteObjects = draft.inputs.deployment.strayPatches.flatMap(Fragment.plainPatches)
    podSpecs = written + patchesOfRemoteObjects.compactMap(Fragment.openedPod)
    longRunningWorkloads = workloads.filter {
      $0.isLongRunning && $0.object.group != "serving.knative.dev"
    }
    allContainers = written.flatMap(\.ownContainers)
    runningContainers = workloads.flatMap(\.ownContainers).filter(\.container.runsAlong)
    // A dump of a cluster has the pods themselves.
    let isDump = workloads.contains(where: \.object.isFromCluster)
    let unrendered = draft.releases.filter { !isDump || !$0.object.isFromCluster }
    chartPods =
      ChartPods.find(for: unrendered)
      + (isDump
        ? [] : ChartPods.kustomized(in: draft) + ChartPods.ofOperators(among: draft.objects))
    privilegedReleases = (unrendered + (isDump ? [] : draft.kustomizedCharts)).compactMap {
      PrivilegedRelease($0)
    }
    let images = allContainers.filter {
      $0.container.image?.text.isEmpty == false && !$0.workload.hasImageTrigger(for: $0.container)
    }
    imageUses = images + chartPods.flatMap(\.ownContainers)
    proportionalAutoscalers = workloads.filter(\.isProportionalAutoscaler)
    services = draft.objects.compactMap(Service.init)
    budgets = draft.objects.compactMap(DisruptionBudget.init)
    // A node has one name in a cluster: what is told twice is told of one node.
    var nodeNames: Set<String> = []
    nodes = draft.objects.compactMap(ClusterNode.init).filter {
      !$0.isSimulated && ($0.name.isEmpty || nodeNames.insert($0.name).inserted)
    }
    roles = draft.objects.compactMap(Role.init)
    bindings = draft.objects.compactMap(Binding.init)
    componentsByProgram = Dictionary(
      grouping: draft.hosts.flatMap(\.components) + draft.hosted, by: \.program)
    connections = ConnectionTable.rows(of: draft)

    index = ClusterIndex(
      draft, workloads: workloads, services: services, budgets: budgets, roles: roles,
      bindings: bindings)
    changes = OutsideChanges(
      objects: draft.objects, configurations: draft.configurations,
      templates: draft.inputs.templates)
    nodeSizes = NodeSize.largest(of: nodes)
    ownCertificates = CertificateRoles.withoutStores(draft.certificates)
    chains = CertificateChains(draft.certificates, own: ownCertificates)
    certificateRoles = CertificateRoles.find(
      draft.certificates, components: draft.hosts.flatMap(\.components) + draft.hosted,
      kubeconfigs: draft.kubeconfigs)
  }

  /// The objects of a kind; of one API group only when it is given.
  public func objects(_ kind: String, group: String? = nil) -> [Object] {
    guard let all = index.objectsByKind[kind] else { return [] }
    guard let group else { return all }
    var found: [Object] = []
    for object in all where object.group == group { found.append(object) }
    return found
  }
}
