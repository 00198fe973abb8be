import Flags
import Inventory

extension HA {
  static let softShutdown = Rule(
    "ha/soft-shutdown",
    title: "API servers wait for the load balancer before they shut down",
    problem: "API server shuts down without a delay",
    severity: .low,
    why: """
      An API server that shuts down immediately is still sent requests until the load balancer's \
      next health check, and those requests fail. This happens on every API server restart.
      """,
    fix: Fix(
      """
      Set --shutdown-delay-duration just above the time the load balancer needs to detect a \
      shutdown; 15s is usually enough.
      """,
      .set("shutdown-delay-duration")),
    needs: [.apiServer],
    examples: """
      # passes
      cp-{1..2}$ kube-apiserver --shutdown-delay-duration=15s
      # fails
      cp-1$ kube-apiserver --shutdown-delay-duration=15s
      cp-2$ kube-apiserver ↓--shutdown-delay-duration=0s
      """,
    further: """
      # not applicable: no other API server can take over
      cp-1$ kube-apiserver --v=2
      """,
    judging: \.apiServers
  ) { server, cluster in
    if cluster.lastingAPIServers < 2 { return .notApplicable }
    let option = server["shutdown-delay-duration"]
    if option.seconds ?? 0 > 0 { return .passes }
    return server.verdictOnAbsence(
      .fails("shuts down without a delay (shutdown-delay-duration is 0)", at: option.location))
  }
}
