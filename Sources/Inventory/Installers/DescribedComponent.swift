import Flags
import Kubernetes
import Text
import YAML

/// A component as the configuration of an installer describes it: what it would run, beneath what
/// other inputs show to run.
struct DescribedComponent {
  /// Where the component is to run.
  enum Place {
    case host(String)
    /// On machines that nothing among the inputs names.
    case shared(String)
    /// On these machines, unless others are known; without any, on what is called thus.
    case hosts([String], else: String)
  }

  let program: Program
  let place: Place
  let installer: Installer
  var version: Version?
  var hasVersionOfCluster = false
  var arguments: InstallerArguments
  /// The fields of the configuration file that the installer writes for the component.
  var fields: [Setting] = []
  var hasConfigFile = false
  /// Whether nothing else can add to the arguments.
  var isComplete = true
  /// Whether that file's fields are known.
  var configFileIsRead = true
  var patches: [KubeadmPatch] = []
  /// Whether no file that is missing from the input can set further options.
  var hasAllArguments = true
  /// Set if a patch, file or variable that is not applied here may add options: those that it may
  /// also replace.
  var laterChanges: Set<String>?
  var isForControlPlane = false
  var overrides: KubeletOverrides?
  /// The configurations that the installer writes for it.
  var files: [Object] = []

  /// Only what the user sets, where the input has a part of the configuration; nil if that is nothing.
  var withoutDefaults: DescribedComponent? {
    let part = withUnknownDefaults
    return part.arguments.words.isEmpty && part.fields.isEmpty && arguments.problems.isEmpty
      ? nil : part
  }

  /// The program with only what the user is known to set.
  var withUnknownDefaults: DescribedComponent {
    var part = self
    part.arguments.removeDefaults()
    part.fields.removeAll { $0.origin == .installer }
    part.hasAllArguments = false
    return part
  }

  /// The component on a host, with the fields that another document sets for it.
  func component(on host: String, fields others: [Setting] = []) -> Component {
    var arguments = self.arguments
    let location = arguments.location
    var fields = self.fields
    var isRead = configFileIsRead
    if program == .kubelet, patches.contains(where: { $0.program == .kubelet }) {
      fields = KubeadmPatch.fields(fields, after: patches)
      isRead = false
    }
    // Since 1.32 their defaults are a drop-in, which the user's files change key by key (k3s,
    // pkg/daemons/agent/agent.go).
    if program == .kubelet, installer == .k3s || installer == .rke2 {
      isRead = !others.isEmpty || arguments.value(of: "config") == nil
      for flag in ["anonymous-auth", "authentication-token-webhook", "authorization-mode"]
      where others.contains(where: { $0.name == program.field(of: flag) }) {
        arguments.remove(flag)
      }
      let hasThresholds = others.contains { $0.name.hasPrefix("evictionHard") }
      if hasThresholds || !isRead { arguments.remove("eviction-hard") }
      if hasThresholds {
        fields.append(
          Setting(
            name: "evictionHard", value: "imagefs.available=5%,nodefs.available=5%",
            location: location, origin: .configFile))
      }
    }
    let words = KubeadmPatch.words(arguments.words, of: program, after: patches)
    let invocation = Invocation(program: program, words: words ?? [], location: location)
    let commandLine = CommandLine(invocation, version: version)
    let flags = commandLine.settings.map {
      Setting(name: $0.name, value: $0.value, location: $0.location, origin: .installer)
    }
    // A flag takes the place of a field that the installer writes itself.
    let overruled = Set(flags.compactMap { program.field(of: $0.name) })
    let kept = fields.filter { $0.origin != .installer || !overruled.contains($0.name) }
    let options = Options(
      program: program, version: version, settings: flags + kept + others,
      hasConfigFile: hasConfigFile || !others.isEmpty, location: location,
      configFileIsRead: isRead, argumentsAreRead: words != nil && hasAllArguments)
    var component = Component(
      program: program, host: host, options: options, version: version,
      source: isComplete ? .installer : .configuration,
      location: location,
      // OpenShift's programs have flags of their own.
      problems: installer == .openShift
        ? []
        : arguments.problems + commandLine.problems
          + certainRefusals(of: commandLine.settings + kept + others, as: options))
    component.isForControlPlane = isForControlPlane
    component.overrides = overrides
    component.files = files
    component.hasVersionOfCluster = hasVersionOfCluster
    return component
  }
}

/// The arguments that an installer gives a component: its own, beneath those of its user.
struct InstallerArguments {
  /// The place that stands for what the installer sets of itself.
  let location: Location
  private var own: [(name: String, word: Word)] = []
  private var given: [(name: String, word: Word)] = []
  /// The names that the installer does not accept from its user.
  var refused: Set<String> = []

  init(at location: Location) { self.location = location }

  /// Sets an argument that the installer gives of itself, or as a key at a place says.
  mutating func set(_ name: String, _ value: String, at place: Location? = nil) {
    own.removeAll { $0.name == name }
    own.append((name, Self.word(name, value, at: place ?? location)))
  }

  mutating func set(_ pairs: KeyValuePairs<String, String>) {
    for (name, value) in pairs { set(name, value) }
  }

  /// Takes back what the installer sets of itself.
  mutating func remove(_ name: String) { own.removeAll { $0.name == name } }

  /// Takes back an argument of the user.
  mutating func removeGiven(_ name: String) { given.removeAll { $0.name == name } }

  /// Takes back the arguments of the user that are written at these places.
  mutating func removeGiven(at places: Set<Location>) {
    given.removeAll { places.contains($0.word.location) }
  }

  /// Takes back all that no key of the user's sets.
  mutating func removeDefaults() { own = own.filter { $0.word.location != location } }

  /// Adds an argument of the user, who overrules the installer; a name may come again.
  mutating func give(
    _ name: String, _ value: String, at location: Location, isFirst: Bool = false
  ) {
    let name = Self.bare(name)
    given.insert(
      (name, Self.word(name, value, at: location)), at: isFirst ? 0 : given.endIndex)
  }

  private static func word(_ name: String, _ value: String, at location: Location) -> Word {
    Word(text: "--\(name)=\(value)", location: location)
  }

  /// Adds an argument of the user, unless there is none.
  mutating func give(_ name: String, _ node: Node?) {
    guard let node, let text = Self.text(of: node) else { return }
    give(name, text, at: node.location)
  }

  /// The value that counts, the last one when an argument comes again.
  func value(of name: String) -> String? {
    (given.last { $0.name == name } ?? own.last { $0.name == name }).map { Self.value(in: $0.word) }
  }

  /// Puts what the installer sets of itself among the arguments of the user, who adds to it.
  mutating func keep(_ name: String) {
    guard !given.contains(where: { $0.name == name }),
      let kept = own.last(where: { $0.name == name })
    else { return }
    given.append(kept)
  }

  private static func value(in word: Word) -> String {
    word.text.firstIndex(of: "=").map { String(word.text[word.text.index(after: $0)...]) } ?? ""
  }

  var words: [Word] {
    let accepted = given.filter { !refused.contains($0.name) }
    let overruled = Set(accepted.map { Self.dashed($0.name) })
    return own.filter { !overruled.contains($0.name) }.map(\.word) + accepted.map(\.word)
  }

  /// One for each argument of the user that the installer refuses.
  var problems: [CommandLine.Problem] {
    given.filter { refused.contains($0.name) }.map {
      CommandLine.Problem(
        kind: .conflict,
        message: "the installer sets --\($0.name) and refuses it as an extra argument",
        location: $0.word.location)
    }
  }

  /// A scalar's text, a list's joined by commas, a mapping's as `key=value` pairs.
  static func text(of node: Node) -> String? {
    if node.isMapping {
      return node.entries.map { "\($0.key)=\($0.value.text ?? "")" }.joined(separator: ",")
    }
    if node.isSequence { return node.items.map { $0.text ?? "" }.joined(separator: ",") }
    return node.isNull ? nil : node.text
  }

  /// Names are written with and without their dashes.
  private static func bare(_ name: String) -> String { String(name.drop { $0 == "-" }) }

  private static func dashed(_ name: String) -> String {
    String(name.map { $0 == "_" ? "-" : $0 })
  }
}
