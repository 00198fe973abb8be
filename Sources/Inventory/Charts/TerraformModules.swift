import Text

/// What the other files of Terraform say about the releases in a folder.
enum TerraformModules {
  /// The folders whose releases may not run in production as they are written: they are for a laptop,
  /// another file changes them, or each call of the module is conditional or for another environment.
  static func doubtful(among files: [SourceFile], isForProduction: (String) -> Bool) -> Set<String>
  {
    let signs: [StaticString] = [
      "\"kind_cluster\"", "\"kind-", "\"minikube", "\"k3d", "\"docker-desktop\"",
      "\"kubernetes_horizontal_pod_autoscaler",
    ]
    var doubtful: Set<String> = []
    var isCalled: [String: Bool] = [:]
    for file in files where file.path.hasSuffix(".tf") {
      if file.path.hasSuffix("override.tf") || signs.contains(where: file.bytes.holds) {
        doubtful.insert(folder(of: file))
      }
      guard file.bytes.holds("module ") else { continue }
      for block in TerraformBlock.all(in: file) where block.labels.first == "module" {
        guard let source = block.values["source"]?.text, source.hasPrefix(".") else { continue }
        let module = Fragment.joined(folder(of: file), String(source))
        isCalled[module] =
          isCalled[module] == true || !block.isConditional && isForProduction(file.path)
      }
    }
    return doubtful.union(isCalled.filter { !$0.value }.keys)
  }

  static func folder(of file: SourceFile) -> String {
    Fragment.joined("", String(file.path.folder))
  }
}
