import Text
import YAML

/// Reads what `talosctl get machineconfig -o yaml` prints: the configuration is the `spec` of a resource.
enum TalosResource {
  /// Each is a copy of the whole file.
  private static let mostNodes = 32

  /// For each node, the file in which all but its active configuration is blank; nil for any other file.
  static func configurations(in file: SourceFile) -> [SourceFile]? {
    guard
      file.bytes.firstPlace(
        of: "MachineConfigs.config.talos.dev", in: 0..<min(4_096, file.bytes.count)) != nil
    else { return nil }
    let stream = Stream(reading: file)
    let resources = stream.documents.filter { !$0.isNull }
    guard stream.errors.isEmpty,
      resources.allSatisfy({ $0["metadata"]["type"]?.text == "MachineConfigs.config.talos.dev" })
    else { return nil }
    // The one called `persistent` is what the next boot uses.
    let active = resources.filter { $0["metadata"]["id"]?.text == "v1alpha1" }
    let chosen = active.isEmpty ? resources : active
    let files = chosen.prefix(mostNodes).compactMap(configuration)
    return !files.isEmpty && files.count == chosen.count ? files : nil
  }

  private static func configuration(of resource: Node) -> SourceFile? {
    guard let spec = resource["spec"], let key = resource.keyLocation("spec") else { return nil }
    guard spec.isMapping else { return EmbeddedDocument.file(of: spec) }
    let lines = key.file.bytes.dropFirst(key.offset).split(separator: 0x0A).dropFirst()
    let body = lines.prefix { $0.first == 0x20 || $0.first == 0x0D }
    guard let first = body.first, let last = body.last else { return nil }
    return EmbeddedDocument.only(first.startIndex..<last.endIndex, of: key.file)
  }
}
