import Certificates
import Flags
import Kubernetes
import Text
import YAML

/// The data that the readers collect for a `Cluster`.
struct Draft {
  /// The kind given to etcd's configuration file, which names none itself.
  static let etcdConfiguration = "EtcdConfiguration"

  var now: Timestamp
  /// The folders and files that the user named.
  var named: [String] = []
  var inputs = Inputs()
  var objects: [Object] = []
  /// The charts that Flux, Argo CD or k3s install, and those that a `Chart.yaml` depends on.
  var releases: [ChartRelease] = []
  var kustomizedCharts: [ChartRelease] = []
  var chartDefaults: [ChartRelease] = []
  /// By the place of an Application, the files of values for a chart of the input that no release has.
  var passedValues: [Location: [Node]] = [:]
  /// Each `Chart.yaml`.
  var chartFiles: [SourceFile] = []
  /// Positions in `objects` of the pods that a kubelet runs from files.
  var staticPods: Set<Int> = []
  var configurations: [Object] = []
  /// The configurations that stand in ConfigMaps, and where.
  var mounted: [(place: MountedFile, document: Object)] = []
  /// The configurations that installers write for API servers.
  var serverFiles: [Object] = []
  /// By the start of such a file, the installer that writes it.
  var writers: [Location: Installer] = [:]
  var kubeadmPatches: [KubeadmPatch] = []
  /// Documents that are patches for Talos if a `talconfig.yaml` names their files.
  var possibleTalosPatches: [Node] = []
  /// Whether the variables that look like Kubespray's are those of other playbooks.
  var hasOwnPlaybooks = false
  /// By its path, the words for scripts that make a file unreadable.
  var markers: [String: [Substring]] = [:]
  /// Errors that count only if the documents beside them are manifests.
  var missingTypes: [Inputs.Unreadable] = []
  var listedControlPlanes: [ListedControlPlane] = []
  var topologies: [Object] = []
  /// Prometheus' own files with rules.
  var ruleFiles: [Object] = []
  var certificates: [CertificateUse] = []
  var balancers: [Balancer] = []
  /// Keys in files of their own.
  var keys: [KeyUse] = []
  var kubeconfigs: [Kubeconfig] = []
  var evidence: [EvidenceRecord] = []
  /// What etcdctl and etcdutl printed, in the order of the inputs.
  var etcdOutputs: [EtcdOutput] = []

  /// Marks of installers that are told where they are read, before anything is joined.
  var installerSigns: [RecognisedInstaller] = []
  var installers: [RecognisedInstaller] = []

  var found: [FoundComponent] = []
  /// Ansible's inventories, with the place that stands for each.
  var inventories: [(inventory: AnsibleInventory, place: Location)] = []
  var units: [(unit: SystemdUnit, file: SourceFile)] = []
  var environments: [(assignments: [Assignment], file: SourceFile)] = []
  var systemFiles: [SystemFile] = []

  var hosts: [Host] = []
  /// Components that a Deployment, DaemonSet or StatefulSet runs on no host in particular.
  var hosted: [Component] = []
  var etcdClusters: [EtcdCluster] = []
  var etcdSnapshots: [EtcdSnapshot] = []
  var claimsToBeWhole = false
  /// The kinds of which a dump lacks objects; empty with `--complete`.
  var omittedKinds: Set<String> = []
  var version: Version?
  /// Whether nothing but Node objects told the version.
  var isVersionOfNodes = false
  /// The versions that files state for k3s, RKE2 and Talos.
  var statedVersions: [StatedVersion] = []
  /// The cluster's version, if Node objects show that it runs.
  var runningVersion: Version?
}

/// A component as one input shows it, before what the other inputs say is joined to it.
struct FoundComponent {
  /// What the input does not show of its command line, from the least to the most.
  enum Gap: Comparable {
    case nothing
    /// The values of some flags.
    case values
    /// Files that could add flags or variables.
    case possibleFlags
    /// Flags, or variables that stand for them, which it certainly has.
    case flags
  }

  let invocation: Invocation
  var environment: [Assignment] = []
  let source: Component.Source
  var version: Version?
  var pod: PodTemplate?
  /// Whether the API server shows the pod that a kubelet started from a file.
  var isMirror = false
  var gap = Gap.nothing
  /// The host, when the path or the object itself names it.
  let host: String?
  let file: SourceFile

  /// Whether the input shows what runs, not what starts it.
  var isObserved: Bool { isMirror || invocation.isRunning }

  /// Which of several inputs tells best what a component is: files first, then what runs.
  var rank: Int { source.rawValue * 2 + (isMirror ? 1 : 0) }
}
