import Flags
import Inventory
import Kubernetes
import Text
import YAML

extension Input {
  static let validDurations = Rule(
    "input/valid-durations",
    title: "Durations for Flux, cert-manager and External Secrets have valid units",
    problem: "Invalid duration",
    severity: .high,
    why: """
      These durations need a unit, and the largest unit is h. The API server rejects the object if \
      a duration is in days or has no unit.
      """,
    fix: """
      Write a number with the unit s, m or h, such as 24h.
      """,
    examples: """
      # passes
      -- source.yaml --
      apiVersion: source.toolkit.fluxcd.io/v1
      kind: HelmRepository
      metadata: {name: charts, namespace: shop}
      spec: {url: "https://charts.example", interval: 1h30m}
      # fails
      -- source.yaml --
      apiVersion: source.toolkit.fluxcd.io/v1
      kind: HelmRepository
      metadata: {name: charts, namespace: shop}
      spec: {url: "https://charts.example", interval: ↓1d}
      """,
    further: """
      # fails
      -- secret.yaml --
      apiVersion: external-secrets.io/v1
      kind: ExternalSecret
      metadata: {name: db, namespace: shop}
      spec: {refreshInterval: ↓7d}
      # fails
      {apiVersion: cert-manager.io/v1, kind: Certificate, metadata: {name: a}, spec: {duration: ↓90d}}
      # fails
      -- source.yaml --
      apiVersion: source.toolkit.fluxcd.io/v1
      kind: HelmRepository
      metadata: {name: charts, namespace: shop}
      spec: {url: "https://charts.example", interval: ↓"600"}
      # passes: it is never refreshed
      -- secret.yaml --
      apiVersion: external-secrets.io/v1
      kind: ExternalSecret
      metadata: {name: db, namespace: shop}
      spec: {refreshInterval: "0"}
      """,
    judging: objectsWithDurations
  ) { object, _ in
    let keys =
      object.kind == "ExternalSecret"
      ? ["refreshInterval"]
      : object.kind == "Certificate"
        ? ["duration", "renewBefore"] : ["interval", "retryInterval", "timeout"]
    let fields = keys.compactMap { key in object.spec[key].map { (key, $0) } }
    if fields.isEmpty { return .notApplicable }
    var faults = Faults()
    for (key, node) in fields {
      // input/quoted-texts reports numbers.
      guard let text = node.string, GoDuration.nanoseconds(text) == nil else { continue }
      let hours = text.hasSuffix("d") ? GoDuration.seconds(text).map { $0 / 3600 } : nil
      faults.add(
        Verdict.fails(
          "sets \(key) to \"\(text)\", which is not a valid duration", at: node.location,
          fix: hours.map { Fix("Set \(key): \($0)h.") }), as: key)
    }
    return faults.verdict ?? .passes
  }

  private static func objectsWithDurations(_ cluster: Cluster) -> [Object] {
    cluster.objects.filter { $0.group.hasSuffix(".toolkit.fluxcd.io") } + cluster.externalSecrets
      + cluster.objects("Certificate", group: "cert-manager.io")
  }
}
