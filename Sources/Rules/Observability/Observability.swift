@_exported public import RuleSupport

/// Operators notice problems before users do.
public enum Observability: Area {
  public static let id = "observability"
  public static let title = "Observability"
  public static let rules: [Rule] = [
    metricsServer, metricsCollected, essentialAlerts, alertsDelivered, selectedAlerts, sentAlerts,
    logsCollected,
    replicatedMonitoring, reachableMetrics, scrapedServices, keptMetrics, deadMansSwitch,
    nodeHealth, logsOfEveryNode, terminationMessages, grafanaLogin, grafanaPassword,
    grafanaAuthProxy,
    monitoringApart, validRules,
    firingAlerts, selectedMonitors, fittingRetention, scrapeTimeouts, readableLogs, timelyAlerts,
    quietAlerts, expiringLogs, redactedAccessLogs,
  ]
}
