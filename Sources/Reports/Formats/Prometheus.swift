import Assessment
import Engine
import Inventory
import Text

extension Format {
  /// Gauges for the textfile collector of node_exporter, which are valid OpenMetrics too.
  ///
  /// The collector reads files that end in `.prom`, skips a whole file for one timestamp, and drops
  /// what two files both say (node_exporter, `collector/textfile.go`): so every sample names its
  /// cluster. Names follow prometheus.io/docs/practices/naming. No label holds the name of an
  /// object, so that their number stays small.
  public static let prometheus = Format(
    name: "prometheus", summary: "metrics for node_exporter's textfile collector"
  ) { audit, _, out in
    var metrics = MetricsWriter()
    metrics.report(audit.named)
    out += metrics.text
  }
}

extension MetricsWriter {
  fileprivate mutating func report(_ audits: [(name: String?, audit: Audit)]) {
    func samples(_ list: (Audit) -> [Sample]) -> [Sample] {
      audits.flatMap { name, audit in
        list(audit).map { Sample([("cluster", name ?? "")] + $0.labels, $0.value) }
      }
    }
    func one<Number: BinaryInteger>(_ value: (Audit) -> Number?) -> [Sample] {
      samples { audit in value(audit).map { [Sample([], "\($0)")] } ?? [] }
    }
    gauge("kready_score", "Score of the cluster from 0 to 100.", one(\.shownScore))
    gauge(
      "kready_area_score", "Score of one area from 0 to 100.",
      samples {
        $0.areas.compactMap { area in area.score.map { Sample([("area", area.id)], "\($0)") } }
      })
    gauge(
      "kready_coverage_ratio", unit: "ratio", "Share of the applicable checks that could run.",
      samples { [Sample([], ratio(percent: $0.score.coverage))] })
    gauge(
      "kready_findings", "Findings by area, severity and state; only open ones affect the gate.",
      samples(\.findingSamples))
    gauge(
      "kready_gate_passed", "1 if the audit passed all its gates, 0 if not.",
      one { $0.exitCode == .passed ? 1 : 0 })
    gauge(
      "kready_certificate_expiry_timestamp_seconds", unit: "seconds",
      "When the first certificate of a component on a host expires.",
      samples { $0.certificateSamples(\.notAfter) })
    gauge(
      "kready_certificate_start_timestamp_seconds", unit: "seconds",
      "When the validity of the same certificate began.",
      samples { $0.certificateSamples(\.notBefore) })
    gauge(
      "kready_waiver_expiry_timestamp_seconds", unit: "seconds",
      "When the first waiver of a rule ends and its findings are open again.",
      samples(\.waiverSamples))
    gauge(
      "kready_last_run_timestamp_seconds", unit: "seconds", "When the cluster was audited.",
      one { $0.context.now.seconds })
    gauge(
      "kready_build_info", "The version of kready that ran the audit.",
      samples { _ in [Sample([("version", Product.version)], "1")] })
    end()
  }

  private func ratio(percent: Int) -> String {
    if percent >= 100 { return "1" }
    return percent < 10 ? "0.0\(max(0, percent))" : "0.\(percent)"
  }
}

extension Audit {
  fileprivate typealias Sample = MetricsWriter.Sample

  /// With zeros for what a rule of the audit could find, so that no series ends when it is fixed.
  fileprivate var findingSamples: [Sample] {
    struct Kind: Hashable {
      let area: String
      let severity: Severity
      let state: Finding.State
    }
    var counts: [Kind: Int] = [:]
    for rule in outcomes.map(\.rule) {
      for state in Finding.State.allCases {
        counts[Kind(area: rule.area, severity: rule.severity, state: state)] = 0
      }
    }
    for finding in findings {
      let kind = Kind(area: finding.rule.area, severity: finding.severity, state: finding.state)
      counts[kind, default: 0] += 1
    }
    return areas.flatMap { area in
      Severity.allCases.flatMap { severity in
        Finding.State.allCases.compactMap { state in
          counts[Kind(area: area.id, severity: severity, state: state)].map { count in
            Sample(
              [("area", area.id), ("severity", severity.rawValue), ("state", state.rawValue)],
              "\(count)")
          }
        }
      }
    }
  }

  /// A time of the first certificate to expire of each component on each host, 500 at most.
  fileprivate func certificateSamples(_ time: (CertificateRow) -> Timestamp) -> [Sample] {
    var seen: Set<CertificateRow.UsingComponent> = []
    var samples: [Sample] = []
    for row in context.certificates {
      for component in row.components.subtracting(seen).sorted(by: inOrder)
      where samples.count < 500 {
        seen.insert(component)
        let labels = [("component", component.name), ("host", component.host ?? "")]
        samples.append(Sample(labels, "\(time(row).seconds)"))
      }
    }
    return samples
  }

  private func inOrder(
    _ a: CertificateRow.UsingComponent, _ b: CertificateRow.UsingComponent
  ) -> Bool {
    (a.host ?? "", a.name) < (b.host ?? "", b.name)
  }

  fileprivate var waiverSamples: [Sample] {
    var ends: [String: Int64] = [:]
    for finding in findings {
      guard let until = finding.waiver?.until else { continue }
      // It still holds on its last day.
      let end = until.seconds.addingReportingOverflow(86_400).partialValue
      ends[finding.rule.id] = min(end, ends[finding.rule.id] ?? end)
    }
    return ends.sorted { $0.key < $1.key }.map { Sample([("rule", $0.key)], "\($0.value)") }
  }
}
