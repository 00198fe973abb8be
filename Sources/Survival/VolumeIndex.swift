import Kubernetes
import Text
import YAML

/// The volumes of a cluster, and what they ask of the nodes of their pods.
struct VolumeIndex {
  /// Claims by namespace and name.
  private var claims: [String: Object] = [:]
  private var volumes: [String: Object] = [:]
  private var classes: [String: Object] = [:]
  /// The CSI drivers that attach nothing.
  private var unattached: Set<String> = []
  /// Whether every volume of Longhorn has several replicas; nil without any.
  private(set) var isLonghornReplicated: Bool?

  init(_ objects: some Sequence<Object>) {
    for object in objects {
      switch object.kind {
      case "PersistentVolumeClaim":
        claims["\(object.namespace ?? "default")/\(object.name)"] = object
      case "PersistentVolume":
        volumes[object.name] = object
        let csi = object.spec["csi"]
        if csi["driver"]?.text == "driver.longhorn.io", isLonghornReplicated != false {
          isLonghornReplicated = csi["volumeAttributes"]["numberOfReplicas"]?.text != "1"
        }
      case "CSIDriver":
        if object.spec["attachRequired"]?.bool == false { unattached.insert(object.name) }
      case "StorageClass": classes[object.name] = object
      default: break
      }
    }
  }

  /// Adds what the claims of the pod ask for. Missing ones leave a doubt: only a dump of the whole
  /// cluster has them all.
  func add(_ template: PodTemplate, to demand: inout Demand) {
    for volume in template.volumes {
      for key in Self.cloudDisks {
        if let disk = volume[key], disk["readOnly"]?.bool != true { demand.hasDisk = true }
      }
      guard let name = volume["persistentVolumeClaim"]["claimName"]?.text else { continue }
      let key = "\(demand.namespace)/\(name)"
      guard let claim = claims[key] else {
        demand.doubt = .unseenVolume
        continue
      }
      if claim.spec["accessModes"].items.contains(where: { $0.text == "ReadWriteOncePod" }) {
        demand.exclusiveClaims.append(key)
      }
      if let bound = claim.spec["volumeName"]?.text, !bound.isEmpty {
        add(volumes[bound], to: &demand.place)
        if volumes[bound] == nil { demand.doubt = .unseenVolume }
        // Local disks and shared file systems are not attached.
        let source = volumes[bound]?.spec
        if source["hostPath"] != nil, source["nodeAffinity"] == nil { demand.doubt = .hostPath }
        let driver = source["csi"]["driver"]?.text ?? ""
        let isAttached = !unattached.contains(driver) && Self.disks.contains { source[$0] != nil }
        let modes = claim.spec["accessModes"].items.compactMap(\.text)
        if isAttached, !modes.contains("ReadWriteMany") { demand.hasDisk = true }
      } else if let own = claim.spec["storageClassName"]?.text.flatMap({ classes[$0] }) {
        add(unbound: own, to: &demand.place)
      }
    }
  }

  private func add(_ volume: Object?, to place: inout PlaceDemand) {
    guard let volume else { return }
    if let terms = NodeTerm.terms(volume.spec["nodeAffinity"]["required"]),
      !place.volumes.contains(terms)
    {
      place.volumes.append(terms)
    }
    for label in volume.labels.pairs where Self.zoneKeys.contains(label.key) {
      let zones = label.value.pieces(around: "__")
      place.volumeZones.append(Requirement(label.key, .isIn, zones.map(String.init)))
    }
  }

  private func add(unbound storageClass: Object, to place: inout PlaceDemand) {
    if storageClass.node["volumeBindingMode"]?.text != "WaitForFirstConsumer" {
      place.hasUnboundVolume = true
    }
    let topologies = storageClass.node["allowedTopologies"].items
    if topologies.isEmpty { return }
    place.volumes.append(
      topologies.map { topology in
        NodeTerm(
          labels: topology["matchLabelExpressions"].items.map {
            Requirement($0["key"]?.text ?? "", .isIn, $0["values"].items.compactMap(\.text))
          })
      })
  }

  /// The sources of volumes that one node attaches.
  private static let disks: [String] = cloudDisks + ["csi", "rbd", "iscsi", "fc"]
  /// Their provider refuses a second node, even without a claim.
  private static let cloudDisks: [String] = [
    "awsElasticBlockStore", "gcePersistentDisk", "azureDisk", "cinder", "vsphereVolume",
  ]

  private static let zoneKeys: Set<String> = [
    "topology.kubernetes.io/zone", "topology.kubernetes.io/region",
    "failure-domain.beta.kubernetes.io/zone", "failure-domain.beta.kubernetes.io/region",
  ]
}
