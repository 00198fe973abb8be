public import Text

extension SourceFile {
  /// Whether it begins like the List that `kubectl get` prints, as YAML or JSON.
  public var isListOfKubectl: Bool {
    let start = bytes.prefix(64).lazy.filter { $0 > 0x20 && !"\"{,".utf8.contains($0) }
    return start.starts(with: "apiVersion:v1items:".utf8)
  }
}
