import Text

/// What kubectl, Helm and talosctl print, when it is piped in or named as a file.
enum CommandOutput {
  /// The file with empty lines in the place of what the command printed around the objects:
  /// warnings, logs, and the status and notes of a release. Line numbers stay right.
  static func objects(in file: SourceFile) -> SourceFile {
    let bytes = file.bytes
    let text = bytes.dropFirst(bytes.starts(with: [0xEF, 0xBB, 0xBF]) ? 3 : 0)
    let top = text.prefix(80).prefix { $0 != 0x0A }
    guard
      isMessage(top) || begins(top, ["NAME: "]) || bytes.holds("\nWarning: ")
        || bytes.holds("\n==== START logs "), bytes.holds("apiVersion")
    else { return file }
    let isRelease = bytes.holds("\nMANIFEST:")
    var kept: [UInt8] = []
    var part = Part.lead
    var isAfterSeparator = false
    for line in text.split(separator: 0x0A, omittingEmptySubsequences: false) {
      if part == .lead, !isMessage(line), line.contains(where: { $0 > 0x20 }) {
        guard begins(line, ["apiVersion:", "kind:", "{", "---", "# Source: ", "NAME: "]) else {
          return file
        }
        part = .objects
      }
      if part == .logs {
        // The last line of a log may lack its line break.
        if Array(line).holds("==== END logs ") { part = .objects }
      } else if begins(line, ["==== START logs "]) {
        part = .logs
      } else if isRelease, begins(line, ["NAME: ", "NOTES:"]) {
        part = .prose
      } else if isRelease, begins(line, ["HOOKS:", "MANIFEST:"]) {
        part = .objects
      } else if part == .prose, begins(line, ["# Source: "]) {
        // The output of another command follows the notes.
        kept += "---".utf8
        part = .objects
      } else if part == .prose, isAfterSeparator, begins(line, ["apiVersion:", "kind:"]) {
        kept.insert(contentsOf: "---".utf8, at: kept.count - 1)
        kept += line
        part = .objects
      } else if part == .objects, !isMessage(line) {
        kept += line
      }
      kept.append(0x0A)
      isAfterSeparator = begins(line, ["---"])
    }
    return part == .lead ? file : file.holding(Array(kept.dropLast()))
  }

  private enum Part { case lead, objects, logs, prose }

  private static func isMessage(_ line: ArraySlice<UInt8>) -> Bool {
    guard let first = line.first, (0x41...0x7A).contains(first) else { return false }
    // `install.go:214: [debug]` of Helm 3, and the lines of klog.
    return Array(line.prefix(60).prefix { $0 != UInt8(ascii: "#") }).holds(".go:")
      || begins(
        line,
        [
          "Warning: ", "WARNING: ", "level=", "Pulled: ", "Digest: ", "Release \"",
          "Cluster info dumped ",
        ])
  }

  private static func begins(_ line: ArraySlice<UInt8>, _ words: [StaticString]) -> Bool {
    words.contains { word in word.withUTF8Buffer { line.starts(with: $0) } }
  }

  static let failed = "kubectl printed an error, so objects are missing; correct the command"

  /// The start of a line with an error of kubectl, which YAML may take for a key and its value.
  static func error(in bytes: [UInt8]) -> Int? {
    let words: [StaticString] = ["Error from server", "error: the server "]
    for word in words {
      var next = 0
      while let place = bytes.firstPlace(of: word, in: next..<bytes.count) {
        if place == 0 || bytes[place - 1] == 0x0A { return place }
        next = place + 1
      }
    }
    return nil
  }

  /// Says what to do with the named inputs of which nothing was read.
  static func advise(on found: FoundInputs, _ draft: inout Draft) {
    let named = Set(found.named + ["<stdin>"])
    for file in found.files where named.contains(file.path) {
      if let index = draft.inputs.unrecognised.firstIndex(where: { $0.path == file.path }) {
        guard let reason = advice(for: file.bytes) else { continue }
        draft.inputs.unrecognised[index] = .init(path: file.path, reason: reason)
      } else if found.files.count == 1, file.bytes.count < 200,
        file.bytes.holds("items: []") || file.bytes.holds("\"items\": []")
      {
        let reason = "an empty list; check the context, namespace and permissions of kubectl"
        draft.inputs.unrecognised.append(.init(path: file.path, reason: reason))
      }
    }
  }

  private static func advice(for bytes: [UInt8]) -> String? {
    if bytes.holds("\0") { return nil }
    if error(in: bytes) != nil { return failed }
    if bytes.holds("\u{1B}[") { return "has color codes; run the command without colors" }
    if bytes.holds("MachineConfigs.config.talos.dev") {
      return "a talosctl resource; pipe it through yq -r .spec"
    }
    if bytes.holds("\"kubeletconfig\":") {
      return "a kubelet's configz; collect it with kready collect cluster"
    }
    guard bytes.holds("apiVersion") else { return nil }
    if bytes.holds("\"manifest\":") { return "a Helm release; pipe it through jq -r .manifest" }
    if bytes.holds("\"ADDED\"") || bytes.holds("\ntype: ADDED") {
      return "watch events; run kubectl get without --output-watch-events"
    }
    let start = bytes.prefix(40).filter { $0 > 0x20 }
    return begins(start[...], ["[{", "-apiVersion:"])
      ? "an array; pass the whole list, or its items one by one: jq '.items[]'" : nil
  }
}
