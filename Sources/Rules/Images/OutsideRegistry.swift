import Inventory
public import Kubernetes
public import Text
import YAML

extension Images {
  static let outsideRegistry = Rule(
    "images/outside-registry",
    title: "The cluster can start without its own registry",
    problem: "In-cluster registry is a single point of failure",
    severity: .medium, urgency: .fragile,
    why: """
      If an in-cluster registry fails, pods that use it cannot start on nodes that have not cached \
      their images. A registry that pulls its own image from itself cannot start at all.
      """,
    fix: """
      Run two replicas with shared storage. With Docker Registry, give both the same \
      REGISTRY_HTTP_SECRET, or pushes fail. Pull the registry's own image from another registry. \
      Keep the images that the cluster needs to start in an external registry.
      """,
    needs: [.manifests],
    examples: """
      -- Deployment --
      spec.template.spec.containers:
      - {name: web, image: 'registry.infra.svc:5000/web:1.4'}
      # passes
      -- Deployment infra/registry --
      spec.replicas: 2
      spec.template.spec.containers:
      - {name: registry, image: docker.io/library/registry:3.0.0}
      -- Service infra/registry --
      spec.ports: [{port: 80}]
      # fails
      -- Deployment infra/↓registry --
      spec.replicas: 1
      spec.template.spec.containers:
      - {name: registry, image: docker.io/library/registry:3.0.0}
      -- Service infra/registry --
      spec.ports: [{port: 80}]
      """,
    further: """
      # fails
      -- Deployment infra/registry --
      spec.template.spec.containers:
      - {name: registry, image: ↓registry.infra.svc.cluster.local/registry:3.0}
      -- Service infra/registry --
      spec.ports: [{port: 80}]
      -- Deployment --
      spec.template.spec.containers:
      - {name: web, image: 'registry.infra.svc.cluster.local/web:1.4'}
      # not assessed: the Service of the registry is missing
      # not applicable: no image comes from a Service
      -- Deployment --
      """,
    judging: \.innerRegistries
  ) { registry, cluster in
    guard let backend = registry.backends.first else {
      return .notAssessed(missing: .other("the workload behind the registry \(registry.host)"))
    }
    for container in backend.template.containers
    where container.image?.registry == registry.host {
      return .fails("pulls its own image from itself", at: container.imageLocation)
    }
    if backend.isReplica { return .notAssessed(missing: .controllers) }
    guard let replicas = cluster.leastReplicas(of: backend), replicas < 2 else { return .passes }
    let users = registry.users == 1 ? "1 container pulls" : "\(registry.users) containers pull"
    return .fails("has one replica, but \(users) images from it", at: backend.location)
  }
}

/// A registry that runs in the cluster and serves images to its pods.
public struct InnerRegistry: Subject {
  public let host: String
  /// How many containers use an image from it.
  public let users: Int
  public let backends: [Workload]
  /// At the first image that names it.
  public let location: Location

  public var title: String { "the registry \(host)" }
}

extension Cluster {
  /// The registries whose address in image names is that of a Service.
  fileprivate var innerRegistries: [InnerRegistry] {
    var found: [String: (users: Int, location: Location)] = [:]
    for use in imageUses {
      guard let host = use.container.image?.registry, Self.serviceName(host) != nil else {
        continue
      }
      found[host, default: (0, use.container.imageLocation)].users += 1
    }
    return found.sorted { $0.key < $1.key }.map { host, use in
      let name = Self.serviceName(host)
      let service = services.first { $0.name == name?.name && $0.namespace == name?.namespace }
      return InnerRegistry(
        host: host, users: use.users, backends: service.map(workloads(of:)) ?? [],
        location: use.location)
    }
  }

  /// `registry` and `infra` of `registry.infra.svc.cluster.local:5000`.
  private static func serviceName(_ host: String) -> (name: String, namespace: String)? {
    let plain = host.pieces(":").first ?? ""
    let parts = plain.pieces(".")
    guard parts.count >= 3, parts[2] == "svc" else { return nil }
    return (String(parts[0]), String(parts[1]))
  }
}
