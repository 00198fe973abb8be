public import Kubernetes
import Text
import YAML

// Where the pods that mount a claim can run.
extension Cluster {
  /// Whether the volume is on one node, where the scheduler then places all its pods, and they can
  /// share it.
  public func isNodeLocal(_ claim: Object) -> Bool {
    if mountsOnce(claim) { return false }
    let name = claim.spec["storageClassName"]?.text ?? ""
    if ["local", "hostpath", "topolvm", "lvm"].contains(where: name.contains) { return true }
    let ofCharts = releases.filter {
      ["local-path-provisioner", "localpv-provisioner"].contains($0.chart)
    }
    for release in ofCharts {
      let several = release.values["storageClassConfigs"]
      if !name.isEmpty, several[name].node != nil { return true }
      for each in [release.values["storageClass"], release.values["hostpathClass"]]
        + several.entries.map({ several[$0.key]["storageClass"] })
      {
        let isDefault = (each["defaultClass"].node ?? each["isDefaultClass"].node)?.bool == true
        if name.isEmpty ? isDefault : each["name"].text == name { return true }
      }
    }
    let classes =
      name.isEmpty
      ? storageClasses.filter(\.isDefaultStorageClass)
      : [referenced("StorageClass", name, from: claim, clusterScoped: true)].compactMap(\.self)
    let isLocal = classes.allSatisfy { VolumeDriver.isLocal($0.node["provisioner"]?.text ?? "") }
    if !classes.isEmpty, isLocal { return true }
    let volumes = objects("PersistentVolume", group: "").filter { volume in
      if let bound = claim.spec["volumeName"].given?.text { return volume.name == bound }
      if let selector = LabelSelector(claim.spec["selector"]), !selector.isEmpty {
        return selector.matches(volume.labels)
      }
      return !name.isEmpty && volume.spec["storageClassName"]?.text == name
    }
    return !volumes.isEmpty && volumes.allSatisfy(Self.isOnOneNode)
  }

  /// Whether its pods can run on one node only: they name it, or select the label by which a local
  /// volume finds its node.
  public func isPinned(_ workload: Workload) -> Bool {
    if workload.template.onlyNode != nil { return true }
    let labels = cache.labelsOfLocalVolumes.value {
      var labels: Set<String> = []
      for volume in objects("PersistentVolume", group: "") where volume.spec["local"].given != nil {
        let terms = volume.spec["nodeAffinity"]["required"]["nodeSelectorTerms"].items
        let all = terms.flatMap { $0["matchExpressions"].items }
        guard all.count == 1, let key = all[0]["key"]?.text, !key.holds("kubernetes.io/"),
          all[0]["operator"]?.text == "In", all[0]["values"].items.count == 1
        else { continue }
        labels.insert("\(key)=\(all[0]["values"].items[0].text ?? "")")
      }
      return labels
    }
    return workload.template.requiredNodeLabels.contains {
      labels.contains("\($0.key)=\($0.value)")
    }
  }

  /// Whether not even two pods on one node can mount it (for ZFS: openebs/zfs-localpv issue 152).
  private func mountsOnce(_ claim: Object) -> Bool {
    let claim = StorageClaim(object: claim, node: claim.node)
    let own = storageClass(of: claim)?.node
    return claim.accessModes.contains("ReadWriteOncePod")
      || own["provisioner"]?.text == "zfs.csi.openebs.io"
        && own["parameters"]["shared"]?.text != "yes"
  }

  /// Why all pods with the claim probably run on one node, where they can share it.
  public func whyOnOneNode(_ claim: Object) -> String? {
    if mountsOnce(claim) { return nil }
    let isOne =
      TalhelperReader.countOfMachines(in: configurations(InstallerDocuments.talhelper)) == 1
    if isOne || isWhole && nodes.count == 1 && !placement.addsNodes {
      return "the cluster has only one node for now"
    }
    if inputs.isOneMachine || toolOfLaptop != nil, let limit = limitOfOneNode { return limit }
    return mayBeOnLocalPath(claim) ? "the k3s default class keeps all pods on one node" : nil
  }

  /// Whether the claim gets the k3s default class, as far as the input shows.
  private func mayBeOnLocalPath(_ claim: Object) -> Bool {
    guard claim.spec["storageClassName"].given == nil, claim.spec["volumeName"].given == nil,
      installer == .k3s || objects("HelmChartConfig").contains(where: { $0.name == "traefik" })
        || inputs.isDescribedAsK3s,
      claim.annotations["volume.beta.kubernetes.io/storage-class"] == nil,
      !storageClasses.contains(where: \.isDefaultStorageClass)
    else { return false }
    let written: [Node] = rancherSetups.flatMap { $0.keys["disable"] ?? [] }
    let disabled: [Node] = written + written.flatMap(\.items)
    let drivers: [StaticString] = ["longhorn", "ceph", "csi"]
    return !disabled.contains { $0.text?.holds("local-storage") == true }
      && !releases.contains { drivers.contains(where: ($0.chart ?? "").holds) }
  }

  /// NFS, SMB, Azure Files, EFS, Filestore and JuiceFS are not attached to a node, so nothing
  /// enforces ReadWriteOnce.
  public func isOnFileShare(_ claim: Object) -> Bool {
    if claim.spec["accessModes"].items.contains(where: { $0.text == "ReadWriteOncePod" }) {
      return false
    }
    let bound = claim.spec["volumeName"].given?.text.flatMap {
      referenced("PersistentVolume", $0, from: claim, clusterScoped: true)
    }
    // Without the class, its name has to tell.
    let className =
      claim.spec["storageClassName"].given
      ?? claim.annotations.node["volume.beta.kubernetes.io/storage-class"]
    let driver = storageClass(named: className?.text, for: claim)?.node["provisioner"] ?? className
    let reserved = cache.reservedVolumes.value {
      Dictionary(grouping: objects("PersistentVolume", group: "")) {
        $0.spec["claimRef"]["name"]?.text ?? ""
      }
    }[claim.name]?.first { $0.spec["claimRef"]["namespace"]?.text == claim.namespace }
    let volume = (bound ?? reserved)?.spec
    if volume["nfs"].given != nil || volume["azureFile"].given != nil { return true }
    // An empty name asks for a volume without a class.
    if volume == nil, claim.spec["volumeName"].given == nil,
      offersOnlyNFS(className?.text ?? claim.spec["storageClassName"]?.string, to: claim)
    {
      return true
    }
    let name = (volume["csi"]["driver"] ?? driver)?.text ?? ""
    // The last is the name in the manifests of the nfs-client provisioner.
    return ["file.csi.azure.com", "kubernetes.io/azure-file", "fuseim.pri/ifs"].contains(name)
      || name.pieces(atAnyOf: "-./").contains {
        ["nfs", "smb", "azurefile", "efs", "filestore", "juicefs"].contains($0)
      }
  }

  /// Whether the volumes that a claim can bind to are on NFS: the free ones of its class, or those of a chart.
  private func offersOnlyNFS(_ className: String?, to claim: Object) -> Bool {
    let free = cache.freeVolumes.value {
      let taken = Set(objects("PersistentVolumeClaim").map { $0.spec["volumeName"]?.text })
      let volumes = objects("PersistentVolume", group: "").filter {
        $0.spec["claimRef"].given == nil && !taken.contains($0.name)
      }
      return Dictionary(grouping: volumes) { $0.spec["storageClassName"]?.text ?? "" }
    }
    let selector = LabelSelector(claim.spec["selector"])
    let own = className.flatMap { free[$0] } ?? []
    let size = Quantity(claim.spec["resources"]["requests"]["storage"]) ?? .zero
    let fitting = (own.count > 200 ? [] : own).filter { volume in
      let modes = volume.spec["accessModes"].items.map(\.text)
      return selector?.matches(volume.labels) != false
        && Quantity(volume.spec["capacity"]["storage"]) ?? size >= size
        && claim.spec["accessModes"].items.allSatisfy { modes.contains($0.text) }
    }
    if !fitting.isEmpty { return fitting.allSatisfy { $0.spec["nfs"].given != nil } }
    if storageClass(named: className, for: claim) != nil { return false }
    return releases(ofChart: "nfs-subdir-external-provisioner").contains { release in
      let made = release.values["storageClass"]
      return className == nil
        ? made["defaultClass"].node?.bool == true : made["name"].text == className
    }
  }

  /// Another workload that needs the claim on a node of its own, if nothing keeps the two together.
  public func rival(of workload: Workload, for claim: Object) -> Workload? {
    let owners = cache.claimOwners.value {
      var owners: [ObjectIdentifier: Workload] = [:]
      for user in workloads where Self.runsOnAnyNode(user) {
        for volume in user.unreplacedVolumes {
          guard let name = volume["persistentVolumeClaim"]["claimName"]?.text,
            let used = referenced("PersistentVolumeClaim", name, from: user.object),
            used.name == name, !hasPlaceholder(name)
          else { continue }
          // A claim belongs to the first workload beside it, or else to the first of all.
          if let known = owners[ObjectIdentifier(used)],
            known.object.sourceFolder == used.sourceFolder
              || user.object.sourceFolder != used.sourceFolder
          {
            continue
          }
          owners[ObjectIdentifier(used)] = user
        }
      }
      return owners
    }
    guard let owner = owners[ObjectIdentifier(claim)], owner.name != workload.name,
      Self.runsOnAnyNode(workload), sharesNamespace(owner.object, workload.object),
      claim.spec["accessModes"].items.contains(where: { $0.text?.holds("Once") == true }),
      !claim.spec["accessModes"].items.contains(where: { $0.text?.hasSuffix("Many") == true }),
      // A volume without a class is made by hand, and often local.
      claim.spec["storageClassName"]?.text != "",
      !isOnFileShare(claim), !isNodeLocal(claim), whyOnOneNode(claim) == nil
    else { return nil }
    return owner
  }

  /// Whether it has a `rival` for one of its claims, or is that of another workload.
  public func sharesAttachedClaim(_ workload: Workload) -> Bool {
    cache.rivals.value {
      var found: Set<ObjectIdentifier> = []
      for user in workloads {
        for volume in user.unreplacedVolumes {
          guard let name = volume["persistentVolumeClaim"]["claimName"]?.text,
            let claim = referenced("PersistentVolumeClaim", name, from: user.object),
            let owner = rival(of: user, for: claim)
          else { continue }
          found.formUnion([user.object, owner.object].map(ObjectIdentifier.init))
        }
      }
      return found
    }.contains(ObjectIdentifier(workload.object))
  }

  /// Whether several long-running workloads mount the claim.
  public func hasSeveralUsers(_ claim: Object) -> Bool {
    cache.claimUsers.value {
      var counts: [ObjectIdentifier: Set<String>] = [:]
      for user in longRunningWorkloads where user.declaredReplicas != 0 && user.kind != "Pod" {
        for volume in user.unreplacedVolumes {
          guard let name = volume["persistentVolumeClaim"]["claimName"]?.text,
            let used = referenced("PersistentVolumeClaim", name, from: user.object)
          else { continue }
          counts[ObjectIdentifier(used), default: []].insert(user.name)
        }
      }
      return Set(counts.filter { $1.count > 1 }.keys)
    }.contains(ObjectIdentifier(claim))
  }

  /// Whether it keeps pods with claims running, and says nothing about their nodes.
  private static func runsOnAnyNode(_ workload: Workload) -> Bool {
    let spec = workload.template.spec
    guard workload.kind == "StatefulSet" || UpdateStrategy(workload.object) != nil,
      workload.hasClaimedVolumes,
      workload.declaredReplicas != 0, !workload.template.running.allSatisfy(\.rests),
      spec["nodeName"].given == nil, spec["affinity"]["podAffinity"].entries.isEmpty,
      spec["affinity"]["nodeAffinity"].entries.isEmpty
    else { return false }
    return spec["nodeSelector"].entries.allSatisfy { $0.key == "kubernetes.io/os" }
  }

  private static func isOnOneNode(_ volume: Object) -> Bool {
    if volume.spec["local"].given != nil || volume.spec["hostPath"].given != nil { return true }
    let terms = volume.spec["nodeAffinity"]["required"]["nodeSelectorTerms"].items
    return terms.contains { term in
      term["matchExpressions"].items.contains { $0["key"]?.text == "kubernetes.io/hostname" }
    }
  }
}
