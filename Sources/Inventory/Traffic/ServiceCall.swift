public import Kubernetes
public import Text
import YAML

/// The address of a Service in a variable or an argument of a container, or in the rules of a tunnel.
public struct ServiceCall: Sendable {
  public let client: Workload
  /// As it is written: `orders`, `orders.shop.svc`.
  public let host: String
  /// nil if it is neither written nor follows from the scheme.
  public let port: Int?
  /// Whether only the scheme tells the port. Some programs append one of their own.
  public let isPortImplied: Bool
  /// The Services that it can mean; none if it is not in the input.
  public let services: [Service]
  /// Whether it comes from a ConfigMap that other programs load too, and may be meant for them.
  public let isShared: Bool
  public let location: Location
  /// The Service that the host names.
  public let reference: ObjectReference
  /// Whether it is one of `callsInFiles`.
  public var isInFile = false
}

extension TrafficFacts {
  /// The addresses of Services that workloads are configured with, except their own.
  public var calls: [ServiceCall] {
    cluster.cache.calls.value {
      if cluster.services.isEmpty { return [] }
      return cluster.workloads.filter { !cluster.isParked($0) }.flatMap(calls(of:))
    }
  }

  /// The words with a colon in the files of ConfigMaps, such as `mail:587` in that of a proxy.
  public var addressesInConfigMaps: Set<Substring> {
    cluster.cache.addressesInConfigMaps.value {
      var found: Set<Substring> = []
      for value in cluster.objects("ConfigMap", group: "").flatMap(\.valuesWithoutDashboards) {
        for line in (value.text ?? "").pieces("\n") where line.holds(":") {
          let words = line.prefix { $0 != "#" }.pieces(atAnyOf: " \t\r;,\"'=@[]")
          // Of a URL the host counts, and of an image such as `acme/web:587` the owner.
          found.formUnion(words.compactMap { $0.pieces("/").first { !$0.hasSuffix(":") } })
        }
      }
      return found.filter { $0.holds(":") }
    }
  }

  /// The addresses with a port in the files that workloads mount, where they name a Service of the input.
  /// A file that several workloads mount counts once. It may have parts that no program uses.
  public var callsInFiles: [ServiceCall] {
    if cluster.services.isEmpty { return [] }
    var seen: Set<ObjectIdentifier> = []
    var found: [ServiceCall] = []
    for workload in cluster.workloads where !cluster.isParked(workload) {
      // `calls` has the rules of a tunnel, if it uses them.
      if workload.runs(["cloudflared"]) { continue }
      for map in cluster.mountedConfigMaps(of: workload)
      where seen.insert(ObjectIdentifier(map)).inserted {
        for file in map.valuesWithoutDashboards { found += calls(in: file, of: workload) }
      }
    }
    return found
  }

  private func calls(in file: Node, of workload: Workload) -> [ServiceCall] {
    guard let text = file.text, text.holds("http://") || text.holds(".svc") else { return [] }
    var seen: Set<String> = []
    var found: [ServiceCall] = []
    var heading: Substring = ""
    for line in text.pieces("\n") {
      let code = line.prefix { $0 != "#" }.drop { $0 == " " || $0 == "\t" }
      // An item of a list belongs to the key above it.
      let isItem = code.hasPrefix("- ") || code.hasPrefix("\"http")
      if !isItem, !code.isEmpty { heading = code }
      guard code.holds("http://") || code.holds(".svc"), code.utf8.count < 1024,
        !["//", ";", "<!--", "*"].contains(where: code.hasPrefix)
      else { continue }
      var key = isItem ? heading : ""
      for word in code.pieces(atAnyOf: " \t\r;,\"'=[]()") {
        guard word.hasPrefix("http://") || word.holds(".svc") else {
          // After `origins`, the other values of a list are no keys.
          let isValue =
            word.holds("://") || word == "localhost" || word.holds(".") && !Self.namesServer(key)
          if word.contains(where: \.isLetter), !isValue { key = word }
          continue
        }
        guard found.count < 50, Self.namesServer(key), let address = Endpoint(String(word)),
          let port = address.port.flatMap({ Int($0) }),
          let services = services(at: address.host, for: workload), let service = services.first,
          seen.insert("\(address.host):\(port)").inserted
        else { continue }
        found.append(
          ServiceCall(
            client: workload, host: address.host, port: port, isPortImplied: false,
            services: services, isShared: false,
            location: file.place(of: String(word), inLine: String(line)),
            reference: ObjectReference(
              from: workload.object, to: "Service", service.name, in: service.object.namespace,
              node: file), isInFile: true))
      }
    }
    return found
  }

  /// The addresses of Services in the variables and arguments of one workload.
  public func calls(of workload: Workload) -> [ServiceCall] {
    workload.template.containers.flatMap { calls(of: $0, in: workload) }
  }

  private static func namesPort(_ name: String) -> Bool {
    name.lastPiece("_").lowercased() == "port" || name.hasSuffix("Port")
  }

  /// What `API_BASE_URL`, `Api__Url` and `API_PORT` have in common.
  private static func stem(_ name: String) -> [Substring] {
    let words = name.lowercased().pieces("_").dropLast()
    return Array(words.dropLast(words.count > 1 && words.last == "base" ? 1 : 0))
  }

  private func calls(of container: Container, in workload: Workload) -> [ServiceCall] {
    var found: [ServiceCall] = []
    var variables: [String: Node] = [:]
    let all = cluster.variables(of: container, in: workload).all
    for one in all where one.name.hasSuffix("PORT") { variables[one.name] = one.value }
    // Few containers have a URL without a port.
    lazy var withPorts = Set(all.map(\.name).filter(Self.namesPort).map(Self.stem))
    let arguments = container.arguments
    var named: [(String, Node?)] =
      all.map { ($0.name, $0.value) }
      + arguments.indices.map { ($0 > 0 ? Self.flag(arguments[$0 - 1]) : "", arguments[$0]) }
    for node in tunnelTargets(of: container, in: workload) { named.append(("service", node)) }
    for (index, (name, node)) in named.enumerated() {
      guard let node, let text = node.string, text.utf8.count < 1024,
        text.holds(":") || text.holds(".svc") || name.hasSuffix("HOST"), !text.holds(" "),
        !text.holds("\n")
      else { continue }
      let parts = text.hasPrefix("-") ? text.pieces("=", atMost: 2) : [name[...], text[...]]
      guard parts.count == 2 else { continue }
      let apart = variables[name.dropLast(name.lastPiece("_").count) + "PORT"]
      for word in parts[1].pieces(",") {
        guard let address = Endpoint(String(word.hasPrefix("jdbc:") ? word.dropFirst(5) : word)),
          !["file", "unix", "s3", "gs", "oci", "docker"].contains(address.scheme),
          let services = services(at: address.host, for: workload), Self.namesServer(parts[0])
        else { continue }
        var (port, place) = (address.port.flatMap { Int($0) }, node.location)
        if address.port == nil, let apart, name.hasSuffix("_HOST") {
          (port, place) = (
            apart.text.flatMap { Int($0) }, services.isEmpty ? place : apart.location
          )
        } else if address.port == nil, !withPorts.contains(Self.stem(name)), !name.holds("HOST"),
          !container.settings.contains(where: { $0.name.hasSuffix("-port") })
        {
          port = ["http": 80, "https": 443][address.scheme ?? ""]
        }
        // `postgres:17` is an image, and `user:1000` no address.
        let isAddress =
          address.scheme != nil || name.hasSuffix("HOST") || address.host.holds(".svc")
          || port ?? 0 >= 80 && !services.isEmpty
        guard isAddress else { continue }
        let labels = address.host.pieces(".").map(String.init)
        let isShared = index < all.count && all[index].isShared
        found.append(
          ServiceCall(
            client: workload, host: address.host, port: port,
            isPortImplied: address.port == nil && apart == nil, services: services,
            isShared: isShared, location: place,
            reference: ObjectReference(
              from: workload.object, to: "Service", labels[0],
              in: labels.dropFirst().first ?? workload.namespace, node: node)))
      }
    }
    if workload.isLongRunning || variables["PGPORT"] ?? variables["MYSQL_TCP_PORT"] != nil {
      return found
    }
    return found + (arguments.last.map { dumps(in: $0, of: workload) } ?? [])
  }

  /// The Services that a script dumps with `pg_dump -h NAME` or `mysqldump -h NAME`, at the default port.
  private func dumps(in script: Node, of workload: Workload) -> [ServiceCall] {
    guard let text = script.text, text.holds("dump"), !text.lowercased().holds("port=") else {
      return []
    }
    for line in text.replacing("\\\n", with: " ").pieces(atAnyOf: "\n;|&") {
      let words = line.pieces(atAnyOf: " \t\"'")
      let isPostgres = words.first?.hasPrefix("pg_dump") == true
      let port = isPostgres ? 5432 : 3306
      guard isPostgres || words.first == "mysqldump" || words.first == "mariadb-dump",
        !words.contains(where: { $0.hasPrefix(isPostgres ? "-p" : "-P") || $0 == "--port" }),
        let host = words.drop(while: { $0 != "-h" }).dropFirst().first.map(String.init),
        let services = services(at: host, for: workload), let service = services.first,
        service.ports.contains(where: { $0["port"]?.int == port })
      else { continue }
      let reference = ObjectReference(
        from: workload.object, to: "Service", service.name, in: service.object.namespace,
        node: script)
      return [
        ServiceCall(
          client: workload, host: host, port: port, isPortImplied: false, services: services,
          isShared: false, location: script.location, reference: reference)
      ]
    }
    return []
  }

  /// The addresses in the configuration file of cloudflared. A tunnel with a token gets its rules from
  /// Cloudflare instead (cloudflare/cloudflared#633).
  private func tunnelTargets(of container: Container, in workload: Workload) -> [Node] {
    guard container.image?.baseName == "cloudflared" else { return [] }
    let variables = cluster.variables(of: container, in: workload)
    guard !variables.isPartial,
      !variables.all.contains(where: { $0.name.hasPrefix("TUNNEL_TOKEN") }),
      !container.settings.contains(where: { $0.name.hasPrefix("token") }),
      let path = container.settings.first(where: { $0.name == "config" })?.value,
      let file = workload.template.mountedFile(at: String(path)),
      let map = cluster.referenced("ConfigMap", file.map, from: workload.object),
      let text = map.node["data"][file.key], let settings = EmbeddedDocument.read(text).first?.node,
      settings["credentials-file"] != nil, settings["token"].given == nil,
      settings["token-file"].given == nil
    else { return [] }
    return settings["ingress"].items.compactMap { $0["service"] }
  }

  /// The flag whose value is the next argument.
  private static func flag(_ argument: Node) -> String {
    argument.text.flatMap { $0.hasPrefix("-") && !$0.holds("=") ? $0 : nil } ?? ""
  }

  /// Whether a program connects to what a setting of this name holds, and does not just compare or
  /// print it.
  public static func namesServer(_ setting: Substring) -> Bool {
    let name = setting.lowercased()
    return ![
      "image", "origin", "cors", "no_proxy", "advertise", "allow", "issuer", "audience", "public",
      "external",
      "redirect", "callback", "domain", "cert", "name", "listen", "suffix", "trust", "frontend",
    ].contains(where: name.holds)
  }

  /// nil if the name is not one of a Service, or is that of the client itself.
  private func services(at host: String, for client: Workload) -> [Service]? {
    let labels = host.pieces(".").map(String.init)
    guard let name = labels.first, name != "localhost", name != "kubernetes",
      labels.count <= 2 || [["svc"], ["svc", "cluster", "local"]].contains(Array(labels[2...])),
      host.utf8.allSatisfy({
        (97...122).contains($0) || (48...57).contains($0) || $0 == 45 || $0 == 46
      }),
      client.template.spec["hostAliases"].given == nil
    else { return nil }
    let objects =
      labels.count == 1 || labels[1] == client.namespace
      ? cluster.candidates("Service", name, from: client.object)
      : cluster.objects("Service", named: name).filter { $0.namespace == labels[1] }
    if objects.contains(where: { $0.name != name || !$0.group.isEmpty })
      || objects.isEmpty && labels.count == 2
    {
      return nil
    }
    let found = objects.compactMap(Service.init)
    return found.contains { $0.selects(client.template.labels) } ? nil : found
  }
}
