/// Operators notice problems before users do.
enum Observability: Area {
  static let id = "observability"
  static let title = "Observability"
  static let rules: [Rule] = [
    metricsServer, metricsCollected, essentialAlerts, alertsDelivered, selectedAlerts, sentAlerts,
    logsCollected,
    replicatedMonitoring, reachableMetrics, scrapedServices, keptMetrics, deadMansSwitch,
    nodeHealth, logsOfEveryNode, terminationMessages, grafanaLogin, grafanaAuthProxy,
    monitoringApart, validRules,
    firingAlerts, selectedMonitors, fittingRetention, scrapeTimeouts, readableLogs, timelyAlerts,
    quietAlerts, expiringLogs, redactedAccessLogs,
  ]
}
