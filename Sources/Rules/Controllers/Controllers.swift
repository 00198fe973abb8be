@_exported public import RuleSupport

/// The configuration of controller managers and schedulers.
public enum Controllers: Area {
  public static let id = "controllers"
  public static let title = "Controllers, scheduler"
  public static let rules: [Rule] = [
    enabledControllers, nodeFailureDetection, evictionRate, podGarbageCollection,
    noPlainPorts, schedulerExtenders, defaultSpread, privatePorts, apiRates, noProfiles,
    clientRates,
  ]
}
