public import Kubernetes
public import Text
import YAML

/// A release with `privileged: true` or other access to the node in values that are not switched off.
public struct PrivilegedRelease: Sendable {
  /// A security context of the values that makes a container privileged.
  public struct Context: Sendable {
    /// `controllers.web.containers.app.securityContext`
    public let path: String
    /// The place of `true`.
    public let location: Location
    /// The values around it, which most charts write like a container.
    public let container: Container
    /// Whether it is known that the chart copies it to a container.
    public let isCertain: Bool
    /// Whether the values say that its pods are those of a DaemonSet.
    public let isDaemon: Bool
    /// Whether the container listens on the port of NFS.
    public let servesNFS: Bool
  }

  /// Access to the node that charts write as a pod spec does.
  public enum Access: Sendable, CaseIterable {
    case hostPID, sysAdmin, rootDirectory

    fileprivate func location(in values: ChartValues) -> Location? {
      switch self {
      case .hostPID:
        let node = values["hostPID"].node
        return node?.bool == true ? node?.location : nil
      case .sysAdmin:
        let added: [Node] = values["capabilities"]["add"].node.items
        return added.first { $0.capability == "SYS_ADMIN" }?.location
      case .rootDirectory:
        // By itself, `hostPath: /` can be the path of a URL.
        guard
          values["hostPath"].text == nil || values["type"].text == "hostPath"
            || values["mountPath"].node != nil
        else { return nil }
        let host = PrivilegedRelease.hostVolume(in: values)
        return host?.path == "/" ? host?.node.location : nil
      }
    }
  }

  public let release: ChartRelease
  /// Without those of node agents that need privileged mode. It is empty too where only a switch of
  /// the chart's own has the name `privileged`.
  public let contexts: [Context]
  /// The value for which the chart of GitHub's runners adds a privileged Docker daemon.
  public let dockerMode: Location?
  /// The configuration of a GitLab Runner, if it starts the pods of its jobs in privileged mode.
  public let privilegedJobs: Location?
  /// The volumes with a socket of the container runtime, unless the chart is that of a node agent.
  public let runtimeSockets: [HostVolume]
  /// Without that of node agents. Empty if the values ask for privileged mode, which gives more.
  public let access: [(kind: Access, location: Location)]

  /// Whether the values ask for a privileged container that is not a node agent.
  public var hasContainers: Bool { !contexts.isEmpty || dockerMode != nil || privilegedJobs != nil }

  /// nil if the values have no such setting.
  init?(_ release: ChartRelease) {
    let parts = Self.parts(of: release.values) { $0["privileged"].node?.bool == true }
    let mode = release.values[path: "containerMode.type"].node
    dockerMode =
      release.isOfRunners && mode?.text == "dind" ? mode?.location : nil
    privilegedJobs = Self.privilegedJobs(of: release)
    runtimeSockets = Self.sockets(of: release)
    access = parts.isEmpty ? Self.nodeAccess(of: release) : []
    if parts.isEmpty, dockerMode == nil, privilegedJobs == nil, runtimeSockets.isEmpty,
      access.isEmpty
    {
      return nil
    }
    self.release = release
    contexts = parts.compactMap { Self.context($0, of: release) }
  }

  /// docs.gitlab.com, "Kubernetes executor"
  private static func privilegedJobs(of release: ChartRelease) -> Location? {
    guard release.chart == "gitlab-runner", let config = release.values[path: "runners.config"].node
    else { return nil }
    let isSet = (config.text ?? "").pieces("\n").contains {
      $0.prefix { $0 != "#" }.pieces(atAnyOf: " \t\r=") == ["privileged", "true"]
    }
    return isSet ? config.location.narrowed(toLineWith: ["privileged", "true"]) : nil
  }

  private static func sockets(of release: ChartRelease) -> [HostVolume] {
    var found: [HostVolume] = []
    for part in release.activeParts {
      guard let host = hostVolume(in: part), host.isRuntimeSocket || host.isRuntimeDirectory
      else { continue }
      found.append(host)
    }
    if found.isEmpty { return [] }
    let names: [String] = [release.chart ?? "", release.object.name]
    let images = ValueImage.find(in: release.values).map { ImageReference($0.text) }
    return NodeAgent.needsPrivilege(names: names, images: images) ? [] : found
  }

  private static func hostVolume(in values: ChartValues) -> HostVolume? {
    let source: ChartValues = values["hostPath"]
    return source.isOff ? nil : HostVolume(path: source["path"].node ?? source.node)
  }

  private static func nodeAccess(of release: ChartRelease) -> [(kind: Access, location: Location)] {
    var found: [(kind: Access, location: Location)] = []
    let active: [ChartValues] = release.activeParts
    for kind in Access.allCases where active.contains(where: { kind.location(in: $0) != nil }) {
      // The values do not tell which workload a setting is for.
      if active.contains(where: {
        ($0["type"].text ?? $0["kind"].text)?.lowercased() == "daemonset"
      }) {
        return []
      }
      let images = ValueImage.find(in: release.values).map { ImageReference($0.text) }
      for part in parts(of: release.values, where: { kind.location(in: $0) != nil }) {
        let names: [String] = [release.chart ?? "", release.object.name] + part.keys
        guard !NodeAgent.needsPrivilege(names: names, images: images),
          !names.contains(where: mayWatchNodes), let location = kind.location(in: part.values)
        else { continue }
        found.append((kind, location))
        break
      }
    }
    return found
  }

  /// Whether a chart or key may be that of an agent on each node, or of a policy that only allows access.
  private static func mayWatchNodes(_ name: String) -> Bool {
    let signs: [StaticString] = [
      "agent", "daemon", "exporter", "collector", "monitor", "sensor", "bpf", "alloy", "vector",
      "promtail", "fluent", "beat", "telegraf", "polic", "psp", "scc",
    ]
    return signs.contains(where: name.lowercased().holds)
  }

  private struct Part {
    let values: ChartValues
    let parent: ChartValues
    let keys: [String]
  }

  /// No real values have so many privileged containers.
  private static let mostParts = 100

  private static func parts(of values: ChartValues, where isWanted: (ChartValues) -> Bool) -> [Part]
  {
    var found: [Part] = []
    var steps = 0
    var pending = [Part(values: values, parent: values, keys: [])]
    while let part = pending.popLast(), steps < ChartValues.mostSteps, found.count < mostParts {
      steps += 1
      if part.values.isOff { continue }
      if isWanted(part.values) { found.append(part) }
      for item in part.values.items.reversed() where item.text == nil {
        pending.append(Part(values: item, parent: part.values, keys: part.keys))
      }
      for entry in part.values.entries.reversed() where entry.value.text == nil {
        let keys = part.keys + [entry.key]
        pending.append(Part(values: entry.value, parent: part.values, keys: keys))
      }
    }
    return found
  }

  private static func context(_ part: Part, of release: ChartRelease) -> Context? {
    guard isOfContainer(part.keys), let value = part.values["privileged"].node,
      let container = part.parent.node
    else { return nil }
    // Version 1 of app-template has one controller, and its main container is at the top.
    let values = release.values
    let hasOne = values["controllers"].node == nil
    let isInController = part.keys.count > 2 && part.keys.first == "controllers"
    let pod: ChartValues = isInController ? values["controllers"][part.keys[1]] : values
    let controller: ChartValues = isInController ? pod : values["controller"]
    let isDaemon = controller["type"].text?.lowercased() == "daemonset"
    // The chart of GitHub's runners copies these as they are (`templates/autoscalingrunnerset.yaml`).
    let isCopied =
      release.isOfRunners
      && part.keys.count == 4 && part.keys.starts(with: ["template", "spec"])
    // Patches can change what kustomize renders.
    let isCertain =
      (isCopied || release.isAppTemplate && (isInController || hasOne))
      && release.object.group != "kustomize.config.k8s.io"
    // Other charts do not tell what kind of workload they make.
    if isDaemon || !isCertain {
      var images = isInController ? [] : ValueImage.find(in: part.parent)
      if images.isEmpty { images = ValueImage.find(in: pod) }
      let names: [String] = [release.chart ?? "", release.object.name] + part.keys
      let references = images.map { ImageReference($0.text) }
      if NodeAgent.needsPrivilege(names: names, images: references) { return nil }
    }
    return Context(
      path: part.keys.joined(separator: "."), location: value.location,
      container: Container(container, role: .main), isCertain: isCertain, isDaemon: isDaemon,
      servesNFS: Container(container, role: .main).declares(portOfNFS)
        || isBehindNFSService(part, in: values))
  }

  private static let portOfNFS = "2049"

  /// Whether a Service of app-template leads the port of NFS to the container.
  private static func isBehindNFSService(_ part: Part, in values: ChartValues) -> Bool {
    let keys = part.keys
    let isInController = keys.count == 5 && keys[0] == "controllers" && keys[2] == "containers"
    guard isInController || keys.count == 1 else { return false }
    if isInController, values["controllers"][keys[1]]["containers"].entries.count > 1 {
      // Of several containers, only the image tells which one listens.
      let image: String = part.parent["image"]["repository"].text ?? ""
      guard image.holds("nfs") || image.holds("ganesha") else { return false }
    }
    let only: String? = values["controllers"].entries.count == 1 && isInController ? keys[1] : nil
    return values["service"].entries.contains { entry -> Bool in
      let service = entry.value
      let controller: String = service["controller"].text ?? only ?? "main"
      if service.isOff || (isInController && controller != keys[1]) { return false }
      return service["ports"].entries.contains { port -> Bool in
        let number: String? = port.value["targetPort"].text ?? port.value["port"].text
        return !port.value.isOff && number == portOfNFS
      }
    }
  }

  /// Whether the keys lead to the security context of a container. That of a pod has no such field.
  private static func isOfContainer(_ keys: [String]) -> Bool {
    guard let last = keys.last?.lowercased(), last.hasSuffix("securitycontext") else {
      return false
    }
    let owner = keys.dropLast().last ?? ""
    return !last.hasSuffix("podsecuritycontext") && owner != "pod" && owner != "defaultPodOptions"
  }
}

extension ChartRelease {
  /// The namespace in which the chart is installed, if the object tells it.
  public var targetNamespace: String? {
    if let installation { return installation.namespace }
    let spec = object.applicationSpec
    return (spec["targetNamespace"] ?? spec["destination"]["namespace"])?.text ?? object.namespace
  }

  /// Whether it installs runners for GitHub Actions.
  public var isOfRunners: Bool { chart == "gha-runner-scale-set" }

  /// Whether the chart is app-template of bjw-s, whose values describe the pods field by field.
  fileprivate var isAppTemplate: Bool {
    let name = chart ?? object.spec["chartRef"]["name"]?.text
    return name == "app-template" && repository?.holds("bjw-s") != false
  }
}
