import Engine
import Inventory
import Kubernetes
import Text
import YAML

// The routes of Alertmanager.
extension Observability {
  /// The failure of a route to a receiver that is not defined, or that drops all critical alerts.
  static func lostRoute(
    of configuration: AlertConfiguration, _ receivers: [Node], _ working: Set<String>
  ) -> Verdict? {
    guard let root = configuration.route, !receivers.contains(where: { $0["name"].isUnknown })
    else { return nil }
    // Helm keeps the default routes of kube-prometheus-stack.
    if configuration.object.isChartRelease, root["routes"] == nil,
      !receivers.contains(where: { $0["name"]?.text == "null" })
    {
      return .fails(
        "is invalid, because the chart's default route needs a receiver named null",
        at: root["receiver"]?.location, fix: "Add a receiver with the name \"null\".")
    }
    // The first route that matches ends the search.
    let children = root["routes"].items
    let passed = children.prefix {
      !working.contains($0["receiver"]?.text ?? "") && $0["routes"] == nil && $0["receiver"] != nil
    }
    if let all = passed.first(where: { route in
      route.entries.allSatisfy {
        $0.key == "receiver" || $0.key.hasSuffix("nterval") || $0.key.hasPrefix("group")
          || $0.value.bool == false || $0.value.isSequence && $0.value.items.isEmpty
      }
    }), !passed.contains(where: { $0["receiver"].isUnknown }) {
      return .fails(
        "sends all alerts to \(all["receiver"]?.text ?? ""), because the route to it has no matchers",
        at: configuration.isEmbedded ? nil : all.location,
        fix: "Add matchers for the alerts that this route is meant to drop.")
    }
    var isSent = false
    for route in [root] + children {
      guard let receiver = route["receiver"].given, let name = receiver.text, !receiver.isUnknown
      else { continue }
      let place = configuration.isEmbedded ? nil : receiver.location
      if !receivers.contains(where: { $0["name"]?.text == name }) {
        return .fails(
          "is invalid, because the receiver \(name) is not defined", at: place,
          fix: "Correct the name, or define the receiver.")
      }
      let conditions = conditions(route["match"], route["matchers"])
      isSent = isSent || route["continue"]?.bool == true
      if conditions == ["severity=critical"], !working.contains(name), !isSent,
        route["routes"].items.isEmpty, route["match_re"].given == nil
      {
        return .fails(
          "sends critical alerts to \(name), a receiver that notifies nobody", at: place)
      }
    }
    return nil
  }

  /// Matchers in their three forms, each as `label=value`.
  static func conditions(_ map: Node?, _ list: Node?) -> [String] {
    map.entries.map { "\($0.key)=\($0.value.text ?? "")" }
      + list.items.map {
        $0.text?.filter { !" \"".contains($0) }
          ?? "\($0["name"]?.text ?? "")\($0["matchType"]?.text ?? "=")\($0["value"]?.text ?? "")"
      }.map { matcher in
        // A pattern of letters matches only itself.
        matcher.lastPiece("~").allSatisfy(\.isLetter) ? matcher.replacing("=~", with: "=") : matcher
      }
  }
}
