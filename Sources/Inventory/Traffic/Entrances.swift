public import Kubernetes
import Text
public import YAML

extension Object {
  /// Whether a LoadBalancer Service, an Ingress or a route lets in only listed addresses, the members of a
  /// VPN, or clients that have logged in.
  public var admitsOnlyKnownClients: Bool {
    if kind == "Service" {
      guard spec["type"]?.text == "LoadBalancer" else { return false }
      let ranges = spec["loadBalancerSourceRanges"].items.compactMap { $0.text?[...] }
      return spec["loadBalancerClass"]?.text == "tailscale" || areNarrow(ranges)
        || ranges.isEmpty
          && [
            "load-balancer-source-ranges", "azure-allowed-ip-ranges", "do-loadbalancer-allow-rules",
          ].contains {
            limits(annotations["service.beta.kubernetes.io/" + $0])
          }
    }
    if kind == "IngressRoute" {
      let routes = spec["routes"].items
      return !routes.isEmpty
        && routes.allSatisfy { route in
          route["middlewares"].items.contains {
            let name = $0["name"]?.text ?? ""
            return namesLogin(name[...]) || ["allowlist", "whitelist"].contains(where: name.holds)
          }
            || admitsKnownAddresses(route["match"]?.text ?? "")
            || routes.count > 1 && Self.leadsToLogin(route["match"]?.text ?? "")
        }
    }
    if kind == "HTTPRoute" || kind == "GRPCRoute" {
      let rules = spec["rules"].items.filter { $0["backendRefs"] != nil }
      return !rules.isEmpty
        && rules.allSatisfy { $0["filters"].items.contains(where: checksClients) }
        || annotations.admitOnlyKnownClients
    }
    // Funnel opens an Ingress of Tailscale to the internet.
    if ingressClass == "tailscale" {
      return annotations["tailscale.com/funnel"] != "true"
    }
    return annotations.admitOnlyKnownClients
      && (mayBeForIngressNginx || limitsOfNginx.isEmpty || hasLimitOfOtherController)
  }

  /// The annotations with which an Ingress asks ingress-nginx for a login or for known addresses, and no
  /// other controller for the same.
  public var limitsOfNginx: [Node.Entry] {
    let others = limitsOfOtherController
    return limitsOfIngress.filter { limit in
      limit.isForNginx && !others.contains { $0.listsAddresses == limit.listsAddresses }
    }
  }

  /// Whether it has a login or a list of addresses for another controller than ingress-nginx.
  public var hasLimitOfOtherController: Bool { !limitsOfOtherController.isEmpty }

  /// Without those for a controller that the name of the class rules out.
  private var limitsOfOtherController: [Node.Entry] {
    let named = ["alb", "traefik", "haproxy", "kong"].first {
      ingressClass.pieces("-").contains($0[...])
    }
    return limitsOfIngress.filter { !$0.isForNginx && named.map($0.key.contains) ?? true }
  }

  /// The annotations that ask any controller for a login or for known addresses.
  public var limitsOfIngress: [Node.Entry] {
    guard kind == "Ingress" else { return [] }
    return annotations.node.entries.filter {
      annotations.admitsOnlyKnownClients($0.key, $0.value.text ?? "")
    }
  }

  /// Whether a rule of Traefik matches only the pages for the login itself, which are open.
  private static func leadsToLogin(_ rule: String) -> Bool {
    !rule.holds("!") && !rule.holds("||")
      && ["PathPrefix(`/outpost.goauthentik.io", "PathPrefix(`/oauth2"].contains(where: rule.holds)
  }
}

/// The ends of the annotations that list the addresses of clients.
private let listsOfAddresses = [
  "/whitelist-source-range", "/allowlist-source-range", "/inbound-cidrs", "/ip_whitelist",
  "/ip_allowlist",
]

extension Node.Entry {
  fileprivate var isForNginx: Bool { key.hasPrefix("nginx.ingress.kubernetes.io/") }
  fileprivate var listsAddresses: Bool { listsOfAddresses.contains(where: key.hasSuffix) }
}

extension Labels {
  /// Whether these annotations make an Ingress ask for a login, or let in only listed addresses.
  public var admitOnlyKnownClients: Bool { pairs.contains(where: admitsOnlyKnownClients) }

  fileprivate func admitsOnlyKnownClients(_ key: String, _ value: String) -> Bool {
    if key.hasSuffix("/auth-tls-secret"),
      self[key.dropLast("secret".count) + "verify-client"] == "off"
    {
      return false
    }
    // The last two are those of F5's controller for NGINX.
    let logins = [
      "/auth-url", "/auth-type", "/auth-tls-secret", "nginx.org/basic-auth-secret",
      "nginx.com/jwt-key",
    ]
    return listsOfAddresses.contains(where: key.hasSuffix) && limits(value)
      || logins.contains(where: key.hasSuffix) && !value.isEmpty && value != "none"
      // What a middleware of Traefik does stands in its name, or nowhere here.
      || key.holds("middleware") && value.pieces(",").contains(where: namesLogin)
  }
}

/// `basic-auth` and `authelia`, but neither `chain-no-auth` nor `authors-compress`.
private func namesLogin(_ middleware: Substring) -> Bool {
  let words = middleware.pieces(atAnyOf: "-_@ ")
  return zip([""] + words, words).contains { before, word in
    word.holds("auth") && !["no", "skip"].contains(before)
      && !["noauth", "author", "authors"].contains(word)
  }
}

/// Whether a rule of Traefik matches only clients from some addresses.
public func admitsKnownAddresses(_ rule: String) -> Bool {
  rule.holds("ClientIP(") && !["||", "!ClientIP", "!(", "/0`"].contains(where: rule.holds)
}

/// What the extension in a filter of Gateway API does stands in its name, or nowhere here.
private func checksClients(_ filter: Node) -> Bool {
  let words = (filter["extensionRef"]["name"]?.text ?? "").pieces("-")
  let checks: Set<Substring> = [
    "auth", "forwardauth", "basicauth", "oauth2", "authelia", "authentik", "oidc", "sso", "mtls",
    "allowlist", "whitelist",
  ]
  let others: Set<Substring> = [
    "no", "skip", "optional", "headers", "cors", "ratelimit", "rate", "limit", "strip", "redirect",
  ]
  return filter["type"]?.text == "ExternalAuth"
    || !checks.isDisjoint(with: words) && others.isDisjoint(with: words)
}

/// Whether there are address ranges, and none of them is half of the internet or more.
public func areNarrow(_ ranges: [Substring]) -> Bool {
  !ranges.isEmpty && !ranges.contains { $0.hasSuffix("/0") || $0.hasSuffix("/1") }
}

private func limits(_ list: String?) -> Bool { areNarrow((list ?? "").pieces(atAnyOf: ", \n")) }

extension TrafficFacts {
  /// Whether an entrance checks its clients itself, or a SecurityPolicy of Envoy Gateway asks for a
  /// login there.
  public func admitsOnlyKnownClients(_ entrance: Object) -> Bool {
    entrance.admitsOnlyKnownClients
      || routesBehindLogins.contains([entrance.kind, entrance.namespace, entrance.name])
  }

  /// By their kinds, namespaces and names.
  private var routesBehindLogins: Set<[String?]> {
    cluster.cache.routesBehindLogins.value {
      var found: Set<[String?]> = []
      for policy in cluster.objects("SecurityPolicy", group: "gateway.envoyproxy.io")
      where ["oidc", "basicAuth", "extAuth"].contains(where: { policy.spec[$0].given != nil }) {
        let targets =
          policy.spec["targetRefs"].items + [policy.spec["targetRef"]].compactMap(\.self)
        for target in targets where target["sectionName"] == nil {
          found.insert([target["kind"]?.text, policy.namespace, target["name"]?.text])
        }
      }
      return found
    }
  }

  /// Whether a LoadBalancer Service gets an address that the internet cannot reach.
  public func isPrivate(_ service: Service) -> Bool {
    Self.isInternal(service) && !asksForPublicPool(service)
      || service.object.spec["loadBalancerClass"].given == nil
        && Self.arePrivate(pools: pools.filter { Self.pool($0, serves: service) })
  }

  /// The address pools of MetalLB and Cilium.
  private var pools: [Object] {
    cluster.objects("IPAddressPool", group: "metallb.io")
      + cluster.objects("CiliumLoadBalancerIPPool")
  }

  /// Cilium gives each Service two more labels (docs.cilium.io, "LoadBalancer IP Address Management").
  private static func pool(_ pool: Object, serves service: Service) -> Bool {
    guard let selector = pool.spec["serviceSelector"].given else { return true }
    return LabelSelector(selector)?.matches { key in
      switch key {
      case "io.kubernetes.service.namespace": service.namespace ?? "default"
      case "io.kubernetes.service.name": service.name
      default: service.object.labels[key]
      }
    } == true
  }

  private static func arePrivate(pools: [Object]) -> Bool {
    let starts = pools.flatMap(firstAddresses)
    return !starts.isEmpty && starts.allSatisfy(isPrivate(address:))
  }

  /// RFC 1918, RFC 6598 and RFC 4193, and the ranges for benchmarks (RFC 2544, RFC 5180).
  static let privateNetworks = [
    "10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16", "100.64.0.0/10", "fc00::/7", "198.18.0.0/15",
    "2001:2::/48",
  ].compactMap { CIDR($0) }

  /// Whether the text is an IP address that the internet does not route.
  public static func isPrivate(address text: String) -> Bool {
    guard let address = IPAddress(text) else { return false }
    return privateNetworks.contains { $0.contains(address) }
  }

  /// Whether MetalLB or Cilium has addresses to give, and all of them are private.
  public var hasOnlyPrivatePools: Bool {
    // Other Services than those that a pool of Cilium selects may get an address from the cloud.
    Self.arePrivate(pools: pools) && pools.contains { $0.spec["serviceSelector"].given == nil }
  }

  /// Whether it names a pool of MetalLB that has only public addresses.
  private func asksForPublicPool(_ service: Service) -> Bool {
    guard
      let name = service.object.annotations.pairs.first(where: { $0.key.hasSuffix("/address-pool") }
      )?.value
    else { return false }
    let starts = cluster.objects("IPAddressPool", named: name).flatMap(Self.firstAddresses)
    return !starts.isEmpty
      && starts.allSatisfy { IPAddress($0) != nil && !Self.isPrivate(address: $0) }
  }

  private static func firstAddresses(of pool: Object) -> [String] {
    ["addresses", "blocks", "cidrs"].flatMap { pool.spec[$0].items }.map { range in
      String((range["cidr"] ?? range["start"] ?? range).text?.pieces(atAnyOf: "/- ").first ?? "")
    }
  }

  /// Whether an address or an annotation makes the load balancer internal.
  private static func isInternal(_ service: Service) -> Bool {
    let annotated = service.object.annotations.pairs.filter { $0.key.hasSuffix("/loadBalancerIPs") }
    let addresses = ([service.object.spec["loadBalancerIP"]?.text ?? ""] + annotated.map(\.value))
      .flatMap { $0.pieces(atAnyOf: ", ") }.filter { $0 != "0.0.0.0" }.compactMap {
        IPAddress(String($0))
      }
    let isPublic = addresses.contains { address in
      !privateNetworks.contains { $0.contains(address) }
    }
    if !addresses.isEmpty, !isPublic { return true }
    if isInternalOnAWS(service)
      || service.object.spec["loadBalancerClass"]?.text == "networking.gke.io/l4-regional-internal"
    {
      return true
    }
    let onPremises = ["metallb.", "lbipam.cilium.io/", "io.cilium/", "kube-vip.io/"]
    return service.object.annotations.pairs.contains { key, value in
      if key.hasSuffix("/aws-load-balancer-scheme"), isOfLegacyController(service) { return false }
      let value = value.lowercased()
      return key.hasSuffix("load-balancer-internal") && value != "false"
        || internalValues.contains { key.hasSuffix($0.key) && value == $0.value }
        || !isPublic && onPremises.contains(where: key.hasPrefix)
        // Hetzner's `use-private-ip` and `disable-private-ingress` leave the public address open.
        || key.holds("private") && !key.holds("hetzner") && value == "true"
    }
  }

  /// The cloud provider of AWS ignores the scheme (aws-load-balancer-controller, issue 2737). A webhook
  /// may add the class to a manifest, so only a stored Service tells.
  private static func isOfLegacyController(_ service: Service) -> Bool {
    let type = service.object.annotations["service.beta.kubernetes.io/aws-load-balancer-type"]
    return service.object.isFromCluster && service.object.spec["loadBalancerClass"].given == nil
      && !["external", "nlb-ip"].contains(type)
      && !service.object.metadata["finalizers"].items.contains {
        $0.text == "service.k8s.aws/resources"
      }
      && !service.object.node["status"]["loadBalancer"]["ingress"].items.contains {
        $0["hostname"]?.text?.hasPrefix("internal-") == true
      }
  }

  /// Since 2.2, the AWS Load Balancer Controller makes internal load balancers by default.
  private static func isInternalOnAWS(_ service: Service) -> Bool {
    let (notes, prefix) = (
      service.object.annotations, "service.beta.kubernetes.io/aws-load-balancer-"
    )
    let kind: String =
      service.object.spec["loadBalancerClass"]?.text ?? notes[prefix + "type"] ?? ""
    return ["external", "service.k8s.aws/nlb", "eks.amazonaws.com/nlb"].contains(kind)
      && ["scheme", "internal", "eip-allocations"].allSatisfy { notes[prefix + $0] == nil }
  }

  /// By the end of an annotation's key, the value that makes a load balancer internal.
  private static let internalValues: [String: String] = [
    "load-balancer-type": "internal", "load-balancer-scheme": "internal",
    "internal-load-balancer": "true", "do-loadbalancer-network": "internal",
    "oraclecloud.com/internal": "true", "loadbalancer-address-type": "intranet",
    "cloud-provider-ip-type": "private", "disable-public-network": "true",
  ]
}
