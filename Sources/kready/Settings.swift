import Assessment
import Inventory
import Rules
import Text

/// The flags that a configuration file can set for every run.
extension Request {
  /// In the order of the template.
  static let settings: [Configuration.Key] = [
    .init("include", .words, "[etcd, tls, workloads]"),
    .init("exclude", .words, "[images/pinned-tags, pods/no-host-aliases]"),
    .init("exclude-path", .words, "[old/, \"*.draft.yaml\"]"),
    .init("complete", .toggle, "true"), .init("kubernetes-version", .word, "1.34"),
    .init("cluster-name", .word, "prod-eu1"), .init("owners", .word, ".github/CODEOWNERS"),
    .init("fail-on", .word, "high"), .init("min-score", .word, "80"),
    .init("min-coverage", .word, "50"), .init("baseline", .word, "baseline.yaml"),
    .init("waivers", .words, "waivers.yaml"), .init("no-inline-waivers", .toggle, "true"),
  ]

  /// All settings with their help, commented out.
  static let template: String = {
    var text = """
      # Configuration of kready: flags and severities for every run. It counts only when it is named:
      #
      #   kready audit PATH --config THIS-FILE     or     KREADY_CONFIG=THIS-FILE
      #
      # Paths are relative to this file. The command line overrides these settings.
      apiVersion: kready/v1
      kind: Config

      # critical, high, medium, low, info or off; reports name the rules that are changed here
      # rules:
      #   pods/no-host-paths: low
      #   images/pinned-tags: off

      """
    for key in settings {
      guard let flag = Flag.all.first(where: { $0.id == "--\(key.name)" }) else { continue }
      text += "\n# \(flag.help.replacing("; can be repeated", with: ""))\n"
      text += "# \(key.name): \(key.example)\n"
    }
    return text
  }()

  /// Takes the settings of the named file, but for flags that the command line has.
  mutating func configure() throws(UsageError) {
    let variable = Environment.value("KREADY_CONFIG").flatMap { $0.isEmpty ? nil : $0 }
    guard let path = config ?? variable else { return }
    config = path
    var request = self
    let folder = path.lastIndex(of: "/").map { String(path[...$0]) } ?? ""
    let read = try Auditing.document(path) { file throws(InvalidDocument) in
      try Configuration(reading: file, keys: Self.settings, rules: Catalog.rules) { key, word in
        guard let flag = Flag.all.first(where: { $0.id == "--\(key.name)" }) else {
          return "no flag has this name"
        }
        // Its value still has to be right.
        var unused = Request()
        let isFile = flag.value == "FILE" || flag.value == "KEY|FILE" && Owners.isFile(word)
        let value = isFile ? FileSystem.path(word, from: folder) : word
        do throws(UsageError) {
          if given.contains(flag.id) {
            try flag.apply(&unused, value)
          } else {
            try flag.apply(&request, value)
          }
          return nil
        } catch {
          return error.message + (error.hint.map { "; \($0)" } ?? "")
        }
      }
    }
    guard let read else { throw Auditing.missingFile(path) }
    request.changes = read.changes
    self = request
  }
}
