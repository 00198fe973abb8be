import Text
import YAML

extension Network {
  /// How to do without snippets of NGINX, with a warning for each directive that is hard to replace.
  static func fix(forSnippets snippets: [Node]) -> Fix {
    // Headers of CORS only list Authorization.
    let lines: [String] = snippets.flatMap { ($0.text ?? "").pieces("\n") }.map { line in
      line.holds("Access-Control-")
        ? String(line).replacing("Authorization", with: "") : String(line)
    }
    var warnings: [String] = []
    var unexplained = lines
    // A line gets one warning: `return 403` blocks requests, and is no redirect.
    for (signs, advice) in pitfalls
    where unexplained.contains(where: { signs.contains(where: $0.holds) }) {
      warnings.append(advice)
      unexplained.removeAll { signs.contains(where: $0.holds) }
    }
    let first = "Replace each snippet with annotations or Gateway API filters, and test its routes."
    return Fix(([first] + warnings + [turningOff]).joined(separator: " "))
  }

  private static let turningOff = """
    If an Ingress has firewall rules in modsecurity-snippet, keep them, and keep snippets allowed. \
    Otherwise, check that no Ingress in the cluster still has a snippet, including those \
    added by charts or operators. Then set allow-snippet-annotations: "false" in the \
    controller's ConfigMap. In the chart, set controller.allowSnippetAnnotations: false, without quotes.
    """

  /// The gravest first. For the annotation proxy-ssl-name, see kubernetes/ingress-nginx issue 6728.
  private static let pitfalls: [(signs: [StaticString], advice: String)] = [
    (
      ["access_by_lua", "auth_request", "Authorization"],
      "One of the snippets takes part in authentication, so do not just remove it: first move its checks and headers to the application, or to a service configured with auth-url and auth-response-headers."
    ),
    (
      ["deny ", "return 40", "return 444", "internal;", "auth_"],
      "Before you remove a snippet that blocks paths, route these paths to a Service without endpoints (a regular expression needs use-regex and pathType: ImplementationSpecific). If some clients must still reach them, use a second Ingress with whitelist-source-range, but first fix any finding of network/trusted-proxies."
    ),
    (
      ["add_header", "more_set_headers"],
      "If you use the custom-headers annotation, first list the headers in the controller's global-allowed-response-headers, or requests fail with 503."
    ),
    (
      ["proxy_ssl_"],
      "The proxy-ssl-name annotation takes effect only together with proxy-ssl-secret. First create that Secret, with the backend's CA certificate in ca.crt, and refer to it as namespace/name."
    ),
    (
      ["return ", "rewrite "],
      "Move fixed responses and redirects to the backend, or give a redirected path its own Ingress with the same tls section: the permanent-redirect annotation applies to all paths of an Ingress."
    ),
    (
      ["set $", "set_by_lua"],
      "Keep a snippet as long as an annotation such as auth-signin uses its variables."
    ),
  ]
}
