import Inventory
import Kubernetes
import Text
import YAML

extension Network {
  static let effectivePaths = Rule(
    "network/effective-paths",
    title: "Ingress paths and rewrites work as written",
    problem: "Ingress path or rewrite does not work as written",
    severity: .medium, urgency: .broken,
    why: """
      With pathType Prefix or Exact, an asterisk is an ordinary character. In a rewrite, a capture \
      group that is missing from the path is empty, so all requests go to the same address. The \
      same happens with rewrite-target: /.
      """,
    fix: """
      For a prefix, remove the asterisk. For a rewrite, capture the rest of the path, as in \
      /app(/|$)(.*), with pathType: ImplementationSpecific. With this path, rewrite-target must \
      use $2, not $1.
      """,
    examples: """
      # passes
      -- Ingress --
      spec.rules: [{http: {paths: [{path: /api, pathType: Prefix}]}}]
      # fails
      -- Ingress --
      spec.rules: [{http: {paths: [{path: ↓/api/*, pathType: Prefix}]}}]
      # fails, complete, mitigated: every other page gives 404, which an API with one path may intend
      -- Ingress --
      spec.rules:
      - host: shop.example.com
        http: {paths: [{path: /, pathType: ↓Exact}]}
      """,
    further: """
      # fails
      -- Ingress --
      metadata.annotations: {nginx.ingress.kubernetes.io/rewrite-target: /$2}
      spec.rules: [{http: {paths: [{path: ↓/api, pathType: Prefix}]}}]
      # passes
      -- Ingress --
      metadata.annotations: {nginx.ingress.kubernetes.io/rewrite-target: /$2}
      spec.rules: [{http: {paths: [{path: "/api(/|$)(.*)", pathType: ImplementationSpecific}]}}]
      # fails, mitigated
      -- Ingress --
      metadata.annotations: {nginx.ingress.kubernetes.io/rewrite-target: /}
      spec.rules: [{http: {paths: [{path: ↓/hook, pathType: Prefix}]}}]
      """,
    judging: \.traffic.ingresses
  ) { ingress, cluster in
    let rewrite = ingress.annotations["nginx.ingress.kubernetes.io/rewrite-target"]
    let group = rewrite?.pieces("$", keepingEmpty: true).dropFirst().compactMap {
      $0.first?.wholeNumberValue
    }.min()
    let name = ingress.ingressClass.isEmpty ? nil : ingress.ingressClass
    let kind =
      cluster.objects("IngressClass", named: name ?? "").first?.spec["controller"]?.text ?? name
    var constant: Node?
    for path in ingress.spec["rules"].items.flatMap({ $0["http"]["paths"].items }) {
      guard let node = path["path"], let text = node.text else { continue }
      if let group, kind?.holds("nginx") ?? true,
        text.utf8.count(where: { $0 == UInt8(ascii: "(") }) < group,
        text != "/" || ingress.ingressBackends.count < 2
      {
        return .fails(
          "rewrites \(text) to \(rewrite ?? ""), but the path has no capture group \(group)",
          at: node.location)
      }
      // ingress-nginx 0.22 stopped appending the rest of the path.
      if rewrite == "/", text != "/", path["pathType"]?.text != "Exact",
        kind?.holds("nginx") ?? true,
        !text.holds("."), !text.holds("(")
      {
        constant = constant ?? node
      }
      // The gateway of Azure removes the asterisk.
      if text.hasSuffix("/*"), let type = path["pathType"]?.text,
        type == "Prefix" || type == "Exact", rewrite == nil,
        kind?.holds("azure") != true,
        !ingress.annotations.pairs.contains(where: { $0.key.holds("regex") })
      {
        return .fails(
          "has the path \(text), but * is literal with pathType \(type)", at: node.location,
          fix: "Remove the asterisk, and use pathType: Prefix.")
      }
    }
    if let constant {
      return Verdict.fails(
        "rewrites every request below \(constant.text ?? "") to /, dropping the rest of the path",
        at: constant.location,
        fix: """
          If the application expects the full path, route it without the annotation. If it expects \
          only the rest, move the path to its own Ingress, as /app(/|$)(.*) with pathType: \
          ImplementationSpecific and rewrite-target: /$2.
          """
      ).mitigated(
        by: constant.text?.pieces("/") == ["api"] ? nil : "the application may have only this path")
    }
    guard let type = onlyHomePage(of: ingress, in: cluster) else { return .passes }
    return .fails(
      "routes only the path / itself, because its pathType is Exact", at: type.location,
      fix: "If the application has other paths too, set pathType: Prefix."
    ).mitigated(by: "an API may have only this path")
  }

  /// The `pathType` of an Ingress that has nothing but an exact `/` for a host that no other one has.
  private static func onlyHomePage(of ingress: Object, in cluster: Cluster) -> Node? {
    let rules = ingress.spec["rules"].items
    let paths = rules.flatMap { $0["http"]["paths"].items }
    guard paths.allSatisfy({ $0["path"]?.text == "/" && $0["pathType"]?.text == "Exact" }),
      let type = paths.first?["pathType"], ingress.spec["defaultBackend"].given == nil,
      cluster.isClosed(around: ingress),
      !ingress.annotations.pairs.contains(where: { pair in
        !pair.key.hasSuffix("ssl-redirect")
          && ["redirect", "rewrite", "regex", "app-root", "snippet", "actions", "middlewares"]
            .contains(where: pair.key.holds)
      })
    else { return nil }
    let isShared = rules.contains { cluster.traffic.ingresses(for: $0["host"]?.text).count > 1 }
    return isShared ? nil : type
  }
}
