import Inventory
import Kubernetes
import Text
import YAML

extension Network {
  static let allowedClients = Rule(
    "network/allowed-clients",
    title: "Under a default-deny policy, workloads that call servers have an egress rule",
    problem: "NetworkPolicies allow no egress at all",
    severity: .high, urgency: .broken,
    why: """
      A default-deny policy isolates every pod of its namespace. Migration and backup jobs often lack \
      the labels that the other policies select, so they reach neither DNS nor their database.
      """,
    fix: """
      Add a NetworkPolicy that selects these pods and allows egress to DNS and to their servers. If the \
      pods have no labels, add one to the pod template, but not one that a Service selects.
      """,
    needs: [.manifests],
    examples: """
      -- Deployment ↓web --
      spec.template.spec.containers: [{name: web, env: [{name: DB_HOST, value: db.example.com}]}]
      -- NetworkPolicy closed --
      spec: {podSelector: {}, policyTypes: [Egress]}
      # fails, complete
      # passes
      -- NetworkPolicy --
      spec: {podSelector: {matchLabels: {app: web}}, egress: [{}]}
      # fails, mitigated: the input is not the whole cluster
      -- NetworkPolicy --
      spec: {podSelector: {matchLabels: {app: orders}}, egress: [{}]}
      """,
    further: """
      # not assessed: the policies that allow egress are elsewhere
      # not applicable: it calls nothing
      -- Deployment web --
      spec.template.spec.containers: [{name: web, env: [{name: PUBLIC_URL, value: "https://shop.example"}]}]
      # not applicable: it is isolated on purpose
      -- NetworkPolicy closed --
      spec: {podSelector: {matchLabels: {app: web}}, policyTypes: [Egress]}
      """,
    judging: \.workloads
  ) { workload, cluster in
    let reach = cluster.traffic.networkReach(of: workload)
    let limits = reach.limits(.egress)
    guard !limits.isEmpty, !workload.template.hostNetwork, !cluster.isParked(workload),
      let server = addressOfServer(in: workload, cluster)
    else { return .notApplicable }
    if !reach.openings(.egress).isEmpty { return .passes }
    guard limits.allSatisfy({ LabelSelector(podsOf: $0)?.isEmpty == true }) else {
      return .notApplicable
    }
    let allowing = cluster.placement.objects("NetworkPolicy", beside: workload.object).filter {
      !$0.spec["egress"].items.isEmpty
    }
    let mayBeAllowed = allowing.contains { policy in
      policy.spec["podSelector"]?.holdsUnknown == true
        || LabelSelector(podsOf: policy).map { workload.hasPods(where: $0.matches) } ?? true
    }
    if mayBeAllowed || allowing.isEmpty && !cluster.isWhole
      || cluster.traffic.mayObeyPlugin(workload, .egress)
    {
      return .notAssessed(missing: .wholeCluster)
    }
    // network/allowed-calls names the Service and the port.
    if cluster.traffic.callsKnownService(workload) { return .reportedElsewhere }
    return Verdict.fails(
      "has a server in \(server), but no NetworkPolicy allows it any egress, not even DNS",
      related: limits.prefix(1).map { Related("the default-deny policy", at: $0.location) }
    ).mitigated(
      by: ignoresPolicies(cluster) ? "the network plugin does not enforce policies yet" : nil
    )
    .mitigated(by: cluster.isWhole ? nil : "a policy outside the input may allow it")
  }

  /// The name of a variable with the address of a database or a broker.
  private static func addressOfServer(in workload: Workload, _ cluster: Cluster) -> String? {
    let servers: Set<Substring> = [
      "DB", "DATABASE", "MYSQL", "POSTGRES", "MONGO", "MONGODB", "REDIS", "KAFKA", "AMQP", "S3",
    ]
    // A database has such variables for its own clients.
    if workload.keepsData || workload.isCache { return nil }
    return cluster.variables(of: workload).first { variable in
      let words = variable.name.pieces("_")
      let value = variable.value?.text ?? ""
      // A path is that of a socket, and browsers use a public address.
      if variable.value?.text == "" || value.hasPrefix("/") || words.contains("PUBLIC") {
        return false
      }
      return !["localhost", "127.0.0.1", "sqlite", "file:"].contains(where: value.holds)
        && (variable.name == "PGHOST"
          || ["HOST", "URL", "URI", "DSN", "ENDPOINT"].contains(words.last)
            && !servers.isDisjoint(with: words))
    }?.name
  }
}
