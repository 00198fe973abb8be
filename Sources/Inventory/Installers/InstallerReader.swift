import Flags
import Kubernetes
import Text
import YAML

/// Reads what all installers' configurations among the inputs describe.
enum InstallerReader {
  /// Nearest to the machine first: of two that describe one component, the first counts.
  static func read(_ draft: Draft, among files: [SourceFile]) -> [DescribedComponent] {
    let found: [DescribedComponent] =
      KubeadmReader.read(draft) + RancherReader.read(draft, among: files) + TalosReader.read(draft)
      + KopsReader.read(draft) + OpenShiftReader.read(draft)
      + MachineConfigReader.read(draft) + KubesprayReader.read(draft) + K3sAnsible.read(draft)
      + K0s.read(draft)
    return found + NodeGroupReader.read(draft) + KubeadmReader.loneKubelets(draft)
  }
}

extension Draft {
  /// The oldest version that a configuration asks for. It counts where nothing shows what runs.
  var requestedVersion: Version? {
    versionRequests.compactMap { $0.requestedVersion?.version }.min()
  }

  /// The configurations that ask for a version, except those that something else overrides.
  var versionRequests: [Object] {
    // Ansible only installs k3s where Rancher's controller upgrades it.
    let isUpgraded = objects.contains { $0.kind == "Plan" && $0.group == "upgrade.cattle.io" }
    var current = Self.nearestToProduction(configurations.filter { $0.requestedVersion != nil })
    let ofAnsible = current.filter { $0.kind == InstallerDocuments.k3sAnsible }
    let overridden = Set(ofAnsible.map(\.file.path).filter(Self.isOfServers).map(Self.inventory))
    // `k3s_prod.yml` overrides `k3s.yml`, also with a version that Ansible computes.
    let ofProduction = configurations.filter {
      $0.kind == InstallerDocuments.k3sAnsible && $0.node["k3s_version"] != nil
    }.map(\.file.path)
    current.removeAll { object in
      let path = object.file.path
      let stem = path.dropLast(path.lastPiece(".").count + 1)
      return object.kind == InstallerDocuments.k3sAnsible
        && (isUpgraded || path.holds("group_vars/all") && overridden.contains(Self.inventory(path))
          || ofProduction.contains { $0.hasPrefix(stem + "_prod") })
    }
    return current
  }

  /// The folder that holds `group_vars`.
  private static func inventory(_ path: String) -> String {
    path.pieces("/").prefix { $0 != "group_vars" }.joined(separator: "/")
  }

  /// Whether the file is for a group that has the servers, and so overrides the group `all` for them.
  private static func isOfServers(_ path: String) -> Bool {
    let group = path.pieces("/").drop { $0 != "group_vars" }.dropFirst().first ?? ""
    return ["cluster", "server", "master", "control", "prod", "k3s."].contains(where: group.holds)
  }

  /// Leaves out files such as `cluster-dev.yaml` and `group_vars/staging.yml`, unless all are such.
  static func nearestToProduction(_ configurations: [Object]) -> [Object] {
    let near = configurations.filter(mayBeForProduction)
    return near.isEmpty ? configurations : near
  }

  static func mayBeForProduction(_ object: Object) -> Bool {
    EnvironmentRank(object.file.path.pieces("/").suffix(2).joined(separator: "/")) <= .unknown
  }
}
