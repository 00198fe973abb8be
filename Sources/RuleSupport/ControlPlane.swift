public import Flags
public import Inventory
public import Kubernetes
public import Text
import YAML

extension Component {
  /// The verdict on a flag that is not set; not assessed if the inputs do not show all flags.
  public func verdictOnAbsence(_ verdict: @autoclosure () -> Verdict) -> Verdict {
    if showsCommandLine { return verdict() }
    return .notAssessed(missing: .flags(of: program))
  }
}

extension Cluster {
  /// All nodes as one subject.
  public var nodesTogether: [WholeCluster] { asWhole("nodes", at: nodes.first?.location) }

  /// The control-plane components in static pods.
  public var staticComponents: [Component] {
    (apiServers + controllerManagers + schedulers + etcdProcesses).filter { component in
      component.source == .staticPod && !component.isHiddenByManager
        // OpenShift and kOps write such pods themselves, and undo changes.
        && (component.pod?.containers.count == 1
          || component.container != nil && !isOpenShift && installer != .kops)
        // Bootstrap pods are gone after the first reboot.
        && !component.location.path.pieces("/").suffix(2).contains { $0.holds("bootstrap") }
        && !component.host.holds("bootstrap")
    }
  }

  /// Without those that Cluster API makes from the topology of a Cluster, and those without machines.
  public var plannedControlPlanes: [Object] {
    let kinds = [
      "KubeadmControlPlane", "RKE2ControlPlane", "KThreesControlPlane", "TalosControlPlane",
    ]
    let own = kinds.flatMap { objects($0, group: "controlplane.cluster.x-k8s.io") }
      .filter { $0.labels["topology.cluster.x-k8s.io/owned"] == nil }
    return own + objects("Cluster", group: "cluster.x-k8s.io").filter { !hasHostedControlPlane($0) }
  }

  /// The place where a kubelet's option is set, else the configuration file that could set it, else
  /// the kubelet.
  public func place(of option: Option, on kubelet: Component) -> Location {
    if option.isSet { return option.location }
    let set = kubelet.options.settings.first { $0.origin == .configFile }
    let document = configurations("KubeletConfiguration").first { configuration in
      configuration.file === set?.location.file
    }
    return document?.node.location ?? kubelet.location
  }

  /// The file in --authentication-config.
  public func authentication(of server: Component) -> Object? {
    configuration(
      ["AuthenticationConfiguration"], at: server["authentication-config"].value, of: server)
  }

  /// The setting for which an API server answers 401 to a request for the path without credentials.
  public func refusal(ofAnonymous path: Substring, by server: Component) -> Location? {
    let flag = server["anonymous-auth"]
    if flag.isSet { return flag.bool == false ? flag.location : nil }
    guard server.has("authentication-config"),
      let anonymous = authentication(of: server)?
        .node["anonymous"].given
    else { return nil }
    let paths = anonymous["conditions"].items.map { $0["path"]?.text?[...] }
    let isListed = paths.isEmpty || paths.contains(path.prefix { $0 != "?" })
    return anonymous["enabled"]?.bool == true && isListed ? nil : anonymous.location
  }

  /// The version of the kubelet according to its Node object.
  public func version(ofNode kubelet: Component) -> Version? {
    guard kubelet.program == .kubelet else { return nil }
    return versionedParts.first { $0.isKubelet && $0.host == kubelet.host }?.version
  }
}

extension Connection.Answer {
  /// The verdict on one answer; if it is not known, the missing input.
  public func verdict(_ message: String) -> Verdict {
    if isWrong { return .fails(message, at: location) }
    return missing.map { .notAssessed(missing: .other($0.description)) } ?? .passes
  }
}
