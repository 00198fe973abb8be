import Text
import YAML

// Alertmanager refuses unknown fields (alertmanager, `config/config.go`). New releases add
// fields, so only those count that are misspelt or belong to another level.
extension Observability {
  private static func wrongField(in nodes: [Node?], known: String, foreign: String) -> String? {
    let (known, foreign) = (known.pieces(" "), foreign.pieces(" "))
    for node in nodes {
      // Helm removes a key whose value is null.
      for entry in node.entries where !entry.value.isNull && !known.contains(entry.key[...]) {
        if foreign.contains(entry.key[...]) { return "\(entry.key) is at the wrong level" }
        let letters: String = entry.key.lowercased().replacing("-", with: "")
        for name in known
        where areOneEditApart(name, entry.key[...])
          || name.pieces("_").joined(separator: "") == letters
        {
          return "\(entry.key) must be written as \(name)"
        }
      }
    }
    return nil
  }

  /// Why Alertmanager refuses the fields of a configuration.
  static func refusedField(of configuration: AlertConfiguration) -> String? {
    guard let top = configuration.document else { return nil }
    var routes: [Node?] = []
    var open: [Node?] = [configuration.route]
    while !open.isEmpty {
      let route: Node? = open.removeLast()
      routes.append(route)
      for child in route["routes"].items { open.append(child) }
    }
    let receivers: [Node] = configuration.receivers ?? []
    var settings: [Node?] = [top["global"]]
    for entry in receivers.flatMap(\.entries) where entry.key.hasSuffix("_configs") {
      for channel in entry.value.items { settings.append(channel) }
    }
    let levels: [([Node?], String, String)] = [
      (
        [top], "global route receivers inhibit_rules templates time_intervals",
        "routes receiver resolve_timeout"
      ),
      (
        routes,
        """
        receiver routes match match_re matchers continue group_by group_wait group_interval \
        repeat_interval mute_time_intervals active_time_intervals
        """, "severity alertname send_resolved receivers inhibit_rules"
      ),
      (
        receivers, "email_configs slack_configs webhook_configs pagerduty_configs telegram_configs",
        "send_resolved channel url api_url to"
      ),
      (
        settings,
        "send_resolved resolve_timeout api_url app_url slack_api_url slack_app_url webhook_url",
        "route templates group_by repeat_interval"
      ),
    ]
    for (nodes, known, foreign) in levels {
      if let reason = wrongField(in: nodes, known: known, foreign: foreign) { return reason }
    }
    for node in settings {
      for entry in node.entries
      where entry.value["valueFrom"]["secretKeyRef"] != nil
        && ["url", "password", "key", "token"].contains(where: entry.key.hasSuffix)
      {
        return "Alertmanager does not support valueFrom in \(entry.key)"
      }
    }
    // Helm merges values with those of the chart.
    guard configuration.isEmbedded, let root = configuration.route else { return nil }
    if root["receiver"] == nil, root["routes"] != nil || root["group_by"] != nil {
      return "the root route has no receiver"
    }
    return nil
  }
}
