import Flags
import Kubernetes
import Text
import YAML

/// Reads the Cluster of kops, and what its nodeup is told on each machine.
enum KopsReader {
  static func read(_ draft: Draft) -> [DescribedComponent] {
    let clusters = clusters(draft)
    return nodeups(draft)
      + clusters.flatMap { cluster in
        let written = draft.configurations.first {
          $0.title == cluster.title && $0.group == cluster.group && $0.file.path.isYAMLFile
            && !cluster.file.path.isYAMLFile
        }
        // Groups of one name in several clusters could not be told apart.
        return components(
          cluster, writtenAs: written ?? cluster, KopsGroup.groups(of: cluster, draft),
          isOnly: clusters.count == 1)
      }
  }

  /// Of the specs of one cluster the one that says most: kops fills a copy of the user's in.
  static func clusters(_ draft: Draft) -> [Object] {
    var fullest: [String: Object] = [:]
    for object in draft.configurations
    where object.group == "kops.k8s.io" && object.kind == "Cluster" {
      let known = fullest[object.name]
      if known.map({ extent(of: $0) < extent(of: object) }) ?? true {
        fullest[object.name] = object
      }
    }
    return fullest.values.sorted { $0.name < $1.name }
  }

  private static func extent(of cluster: Object) -> Int {
    cluster.spec.entries.reduce(0) { $0 + 1 + $1.value.entries.count }
  }

  /// `written` is the spec that people edit, in which a missing setting is reported.
  private static func components(
    _ cluster: Object, writtenAs written: Object, _ groups: [KopsGroup], isOnly: Bool
  ) -> [DescribedComponent] {
    guard let spec = cluster.spec else { return [] }
    let version = spec["kubernetesVersion"]?.text.flatMap { Version($0) }
    // Where kops has filled the spec in, the fields are those that it chose.
    let isFilledIn = spec["kubeAPIServer"]["image"] != nil
    let masters = isOnly ? groups.filter(\.isControlPlane).flatMap(\.hostNames) : []
    let whole = written.node.keyLocation("spec") ?? spec.location
    func place(_ key: String) -> Location { written.spec?.keyLocation(key) ?? whole }
    func component(_ program: Program, _ own: InstallerArguments) -> DescribedComponent {
      var arguments = own
      arguments.give(Kops.options(of: program), in: cluster.node.at, isFilledIn: isFilledIn)
      return DescribedComponent(
        program: program, place: .hosts(masters, else: "the control plane that kops sets up"),
        installer: .kops, version: version, arguments: arguments,
        files: files(namedBy: arguments, spec, groups))
    }
    // It is merged over spec.kubelet (upup/pkg/fi/cloudup/spec_builder.go).
    let masterKey = spec["controlPlaneKubelet"] == nil ? "masterKubelet" : "controlPlaneKubelet"
    let master = spec[masterKey]
    func kubelet(_ title: String, master: Node? = nil, group: KopsGroup? = nil)
      -> DescribedComponent
    {
      let own: Node? = group?.kubelet
      var found = Self.kubelet(
        [spec["kubelet"], master, own].compactMap { $0 },
        at: (own ?? master)?.location ?? place("kubelet"),
        .shared(title), version, spec: spec)
      found.isForControlPlane = group?.isControlPlane ?? (master != nil)
      if master != nil || own != nil {
        found.overrides = KubeletOverrides(
          base: place("kubelet"), master: master, masterKey: masterKey, group: group)
      }
      // Here spec.kubelet wins (populate_instancegroup_spec.go).
      if let node = spec["kubelet"]["anonymousAuth"], node.bool == false,
        own["anonymousAuth"] == nil
      {
        found.arguments.set("anonymous-auth", "false", at: node.location)
      }
      if master["shutdownGracePeriod"] != nil {
        found.fields.removeAll {
          $0.origin == .installer && $0.name == "shutdownGracePeriodCriticalPods"
        }
      }
      return found
    }
    var apiServer = Kops.apiServer(spec, at: place("kubeAPIServer"))
    Kops.setIssuer(&apiServer, spec, clusterName: cluster.name)
    // A completed spec repeats all of spec.kubelet there, which would double each finding.
    let hasMaster = !isFilledIn && !master.entries.isEmpty
    let plain = groups.filter { $0.kubelet == nil }
    var kubelets: [DescribedComponent] = []
    if groups.isEmpty || plain.contains(where: { !hasMaster || !$0.isControlPlane }) {
      kubelets.append(kubelet("the nodes that kops sets up"))
    }
    if hasMaster, groups.isEmpty || plain.contains(where: \.isControlPlane) {
      kubelets.append(kubelet("the control plane that kops sets up", master: master))
    }
    for group in groups where group.kubelet != nil {
      let nodes = hasMaster && group.isControlPlane ? "control-plane nodes" : "nodes"
      kubelets.append(
        kubelet(
          "the \(nodes) of the instance group \(group.name)",
          master: group.isControlPlane ? master : nil, group: group))
    }
    var proxies: [DescribedComponent] = []
    if let proxy = spec["kubeProxy"], proxy["enabled"]?.bool ?? !proxy["enabled"].isUnknown,
      ["proxyMode", "metricsBindAddress", "featureGates"].contains(where: { proxy[$0] != nil })
    {
      proxies.append(
        DescribedComponent(
          program: .kubeProxy, place: .shared("the nodes that kops sets up"), installer: .kops,
          version: version,
          arguments: component(.kubeProxy, InstallerArguments(at: place("kubeProxy"))).arguments))
    }
    return [
      component(.kubeAPIServer, apiServer),
      component(
        .kubeControllerManager, Kops.controllerManager(at: place("kubeControllerManager"))),
      component(.kubeScheduler, Kops.scheduler(at: place("kubeScheduler"))),
    ] + proxies + kubelets
  }

  /// The files that the arguments name on the machines of the control plane. The file of a group
  /// replaces that of the cluster (nodeup/pkg/model/file_assets.go).
  private static func files(
    namedBy arguments: InstallerArguments, _ spec: Node, _ groups: [KopsGroup]
  ) -> [Object] {
    // Without roles, a file is on all machines (pkg/apis/nodeup/config.go, `filterFileAssets`).
    func applies(_ asset: Node) -> Bool {
      let roles: [Node] = asset["roles"].items
      return roles.isEmpty || roles.contains { KopsGroup.namesControlPlane($0.text) }
    }
    var found: [Object] = []
    var replaced: Set<String>?
    for group in groups where group.isControlPlane {
      let own: [Node] = group.fileAssets.filter(applies)
      found += ServerFile.named(by: arguments, among: own)
      let paths = Set<String>(own.compactMap { $0["path"]?.text })
      replaced = replaced?.intersection(paths) ?? paths
    }
    let shared: [Node] = spec["fileAssets"].items.filter {
      applies($0) && replaced?.contains($0["path"]?.text ?? "") != true
    }
    return found + ServerFile.named(by: arguments, among: shared)
  }

  /// The components of a machine as its `nodeupconfig.yaml` has them.
  private static func nodeups(_ draft: Draft) -> [DescribedComponent] {
    var found: [DescribedComponent] = []
    for object in draft.configurations where object.kind == InstallerDocuments.nodeup {
      let node = object.node
      let host = HostPath.host(of: object.file.path)
      let version = node["KubernetesVersion"]?.text.flatMap { Version($0) }
      func place(_ title: String) -> DescribedComponent.Place {
        host.map { .host($0) } ?? .shared("the \(title) that kops sets up")
      }
      let parts: [(Program, Node?, (Location) -> InstallerArguments)] = [
        (
          .kubeAPIServer, node["APIServerConfig"]["KubeAPIServer"],
          { Kops.apiServer(nil, at: $0) }
        ),
        (
          .kubeControllerManager, node["ControlPlaneConfig"]["KubeControllerManager"],
          { Kops.controllerManager(at: $0) }
        ),
        (
          .kubeScheduler, node["ControlPlaneConfig"]["KubeScheduler"], { Kops.scheduler(at: $0) }
        ),
      ]
      for (program, part, own) in parts {
        guard let part else { continue }
        var arguments = own(part.location)
        arguments.give(
          Kops.options(of: program), in: document(part, program), isFilledIn: true)
        found.append(
          DescribedComponent(
            program: program, place: place("control plane"), installer: .kops, version: version,
            arguments: arguments))
      }
      if let part = node["KubeletConfig"] {
        found.append(kubelet([part], at: part.location, place("nodes"), version))
      }
    }
    return found
  }

  /// The kubelet as parts of a Cluster and of an InstanceGroup describe it, the later over the
  /// earlier.
  private static func kubelet(
    _ parts: [Node], at location: Location, _ place: DescribedComponent.Place,
    _ version: Version?, spec: Node? = nil
  ) -> DescribedComponent {
    let given = parts.flatMap { part in
      Kops.options(of: .kubelet)?.keyed(in: document(part, .kubelet)) ?? []
    }
    var arguments = Kops.kubelet(version, at: location)
    // Each gate keeps the place of the last part that sets it.
    var gates: Set<Substring> = []
    for flag in given.reversed() where flag.option == "feature-gates" {
      let own: [Substring] = flag.value.pieces(",").filter {
        gates.insert($0.pieces("=").first ?? "").inserted
      }
      if own.isEmpty { continue }
      arguments.give(flag.option, own.joined(separator: ","), at: flag.place, isFirst: true)
    }
    for flag in given where Program.kubelet.hasFlag(flag.option) && flag.option != "feature-gates" {
      guard flag.option.hasSuffix("-reserved"), let earlier = arguments.value(of: flag.option)
      else {
        arguments.set(flag)
        continue
      }
      // Maps are merged key by key (`JSONMergeStruct`).
      let later: [Substring] = flag.value.pieces(",")
      let keys: [Substring?] = later.map { $0.pieces("=").first }
      let kept: [Substring] = earlier.pieces(",").filter { !keys.contains($0.pieces("=").first) }
      arguments.set(flag.option, (kept + later).joined(separator: ","), at: flag.place)
    }
    let fields = OptionMapping.fields(
      given.filter { !Program.kubelet.hasFlag($0.option) },
      over: Kops.kubeletFields(version, spec: spec), at: location)
    return DescribedComponent(
      program: .kubelet, place: place, installer: .kops, version: version, arguments: arguments,
      fields: fields, hasConfigFile: true)
  }

  /// A part of a Cluster that stands by itself, found by the paths in the whole.
  private static func document(_ part: Node, _ program: Program) -> InstallerDocument {
    let start = Kops.section(of: program) + "."
    return { path in
      path.hasPrefix(start) ? part.at(String(path.dropFirst(start.count))) : nil
    }
  }

  /// The authorities that a machine trusts, which `nodeupconfig.yaml` carries as PEM.
  static func readCertificates(_ object: Object, host: String?, into draft: inout Draft) {
    for entry in object.node["CAs"].entries {
      CertificateReader.readBundle(
        entry.value, as: .bundle, title: "\(entry.key) of nodeupconfig.yaml", host: host,
        into: &draft)
    }
  }
}
