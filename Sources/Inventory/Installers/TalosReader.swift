import Certificates
import Flags
import Kubernetes
import Text
import YAML

/// Reads the machine configurations of Talos Linux.
enum TalosReader {
  /// One machine configuration.
  struct Setup {
    let machine: Node
    let cluster: Node
    /// The documents beside the main one, by kind.
    let documents: [String: Node]
    /// Parts of the documents that are merged into them, the last of which win.
    var patches: [Node] = []
    let host: String?
    let location: Location

    /// Whether each program has a document of its own, as since 1.14.
    var isSplit: Bool { Talos.splitKinds.contains { documents[$0] != nil } }
    /// The address of the API server, without which there is no cluster.
    var endpoint: String?
    /// What all machines share, where the main document has only the part of a role.
    var common: Node?
    /// Whether there are only patches, which may be for machines of any role.
    var isPart = false
    /// Whether a patch could not be read, so that only the host, its role and its version are known.
    var hasUnreadPatch = false
    /// Whether the patches apply to a generated configuration that is not in the input.
    var isGenerated = false
    /// The place that stands for what Talos sets of a program.
    func place(_ kind: String, _ key: String) -> Location {
      (documents[kind] ?? cluster[key] ?? cluster).location
    }
    /// The main document and its patches, to be read one after the other.
    var layers: [InstallerDocument] {
      let own: [InstallerDocument] = [at] + patches.map(Self.layer)
      guard let common else { return own }
      let shared: InstallerDocument = common.at
      return [shared] + own
    }
    private static func layer(_ patch: Node) -> InstallerDocument {
      let start = (patch["kind"]?.text).map { $0 + "." } ?? ""
      return { $0.hasPrefix(start) ? patch.at(String($0.dropFirst(start.count))) : nil }
    }
    /// What stands at a path that begins with a key of the main document or with a kind.
    func at(_ path: String) -> Node? {
      let parts = path.pieces(".", atMost: 2).map { String($0) }
      let start = ["machine": machine, "cluster": cluster][parts[0]] ?? documents[parts[0]]
      return parts.count > 1 ? start?.at(parts[1]) : start
    }
    var isControlPlane: Bool {
      ["controlplane", "init"].contains(machine["type"]?.text ?? "")
    }
  }

  static func read(_ draft: Draft) -> [DescribedComponent] {
    let written = setups(draft.configurations)
    let all = written + TalhelperReader.setups(draft)
    if all.isEmpty { return ofPatches(draft) }
    // talhelper names the patches that apply.
    let loose = written.count == all.count ? TalosFiles.loosePatches(beside: written, draft) : []
    let parts = LooseTalosPatches(loose)
    var found: [DescribedComponent] = all.flatMap { setup in
      components(setup, loose: parts).map { setup.hasUnreadPatch ? $0.withUnknownDefaults : $0 }
    }
    found += proxy(all.first(where: \.isControlPlane), draft)
    let patches = namesInPatches(loose, beside: written)
    for program in Set(found.map(\.program)) {
      let keys: [String] = sectionsOfPatches(for: program)
      var changes: Set<String> = []
      for names in patches where !names.isDisjoint(with: keys) { changes.formUnion(names) }
      for index in found.indices where found[index].program == program && !changes.isEmpty {
        found[index].laterChanges = changes
      }
    }
    return found
  }

  private static func sectionsOfPatches(for program: Program) -> [String] {
    switch program {
    case .kubelet: ["kubelet", "KubeletConfig"]
    case .etcd: ["etcd"]
    case .kubeAPIServer: ["apiServer", "serviceSubnets", "KubeAPIServerConfig"]
    case .kubeScheduler: ["scheduler", "KubeSchedulerConfig"]
    case .kubeControllerManager: ["controllerManager", "podSubnets", "KubeControllerManagerConfig"]
    default: ["proxy", "podSubnets", "KubeProxyConfig"]
    }
  }

  /// The keys of each patch with options, which `talosctl apply-config --config-patch` may apply.
  private static func namesInPatches(_ patches: [Node], beside setups: [Setup]) -> [Set<String>] {
    func values(_ part: Node) -> [String] {
      part.descendants().compactMap { key, node in node.text.map { "\(key)=\($0)" } }
    }
    var present: Set<String> = []
    for setup in setups {
      present.formUnion(values(setup.machine) + values(setup.cluster))
      for document in setup.documents.values { present.formUnion(values(document)) }
    }
    var found: [Set<String>] = []
    for patch in patches {
      // `talosctl gen config` has applied it already.
      if present.isSuperset(of: values(patch)) { continue }
      var names: [String] = [patch["kind"]?.text ?? ""]
      for (key, node) in patch.descendants() {
        names += key == "path" ? (node.text ?? "").pieces("/").map { String($0) } : [key]
      }
      if names.contains("podSubnets") { names.append("cluster-cidr") }
      let hasOptions = ["extraArgs", "extraConfig", "podSubnets"].contains(where: names.contains)
      if hasOptions || patch["config"] != nil {
        found.append(Set(names))
      }
    }
    return found
  }

  /// The DaemonSet of kube-proxy, if the user sets an option and no patch in the input may disable it.
  private static func proxy(_ setup: Setup?, _ draft: Draft) -> [DescribedComponent] {
    guard let setup else { return [] }
    if let document = setup.documents["KubeProxyConfig"] {
      return proxy(document, of: setup, draft)
    }
    var arguments = InstallerArguments(at: setup.location)
    var switches: [Node?] = []
    for layer in setup.layers {
      arguments.give(Talos.options(of: .kubeProxy, isSplit: false), in: layer)
      switches.append(layer("cluster.proxy.disabled"))
    }
    for patch in draft.possibleTalosPatches {
      switches.append(patch.at("cluster.proxy.disabled"))
      for operation in patch.items where operation["path"]?.text?.holds("/proxy") == true {
        switches.append(operation["value"]["disabled"] ?? operation["value"])
      }
    }
    if arguments.words.isEmpty || switches.contains(where: { $0?.bool ?? $0.isUnknown }) {
      return []
    }
    return [
      DescribedComponent(
        program: .kubeProxy, place: .shared("the nodes that Talos sets up"), installer: .talos,
        version: version(setup.cluster["proxy"]) ?? version(setup.machine["kubelet"]),
        arguments: arguments, hasAllArguments: !setup.isPart)
    ]
  }

  /// The same from a KubeProxyConfig.
  private static func proxy(_ document: Node, of setup: Setup, _ draft: Draft)
    -> [DescribedComponent]
  {
    let all: [Node] = [document] + setup.patches + draft.configurations.map(\.node)
    for node in all where node["kind"]?.text == "KubeProxyConfig" {
      if node["$patch"] != nil || node["enabled"].isUnknown || node["enabled"]?.bool == false {
        return []
      }
    }
    let mapping = Talos.options(of: .kubeProxy, isSplit: true)
    var fields: [Setting] = []
    for layer in setup.layers {
      fields += mapping?.fields(in: layer, over: [], at: document.location) ?? []
    }
    if fields.isEmpty { return [] }
    return [
      DescribedComponent(
        program: .kubeProxy, place: .shared("the nodes that Talos sets up"), installer: .talos,
        version: version(document), arguments: InstallerArguments(at: document.location),
        fields: fields, hasConfigFile: true)
    ]
  }

  /// What patches set, where no machine configuration is in the input. The rest is unknown.
  private static func ofPatches(_ draft: Draft) -> [DescribedComponent] {
    let configurations = draft.configurations
    let kinds = [InstallerDocuments.talos, InstallerDocuments.talosPatch]
    var patches = configurations.filter { kinds.contains($0.kind) }.map(\.node)
      .filter(InstallerDocuments.isTalosPatch)
    patches += configurations.filter(Talos.hasOptions).map(\.node)
    guard let first = patches.first,
      !configurations.contains(where: { $0.kind == InstallerDocuments.talhelper })
    else { return [] }
    // The root of a patch has no key of either part, and only gives a place.
    let setup = Setup(
      machine: first, cluster: first, documents: [:], patches: patches, host: nil,
      location: first.location, isPart: true)
    return components(setup, loose: LooseTalosPatches([])).compactMap(\.withoutDefaults)
      + proxy(setup, draft)
  }

  private static func setups(_ configurations: [Object]) -> [Setup] {
    let mains = configurations.filter { object in
      [InstallerDocuments.talos, InstallerDocuments.talosPatch].contains(object.kind)
        && object.node["machine"] != nil
        && object.node["cluster"] != nil
    }
    let byFolder = Dictionary(grouping: mains) {
      "\($0.node["machine"]["type"] == nil) \($0.folder)"
    }
    let byFile = Dictionary(grouping: configurations) { ObjectIdentifier($0.file) }
    return mains.compactMap { object in
      guard object.kind == InstallerDocuments.talos, let machine = object.node["machine"],
        let cluster = object.node["cluster"]
      else {
        return nil
      }
      // What all machines share is often a file of its own, to be patched with that of a role.
      let others: [Object] = byFolder["\(machine["type"] != nil) \(object.folder)"] ?? []
      let common = others.first { $0.file !== object.file }
      if machine["type"] == nil, common != nil { return nil }
      var documents: [String: Node] = [:]
      var named: [Node] = []
      for case let file? in [object.file, common?.file] {
        for other in byFile[ObjectIdentifier(file)] ?? [] where Talos.isDocument(other) {
          if documents[other.kind] != nil, other.node["name"] != nil { named.append(other.node) }
          documents[other.kind] = documents[other.kind] ?? other.node
        }
      }
      let endpoint =
        cluster["controlPlane"]["endpoint"] ?? documents["KubeClusterConfig"]?["endpoint"]
        ?? common?.node["cluster"]["controlPlane"]["endpoint"]
      // A patch may set the type too.
      let isPatch = object.node["version"] == nil && common?.node["version"] == nil
      if endpoint == nil, isPatch { return nil }
      let hostname = machine["network"]["hostname"] ?? documents["HostnameConfig"]?["hostname"]
      let name = hostname.flatMap(Talos.machine)
      return Setup(
        machine: machine, cluster: cluster, documents: documents, patches: named,
        host: HostPath.host(of: object.file.path) ?? name,
        location: machine.location,
        endpoint: endpoint?.text,
        common: cluster["controlPlane"]["endpoint"] == nil ? common?.node : nil,
        isGenerated: isPatch)
    }
  }

  /// The public halves of the authorities that a machine configuration carries.
  static func readCertificates(_ object: Object, host: String?, into draft: inout Draft) {
    let places: [(Node?, String)] = [
      (object.node["machine"]["ca"]["crt"], "Talos"),
      (object.node["cluster"]["ca"]["crt"], "cluster"),
      (object.node["cluster"]["aggregatorCA"]["crt"], "aggregator"),
      (object.node["cluster"]["etcd"]["ca"]["crt"], "etcd"),
    ]
    for (node, name) in places {
      CertificateReader.readBundle(
        node, isEncoded: true, as: .bundle, title: "\(name) CA of the machine configuration",
        host: host, into: &draft)
    }
  }

  private static func components(_ setup: Setup, loose: LooseTalosPatches) -> [DescribedComponent] {
    let kubelet = setup.machine["kubelet"] ?? setup.documents["KubeletConfig"]
    let location = (kubelet ?? setup.machine).location
    var arguments = InstallerArguments(at: location)
    var fields = OptionMapping.fields([], over: Talos.kubelet(setup), at: location)
    // Each part of a configuration may be in the main document or in one of its own.
    for isSplit in [false, true] {
      let mapping = Talos.options(of: .kubelet, isSplit: isSplit)
      for layer in setup.layers {
        arguments.give(Talos.kubeletArguments(isSplit: isSplit), in: layer)
        let own = mapping?.fields(in: layer, over: [], at: location) ?? []
        fields.removeAll { field in
          own.contains { $0.name == field.name || $0.name.hasPrefix(field.name + ".") }
        }
        fields += own
      }
    }
    let role = setup.isControlPlane ? "control-plane hosts" : "workers"
    var found = [
      DescribedComponent(
        program: .kubelet, place: place(setup, setup.isPart ? "nodes" : role),
        installer: .talos, version: version(kubelet), arguments: arguments, fields: fields,
        hasConfigFile: true, isForControlPlane: setup.isControlPlane)
    ]
    guard setup.isControlPlane || setup.isPart else { return found }
    let parts: [(Program, key: String, kind: String, InstallerArguments)] = [
      (.kubeAPIServer, "apiServer", "KubeAPIServerConfig", Talos.apiServer(setup)),
      (
        .kubeControllerManager, "controllerManager", "KubeControllerManagerConfig",
        Talos.controllerManager(setup)
      ),
      (.kubeScheduler, "scheduler", "KubeSchedulerConfig", Talos.scheduler(setup)),
      (.etcd, "etcd", "", Talos.etcd(setup)),
    ]
    for (program, key, kind, own) in parts {
      let document = setup.documents[kind]
      if setup.machine["controlPlane"][key]["disabled"]?.bool == true { continue }
      if document["enabled"]?.bool == false { continue }
      var arguments = own
      for isSplit in program == .etcd ? [false] : [false, true] {
        for layer in setup.layers {
          arguments.give(Talos.options(of: program, isSplit: isSplit), in: layer)
        }
      }
      let hasFiles = program == .kubeAPIServer && !setup.isPart
      let files = hasFiles ? TalosFiles(setup: setup, loose: loose).read(with: &arguments) : []
      found.append(
        DescribedComponent(
          program: program, place: place(setup, "control plane"), installer: .talos,
          version: version(document ?? setup.cluster[key])
            ?? (program == .etcd ? nil : version(kubelet)),
          arguments: arguments, files: files))
    }
    return found
  }

  private static func place(_ setup: Setup, _ what: String) -> DescribedComponent.Place {
    if let host = setup.host { return .host(host) }
    return .shared("the \(what) that Talos sets up")
  }

  private static func version(_ part: Node?) -> Version? {
    guard let image = part["image"]?.text, let colon = image.lastIndex(of: ":") else { return nil }
    return Version(image[image.index(after: colon)...])
  }
}
