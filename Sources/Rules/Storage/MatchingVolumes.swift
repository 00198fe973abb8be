import Inventory
import Kubernetes
import YAML

extension Storage {
  static let matchingVolumes = Rule(
    "storage/matching-volumes",
    title: "Claims match the volume that they refer to",
    problem: "Claim cannot bind to its volume",
    severity: .high, urgency: .broken,
    why: """
      A claim binds to the volume in volumeName only if the volume has the same class, the \
      requested access modes and at least the requested size. \
      Otherwise, the claim stays Pending, and its pods do not start.
      """,
    fix: """
      Unless the claim is already bound, recreate it to match the volume. Change the \
      PersistentVolume only if its storage really supports the size or the access mode.
      """,
    examples: """
      -- PersistentVolume --
      spec: {capacity: {storage: 10Gi}, accessModes: [ReadWriteOnce], storageClassName: nfs}
      # passes
      -- PersistentVolumeClaim --
      spec.volumeName: data
      spec.storageClassName: nfs
      # fails
      -- PersistentVolumeClaim --
      spec.volumeName: data
      spec.accessModes: [↓ReadWriteMany]
      """,
    further: """
      # fails
      -- PersistentVolumeClaim --
      spec.volumeName: data
      spec.resources.requests.storage: ↓20Gi
      # fails
      -- PersistentVolumeClaim --
      spec.volumeName: data
      spec.storageClassName: ↓""
      # fails, complete: the class of the volume is not the default
      -- StorageClass other --
      provisioner: a
      -- PersistentVolumeClaim --
      spec.volumeName: ↓data
      # fails: the volume is reserved for a claim in another namespace
      -- media.yaml --
      apiVersion: v1
      kind: PersistentVolume
      metadata: {name: media}
      spec: {claimRef: {name: media, namespace: home}}
      ---
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: media, namespace: shop}
      spec: {volumeName: ↓media}
      """,
    judging: \.claimObjects
  ) { claim, cluster in
    guard let name = claim.spec["volumeName"].given?.text,
      claim.node["status"]["phase"]?.text != "Bound"
    else { return .notApplicable }
    let volumes = cluster.candidates("PersistentVolume", name, from: claim, clusterScoped: true)
    guard volumes.count == 1, let volume = volumes.first, volume.name == name else {
      return .notAssessed(missing: .objects("PersistentVolume"))
    }
    // kubernetes `pv_controller.go`, `syncUnboundClaim`: a volume that is reserved for the claim is
    // not checked.
    if let owner = volume.spec["claimRef"].given {
      let space = owner["namespace"]?.text
      if owner["name"]?.text == claim.name, claim.namespace == nil || space == claim.namespace {
        return .passes
      }
      return .fails(
        "refers to PersistentVolume \(name), whose claimRef has the name \"\(owner["name"]?.text ?? "")\" and the namespace \"\(space ?? "")\"",
        at: claim.spec["volumeName"]?.location, related: [Related("claimRef", at: owner.location)],
        fix:
          "If the data on the volume belongs to this claim, correct the volume's claimRef. Otherwise, use another volume."
      ).relying(on: [owner, claim.metadata["name"], claim.metadata["namespace"]])
    }
    func differs(_ node: Node, from other: Node?, _ what: String) -> Verdict {
      let has = other?.text ?? other.items.compactMap(\.text).joined(separator: ", ")
      return .fails(
        "requests the \(what) \"\(node.text ?? "")\", but PersistentVolume \(name) has \"\(has)\"",
        at: node.location,
        related: [Related("the volume", at: other?.location ?? volume.location)]
      ).relying(on: [other])
    }
    let modes = volume.spec["accessModes"]
    if let mode = claim.spec["accessModes"].items.first(where: {
      !modes.items.map(\.text).contains($0.text)
    }) {
      return differs(mode, from: modes, "access mode")
    }
    let capacity = volume.spec["capacity"]["storage"]
    if let size = claim.spec["resources"]["requests"]["storage"], let wanted = Quantity(size),
      wanted > Quantity(capacity) ?? wanted
    {
      return differs(size, from: capacity, "size")
    }
    let kind =
      volume.annotations.node["volume.beta.kubernetes.io/storage-class"]
      ?? volume.spec["storageClassName"].given
    if let wanted = claim.spec["storageClassName"], !wanted.isNull, wanted.text != kind?.text ?? ""
    {
      return differs(wanted, from: kind, "class")
    }
    guard claim.spec["storageClassName"]?.isNull != false,
      claim.annotations["volume.beta.kubernetes.io/storage-class"] == nil
    else { return .passes }
    // A claim without a class gets the default one, even if it names a volume.
    let defaults = cluster.storageClasses.filter(\.isDefaultStorageClass).map(\.name)
    let offered = kind?.text ?? ""
    if defaults.isEmpty ? offered.isEmpty : defaults.contains(offered) { return .passes }
    guard cluster.isWhole else { return .notAssessed(missing: .wholeCluster) }
    if cluster.storageClasses.isEmpty { return .notAssessed(missing: .objects("StorageClass")) }
    return .fails(
      "needs storageClassName: \"\(offered)\" to bind to PersistentVolume \(name)",
      at: claim.spec["volumeName"]?.location
    ).relying(on: [kind])
  }
}

extension Cluster {
  fileprivate var claimObjects: [Object] { objects("PersistentVolumeClaim", group: "") }
}
