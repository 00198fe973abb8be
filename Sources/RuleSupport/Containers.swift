public import Kubernetes
public import Text
public import YAML

extension Container {
  /// The container as a part of a failure: at the setting that is wrong, or else where it begins.
  public func part(at setting: Node?) -> Failure.Part {
    Failure.Part(at: (setting ?? node).location, container: name)
  }
}

extension [Container] {
  public var parts: [Failure.Part] { map { $0.part(at: nil) } }

  /// Where the first of them is, if another file than that of the workload adds it.
  public func place(outside workload: Workload) -> Location? {
    first.flatMap { $0.node.location.file === workload.object.file ? nil : $0.node.location }
  }

  /// The places of those that a patch adds, where a change of the workload's own file does not reach them.
  public func added(to workload: Workload) -> [Related] {
    filter { $0.node["name"].map { $0.location.path != workload.location.path } ?? false }
      .map { Related("container \($0.name) is added here", at: $0.node.location) }
  }

  /// For a message: `container web`, `init container migrate`, `containers web and logs`.
  public var named: String {
    // Knative gives the only container of a Service its name.
    guard let first, !first.name.isEmpty, count > 1 || first.name != "container" else {
      return "the container"
    }
    if count == 1 { return "\(first.role.rawValue) \(first.name)" }
    let last = count > 3 ? "\(count - 2) more" : self[count - 1].name
    return "containers \(dropLast().prefix(2).map(\.name).joined(separator: ", ")) and \(last)"
  }
}
