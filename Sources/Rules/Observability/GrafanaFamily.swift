import Inventory
import Kubernetes
import Text
import YAML

/// The settings of Grafana in one place: variables, a `grafana.ini`, or a part of some values.
struct GrafanaSettings: ObjectSubject {
  typealias Value = (text: String, place: Location)

  let object: Object
  /// By the name of their variable, without `GF_`: `AUTH_ANONYMOUS_ENABLED`.
  private var values: [String: Value] = [:]
  /// Whether clients outside the cluster have to pass a check at the Ingress.
  var isGuarded = false
  /// Whether variables come from objects that are not in the input.
  var isPartial = false

  subscript(name: String) -> Value? { values[name] }

  /// As Go's ini package reads it.
  func isOn(_ name: String) -> Bool {
    ["true", "1", "t", "yes", "y", "on"].contains(values[name]?.text.lowercased())
  }

  /// The sections that rules ask about.
  fileprivate static let sections = ["auth.anonymous", "auth.proxy", "server"]

  private static func name(_ section: some StringProtocol, _ key: some StringProtocol) -> String {
    "\(String(section))_\(String(key))".uppercased().replacing(".", with: "_")
  }

  fileprivate init?(_ workload: Workload, in cluster: Cluster) {
    object = workload.object
    let containers = workload.template.running.filter { container in
      container.image?.text.holds("grafana") == true
        || container.environment.contains { $0["name"]?.text?.hasPrefix("GF_") == true }
    }
    for variable in containers.flatMap({ cluster.variables(of: $0, in: workload).all })
    where variable.name.hasPrefix("GF_") {
      values[String(variable.name.dropFirst(3))] =
        (
          variable.value.map { $0.text ?? "" } ?? "unknown",
          variable.value?.location ?? object.location
        )
    }
    if values.isEmpty { return nil }
    isPartial = containers.contains { cluster.variables(of: $0, in: workload).isPartial }
    let services = cluster.services(of: workload)
    isGuarded =
      !cluster.traffic.listensOnNode(workload)
      && services.allSatisfy { $0.object.spec["externalIPs"].items.isEmpty }
      && cluster.areGuarded(
        services.flatMap(cluster.traffic.entrances)
          + services.flatMap(cluster.traffic.routesThroughAliases))
  }

  /// Reads a `grafana.ini`.
  fileprivate init?(_ object: Object, text: Node) {
    guard let lines = text.text, lines.holds("[auth.") || lines.holds("http_addr") else {
      return nil
    }
    self.object = object
    var section: Substring = ""
    for line in lines.pieces("\n") {
      let line = line.drop { $0 == " " }
      if line.hasPrefix("[") { section = line.dropFirst().prefix { $0 != "]" } }
      guard Self.sections.contains(String(section)), let sign = line.firstIndex(of: "=") else {
        continue
      }
      let value = line[sign...].prefix { $0 != ";" && $0 != "#" }
      let word = value.pieces(atAnyOf: " =\r\"").joined()
      values[Self.name(section, line[..<sign].prefix { $0 != " " })] = (String(word), text.location)
    }
  }

  /// Reads a mapping with sections or with variables.
  fileprivate init?(_ object: Object, part: ChartValues) {
    self.object = object
    let entries = part.entries
    guard entries.contains(where: { $0.key.hasPrefix("GF_") || Self.sections.contains($0.key) })
    else {
      return nil
    }
    for (key, value) in entries {
      if key.hasPrefix("GF_"), let node = value.node {
        values[String(key.dropFirst(3))] = (node.text ?? "unknown", node.location)
      } else if Self.sections.contains(key) {
        for entry in value.entries {
          values[Self.name(key, entry.key)] = entry.value.node.map { ($0.text ?? "", $0.location) }
        }
      }
    }
  }
}

extension Cluster {
  var grafanaSettings: [GrafanaSettings] {
    let maps = objects("ConfigMap", group: "").flatMap { map in
      map.valuesWithoutDashboards.compactMap { GrafanaSettings(map, text: $0) }
    }
    let charts =
      releases.map { ($0.object, $0.activeParts) }
      + (objects("Grafana") + objects("Application").filter { !$0.isChartRelease }).map {
        ($0, ChartValues(documents: [$0.node]).activeParts)
      }
    let guarded = guardedGrafanas
    return workloads.compactMap { GrafanaSettings($0, in: self) } + maps
      + charts.flatMap { inValues(of: $0, $1, isGuarded: guarded.contains(ObjectIdentifier($0))) }
  }

  /// The settings in the values of a chart, or in an object of Grafana's operator.
  private func inValues(of object: Object, _ parts: [ChartValues], isGuarded: Bool)
    -> [GrafanaSettings]
  {
    var found: [(settings: GrafanaSettings, place: Location?)] = []
    for part in parts {
      if let settings = GrafanaSettings(object, part: part) {
        found.append((settings, part.node?.location))
      }
    }
    if found.isEmpty { return [] }
    let guarded: [Location] = parts.filter(Self.hasGuardedIngress).flatMap { chart in
      [chart["grafana.ini"], chart["env"]].compactMap { $0.node?.location }
    }
    return found.map { settings, place in
      var settings = settings
      settings.isGuarded = isGuarded || place.map(guarded.contains) == true
      return settings
    }
  }

  fileprivate func areGuarded(_ entrances: [Object]) -> Bool {
    // A VirtualService without hosts gets its requests from another one, which is not followed.
    !entrances.isEmpty && entrances.allSatisfy(traffic.admitsOnlyKnownClients)
      && !objects("VirtualService").contains { $0.spec["hosts"].items.isEmpty }
  }

  /// The objects of Grafana's operator to whose Service `NAME-service` only guarded routes lead, and
  /// for whose pods (`app: NAME`) there is no other Service.
  private var guardedGrafanas: Set<ObjectIdentifier> {
    let plain = objects("Grafana").filter { grafana in
      ["ingress", "route", "httpRoute", "service"].allSatisfy { grafana.spec[$0].given == nil }
    }
    if plain.isEmpty { return [] }
    let targets = Dictionary(grouping: traffic.routeTargets) { [$0.namespace, $0.name] }
    let selected = Set(services.map { [$0.namespace, $0.object.spec["selector"]["app"]?.text] })
    return Set(
      plain.filter {
        !selected.contains([$0.namespace, $0.name])
          && areGuarded(targets[[$0.namespace, $0.name + "-service"], default: []].map(\.route))
      }.map(ObjectIdentifier.init))
  }

  /// Whether the only entrance in the values of Grafana's chart admits only known clients.
  private static func hasGuardedIngress(_ chart: ChartValues) -> Bool {
    let type = chart["service"]["type"].text ?? "ClusterIP"
    return type == "ClusterIP" && chart["ingress"]["enabled"].node?.bool == true
      && Labels(chart["ingress"]["annotations"].node).admitOnlyKnownClients
  }
}
