import Flags
import Inventory
import Kubernetes
import Text
import YAML

extension Nodes {
  static let proxyExceptions = Rule(
    "nodes/proxy-exceptions",
    title: "NO_PROXY contains the cluster's own addresses",
    problem: "Cluster traffic goes through the web proxy",
    severity: .high, urgency: .broken,
    why: """
      Without the cluster's networks in NO_PROXY, components send requests to the API server, \
      webhooks and kubelets through the web proxy. Either the proxy rejects them, or a proxy \
      outage takes the cluster down.
      """,
    fix: """
      Add the Service, pod and node networks, the .svc and .cluster.local domains, and the API \
      server's name to NO_PROXY, for example \
      10.96.0.0/12,10.244.0.0/16,10.0.0.0/16,.svc,.cluster.local,api.example.com.
      """,
    aliases: ["HTTPProxy", "HTTPProxyCIDR"],
    examples: """
      # passes
      -- hosts/w-1/etc/systemd/system/kubelet.service --
      [Service]
      ExecStart=/usr/bin/kubelet
      Environment=HTTPS_PROXY=http://proxy:3128
      Environment=NO_PROXY=10.96.0.0/12,10.0.0.0/16,.svc
      # fails
      -- hosts/w-1/etc/systemd/system/kubelet.service --
      [Service]
      ExecStart=/usr/bin/kubelet
      Environment=↓HTTPS_PROXY=http://proxy:3128
      """,
    further: """
      # passes
      -- Pod kube-system/kube-controller-manager --
      spec.containers:
      - name: kube-controller-manager
        command: [kube-controller-manager, --leader-elect=true]
        env:
        - {name: HTTPS_PROXY, value: "http://p:3128"}
        - {name: NO_PROXY, value: "10.96.0.0/12,.svc"}
      # fails
      -- Pod kube-system/kube-controller-manager --
      spec.containers:
      - name: kube-controller-manager
        command: [kube-controller-manager, --leader-elect=true]
        env:
        - {name: HTTPS_PROXY, value: ↓"http://p:3128"}
      # fails
      -- Pod kube-system/kube-controller-manager --
      spec.containers:
      - name: kube-controller-manager
        command: [kube-controller-manager, --leader-elect=true]
        env:
        - {name: https_proxy, value: ↓"http://p:3128"}
        - {name: NO_PROXY, value: "localhost,127.0.0.0/8"}
      # not applicable
      -- Pod kube-system/kube-controller-manager --
      spec.containers:
      - name: kube-controller-manager
        command: [kube-controller-manager, --leader-elect=true]
        env: [{name: TZ, value: UTC}]
      # not applicable: components do not use http://
      -- hosts/w-1/etc/systemd/system/kubelet.service --
      [Service]
      ExecStart=/usr/bin/kubelet
      Environment=HTTP_PROXY=http://proxy:3128
      # fails
      -- hosts/w-1/etc/systemd/system/kubelet.service --
      [Service]
      ExecStart=/usr/bin/kubelet
      -- hosts/w-1/etc/systemd/system/kubelet.service.d/proxy.conf --
      [Service]
      Environment=↓HTTPS_PROXY=http://proxy.example.com:3128
      # fails
      -- hosts/cp-1/etc/systemd/system/kube-apiserver.service --
      [Service]
      ExecStart=/usr/bin/kube-apiserver
      Environment=↓HTTPS_PROXY=http://proxy:3128
      Environment=NO_PROXY=10.96.0.0/12,.cluster.local
      # not assessed: the API server may be in this domain
      -- hosts/w-1/etc/systemd/system/kubelet.service --
      [Service]
      ExecStart=/usr/bin/kubelet
      Environment=HTTPS_PROXY=http://proxy:3128
      Environment=NO_PROXY=localhost,.corp.example.com
      """,
    judging: \.environments
  ) { environment, cluster in
    func variable(_ name: String) -> Assignment? {
      // Go prefers the name in capitals (x/net `http/httpproxy`, `FromEnvironment`).
      let all = [name, name.lowercased()].compactMap { spelling in
        environment.variables.last { $0.name == spelling }
      }
      return all.first { !$0.value.isEmpty } ?? all.first
    }
    // Go uses HTTP_PROXY only for http://, and the components of a cluster use https://.
    guard let proxy = variable("HTTPS_PROXY"), !proxy.value.isEmpty else { return .notApplicable }
    guard let exceptions = variable("NO_PROXY"), !exceptions.value.isEmpty else {
      return .fails("uses the web proxy for all requests: NO_PROXY is not set", at: proxy.location)
        .listing(environment.callsWebhooks ? ["addresses", "webhooks"] : ["addresses"])
    }
    let names = exceptions.value.pieces(",").map { $0.filter { $0 != " " } }
    if names.contains("*") { return .passes }
    let isOwn = names.contains { name in
      if name.hasPrefix("127.") || name.hasPrefix("169.254.") { return false }
      return name.contains("/") || name.hasSuffix("svc") || name.hasSuffix("cluster.local")
        || name.hasPrefix("10.") || name.hasPrefix("192.168.") || name.hasPrefix("172.")
    }
    var faults = Faults()
    // kubernetes issue 107446: neither the Service network nor .cluster.local matches NAME.NAMESPACE.svc.
    if environment.callsWebhooks, !names.contains(where: { $0.hasSuffix("svc") }) {
      faults.add(
        Verdict.fails(
          "calls webhooks through the web proxy: NO_PROXY does not contain .svc", at: proxy.location
        ), as: "webhooks")
    }
    let hasDomain = names.contains {
      $0.contains(".") && $0.last?.isLetter == true && !$0.holds("localhost")
        && !$0.holds("localdomain")
    }
    let servers = cluster.kubeconfigs.filter { $0.host == environment.hostName && !$0.isOfPerson }
      .flatMap(\.clusters)
      .compactMap { Endpoint($0.server) }
    let usesAddress =
      !servers.isEmpty && servers.allSatisfy { !$0.isLoopback && IPAddress($0.host) != nil }
    if isOwn, usesAddress, environment.title.holds("kubelet"), !hasPlaceholder(exceptions.value),
      !servers.contains(where: { server in names.contains { covers($0, server) } })
    {
      if environment.hasEnvironmentFiles {
        return .notAssessed(
          missing: .other("a check that NO_PROXY covers the API server's address"))
      }
      return Verdict.fails(
        "uses the web proxy for the API server: NO_PROXY does not contain \(servers[0].host)",
        at: exceptions.location
      ).listing(["addresses"])
    }
    // No address range matches a name.
    let missesName =
      !environment.callsWebhooks
      && servers.contains { server in
        !server.isLoopback && IPAddress(server.host) == nil
          && !names.contains { server.host.hasSuffix($0.drop { $0 == "*" }.prefix { $0 != ":" }) }
      }
    if isOwn ? missesName : hasDomain && !usesAddress {
      return faults.verdict
        ?? .notAssessed(missing: .other("a check that NO_PROXY covers the API server's name"))
    }
    if !isOwn {
      faults.add(
        Verdict.fails(
          "uses the web proxy for the cluster's addresses: NO_PROXY does not contain them",
          at: proxy.location), as: "addresses")
    }
    return faults.verdict ?? .passes
  }

  /// Go takes an address or a range, but no pattern such as `192.168.*`.
  private static func covers(_ exception: String, _ server: Endpoint) -> Bool {
    guard let address = IPAddress(server.host) else { return false }
    return CIDR(exception)?.contains(address) == true || IPAddress(exception) == address
      || Endpoint("https://" + exception)?.host == server.host
  }
}

/// The environment variables of a component or a unit.
struct StartEnvironment: Subject {
  let title: String
  let location: Location
  let hostName: String?
  let variables: [Assignment]
  let callsWebhooks: Bool
  /// Whether its unit reads further variables from files, which win.
  var hasEnvironmentFiles = false
}

extension Cluster {
  fileprivate var environments: [StartEnvironment] {
    // Container runtimes connect only to registries.
    let runtimes = ["containerd.service", "crio.service", "docker.service"]
    let units = serviceUnits.filter { !runtimes.contains($0.name) }.map { service in
      // A file that a drop-in for the proxy names may have the exceptions.
      let dropIns = dropIns(of: service).filter { dropIn in
        dropIn.environmentFiles.isEmpty
          || dropIn.environment.contains { $0.name.uppercased() == "NO_PROXY" }
      }
      return StartEnvironment(
        title: service.title, location: service.location, hostName: service.hostName,
        variables: dropIns.reduce(service.unit) { $0.applying($1) }.environment,
        callsWebhooks: service.name == "kube-apiserver.service",
        hasEnvironmentFiles: ([service.unit] + self.dropIns(of: service)).contains {
          !$0.environmentFiles.isEmpty
        })
    }
    let pods = everyComponent.compactMap { component -> StartEnvironment? in
      guard let pod = component.pod else { return nil }
      let variables = pod.containers.flatMap(\.environment).compactMap { entry -> Assignment? in
        guard let name = entry["name"]?.text, let value = entry["value"], let text = value.text
        else { return nil }
        return Assignment(name: name, value: text, location: value.location)
      }
      return StartEnvironment(
        title: component.title, location: component.location, hostName: component.host,
        variables: variables, callsWebhooks: component.program == .kubeAPIServer)
    }
    return units + pods
  }
}
