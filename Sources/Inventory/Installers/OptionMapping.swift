import Flags
import Kubernetes
import Text
import YAML

/// Where an installer's own configuration sets the options of one program.
///
/// The table serves both directions: readers find options by it, and fixes name its keys. So
/// whoever follows a fix closes the finding.
struct OptionMapping: Sendable {
  /// The document, as a sentence calls it.
  let document: String
  /// The options that have keys of their own, by flag or by field of the program's configuration
  /// file. Of several keys for one option the first that is there counts.
  let keys: [(option: String, key: Key)]
  /// The list that takes all other options.
  var arguments: ArgumentList?
  /// What brings a changed configuration to the hosts.
  let step: String

  init(
    _ document: String, keys: KeyValuePairs<String, Key> = [:],
    more: [(option: String, key: Key)] = [], arguments: ArgumentList? = nil, step: String
  ) {
    self.document = document
    self.keys = keys.map { ($0.key, $0.value) } + more
    self.arguments = arguments
    self.step = step
  }

  /// A key that sets one option, by its path from the root of the document.
  struct Key: Sendable, ExpressibleByStringLiteral {
    /// What the content of the key makes of the option.
    enum Meaning: Sendable {
      /// The value is that of the option.
      case value
      /// A list of the option's values.
      case list
      /// A number as Kubernetes writes quantities: `500m` is a half.
      case quantity
      /// A list of values that come after those that the installer gives itself.
      case addition
      /// A switch: `true` gives the option this value.
      case on(String, off: String? = nil)
      /// One of several keys beside each other, of which there is one at a time: it gives the
      /// option this value.
      case choice(String)
      /// Any content gives the option this value.
      case presence(String)
    }

    let path: String
    let meaning: Meaning
    /// The value for which the installer passes no option.
    var omitted: String?
    /// What is to be done beside it.
    var note: String?
    /// Whether the installer writes its own value over whatever its user says.
    var isOverwritten = false
    /// Whether fixes name it. They do not name keys that are best left to the installer.
    var isAdvised = true

    init(_ path: String, _ meaning: Meaning = .value, note: String? = nil) {
      self.path = path
      self.meaning = meaning
      self.note = note
    }

    init(stringLiteral path: String) { self.init(path) }

    static func list(_ path: String) -> Key { Key(path, .list) }
    static func unadvised(_ path: String) -> Key {
      var key = Key(path)
      key.isAdvised = false
      key.omitted = ""
      return key
    }
    static func on(_ path: String, _ value: String, off: String? = nil) -> Key {
      Key(path, .on(value, off: off))
    }
  }

  /// A list of arguments that the installer hands through.
  struct ArgumentList: Sendable {
    enum Form: Sendable {
      /// `NAME: VALUE`, where the value has to be a string.
      case strings
      /// A list of `{name: NAME, value: VALUE}`.
      case pairs
      /// `NAME: VALUE`.
      case map
      /// A list of `NAME=VALUE`.
      case words
      /// Fields of the program's configuration file.
      case fields
      /// Variables of etcd's environment.
      case variables
    }

    var path: String
    let form: Form
    /// What stands before each name.
    var prefix = ""
    /// Whether variables are a list of `{name: NAME, value: VALUE}`, as in a container.
    var hasPairs = false
    /// Arguments whose values come after those of the installer, not in their place.
    var additions: Set<String> = []
    /// Arguments that the installer refuses, because it sets them itself.
    var refused: Set<String> = []
    /// Top-level fields that the installer writes after the list, if it has a value for them.
    let writtenLater: Set<String>

    init(
      _ path: String, _ form: Form, additions: Set<String> = [], refused: Set<String> = [],
      writtenLater: Set<String> = []
    ) {
      self.path = path
      self.form = form
      self.additions = additions
      self.refused = refused
      self.writtenLater = writtenLater
    }

    /// The field of `writtenLater` that an option is, or is a part of.
    func laterField(of option: String) -> String? {
      let top = String(option.prefix { $0 != "." })
      return writtenLater.contains(top) ? top : nil
    }
  }
}

/// A document of an installer, in which keys are found by their paths.
typealias InstallerDocument = (_ path: String) -> Node?
