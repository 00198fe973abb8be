import Flags
import Inventory
import Kubernetes
import Text
import YAML

extension Etcd {
  static let guardedNetworkState = Rule(
    "etcd/guarded-network-state",
    title: "The network plugin uses its own etcd over TLS",
    problem: "Network plugin shares etcd or connects without TLS",
    severity: .high,
    why: """
      If the network plugin stores its state in the cluster's own etcd, every node holds \
      credentials that can read and write all Secrets. If it uses an etcd without TLS, any pod can \
      reroute the traffic of the whole cluster.
      """,
    fix: """
      Configure the plugin to use the Kubernetes API as its datastore, or a separate etcd with \
      https:// endpoints, a CA, a certificate and a key. Migrate the existing data first; for \
      Calico, with calicoctl datastore migrate.
      """,
    needs: [.manifests],
    examples: """
      -- DaemonSet kube-system/calico-node --
      # passes
      -- ConfigMap kube-system/calico-config --
      data: {etcd_endpoints: "https://10.0.9.1:2379", etcd_cert: /calico-secrets/etcd-cert}
      cp-1$ kube-apiserver --etcd-servers=https://10.0.1.11:2379
      # fails
      -- ConfigMap kube-system/calico-config --
      data: {etcd_endpoints: ↓"https://10.0.1.11:2379", etcd_cert: /calico-secrets/etcd-cert}
      cp-1$ kube-apiserver --etcd-servers=https://10.0.1.11:2379
      """,
    further: """
      # fails
      -- ConfigMap kube-system/calico-config --
      data: {etcd_endpoints: ↓"http://10.0.9.1:2379", etcd_cert: ""}
      # fails
      -- ConfigMap kube-system/calico-config --
      data: {etcd_endpoints: ↓"https://10.0.9.1:2379", etcd_cert: ""}
      # not applicable: placeholders of a published manifest
      -- ConfigMap kube-system/calico-config --
      data: {etcd_endpoints: "http://<ETCD_IP>:<ETCD_PORT>", etcd_cert: ""}
      # not applicable: the etcd of an application
      -- ConfigMap shop/settings --
      data: {etcd_endpoints: "http://etcd.shop:2379"}
      """,
    judging: \.networkStates
  ) { state, cluster in
    guard let text = state.endpoints.text, !text.isEmpty, !hasPlaceholder(text) else {
      return .notApplicable
    }
    let texts = text.pieces(",").map(String.init)
    let endpoints = texts.compactMap { Endpoint($0) }
    let place = state.endpoints.location
    if endpoints.contains(where: { $0.scheme == "http" && !$0.isLoopback }) {
      return .fails("configures the network plugin to use etcd without TLS at \(text)", at: place)
    }
    let own = cluster.addressesOfEtcd
    if endpoints.contains(where: { own.contains("\($0.host):\($0.port ?? "")") }) {
      return .fails(
        "configures the network plugin to use the cluster's own etcd at \(text)", at: place)
    }
    if state.hasCertificate { return .passes }
    return .fails(
      "configures the network plugin without a client certificate for its etcd", at: place)
  }
}

/// The configuration of a network plugin that stores its state in etcd.
struct NetworkState: ObjectSubject {
  let object: Object
  let endpoints: Node
  let hasCertificate: Bool
}

extension Cluster {
  /// The configuration of Calico and Canal, and the environment of flannel.
  fileprivate var networkStates: [NetworkState] {
    let maps = objects("ConfigMap", group: "").compactMap { object -> NetworkState? in
      let data = object.node["data"]
      let isOfPlugin =
        object.name.holds("calico") || object.name.holds("canal")
        || data["cni_network_config"] != nil
      guard isOfPlugin, let endpoints = data["etcd_endpoints"] else { return nil }
      let certificate = data["etcd_cert"]?.text ?? ""
      return NetworkState(
        object: object, endpoints: endpoints, hasCertificate: !certificate.isEmpty)
    }
    let flannels = workloads.flatMap { workload in
      workload.template.containers.compactMap { container -> NetworkState? in
        let words = container.environment.first { $0["name"]?.text == "FLANNELD_ETCD_ENDPOINTS" }
        guard let endpoints = words?["value"] else { return nil }
        let hasCertificate = container.environment.contains {
          $0["name"]?.text == "FLANNELD_ETCD_CERTFILE"
        }
        return NetworkState(
          object: workload.object, endpoints: endpoints, hasCertificate: hasCertificate)
      }
    }
    return maps + flannels
  }

  /// `host:port` of every client endpoint of the cluster's own etcd.
  fileprivate var addressesOfEtcd: Set<String> {
    let named = apiServers.flatMap { $0["etcd-servers"].list }
    let served = etcd.members.compactMap(\.component).flatMap { process in
      process.options.isSet("advertise-client-urls") ? process["advertise-client-urls"].list : []
    }
    let endpoints = (named + served).compactMap { Endpoint($0) }.filter { !$0.isLoopback }
    return Set(endpoints.map { "\($0.host):\($0.port ?? "")" })
  }
}
