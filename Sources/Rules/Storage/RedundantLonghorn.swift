import Inventory
import Kubernetes
import Text
import YAML

extension Storage {
  static let redundantLonghorn = Rule(
    "storage/redundant-longhorn",
    title: "Longhorn keeps more than one replica of each volume by default",
    problem: "Longhorn volumes have only one replica",
    severity: .medium, urgency: .irreversible,
    why: """
      Every claim without a class gets a volume on a single disk. The volume is unavailable while \
      the disk's node is down, and is lost if the disk fails. Databases that replicate their own \
      data can use a separate class.
      """,
    fix: """
      Check that other nodes have room for the replicas. Set numberOfReplicas to "2" or "3", then \
      delete and recreate the StorageClass, because its parameters are immutable. Existing volumes \
      are not affected. For the longhorn class, change the longhorn-storageclass ConfigMap \
      instead. Then raise the replica count of each existing volume in Longhorn.
      """,
    traits: [.availability],
    examples: """
      # fails
      apiVersion: storage.k8s.io/v1
      kind: StorageClass
      metadata: {name: disks, annotations: {storageclass.kubernetes.io/is-default-class: "true"}}
      provisioner: driver.longhorn.io
      parameters: {numberOfReplicas: ↓"1"}
      # passes
      apiVersion: storage.k8s.io/v1
      kind: StorageClass
      metadata: {name: disks, annotations: {storageclass.kubernetes.io/is-default-class: "true"}}
      provisioner: driver.longhorn.io
      parameters: {numberOfReplicas: "2"}
      """,
    further: """
      # not applicable: claims have to ask for it
      apiVersion: storage.k8s.io/v1
      kind: StorageClass
      metadata: {name: single}
      provisioner: driver.longhorn.io
      parameters: {numberOfReplicas: "1"}
      # fails: the chart makes the default class
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: longhorn}
      spec:
        chart: {spec: {chart: longhorn}}
        values: {persistence: {defaultClassReplicaCount: ↓1}}
      """,
    judging: defaultClassesOfLonghorn
  ) { item, cluster in
    guard let count = Int(item.copies.text ?? "") else {
      return .notAssessed(missing: .finalValues)
    }
    if count != 1 {
      return item.isCertain ? .passes : .notAssessed(missing: .other("the rendered chart"))
    }
    return .fails(
      "keeps only one replica of each volume in the default class", at: item.copies.location,
      fix: item.object.kind == "StorageClass" ? nil : fixForLonghornChart
    ).mitigated(by: cluster.limitOfOneNode)
  }

  private static let fixForLonghornChart: Fix = """
    Check that other nodes have room for the replicas, and set \
    persistence.defaultClassReplicaCount to 2 or 3. This affects only new volumes, so also raise \
    the replica count of each existing volume in Longhorn.
    """

  /// longhorn.io, "Storage Class Parameters"; `templates/storageclass.yaml` of the chart.
  private static func defaultClassesOfLonghorn(_ cluster: Cluster) -> [LonghornClass] {
    let classes = cluster.storageClasses.filter {
      $0.isDefaultStorageClass && $0.node["provisioner"]?.text == "driver.longhorn.io"
    }
    let charts = cluster.releases(ofChart: "longhorn", making: "ConfigMap", "longhorn-storageclass")
      .filter {
        !$0.object.isFromCluster && $0.values["persistence"]["defaultClass"].text != "false"
          && $0.values["persistence"]["createStorageClass"].text != "false"
      }
    return classes.compactMap { LonghornClass($0, $0.node["parameters"]["numberOfReplicas"]) }
      + charts.compactMap {
        LonghornClass(
          $0.object, $0.values["persistence"]["defaultClassReplicaCount"].node,
          isCertain: $0.showsAllValues)
      }
  }
}

/// A StorageClass, or a release that makes one.
private struct LonghornClass: ObjectSubject {
  let object: Object
  let copies: Node
  /// Whether nothing out of sight can change the number.
  let isCertain: Bool

  /// nil where no number is written: the default is three.
  init?(_ object: Object, _ copies: Node?, isCertain: Bool = true) {
    guard let copies = copies.given else { return nil }
    (self.object, self.copies, self.isCertain) = (object, copies, isCertain)
  }
}
