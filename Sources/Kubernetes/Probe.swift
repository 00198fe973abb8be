public import Text
public import YAML

/// A liveness, readiness or startup probe with the defaults filled in.
public struct Probe: Sendable {
  public let node: Node

  public init(_ node: Node) { self.node = node }

  public var location: Location { node.location }
  // kubernetes `pkg/apis/core/v1/defaults.go`, `SetDefaults_Probe`; zero counts as unset.
  public var timeout: Int { positive("timeoutSeconds") ?? 1 }
  public var period: Int { positive("periodSeconds") ?? 10 }
  public var failureThreshold: Int { positive("failureThreshold") ?? 3 }
  public var initialDelay: Int { positive("initialDelaySeconds") ?? 0 }

  private func positive(_ key: String) -> Int? {
    guard let value = node[key]?.int, value > 0 else { return nil }
    return value
  }

  /// The time in seconds until the probe has failed.
  public var patience: Int {
    let (product, overflow) = period.multipliedReportingOverflow(by: failureThreshold)
    return overflow ? Int.max : product
  }

  /// The port of the probe: a number, or the name of a container port.
  public var port: Node? {
    node["httpGet"]["port"] ?? node["tcpSocket"]["port"] ?? node["grpc"]["port"]
  }

  /// A string that is equal for equal handlers; nil if there is none.
  public func handler(of container: Container) -> String? {
    let number = container.number(ofPort: port)
    if let get = node["httpGet"].given {
      let headers = get["httpHeaders"].items.map {
        "\($0["name"]?.text ?? ""):\($0["value"]?.text ?? "")"
      }
      // kubernetes `SetDefaults_HTTPGetAction`.
      let scheme: String = get["scheme"].given?.text ?? "HTTP"
      let path: String = get["path"].given?.text ?? "/"
      let parts: [String] = [scheme, get["host"]?.text ?? "", number, path]
      return (["http"] + parts + headers).joined(separator: " ")
    }
    if let socket = node["tcpSocket"].given {
      return "tcp \(socket["host"]?.text ?? "") \(number)"
    }
    if let call = node["grpc"].given {
      return "grpc \(number) \(call["service"]?.text ?? "")"
    }
    if let exec = node["exec"].given {
      return "exec " + exec["command"].items.map { $0.text ?? "" }.joined(separator: "\u{0}")
    }
    return nil
  }
}
