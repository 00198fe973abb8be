import Flags
import Kubernetes
import Text
import YAML

/// Reads the variables from which k3s-ansible writes the `config.yaml` and the command line of servers
/// (github.com/k3s-io/k3s-ansible, roles/k3s_server).
///
/// Playbooks and other groups may set more, so only what the variables set is known, and no host.
enum K3sAnsible {
  /// The variables in a file of `group_vars` or in an inventory; nil for samples and tests.
  static func variables(in node: Node, path: String) -> Node? {
    let own: Node? = path.holds("group_vars/") ? node : nil
    let groups: [Node?] = [own, node["k3s_cluster"]["vars"], node["all"]["vars"]]
    let names = ["k3s_version", "server_config_yaml", "extra_server_args"]
    for group in groups where names.contains(where: { group[$0] != nil }) {
      let others: [StaticString] = ["inventory/sample/", "inventory-sample.", "molecule/"]
      return others.contains(where: { path.holds($0) }) ? nil : group
    }
    return nil
  }

  /// The groups of an inventory that share no host with another, so that the variables of
  /// `k3s_cluster` do not reach them.
  static func separateGroups(in file: SourceFile) -> [String] {
    guard file.path.holds("inventor") || file.path.holds("hosts."),
      file.bytes.holds("k3s_cluster:"),
      let node = Stream(reading: file).documents.first, node["k3s_cluster"]["vars"] != nil
    else { return [] }
    var counts: [String: Int] = [:]
    for (key, _) in node.descendants() { counts[key, default: 0] += 1 }
    var names: [String] = []
    for group in node.entries where group.key != "k3s_cluster" && counts[group.key] == 1 {
      let hosts = group.value["hosts"].entries
      if !hosts.isEmpty, hosts.allSatisfy({ counts[$0.key] == 1 }) { names.append(group.key) }
    }
    return names
  }

  /// The variable with the options of a program, as a sentence calls it; nil if neither is in use.
  /// Flags take precedence over the file (docs.k3s.io/installation/configuration).
  static func variable(for program: Program, in configurations: [Object]) -> String? {
    var (hasFile, hasFlags, hasOwnFlag) = (false, false, false)
    let flag: String = "--\(program.rawValue)-arg"
    for object in configurations where object.kind == InstallerDocuments.k3sAnsible {
      let group: Node? = variables(in: object.node, path: object.file.path)
      if group["server_config_yaml"] != nil { hasFile = true }
      guard let flags = group["extra_server_args"] else { continue }
      hasFlags = true
      if words(flags).contains(where: { $0.text.hasPrefix(flag) }) { hasOwnFlag = true }
    }
    let isOnWorkers: Bool = program == .kubelet || program == .kubeProxy
    if hasFile, !hasOwnFlag {
      return "server_config_yaml" + (isOnWorkers ? " (agent_config_yaml for workers)" : "")
    }
    guard hasFlags else { return nil }
    return "the flags in extra_server_args" + (isOnWorkers ? " (extra_agent_args for workers)" : "")
  }

  static func read(_ draft: Draft) -> [DescribedComponent] {
    setups(draft.configurations).flatMap(RancherReader.components).compactMap(\.withoutDefaults)
  }

  static func setups(_ configurations: [Object]) -> [RancherReader.Setup] {
    let own = configurations.filter { $0.kind == InstallerDocuments.k3sAnsible }
    var found = Draft.nearestToProduction(own).compactMap(setup)
    // Each group may be a cluster with addresses of its own.
    for index in found.indices where found.count > 1 {
      found[index].keys["cluster-cidr"] = nil
      found[index].keys["service-cidr"] = nil
    }
    return found
  }

  private static func setup(_ object: Object) -> RancherReader.Setup? {
    guard let group = variables(in: object.node, path: object.file.path) else { return nil }
    var keys: [String: [Node]] = [:]
    let documents = unconditional(group["server_config_yaml"])?.embeddedDocuments ?? []
    for entry in documents.first?.entries ?? [] {
      let values = entry.value.isSequence ? entry.value.items : [entry.value]
      let known = values.filter { $0.text?.holds("{{") == false }
      if !known.isEmpty { keys[entry.key] = known.count == values.count ? [entry.value] : known }
    }
    RancherReader.addFlags(words(unconditional(group["extra_server_args"]))[...], to: &keys)
    if keys.isEmpty { return nil }
    return RancherReader.Setup(
      installer: .k3s, host: nil, isServer: true, location: group.location, keys: keys)
  }

  /// The value, unless a statement of Jinja decides which parts of it count.
  private static func unconditional(_ node: Node?) -> Node? {
    node?.text?.holds("{%") == true ? nil : node
  }

  /// The words of arguments, without quotes. A value that Ansible fills in reads as a variable.
  static func words(_ node: Node?) -> [Word] {
    guard let node, node.string != nil else { return node.items.flatMap { words($0) } }
    let file = node.location.file
    let range = Redaction.content(of: node.location)
    var found: [Word] = []
    var start = range.lowerBound
    var depth = 0
    for index in range.lowerBound...range.upperBound {
      if index < range.upperBound {
        let byte = file.bytes[index]
        if byte == UInt8(ascii: "{") { depth += 1 }
        if byte == UInt8(ascii: "}") { depth -= 1 }
        if byte > 0x20 || depth > 0 { continue }
      }
      let bytes: [UInt8] = file.bytes[start..<index].filter { !"\"'\\".utf8.contains($0) }
      var text = String(decoding: bytes, as: UTF8.self)
      if text.holds("{{") { text = text.hasPrefix("--") ? "--=$" : "$" }
      let place = file.location(at: start, length: index - start)
      if !text.isEmpty { found.append(Word(text: text, location: place)) }
      start = index + 1
    }
    return found
  }
}

extension Redaction {
  /// The secrets in the texts from which k3s-ansible makes files and command lines.
  static func k3sTexts(_ variables: Node?, _ ranges: inout [Range<Int>]) {
    for role in ["server", "agent"] {
      if let text = variables["\(role)_config_yaml"] {
        written(text, &ranges)
        if let block = EmbeddedDocument.inPlace(text) {
          var (found, harmless) = ([Range<Int>](), [Range<Int>]())
          for document in Stream(reading: block).documents {
            keyed(document, &found, &harmless, among: secretKeys, where: secretKeys.words.contains)
          }
          let start = block.skipped.bytes - text.location.file.skipped.bytes
          ranges += found.map { start + $0.lowerBound..<start + $0.upperBound }
        }
      }
      var isValue = false
      for word in K3sAnsible.words(variables["extra_\(role)_args"]) {
        let place = word.location
        let range = place.offset..<place.offset + place.length
        if isValue, word.text != "$" { ranges.append(range) }
        let name = String(word.text.dropFirst(2).prefix { $0 != "=" })
        isValue = word.text == "-t" || word.text.hasPrefix("--") && secretKeys.words.contains(name)
        if isValue, let sign = place.file.bytes[range].firstIndex(of: UInt8(ascii: "=")) {
          ranges.append(sign + 1..<range.upperBound)
          isValue = false
        }
      }
    }
  }
}
