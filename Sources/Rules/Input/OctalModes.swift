import Inventory
import Kubernetes
import Text
import YAML

extension Input {
  static let octalModes = Rule(
    "input/octal-modes",
    title: "File modes have the intended value",
    problem: "File mode is decimal",
    severity: .medium,
    why: """
      A mode without a leading zero is a decimal number. Decimal 400 is octal 0620, which makes \
      the file group-writable.
      """,
    fix: """
      Write the mode with a leading zero, such as 0400. In JSON, write its decimal value, such as \
      256.
      """,
    needs: [.manifests],
    traits: [.design],
    examples: """
      # passes
      -- Pod --
      spec.volumes: [{name: a, secret: {secretName: a, defaultMode: 0400}}]
      # fails
      -- Pod --
      spec.volumes: [{name: a, secret: {secretName: a, defaultMode: ↓400}}]
      """,
    further: """
      # fails
      -- Pod --
      spec.volumes: [{name: a, configMap: {name: a, items: [{key: a, path: a, mode: ↓440}]}}]
      # passes: 420 is 0644
      -- Pod --
      spec.volumes: [{name: a, secret: {secretName: a, defaultMode: 420}}]
      # not applicable
      -- Pod --
      spec.volumes: [{name: a, secret: {secretName: a}}]
      # passes: the API server rejects it
      -- Pod --
      spec.volumes: [{name: a, configMap: {name: a, items: [{key: a, path: a, mode: 755}]}}]
      """,
    judging: \.volumeModes
  ) { mode, _ in
    guard let value = mode.node.int, let intended = octal(value) else { return .passes }
    return .fails(
      "sets file mode \(value), which is read as decimal and equals octal 0\(String(value, radix: 8))",
      at: mode.node.location,
      fix: """
        Set the mode to 0\(value), or to \(intended) in JSON. If the container does not run as \
        root, check that it can still read the files.
        """)
  }

  /// The value of the digits as an octal number, if that is a common mode.
  private static func octal(_ value: Int) -> Int? {
    let common = [400, 440, 444, 500]
    return common.contains(value) ? Int(String(value), radix: 8) : nil
  }
}

/// A file mode in a volume.
struct VolumeMode: Subject {
  let workload: Workload
  let node: Node

  var title: String { workload.title }
  var location: Location { node.location }
  var apiObject: Object? { workload.object }
}

extension Cluster {
  /// Every `defaultMode` and `mode` of the volumes of workloads.
  fileprivate var volumeModes: [VolumeMode] {
    workloads.flatMap { workload in
      workload.template.volumes.flatMap { volume -> [VolumeMode] in
        let sources = ["secret", "configMap", "downwardAPI", "projected"].compactMap { volume[$0] }
        let projected = volume["projected"]["sources"].items.flatMap { source in
          ["secret", "configMap", "downwardAPI"].compactMap { source[$0] }
        }
        let items = (sources + projected).flatMap { $0["items"]?.items ?? [] }
        let modes = sources.compactMap { $0["defaultMode"] } + items.compactMap { $0["mode"] }
        return modes.map { VolumeMode(workload: workload, node: $0) }
      }
    }
  }
}
