import Flags
import Inventory
import Text

extension Input {
  static let singleFlags = Rule(
    "input/single-flags",
    title: "Each flag is set only once",
    problem: "Flag is set twice",
    severity: .medium, urgency: .other,
    why: """
      If a flag is set twice, the last value silently wins. The first value misleads people and \
      tools that read it.
      """,
    fix: "Remove one of the two values. The last one is currently in effect.",
    examples: """
      # passes
      cp-1$ kube-apiserver --profiling=false --secure-port=6443
      # fails
      cp-1$ kube-apiserver --profiling=false ↓--profiling=true
      """,
    further: """
      # passes
      cp-1$ kube-apiserver --profiling=false --profiling=false
      # fails: etcd does not join lists
      cp-1$ etcd --listen-client-urls=https://10.0.1.11:2379 ↓--listen-client-urls=https://[::1]:2379
      # passes: these flags may be repeated
      cp-1$ kube-apiserver --service-account-key-file=/a.pub --service-account-key-file=/b.pub \
      --service-account-issuer=https://a --service-account-issuer=https://b
      """,
    judging: \.startedComponents
  ) { component, _ in
    var first: [String: Setting] = [:]
    for setting in component.options.settings where setting.origin == .flag {
      let name = component[setting.name].name
      guard let kind = component.options.kind(of: name), kind != .map,
        kind != .list || component.program == .etcd
      else {
        continue
      }
      guard let other = first[name] else {
        first[name] = setting
        continue
      }
      guard other.value != setting.value, !repeatable.contains(name) else { continue }
      return .fails(
        "sets --\(setting.name) twice, to \(other.value) and to \(setting.value)",
        at: setting.location,
        related: [Related("ignored value", at: other.location)])
    }
    return .passes
  }

  /// Flags that may be repeated although their type is not a list.
  private static let repeatable: Set<String> = [
    "service-account-key-file", "service-account-issuer", "tls-sni-cert-key", "v", "vmodule",
  ]
}
