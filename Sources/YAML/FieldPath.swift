import Text

extension Node {
  /// The node at a path such as `cluster.apiServer.extraArgs`; the node itself at the empty one.
  public func at(_ path: String) -> Node? {
    path.pieces(".").reduce(self as Node?) { $0[String($1)] }
  }

  /// The way from this value to one inside it, as Kubernetes writes it: `spec.ports[0].name`.
  ///
  /// It ends early where an alias or a merge key stands between.
  public func path(to inner: Node) -> String {
    let values = Values(self)
    let wanted = inner.place
    var at = values.root
    var path = ""
    while values.resolved(at) != wanted, at != wanted {
      var next: Int?
      switch values.shape(at) {
      case .mapping:
        var pairs: [(key: Int, value: Int)] = []
        values.appendPairs(of: at, to: &pairs)
        if let pair = pairs.first(where: { values.leads($0.value, to: wanted) }) {
          let key = values.keyText(pair.key)
          let isPlain = !key.utf8.contains { $0 == UInt8(ascii: ".") || $0 == UInt8(ascii: "/") }
          path += isPlain ? (path.isEmpty ? key : ".\(key)") : "[\(key)]"
          next = pair.value
        }
      case .sequence:
        var items: [Int] = []
        values.appendItems(of: at, to: &items)
        if let index = items.firstIndex(where: { values.leads($0, to: wanted) }) {
          path += "[\(index)]"
          next = items[index]
        }
      case .scalar: break
      }
      guard let next else { return path }
      at = next
    }
    return path
  }
}

extension Values {
  fileprivate func leads(_ candidate: Int, to value: Int) -> Bool {
    candidate == value || holds(candidate, value)
  }
}
