import Inventory
import Kubernetes
import Text
import YAML

/// An Ingress with the other Ingresses that its controller merges with it.
struct JoinedIngress: ObjectSubject {
  let object: Object
  /// The Ingresses of its class with a certificate, by host.
  let certified: [String: [Object]]
  /// The texts in the values of those Ingresses of charts that have TLS, among them their hosts.
  let ofCharts: [Set<String>]
  let isWhole: Bool
  let hasTunnel: Bool
  /// Whether its controller, or the load balancer in front of it, has TLS for all hosts.
  let mayInheritTLS: Bool

  /// Whether another Ingress has a certificate for the host; one of the same name is a variant.
  /// Ingresses in other folders belong to other installations, unless the inputs are one cluster.
  func isCovered(_ host: String) -> Bool {
    hasCertificate(for: host) { other in
      isWhole || other.file === object.file
        || other.folder == object.folder
          && (other.name != object.name || other.namespace != object.namespace)
    }
  }

  /// Whether one in another folder has, which may be applied to the same cluster, or that of a chart.
  func mayBeCovered(_ host: String) -> Bool {
    ofCharts.contains { $0.contains(host) }
      || certified[host, default: []].contains { $0.name != object.name }
      || hasCertificate(for: host) { $0.name != object.name && $0.namespace == object.namespace }
  }

  private func hasCertificate(for host: String, in isJoined: (Object) -> Bool) -> Bool {
    let wildcard = host.firstIndex(of: ".").map { "*" + host[$0...] }
    return [host, wildcard ?? host].contains {
      certified[$0, default: []].contains(where: isJoined)
    }
  }
}

extension Cluster {
  var joinedIngresses: [JoinedIngress] {
    var certified: [String: [String: [Object]]] = [:]
    let classes = Set(traffic.ingresses.map(\.ingressClass))
    for ingress in traffic.ingresses {
      // TLS can end at one controller, which passes the requests to the Service of another.
      let paths = ingress.spec["rules"].items.flatMap { $0["http"]["paths"].items }
      let behind = paths.compactMap { $0["backend"]["service"]["name"]?.text }.filter {
        $0.hasSuffix("-gateway-proxy") || $0.hasSuffix("-controller") || $0.hasSuffix("kong-proxy")
      }
      let served = Set(behind.map { String($0.prefix { $0 != "-" }) }).intersection(classes).union([
        ingress.ingressClass
      ])
      for host in ingress.spec["tls"].items.flatMap({ $0["hosts"].items }) {
        guard let name = host.text else { continue }
        for each in served { certified[each, default: [:]][name, default: []].append(ingress) }
      }
    }
    let hasTunnel =
      !classes.isEmpty
      && (workloads.contains {
        $0.runs(["cloudflared"])
          && $0.template.running.flatMap(\.arguments).contains { $0.text == "tunnel" }
      }
        || unrenderedSoftware.contains {
          $0.hasPrefix("cloudflared") || $0.hasPrefix("cloudflare-tunnel")
        })
    let encrypting = classes.isEmpty ? [] : classesWithTLS
    // By their class, which is empty where the values name none.
    var ofCharts: [String: Set<String>] = [:]
    for part in classes.isEmpty ? [] : releases.flatMap(\.activeParts) {
      guard let ingress = part["ingress"].node, ingress["enabled"]?.bool == true,
        ingress["tls"]?.bool == true || !ingress["tls"].items.isEmpty
      else { continue }
      let named = ingress["tls"]?.bool == true ? ingress : ingress["tls"]
      let name = (ingress["ingressClassName"] ?? ingress["className"])?.text ?? ""
      ofCharts[name, default: []].formUnion(
        (named?.descendants(limit: 200) ?? []).compactMap(\.node.string))
    }
    return traffic.ingresses.map {
      JoinedIngress(
        object: $0, certified: certified[$0.ingressClass] ?? [:],
        ofCharts: [$0.ingressClass, ""].compactMap { ofCharts[$0] },
        isWhole: isWhole,
        hasTunnel: hasTunnel && !["alb", "gce"].contains($0.ingressClass),
        mayInheritTLS: $0.ingressClass.isEmpty
          ? !encrypting.isEmpty : encrypting.contains($0.ingressClass))
    }
  }

  /// The classes whose load balancer has a certificate, or whose Traefik sends all requests to HTTPS.
  private var classesWithTLS: Set<String> {
    func endsTLS(_ annotations: ChartValues) -> Bool {
      // The certificate may be in values that are kept elsewhere.
      [
        "aws-load-balancer-ssl-cert", "aws-load-balancer-ssl-ports",
        "do-loadbalancer-certificate-id",
      ].contains {
        annotations["service.beta.kubernetes.io/" + $0].text?.isEmpty == false
      }
    }
    var found: Set<String> = []
    for item in ingressClasses {
      let fields = objects("IngressClassParams", named: item.spec["parameters"]["name"]?.text ?? "")
        .flatMap(\.spec.entries)
      if fields.contains(where: { $0.key.hasPrefix("certificate") }) { found.insert(item.name) }
    }
    for release in releases(ofChart: "ingress-nginx")
    where endsTLS(release.values[path: "controller.service.annotations"]) {
      found.insert(release.values[path: "controller.ingressClassResource.name"].text ?? "nginx")
    }
    for service in objects("Service", group: "")
    where service.name.hasSuffix("ingress-nginx-controller") && !soundsPrivate(service.name)
      && endsTLS(ChartValues(documents: [service.annotations.node].compactMap(\.self)))
    {
      found.insert("nginx")
    }
    func redirects(_ arguments: [Node]) -> Bool {
      arguments.contains { argument in
        ["web", "http"].contains {
          (argument.text ?? "").lowercased().hasPrefix("--entrypoints.\($0).http.redirections.")
        }
      }
    }
    if workloads.contains(where: {
      $0.runs(["traefik"]) && redirects($0.template.running.flatMap(\.arguments))
    }) {
      found.insert("traefik")
    }
    for release in valuesOfTraefik {
      // The key has changed with the versions of the chart.
      let targets = [
        "redirectTo", "redirectTo.port", "redirections.entryPoint.to",
        "http.redirections.entryPoint.to",
      ].map { release.values[path: "ports.web." + $0].text }
      if targets.contains("websecure")
        || redirects(release.values["additionalArguments"].node.items)
        || endsTLS(release.values[path: "service.annotations"])
      {
        found.insert(release.values[path: "ingressClass.name"].text ?? "traefik")
      }
    }
    return found
  }
}
