import Text
import YAML

/// Reads what `talosctl get machineconfig -o yaml` prints: the configuration is the `spec` of a resource.
enum TalosResource {
  /// The file in which all but the active configuration is blank; nil for any other file.
  static func configuration(in stream: Stream) -> SourceFile? {
    guard stream.documents.first?["node"] != nil else { return nil }
    let resources = stream.documents.filter {
      $0["metadata"]["type"]?.text == "MachineConfigs.config.talos.dev"
    }
    // The one called `persistent` is what the next boot uses.
    let active = resources.first { $0["metadata"]["id"]?.text == "v1alpha1" } ?? resources.first
    guard let active, let spec = active["spec"], let key = active.keyLocation("spec") else {
      return nil
    }
    guard spec.isMapping else { return EmbeddedDocument.file(of: spec) }
    let bytes = key.file.bytes
    let lines = bytes.dropFirst(key.offset).split(separator: 0x0A).dropFirst()
    let body = lines.prefix { $0.first == 0x20 || $0.first == 0x0D }
    guard let first = body.first, let last = body.last else { return nil }
    return EmbeddedDocument.only(first.startIndex..<last.endIndex, of: key.file)
  }
}
