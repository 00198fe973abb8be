import Inventory
import Kubernetes
import Text

extension Network {
  static let noOpenServers = Rule(
    "network/no-open-servers",
    title: "Externally reachable servers accept commands only after a login",
    problem: "Anyone can control an exposed server",
    severity: .high, urgency: .unguarded,
    why: """
      Anyone who can connect to an Argo server in auth mode server can run containers with its \
      permissions, and attackers scan for such servers (GHSA-rc7p-gmvh-xfx2). Anyone can delete \
      data through the Prometheus admin API, or in an unauthenticated Elasticsearch. Without a \
      login, code-server exposes a shell, and Headlamp can expose its service account's permissions. \
      An image registry, Prefect, Qdrant, mongo-express and Redis Commander let anyone change their data.
      """,
    fix: """
      Enable authentication, such as --auth-mode=sso for the Argo server, or disable the admin \
      API. Until then, remove the server from Ingresses and routes.
      """,
    needs: [.manifests],
    examples: """
      -- Service --
      spec.ports: [{port: 2746}]
      -- Ingress --
      spec.defaultBackend.service: {name: web, port: {number: 2746}}
      # passes
      -- Deployment --
      spec.template.spec.containers:
      - {name: a, image: "quay.io/argoproj/argocli:v3.7.2", args: [server, --auth-mode=sso]}
      # fails
      -- Deployment --
      spec.template.spec.containers:
      - {name: a, image: "quay.io/argoproj/argocli:v3.7.2", args: [server, ↓--auth-mode=server]}
      # fails, mitigated: visitors can only add data
      -- Deployment --
      spec.template.spec.containers:
      - {name: a, image: "quay.io/prometheus/prometheus:v3.5.0", args: [↓--web.enable-remote-write-receiver]}
      # fails, mitigated: visitors can only restart the server
      -- Deployment --
      spec.template.spec.containers:
      - {name: a, image: "quay.io/prometheus/prometheus:v3.5.0", args: [↓--web.enable-lifecycle]}
      # fails, mitigated: a custom image may ask for a login
      -- Deployment --
      spec.template.spec.containers:
      - {name: a, image: ↓"shop/elasticsearch-s3:7.13.2", env: [{name: discovery.type, value: single-node}]}
      """,
    further: """
      # fails
      -- Deployment --
      spec.template.spec.containers: [{name: web, image: ↓"nats:2.11"}]
      -- Service --
      spec: {type: LoadBalancer, selector: {app: web}, ports: [{port: 4222}]}
      # fails: the default before version 3.0
      -- Deployment --
      spec.template.spec.containers:
      - {name: a, image: ↓"docker.io/argoproj/argocli:v2.12.5", args: [server]}
      # not applicable: the Service leads to a proxy that asks for a login
      -- Service --
      spec.ports: [{port: 443, targetPort: 8443}]
      -- Deployment --
      spec.template.spec.containers:
      - name: a
        image: quay.io/prometheus/prometheus:v3.5.0
        args: [--web.enable-admin-api]
        ports: [{containerPort: 9090}]
      - {name: proxy, image: "quay.io/openshift/origin-oauth-proxy:4.16", ports: [{containerPort: 8443}]}
      # not applicable: the Ingress asks for a login
      -- Ingress --
      metadata.annotations: {nginx.ingress.kubernetes.io/auth-url: "https://login.example.com/auth"}
      spec.defaultBackend.service: {name: web, port: {number: 2746}}
      -- Deployment --
      spec.template.spec.containers:
      - {name: a, image: "quay.io/argoproj/argocli:v3.7.2", args: [server, --auth-mode=server]}
      # fails: a shell starts it
      -- Deployment --
      spec.template.spec.containers:
      - name: a
        image: quay.io/prometheus/prometheus:v3.5.0
        command: [sh, -c, ↓"exec prometheus --web.enable-admin-api"]
      # fails
      -- Deployment --
      spec.template.spec.containers:
      - {name: a, image: "elasticsearch:8.19.4", env: [{name: xpack.security.enabled, value: ↓"false"}]}
      # fails
      -- Deployment --
      spec.template.spec.containers:
      - {name: a, image: "quay.io/prometheus/prometheus:v3.5.0", args: [↓--web.enable-admin-api]}
      # not applicable: nobody outside can reach it
      -- no Ingress --
      -- Deployment --
      spec.template.spec.containers:
      - {name: a, image: "quay.io/argoproj/argocli:v3.7.2", args: [server, --auth-mode=server]}
      # fails: security is off by default before Elasticsearch 8
      -- Deployment --
      spec.template.spec.containers: [{name: a, image: ↓"elasticsearch:7.17.28"}]
      # passes
      -- Deployment --
      spec.template.spec.containers: [{name: a, image: "elasticsearch:8.19.4"}]
      # fails, mitigated
      -- Deployment --
      spec.template.spec.containers: [{name: a, image: ↓"solr:9.9.0"}]
      # not assessed: the variable suggests a login
      -- Deployment --
      spec.template.spec.containers: [{name: a, image: "solr:9.9.0", env: [{name: SOLR_AUTH_TYPE, value: basic}]}]
      # not applicable: the Ingress only redirects
      -- Ingress --
      metadata.annotations: {nginx.ingress.kubernetes.io/permanent-redirect: "https://shop.example"}
      spec.defaultBackend.service: {name: web, port: {number: 2746}}
      -- Deployment --
      spec.template.spec.containers: [{name: a, image: "elasticsearch:7.17.28"}]
      # not applicable: the controller of F5 asks for a login
      -- Ingress --
      metadata.annotations: {nginx.org/basic-auth-secret: logins}
      spec.defaultBackend.service: {name: web, port: {number: 2746}}
      -- Deployment --
      spec.template.spec.containers:
      - {name: a, image: "quay.io/argoproj/argocli:v3.7.2", args: [server, --auth-mode=server]}
      # not applicable: a filter of the route asks for a certificate
      -- Deployment --
      spec.template.spec.containers: [{name: a, image: "prom/prometheus:v3.5.0", args: [--web.enable-admin-api]}]
      -- no Ingress --
      -- Service --
      spec.type: ClusterIP
      spec.ports: [{port: 80}]
      -- grant.yaml --
      apiVersion: gateway.networking.k8s.io/v1beta1
      kind: ReferenceGrant
      metadata: {name: gateway, namespace: shop}
      -- route.yaml --
      apiVersion: gateway.networking.k8s.io/v1
      kind: HTTPRoute
      metadata: {name: web, namespace: gateway}
      spec:
        rules:
        - backendRefs: [{name: web, namespace: shop, port: 80}]
          filters: [{type: ExtensionRef, extensionRef: {kind: SnippetsFilter, name: enforce-mtls}}]
      # fails: this one does not
      -- Deployment --
      spec.template.spec.containers: [{name: a, image: "prom/prometheus:v3.5.0", args: [↓--web.enable-admin-api]}]
      -- no Ingress --
      -- Service --
      spec.type: ClusterIP
      spec.ports: [{port: 80}]
      -- grant.yaml --
      apiVersion: gateway.networking.k8s.io/v1beta1
      kind: ReferenceGrant
      metadata: {name: gateway, namespace: shop}
      -- route.yaml --
      apiVersion: gateway.networking.k8s.io/v1
      kind: HTTPRoute
      metadata: {name: web, namespace: gateway}
      spec:
        rules:
        - backendRefs: [{name: web, namespace: shop, port: 80}]
          filters: [{type: ExtensionRef, extensionRef: {kind: SnippetsFilter, name: compress}}]
      # fails
      -- Deployment --
      spec.template.spec.containers:
      - {name: a, image: "ghcr.io/coder/code-server:4.104.0", args: [--auth, ↓none]}
      # fails
      -- Deployment --
      spec.template.spec.containers:
      - name: a
        image: ghcr.io/headlamp-k8s/headlamp:v0.43.0
        args: [-in-cluster, ↓-unsafe-use-service-account-token]
      # fails
      -- Deployment --
      spec.template.spec.containers: [{name: a, image: ↓"redis:8.2"}]
      -- Service --
      spec.type: NodePort
      spec.ports: [{port: 6379}]
      # passes
      -- Deployment --
      spec.template.spec.containers: [{name: a, image: "redis:8.2", args: [--requirepass, $(PASSWORD)]}]
      -- Service --
      spec.type: NodePort
      spec.ports: [{port: 6379}]
      # fails, mitigated
      -- Deployment --
      spec.template.spec.containers: [{name: a, image: ↓"redis:8.2"}]
      -- Service --
      spec.type: LoadBalancer
      spec.loadBalancerIP: 192.168.0.170
      spec.ports: [{port: 6379}]
      # not assessed: the file may set a password
      -- Deployment --
      spec.template.spec.containers: [{name: a, image: "redis:8.2", args: [/etc/redis/redis.conf]}]
      -- Service --
      spec.type: NodePort
      spec.ports: [{port: 6379}]
      # fails
      -- Service --
      spec.ports: [{port: 2746, targetPort: 5000}]
      -- Deployment --
      spec.template.spec.containers:
      - {name: a, image: ↓"registry:3.0.0"}
      # not assessed: this is the port for debugging
      -- Service --
      spec.ports: [{port: 2746, targetPort: 5001}]
      -- Deployment --
      spec.template.spec.containers:
      - {name: a, image: "registry:3.0.0"}
      # not assessed
      -- Service --
      spec.ports: [{port: 2746, targetPort: 5000}]
      -- Deployment --
      spec.template.spec.containers:
      - {name: a, image: "registry:3.0.0", env: [{name: REGISTRY_AUTH, value: htpasswd}]}
      # not assessed: the file may require a login
      -- Service --
      spec.ports: [{port: 2746, targetPort: 5000}]
      -- Deployment --
      spec.template.spec.containers:
      - {name: a, image: "registry:3.0.0", volumeMounts: [{name: a, mountPath: /etc/distribution}]}
      # fails
      -- Service --
      spec.ports: [{port: 2746, targetPort: 6333}]
      -- Deployment --
      spec.template.spec.containers: [{name: a, image: ↓"qdrant/qdrant:v1.15.0"}]
      # fails
      -- Service --
      spec.ports: [{port: 2746, targetPort: 4200}]
      -- Deployment --
      spec.template.spec.containers: [{name: a, image: ↓"prefecthq/prefect:3.4.0-python3.12"}]
      # not applicable: another program of that name
      -- Service --
      spec.ports: [{port: 2746, targetPort: 5000}]
      -- Deployment --
      spec.template.spec.containers:
      - {name: a, image: "ghcr.io/shop/registry:1.0"}
      # fails: this variable is about the database
      -- Service --
      spec.ports: [{port: 2746, targetPort: 8081}]
      -- Deployment --
      spec.template.spec.containers:
      - {name: a, image: ↓"mongo-express:1.0.2", env: [{name: ME_CONFIG_MONGODB_AUTH_DATABASE, value: a}]}
      # fails
      -- Service --
      spec.ports: [{port: 2746, targetPort: 8081}]
      -- Deployment --
      spec.template.spec.containers:
      - {name: a, image: ↓"ghcr.io/joeferner/redis-commander:0.9.0"}
      """,
    judging: openedServers
  ) { exposed, cluster in
    guard let server = ExposedServer(exposed, in: cluster) else { return .notApplicable }
    switch server.known.access(server) {
    case .closed: return .passes
    case .unknown: return mayHaveLogin
    case .open(let message, let location, let mitigation):
      return .fails(
        "\(exposed.exposure) and \(message)", at: location,
        related: [Related("the \(exposed.entry.kind) that exposes it", at: exposed.entry.location)],
        fix: server.known.fix
      ).mitigated(by: exposed.mitigation).mitigated(by: mitigation)
    }
  }

  @Sendable
  private static func openedServers(_ cluster: Cluster) -> [ExposedWorkload] {
    var seen: Set<Location> = []
    return cluster.exposures.filter { exposed in
      guard let name = ExposedServer(exposed, in: cluster)?.known.images.first else { return false }
      let isDirect = exposed.entry.kind == "Service"
      // network/narrow-load-balancers reports the public load balancers of databases.
      if name == "redis" || name == "elasticsearch", isDirect,
        exposed.service.type == "LoadBalancer", !exposed.isInternal
      {
        return false
      }
      // Routes for HTTP do not lead to these.
      if name == "redis" || name == "library/nats", !isDirect { return false }
      return seen.insert(exposed.location).inserted
    }
  }
}
