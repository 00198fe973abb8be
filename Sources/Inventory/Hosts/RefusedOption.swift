public import Flags
public import Text

/// An option with which some version of a component does not start.
public struct RefusedOption: Sendable {
  public enum Reason: Sendable {
    case missingFlag(String)
    case missingGate(String)
    /// The feature gate has a value that cannot be changed.
    case lockedGate(String, isOn: Bool)
    case missingAdmissionPlugin(String)
    case inTreeCloudProvider(String)
  }

  public let reason: Reason
  public let program: Program
  public let version: Version
  public let location: Location
}

extension Component {
  /// Every option with which a version of the component does not start.
  public func refusedOptions(in version: Version) -> [RefusedOption] {
    missingFlags(in: version) + refusedGates(in: version) + missingPlugins(in: version)
      + inTreeCloudProvider(in: version)
  }

  private func missingFlags(in version: Version) -> [RefusedOption] {
    options.flags(missingIn: version).map {
      refused(.missingFlag($0.name), in: version, at: $0.location)
    }
  }

  /// Unknown feature gates and other values of locked ones (component-base featuregate).
  public func refusedGates(in version: Version) -> [RefusedOption] {
    // `--emulated-version=1.32` and `kube=1.32` bring the gates of that release.
    let emulated = options.isSet("emulated-version") ? self["emulated-version"].value : nil
    let version = emulated.flatMap { Version(String($0.lastPiece("="))) } ?? version
    return gateSettings.compactMap { setting in
      guard let gate = FeatureGates.gate(setting.name, of: program) else { return nil }
      // Distributions added gates of newer releases to old ones.
      let isEarly = gate.introduced.map { version < $0 && version.minor < 24 } ?? false
      if gate.exists(in: version) == false, !isEarly || program == .etcd {
        return refused(.missingGate(gate.name), in: version, at: setting.location)
      }
      guard let stage = gate.stage(in: version), stage.isLocked, let isOn = setting.isOn,
        isOn != stage.isOn
      else { return nil }
      return refused(
        .lockedGate(gate.name, isOn: stage.isOn), in: version, at: setting.location)
    }
  }

  /// Admission plugins that the version of the API server does not have.
  public func missingPlugins(in version: Version) -> [RefusedOption] {
    guard program == .kubeAPIServer else { return [] }
    let flags = ["enable-admission-plugins", "disable-admission-plugins", "admission-control"]
    return flags.map { self[$0] }.filter(\.isSet).flatMap { option in
      option.list.filter { AdmissionPlugins.exists($0, in: version) == false }.map { plugin in
        refused(.missingAdmissionPlugin(plugin), in: version, at: option.location)
      }
    }
  }

  /// In-tree cloud providers: the release notes of 1.26, 1.27 and 1.31 remove them one by one, and
  /// the gate DisableCloudProviders, on since 1.29, disables the others.
  public func inTreeCloudProvider(in version: Version) -> [RefusedOption] {
    let programs: [Program] = [.kubeAPIServer, .kubeControllerManager, .kubelet]
    let option = self["cloud-provider"]
    guard programs.contains(program), option.isSet, let provider = option.value,
      !provider.isEmpty, provider != "external"
    else { return [] }
    let isKept = gateSettings.contains { $0.name == "DisableCloudProviders" && $0.isOn == false }
    let removed = ["openstack": 26, "aws": 27][provider] ?? (isKept ? 31 : 29)
    guard version >= Version(major: 1, minor: removed) else { return [] }
    return [refused(.inTreeCloudProvider(provider), in: version, at: option.location)]
  }

  private func refused(
    _ reason: RefusedOption.Reason, in version: Version, at location: Location
  ) -> RefusedOption {
    RefusedOption(reason: reason, program: program, version: version, location: location)
  }
}
