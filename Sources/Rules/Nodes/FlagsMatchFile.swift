import Flags
import Inventory
import Text

extension Nodes {
  static let flagsMatchFile = Rule(
    "nodes/flags-match-file",
    title: "Kubelet flags agree with the configuration file",
    problem: "Kubelet flag contradicts the configuration file",
    severity: .low,
    why: """
      A flag silently overrides the configuration file, so the value in the file has no \
      effect. Anyone who reads the file, or changes the setting there, is misled.
      """,
    fix: """
      Set the right value in the configuration file, and remove the flag from the unit or its \
      environment file.
      """,
    needs: [.kubelet],
    examples: """
      -- hosts/w-1/etc/systemd/system/kubelet.service --
      [Service]
      ExecStart=/usr/bin/kubelet --config=/var/lib/kubelet/config.yaml ↓--max-pods=50
      # passes
      -- KubeletConfiguration --
      maxPods: 50
      # fails
      -- KubeletConfiguration --
      maxPods: 110
      """,
    further: """
      # passes
      -- KubeletConfiguration --
      readOnlyPort: 0
      # passes: feature gates are set one by one
      -- hosts/w-1/etc/systemd/system/kubelet.service --
      [Service]
      ExecStart=/usr/bin/kubelet --config=/var/lib/kubelet/config.yaml --feature-gates=A=true
      -- KubeletConfiguration --
      featureGates: {B: true}
      # not applicable
      -- no hosts/w-1/etc/systemd/system/kubelet.service --
      -- KubeletConfiguration --
      maxPods: 50
      """,
    judging: \.startedKubelets
  ) { kubelet, _ in
    let settings = kubelet.options.settings
    guard settings.contains(where: { $0.origin == .configFile }) else { return .notApplicable }
    for flag in settings where flag.origin == .flag {
      let option = kubelet[flag.name]
      guard option.name != "feature-gates" else { continue }
      let fields = settings.filter {
        $0.origin == .configFile && kubelet[$0.name].name == option.name
      }
      guard let field = fields.first, !isSame(flag.value, fields.map(\.value)) else { continue }
      return .fails(
        "runs with --\(flag.name)=\(flag.value), but its configuration file has \(field.value)",
        at: flag.location,
        related: [Related("value in the configuration file", at: field.location)])
    }
    return .passes
  }

  /// `true` and `True`, `4h` and `4h0m0s`, and lists in any order, are the same.
  private static func isSame(_ flag: String, _ field: [String]) -> Bool {
    if field.count == 1, let value = field.first {
      if let a = GoValue.bool(flag), let b = GoValue.bool(value) { return a == b }
      if let a = GoValue.seconds(flag), let b = GoValue.seconds(value) { return a == b }
    }
    func pairs(_ text: String) -> [String] {
      GoValue.list(text).map { $0.pieces("<").joined(separator: "=") }.sorted()
    }
    return pairs(flag) == field.flatMap(pairs).sorted()
  }
}

extension Cluster {
  fileprivate var startedKubelets: [Component] {
    kubelets.filter { $0.source != .configuration }
  }
}
