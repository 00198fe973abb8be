import Flags
import Inventory
import Kubernetes
import Text
import YAML

extension Storage {
  static let csiProvisioners = Rule(
    "storage/csi-provisioners",
    title: "StorageClasses use an installed CSI driver",
    problem: "CSI driver is missing",
    severity: .high, urgency: .broken,
    why: """
      If a StorageClass's CSI driver is not installed, its claims stay Pending forever. Most \
      former in-tree volume plugins now also need a CSI driver.
      """,
    fix: """
      Install the CSI driver. For new volumes, use a StorageClass with this driver as its \
      provisioner.
      """,
    aliases: ["SC001", "K8S010"],
    examples: """
      -- Node --
      status: {nodeInfo: {kubeletVersion: v1.34.1}}
      # passes
      -- StorageClass fast --
      provisioner: ebs.csi.aws.com
      -- input.yaml --
      {apiVersion: storage.k8s.io/v1, kind: CSIDriver, metadata: {name: ebs.csi.aws.com}}
      # fails, complete
      -- StorageClass old --
      provisioner: ↓kubernetes.io/aws-ebs
      -- input.yaml --
      {apiVersion: storage.k8s.io/v1, kind: CSIDriver, metadata: {name: other.csi.com}}
      """,
    further: """
      # not assessed
      -- StorageClass fast --
      provisioner: ebs.csi.aws.com
      # not applicable: versions/supported-volumes reports plugins without a successor
      -- StorageClass old --
      provisioner: kubernetes.io/rbd
      # fails, complete: the old plugin exists until 1.35, but is not used since 1.33
      -- StorageClass old --
      provisioner: ↓kubernetes.io/portworx-volume
      -- input.yaml --
      {apiVersion: storage.k8s.io/v1, kind: CSIDriver, metadata: {name: other.csi.com}}
      # passes, complete
      -- StorageClass old --
      provisioner: kubernetes.io/aws-ebs
      -- input.yaml --
      {apiVersion: storage.k8s.io/v1, kind: CSIDriver, metadata: {name: ebs.csi.aws.com}}
      # fails, complete
      -- StorageClass fast --
      provisioner: ↓disk.csi.azure.com
      -- input.yaml --
      {apiVersion: storage.k8s.io/v1, kind: CSIDriver, metadata: {name: other.csi.com}}
      # not assessed
      -- no Node --
      -- StorageClass old --
      provisioner: kubernetes.io/cinder
      # not applicable
      -- StorageClass local --
      provisioner: kubernetes.io/no-provisioner
      # fails, complete
      -- StorageClass shared --
      provisioner: ↓nfs.csi.k8s.io
      -- input.yaml --
      {apiVersion: storage.k8s.io/v1, kind: CSIDriver, metadata: {name: other.csi.com}}
      # not applicable, complete: nothing uses the class that the provider has made
      -- Node --
      metadata.labels: {eks.amazonaws.com/nodegroup: main}
      status: {nodeInfo: {kubeletVersion: v1.34.1-eks-113cf36}}
      -- StorageClass gp2 --
      provisioner: kubernetes.io/aws-ebs
      -- input.yaml --
      {apiVersion: storage.k8s.io/v1, kind: CSIDriver, metadata: {name: efs.csi.aws.com}}
      """,
    judging: \.storageClasses
  ) { item, cluster in
    guard let node = item.node["provisioner"], let name = node.text else { return .notApplicable }
    let drivers = cluster.objects("CSIDriver", group: "storage.k8s.io").map(\.name)
    let old = VolumeDriver.inTree[name]
    if let old {
      guard let version = cluster.version else {
        return .notAssessed(missing: .kubernetesVersion)
      }
      if version.major == 1, version.minor < old.aloneSince { return .passes }
    }
    let driver: String = old?.successor ?? name
    if drivers.contains(driver) { return .passes }
    // Other provisioners need no CSIDriver object.
    let shared = ["efs.csi.aws.com", "file.csi.azure.com", "nfs.csi.k8s.io", "smb.csi.k8s.io"]
    let isKnown = VolumeDriver.blockOnly.contains(name) || shared.contains(name)
    guard old != nil || isKnown && (name.holds(".csi.") || name.hasPrefix("csi.")) else {
      return .notApplicable
    }
    guard cluster.isWhole else { return .notAssessed(missing: .wholeCluster) }
    // EKS creates the class gp2 in every cluster, also in those without its driver.
    if old != nil, cluster.managedControlPlane != nil, !item.isDefaultStorageClass,
      !cluster.storageClaims.contains(where: { $0.className == item.name })
    {
      return .notApplicable
    }
    if let unknown = cluster.unrenderedChart(where: { mayInstall(driver, chart: $0) }) {
      return unknown
    }
    if drivers.isEmpty { return .notAssessed(missing: .objects("CSIDriver")) }
    return .fails(
      old.map { "uses \(name), but its CSI driver \($0.successor) is not installed" }
        ?? "uses the CSI driver \(name), which is not installed", at: node.location)
  }

  /// A CSI chart may install any driver, unless its name says that it is for other storage.
  private static func mayInstall(_ driver: String, chart: String) -> Bool {
    guard chart.holds("csi"), mayCreateClasses(chart) else { return false }
    let words: [Substring] = chart.pieces("-")
    let named: [[Substring]] = storageSystems.filter { words.contains($0[0]) }
    return named.isEmpty || named.joined().contains { driver.contains(String($0)) }
  }

  /// Words in the names of charts. If the driver's name has another word, that follows the `=`.
  private static let storageSystems: [[Substring]] = """
    azuredisk=disk.csi.azure azurefile=file.csi.azure blob ceph cinder democratic digitalocean ebs \
    efs fsx gcp=gke hcloud=hetzner iscsi juicefs linode manila nfs proxmox s3 smb spiffe synology \
    vsphere
    """.pieces(" ").map { $0.pieces("=") }
}
