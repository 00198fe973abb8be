public import Flags
import Kustomize
public import Text

/// The version that Terraform or OpenTofu gives to the cluster of a provider.
///
/// It is not `Cluster.version`: the manifests beside it may be for another cluster, and the provider
/// may have upgraded this one since.
public struct TerraformVersion: Sendable {
  public let version: Version
  /// The literal, which may be in a local value, a call of the module or a `.tfvars` file.
  public let location: Location
  public let isOfEKS: Bool
  /// Whether it has the support plan of AKS that adds a year.
  public let hasLongTermSupport: Bool
  /// Whether it is the default of a variable that a pipeline may set.
  public let isDefault: Bool
}

/// The clusters that the files of Terraform in the input create.
struct TerraformClusters {
  private typealias Value = TerraformBlock.Value

  /// The files of one folder.
  private struct Module {
    var locals: [Substring: Value] = [:]
    var defaults: [Substring: Value] = [:]
    /// The `version_prefix` of each data source, by the expression for its latest version.
    var prefixes: [Substring: Value] = [:]
    /// The attributes of the `.tfvars` files in the folder and in those below that are no modules.
    var assignments: [TerraformBlock] = []
    /// The blocks that call it.
    var calls: [TerraformBlock] = []
  }

  /// One for each minor version, the oldest first; only those for production if any is.
  private(set) var versions: [TerraformVersion] = []
  /// Whether `versions` tells of every cluster that may be for production.
  private(set) var knowsAllVersions = true
  private var modules: [String: Module] = [:]
  private var clusters: [TerraformBlock] = []
  private var ranks: [String: EnvironmentRank] = [:]
  /// So that modules that call each other cannot keep the reader busy.
  private var steps = 20_000
  private let named: [String]

  /// registry.terraform.io: the resources, and their attribute for the version. That of GKE is only a
  /// minimum.
  private static let resources: [Substring: Substring] = [
    "aws_eks_cluster": "version", "azurerm_kubernetes_cluster": "kubernetes_version",
    "digitalocean_kubernetes_cluster": "version", "linode_lke_cluster": "k8s_version",
    "oci_containerengine_cluster": "kubernetes_version", "google_container_cluster": "",
  ]

  init(in found: FoundInputs) {
    named = found.named
    let files = found.files.filter {
      [".tf", ".tofu", ".tfvars"].contains(where: $0.path.hasSuffix)
    }
    guard
      files.contains(where: {
        ["_cluster\"", "-modules/", "/eks", "/aks/"].contains(where: $0.bytes.holds)
      })
    else { return }
    knowsAllVersions = !found.files.contains {
      $0.path.hasSuffix(".tfvars.json") || $0.path.hasSuffix(".tf.json")
    }
    let own = found.deployment.names.own
    for file in files {
      // For the cluster `stage`, the folder `stage` is what production's is for production.
      let rank = rank(of: file.path)
      let isOwn = SetAside.part(of: file.path, below: named).pieces("/").contains(own[...])
      ranks[file.path] = isOwn && rank == EnvironmentRank(own) ? min(rank, .unknown) : rank
    }
    let blocks = files.sorted { $0.path < $1.path }.flatMap(TerraformBlock.all)
    for block in Self.overridden(blocks.filter { !$0.labels.isEmpty }) { add(block) }
    // Beside a cluster that is certainly one, a module called `eks` may only add to it.
    if !clusters.allSatisfy(\.callsOtherEKS), clusters.contains(where: \.callsOtherEKS) {
      clusters.removeAll(where: \.callsOtherEKS)
      knowsAllVersions = false
    }
    for block in blocks where block.file.path.hasSuffix(".tfvars") && block.labels.isEmpty {
      let above = TreePath.folders(above: block.file.path)
      if let folder = above.first(where: { modules[$0] != nil }) {
        modules[folder]?.assignments.append(block)
      }
    }
    findVersions(for: found.deployment.names)
  }

  /// Whether there are clusters, and all of them are of GKE Autopilot.
  var areOfAutopilot: Bool {
    !clusters.isEmpty
      && clusters.allSatisfy {
        $0.values["enable_autopilot"]?.text == "true" || $0.source.holds("-autopilot-")
      }
  }

  /// developer.hashicorp.com/terraform/language/files/override
  private static func overridden(_ blocks: [TerraformBlock]) -> [TerraformBlock] {
    func key(_ block: TerraformBlock) -> String {
      "\(block.folder) \(block.labels.joined(separator: " "))"
    }
    func isOverride(_ block: TerraformBlock) -> Bool {
      block.file.path.pieces(atAnyOf: "/_.").dropLast().last == "override"
    }
    var overrides = Dictionary(grouping: blocks.filter(isOverride), by: key)
    let merged = blocks.filter { !isOverride($0) }.map { block in
      let own = block.labels == ["locals"] ? nil : overrides.removeValue(forKey: key(block))
      return (own ?? []).reduce(into: block) { $0.override(with: $1) }
    }
    // Of local values, the last one counts.
    return merged + blocks.filter { $0.labels == ["locals"] && isOverride($0) }
  }

  private mutating func add(_ block: TerraformBlock) {
    if modules[block.folder] == nil { modules[block.folder] = Module() }
    if block.labels == ["locals"] {
      modules[block.folder]?.locals.merge(block.values) { _, new in new }
    } else if block.labels.first == "variable", let name = block.labels.last {
      modules[block.folder]?.defaults[name] = block.values["default"]
    } else if block.labels.first == "data", let prefix = block.values["version_prefix"] {
      let latest = block.labels.joined(separator: ".") + ".latest_version"
      modules[block.folder]?.prefixes[latest[...]] = Value(
        text: prefix.text.dropLast(prefix.text.hasSuffix(".") ? 1 : 0), location: prefix.location)
    }
    let source = block.source
    if source.hasPrefix("."), let folder = TreePath.join(block.folder, String(source)) {
      modules[folder, default: Module()].calls.append(block)
    }
    let isModule =
      (source.holds("/eks/aws") || source.holds("/kubernetes-engine/"))
      && (source.holds("-cluster") || !source.holds("//"))
    if isModule || block.callsEKS || block.callsAKS || Self.resources[block.resourceType] != nil {
      clusters.append(block)
    } else if !source.hasPrefix("."),
      block.values["cluster_version"] ?? block.values["kubernetes_version"] != nil
    {
      knowsAllVersions = false
    }
  }

  private mutating func findVersions(for names: (own: String, all: [String])) {
    var found: [TerraformVersion] = []
    for cluster in clusters where mayBeForProduction(cluster) {
      let isOfEKS = cluster.callsEKS || cluster.resourceType == "aws_eks_cluster"
      let values = cluster.versionThatStays(Self.resources).map {
        literals(of: $0, in: cluster.folder)
      }
      let known = (values ?? []).compactMap { value, isDefault in
        Version(value.text).flatMap {
          $0.major == 1 && $0.minor > 9
            ? TerraformVersion(
              version: $0.release, location: value.location, isOfEKS: isOfEKS,
              hasLongTermSupport: cluster.values["support_plan"]?.text == "AKSLongTermSupport",
              isDefault: isDefault)
            : nil
        }
      }
      if known.isEmpty || known.count != values?.count { knowsAllVersions = false }
      found += known
    }
    // Of several clusters, the path names the one that a version is for; else the first reports it.
    found.removeAll { version in
      let path = SetAside.part(of: version.location.path, below: named)
      let parts = path.hasSuffix(".tfvars") ? path.dropLast(7).pieces("/") : path.pieces("/")
      let owner = parts.last { names.all.contains(String($0)) }.map(String.init)
      if owner == nil, !names.all.isEmpty { knowsAllVersions = false }
      return (owner ?? names.all.first ?? names.own) != names.own
    }
    let best = min(found.compactMap { ranks[$0.location.path] }.min() ?? .unknown, .unknown)
    let others = found.filter { ranks[$0.location.path] == .unknown && best != .unknown }
    if !others.isEmpty || found.contains(where: \.isDefault) { knowsAllVersions = false }
    // Of those with one version, the first has the fewest excuses.
    var kept: Set<Version> = []
    versions = found.filter { ranks[$0.location.path] == best }.sorted {
      ($0.version, $0.isDefault ? 1 : 0, $0.isOfEKS ? 1 : 0) < (
        $1.version, $1.isDefault ? 1 : 0, $1.isOfEKS ? 1 : 0
      )
    }.filter { kept.insert($0.version).inserted }
  }

  /// By its path, and by those of the calls of its module.
  private mutating func mayBeForProduction(_ block: TerraformBlock, depth: Int = 0) -> Bool {
    guard ranks[block.file.path] ?? .unknown <= .unknown, spend(depth) else { return false }
    if block.isConditional {
      knowsAllVersions = false
      return false
    }
    let calls = modules[block.folder]?.calls ?? []
    return calls.isEmpty || calls.prefix(100).contains { mayBeForProduction($0, depth: depth + 1) }
  }

  private mutating func spend(_ depth: Int) -> Bool {
    steps -= 1
    if steps > 0, depth < 8 { return true }
    knowsAllVersions = false
    return false
  }

  private func rank(of file: String) -> EnvironmentRank {
    let path = SetAside.part(of: file, below: named)
    let isUnused = path.pieces(atAnyOf: "/-_.").contains { $0 == "old" || $0 == "sample" }
    return isUnused || SetAside.folder(in: path) != nil
      ? .development : EnvironmentRank(String(path))
  }

  /// What a value stands for, through local values, calls of the module and `.tfvars` files. What cannot
  /// be followed stays as it is.
  private mutating func literals(of value: Value, in folder: String, depth: Int = 0)
    -> [(value: Value, isDefault: Bool)]
  {
    let name = value.text.lastPiece(".")
    guard spend(depth), let module = modules[folder] else { return [(value, false)] }
    if let next = value.text == "local.\(name)" ? module.locals[name] : module.prefixes[value.text]
    {
      return literals(of: next, in: folder, depth: depth + 1)
    }
    guard value.text == "var.\(name)" else { return [(value, false)] }
    let usual = module.defaults[name] ?? value
    if !module.calls.isEmpty {
      return module.calls.prefix(100).flatMap { call -> [(Value, Bool)] in
        guard mayBeForProduction(call, depth: depth + 1) else { return [] }
        return call.values[name].map { literals(of: $0, in: call.folder, depth: depth + 1) }
          ?? [(usual, false)]
      }
    }
    // Nothing in the input calls this module, so nothing tells its values.
    if SetAside.part(of: folder + "/", below: named).pieces("/").contains("modules") {
      return [(value, false)]
    }
    steps -= module.assignments.count
    let files = module.assignments.filter { $0.values[name] != nil }
    // Those that are named with -var-file beat `*.auto.tfvars`, and these beat `terraform.tfvars`.
    let automatic =
      files.last { $0.folder == folder && $0.file.path.hasSuffix(".auto.tfvars") }
      ?? files.first { $0.file.path == TreePath.join(folder, "terraform.tfvars") }
    let chosen = files.filter {
      $0.folder != folder
        || !$0.file.path.hasSuffix(".auto.tfvars")
          && $0.file.path.lastPiece("/") != "terraform.tfvars"
    }
    let isForProduction = chosen.contains { ranks[$0.file.path] == .production }
    let used =
      chosen.filter { ranks[$0.file.path] ?? .unknown <= .unknown }
      + (isForProduction ? [] : automatic.map { [$0] } ?? [])
    return used.isEmpty ? [(usual, true)] : used.compactMap { $0.values[name] }.map { ($0, false) }
  }
}

extension TerraformBlock {
  fileprivate var resourceType: Substring {
    labels.count == 3 && labels[0] == "resource" ? labels[1] : ""
  }

  /// The module that the block calls; empty for other blocks.
  fileprivate var source: Substring { labels.first == "module" ? values["source"]?.text ?? "" : "" }

  fileprivate var callsEKS: Bool { source.hasSuffix("/eks/aws") || callsOtherEKS }

  fileprivate var callsAKS: Bool { source.lowercased() == "azure/aks/azurerm" }

  /// Whether it calls a module named `eks` in another repository.
  fileprivate var callsOtherEKS: Bool {
    !source.hasPrefix(".") && source.prefix { $0 != "?" }.hasSuffix("/eks")
  }

  /// Whether it may create nothing.
  var isConditional: Bool {
    values["count"].map { $0.text != "1" } ?? false || values["for_each"] != nil
      || values["create"].map { $0.text != "true" } ?? false
  }

  /// The version of a cluster, unless Terraform or the provider lets the cluster run another one.
  fileprivate func versionThatStays(_ attributes: [Substring: Substring]) -> Value? {
    // learn.microsoft.com/azure/aks/auto-upgrade-cluster: the other channels keep the minor version.
    let hasChannel = ["automatic_upgrade_channel", "automatic_channel_upgrade"].contains { name in
      values[name].map { !["patch", "node-image", "null"].contains($0.text) } ?? false
    }
    // docs.aws.amazon.com/eks/latest/userguide/view-upgrade-policy.html
    if hasChannel || hasStandardSupport { return nil }
    // Version 21 of the module for EKS has renamed its variable.
    let names: [Substring] =
      callsEKS || callsAKS
      ? ["cluster_version", "kubernetes_version"] : [attributes[resourceType] ?? ""]
    guard let name = names.first(where: { values[$0] != nil }),
      ignored.isDisjoint(with: [name, "all"])
    else { return nil }
    return values[name]
  }
}
