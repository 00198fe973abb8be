import Kubernetes
import Text
import YAML

/// The charts, plugins and remote bases whose objects are not in the input.
final class UnseenMakers: Sendable {
  private let charts: [Chart]
  /// Under the empty name are the charts whose namespace is unknown.
  private let chartsByNamespace: [String: [Int]]
  private let folders: [String: Folder]
  /// The words in the addresses of remote bases.
  private let remoteWords: Set<Substring>

  init(_ releases: [ChartRelease], _ missing: [DeploymentNotes.Missing]) {
    let charts = releases.map(Chart.init)
    self.charts = charts
    chartsByNamespace = Dictionary(grouping: charts.indices) { charts[$0].namespace ?? "" }
    let released = Set(releases.map(\.object.name))
    var folders: [String: Folder] = [:]
    for one in missing {
      folders[String(one.place.path.folder), default: Folder()].add(one, besides: released)
    }
    self.folders = folders
    remoteWords = Set(
      missing.filter(\.bringsObjects).flatMap { $0.name.pieces { !$0.isLetter && !$0.isNumber } })
  }

  /// Whether one of them may create the target. `byName` leaves out those that have nothing to do with
  /// its name.
  func mayMake(_ reference: ObjectReference, byName: Bool) -> Bool {
    let (name, folder) = (reference.name, reference.source.sourceFolder)
    // No release makes its own values.
    let isRelease = reference.source.kind == "HelmRelease"
    let near = reference.namespace.map {
      chartsByNamespace[$0, default: []] + chartsByNamespace["", default: []]
    }
    for index in near ?? Array(charts.indices) where !isRelease {
      let chart = charts[index]
      guard chart.mayMake(reference, from: folder) else { continue }
      if !byName && !chart.release.isOfScript || chart.isNamesake(name) { return true }
    }
    if let own = folders[String(folder)] {
      if own.hasPlugin || !byName && (own.hasBase || own.hasChart && !isRelease) { return true }
      if !isRelease, own.chartsWithoutRelease.contains(where: name.contains) { return true }
    }
    // `tekton-dashboard` comes from `tektoncd`.
    let first = String(name.prefix { $0.isLetter || $0.isNumber })
    return first.count > 4
      ? remoteWords.contains { $0.hasPrefix(first) } : remoteWords.contains(first[...])
  }

  /// What the files of one folder bring from elsewhere.
  private struct Folder {
    var (hasPlugin, hasBase, hasChart) = (false, false, false)
    /// The names of those that kustomizations render.
    var chartsWithoutRelease: [String] = []

    mutating func add(_ one: DeploymentNotes.Missing, besides releases: Set<String>) {
      if one.kind == .plugin { hasPlugin = true }
      if one.bringsObjects { hasBase = true }
      guard one.kind == .chart else { return }
      hasChart = true
      if !releases.contains(one.name) { chartsWithoutRelease.append(one.name) }
    }
  }

  /// A release with what each reference asks about it.
  private final class Chart: Sendable {
    let release: ChartRelease
    let namespace: String?
    private let folder: Substring
    private let names: [String]
    private let hasOtherSources: Bool

    init(_ release: ChartRelease) {
      self.release = release
      namespace = release.targetNamespace.flatMap { hasPlaceholder($0) ? nil : $0 }
      folder = release.object.sourceFolder
      let values = release.values
      names = [release.chart, values["fullnameOverride"].text, values["nameOverride"].text]
        .compactMap { $0 == "" ? nil : $0 }
      hasOtherSources = release.object.spec["sources"].items.count > 1
    }

    func mayMake(_ reference: ObjectReference, from source: Substring) -> Bool {
      if let namespace, let wanted = reference.namespace { return namespace == wanted }
      return folder == source || reference.name.contains(release.object.name)
        || release.chart.map(reference.name.contains) == true
    }

    /// Whether the chart or the release is part of the name. An Application with several sources gives
    /// its name to plain manifests too.
    func isNamesake(_ name: String) -> Bool {
      names.contains { name.contains($0) }
        || (hasOtherSources ? name == release.object.name : name.contains(release.object.name))
    }
  }
}

extension DeploymentNotes.Missing {
  /// Whether it is a remote base, and not a file that a generator puts into a ConfigMap.
  fileprivate var bringsObjects: Bool {
    kind == .remote && !["sql", "sh", "conf", "txt", "pem", "crt"].contains(name.lastPiece("."))
  }
}
