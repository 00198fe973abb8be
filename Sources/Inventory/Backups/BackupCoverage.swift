import Flags
public import Kubernetes
import Text
public import YAML

/// The workloads whose volumes are in scheduled backups.
public struct BackupCoverage {
  private let cluster: Cluster
  private let namespaced: Set<String>
  private let isEverywhere: Bool
  private let takesSnapshots: Bool
  /// Templates that take whole namespaces.
  private let schedules: [Node]
  /// Templates that save only the volumes that an annotation of the pod lists.
  private let onRequest: [Node]
  /// Templates that select by labels, by the first `key=value`; those without one under "".
  private var selecting: [String: [Node]] = [:]
  /// The namespaces that schedules without a label selector include or exclude.
  private var wholeNamespaces: [String: Bool] = [:]
  private let policies: [Object]
  /// The names and the groups of Longhorn's backup jobs.
  private let jobs: Set<String>

  /// By the namespace to which they are limited; the others under nil.
  private let plans: [String?: [BackupPlan]]

  public var hasPlans: Bool { !plans.isEmpty }
  /// Whether Velero's server makes file-system backups the default.
  public let savesFiles: Bool

  public init(_ cluster: Cluster) {
    self.cluster = cluster
    let plans = cluster.backups.plans
    self.plans = Dictionary(grouping: plans) { $0.tool == .namespaced ? $0.object.namespace : nil }
    isEverywhere = plans.contains { plan in
      let spec = plan.object.spec
      return plan.tool == .everywhere && !["Policy", "RecurringJob"].contains(plan.object.kind)
        || plan.tool == .velero && spec["paused"]?.bool != true && spec["template"] == nil
    }
    let objects = plans.map(\.object)
    policies = objects.filter { $0.kind == "Policy" }
    jobs = Set(
      objects.filter { $0.kind == "RecurringJob" }.flatMap { job -> [String] in
        [job.name] + job.spec["groups"].items.compactMap(\.text)
      })
    let byFiles = cluster.backups.fileBackupFlag != nil
    savesFiles = byFiles
    namespaced = Set(
      plans.lazy.filter { $0.tool == .namespaced && $0.onlyClaim == nil }.compactMap(
        \.object.namespace))
    let active: [Node] =
      plans
      .filter { $0.tool == .velero && $0.object.spec["paused"]?.bool != true }
      .compactMap { $0.object.spec["template"] }
    takesSnapshots = active.contains { $0["snapshotVolumes"]?.bool != false }
    let templates = active.filter { Self.savesVolumes($0, byFiles) }
    onRequest = active.filter { Self.takesClaims($0) && !Self.savesVolumes($0, byFiles) }
    schedules = templates.filter { !Self.selectsLabels($0) }
    for template in templates where Self.selectsLabels(template) {
      for key in Self.keys(of: template) { selecting[key, default: []].append(template) }
    }
  }

  public mutating func covers(_ workload: Workload) -> Bool {
    if isEverywhere { return true }
    let namespace = workload.namespace ?? ""
    if namespaced.contains(namespace) || isSelected(workload) == true { return true }
    if plans[workload.namespace]?.contains(where: { $0.savesClaim(of: workload) }) == true {
      return true
    }
    if isLeftOut(workload) { return false }
    if optsOut(workload) { return false }
    if let known = wholeNamespaces[namespace], known { return true }
    if wholeNamespaces[namespace] == nil {
      let covered = schedules.contains { Self.includes($0, namespace) }
      wholeNamespaces[namespace] = covered
      if covered { return true }
    }
    if Self.listsAllClaims(of: workload, in: "backup-volumes") {
      let isSaved = onRequest.contains {
        Self.includes($0, namespace)
          && (!Self.selectsLabels($0) || Self.selects($0, [workload.template.labels]))
      }
      if isSaved { return true }
    }
    let own = labels(of: workload)
    let pairs = own.flatMap(\.pairs).map { "\($0.key)=\($0.value)" }
    return Set(pairs + [""]).contains { key in
      (selecting[key] ?? []).contains {
        Self.includes($0, namespace) && Self.selects($0, own)
      }
    }
  }

  /// The field of a Velero schedule that leaves out the volumes of a namespace.
  public static func exclusion(of namespace: String, in schedule: Object, savesFiles: Bool) -> (
    field: String, node: Node
  )? {
    let template = schedule.spec["template"]
    if let node = template["excludedNamespaces"].items.first(where: { matches($0, namespace) }) {
      return ("excludedNamespaces", node)
    }
    if let template, includes(template, namespace), savesVolumes(template, savesFiles),
      let node = template["labelSelector"].given
    {
      return ("labelSelector", node)
    }
    guard let template, includes(template, namespace), !savesVolumes(template, savesFiles),
      let node = template["snapshotVolumes"], node.bool == false
    else { return nil }
    return ("snapshotVolumes", node)
  }

  /// Whether a label excludes it from Velero's backups.
  public func isLeftOut(_ workload: Workload) -> Bool {
    let key = "velero.io/exclude-from-backup"
    let claims = labels(of: workload).dropFirst()
    return !claims.isEmpty && claims.allSatisfy { $0[key] == "true" }
  }

  /// Whether an annotation excludes its claims from file backups, and neither a snapshot nor a hook that
  /// dumps the data replaces these.
  public func optsOut(_ workload: Workload) -> Bool {
    Self.listsAllClaims(of: workload, in: "backup-volumes-excludes") && !takesSnapshots
      && workload.template.annotations["pre.hook.backup.velero.io/command"] == nil
  }

  /// Whether a backup template includes volume data, through snapshots or the node agent.
  private static func savesVolumes(_ template: Node, _ savesFiles: Bool) -> Bool {
    let field = template["defaultVolumesToFsBackup"] ?? template["defaultVolumesToRestic"]
    let byFiles = field?.bool ?? savesFiles
    return (byFiles || template["snapshotVolumes"]?.bool != false) && takesClaims(template)
  }

  static func takesClaims(_ template: Node) -> Bool {
    func list(_ field: String) -> [String] { template[field].items.compactMap(\.text) }
    let claims = ["persistentvolumeclaims", "pvc", "persistentvolumeclaim"]
    let volumes = ["persistentvolumes", "pv", "persistentvolume"]
    let out =
      list("excludedResources") + list("excludedNamespaceScopedResources")
      + list("excludedClusterScopedResources")
    if out.contains(where: { $0 == "*" || claims.contains($0) || volumes.contains($0) }) {
      return false
    }
    let taken = list("includedResources") + list("includedNamespaceScopedResources")
    return taken.isEmpty || taken.contains { $0 == "*" || $0 == "pods" || claims.contains($0) }
  }

  /// Whether a plan is for the objects of a namespace besides its own, or leaves them out on purpose.
  public static func isMeant(_ namespace: String, by plan: BackupPlan) -> Bool {
    guard plan.tool == .velero else { return plan.tool == .everywhere }
    let included = plan.object.spec["template"]["includedNamespaces"].items
    return included.isEmpty || included.contains { $0.isUnknown || matches($0, namespace) }
  }

  static func includes(_ template: Node, _ namespace: String) -> Bool {
    let included = template["includedNamespaces"].items
    return (included.isEmpty || included.contains { matches($0, namespace) })
      && !template["excludedNamespaces"].items.contains { matches($0, namespace) }
  }

  /// Since Velero 1.18, a namespace may be a pattern such as `shop-*`.
  private static func matches(_ pattern: Node, _ namespace: String) -> Bool {
    Glob((pattern.text ?? "").utf8).matches(Array(namespace.utf8)[...])
  }

  static func selectsLabels(_ template: Node) -> Bool {
    let selector = LabelSelector(template["labelSelector"])
    return selector.map { !$0.isEmpty } ?? false || !template["orLabelSelectors"].items.isEmpty
  }

  private static func selectors(of template: Node) -> [LabelSelector] {
    let one = [template["labelSelector"]].compactMap { $0 }
    return (one + template["orLabelSelectors"].items).compactMap { LabelSelector($0) }
  }

  /// The labels without which no selector of the template matches.
  private static func keys(of template: Node) -> Set<String> {
    Set(
      selectors(of: template).map { selector in
        Labels(selector.node["matchLabels"]).pairs.first.map { "\($0.key)=\($0.value)" } ?? ""
      })
  }

  /// Whether the annotation of the pods lists each volume that is a claim.
  private static func listsAllClaims(of workload: Workload, in annotation: String) -> Bool {
    guard let listed = workload.template.annotations["backup.velero.io/" + annotation] else {
      return false
    }
    let mounted = workload.template.volumes.filter { $0["persistentVolumeClaim"].given != nil }
    let own = workload.object.spec["volumeClaimTemplates"].items.compactMap { $0["metadata"] }
    let names = Set(listed.pieces(",").map { String($0) })
    return (mounted + own).allSatisfy { names.contains($0["name"]?.text ?? "") }
  }

  /// Velero adds the claims of selected pods, but not the pods of a selected workload. So the first of
  /// the `labels`, those of the pods, may match, or all the others, those of the claims.
  private static func selects(_ template: Node, _ labels: [Labels]) -> Bool {
    let selectors = selectors(of: template)
    func matches(_ labels: Labels) -> Bool { selectors.contains { $0.matches(labels) } }
    return labels.prefix(1).contains(where: matches)
      || labels.count > 1 && labels.dropFirst().allSatisfy(matches)
  }

  private func labels(of workload: Workload) -> [Labels] {
    let claims =
      cluster.claims(of: workload)?.map(\.node)
      ?? workload.object.spec["volumeClaimTemplates"].items
    return [workload.template.labels]
      + claims.map { Labels($0["metadata"]["labels"]) }
  }
}

extension BackupCoverage {
  /// Whether Kasten or Longhorn backs up the volumes; nil if the input does not tell.
  public func isSelected(_ workload: Workload) -> Bool? {
    var answers: [Bool?] = policies.map { policy($0, selects: workload) }
    if !jobs.isEmpty {
      let own: [Bool?] = (cluster.claims(of: workload) ?? []).map { isInJob($0) }
      answers.append(Set(own).count == 1 ? own[0] : nil)
    }
    if answers.contains(true) { return true }
    return answers.contains(nil) ? nil : false
  }

  /// Whether the volumes that an operator makes for an object, of the class with this name, may be in a
  /// backup. Their labels are not known.
  public func mayCover(volumesOf object: Object, className: String?) -> Bool {
    let keys: [String?] = object.namespace == nil ? Array(plans.keys) : [object.namespace, nil]
    return keys.flatMap { plans[$0] ?? [] }.contains { plan in
      let spec = plan.object.spec
      switch plan.tool {
      case .velero:
        guard let template = spec["template"], let namespace = object.namespace else { return true }
        return Self.includes(template, namespace) && Self.takesClaims(template)
      case .namespaced:
        // VolSync saves one claim.
        return spec["sourcePVC"]?.text?.hasPrefix(object.name + "-") ?? true
      case .everywhere:
        guard plan.object.kind == "RecurringJob",
          let storage = cluster.storageClass(named: className, for: object)
        else { return true }
        return storage.node["provisioner"]?.text == "driver.longhorn.io"
          && isInJob(storage, labels: object.spec["inheritedMetadata"]["labels"])
      }
    }
  }

  /// A policy of Kasten selects namespaces by name or pattern, or applications by labels.
  private func policy(_ policy: Object, selects workload: Workload) -> Bool? {
    guard let selector = LabelSelector(policy.spec["selector"]), !selector.isEmpty,
      let namespace = workload.namespace
    else { return nil }
    let key = "k10.kasten.io/appNamespace"
    var included = [selector.node["matchLabels"][key]].compactMap { $0 }
    for term in selector.node["matchExpressions"].items where term["key"]?.text == key {
      let names = term["values"].items
      if term["operator"]?.text == "In" {
        included += names
      } else if names.contains(where: { Self.matches($0, namespace) }) {
        return false
      }
    }
    if !included.isEmpty, selector.keys.allSatisfy({ $0 == key }) {
      return included.contains { Self.matches($0, namespace) }
    }
    let isMatch =
      selector.matches(workload.object.labels)
      || cluster.traffic.namespaceMatches(selector, namespace) == true
    return isMatch ? true : nil
  }

  /// A volume of Longhorn gets its jobs from its claim or its class, or is in the group `default`.
  /// Jobs can also be assigned to the volume itself.
  private func isInJob(_ claim: StorageClaim) -> Bool? {
    guard let storage = cluster.storageClass(of: claim) else { return nil }
    guard storage.node["provisioner"]?.text == "driver.longhorn.io" else { return false }
    return isInJob(storage, labels: claim.node["metadata"]["labels"]) ? true : nil
  }

  private func isInJob(_ storage: Object, labels written: Node?) -> Bool {
    let labels = Labels(written)
    var names = (storage.node["parameters"]["recurringJobSelector"]?.text ?? "").pieces("\"")
    let source = "recurring-job.longhorn.io/source"
    if labels[source] == "enabled" {
      names = labels.pairs
        .filter { $0.key.hasPrefix("recurring-job") && $0.key != source && $0.value == "enabled" }
        .map { $0.key.lastPiece("/") }
    }
    if names.isEmpty { names = ["default"] }
    return names.contains { jobs.contains(String($0)) }
  }
}
