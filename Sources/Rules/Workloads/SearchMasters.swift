import Inventory
import Kubernetes
import Text
import YAML

extension Workloads {
  static let searchMasters = Rule(
    "workloads/search-masters",
    title: "Elasticsearch has at least three master-eligible nodes",
    problem: "Elasticsearch cannot tolerate a node failure",
    severity: .medium,
    why: """
      Elasticsearch elects its master by majority. With two or fewer master-eligible nodes, all of \
      them must stay up, so a drain or a node failure can stop the whole cluster.
      """,
    fix: """
      Raise count until three nodes have the master role, and spread them over different hosts. \
      Each needs its own memory and volume. To survive the loss of a data node, indices need \
      replicas too.
      """,
    traits: [.availability],
    examples: """
      # passes: a node has all roles by default
      apiVersion: elasticsearch.k8s.elastic.co/v1
      kind: Elasticsearch
      metadata: {name: search}
      spec: {nodeSets: [{name: a, count: 2}, {name: b, count: 1}]}
      # fails
      apiVersion: elasticsearch.k8s.elastic.co/v1
      kind: Elasticsearch
      metadata: {name: search}
      spec:
        nodeSets:
        - {name: data, count: 4, config: {node.roles: [data, ingest]}}
        - {name: master, count: ↓2, config: {node.roles: [master]}}
      """,
    further: """
      # fails: the setting of versions before 8.0
      apiVersion: elasticsearch.k8s.elastic.co/v1
      kind: Elasticsearch
      metadata: {name: search}
      spec:
        nodeSets:
        - {name: master, count: ↓1}
        - {name: data, count: 4, config: {node: {master: false}}}
      # not applicable: it is scaled to zero
      apiVersion: elasticsearch.k8s.elastic.co/v1
      kind: Elasticsearch
      metadata: {name: search}
      spec: {nodeSets: [{name: a, count: 0}]}
      """,
    judging: searchClusters
  ) { search, cluster in
    let masters = search.spec["nodeSets"].items.filter(isMasterEligible)
    let counts: [Int?] = masters.map { $0["count"]?.int }
    if counts.contains(nil) { return .notAssessed(missing: .finalValues) }
    let count = counts.reduce(0) { $0 + min(max($1 ?? 0, 0), 3) }
    if count == 0 { return .notApplicable }
    // elastic.co, "Voting configurations".
    if count >= 3 { return .passes }
    return .fails(
      "has only \(counted(count, "master-eligible node"))", at: masters.first["count"]?.location
    ).mitigated(by: cluster.limitOfOneNode)
  }

  private static func searchClusters(_ cluster: Cluster) -> [Object] {
    cluster.objects("Elasticsearch", group: "elasticsearch.k8s.elastic.co")
  }

  private static func isMasterEligible(_ nodeSet: Node) -> Bool {
    func setting(_ name: String) -> Node? {
      nodeSet["config"]["node.\(name)"] ?? nodeSet["config"]["node"][name]
    }
    guard let roles = setting("roles") else { return setting("master")?.text != "false" }
    return (roles.items + [roles]).contains { $0.text?.holds("master") == true }
  }
}
