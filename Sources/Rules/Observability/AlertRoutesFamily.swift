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
    if let failure = refusal(of: configuration, root, receivers) { return failure }
    var isSent = false
    for route in [root] + children {
      guard let receiver = route["receiver"].given, let name = receiver.text, !receiver.isUnknown
      else { continue }
      let place = configuration.isEmbedded ? nil : receiver.location
      let conditions = conditions(route["match"], route["matchers"])
      // A route for one value of another label takes only some of the critical alerts.
      let isBroad = conditions.allSatisfy { ["severity", "!", "~", "|"].contains(where: $0.holds) }
      isSent = isSent || isBroad && route["continue"]?.bool == true
      if conditions == ["severity=critical"], !working.contains(name), !isSent,
        route["routes"].items.isEmpty, route["match_re"].given == nil
      {
        return .fails(
          "sends critical alerts to \(name), a receiver that notifies nobody", at: place)
      }
    }
    return nil
  }

  /// The failure of routes and receivers that `amtool check-config` refuses.
  private static func refusal(
    of configuration: AlertConfiguration, _ root: Node, _ receivers: [Node]
  ) -> Verdict? {
    func invalid(_ reason: String, _ node: Node, _ fix: Fix) -> Verdict {
      .fails(
        "is invalid, because \(reason)", at: configuration.isEmbedded ? nil : node.location,
        fix: fix)
    }
    var names: Set<String> = []
    for receiver in receivers {
      guard let name = receiver["name"]?.text, !names.insert(name).inserted else { continue }
      return invalid("two receivers are named \(name)", receiver, "Merge them, or rename one.")
    }
    // The operators make the route of a custom resource a child route.
    if configuration.isEmbedded || configuration.object.isChartRelease,
      !conditions(root["match"], root["matchers"]).isEmpty || root["continue"]?.bool == true
    {
      return invalid("the root route has matchers or continue", root, "Move them to a child route.")
    }
    var open = [root]
    while let route = open.popLast() {
      open += route["routes"].items.reversed()
      for entry in route.entries where !entry.value.isUnknown {
        guard let text = Optional(entry.value).given?.text else { continue }
        if entry.key == "receiver", !names.contains(text) {
          return invalid(
            "the receiver \(text) is not defined", entry.value,
            "Correct the name, or define the receiver.")
        }
        if ["_interval", "Interval", "_wait", "Wait"].contains(where: entry.key.hasSuffix),
          text != "0",
          text.first?.isNumber == true, !isPrometheusDuration(text)
        {
          return invalid("\(text) is not a duration", entry.value, "Write it like 30s, 5m or 4h.")
        }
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
