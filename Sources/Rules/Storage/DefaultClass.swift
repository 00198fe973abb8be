import Inventory
import Kubernetes

extension Storage {
  static let defaultClass = Rule(
    "storage/default-class",
    title: "There is exactly one default StorageClass",
    problem: "No default StorageClass, or more than one",
    severity: .medium,
    why: """
      Without a default StorageClass, a claim that sets no class stays Pending forever. With two \
      defaults, the claim uses the newer one.
      """,
    fix: """
      Annotate exactly one StorageClass with storageclass.kubernetes.io/is-default-class: "true". \
      On k3s, local-path becomes a default again on every start. To prevent this, start its servers \
      with --disable local-storage, which removes that class and its provisioner. Then install \
      both yourself.
      """,
    aliases: ["PVC002", "require-storageclass"],
    examples: """
      # passes
      -- StorageClass fast --
      metadata.annotations: {storageclass.kubernetes.io/is-default-class: "true"}
      provisioner: ebs.csi.aws.com
      -- StorageClass slow --
      provisioner: x.example
      # fails
      -- StorageClass fast --
      metadata.annotations: {storageclass.kubernetes.io/is-default-class: "true"}
      provisioner: ebs.csi.aws.com
      -- StorageClass ↓slow --
      metadata.annotations: {storageclass.kubernetes.io/is-default-class: "true"}
      provisioner: ebs.csi.aws.com
      """,
    further: """
      # fails, complete
      -- StorageClass ↓slow --
      provisioner: x.example
      # not assessed
      -- StorageClass slow --
      provisioner: x.example
      # passes
      -- StorageClass fast --
      provisioner: ebs.csi.aws.com
      -- StorageClass slow --
      metadata.annotations: {storageclass.kubernetes.io/is-default-class: "true"}
      provisioner: ebs.csi.aws.com
      """,
    judging: \.classesAsOne
  ) { subject, cluster in
    let defaults = cluster.storageClasses.filter(\.isDefaultStorageClass)
    guard let first = defaults.first else {
      return cluster.isWhole
        ? cluster.unrenderedChart(where: mayCreateClasses) ?? .fails("have no default")
        : .notAssessed(missing: .wholeCluster)
    }
    let others = defaults.dropFirst().filter {
      $0.name != first.name && (cluster.isWhole || $0.folder == first.folder)
    }
    guard let second = others.first else { return .passes }
    return .fails(
      "have two defaults: \(first.name) and \(second.name)", at: second.location,
      related: [Related("the other default", at: first.location)])
  }
}

extension Cluster {
  fileprivate var classesAsOne: [WholeCluster] {
    guard let first = storageClasses.first else { return [] }
    return asWhole("the storage classes", at: first.location)
  }
}
