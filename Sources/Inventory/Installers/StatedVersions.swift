import Flags
import Kubernetes
import Text
import YAML

/// A version of Kubernetes, with the file that states it and the installer that it is for.
struct StatedVersion {
  let version: Version
  let installer: Installer
  let path: String
}

/// Finds the version for the files of an installer that keeps it apart from the flags.
///
/// Control planes in different folders may be different clusters. So a version applies only within
/// the largest folder around it that has at most one of them.
struct StatedVersions {
  /// For each folder, the number of control planes in it and below it.
  private var counts: [String: Int] = [:]
  /// By the path of a file, and by the folder in which they apply: one version for each minor.
  private var versions: [String: [Version]] = [:]

  init(of installer: Installer, _ described: [DescribedComponent], _ draft: Draft) {
    var homes: Set<[Substring]> = []
    for server in described where server.installer == installer && server.program == .kubeAPIServer
    {
      homes.insert(Self.home(of: server.arguments.location.path))
    }
    // Beside an inventory that sets flags, one that sets only a version is a cluster too.
    var inventories: Set<[Substring]> = []
    for object in draft.configurations where object.kind == InstallerDocuments.k3sAnsible {
      inventories.insert(Self.home(of: object.file.path))
    }
    if installer == .k3s, !homes.isDisjoint(with: inventories) { homes.formUnion(inventories) }
    for home in homes {
      for folder in Self.folders(downTo: home) { counts[folder, default: 0] += 1 }
    }
    for stated in draft.statedVersions where stated.installer == installer {
      for key in [stated.path, scope(of: stated.path)] {
        let known: [Version] = versions[key] ?? []
        if known.contains(where: { $0.minor == stated.version.minor }) { continue }
        versions[key] = known + [stated.version]
      }
    }
  }

  /// The version in the file itself, else that of its cluster; nil if there are several.
  func version(for path: String) -> Version? {
    let found: [Version] = versions[path] ?? versions[scope(of: path)] ?? []
    return found.count == 1 ? found.first : nil
  }

  private func scope(of path: String) -> String {
    let folders: [String] = Self.folders(downTo: Self.home(of: path))
    let alone: String? = folders.first { counts[$0, default: 0] < 2 }
    return alone ?? folders.last ?? ""
  }

  /// The folder of a file, without those that divide one cluster into groups, hosts or patches.
  private static func home(of path: String) -> [Substring] {
    let dividers: [Substring] = ["group_vars", "hosts", "nodes", "machines", "patches"]
    let parts: [Substring] = Array(path.pieces("/").dropLast())
    let end: Int? = parts.lastIndex { dividers.contains($0) }
    return Array(parts.prefix(end ?? parts.count))
  }

  private static func folders(downTo home: [Substring]) -> [String] {
    (0...home.count).map { home.prefix($0).joined(separator: "/") }
  }
}

extension Object {
  /// The version that it states for k3s, RKE2 or Talos.
  var statedVersion: StatedVersion? {
    let installer: Installer
    switch kind {
    case InstallerDocuments.k3sAnsible, InstallerDocuments.hetznerK3s: installer = .k3s
    case InstallerDocuments.talos, InstallerDocuments.talosPatch, InstallerDocuments.talhelper,
      InstallerDocuments.omni:
      installer = .talos
    case "Plan":
      installer = spec["upgrade"]["image"]?.text?.holds("k3s-upgrade") == true ? .k3s : .rke2
    default: return nil
    }
    guard let stated = kind == "Plan" ? plannedVersion : requestedVersion else { return nil }
    return StatedVersion(version: stated.version, installer: installer, path: file.path)
  }
}
