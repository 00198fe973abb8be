import Inventory
import Kubernetes
import Text
import YAML

extension Storage {
  static let retainedDatabases = Rule(
    "storage/retained-databases",
    title: "Database volumes are kept when their claim is deleted",
    problem: "Database volume is deleted with its claim",
    severity: .low,
    why: """
      With the reclaim policy Delete, a database's disk is deleted with its claim, for example \
      when its namespace is deleted or a GitOps tool prunes the claim. You can then recover only \
      from a backup.
      """,
    fix: """
      Set persistentVolumeReclaimPolicy: Retain on each of the database's PersistentVolumes with \
      kubectl patch pv; this needs no restart. Do not recreate the claim: that deletes the data. A \
      claim's StorageClass and a StatefulSet's volumeClaimTemplates are immutable, so use a \
      StorageClass with reclaimPolicy: Retain only for new databases.
      """,
    examples: """
      -- StatefulSet shop/↓db --
      spec.volumeClaimTemplates: [{metadata: {name: data}, spec: {storageClassName: fast}}]
      spec.template.spec.containers:
      - {name: db, image: "mysql:8.4", volumeMounts: [{name: data, mountPath: /var/lib/mysql}]}
      # passes
      -- StorageClass fast --
      provisioner: ebs.csi.aws.com
      reclaimPolicy: Retain
      # fails: the default policy is Delete
      -- StorageClass fast --
      provisioner: ebs.csi.aws.com
      """,
    further: """
      # passes: the policy of the existing volume counts
      -- StorageClass fast --
      provisioner: ebs.csi.aws.com
      -- PersistentVolume a --
      spec: {persistentVolumeReclaimPolicy: Retain, claimRef: {namespace: shop, name: data-db-0}}
      # fails
      -- PersistentVolume a --
      spec: {persistentVolumeReclaimPolicy: Delete, claimRef: {namespace: shop, name: data-db-0}}
      # not assessed: the class is not in the input
      -- StorageClass slow --
      provisioner: ebs.csi.aws.com
      # fails: CloudNativePG with the default class
      -- no StatefulSet shop/db --
      -- StorageClass standard --
      metadata.annotations: {storageclass.kubernetes.io/is-default-class: "true"}
      provisioner: ebs.csi.aws.com
      -- db.yaml --
      {apiVersion: postgresql.cnpg.io/v1, kind: Cluster, metadata: {name: ↓db}, spec: {storage: {size: 9Gi}}}
      """,
    judging: \.claimingDatabases
  ) { database, cluster in
    if cluster.isForDevelopment(database.object) { return .notApplicable }
    guard let claims = database.claims else {
      return .notAssessed(missing: .objects("PersistentVolumeClaim"))
    }
    var result = Verdict.notApplicable
    for claim in claims {
      let verdict = database.volumes.reclaiming(of: claim, in: database.object.namespace)
      if case .fails = verdict { return verdict }
      if case .notAssessed = result { continue }
      result = verdict
    }
    return result
  }
}

private struct ClaimingDatabase: ObjectSubject {
  let object: Object
  /// The claims with its data; nil if one is not in the input.
  let claims: [DataClaim]?
  let volumes: VolumeIndex
}

private struct DataClaim {
  /// For a template, what the names of its claims have before their number.
  let name: String
  let isTemplate: Bool
  let spec: Node?
  let storageClass: Object?

  func stands(for other: String?) -> Bool {
    guard isTemplate, let other else { return other == name }
    return other.hasPrefix(name) && Int(other.dropFirst(name.count)) != nil
  }
}

extension Cluster {
  fileprivate var claimingDatabases: [ClaimingDatabase] {
    let volumes = VolumeIndex(self)
    let operated = objects("Cluster", group: "postgresql.cnpg.io").map {
      database -> ClaimingDatabase in
      let storage = database.spec["storage"]
      let name: Node? = storage["storageClass"].given ?? storage["pvcTemplate"]["storageClassName"]
      let claim = DataClaim(
        name: "\(database.name)-", isTemplate: true, spec: storage["pvcTemplate"],
        storageClass: storageClass(named: name?.text, for: database))
      return ClaimingDatabase(object: database, claims: [claim], volumes: volumes)
    }
    return operated + longRunningReplicated.compactMap { claimingDatabase($0, volumes) }
  }

  private func claimingDatabase(_ workload: Workload, _ volumes: VolumeIndex) -> ClaimingDatabase? {
    guard workload.hasClaimedVolumes, !workload.followsPrimary, !isArbiter(workload) else {
      return nil
    }
    let servers = workload.template.running.filter { container in
      if container.rests || onlyForwards(container, of: workload) { return false }
      if container.image?.isCache == true { return false }
      return container.image?.isDatabase == true || container.servesDatabase
    }
    let others: [StaticString] = ["backup", "dump", "initdb", "/var/log", "/tmp"]
    let mounted: [String] = servers.flatMap(\.volumeMounts).compactMap { mount in
      let path = mount["mountPath"]?.text ?? ""
      return others.contains(where: path.holds) ? nil : mount["name"]?.text
    }
    if mounted.isEmpty { return nil }
    let named: [String] = workload.template.volumes.compactMap { volume in
      guard mounted.contains(volume["name"]?.text ?? "") else { return nil }
      return volume["persistentVolumeClaim"]["claimName"]?.text
    }
    let found: [DataClaim]? = claims(of: workload)?.compactMap { claim -> DataClaim? in
      let isTemplate = claim.object.kind != "PersistentVolumeClaim"
      guard (isTemplate ? mounted : named).contains(claim.name) else { return nil }
      return DataClaim(
        name: isTemplate ? "\(claim.name)-\(workload.name)-" : claim.name, isTemplate: isTemplate,
        spec: claim.node["spec"], storageClass: storageClass(of: claim))
    }
    return ClaimingDatabase(object: workload.object, claims: found, volumes: volumes)
  }
}

/// The claims and volumes of a cluster by what the claim of a database can know of them.
private struct VolumeIndex: Sendable {
  private var claims: [String: [Object]] = [:]
  private var byName: [String: [Object]] = [:]
  /// Each also under the empty namespace, for databases that name none.
  private var byClaim: [String: [Object]] = [:]
  /// For the classes with free volumes, whether one of these is deleted with its claim.
  private var deletesFree: [String?: Bool] = [:]

  init(_ cluster: Cluster) {
    for claim in cluster.objects("PersistentVolumeClaim", group: "") {
      claims[Self.key(claim.namespace, claim.name), default: []].append(claim)
    }
    for volume in cluster.objects("PersistentVolume", group: "") {
      byName[volume.name, default: []].append(volume)
      guard let owner = volume.spec["claimRef"].given else {
        let className: String? = volume.spec["storageClassName"]?.text
        let isKnown: Bool = deletesFree[className] ?? false
        deletesFree[className] = isKnown || Self.isDeletedWithClaim(volume)
        continue
      }
      let name = owner["name"]?.text ?? ""
      byClaim[Self.key(nil, name), default: []].append(volume)
      if let namespace = owner["namespace"]?.text {
        byClaim[Self.key(namespace, name), default: []].append(volume)
      }
    }
  }

  /// The same for a template and its claims, which differ in the number at their end.
  private static func key(_ namespace: String?, _ name: String) -> String {
    var stem = name[...]
    while stem.last?.isNumber == true { stem.removeLast() }
    return "\(namespace ?? "")/\(stem.hasSuffix("-") ? String(stem) : name)"
  }

  /// The policy of a volume can be changed, so the class decides only where no volume is known.
  func reclaiming(of claim: DataClaim, in namespace: String?) -> Verdict {
    let key = Self.key(namespace, claim.name)
    let made = claims[key, default: []].filter { claim.isTemplate && claim.stands(for: $0.name) }
    let specs: [Node?] = [claim.spec] + made.map(\.spec)
    let names: [String] = specs.compactMap { $0["volumeName"].given?.text }
    var bound: [Object] = byClaim[key, default: []].filter {
      claim.stands(for: $0.spec["claimRef"]["name"]?.text)
    }
    for name in names { bound += byName[name, default: []] }
    if let volume = bound.first(where: Self.isDeletedWithClaim) {
      return .fails(
        "stores its data on PersistentVolume \(volume.name), which is deleted with its claim",
        related: [Related("has the reclaim policy Delete", at: volume.location)],
        fix: volume.metadata["uid"] == nil
          ? "Set persistentVolumeReclaimPolicy: Retain in the PersistentVolume manifest; this needs no restart. The next apply would undo a kubectl patch."
          : nil)
    }
    if !bound.isEmpty { return .passes }
    let unknown = Verdict.notAssessed(missing: .objects("PersistentVolume"))
    if !names.isEmpty { return unknown }
    // A claim takes a free volume of its class before a new one is made.
    let className: String? = claim.spec["storageClassName"]?.text ?? claim.storageClass?.name
    if let deletes = deletesFree[className] { return deletes ? unknown : .passes }
    guard let item = claim.storageClass else {
      return .notAssessed(missing: .objects("StorageClass"))
    }
    if item.node["provisioner"]?.text == "kubernetes.io/no-provisioner" { return unknown }
    // Provisioners for NFS can keep the directory of a deleted volume.
    let parameters = item.node["parameters"]
    let onDelete = parameters["onDelete"]?.text ?? ""
    if ["retain", "archive"].contains(onDelete) { return .passes }
    if onDelete != "delete", parameters["archiveOnDelete"]?.text == "true" { return .passes }
    let policy = item.node["reclaimPolicy"].given
    if policy?.text == "Retain" { return .passes }
    let place: Location = policy?.location ?? item.location
    let verdict = Verdict.fails(
      "stores its data in StorageClass \(item.name), whose volumes are deleted with their claims",
      related: [Related("has the reclaim policy Delete", at: place)])
    return verdict.relying(on: [policy, claim.spec["storageClassName"]])
  }

  /// Kubernetes itself cannot delete a directory that was made a volume by hand.
  private static func isDeletedWithClaim(_ volume: Object) -> Bool {
    guard volume.spec["persistentVolumeReclaimPolicy"]?.text == "Delete" else { return false }
    if volume.annotations["pv.kubernetes.io/provisioned-by"] != nil { return true }
    return ["nfs", "local", "hostPath"].allSatisfy { volume.spec[$0].given == nil }
  }
}
