import Inventory
import Kubernetes
import Text
import YAML

extension Network {
  static let outsideNames = Rule(
    "network/outside-names",
    title: "Pods resolve external names without extra DNS queries",
    problem: "Several DNS queries for each external name",
    severity: .info,
    why: """
      Pods default to ndots 5, so a name with fewer dots is first tried in each of the cluster's \
      search domains. Resolving an external host then takes four or five times as many DNS \
      queries, and one wrong answer ends the lookup.
      """,
    fix: """
      If the pod uses only Service names that are fully qualified or have no dot, set ndots to 1 \
      in dnsConfig.options. Or add a trailing dot to external names, but test this first: it \
      breaks the TLS handshake in many clients.
      """,
    aliases: ["dnsconfig-options", "WRK020", "add-ndots"],
    needs: [.manifests],
    traits: [.ignoresComments],
    examples: """
      # fails
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        env: [{name: PAYMENT_URL, value: ↓"https://api.payments.example.com/v1"}]
      # passes
      -- Deployment --
      spec.template.spec.dnsConfig.options: [{name: ndots, value: "1"}]
      spec.template.spec.containers:
      - name: web
        env: [{name: PAYMENT_URL, value: "https://api.payments.example.com/v1"}]
      """,
    further: """
      # fails
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        args: [↓--smtp-host=smtp.example.net:587]
      # fails: the variable comes from a ConfigMap
      -- ConfigMap settings --
      data: {PAYMENT_URL: ↓"https://api.payments.example.com/v1"}
      -- Deployment --
      spec.template.spec.containers: [{name: web, envFrom: [{configMapRef: {name: settings}}]}]
      # fails: the same in two words
      -- Deployment --
      spec.template.spec.containers: [{name: web, args: [--smtp-host, ↓smtp.example.net]}]
      # passes: only browsers open a link
      -- Deployment --
      spec.template.spec.containers: [{name: a, env: [{name: ABOUT_URL, value: "https://www.shop.io"}]}]
      # passes: the dot at the end makes it a full name
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        env: [{name: PAYMENT_URL, value: "https://api.payments.example.com./v1"}]
      # passes: a Service
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        env: [{name: ORDERS_URL, value: "http://orders.shop.svc.cluster.local"}]
      # passes: the address of the application itself
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        env: [{name: PUBLIC_URL, value: "https://shop.example.com"}]
      # passes: it names an image
      -- Deployment --
      spec.template.spec.containers: [{name: web, args: [--nop-image, "ko://github.com/a/nop"]}]
      # passes: the pod uses the DNS settings of its node
      -- Deployment --
      spec.template.spec.dnsPolicy: Default
      spec.template.spec.containers:
      - name: web
        env: [{name: PAYMENT_URL, value: "https://api.payments.example.com/v1"}]
      # passes: an e-mail address is no host
      -- Deployment --
      spec.template.spec.containers: [{name: web, env: [{name: MAIL_ADDRESS, value: shop@mail.example.com}]}]
      # passes: the pod has the address in /etc/hosts
      -- Deployment --
      spec.template.spec:
        hostAliases: [{ip: 10.0.0.9, hostnames: [api.example.com]}]
        containers: [{name: a, env: [{name: API_URL, value: "https://api.example.com"}]}]
      """,
    judging: \.callers
  ) { caller, cluster in
    let workload = caller.workload
    let spec = workload.template.spec
    let policy = spec["dnsPolicy"].given?.text ?? "ClusterFirst"
    let usesCluster =
      policy == "ClusterFirstWithHostNet"
      || policy == "ClusterFirst" && !workload.template.hostNetwork
    if !usesCluster { return .passes }
    let ndots = spec["dnsConfig"]["options"].items.first { $0["name"]?.text == "ndots" }
    let dots = ndots?["value"]?.int ?? ndots?["value"]?.text.flatMap { Int($0) } ?? 5
    let aliases = spec["hostAliases"].items.flatMap { $0["hostnames"].items }
    for container in workload.template.running {
      let environment = cluster.variables(of: container, in: workload)
      for (name, value) in values(of: container, with: environment)
      where name != "KC_HOSTNAME" && !name.hasSuffix("SERVER_NAME") {
        guard let host = OutsideHost.find(named: name, in: value.text ?? ""),
          host.utf8.count(where: { $0 == UInt8(ascii: ".") }) < dots,
          !caller.ownHosts.contains(String(host)),
          !aliases.contains(where: { $0.text?[...] == host })
        else { continue }
        return .fails(
          "needs several DNS queries to resolve \(host) (ndots is \(dots))",
          at: value.location)
      }
    }
    return .passes
  }

  /// Variables with their names, and arguments with those of their options.
  private static func values(of container: Container, with environment: Variables) -> [(
    name: String, value: Node
  )] {
    let variables = environment.all.compactMap { variable in
      variable.value.map { (name: variable.name, value: $0) }
    }
    var flag: String?
    let arguments = container.arguments.compactMap { node -> (name: String, value: Node)? in
      let before = flag
      flag = nil
      guard let text = node.text, text.hasPrefix("-") else { return before.map { ($0, node) } }
      if let sign = text.firstIndex(of: "=") { return (String(text[..<sign]), node) }
      // After `-c` comes a script, and after `--` a command.
      if text.utf8.count > 4 { flag = String(text.drop { $0 == "-" }) }
      return nil
    }
    return variables + arguments
  }
}

/// A workload that may call hosts outside of the cluster.
private struct Caller: ObjectSubject {
  let workload: Workload
  /// The hosts of the cluster's Ingresses and routes, which applications name in their links.
  let ownHosts: Set<String>

  var object: Object { workload.object }
}

extension Cluster {
  fileprivate var callers: [Caller] {
    let rules = traffic.ingresses.flatMap { $0.spec["rules"].items }
    let routed = objects("HTTPRoute").flatMap { $0.spec["hostnames"].items }
    let hosts = Set((rules.compactMap { $0["host"] } + routed).compactMap(\.text))
    return longRunningWorkloads.map { Caller(workload: $0, ownHosts: hosts) }
  }
}

/// The host that an option or variable tells a program to call.
private enum OutsideHost {
  /// The host of a URL, or of an option whose name says that it is one.
  static func find(named name: String, in text: String) -> Substring? {
    let words = name.lowercased().pieces { !$0.isLetter }.map(String.init)
    if text.utf8.count > 300 || words.contains(where: own.contains) || hasPlaceholder(text)
      // A scope of OAuth and an image that ko builds only look like addresses.
      || words.contains("scope") || text.hasPrefix("ko://") || text.hasSuffix("/.default")
      // Only browsers use the fragment of a URL.
      || (text.holds("://") && text.holds("#"))
      // The same goes for documents and pictures.
      || ["md", "html", "pdf", "png", "svg", "jpg", "ico"].contains(text.lastPiece("."))
    {
      return nil
    }
    var rest = text[...]
    if name.hasPrefix("-"), let sign = rest.firstIndex(of: "=") {
      rest = rest[sign...].dropFirst()
    }
    if let scheme = rest.firstRange(of: "://") {
      rest = rest[scheme.upperBound...]
    } else {
      let isMailAddress = rest.holds("@") && !rest.holds(":")
      if isMailAddress || !words.contains(where: calls.contains) { return nil }
    }
    rest = rest.prefix { !["/", "?", "#", ",", " "].contains($0) }
    if let user = rest.lastIndex(of: "@") { rest = rest[user...].dropFirst() }
    let host = rest.prefix { $0 != ":" }
    return isOutside(host) ? host : nil
  }

  /// A name that is no address, no Service and of no private domain. Of two parts, it could be a
  /// Service with its namespace.
  private static func isOutside(_ host: Substring) -> Bool {
    let parts = host.pieces(".", keepingEmpty: true)
    guard parts.count > 1, let last = parts.last, last.count > 1, last.allSatisfy(\.isLetter),
      parts.count > 2 || ["com", "net", "org", "io"].contains(last),
      !parts.contains("svc"), !parts.contains("cluster"), !inside.contains(String(last))
    else { return false }
    return host.allSatisfy { $0.isLetter || $0.isNumber || $0 == "-" || $0 == "." }
  }

  private static let calls: Set<String> = [
    "host", "hostname", "server", "endpoint", "addr", "address", "broker", "brokers",
  ]
  /// Parts of names of options that tell a program its own address, or whom it trusts.
  private static let own: Set<String> = [
    "public", "external", "origin", "origins", "domain", "base", "root", "site", "frontend",
    "callback", "redirect", "allowed", "cors", "audience", "self", "ingress", "virtual", "docs",
    "about", "terms", "privacy", "help", "homepage", "link",
  ]
  private static let inside: Set<String> = [
    "local", "localdomain", "internal", "lan", "home", "svc",
  ]
}
