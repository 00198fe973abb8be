import Kubernetes
import Text
import YAML

/// Folders that each hold the configuration of a cluster of their own, as `clusters/berlin` and
/// `clusters/tokyo` do.
enum ClusterFolders {
  /// A file that names its cluster.
  private struct Sign {
    let folders: [Substring]
    let cluster: String
  }

  /// One for each cluster, if the files tell of several; files in none of their folders go to all.
  static func split(_ inputs: ClusterInputs) -> [ClusterInputs] {
    let named = split(inputs, by: names(of: inputs.found.files))
    if named.count > 1 || inputs.found.deployment.isGitOps { return named }
    return split(inputs, by: namesByAdmission(of: inputs.found.files))
  }

  /// For each file, `berlin` of `k3s/berlin/apps/shop.yaml`, where such folders have one called `cluster`
  /// and several of these hold an AdmissionConfiguration: an API server reads only one.
  private static func namesByAdmission(of files: [SourceFile]) -> [String?] {
    var homes: Set<[Substring]> = []
    var configured: Set<[Substring]> = []
    for file in files where file.path.holds("/cluster/") {
      let parts = folders(of: file)
      guard let index = parts.lastIndex(of: "cluster"), index > 0 else { continue }
      homes.insert(Array(parts[..<index]))
      if file.names(kind: "AdmissionConfiguration") { configured.insert(Array(parts[..<index])) }
    }
    let tops: Set<[Substring]> = Set(configured.map { Array($0.dropLast()) })
    guard configured.count > 1, tops.count == 1, let top = tops.first else { return [] }
    let names = homes.filter { $0.dropLast() == top[...] }.compactMap(\.last).map(String.init)
    return files.map { file -> String? in
      // `group_vars/eu_west_k3s.yml` is for the cluster `eu-west`.
      if file.path.folder.lastPiece("/") == "group_vars" {
        let group = file.path.lastPiece("/").pieces(atAnyOf: "-_.")
        let own = names.filter { group.starts(with: $0.pieces(atAnyOf: "-_.")) }
        if own.count == 1 { return own.first }
      }
      let home: [Substring] = Array(folders(of: file).prefix(top.count + 1))
      guard home.count > top.count, home.starts(with: top), homes.contains(home) else { return nil }
      return String(home[top.count])
    }
  }

  /// The same for the folders in one called `clusters`, if several of them have workloads of their own.
  /// It is a guess, so it is made only where all of them would decide the verdict.
  static func splitByWorkloads(_ inputs: ClusterInputs) -> [ClusterInputs] {
    if inputs.found.deployment.isGitOps { return [inputs] }
    let names = inputs.found.files.map { Root(title: $0.path).clusterFolder }
    let shared: Set<String> = ["base", "bases", "common", "shared", "_shared", "all", "components"]
    var counts: [String: Int] = [:]
    // One cluster cannot run a workload twice in one namespace.
    var homes: [String: String] = [:]
    var repeats = false
    for case (let file, let name?) in zip(inputs.found.files, names)
    where !shared.contains(name) && Manifests.mayRun(file) && !file.bytes.holds(" uid: ") {
      counts[name, default: 0] += 1
      if repeats { continue }
      for object in Manifests.onlyObjects(in: file)
      where object.namespace != nil && object.template?.running.first?.image != nil
        && !hasPlaceholder(object.title)
      {
        if let home = homes.updateValue(name, forKey: object.title), home != name { repeats = true }
      }
    }
    guard counts.count(where: { $0.value > 2 }) > (repeats ? 0 : 1),
      counts.count <= Environments.mostClusters,
      counts.keys.allSatisfy({ EnvironmentRank($0) == .unknown })
    else { return [inputs] }
    return split(inputs, by: names.map { $0.flatMap { counts[$0] == nil ? nil : $0 } })
  }

  /// The same for folders side by side that hold most of the workloads, and define the same ones in
  /// files of the same names: one cluster cannot run both.
  static func splitByRivals(_ inputs: ClusterInputs) -> [ClusterInputs] {
    if inputs.found.deployment.isGitOps { return [inputs] }
    let files = inputs.found.files
    // The templates of a chart say nothing about where the clusters part.
    let plain = files.filter { !$0.path.holds("/templates/") || !$0.bytes.holds("{{") }
    let running = plain.filter {
      $0.origins == nil && Manifests.mayStand(in: $0) && $0.bytes.holds("containers")
        && !$0.bytes.holds(" uid: ")
    }
    let paths = running.map(folders)
    guard let first = paths.first,
      let depth = first.indices.first(where: { depth in
        paths.contains { $0.count <= depth || $0[depth] != first[depth] }
      })
    else { return [inputs] }
    let names = Set(paths.filter { $0.count > depth }.map { $0[depth] })
    guard (2...Environments.mostClusters).contains(names.count),
      !["hosts", "nodes", "machines"].contains(first[..<depth].last)
    else { return [inputs] }
    let (workloads, placed) = workloads(in: running, byFolderAt: depth)
    // Only workloads with a namespace are proof: `kubectl -n` may put the others side by side.
    if overlapping(placed).isEmpty { return [inputs] }
    let rivals = overlapping(workloads)
    let shared: Set<Substring> = ["base", "bases", "common", "shared", "overlays", "patches"]
    guard rivals.count * 2 > workloads.count,
      rivals.allSatisfy({ EnvironmentRank(String($0)) == .unknown && !shared.contains($0) })
    else { return [inputs] }
    let homes = files.map { file -> String? in
      let path = folders(of: file)
      let isInside = path.count > depth && path.starts(with: first[..<depth])
      return isInside && rivals.contains(path[depth]) ? String(path[depth]) : nil
    }
    return split(inputs, by: homes)
  }

  /// The same for a `cluster.yml` of RKE beside a `config.yaml` of RKE2 or k3s, which cannot share a
  /// cluster with it.
  static func splitByDistribution(_ inputs: ClusterInputs) -> [ClusterInputs] {
    func has(_ kind: String, _ file: SourceFile) -> Bool {
      !Cluster.isSample(file.path) && HostPath.host(of: file.path) == nil
        && Stream(reading: file).documents.contains {
          InstallerDocuments.kind(of: $0, path: file.path) == kind
        }
    }
    let files = inputs.found.files
    var names: [String?] = files.map { file -> String? in
      guard file.path.holds("/config.yaml"), has(InstallerDocuments.rancher, file) else {
        return nil
      }
      return file.path.holds("rke2/config.yaml") ? "rke2" : "k3s"
    }
    if names.allSatisfy({ $0 == nil }) { return [inputs] }
    for (index, file) in files.enumerated()
    where file.path.isYAMLFile && file.bytes.holds("controlplane")
      && has(InstallerDocuments.rke, file)
    {
      names[index] = "rke"
    }
    return names.contains("rke") ? split(inputs, by: names) : [inputs]
  }

  /// By the name of a folder, the files and names of its workloads: all, and those with a namespace.
  private static func workloads(in files: [SourceFile], byFolderAt depth: Int)
    -> (all: [Substring: Set<String>], placed: [Substring: Set<String>])
  {
    var all: [Substring: Set<String>] = [:]
    var placed = all
    for (file, path) in zip(files, files.map(folders)) where path.count > depth {
      let inner = file.path.pieces("/").dropFirst(depth + 1).joined(separator: "/")
      // Each host has the same static pods, and a patch names no image.
      for object in Manifests.onlyObjects(in: file)
      where object.kind != "Pod" && object.template?.running.first?.image != nil
        && !hasPlaceholder(object.title)
      {
        let key = "\(inner) \(object.title)"
        all[path[depth], default: []].insert(key)
        if object.namespace != nil { placed[path[depth], default: []].insert(key) }
      }
    }
    return (all, placed)
  }

  /// The folders that have several workloads in common with another one, and most of the smaller's.
  private static func overlapping(_ workloads: [Substring: Set<String>]) -> [Substring] {
    workloads.filter { name, own in
      workloads.contains { other in
        let count = own.intersection(other.value).count
        return other.key != name && count > 1 && count * 2 > min(own.count, other.value.count)
      }
    }.map(\.key)
  }

  private static func split(_ inputs: ClusterInputs, by names: [String?]) -> [ClusterInputs] {
    let ranked = Set(names.compactMap(\.self)).map { (rank: EnvironmentRank($0), name: $0) }
      .sorted { $0 < $1 }
    if ranked.isEmpty { return [inputs] }
    // Nothing may move to a cluster that does not decide the verdict.
    let areEqual = ranked.allSatisfy { $0.rank == ranked[0].rank }
    let names = areEqual ? withDeployed(names, of: inputs.found) : names
    return ranked.map { rank, name in
      var found = inputs.found
      if ranked.count > 1 { found.speaksOfOneNode = false }
      found.count = found.count ?? found.files.count
      found.files = zip(found.files, names).filter { $1 == nil || $1 == name }.map(\.0)
      return ClusterInputs(name: name, isDecisive: rank == ranked[0].rank, found: found)
    }
  }

  /// What GitOps builds belongs to one cluster, if its folders have the name of that one and of no other.
  private static func withDeployed(_ names: [String?], of found: FoundInputs) -> [String?] {
    let built = zip(found.files, names).filter { $0.origins != nil && $1 == nil }
    let named = Set(built.flatMap { folders(of: $0.0).map(String.init) })
      .intersection(names.compactMap(\.self))
    guard found.deployment.isGitOps, named.count == 1,
      !zip(found.files, names).contains(where: {
        $0.origins != nil && $1 != nil && $1 != named.first
      })
    else { return names }
    return zip(found.files, names).map { $1 ?? ($0.origins == nil ? nil : named.first) }
  }

  /// For each file, the folder of its cluster; nil if it is in none, or the files tell of only one.
  static func names(of files: [SourceFile]) -> [String?] {
    let signs = files.compactMap { file -> Sign? in
      guard let name = cluster(of: file) else { return nil }
      // What a program renders the configuration from is no cluster of its own.
      if folders(of: file).contains("templates"), case .foreign = InputKind(of: file) { return nil }
      return Sign(folders: folders(of: file), cluster: name)
    }
    guard let level = level(at: signs) else { return files.map { _ in nil } }
    let names = Set(signs.map { $0.folders[level] })
    let top = signs[0].folders[..<level]
    return files.map { file in
      let folders = folders(of: file)
      guard folders.count > level, folders[..<level] == top, names.contains(folders[level])
      else { return nil }
      return String(folders[level])
    }
  }

  /// The depth at which the folders part: all files of one cluster have to lie in one folder there,
  /// and no folder may hold two.
  private static func level(at signs: [Sign]) -> Int? {
    guard let first = signs.first, Set(signs.map(\.cluster)).count > 1 else { return nil }
    let shortest = signs.map(\.folders.count).min() ?? 0
    guard
      let level = (0..<shortest).first(where: { level in
        signs.contains { $0.folders[level] != first.folders[level] }
      })
    else { return nil }
    // Hosts that disagree are still hosts of one cluster.
    if level > 0, ["hosts", "nodes", "machines"].contains(first.folders[level - 1]) { return nil }
    let pairs = Set(signs.map { [String($0.folders[level]), $0.cluster] })
    let isOneToOne =
      Set(pairs.map(\.first)).count == pairs.count && Set(pairs.map(\.last)).count == pairs.count
    return isOneToOne ? level : nil
  }

  private static func folders(of file: SourceFile) -> [Substring] {
    file.path.pieces("/").dropLast()
  }

  private static func isInventory(_ file: SourceFile) -> Bool {
    let name = file.path.lastPiece("/")
    return (name.hasPrefix("hosts.") || name.hasPrefix("inventory.")) && !name.hasSuffix(".py")
      && (file.bytes.holds("kube_control_plane") || file.bytes.holds("kube-master"))
  }

  /// The folders with the inventory `local` as Kubespray brings it, if there is a real one beside them.
  static func stockInventories(in found: FoundInputs) -> [String] {
    func isStock(_ file: SourceFile) -> Bool {
      file.path.lastPiece("/") == "hosts.ini" && file.path.folder.lastPiece("/") == "local"
        && file.bytes.holds("node1 ansible_connection=local local_release_dir=")
        && !file.bytes.holds("node2") && !file.bytes.holds("ansible_host")
    }
    let stock = found.files.filter(isStock)
    if stock.isEmpty { return [] }
    let hasReal = found.files.contains {
      isInventory($0) && !isStock($0) && SetAside.folder(of: $0, named: found.named) == nil
    }
    return hasReal ? stock.map { "\($0.path.folder)/" } : []
  }

  /// The name in a file of Omni or k0sctl that lists machines, which only one cluster can have.
  static func owner(ofMachinesIn file: SourceFile) -> String? {
    guard file.names(kind: "ControlPlane") || file.bytes.holds("k0sctl.k0sproject.io/"),
      !file.bytes.holds("${"), !file.bytes.holds("{{")
    else { return nil }
    return cluster(of: file)
  }

  /// The name or the address that tells the cluster of a file from others.
  private static func cluster(of file: SourceFile) -> String? {
    // Each inventory of Kubespray has a folder with its variables.
    if isInventory(file) { return String(file.path.folder) }
    let marks: [StaticString] = [
      "kubeadm.k8s.io/", "kops.k8s.io/", "k0sctl.k0sproject.io/", "eksctl.io/", "clusterName:",
      "kops/v1",
    ]
    guard marks.contains(where: { file.bytes.holds($0) }) || file.names(kind: "ControlPlane")
    else { return nil }
    return Stream(reading: file).documents.lazy.compactMap(cluster).first
  }

  private static func cluster(_ node: Node) -> String? {
    let group = node["apiVersion"]?.string?.pieces("/").first
    switch (group, node["kind"]?.string) {
    case ("kubeadm.k8s.io", "ClusterConfiguration"):
      // Without an endpoint, no second host can join the control plane.
      return (node["controlPlaneEndpoint"] ?? node["networking"]["podSubnet"])?.string
    case ("kops.k8s.io", "Cluster"), ("kops", "Cluster"), ("k0sctl.k0sproject.io", _),
      ("eksctl.io", "ClusterConfig"):
      return node["metadata"]["name"]?.string
    case (nil, "Cluster") where ListedControlPlane.isOfOmni(node): return node["name"]?.string
    // Talos and talhelper.
    case (nil, nil):
      // Workers alone are no cluster, and may reach the API by another address.
      if node["machine"]["type"]?.text == "worker" { return nil }
      guard let endpoint = node["cluster"]["controlPlane"]["endpoint"] ?? node["endpoint"] else {
        return nil
      }
      // Workers cannot reach this one, so a patch replaces it. KubePrism has another port.
      let url: String = endpoint.string ?? ""
      return url.hasSuffix(":6443") && URLHost.isLoopback(URLHost.of(url) ?? "")
        ? nil : endpoint.string
    default: return nil
    }
  }
}
