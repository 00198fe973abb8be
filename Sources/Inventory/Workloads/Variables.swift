public import Kubernetes
import Text
public import YAML

/// The environment of a container, with what it takes from ConfigMaps of the input
/// (kubernetes `pkg/kubelet/kubelet_pods.go`, `makeEnvironmentVariables`).
public struct Variables: Sendable {
  /// One variable, as it is in the end.
  public struct Variable: Sendable {
    public let name: String
    /// nil if it is in a Secret, comes from outside the input, or is not written.
    public let value: Node?
    /// Whether its value is written in the container itself.
    var isInline = false
    /// Whether it comes from `envFrom` of an object that other containers load too, so that it may be
    /// meant only for those. So do defaults that a ConfigMap outside the input may override.
    public var isShared = false
  }

  /// In the order in which they are set, each name once.
  public let all: [Variable]
  /// Whether `envFrom` may bring variables that are not among `all`.
  public let isPartial: Bool

  /// Those that are meant for this container.
  public var own: [Variable] { all.filter { !$0.isShared } }

  public subscript(name: String) -> Variable? { all.last { $0.name == name } }
}

extension Cluster {
  /// The variables of a container: later ones win, and `env` wins over `envFrom`.
  public func variables(of container: Container, in workload: Workload) -> Variables {
    // Of several versions of an object, it is unknown which one is applied.
    func source(_ kind: String, _ reference: Node?) -> Node? {
      guard let name = reference["name"]?.text else { return nil }
      let found = candidates(kind, name, from: workload.object)
      return found.count == 1 && found[0].name == name ? found[0].node : nil
    }
    var all: [Variables.Variable] = []
    var isPartial = false
    var defaults = 0
    for item in container.node["envFrom"].items {
      let prefix = item["prefix"]?.text ?? ""
      let isShared = !container.runsAlong || sharedEnvironments.contains(Self.name(ofEnvFrom: item))
      if let map = source("ConfigMap", item["configMapRef"]) {
        all += map["data"].entries.map {
          .init(name: prefix + $0.key, value: $0.value, isShared: isShared)
        }
      } else if let secret = source("Secret", item["secretRef"]) {
        all += (secret["data"].entries + secret["stringData"].entries).map {
          .init(name: prefix + $0.key, value: nil, isShared: isShared)
        }
      } else if let name = item["secretRef"]["name"]?.text,
        candidates("Secret", name, from: workload.object).isEmpty,
        let keys = fetchedKeys(of: name, for: workload.object)?.1
      {
        all += keys.map { Variables.Variable(name: prefix + $0, value: nil, isShared: isShared) }
      } else {
        isPartial = true
        if item["configMapRef"].given != nil { defaults = all.count }
      }
    }
    for index in 0..<defaults { all[index].isShared = true }
    for item in container.environment {
      let reference = item["valueFrom"]["configMapKeyRef"]
      // Charts write `value: ""` beside `valueFrom`.
      let isInline = item["valueFrom"].given == nil || item["value"].given != nil
      let value =
        isInline
        ? item["value"] : source("ConfigMap", reference)["data"][reference["key"]?.text ?? ""]
      all.append(.init(name: item["name"]?.text ?? "", value: value, isInline: isInline))
    }
    var seen: Set<String> = []
    return Variables(
      all: all.reversed().filter { seen.insert($0.name).inserted }.reversed(), isPartial: isPartial)
  }

  /// The variables of all containers that run as long as the pods do.
  public func variables(of workload: Workload) -> [Variables.Variable] {
    workload.template.running.flatMap { variables(of: $0, in: workload).all }
  }

  /// `Container.settings`, and the variables from ConfigMaps that are meant for this container.
  /// An argument whose whole value is `$(NAME)` has the value and the place of that variable.
  public func settings(of container: Container, in workload: Workload) -> [Container.Setting] {
    var settings = container.settings
    guard container.loadsConfigMaps || settings.contains(where: { $0.value.hasPrefix("$(") }) else {
      return settings
    }
    let own = variables(of: container, in: workload).own
    var values: [String: Node] = [:]
    for variable in own { values["$(\(variable.name))"] = variable.value }
    // Arguments see all variables, whatever their order.
    let places = Set(container.arguments.map(\.location))
    for (index, setting) in container.settings.enumerated() {
      guard places.contains(setting.node.location), let node = values[String(setting.value)],
        let text = node.text
      else { continue }
      settings[index] = .init(name: setting.name, value: text[...], node: node)
    }
    // `--server.port` overrides SERVER_PORT.
    let flags = Set(
      settings.map { $0.name.uppercased().pieces(atAnyOf: ".-").joined(separator: "_") })
    for variable in own where !variable.isInline {
      guard let node = variable.value, let text = node.text, !flags.contains(variable.name) else {
        continue
      }
      settings.append(.init(name: variable.name[...], value: text[...], node: node))
    }
    return settings
  }

  /// The names of the `envFrom` sources that several programs load. Namespaces do not matter, because
  /// common settings are often copied to each of them.
  private var sharedEnvironments: Set<String> {
    cache.sharedEnvironments.value {
      var users: [String: String] = [:]
      var shared: Set<String> = []
      for workload in podSpecs {
        for container in workload.template.containers {
          for item in container.node["envFrom"].items {
            let name = Self.name(ofEnvFrom: item)
            // An init container prepares the main one, and has its settings.
            let program = container.runsAlong ? container : workload.mainContainer
            let user = "\(workload.name) \(program?.name ?? "")"
            if users.updateValue(user, forKey: name) ?? user != user { shared.insert(name) }
          }
        }
      }
      if users.isEmpty { return [] }
      let inValues = chartsWithValues.flatMap(\.documents).flatMap { $0.descendants() }
      return shared.union(inValues.compactMap(\.node.string).filter { users[$0] != nil })
    }
  }

  private static func name(ofEnvFrom item: Node) -> String {
    (item["configMapRef"].given ?? item["secretRef"])["name"]?.text ?? ""
  }
}
