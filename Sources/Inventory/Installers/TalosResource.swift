import Text
import YAML

/// Reads what `talosctl get machineconfig -o yaml` prints: the configuration is the `spec` of a resource.
enum TalosResource {
  /// For each node, the part of the file with its active configuration, and the file itself if it has
  /// Kubernetes objects too; nil for any other file.
  static func configurations(in file: SourceFile, notices: inout [String]) -> [SourceFile]? {
    guard file.bytes.holds("MachineConfigs.config.talos.dev") else { return nil }
    let documents = Stream(reading: file).documents
    let resources = documents.filter {
      $0["metadata"]["type"]?.text == "MachineConfigs.config.talos.dev"
    }
    // The one called `persistent` is what the next boot uses.
    let active = resources.filter { $0["metadata"]["id"]?.text == "v1alpha1" }
    let all = active.isEmpty ? resources : active
    let ordered = all.filter { !isOfWorker($0) } + all.filter(isOfWorker)
    let files = ordered.compactMap(configuration)
    if files.isEmpty { return nil }
    if files.count < all.count {
      notices.append(
        "only \(files.count) of the \(all.count) machine configurations in \(file.path.shownPath) were read"
      )
    }
    return documents.contains { $0["apiVersion"] != nil } ? files + [file] : files
  }

  private static func isOfWorker(_ resource: Node) -> Bool {
    resource["spec"]["machine"]["type"]?.text == "worker"
      || resource["spec"]?.string?.holds("type: worker") == true
  }

  private static func configuration(of resource: Node) -> SourceFile? {
    guard let spec = resource["spec"], let key = resource.keyLocation("spec") else { return nil }
    guard spec.isMapping else { return EmbeddedDocument.file(of: spec) }
    let bytes = key.file.bytes
    func line(after offset: Int) -> Int {
      bytes.firstPlace(of: "\n", in: offset..<bytes.count).map { $0 + 1 } ?? bytes.count
    }
    let start = line(after: key.offset)
    var end = start
    while end < bytes.count, " \r\n".utf8.contains(bytes[end]) { end = line(after: end) }
    return start < end ? EmbeddedDocument.only(start..<end, of: key.file) : nil
  }
}
