import Flags
import Inventory

extension APIServer {
  static let priorityAndFairness = Rule(
    "apiserver/priority-and-fairness",
    title: "API priority and fairness is on",
    problem: "API priority and fairness is off",
    severity: .medium, urgency: .fragile,
    why: """
      Without API priority and fairness, all clients share one limit. One broken controller can \
      then exhaust it: kubelets cannot renew their leases and nodes become NotReady.
      """,
    fix: Fix(
      "Remove --enable-priority-and-fairness. The default is true.",
      .remove("enable-priority-and-fairness")),
    aliases: ["api_server_api_priority_gate_enabled"],
    needs: [.apiServer],
    examples: """
      # passes
      cp-1$ kube-apiserver --secure-port=6443
      # fails
      cp-1$ kube-apiserver ↓--enable-priority-and-fairness=false
      """,
    judging: \.apiServers
  ) { server, _ in
    let option = server["enable-priority-and-fairness"]
    return option.bool == false
      ? .fails("lets all clients share one request limit", at: option.location) : .passes
  }
}
