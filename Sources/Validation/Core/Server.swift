import Text

/// What is known of the API server that decides whether it accepts an object.
public struct Server: Sendable {
  /// The minor version, `33` for Kubernetes 1.33; nil when it is not known.
  public let minor: Int?
  /// `--service-node-port-range`; nil when it is not known, and probably the default.
  public let nodePorts: ClosedRange<Int>?

  /// Whether the feature gate HPAScaleToZero is on, as it is by default from 1.37; nil if unknown.
  public let scalesToZero: Bool?
  /// Whether the admission plugin EventRateLimit is on, or may be.
  public var limitsEvents = true
  /// Whether the scheduler uses the resourceLock of its file, which flags can override.
  public var readsLock = true
  /// Whether an API server is known to read the audit policy.
  public var readsPolicy = false
  /// The minor version of the newest component, which is ahead of `minor` during an upgrade.
  public var newestMinor = 0

  public init(
    minor: Int? = nil, nodePorts: ClosedRange<Int>? = nil, scalesToZero: Bool? = false
  ) {
    self.minor = minor
    self.nodePorts = nodePorts
    self.scalesToZero = scalesToZero
  }

  /// Whether the version is known to be older than a minor.
  func isBefore(_ first: Int) -> Bool { minor.map { $0 < first } ?? false }

  /// Whether the version is known to be a minor or a later one.
  func isAtLeast(_ first: Int) -> Bool { minor.map { $0 >= first } ?? false }

  /// An address or range as the server reads it. It ignores leading zeros in IPv4 until the feature gate
  /// StrictIPCIDRValidation, which is on from 1.36.
  func address(_ text: String) -> String {
    isBefore(36) ? CIDR.withoutLeadingZeros(text) : text
  }

  /// The form of the name of a Service; RelaxedServiceNameValidation, on from 1.36, allows a digit first.
  var serviceName: TextForm { isBefore(36) ? .word : .label }

  /// `DefaultServiceNodePortRange` in kubernetes `pkg/kubeapiserver/options`.
  static let defaultNodePorts = 30000...32767
}
