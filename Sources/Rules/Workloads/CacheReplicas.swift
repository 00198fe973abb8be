import Inventory
import Kubernetes

extension Workloads {
  static let cacheReplicas = Rule(
    "workloads/cache-replicas",
    title: "Caches have at least two replicas",
    problem: "Cache with one replica",
    severity: .medium,
    why: """
      While the only pod of a cache is down, and until the cache is warm again, all requests hit \
      the databases or services behind it. These may not cope with the full load.
      """,
    fix: """
      Run several replicas, but not behind one ClusterIP, where each request can reach a different \
      cache. Have the clients shard their keys across the pods of a headless Service, or use the \
      cache's own replication.
      """,
    needs: [.manifests, .controllers],
    traits: [.availability],
    examples: """
      # passes
      -- Deployment --
      spec.replicas: 2
      spec.template.spec.containers: [{name: a, image: "docker.io/library/memcached:1.6.39"}]
      # fails
      -- Deployment --
      spec.replicas: ↓1
      spec.template.spec.containers: [{name: a, image: "docker.io/library/memcached:1.6.39"}]
      """,
    further: """
      # fails: an exporter beside it changes nothing
      -- Deployment --
      spec.replicas: ↓1
      spec.template.spec.containers:
      - {name: a, image: "docker.io/library/memcached:1.6.39"}
      - {name: b, image: "docker.io/prom/memcached-exporter:v0.15.3"}
      # fails
      -- Deployment page-cache --
      spec.replicas: ↓1
      spec.template.spec.containers: [{name: a, image: "docker.io/library/redis:8.2"}]
      # not applicable: this Redis may hold more than copies
      -- Deployment --
      spec.replicas: 1
      spec.template.spec.containers: [{name: a, image: "docker.io/library/redis:8.2"}]
      # not applicable: not a cache
      -- Deployment --
      spec.replicas: 1
      # fails: a Redis that may evict any key is a cache
      -- Service --
      -- Deployment --
      spec.replicas: ↓1
      spec.template.spec.containers: [{name: a, image: "redis:8", args: [--maxmemory-policy, allkeys-lru]}]
      # fails: this Redis saves nothing
      -- Deployment --
      spec.replicas: ↓1
      spec.template.spec.containers: [{name: a, image: "redis:8.2", args: [--save, "", --appendonly, "no"]}]
      """,
    judging: \.workloads, where: concerns
  ) { workload, cluster in
    let verdict = twoReplicas(workload, cluster).mitigated(
      by: workload.name.hasSuffix("argocd-redis") ? SideRole.tooling.reason : nil)
    guard case .fails(let failure) = verdict, workload.runs(["memcached"])
    else { return verdict }
    let hasNames = cluster.services(of: workload).contains(where: \.isHeadless)
    return .fails(failure.message, at: failure.location, fix: hasNames ? fixWithNames : nil)
  }

  private static let fixWithNames: Fix = """
    Set replicas to 2 or more. Check that the clients look up all pods behind the headless Service \
    and shard keys across them, as clients with dnssrv+ addresses do.
    """

  private static func concerns(_ workload: Workload, in _: Cluster) -> Bool { workload.isCache }
}
