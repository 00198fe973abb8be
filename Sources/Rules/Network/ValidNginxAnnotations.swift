import Inventory
import Kubernetes
import Text
import YAML

extension Network {
  static let validNginxAnnotations = Rule(
    "network/valid-nginx-annotations",
    title: "Annotations for ingress-nginx have valid names and values",
    problem: "Invalid ingress-nginx annotation",
    severity: .medium,
    why: """
      Depending on its version, ingress-nginx rejects an Ingress with an invalid value, or uses \
      the default instead. It always ignores an annotation with an unknown name.
      """,
    fix: """
      Correct the annotation as described in the message. Test the change, because the setting \
      will take effect for the first time.
      """,
    examples: """
      # passes
      -- Ingress --
      metadata.annotations: {nginx.ingress.kubernetes.io/proxy-body-size: 10m}
      # fails
      -- Ingress --
      metadata.annotations: {nginx.ingress.kubernetes.io/proxy-body-size: ↓10MB}
      # fails
      -- Ingress --
      metadata.annotations: {nginx.ingress.kubernetes.io/proxy-read-timeout: ↓120s}
      # fails
      -- Ingress --
      metadata.annotations: {nginx.ingress.kubernetes.io/whitelist-source-range: ↓10.0.0.0/33}
      # fails
      -- Ingress --
      metadata.annotations: {↓nginx.ingress.kubernetes.io/whitelist-source-ranges: 10.0.0.0/8}
      # not applicable
      -- Ingress --
      """,
    judging: \.traffic.ingresses
  ) { ingress, _ in
    let prefix = "nginx.ingress.kubernetes.io/"
    let entries = ingress.annotations.node.entries.filter { $0.key.hasPrefix(prefix) }
    for entry in entries {
      let name = String(entry.key.dropFirst(prefix.count))
      if let meant = nginxNames.first(where: { name == $0 + "s" || name + "s" == $0 }) {
        return .fails(
          "has the unknown annotation \(name); did you mean \(meant)?", at: entry.keyLocation,
          fix: meant.hasSuffix("-snippet")
            ? "The annotation has no effect. Configure the intended behavior without a snippet, and delete the annotation. ingress-nginx 1.9 and later rejects snippets by default."
            : nil)
      }
      guard let text = entry.value.text?.filter({ !$0.isWhitespace }), !text.isEmpty,
        !hasCapitalPlaceholder(text), let form = missedForm(of: name, text)
      else { continue }
      return .fails(
        "sets \(name) to \(entry.value.text ?? ""), but the value must be \(form)",
        at: entry.value.location)
    }
    return entries.isEmpty ? .notApplicable : .passes
  }

  /// ingress-nginx `internal/ingress/annotations/parser/validators.go`.
  private static func missedForm(of name: String, _ text: String) -> String? {
    switch name {
    case "proxy-body-size", "proxy-buffer-size", "client-body-buffer-size":
      let unit = text.drop(while: \.isNumber).lowercased()
      return ["", "b", "k", "m", "g"].contains(unit) ? nil : "a whole number with k, m or g"
    case "proxy-connect-timeout", "proxy-read-timeout", "proxy-send-timeout":
      return Int(text) == nil ? "a number of seconds without a unit" : nil
    case "whitelist-source-range", "allowlist-source-range", "denylist-source-range":
      let isValid =
        text.pieces(",").allSatisfy { CIDR($0) != nil || IPAddress($0) != nil }
      return isValid ? nil : "comma-separated addresses and ranges"
    default: return nil
    }
  }

  /// Names that people write with or without a last `s` by mistake.
  private static let nginxNames = [
    "whitelist-source-range", "allowlist-source-range", "denylist-source-range", "server-snippet",
    "configuration-snippet", "auth-response-headers", "cors-allow-origin", "cors-allow-methods",
    "cors-allow-headers", "limit-connections", "custom-http-errors",
  ]
}
