import Kubernetes
public import Text
import YAML

/// The control-plane hosts in the configuration of an installer whose settings are not read.
public struct ListedControlPlane: Sendable {
  public enum Tool: Sendable {
    case k0sctl, rke, omni, hetznerK3s, k3sAnsible, rke2Ansible, otherAnsible
  }

  /// Where the API servers keep their data.
  public enum Datastore: Sendable {
    /// On so many of the listed hosts.
    case etcd(members: Int)
    /// In a file of the first host, which no other host can use.
    case sqlite
    /// Outside the listed hosts, or the input does not tell.
    case unknown
  }

  public let tool: Tool
  /// Names or addresses, at least one.
  public let hosts: [String]
  public fileprivate(set) var datastore: Datastore
  /// Whether the list has placeholders, each of which may stand for several hosts.
  public private(set) var isTemplate: Bool
  /// The entry of the first host.
  public let location: Location

  private init?(_ tool: Tool, _ hosts: [(name: String?, place: Location)], _ datastore: Datastore) {
    guard let first = hosts.first else { return nil }
    self.tool = tool
    self.hosts = hosts.map { $0.name ?? "that host" }
    self.datastore = datastore
    location = first.place
    // A placeholder for the address of one host says nothing about their number.
    let isOfAnsible = [.k3sAnsible, .rke2Ansible, .otherAnsible].contains(tool)
    let bytes = location.file.bytes
    isTemplate =
      bytes.holds("{% for") || bytes.holds("{%- for") || bytes.holds("%{")
      || isOfAnsible && self.hosts.contains { $0.hasPrefix("$") || hasPlaceholder($0) }
  }

  /// From a `k0sctl.yaml`, a `cluster.yml` of RKE, a cluster template of Omni, a configuration of
  /// hetzner-k3s or an inventory in YAML.
  init?(_ document: Node) {
    if document["apiVersion"]?.text?.hasPrefix("k0sctl.k0sproject.io/") == true {
      let spec = document["spec"]
      let hosts = spec["hosts"].items.filter {
        ["controller", "controller+worker", "single"].contains($0["role"]?.text)
          && $0["reset"]?.bool != true
      }
      self.init(
        .k0sctl,
        hosts.map {
          (($0["ssh"] ?? $0["openSSH"])["address"]?.text, $0["role"]?.location ?? $0.location)
        }, Self.datastore(ofK0s: spec["k0s"]["config"]["spec"], hosts: hosts.count))
    } else if Self.isOfRKE(document) {
      func nodes(_ role: String) -> [Node] {
        document["nodes"].items.filter { $0["role"].items.contains { $0.text == role } }
      }
      self.init(
        .rke,
        nodes("controlplane").map {
          let name = $0["hostname_override"]?.text ?? ""
          return (name.isEmpty ? $0["address"]?.text : name, $0["address"]?.location ?? $0.location)
        }, nodes("etcd").isEmpty ? .unknown : .etcd(members: nodes("etcd").count))
    } else if document["kind"]?.text == "ControlPlane", Self.isOfOmni(document) {
      var hosts: [(name: String?, place: Location)] = document["machines"].items.map {
        ($0.text, $0.location)
      }
      if let size = document["machineClass"]["size"], let count = size.int, count > 0 {
        hosts = Array(repeating: (nil, size.location), count: min(count, 100))
      }
      self.init(.omni, hosts, .etcd(members: hosts.count))
    } else if Self.isOfHetznerK3s(document), let size = document["masters_pool"]["instance_count"],
      let count = size.int, count > 0
    {
      self.init(
        .hetznerK3s, Array(repeating: (nil, size.location), count: min(count, 100)),
        document["datastore"]["mode"]?.text == "external" ? .unknown : .etcd(members: count))
    } else if Self.groups.contains(where: {
      (document[$0] ?? document["all"]["children"][$0]) != nil
    }) {
      let cluster = document["k3s_cluster"] ?? document["all"]["children"]["k3s_cluster"]
      self.init(AnsibleInventory(yaml: document), servers: cluster["vars"]["server_group"]?.text)
    } else {
      return nil
    }
  }

  /// From an inventory of k3s-ansible or rke2-ansible; `servers` is their group if it has another name.
  init?(_ inventory: AnsibleInventory, servers: String? = nil) {
    let ofK3s = Set(inventory.members(of: "k3s_cluster").map(\.name))
    let usual = ofK3s.isEmpty ? ["rke2_servers"] : ["server", "master"]
    let groups = servers.map { [$0] } ?? usual + ["kube_control_plane"]
    let hosts = groups.map { group in
      inventory.members(of: group).filter { ofK3s.isEmpty || ofK3s.contains($0.name) }
    }.first { !$0.isEmpty }
    // Variables in other files can name an external database.
    self.init(
      ofK3s.isEmpty ? .rke2Ansible : .k3sAnsible, (hosts ?? []).map { ($0.name, $0.location) },
      .unknown)
  }

  /// From an inventory that has the groups of Kubespray, but is for other playbooks.
  fileprivate init?(ofOthers inventory: AnsibleInventory) {
    let hosts = KubesprayReader.masters(inventory).map {
      (name: $0.name as String?, place: $0.location)
    }
    self.init(.otherAnsible, hosts, .unknown)
  }

  private static let groups = ["k3s_cluster", "rke2_cluster"]

  /// Whether a text is such an inventory in INI.
  static func isInventory(_ bytes: [UInt8]) -> Bool {
    let headers: [StaticString] = ["\n[k3s_cluster:children]", "\n[rke2_cluster:children]"]
    return headers.contains { bytes.holds($0) || bytes.starts(with: "\($0)".utf8.dropFirst()) }
  }

  /// kine uses SQLite unless it has another data source (k0s, pkg/apis/k0s/v1beta1/storage.go).
  fileprivate static func datastore(ofK0s spec: Node?, hosts: Int) -> Datastore {
    let storage = spec["storage"]
    guard storage["type"]?.text == "kine" else {
      return storage["etcd"]["externalCluster"].given == nil ? .etcd(members: hosts) : .unknown
    }
    return storage["kine"]["dataSource"]?.text?.hasPrefix("sqlite") ?? true ? .sqlite : .unknown
  }

  /// https://rke.docs.rancher.com/config-options/nodes
  static func isOfRKE(_ document: Node) -> Bool {
    document["nodes"].items.contains { node in
      node["address"] != nil && node["role"].items.contains { $0.text == "controlplane" }
    }
  }

  /// github.com/vitobotta/hetzner-k3s, docs/Creating_a_cluster.md
  static func isOfHetznerK3s(_ document: Node) -> Bool {
    document["masters_pool"] != nil && document["k3s_version"] != nil
  }

  /// The documents `Cluster` and `ControlPlane` of a cluster template, which have no apiVersion.
  static func isOfOmni(_ document: Node) -> Bool {
    switch document["kind"]?.text {
    case "Cluster": document["apiVersion"] == nil && document["talos"]["version"] != nil
    case "ControlPlane":
      document["apiVersion"] == nil && (document["machines"] ?? document["machineClass"]) != nil
    default: false
    }
  }
}

extension Cluster {
  /// Without those of samples and of other environments than production. None if the input shows the
  /// hosts in another way, since the configuration may be that of an earlier installation.
  public var listedControlPlanes: [ListedControlPlane] {
    guard controlPlaneHosts.isEmpty, nodes.isEmpty, managedControlPlane == nil else { return [] }
    let others = read.inventories.compactMap { ListedControlPlane(ofOthers: $0.inventory) }
    let real = (read.listedControlPlanes + others).filter { !Self.isSample($0.location.path) }
    // Where the input lies says nothing.
    let paths = real.map { $0.location.path.pieces("/") }
    let common = paths.map { zip($0, paths[0]).prefix { $0 == $1 }.count }.min() ?? 0
    let near = zip(real, paths).filter { _, path in
      EnvironmentRank(path.dropFirst(common).joined(separator: "/")) <= .unknown
    }
    return (near.isEmpty ? real : near.map(\.0)).map(withDatastore)
  }

  static func isSample(_ path: String) -> Bool {
    let parts = path.pieces("/").suffix(3)
    return ["sample", "example"].contains(where: path.lastPiece("/").holds)
      || parts.contains("molecule")
      || parts.suffix(2).contains { ["sample", "samples", "example", "examples"].contains($0) }
  }

  /// The plan with what other documents say about its datastore.
  private func withDatastore(_ plan: ListedControlPlane) -> ListedControlPlane {
    var plan = plan
    if plan.tool == .k0sctl {
      // k0sctl takes the configuration of k0s from a second document too.
      let own = (objects + configurations).first {
        $0.kind == "ClusterConfig" && $0.file.path.folder == plan.location.path.folder
          && $0.spec["storage"] != nil
      }
      if let own {
        plan.datastore = ListedControlPlane.datastore(ofK0s: own.spec, hosts: plan.hosts.count)
      }
    } else if plan.tool == .k3sAnsible {
      // The role starts etcd on several servers unless a variable names another datastore.
      let files = configurations(InstallerDocuments.k3sAnsible).map(\.file.bytes)
      let signs: [StaticString] = ["use_external_database", "datastore-endpoint", "DATASTORE"]
      if !files.isEmpty, !files.contains(where: { bytes in signs.contains { bytes.holds($0) } }) {
        plan.datastore = .etcd(members: plan.hosts.count)
      }
    }
    return plan
  }
}
