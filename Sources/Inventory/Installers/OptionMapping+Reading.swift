import Flags
import Kubernetes
import Text
import YAML

extension OptionMapping.Key {
  /// The value that the content of the key gives the option.
  fileprivate func value(of node: Node) -> String? {
    switch meaning {
    case .value, .list, .addition: return InstallerArguments.text(of: node)
    case .quantity:
      guard let text = node.text, text.hasSuffix("m"), let thousandths = Double(text.dropLast())
      else { return node.text }
      return "\(thousandths / 1000)"
    case .on(let value, let off):
      if node.isUnknown { return node.text }
      guard let isOn = node.text.flatMap(GoValue.bool) else { return nil }
      return isOn ? value : off
    case .choice(let value), .presence(let value): return value
    }
  }
}

extension OptionMapping {
  /// An option that a document sets, with the place of its value.
  struct Given {
    let option: String
    let value: String
    let place: Location
    var joint = Joint.replaces
  }

  /// How a value goes with that of the installer.
  enum Joint { case replaces, follows, precedes }

  /// The options with keys of their own.
  ///
  /// A document that the installer has filled in holds what counts; in its user's the installer
  /// writes over some keys.
  func keyed(in document: InstallerDocument, isFilledIn: Bool = false) -> [Given] {
    var seen: Set<String> = []
    return keys.compactMap { option, key in
      guard isFilledIn || !key.isOverwritten, !seen.contains(option),
        let node = document(key.path), let value = key.value(of: node), value != key.omitted
      else { return nil }
      seen.insert(option)
      var given = Given(option: option, value: value, place: node.location)
      if case .addition = key.meaning { given.joint = .follows }
      return given
    }
  }

  /// The fields of a program's configuration file: those that the document sets, and the
  /// installer's own where it sets none.
  func fields(
    in document: InstallerDocument, over own: [(String, String)], at place: Location
  ) -> [Setting] {
    var given = keyed(in: document)
    if let arguments {
      let written: [String] = given.map(\.option) + own.map { $0.0 }
      let later: Set<String> = Set(written.compactMap { arguments.laterField(of: $0) })
      given += arguments.given(in: document).filter {
        !later.contains(arguments.laterField(of: $0.option) ?? "")
      }
    }
    return Self.fields(given, over: own, at: place)
  }

  static func fields(
    _ given: [Given], over own: [(String, String)], at place: Location
  ) -> [Setting] {
    // An entry of a map takes the place of the whole map.
    let kept = own.filter { name, _ in
      !given.contains { $0.option == name || $0.option.hasPrefix(name + ".") }
    }
    return kept.map { name, value in
      Setting(name: name, value: value, location: place, origin: .installer)
    }
      + given.map {
        Setting(name: $0.option, value: $0.value, location: $0.place, origin: .configFile)
      }
  }
}

extension OptionMapping.ArgumentList {
  /// Whether a document has the argument, or an entry of the field, in this list.
  func sets(_ name: String, in document: Node) -> Bool {
    given(in: { document.at($0) }).contains {
      $0.option == name || $0.option == "--" + name || $0.option.hasPrefix(name + ".")
    }
  }

  /// The arguments in their order; one may come again.
  fileprivate func given(in document: InstallerDocument) -> [OptionMapping.Given] {
    guard let list = document(path) else { return [] }
    switch form {
    case .words: return (list.isSequence ? list.items : [list]).compactMap(Self.word)
    case .fields:
      return Flattener.settings(of: list, program: .kubelet).map {
        OptionMapping.Given(option: $0.name, value: $0.value, place: $0.location)
      }
    case .variables:
      return list.entries.map { entry in
        let flag = Options.etcdFlagName(forVariable: entry.key) ?? entry.key
        return given(flag, entry.value, entry.keyLocation)
      }
    case .strings, .pairs, .map:
      // A value may be a list, and the argument then comes several times.
      let entries = list.entries.flatMap { entry in
        (entry.value.isSequence ? entry.value.items : [entry.value]).map {
          given(entry.key, $0, entry.keyLocation)
        }
      }
      return entries
        + list.items.compactMap { item in
          item["name"]?.text.map { given($0, item["value"], item.location) }
        }
    }
  }

  private func given(_ name: String, _ value: Node?, _ place: Location) -> OptionMapping.Given {
    OptionMapping.Given(
      option: name, value: value.flatMap(InstallerArguments.text) ?? "",
      place: value?.location ?? place,
      joint: additions.contains(name) ? .follows : .replaces)
  }

  /// `name=value`; after a name, `+` and `-` put the value after and before the installer's own
  /// (k3s, pkg/util/args.go, GetArgs).
  private static func word(_ node: Node) -> OptionMapping.Given? {
    guard let text = node.text, !text.isEmpty else { return nil }
    let parts = text.pieces("=", atMost: 2, keepingEmpty: true)
    let joint: OptionMapping.Joint
    switch parts[0].last {
    case "+": joint = .follows
    case "-": joint = .precedes
    default: joint = .replaces
    }
    return OptionMapping.Given(
      option: String(joint == .replaces ? parts[0] : parts[0].dropLast()),
      value: parts.count > 1 ? String(parts[1]) : "true", place: node.location, joint: joint)
  }
}

extension InstallerArguments {
  /// Adds what a configuration sets: options with keys of their own, then the free arguments, which
  /// take the place of those.
  mutating func give(
    _ mapping: OptionMapping?, in document: InstallerDocument, isFilledIn: Bool = false
  ) {
    guard let mapping else { return }
    for given in mapping.keyed(in: document, isFilledIn: isFilledIn) { set(given) }
    if let arguments = mapping.arguments { give(arguments, in: document) }
  }

  /// Sets an option that has a key of its own.
  mutating func set(_ given: OptionMapping.Given) {
    let own = given.joint == .follows ? value(of: given.option).map { "\($0)," } : nil
    set(given.option, (own ?? "") + given.value, at: given.place)
  }

  /// Adds free arguments.
  mutating func give(_ list: OptionMapping.ArgumentList, in document: InstallerDocument) {
    // A key of a later patch replaces or deletes the earlier one (Talos, `Args.Merge`).
    if case .map = list.form {
      for entry in document(list.path).entries { removeGiven(entry.key) }
    }
    for given in list.given(in: document) where given.value != "$patch=delete" {
      if given.joint != .replaces { keep(given.option) }
      give(given.option, given.value, at: given.place, isFirst: given.joint == .precedes)
    }
  }
}
