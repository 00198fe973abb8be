import Flags
import Kubernetes
import Text
import YAML

/// Adds what installers describe to the hosts, where nothing shows what really runs.
enum DescribedJoiner {
  static func join(_ described: [DescribedComponent], into draft: inout Draft) {
    let described = described.map { withConfiguration($0, draft) }
    let knownHosts: Int = draft.hosts.count
    var positions: [String: Int] = [:]
    for index in draft.hosts.indices.reversed() {
      positions[draft.hosts[index].name] = index
      if let name = draft.hosts[index].node?.hostName { positions[name] = index }
    }
    for component in described {
      if case .host(let name) = component.place { add(component, to: name, in: &draft, &positions) }
    }
    let isControlPlaneKnown = draft.hosts.contains(where: \.isControlPlane)
    let hasKubeletFile = draft.configurations.contains { $0.kind == "KubeletConfiguration" }
    var takers: [Program: Installer] = [:]
    for var component in described {
      let title: String
      switch component.place {
      case .host: continue
      case .shared(let name): title = name
      case .hosts(let names, let name):
        if !names.isEmpty, !isControlPlaneKnown, !isKnown(component.program, draft) {
          for host in names { add(component, to: host, in: &draft, &positions) }
          continue
        }
        title = name
      }
      let program = component.program
      if takers[program] == nil, isKnown(program, draft) { continue }
      // Of two installers that describe one program, the first is nearer to the machine.
      guard takers[program, default: component.installer] == component.installer else { continue }
      takers[program] = component.installer
      // Without a host, nothing shows whether this kubelet gets that file.
      if program == .kubelet, hasKubeletFile,
        !component.fields.contains(where: { $0.origin == .configFile })
      {
        component.laterChanges = component.laterChanges ?? []
      }
      draft.hosted.append(component.component(on: title))
    }
    if draft.hosts.count > knownHosts { draft.hosts.sort { $0.name < $1.name } }
  }

  /// Gives the cluster's version to the components whose configuration names none.
  static func versioned(
    _ described: [DescribedComponent], given: Version?, _ draft: Draft
  ) -> [DescribedComponent] {
    if described.isEmpty { return [] }
    let hasNodes = draft.objects.contains { $0.kind == "Node" }
    var stated: [Installer: StatedVersions] = [:]
    for installer in [Installer.k3s, .rke2, .talos] {
      stated[installer] = StatedVersions(of: installer, described, draft)
    }
    return described.map { component in
      let shown: Version? = stated[component.installer].flatMap {
        draft.runningVersion ?? $0.version(for: component.arguments.location.path)
      }
      guard component.version == nil, component.program.followsKubernetes,
        component.installer != .openShift, component.program != .kubelet || !hasNodes,
        // Without a version, the readers assume the defaults of the releases since 1.24.
        let version = given ?? shown, version.minor >= 24
      else { return component }
      var copy = component
      (copy.version, copy.hasVersionOfCluster) = (version, true)
      return copy
    }
  }

  /// The scheduler with the file that its arguments name.
  private static func withConfiguration(
    _ described: DescribedComponent, _ draft: Draft
  ) -> DescribedComponent {
    guard described.program == .kubeScheduler else { return described }
    let words = KubeadmPatch.words(
      described.arguments.words, of: .kubeScheduler, after: described.patches)
    let flag = "--config="
    let word = words?.last { $0.text.hasPrefix(flag) }
    let path = String((word?.text ?? "").dropFirst(flag.count))
    if path.isEmpty { return described }
    var copy = described
    let place = described.arguments.location
    let file = draft.configurations.first {
      $0.kind == "KubeSchedulerConfiguration" && ComponentReader.sameHost($0.file, place.file)
        && ComponentReader.isSamePath($0.file.path, path)
    }
    copy.hasConfigFile = true
    copy.configFileIsRead = file != nil
    if let file { copy.fields += Flattener.settings(of: file.node, program: .kubeScheduler) }
    return copy
  }

  /// Whether something shows the program; what only one file of its options shows does not count.
  private static func isKnown(_ program: Program, _ draft: Draft) -> Bool {
    (draft.hosts.flatMap(\.components) + draft.hosted).contains {
      $0.program == program && $0.source != .configuration
    }
  }

  /// `positions` has the index of the first host with each name.
  private static func add(
    _ described: DescribedComponent, to name: String, in draft: inout Draft,
    _ positions: inout [String: Int]
  ) {
    let program = described.program
    guard let index = positions[name] else {
      positions[name] = draft.hosts.count
      let component = described.component(on: name)
      draft.hosts.append(
        Host(
          name: name, components: [component],
          addresses: HostAssembler.addresses(of: [component], named: name), node: nil,
          location: component.location))
      return
    }
    let host = draft.hosts[index]
    var components = host.components
    var fields: [Flags.Setting] = []
    if let known = host.component(program) {
      guard known.source == .configuration else { return }
      fields = known.options.settings.filter { $0.origin == .configFile }
      components.removeAll { $0.program == program }
    }
    components.append(described.component(on: host.name, fields: fields))
    components.sort { ($0.program, $0.location.path) < ($1.program, $1.location.path) }
    let known = Set(host.addresses)
    let found = HostAssembler.addresses(of: components, named: host.name)
    draft.hosts[index] = Host(
      name: host.name, components: components,
      addresses: host.addresses + found.filter { !known.contains($0) }, node: host.node,
      runsKubeadmControlPlane: host.runsKubeadmControlPlane, location: host.location)
  }
}
