import Flags
import Kubernetes
import Text
import YAML

/// Reads kubeadm's own documents, in files, in its ConfigMap and in objects of Cluster API.
enum KubeadmReader {
  /// What one run of kubeadm is told.
  struct Setup {
    let cluster: Node
    /// The documents of `kubeadm init` and `kubeadm join`.
    var initial: Node?
    var join: Node?
    var kubelet: Object?
    var proxy: Object?
    let host: String?
    let installer: Installer
    var version: Version?
    var patches: [KubeadmPatch] = []
    /// What Cluster API writes to the machine.
    var files: [Node] = []
    /// Whether it names a directory of patches that is not in the input.
    var lacksPatches = false

    /// The node's own part of either document.
    var registration: Node? { initial["nodeRegistration"] ?? join["nodeRegistration"] }
    var advertiseAddress: String? {
      (initial["localAPIEndpoint"] ?? join["controlPlane"]["localAPIEndpoint"])["advertiseAddress"]?
        .text
    }
  }

  static func read(_ draft: Draft) -> [DescribedComponent] {
    let files = ofFiles(draft)
    let hasInit = files.contains { $0.initial != nil }
    var found: [DescribedComponent] = []
    let objects = ClusterClasses.withoutUnusedTemplates(draft.objects)
    for setup in files + objects.compactMap(ofClusterAPI) {
      // `kubeadm join` ignores the other documents of its file (`documentMapToJoinConfiguration`).
      let isWorker =
        hasInit && setup.installer == .kubeadm && setup.initial == nil && setup.join != nil
        && setup.join["controlPlane"] == nil
      for var component in isWorker ? nodeComponents(setup) : components(setup) {
        component.files = ServerFile.named(by: component.arguments, among: setup.files)
        found.append(component)
      }
    }
    found += objects.flatMap(workers)
    found += objects.compactMap(joiningKubelet)
    if !files.isEmpty { found += furtherKubelets(draft, beside: files) }
    var patched: Set<String> = []
    for object in draft.objects where object.kind == "ClusterClass" {
      for part in object.spec["patches"]?.descendants() ?? [] {
        guard let path = part.node["path"]?.text, path.holds("xtraArgs/") else { continue }
        patched.insert(String(path.lastPiece("/")))
      }
    }
    for index in found.indices
    where found[index].installer == .clusterAPI && found[index].version == nil {
      found[index].laterChanges = patched.isEmpty ? nil : patched
    }
    return found
  }

  /// Each ClusterConfiguration with the other documents of its file.
  private static func ofFiles(_ draft: Draft) -> [Setup] {
    let clusters = draft.configurations.filter {
      $0.group == "kubeadm.k8s.io" && $0.kind == "ClusterConfiguration"
    }
    return clusters.map { cluster in
      let others = draft.configurations.filter { $0.file === cluster.file }
      func other(_ kind: String) -> Object? { others.first { $0.kind == kind } }
      // The documents for a host may stand in files of their own.
      let runs = other("InitConfiguration") == nil ? draft.configurations : others
      let isPatched = runs.contains { $0.group == "kubeadm.k8s.io" && hasPatches($0.node) }
      let patches = isPatched ? KubeadmPatch.near(cluster.file, draft) : []
      return Setup(
        cluster: cluster.node, initial: other("InitConfiguration")?.node,
        join: other("JoinConfiguration")?.node,
        kubelet: other("KubeletConfiguration") ?? uploaded("KubeletConfiguration", draft),
        proxy: other("KubeProxyConfiguration"), host: HostPath.host(of: cluster.file.path),
        installer: .kubeadm,
        version: cluster.node["kubernetesVersion"]?.text.flatMap { Version($0) },
        patches: patches, lacksPatches: isPatched && patches.isEmpty && !hasOtherPatches(draft))
    }
  }

  /// What `kubeadm init` puts into the ConfigMap `kubelet-config` for the nodes that join, named
  /// `kubelet-config-1.X` up to 1.23.
  private static func uploaded(_ kind: String, _ draft: Draft) -> Object? {
    draft.mounted.first {
      $0.document.kind == kind && $0.place.map.hasPrefix("kubelet-config")
        && $0.place.key == "kubelet"
    }?.document
  }

  /// The configuration inside a KubeadmControlPlane, which Cluster API hands to kubeadm.
  private static func ofClusterAPI(_ object: Object) -> Setup? {
    guard object.group.hasSuffix("cluster.x-k8s.io") else { return nil }
    let spec: Node?
    let version: Node?
    switch object.kind {
    case "KubeadmControlPlane":
      (spec, version) = (object.spec["kubeadmConfigSpec"], object.spec["version"])
    case "KubeadmControlPlaneTemplate":
      (spec, version) = (object.spec["template"]["spec"]["kubeadmConfigSpec"], nil)
    default: return nil
    }
    guard let spec else { return nil }
    // Without a clusterConfiguration kubeadm goes by its own defaults.
    return Setup(
      cluster: spec["clusterConfiguration"] ?? spec, initial: spec["initConfiguration"],
      join: spec["joinConfiguration"], host: nil, installer: .clusterAPI,
      version: version?.text.flatMap { Version($0) },
      patches: KubeadmPatch.inFiles(of: spec, for: ["initConfiguration", "joinConfiguration"]),
      files: spec["files"].items)
  }

  /// The configurations in those of the `files` of an installer that have one of the paths. Templates
  /// are left out, because their values are not known.
  static func documents(at paths: Set<String>, among files: [Node]) -> [Object] {
    files.flatMap { entry -> [Object] in
      guard entry["encoding"] == nil, paths.contains(entry["path"]?.text ?? ""),
        let content = entry["content"], let text = content.string, text.holds("k8s.io/v"),
        !text.holds("${"), !text.holds("{{")
      else { return [] }
      return EmbeddedDocument.read(content).compactMap { Object($0, in: $1) }
        .filter(DocumentReader.isConfiguration)
    }
  }

  /// The kubelets of the machines that join by a KubeadmConfig or a template of ones.
  private static func workers(_ object: Object) -> [DescribedComponent] {
    guard object.group == "bootstrap.cluster.x-k8s.io" else { return [] }
    let spec: Node?
    switch object.kind {
    case "KubeadmConfig": spec = object.spec
    case "KubeadmConfigTemplate": spec = object.spec["template"]["spec"]
    default: return []
    }
    guard let spec, let join = spec["joinConfiguration"], spec["clusterConfiguration"] == nil,
      join["controlPlane"] == nil
    else { return [] }
    var arguments = InstallerArguments(at: join.location)
    arguments.give(Kubeadm.kubeletArguments) { join["nodeRegistration"]?.at($0) }
    let described = DescribedComponent(
      program: .kubelet, place: .shared("the nodes of \(object.kind) \(object.name)"),
      installer: .clusterAPI, arguments: arguments,
      fields: kubelet(nil, at: join.location), hasConfigFile: true,
      configFileIsRead: !hasPatches(join),
      patches: KubeadmPatch.inFiles(of: spec, for: ["joinConfiguration"]))
    return [withNamedFile(described, among: spec["files"].items)]
  }

  /// All machines of a control plane but the first get its `joinConfiguration`.
  private static func joiningKubelet(_ object: Object) -> DescribedComponent? {
    guard let setup = ofClusterAPI(object) else { return nil }
    return furtherKubelet(
      setup.join, on: "the nodes that join \(object.kind) \(object.name)", beside: setup)
  }

  /// The flags that kubeadm gives to kubelets, if the input has no ClusterConfiguration.
  static func loneKubelets(_ draft: Draft) -> [DescribedComponent] {
    ofFiles(draft).isEmpty ? furtherKubelets(draft, beside: []) : []
  }

  /// The kubelets of the InitConfigurations and JoinConfigurations that no setup has used.
  private static func furtherKubelets(_ draft: Draft, beside setups: [Setup])
    -> [DescribedComponent]
  {
    var setup = setups.first
    // Another file may be for another version.
    setup?.version = nil
    let used: Set<Location?> = Set(setups.map { $0.registration?.location })
    let documents = draft.configurations.filter { $0.group == "kubeadm.k8s.io" }
    var found: [DescribedComponent] = []
    for object in Draft.nearestToProduction(documents)
    where !used.contains(object.node["nodeRegistration"]?.location) {
      let nodes = "the nodes of the \(object.kind) in \(object.file.path.lastPiece("/"))"
      if let kubelet = furtherKubelet(object.node, on: nodes, beside: setup) {
        found.append(kubelet)
      }
    }
    return found
  }

  /// Only the flags of a run of kubeadm, if they override the KubeletConfiguration in a way that those of
  /// the setup do not. The shared configuration is judged once, with the setup.
  private static func furtherKubelet(_ run: Node?, on nodes: String, beside setup: Setup?)
    -> DescribedComponent?
  {
    guard let registration = run["nodeRegistration"] else { return nil }
    var arguments = InstallerArguments(at: registration.location)
    var first = arguments
    arguments.give(Kubeadm.kubeletArguments) { registration.at($0) }
    first.give(Kubeadm.kubeletArguments) { setup?.registration?.at($0) }
    let known: Set<String> = Set(first.words.map(\.text))
    let differs = arguments.words.contains { word in
      let flag = String(word.text.dropFirst(2).prefix { $0 != "=" })
      return !known.contains(word.text) && Program.kubelet.field(of: flag) != nil
    }
    guard differs else { return nil }
    // Flags that both share through a YAML anchor are judged with the setup.
    arguments.removeGiven(at: Set(first.words.map(\.location)))
    return DescribedComponent(
      program: .kubelet, place: .shared(nodes), installer: setup?.installer ?? .kubeadm,
      version: setup?.version,
      arguments: arguments, hasConfigFile: true, hasAllArguments: false)
  }

  /// With `--config`, a kubelet reads that file in place of the one that kubeadm writes and patches.
  private static func withNamedFile(_ kubelet: DescribedComponent, among files: [Node])
    -> DescribedComponent
  {
    var changed = kubelet
    // kubeadm's unit passes on what this variable holds.
    if files.contains(where: { $0["content"]?.text?.holds("KUBELET_EXTRA_ARGS=") == true }) {
      changed.hasAllArguments = false
    }
    if kubelet.arguments.value(of: "config-dir") != nil { changed.configFileIsRead = false }
    guard let path = kubelet.arguments.value(of: "config"), path != "/var/lib/kubelet/config.yaml"
    else { return changed }
    let document = documents(at: [path], among: files).last { $0.kind == "KubeletConfiguration" }
    changed.fields = document.map { Flattener.settings(of: $0.node, program: .kubelet) } ?? []
    changed.configFileIsRead = document != nil && kubelet.arguments.value(of: "config-dir") == nil
    changed.patches = []
    return changed
  }

  /// Whether the document names a directory of patches, which can change the kubelet's file.
  private static func hasPatches(_ document: Node?) -> Bool {
    document["patches"]["directory"] != nil
  }

  private static func components(_ setup: Setup) -> [DescribedComponent] {
    var found = [
      component(.kubeAPIServer, setup, Kubeadm.apiServer(setup)),
      component(.kubeControllerManager, setup, Kubeadm.controllerManager(setup)),
      component(.kubeScheduler, setup, Kubeadm.scheduler(setup)),
    ]
    if setup.cluster["etcd"]["external"] == nil {
      var etcd = component(.etcd, setup, Kubeadm.etcd(setup))
      etcd.version = setup.cluster["etcd"]["local"]["imageTag"]?.text.flatMap { Version($0) }
      found.append(etcd)
    }
    return found + nodeComponents(setup)
  }

  private static func component(
    _ program: Program, _ setup: Setup, _ own: InstallerArguments
  ) -> DescribedComponent {
    var arguments = own
    arguments.give(Kubeadm.options(of: program), in: setup.cluster.at)
    return DescribedComponent(
      program: program, place: place(setup, "control plane"), installer: setup.installer,
      version: setup.version, arguments: arguments, patches: setup.patches,
      hasAllArguments: !setup.lacksPatches)
  }

  /// Whether the input has patches that change no flags, such as those for annotations or CoreDNS.
  private static func hasOtherPatches(_ draft: Draft) -> Bool {
    draft.inputs.unrecognised.map(\.path).contains { path in
      path.folder.lastPiece("/").holds("patch")
        && (KubeadmPatch.program(of: path) != nil || path.holds("/corednsdeployment"))
    }
  }

  private static func place(_ setup: Setup, _ what: String) -> DescribedComponent.Place {
    if let host = setup.host { return .host(host) }
    return .shared("the \(what) that \(setup.installer.displayName) sets up")
  }

  /// The kubelet and kube-proxy, when the file configures them or gives them arguments.
  private static func nodeComponents(_ setup: Setup) -> [DescribedComponent] {
    var found: [DescribedComponent] = []
    let extras = setup.registration["kubeletExtraArgs"]
    if let location = setup.kubelet?.node.location ?? extras?.location {
      var arguments = InstallerArguments(at: location)
      arguments.give(Kubeadm.kubeletArguments) { setup.registration?.at($0) }
      var described = DescribedComponent(
        program: .kubelet, place: place(setup, "nodes"), installer: setup.installer,
        version: setup.version, arguments: arguments,
        fields: kubelet(setup.kubelet?.node, at: location), hasConfigFile: true,
        configFileIsRead: !hasPatches(setup.initial) && !hasPatches(setup.join),
        patches: setup.patches)
      // With Cluster API, workers have a KubeadmConfig of their own.
      described.isForControlPlane = setup.installer == .clusterAPI
      found.append(withNamedFile(described, among: setup.files))
    }
    if let proxy = setup.proxy {
      found.append(
        DescribedComponent(
          program: .kubeProxy, place: place(setup, "nodes"), installer: setup.installer,
          version: setup.version, arguments: InstallerArguments(at: proxy.node.location),
          fields: Flattener.settings(of: proxy.node, program: .kubeProxy), hasConfigFile: true))
    }
    return found
  }

  /// The fields of a KubeletConfiguration, and kubeadm's own where it has none.
  private static func kubelet(_ document: Node?, at place: Location) -> [Setting] {
    let mapping = Kubeadm.options(of: .kubelet)
    return mapping?.fields(in: { document?.at($0) }, over: Kubeadm.kubelet, at: place) ?? []
  }
}
