import Inventory
import Kubernetes
import Text
import YAML

extension Input {
  static let usedChartValues = Rule(
    "input/used-chart-values",
    title: "Values for a chart's dependency are nested under the dependency's name",
    problem: "Chart values have no effect",
    severity: .medium,
    why: """
      Helm passes a dependency only the values under its name or alias, and those under global. It \
      ignores other values without a warning, so the dependency runs with its defaults instead of \
      the replicas, volumes or limits that the file shows.
      """,
    fix: """
      Delete the values, or nest them under the dependency's name or alias. Nesting makes the values \
      take effect, so compare the output of helm template before and after. If a volume \
      changes, back up its data first.
      """,
    examples: """
      -- ingress/Chart.yaml --
      apiVersion: v2
      name: ingress
      dependencies: [{name: traefik, version: 37.0.0, repository: "https://traefik.github.io/charts"}]
      # passes
      -- ingress/values.yaml --
      traefik: {deployment: {replicas: 2}}
      # fails
      -- ingress/values.yaml --
      ↓deployment: {replicas: 2}
      """,
    further: """
      # not applicable: an Application passes the file to another chart
      -- ingress/values.yaml --
      deployment: {replicas: 2}
      -- app.yaml --
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: ingress}
      spec: {source: {path: common, helm: {valueFiles: [../ingress/values.yaml]}}}
      # passes: a template reads it
      -- ingress/values.yaml --
      issuer: {email: ops@example.com}
      -- ingress/templates/issuer.yaml --
      email: {{ .Values.issuer.email }}
      # not assessed: a library gets all values
      -- ingress/values.yaml --
      issuer: {email: ops@example.com}
      -- ingress/templates/all.yaml --
      {{ include "common.all" . }}
      # passes: it only holds an anchor
      -- ingress/values.yaml --
      shared: {size: &size {replicas: 2}}
      traefik: {deployment: *size}
      global: {checkNewVersion: false}
      # fails: the alias takes the place of the name
      -- db/Chart.yaml --
      apiVersion: v2
      name: db
      dependencies: [{name: redis, alias: cache, version: 1.0.0, condition: parts.cache}, {name: web}]
      -- db/values.yaml --
      parts: {cache: true}
      ↓redis: {architecture: replication}
      # fails, mitigated
      -- ingress/values.yaml --
      traefik: {deployment: {replicas: 2}}
      ↓service: {type: NodePort}
      # fails
      -- ingress/values.yaml --
      ↓replicaCount: 2 # web & API
      # fails
      -- ingress/values.yaml --
      traefik: {}
      -- application.yaml --
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: ingress}
      spec: {source: {path: ingress, helm: {valuesObject: {↓deployment: {replicas: 2}}}}}
      # passes: the template of a deployed chart reads it
      -- ingress/values.yaml --
      issuer: {name: acme}
      -- ingress/templates/map.yaml --
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: {{ .Values.issuer.name }}
      -- application.yaml --
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: ingress}
      spec: {source: {path: ingress}}
      # not assessed: the values are encrypted
      -- ingress/values.yaml --
      $ANSIBLE_VAULT;1.1;AES256
      36323130
      """,
    judging: wrapperCharts
  ) { wrapper, _ in
    let chart = wrapper.chart
    let dependencies = chart.definition["dependencies"].items
    let names: [String] = dependencies.compactMap { ($0["alias"] ?? $0["name"])?.text }
    var used: Set<String> = ["global", "tags", "exports", "sops"]
    used.formUnion(names + chart.subcharts)
    used.formUnion(
      chart.archives.filter { name in !dependencies.contains { $0["name"]?.text == name } })
    for path in dependencies.flatMap({ ($0["condition"]?.text ?? "").pieces(atAnyOf: ", ") }) {
      used.insert(String(path.prefix { $0 != "." }))
    }
    // A file outside the chart may serve other charts too, and so may the values in an ApplicationSet.
    var documents = chart.valueFiles.filter { $0.location.path.hasPrefix(chart.folder) }
    let sets = (chart.installation?.users ?? []).map(\.application).filter {
      $0.kind != "Application"
    }
    if sets.isEmpty { documents += chart.installation?.inline ?? [] }
    let others = documents.flatMap(settingsWithoutAnchors).filter { entry in
      // A generator may take its parameters from the same file.
      !used.contains(entry.key)
        && !sets.contains {
          $0.file.bytes.holds("files:")
            && $0.file.bytes.firstRange(of: Array(entry.key.utf8)) != nil
        }
    }
    if others.isEmpty, chart.isWhole { return .passes }
    guard chart.isWhole, let read = keys(readBy: chart.templates) else {
      return .notAssessed(missing: .other("the rendered chart"))
    }
    let unused = others.filter { !read.contains($0.key[...]) }
    guard let first = unused.first else { return .passes }
    let keys = unused.map(\.key)
    let values = ChartValues(documents: chart.allValues)
    let areConfigured = names.allSatisfy { values[$0].entries.contains { $0.key != "enabled" } }
    return Verdict.fails(
      "sets the \(keys.count == 1 ? "key" : "keys") \(keys.firstNames) outside the values of \(names.firstNames), so Helm ignores \(keys.count == 1 ? "it" : "them")",
      at: first.keyLocation
    ).covering(places: unused.map(\.keyLocation)).listing(keys)
      .mitigated(
        by: areConfigured ? "the dependencies are configured too, so these may be leftovers" : nil)
  }

  /// The top-level entries that no alias repeats. Most single values there are for other tools, and one
  /// replica is the default anyway.
  private static func settingsWithoutAnchors(in document: Node) -> [Node.Entry] {
    let (entries, bytes) = (document.entries, document.location.file.bytes)
    let ends: [Int] = entries.dropFirst().map(\.keyLocation.offset) + [bytes.count]
    let anchors: [StaticString] = [": &", "- &", "  &"]
    return entries.indices.filter { index in
      let entry = entries[index]
      let (start, end) = (entry.keyLocation.offset, min(ends[index], bytes.count))
      return
        (!entry.value.entries.isEmpty
        || ["installCRDs", "replicaCount", "replicas"].contains(entry.key))
        && entry.value.int != 1 && start < end
        && anchors.allSatisfy { bytes.firstPlace(of: $0, in: start..<end) == nil }
    }.map { entries[$0] }
  }

  /// The keys after `.Values.`; nil if a template may read others too.
  private static func keys(readBy templates: [SourceFile]) -> Set<Substring>? {
    let calls: [StaticString] = ["include ", "template ", "tpl ", "\"Values\""]
    var keys: Set<Substring> = []
    for file in templates {
      if calls.contains(where: file.bytes.holds) { return nil }
      for rest in String(decoding: file.bytes, as: UTF8.self).pieces(around: ".Values").dropFirst()
      {
        guard rest.hasPrefix(".") else { return nil }
        keys.insert(rest.dropFirst().prefix { $0.isLetter || $0.isNumber || $0 == "_" })
      }
    }
    return keys
  }

  private struct WrapperChart: ObjectSubject {
    let object: Object
    let chart: ChartFolder
  }

  private static func wrapperCharts(_ cluster: Cluster) -> [WrapperChart] {
    let passed = cluster.chartDefaults.isEmpty ? [] : passedFiles(in: cluster)
    return cluster.chartDefaults.compactMap { release in
      guard let chart = release.origin?.chart else { return nil }
      let dependencies = chart.definition["dependencies"].items
      // People keep the Chart.yaml of a published chart beside their values for it.
      let isCopy =
        chart.installation == nil && chart.templates.isEmpty
        && dependencies.allSatisfy { $0["condition"] != nil }
      let hasValuesOfAnother =
        chart.installation == nil
        && passed.contains([chart.folder.dropLast().lastPiece("/"), "values.yaml"])
      if dependencies.isEmpty || isCopy || hasValuesOfAnother { return nil }
      return WrapperChart(object: release.object, chart: chart)
    }
  }

  /// The folder and the name of each file of values that Applications pass to a chart.
  private static func passedFiles(in cluster: Cluster) -> Set<[Substring]> {
    let sources = (cluster.objects("Application") + cluster.objects("ApplicationSet")).flatMap(
      \.argoSources)
    let paths = sources.flatMap { $0["helm"]["valueFiles"].items }.compactMap(\.text)
    return Set(paths.map { Array($0.pieces("/").suffix(2)) })
  }
}
