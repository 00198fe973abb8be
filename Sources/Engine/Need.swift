public import Flags
public import Inventory
import Kubernetes
import Text

/// An input without which something cannot be judged: what it is, and how to get it.
public enum Need: Sendable, Hashable {
  case manifests, controllers, nodes, apiServer, controllerManager, scheduler, controlPlane, etcd
  case kubelet, etcdState, etcdSnapshots, kubeProxy, certificates, kubeconfigs, roles, wholeCluster
  case kubernetesVersion, etcdVersion
  /// What stands for the flags of the control plane on Talos, which has no shell.
  case machineConfiguration
  /// Dates of Kubernetes' releases that are newer than those in this program.
  case releaseData
  /// What placeholders and encrypted values stand for.
  case finalValues
  /// What stands in files that could not be read.
  case readableFiles
  /// The configuration file that a program is started with.
  case configuration(of: Program)
  /// All objects of a kind.
  case objects(String)
  /// What one subcommand of etcdctl prints.
  case etcdctl(String)
  /// Something that only one rule asks for.
  case other(String)

  /// The command line of a program on each host.
  public static func flags(of program: Program) -> Need {
    switch program {
    case .kubeAPIServer: .apiServer
    case .kubeControllerManager: .controllerManager
    case .kubeScheduler: .scheduler
    case .kubelet: .kubelet
    case .kubeProxy: .kubeProxy
    case .etcd: .etcd
    case .cloudControllerManager: .other("the flags of \(program.rawValue)")
    }
  }

  /// What it is, in a few words.
  public var input: String {
    switch self {
    case .manifests: "the workloads"
    case .controllers: "the controllers of the pods, such as Deployments"
    case .nodes: "the Node objects"
    case .apiServer: "the flags of kube-apiserver on each host"
    case .controllerManager: "the flags of kube-controller-manager on each host"
    case .scheduler: "the flags of kube-scheduler on each host"
    case .controlPlane: "the control-plane hosts (static pods, systemd units or Node objects)"
    case .etcd: "the flags, environment or configuration file of each etcd member"
    case .machineConfiguration: "the Talos machine configuration of the control plane"
    case .etcdState: "the state of etcd"
    case .etcdSnapshots: "the status of the latest etcd snapshot"
    case .kubelet: "the kubelet's configuration file and flags on each node"
    case .kubeProxy: "the configuration of kube-proxy"
    case .certificates: "the certificates of each host (/etc/kubernetes/pki without the keys)"
    case .kubeconfigs: "the kubeconfig files of the hosts and administrators"
    case .roles: "the RBAC roles and bindings"
    case .wholeCluster: "all objects of the cluster"
    case .kubernetesVersion: "the Kubernetes version (--kubernetes-version)"
    case .etcdVersion: "the etcd version"
    case .releaseData: "a newer kready: its release dates end on \(Releases.dataDate.date)"
    case .finalValues: "the manifests after placeholders such as ${NAME} are replaced"
    case .readableFiles: "the files that could not be read"
    case .configuration(let program): "the configuration file of \(program.rawValue)"
    case .objects(let kind): "the \(kind) objects"
    case .etcdctl(let command): "the output of etcdctl \(command)"
    case .other(let what): what
    }
  }

  /// The command whose output is the input, where one command is enough.
  public var command: String? {
    switch self {
    case .manifests, .controllers: "kubectl get all -A -o yaml"
    // kubectl would print the values of the Secrets, which the script leaves out.
    case .wholeCluster, .objects("Secret"): "kready collect cluster | sh -s -- cluster/"
    case .nodes: "kubectl get nodes -o yaml"
    case .apiServer: "ps -ww -C kube-apiserver -o args="
    case .controllerManager: "ps -ww -C kube-controller-manager -o args="
    case .scheduler: "ps -ww -C kube-scheduler -o args="
    case .etcd: "ps -ww -C etcd -o args="
    case .machineConfiguration: "talosctl get machineconfig -o yaml"
    case .etcdState: "etcdctl endpoint status --cluster -w json"
    case .etcdSnapshots: "etcdutl snapshot status SNAPSHOT -w json"
    case .kubeProxy: "kubectl get configmap kube-proxy -n kube-system -o yaml"
    case .roles: "kubectl get clusterroles,clusterrolebindings,roles,rolebindings -A -o yaml"
    case .etcdVersion: "etcdctl endpoint status --cluster -w json"
    case .objects(let kind): "kubectl get \(kind.lowercased()) -A -o yaml"
    case .etcdctl(let command): "etcdctl \(command)"
    case .controlPlane, .kubelet, .certificates, .kubeconfigs, .kubernetesVersion, .releaseData,
      .finalValues, .readableFiles, .configuration, .other:
      nil
    }
  }

  var isOfControlPlaneFlags: Bool {
    [.apiServer, .controllerManager, .scheduler, .etcd].contains(self)
  }

  public var isWholeCluster: Bool {
    if case .wholeCluster = self { true } else { false }
  }

  /// What it is, with the command that prints it.
  public var summary: String { command.map { "\(input): \($0)" } ?? input }

  /// Whether it is of the control plane, which some providers keep to themselves.
  var isOfControlPlane: Bool {
    switch self {
    case .apiServer, .controllerManager, .scheduler, .controlPlane, .etcd,
      .etcdState, .etcdSnapshots, .machineConfiguration:
      true
    default: false
    }
  }

  /// Whether it comes from the hosts of a cluster or from its nodes, so that a folder with the
  /// manifests of an application cannot have it.
  public var isOfHosts: Bool {
    switch self {
    case .nodes, .kubelet, .kubeProxy, .certificates, .kubeconfigs, .etcdVersion, .etcdctl,
      .configuration:
      true
    default: isOfControlPlane
    }
  }

  /// Whether the inputs hold it; what a rule asks for by itself is never held.
  public func isMet(by cluster: Cluster) -> Bool {
    switch self {
    case .manifests: !cluster.podSpecs.isEmpty
    // Without any pod there are no controllers either.
    case .controllers: cluster.workloads.isEmpty || !cluster.workloads.allSatisfy(\.isReplica)
    case .nodes: !cluster.nodes.isEmpty
    case .apiServer, .machineConfiguration: !cluster.apiServers.isEmpty
    case .controllerManager: !cluster.controllerManagers.isEmpty
    case .scheduler: !cluster.schedulers.isEmpty
    case .controlPlane: !cluster.controlPlaneHosts.isEmpty
    case .etcd: !cluster.etcdClusters.isEmpty
    case .etcdState: cluster.etcdClusters.contains { !$0.observations.isEmpty }
    case .etcdSnapshots: !cluster.etcdSnapshots.isEmpty
    case .kubelet: !cluster.kubelets.isEmpty
    case .kubeProxy: !cluster.kubeProxies.isEmpty
    case .certificates: !cluster.certificates.isEmpty
    case .kubeconfigs: !cluster.kubeconfigs.isEmpty
    case .roles: !cluster.roles.isEmpty || !cluster.bindings.isEmpty
    case .wholeCluster: cluster.isWhole
    case .kubernetesVersion: cluster.version != nil
    case .etcdVersion, .releaseData, .finalValues, .readableFiles, .configuration, .objects,
      .etcdctl, .other:
      false
    }
  }
}
