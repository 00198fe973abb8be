import Inventory

extension HA {
  static let checkedBackends = Rule(
    "ha/checked-backends",
    title: "HAProxy checks the health of the API servers",
    problem: "No health check for API servers",
    severity: .high,
    why: """
      Without a health check, HAProxy keeps sending connections to an API server that is down.
      """,
    fix: """
      Add check to every server line, or to default-server above them. Remove any no-check.
      """,
    needs: [.apiServer],
    examples: """
      cp-1$ kube-apiserver --advertise-address=10.0.1.11
      # passes
      -- lb/haproxy.cfg --
      backend apiservers
        default-server check
        server cp-1 10.0.1.11:6443
        server cp-2 10.0.2.11:6443
      # fails
      -- lb/haproxy.cfg --
      backend apiservers
        server cp-1 ↓10.0.1.11:6443
        server cp-2 10.0.2.11:6443
      """,
    judging: \.apiBalancers
  ) { balancer, _ in
    // nginx leaves out servers that fail by itself.
    if balancer.directives.isEmpty || balancer.backends.count < 2 { return .notApplicable }
    let blind = balancer.backends.filter {
      $0.options.last(where: { $0 == "check" || $0 == "no-check" }) != "check"
        && !$0.options.contains("track")
    }
    guard let first = blind.first else { return .passes }
    return .fails(
      "does not check whether \(first.host) is up", at: first.location,
      fix: balancer.directive("option", "httpchk") == nil ? nil : httpsCheck
    ).listing(blind.map(\.host))
  }
}
