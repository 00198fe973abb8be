import Flags
import Kubernetes
public import Text
import YAML

/// A feature gate that a component sets.
public struct GateSetting: Sendable {
  public let name: String
  public let isOn: Bool?
  public let location: Location
}

extension Component {
  /// The feature gates that the component sets, each with its last value.
  public var gateSettings: [GateSetting] {
    var settings: [String: GateSetting] = [:]
    for use in self["feature-gates"].values {
      for (name, value) in GoValue.gates(use.value) {
        settings[name] = GateSetting(
          name: name, isOn: GoValue.bool(value), location: use.location)
      }
    }
    return settings.values.sorted { $0.name < $1.name }
  }

  /// Whether a file sets its options that is not in the input: the one that `--config` names, the
  /// kubelet's drop-ins in `--config-dir`, or that with the flags of its unit.
  public var lacksConfigFile: Bool { !options.configFileIsRead || !options.argumentsAreRead }

  /// Whether it is known from the files of one host.
  public var isFromFolderOfHost: Bool { HostPath.host(of: location.path) != nil }

  /// The path on the host of a path in the component's pod; the path itself without a pod.
  public func hostPath(of path: String) -> String {
    guard let pod, let mount = container?.mount(of: path),
      let inside = mount["mountPath"]?.text, let name = mount["name"]?.text,
      let volume = pod.volume(named: name),
      let outside = volume["hostPath"]["path"]?.text
    else { return path }
    return "\(outside)/\(path.plainPath.dropFirst(inside.plainPath.count))".plainPath
  }

  /// Whether a flag is set to a value that is not empty.
  public func has(_ flag: String) -> Bool {
    let option = self[flag]
    return option.isSet && option.value?.isEmpty == false
  }

  /// Whether its version is known and older than this minor version of Kubernetes 1.
  public func isBefore(_ minor: Int) -> Bool {
    version.map { $0 < Version(major: 1, minor: minor) } ?? false
  }
}
