public import YAML

// Charts and generators write `nodeName: ""`, `command: []` or `preStop: null` for what they do not set.

extension Node {
  /// Whether the volume is an emptyDir, as one without any source is too (`SetDefaults_Volume`).
  public var isEmptyDir: Bool {
    self["emptyDir"].given != nil
      || isMapping && entries.allSatisfy { $0.key == "name" || $0.value.isNull }
  }
}

extension Optional where Wrapped == Node {
  /// The value, unless the API server takes it for absent: null, an empty string or an empty list.
  /// Not for the few fields in which an empty string means something, such as `storageClassName`.
  public var given: Node? {
    guard let node = self, !node.isNull else { return nil }
    let isEmpty = node.isSequence ? node.items.isEmpty : node.string?.isEmpty == true
    return isEmpty ? nil : node
  }
}
