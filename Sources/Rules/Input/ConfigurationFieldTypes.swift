import Inventory
import Kubernetes
import Text

extension Input {
  static let configurationFieldTypes = Rule(
    "input/configuration-field-types",
    title: "Configuration fields have the right type",
    problem: "Wrong type in a configuration file",
    severity: .critical,
    why: """
      If a value has the wrong type, the component cannot read its configuration and does not \
      start. A running component fails at its next restart.
      """,
    fix: Fix(
      byMessage: """
        Change the value to the type in the message. Quote strings that look like numbers.
        """),
    examples: """
      # passes
      -- KubeletConfiguration --
      maxPods: 110
      clusterDNS: [10.96.0.10]
      systemReserved: {cpu: '1'}
      # fails
      -- KubeletConfiguration --
      maxPods: ↓"110"
      # fails, mitigated: only kubeadm reads it
      apiVersion: kubeadm.k8s.io/v1beta3
      kind: ClusterConfiguration
      apiServer: {extraArgs: {profiling: ↓false}}
      # fails, mitigated
      -- ClusterConfiguration --
      apiServer: {extraArgs: ↓{profiling: "false"}}
      """,
    further: """
      # fails
      -- KubeletConfiguration --
      clusterDNS: ↓10.96.0.10
      # fails
      -- KubeletConfiguration --
      systemReserved: {cpu: ↓1}
      # fails
      -- KubeletConfiguration --
      shutdownGracePeriod: ↓30
      # fails
      -- KubeletConfiguration --
      featureGates: {NodeSwap: ↓"true"}
      # passes: a tool replaces the placeholder, and empty values are defaults
      -- KubeletConfiguration --
      maxPods: ${MAX_PODS}
      clusterDomain:
      podPidsLimit: MAX_PIDS
      # passes: flushFrequency may be nanoseconds or a duration
      -- KubeletConfiguration --
      logging: {flushFrequency: 5000000000}
      # passes
      -- KubeletConfiguration --
      logging: {flushFrequency: 5s, verbosity: 2}
      # not applicable
      -- Deployment --
      """,
    judging: \.configurationFields
  ) { fields, _ in
    if fields.problems == nil { return .notApplicable }
    let own = (fields.problems ?? []).filter { problem in
      switch problem.kind {
      // A script fills in `maxPods: MAX_PODS`.
      case .wrongType: !isCapitalWord(at: problem.location)
      case .outOfRange, .unquoted, .noQuantity: true
      default: false
      }
    }
    var result = fields.verdict(on: own)
    guard fields.object.group == "kubeadm.k8s.io" else { return result }
    if own.first?.printableField.lowercased().hasSuffix("extraargs") == true {
      result = result.advising(fixForArguments)
    }
    return result.mitigated(by: "only the next kubeadm command with this file fails")
  }

  /// kubernetes.io/docs/reference/config-api/kubeadm-config.v1beta4
  private static let fixForArguments: Fix = """
    From v1beta4 on, write the arguments as a list: [{name: profiling, value: "false"}]. In \
    v1beta3, write them as a mapping: {profiling: "false"}. Quote numbers and booleans.
    """

  private static func isCapitalWord(at place: Location) -> Bool {
    let text = String(
      decoding: place.file.bytes.dropFirst(max(0, place.offset)).prefix(max(0, place.length)),
      as: UTF8.self)
    return text == text.uppercased() && hasCapitalPlaceholder(text)
  }
}
