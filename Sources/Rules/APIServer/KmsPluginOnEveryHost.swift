import Flags
import Inventory
import Kubernetes
import Text
import YAML

extension APIServer {
  static let kmsPluginOnEveryHost = Rule(
    "apiserver/kms-plugin-on-every-host",
    title: "Every API server has its KMS plugin",
    problem: "KMS plugin is missing on a host",
    severity: .high, urgency: .broken,
    why: """
      An API server reaches its KMS plugin through a socket on its own host. Without the plugin, it \
      can neither read nor write the encrypted resources.
      """,
    fix: "Copy the plugin's manifest, and the files that it mounts, to this host.",
    examples: """
      # fails: only another host runs the plugin
      -- hosts/cp-1/etc/kubernetes/manifests/kube-apiserver.yaml --
      apiVersion: v1
      kind: Pod
      metadata: {name: kube-apiserver, namespace: kube-system}
      spec: {containers: [{name: a, image: "kube-apiserver:v1.35.7", command: [kube-apiserver, --v=2]}]}
      -- hosts/cp-2/etc/kubernetes/manifests/kms.yaml --
      apiVersion: v1
      kind: Pod
      metadata: {name: kms, namespace: kube-system}
      spec: {containers: [{name: a, image: "kms:1", args: [--listen=/run/kms.sock]}]}
      -- EncryptionConfiguration --
      resources:
      - resources: [secrets]
        providers:
        - kms: {apiVersion: v2, name: vault, endpoint: ↓"unix:///run/kms.sock"}
      # passes
      -- hosts/cp-1/etc/kubernetes/manifests/kube-apiserver.yaml --
      apiVersion: v1
      kind: Pod
      metadata: {name: kube-apiserver, namespace: kube-system}
      spec: {containers: [{name: a, image: "kube-apiserver:v1.35.7", command: [kube-apiserver, --v=2]}]}
      -- hosts/cp-1/etc/kubernetes/manifests/kms.yaml --
      apiVersion: v1
      kind: Pod
      metadata: {name: kms, namespace: kube-system}
      spec: {containers: [{name: a, image: "kms:1", args: [--listen=/run/kms.sock]}]}
      -- EncryptionConfiguration --
      resources:
      - resources: [secrets]
        providers:
        - kms: {apiVersion: v2, name: vault, endpoint: "unix:///run/kms.sock"}
      """,
    judging: \.encryptionConfigurations
  ) { configuration, cluster in
    var verdict = Verdict.notApplicable
    for provider in configuration.encryptionProviders where provider.kind == "kms" {
      guard let endpoint = provider.settings["endpoint"],
        let (folder, plugins) = staticPlugins(endpoint, in: cluster), let other = plugins.first
      else { continue }
      guard plugins.contains(where: { $0.location.path.hasPrefix(folder) }) else {
        return .fails(
          "needs the KMS plugin \(other.name), which is a static pod only on other hosts",
          at: endpoint.location,
          related: [Related("the plugin on another host", at: other.location)])
      }
      verdict = .passes
    }
    return verdict
  }

  /// The folder of static pods on the host of the endpoint, and the pods of all hosts that serve its socket;
  /// nil if that folder is not in the input, or the plugin may be started in another way.
  private static func staticPlugins(_ endpoint: Node, in cluster: Cluster) -> (String, [Workload])?
  {
    let path = endpoint.location.path
    guard let socket = endpoint.text?.lastPiece("/"), socket.hasSuffix(".sock"),
      let start = path.ranges(of: "/etc/").last?.lowerBound
    else { return nil }
    let folder = String(path[..<start]) + "/etc/kubernetes/manifests/"
    let plugins = cluster.everyPodMaker.filter { workload in
      workload.template.containers.flatMap(\.settings).contains { $0.value.hasSuffix(socket) }
    }
    guard plugins.allSatisfy({ $0.location.path.holds("/etc/kubernetes/manifests/") }),
      cluster.apiServers.contains(where: { $0.location.path.hasPrefix(folder) }),
      !cluster.units.contains(where: { $0.location.file.bytes.holds("kms") })
    else { return nil }
    return (folder, plugins)
  }
}
