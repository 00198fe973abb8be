import Certificates
import Flags
import Inventory
import Kubernetes
import Text
import YAML

/// How two values of an option are compared.
enum Sameness {
  /// What the value means to the program.
  case text
  /// Whether the option is set.
  case presence
  /// The admission plugins that are enabled.
  case plugins
  /// The content of the file that the option names, by the kinds of its document.
  case document([String])
  /// The providers and key names of an encryption configuration.
  case encryption
  /// The content of files with certificates or public keys.
  case authorities, publicKeys
}

extension Cluster {
  /// The options that must be the same for all instances of a program; none if there is only one.
  func shared(
    _ program: Program, _ owners: String, _ options: [(name: String, sameness: Sameness)]
  ) -> [SharedOption] {
    // A component in a Deployment is one object; those beside it only bootstrap the cluster.
    var all = components(program).filter { $0.source != .workload && $0.host != "" }
    // What an inventory implies for a host is not exact enough to compare with another host's files.
    let collected = all.filter { $0.source != .installer || $0.isFromFolderOfHost }
    if !collected.isEmpty { all = collected }
    guard Set(all.map(\.host)).count > 1 else { return [] }
    return options.compactMap { name, sameness in
      let known = all.filter { $0.options.isSet(name) || $0.showsCommandLine }
      let values = known.filter { !$0[name].isUnknown }.map { value(name, of: $0, sameness) }
      guard let first = values.first, values.count > 1 else { return nil }
      return SharedOption(name: name, values: values, location: first.location, owners: owners)
    }
  }

  private func value(_ name: String, of component: Component, _ sameness: Sameness)
    -> SharedOption.Value
  {
    let option = component[name]
    let text = option.value ?? ""
    var key: String? = text
    var words: String? = text.isEmpty ? "not set" : text
    var place = option.location
    var isSet = true
    switch sameness {
    // Without a value, the controller manager uses 24 for IPv4 and 64 for IPv6.
    case .text where name.hasPrefix("node-cidr-mask-size") && text == "0":
      key = name.hasSuffix("ipv6") ? "64" : "24"
      words = key
    case .text:
      key = component.options.meaning(of: name)
      if option.values.count > 1 { words = key }
    case .presence:
      isSet = !text.isEmpty
      key = ""
    case .plugins:
      let on = plugins(of: component)
      key = on.sorted().joined(separator: ",")
      words = option.isSet ? text : "the default"
    case .document, .encryption, .authorities, .publicKeys:
      isSet = !text.isEmpty
      let content = isSet ? content(option, of: component, sameness) : nil
      key = content?.key
      if isSet { words = content?.words ?? text }
      if let content {
        place = content.location
        words = content.words
      }
    }
    return SharedOption.Value(
      component: component, isSet: isSet, key: key, words: words, location: place)
  }

  /// The default plugins with the changes of the flags.
  private func plugins(of server: Component) -> Set<String> {
    let usual = AdmissionPlugins.enabledByDefault(in: version) ?? []
    return usual.union(server["enable-admission-plugins"].list)
      .subtracting(server["disable-admission-plugins"].list)
  }

  private func content(_ option: Option, of component: Component, _ sameness: Sameness) -> (
    key: String, words: String?, location: Location
  )? {
    let paths = option.list.isEmpty ? [option.value ?? ""] : option.list
    switch sameness {
    case .document(let kinds):
      return configuration(kinds, at: option.value, of: component).map {
        (String(decoding: Canonical.text($0.node), as: UTF8.self), nil, $0.node.location)
      }
    case .encryption:
      let kinds = ["EncryptionConfiguration", "EncryptionConfig"]
      return configuration(kinds, at: option.value, of: component).map {
        let words = Self.providers(of: $0)
        return (words, "“\(words)”", $0.node.location)
      }
    case .authorities:
      let own = certificates.filter { use in
        use.source == .file && use.host == component.host
          && paths.contains { use.location.path.hasSuffix($0) }
      }
      guard let first = own.first else { return nil }
      let prints = Set(own.map(\.certificate.fingerprint)).sorted()
      return (prints.joined(separator: ","), nil, first.location)
    case .publicKeys:
      let own = keys.filter { use in
        use.host == component.host && paths.contains { use.location.path.hasSuffix($0) }
      }
      guard let first = own.first else { return nil }
      let prints = Set(own.map { SHA256.hex($0.key.encoding) }).sorted()
      return (prints.joined(separator: ","), nil, first.location)
    default: return nil
    }
  }

  /// The providers in their order, as `secrets: secretbox key-1, identity`, without the keys.
  private static func providers(of configuration: Object) -> String {
    let entries = configuration.node["resources"].items.map { entry in
      let resources = entry["resources"].items.compactMap(\.text).joined(separator: " ")
      let providers = entry["providers"].items.map { provider in
        provider.entries.map { kind in
          let keys = kind.value["keys"].items.compactMap { $0["name"]?.text }
          let name = kind.value["name"]?.text.map { [$0] } ?? []
          return ([kind.key] + keys + name).joined(separator: " ")
        }.joined(separator: " ")
      }
      return "\(resources): \(providers.joined(separator: ", "))"
    }
    return entries.joined(separator: "; ")
  }
}
