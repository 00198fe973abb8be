/// The inputs of one cluster, or of one environment of an application.
public struct ClusterInputs: Sendable {
  /// The name of the environment; nil when there is but one.
  public let name: String?
  /// Whether it decides verdict and gate: the others stand beside it.
  public let isDecisive: Bool
  public private(set) var found: FoundInputs

  /// Whether its name says that it is for staging or development, and another cluster decides.
  public var isBesideProduction: Bool { !isDecisive && EnvironmentRank(name ?? "") >= .staging }

  init(name: String?, isDecisive: Bool, found: FoundInputs) {
    (self.name, self.isDecisive, self.found) = (name, isDecisive, found)
    self.found.deployment.isForDevelopment =
      !isDecisive && EnvironmentRank(name ?? "") == .development
  }
}
