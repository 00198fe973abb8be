import Flags
import Kubernetes
public import Text
public import YAML

/// Reads the `config.yaml` of k3s and RKE2 with its drop-ins.
enum RancherReader {
  /// The settings of one server or agent.
  struct Setup: Sendable {
    let installer: Installer
    let host: String?
    let isServer: Bool
    let location: Location
    var keys: [String: [Node]] = [:]
    /// Whether another server has etcd. A variable, such as `K3S_URL`, then joins this one to it.
    var isBesideEtcd = false
    /// Whether a word of its command line is a variable.
    var hasVariableFlags = false

    /// `/var/lib/rancher/k3s`, under which all that it makes lies.
    var folder: String {
      let own = "/var/lib/rancher/\(installer == .rke2 ? "rke2" : "k3s")"
      return text("data-dir") ?? own
    }
    func text(_ key: String) -> String? { keys[key]?.last?.text }
    /// Both ranges, where `key+` or a flag adds one of the other address family.
    func dualStack(_ key: String) -> String? {
      let ranges = (keys[key] ?? []).compactMap(InstallerArguments.text)
      guard ranges.count == 2, ranges[0].holds(":") != ranges[1].holds(":"),
        ranges.allSatisfy({ $0.holds("/") && !$0.holds(",") })
      else { return nil }
      return ranges.joined(separator: ",")
    }
    /// Whether RKE2 is told to keep to the CIS benchmark; there is another profile for etcd alone.
    var hasProfile: Bool { text("profile")?.hasPrefix("cis") == true }
    func isOn(_ key: String) -> Bool { text(key).flatMap(GoValue.bool) ?? false }
    /// Whether it runs an etcd of its own and not SQLite or another database.
    var hasEtcd: Bool {
      guard isServer, !isOn("disable-etcd"), text("datastore-endpoint") == nil else { return false }
      return installer == .rke2 || isOn("cluster-init") || keys["server"] != nil || isBesideEtcd
    }
  }

  static func read(_ draft: Draft, among files: [SourceFile]) -> [DescribedComponent] {
    let all = setups(draft.configurations, draft.units.map(\.unit))
    func isCopy(_ setup: Setup) -> Bool { setup.host == nil && setup.installer == .k3s }
    let hasMoreFlags = all.contains(where: isCopy) && files.contains(where: installsWithFlags)
    return all.flatMap { setup -> [DescribedComponent] in
      let found = components(setup)
      return hasMoreFlags && isCopy(setup) ? found.compactMap(\.withoutDefaults) : found
    }
  }

  /// Whether it runs the install script of k3s with flags that change the defaults of components. The
  /// script writes them into the unit; that of RKE2 takes none (install.sh of each).
  private static func installsWithFlags(_ file: SourceFile) -> Bool {
    guard file.bytes.holds("get.k3s.io") || file.bytes.holds("INSTALL_K3S_") else { return false }
    let flags: [StaticString] = [
      "--secrets-encryption", "--kube-apiserver-arg", "--kube-controller-manager-arg",
      "--kubelet-arg", "--etcd-arg", "--cluster-cidr", "--service-cidr",
      "--protect-kernel-defaults",
    ]
    return flags.contains { file.holdsUncommented($0) }
  }

  /// One for each folder with a `config.yaml` or with drop-ins of one, and for each other host with a
  /// unit of k3s: its install script writes no such file.
  static func setups(
    _ configurations: [Object], _ units: [SystemdUnit]
  ) -> [Setup] {
    var found = ofFolders(configurations, units)
    let known = Set(found.compactMap(\.host))
    let hosts = Dictionary(grouping: units) { HostPath.host(of: $0.location.path) ?? "" }
    for host in hosts.keys.sorted() where !host.isEmpty && !known.contains(host) {
      if let setup = ofUnits(hosts[host] ?? [], on: host) { found.append(setup) }
    }
    guard found.contains(where: { $0.host != nil && $0.hasEtcd }) else { return found }
    for (index, setup) in found.enumerated() {
      guard let host = setup.host else { continue }
      // Without a unit or such a key, it may be an agent.
      found[index].isBesideEtcd =
        serverKeys.contains { setup.keys[$0] != nil } || !commands(of: hosts[host] ?? []).isEmpty
    }
    return found
  }

  private static func ofFolders(_ configurations: [Object], _ units: [SystemdUnit]) -> [Setup] {
    var folders: [String: [Object]] = [:]
    for object in configurations where object.kind == InstallerDocuments.rancher {
      folders[folder(of: object.file.path), default: []].append(object)
    }
    return folders.sorted { $0.key < $1.key }.compactMap { _, objects in
      // config.yaml comes before config.yaml.d/…, whose files apply in the order of their names.
      setup(
        objects.sorted {
          ($0.file.path.utf8.count { $0 == 0x2F }, $0.file.path)
            < ($1.file.path.utf8.count { $0 == 0x2F }, $1.file.path)
        }, units)
    }
  }

  /// The k3s of a host whose settings all stand on its command line.
  private static func ofUnits(_ units: [SystemdUnit], on host: String) -> Setup? {
    let commands = Self.commands(of: units)
    // Another file or a variable may hold the settings.
    guard let program = commands.first?.first, program.text.hasSuffix("k3s"),
      !units.flatMap(\.entries).contains(where: { $0.value.holds("K3S_CONFIG_FILE") }),
      !commands.joined().contains(where: { word in
        ["$", "-c", "--config"].contains { word.text.hasPrefix($0) }
      })
    else { return nil }
    var keys: [String: [Node]] = [:]
    for words in commands { addFlags(words.dropFirst(2), to: &keys) }
    return Setup(
      installer: .k3s, host: host, isServer: isServer(keys, commands),
      location: program.location, keys: keys)
  }

  /// The command lines that start a server or an agent.
  private static func commands(of units: [SystemdUnit]) -> [[Word]] {
    ComponentReader.withDropIns(units.map { ($0, $0.location.file) })
      .flatMap { $0.unit.execStart }.filter { words in
        let name = words.first?.text.lastPiece("/")
        return words.count > 1 && (name == "k3s" || name == "rke2")
          && ["server", "agent"].contains(words[1].text)
      }
  }

  private static func folder(of path: String) -> String {
    var parts = path.pieces("/", keepingEmpty: true).dropLast()
    if parts.last == "config.yaml.d" { parts.removeLast() }
    return parts.joined(separator: "/")
  }

  private static func setup(
    _ objects: [Object], _ units: [SystemdUnit]
  ) -> Setup? {
    guard let first = objects.first else { return nil }
    var keys: [String: [Node]] = [:]
    for object in objects {
      for entry in object.node.entries {
        // `key+` adds to what was said before, `key` takes its place.
        if entry.key.hasSuffix("+") {
          keys[String(entry.key.dropLast()), default: []].append(entry.value)
        } else {
          keys[entry.key] = [entry.value]
        }
      }
    }
    let own = units.filter { ComponentReader.sameHost($0.location.file, first.file) }
    let commands = Self.commands(of: own)
    for words in commands { addFlags(words.dropFirst(2), to: &keys) }
    let path = first.file.path
    // In a repository, drop-ins may add to a file that a template writes.
    guard InstallerDocuments.isOnRancherHost(path) || path.hasSuffix("/config.yaml") else {
      return nil
    }
    return Setup(
      installer: path.holds("rke2/config.yaml") ? .rke2 : .k3s, host: HostPath.host(of: path),
      isServer: isServer(keys, commands), location: first.node.location, keys: keys,
      hasVariableFlags: commands.joined().contains { $0.text.hasPrefix("$") })
  }

  /// Flags come after the keys of the files: they replace a value and add to a list (k3s,
  /// pkg/configfilearg/parser.go).
  static func addFlags(_ words: ArraySlice<Word>, to keys: inout [String: [Node]]) {
    var rest = words
    while let word = rest.popFirst() {
      let parts = word.text.pieces("=", atMost: 2, keepingEmpty: true)
      guard word.text.hasPrefix("--"), let flag = parts.first else { continue }
      var value = parts.count > 1 ? String(parts[1]) : "true"
      if parts.count == 1, let next = rest.first,
        flag.hasSuffix("-arg") || !next.text.hasPrefix("-")
      {
        value = next.text
        rest = rest.dropFirst()
      }
      if value.hasPrefix("$") { continue }
      let text = "['" + value.pieces("'", keepingEmpty: true).joined(separator: "''") + "']"
      let file = SourceFile(
        path: word.location.path, bytes: Array(text.utf8), enclosing: word.location)
      guard let node = Stream(reading: file).documents.first?.items.first else { continue }
      keys[String(flag.dropFirst(2)), default: []].append(node)
    }
  }

  /// Keys that an agent does not know, units, or a server that is not told of another.
  private static func isServer(_ keys: [String: [Node]], _ commands: [[Word]]) -> Bool {
    if serverKeys.contains(where: { keys[$0] != nil }) { return true }
    let kinds = Set(commands.map { $0[1].text })
    if kinds.count == 1 { return kinds.contains("server") }
    return keys["server"] == nil
  }

  static let serverKeys = [
    "tls-san", "cluster-init", "kube-apiserver-arg", "kube-controller-manager-arg", "cluster-cidr",
    "kube-scheduler-arg", "etcd-arg", "secrets-encryption", "datastore-endpoint", "disable",
    "etcd-snapshot-schedule-cron", "etcd-disable-snapshots", "write-kubeconfig-mode",
    "service-cidr", "agent-token", "etcd-expose-metrics", "etcd-s3", "advertise-address",
  ]

  static func components(_ setup: Setup) -> [DescribedComponent] {
    let name = setup.installer.displayName
    func place(_ what: String) -> DescribedComponent.Place {
      setup.host.map { .host($0) } ?? .shared("the \(what) that \(name) sets up")
    }
    func component(_ program: Program, _ own: InstallerArguments, _ what: String = "control plane")
      -> DescribedComponent
    {
      var arguments = own
      if let mapping = setup.installer.facts.options(of: program, in: []),
        let list = mapping.arguments
      {
        for given in mapping.keyed(in: { setup.keys[$0]?.last }) { arguments.set(given) }
        for (option, key) in mapping.keys where key.path.hasSuffix("-cidr") {
          guard let ranges = setup.dualStack(key.path) else { continue }
          arguments.set(option, ranges, at: setup.keys[key.path]?.last?.location)
        }
        // Drop-ins may each add some.
        for node in setup.keys[list.path] ?? [] { arguments.give(list) { _ in node } }
      }
      // The API server of k3s has this flag, and RKE2 drops it (pkg/executor/staticpod/staticpod.go).
      if program == .kubeAPIServer { arguments.removeGiven("advertise-port") }
      // The address in the VPN replaces it (pkg/cli/server/server.go).
      if setup.keys["vpn-auth"] != nil || setup.keys["vpn-auth-file"] != nil {
        arguments.remove("advertise-address")
      }
      // A file of authenticators takes the place of the flag (pkg/daemons/control/server.go).
      if arguments.value(of: "authentication-config") != nil { arguments.remove("anonymous-auth") }
      return DescribedComponent(
        program: program, place: place(what), installer: setup.installer, arguments: arguments,
        hasConfigFile: program == .kubelet, laterChanges: setup.hasVariableFlags ? [] : nil)
    }
    var found = [
      component(.kubelet, Rancher.kubelet(setup), "nodes"),
      component(.kubeProxy, Rancher.proxy(setup), "nodes"),
    ]
    if setup.isOn("disable-kube-proxy") { found.removeLast() }
    guard setup.isServer else { return found }
    let parts: [(Program, InstallerArguments, off: String)] = [
      (.kubeAPIServer, Rancher.apiServer(setup), "disable-apiserver"),
      (.kubeControllerManager, Rancher.controllerManager(setup), "disable-controller-manager"),
      (.kubeScheduler, Rancher.scheduler(setup), "disable-scheduler"),
    ]
    for part in parts where !setup.isOn(part.off) { found.append(component(part.0, part.1)) }
    if setup.hasEtcd { found.append(component(.etcd, Rancher.etcd(setup))) }
    return found
  }
}

extension Cluster {
  /// The servers and agents of k3s and RKE2.
  var rancherSetups: [RancherReader.Setup] {
    cache.rancherSetups.value {
      RancherReader.setups(configurations, units) + K3sAnsible.setups(configurations)
    }
  }

  /// What each server of k3s or RKE2 sets for a key of its `config.yaml`, there or as a flag.
  public func rancherServers(setting key: String) -> [RancherSetting] {
    rancherSetups.filter(\.isServer).map {
      RancherSetting(
        installer: $0.installer, host: $0.host, location: $0.location, value: $0.keys[key]?.last)
    }
  }
}

/// One setting of a server of k3s or RKE2.
public struct RancherSetting: Sendable {
  public let installer: Installer
  public let host: String?
  /// The place of the server's settings.
  public let location: Location
  /// nil if the input does not set it.
  public let value: Node?
}
