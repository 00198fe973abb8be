import Flags
import Kubernetes
public import Text
import YAML

/// Reads Kubespray's inventory and group variables: which machine is what, with which options.
enum KubesprayReader {
  /// Everything that stands in `group_vars`, the more particular group over the more general.
  struct Variables: Sendable {
    private(set) var nodes: [String: Node] = [:]
    var patches: [KubeadmPatch] = []

    init(_ documents: [Object]) {
      // `all` comes before `k8s_cluster` and that before `kube_control_plane`.
      for document in documents.sorted(by: { $0.file.path < $1.file.path }) {
        for entry in document.node.entries { nodes[entry.key] = entry.value }
      }
    }

    subscript(_ name: String) -> Node? {
      // A template is filled in by Ansible, from what is not here.
      guard let node = nodes[name], !node.isNull, node.text?.contains("{{") != true else {
        return nil
      }
      // The templates pass over an empty list or map.
      if node.isSequence && node.items.isEmpty || node.isMapping && node.entries.isEmpty {
        return nil
      }
      return node
    }
    /// Of the switches that are read, only the one for swap is on by default.
    func isOn(_ name: String) -> Bool {
      self[name]?.text.flatMap(GoValue.bool) ?? (name == "kubelet_fail_swap_on")
    }
    func text(_ name: String) -> String? { self[name]?.text }

    /// A variable that counts: templates pass some over, depending on others.
    func effective(_ name: String) -> Node? {
      Self.condition(of: name).map { isOn($0.name) == $0.isOn } ?? true ? self[name] : nil
    }

    /// Whether a template or encryption hides its value, or its switch. Even a plain `{{ name }}` is not
    /// looked up, because files that are not read can override that variable.
    func isUnknown(_ name: String) -> Bool {
      if let condition = Self.condition(of: name) {
        if nodes[condition.name].isUnknown { return true }
        if isOn(condition.name) != condition.isOn { return false }
      }
      return nodes[name].isUnknown
    }

    /// The switch that has to be on or off for a variable to count.
    private static func condition(of name: String) -> (name: String, isOn: Bool)? {
      switch name {
      case "audit_log_path", "audit_log_maxage", "audit_log_maxbackups", "audit_log_maxsize":
        ("kubernetes_audit", true)
      case "kube_api_anonymous_auth": ("kube_apiserver_use_authentication_config_file", false)
      case "authorization_modes": ("kube_apiserver_use_authorization_config_file", false)
      case "kube_oidc_url", "kube_oidc_client_id": ("kube_oidc_auth", true)
      case "kubelet_swap_behavior": ("kubelet_fail_swap_on", false)
      default: nil
      }
    }
  }

  /// Whether only `kube_version` suggests Kubespray, and a task of the repository runs kubeadm itself.
  static func isLookalike(_ draft: Draft, among files: [SourceFile]) -> Bool {
    var names: Set<String> = []
    for object in draft.configurations where object.kind == InstallerDocuments.kubespray {
      names.formUnion(object.node.entries.map(\.key).filter(Kubespray.variables.contains))
    }
    return names == ["kube_version"] && draft.inventories.isEmpty
      && files.contains { $0.path.holds("/tasks/") && $0.bytes.holds(" kubeadm init") }
  }

  static func read(_ draft: Draft) -> [DescribedComponent] {
    if draft.hasOwnPlaybooks { return [] }
    let documents = draft.configurations.filter { $0.kind == InstallerDocuments.kubespray }
    // Other playbooks have a group `kube_control_plane` too, but none for etcd, which Kubespray needs.
    let inventories = draft.inventories.filter {
      !documents.isEmpty || !$0.inventory.members(of: "etcd").isEmpty
    }
    guard let place = documents.first?.node.location ?? inventories.first?.place else { return [] }
    let variables = variables(documents, draft)
    // The sample has an `inventory.ini` without hosts, which many leave beside their `hosts.yaml`.
    let filled = inventories.first { !Self.masters($0.inventory).isEmpty } ?? inventories.first
    guard let inventory = filled?.inventory else {
      return controlPlane(variables, nil, at: place) + [
        kubelet(variables, nil, isWorker: true, at: place)
      ]
        + proxy(variables, at: place)
    }
    let masters = masters(inventory)
    var found = masters.flatMap { controlPlane(variables, $0, at: place) }
    for (index, member) in inventory.members(of: "etcd").enumerated() {
      found.append(etcd(variables, member, number: index + 1))
    }
    var names: Set<String> = []
    let workers = inventory.members(of: "kube_node") + inventory.members(of: "kube-node")
    let workerNames: Set<String> = Set(workers.map(\.name))
    for machine in masters + workers where names.insert(machine.name).inserted {
      found.append(
        kubelet(variables, machine, isWorker: workerNames.contains(machine.name), at: place))
    }
    return found + proxy(variables, at: place)
  }

  /// The variables that can leave kube-proxy out, often alone in the file of a network plugin.
  static let proxySwitches = [
    "kube_proxy_remove", "cilium_kube_proxy_replacement", "calico_bpf_enabled",
    "kube_router_run_service_proxy", "kubeadm_init_phases_skip", "kubeadm_init_phases_skip_default",
  ]

  /// kube-proxy, if the user sets an option and Kubespray is sure to install it
  /// (roles/kubespray_defaults, `kubeadm_init_phases_skip`).
  private static func proxy(_ variables: Variables, at place: Location) -> [DescribedComponent] {
    for name in proxySwitches {
      guard let node = variables.nodes[name] else { continue }
      let value = node.text?.lowercased() ?? ""
      if !["false", "no", "partial", "probe", "disabled"].contains(value) { return [] }
    }
    var arguments = InstallerArguments(at: place)
    arguments.give(Kubespray.options(of: .kubeProxy), in: variables.effective)
    if arguments.words.isEmpty { return [] }
    // Kubespray's default mode is not that of kube-proxy.
    let isKnown =
      variables["kube_proxy_mode"] != nil && !variables.isUnknown("kube_proxy_metrics_bind_address")
    return [
      DescribedComponent(
        program: .kubeProxy, place: Self.place(nil, "nodes"), installer: .kubespray,
        version: version(variables), arguments: arguments, hasAllArguments: isKnown)
    ]
  }

  static func masters(_ inventory: AnsibleInventory) -> [AnsibleInventory.Machine] {
    let own = inventory.members(of: "kube_control_plane")
    return own.isEmpty ? inventory.members(of: "kube-master") : own
  }

  private static func variables(_ documents: [Object], _ draft: Draft) -> Variables {
    var variables = Variables(documents)
    // Older releases copy a directory, newer ones have a list (roles/kubernetes/kubeadm_common).
    guard let patches = variables["kubeadm_patches"] else { return variables }
    if patches["enabled"]?.text.flatMap(GoValue.bool) == true {
      variables.patches = KubeadmPatch.near(patches.location.file, draft)
    }
    for item in patches.items {
      guard let target = item["target"]?.text, let program = KubeadmPatch.program(of: target)
      else { continue }
      let name = target + "+" + (item["type"]?.text ?? "strategic")
      variables.patches.append(
        KubeadmPatch(program: program, path: name, document: item["patch"]))
    }
    return variables
  }

  static func place(_ machine: AnsibleInventory.Machine?, _ what: String)
    -> DescribedComponent.Place
  {
    machine.map { .host($0.name) } ?? .shared("the \(what) that Kubespray sets up")
  }

  static func version(_ variables: Variables) -> Version? {
    variables.text("kube_version").flatMap { Version($0) }
  }

  private static func controlPlane(
    _ variables: Variables, _ machine: AnsibleInventory.Machine?, at place: Location
  ) -> [DescribedComponent] {
    let location = machine?.location ?? place
    let parts: [(Program, InstallerArguments)] = [
      (.kubeAPIServer, Kubespray.apiServer(variables, machine, at: location)),
      (.kubeControllerManager, Kubespray.controllerManager(at: location)),
      (.kubeScheduler, Kubespray.scheduler(at: location)),
    ]
    return parts.map { program, own in
      var arguments = own
      // Releases that had the insecure port turned it off.
      if program == .kubeAPIServer, version(variables)?.minor ?? 20 < 20 {
        arguments.set("insecure-port", variables.text("kube_apiserver_insecure_port") ?? "0")
      }
      if program != .kubeAPIServer { Kubeadm.closePlainPort(&arguments, version(variables)) }
      arguments.give(Kubespray.options(of: program), in: variables.effective)
      return DescribedComponent(
        program: program, place: Self.place(machine, "control plane"), installer: .kubespray,
        version: version(variables), arguments: arguments, patches: variables.patches,
        files: files(variables, arguments))
    }
  }

  /// The files of the API server whose content the variables give (roles/kubernetes/control-plane).
  private static func files(_ variables: Variables, _ arguments: InstallerArguments) -> [Object] {
    func uses(_ file: ServerFile) -> Bool {
      arguments.value(of: file.flag)?.holds("/apiserver-au") == true
    }
    var found: [Object] = []
    if uses(.audit), let rules = variables["audit_policy_custom_rules"]?.embeddedDocuments.first {
      found += ServerFile.audit.document("rules", listing: rules.items)
    }
    if uses(.authorization) {
      let list = variables["kube_apiserver_authorization_config_authorizers"]
      found += ServerFile.authorization.document("authorizers", listing: list.items)
    }
    let prefix = "kube_apiserver_authentication_config_"
    if uses(.authentication), let anonymous = variables[prefix + "anonymous"] {
      found += ServerFile.authentication.document(
        fields: ["anonymous": anonymous, "jwt": variables.nodes[prefix + "jwt"]],
        at: anonymous.location)
    }
    return found
  }

  private static func etcd(
    _ variables: Variables, _ machine: AnsibleInventory.Machine, number: Int
  ) -> DescribedComponent {
    let name = machine.variables["etcd_member_name"] ?? "etcd\(number)"
    var arguments = Kubespray.etcd(machine, name: name)
    arguments.give(Kubespray.options(of: .etcd), in: variables.effective)
    return DescribedComponent(
      program: .etcd, place: .host(machine.name), installer: .kubespray,
      version: variables.text("etcd_version").flatMap { Version($0) }, arguments: arguments,
      patches: variables.text("etcd_deployment_type") == "kubeadm" ? variables.patches : [])
  }
}

extension Kubespray {
  /// The templates split the first, and write a mask size only for an address family in use.
  static func mayChange(_ setting: Setting, of component: DescribedComponent) -> Bool {
    setting.name == "enforceNodeAllocatable" || setting.name.hasPrefix("node-cidr-mask-size-")
      || Kubeadm.mayChange(setting, of: component)
  }

  /// Ansible has variables that are not read.
  static func knownSettings(of component: DescribedComponent) -> KnownSettings { .given }
}

extension Cluster {
  /// Whether the place is in an inventory of Kubespray or among its variables.
  func isOfKubespray(_ place: Location) -> Bool {
    read.inventories.contains { $0.place.file === place.file }
      || configurations(InstallerDocuments.kubespray).contains { $0.file === place.file }
  }

  func kubesprayVariable(_ name: String) -> Node? { kubesprayVariables.nodes[name] }

  private var kubesprayVariables: KubesprayReader.Variables {
    cache.kubespray.value { .init(configurations(InstallerDocuments.kubespray)) }
  }

  /// The names of the variables with which Kubespray sets these options of a component.
  private func variableNames(for changes: [OptionChange], of component: Component) -> [String] {
    guard component.source == .installer, isOfKubespray(component.location),
      let mapping = Kubespray.options(of: component.program)
    else { return [] }
    var names: [String] = []
    for change in changes {
      let field = component.program.field(of: change.option)
      for (option, key) in mapping.keys where option == change.option || option == field {
        names.append(key.path)
      }
    }
    return names
  }

  /// The variable of Kubespray that leaves one of the options of a component unset, such as
  /// `kubernetes_audit: false`.
  public func variable(for changes: [OptionChange], of component: Component) -> Location? {
    variableNames(for: changes, of: component).compactMap(kubesprayVariable).first?.location
  }

  /// Whether a template or encryption hides what Kubespray sets one of the options to. The component has
  /// the default in its place, which proves nothing.
  public func hidesValue(for changes: [OptionChange], of component: Component) -> Bool {
    variableNames(for: changes, of: component).contains { kubesprayVariables.isUnknown($0) }
  }
}
