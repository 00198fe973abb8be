import Inventory
import Kubernetes
import Text
import YAML

extension Network {
  static let soundCorefile = Rule(
    "network/sound-corefile",
    title: "The CoreDNS configuration has all essential plugins",
    problem: "Incomplete CoreDNS configuration",
    severity: .medium, urgency: .fragile,
    why: """
      CoreDNS needs the kubernetes plugin to resolve Services, health and ready for its probes, \
      and cache to answer repeated lookups itself.
      """,
    fix: """
      Add the missing plugins to the server block for port 53, which needs errors, health, ready, \
      kubernetes, forward, cache, loop and reload.
      """,
    aliases: ["CFG006"],
    examples: """
      # passes
      -- ConfigMap kube-system/coredns --
      data.Corefile: |
        .:53 {
            health
            ready
            kubernetes cluster.local
            forward . /etc/resolv.conf
            cache 30
        }
      # fails
      -- ConfigMap kube-system/coredns --
      data.Corefile: ↓|
        .:53 {
            health
            ready
            kubernetes cluster.local
            forward . /etc/resolv.conf
        }
      """,
    further: """
      # not applicable
      -- ConfigMap kube-system/other --
      data.Corefile: |
        .:53 {
            cache
        }
      # fails
      -- ConfigMap kube-system/coredns --
      data.Corefile: ↓|
        .:53 {
            ready
            kubernetes cluster.local
            cache
        }
      # fails
      -- ConfigMap kube-system/coredns --
      data.Corefile: ↓|
        .:53 {
            health
            ready
            cache 30
            forward . 10.0.0.2
        }
      # fails: cache is only a comment
      -- ConfigMap kube-system/coredns --
      data.Corefile: ↓|
        .:53 {
            health
            ready
            kubernetes cluster.local
            # cache 30
        }
      """,
    judging: \.corefiles
  ) { map, _ in
    guard let node = map.node["data"]["Corefile"], let text = node.text else {
      return .notApplicable
    }
    let plugins = plugins(of: text)
    // The imported files may contain any of them.
    if plugins.contains("import") { return .passes }
    let needed =
      ["kubernetes", "cache", "health", "ready"]
      + (plugins.isDisjoint(with: ["proxy", "grpc", "unbound"]) ? ["forward"] : [])
    let missing = needed.filter { !plugins.contains($0) }
    if missing.isEmpty { return .passes }
    let noun = missing.count == 1 ? "plugin" : "plugins"
    return .fails(
      "does not enable the CoreDNS \(noun) \(missing.joined(separator: ", "))", at: node.location)
  }

  /// The first word of each line inside a block.
  private static func plugins(of text: String) -> Set<String> {
    var found: Set<String> = []
    for line in text.pieces(where: \.isNewline) {
      let words = line.pieces { $0 == " " || $0 == "\t" }
      guard let first = words.first, !first.hasPrefix("#") else { continue }
      found.insert(String(first))
    }
    return found
  }
}
