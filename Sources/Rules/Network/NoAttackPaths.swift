import Inventory
import Kubernetes
import Text
import YAML

extension Network {
  static let noAttackPaths = Rule(
    "network/no-attack-paths",
    title: "Exposed pods cannot take over their node or the cluster",
    problem: "Exposed pod can take over the node or cluster",
    severity: .high,
    why: """
      One vulnerability in the application is enough to take over the node or the cluster. \
      Attackers first target pods that accept external requests. If a privileged container must \
      share the pod, use dedicated, tainted nodes, and waive the finding.
      """,
    fix: """
      Remove the privilege or permission if the application works without it. If external access \
      is not needed, change the Service to ClusterIP, drop nodePort and externalTrafficPolicy, and \
      remove the Service from Ingresses and routes. If an admin tool must be both privileged and \
      exposed, add a login or an allowlist that still admits its clients, and waive the finding. \
      Otherwise, move the privilege or token to an unexposed workload.
      """,
    aliases: ["C-0256", "C-0266"],
    needs: [.manifests],
    traits: [.needsExample],
    examples: """
      # fails
      -- Deployment ↓web --
      spec.template.spec.containers:
      - name: web
        securityContext: {privileged: true}
      -- Service --
      spec.type: LoadBalancer
      spec.ports: [{port: 80}]
      # passes
      -- Deployment --
      -- Service --
      spec.type: LoadBalancer
      spec.ports: [{port: 80}]
      # fails, mitigated: only an internal gateway leads to it
      -- Service --
      spec.ports: [{port: 80}]
      -- Deployment ↓web --
      spec.template.spec.containers: [{name: web, securityContext: {privileged: true}}]
      -- HTTPRoute --
      spec: {parentRefs: [{name: internal}], rules: [{backendRefs: [{name: web, port: 80}]}]}
      # fails, mitigated: its load balancer has a private address
      -- Deployment ↓web --
      spec.template.spec.containers: [{name: web, securityContext: {privileged: true}}]
      -- Service --
      spec.type: LoadBalancer
      spec.loadBalancerIP: 10.0.9.10
      spec.ports: [{port: 80}]
      """,
    further: """
      # passes: the Service selects the agent too, which lacks its port
      -- Deployment --
      spec.template.spec.containers: [{name: web, ports: [{name: http, containerPort: 80}]}]
      -- Deployment agent --
      spec.template.metadata.labels: {app: web}
      spec.template.spec.containers:
      - {name: a, securityContext: {privileged: true}, ports: [{name: hook, containerPort: 9443}]}
      -- Service --
      spec.type: NodePort
      spec.ports: [{port: 80, targetPort: http}]
      # fails: a pod in kube-system can run as any of its service accounts
      -- Deployment ↓web --
      spec.template.spec.serviceAccountName: watcher
      -- Service --
      spec.type: LoadBalancer
      spec.ports: [{port: 80}]
      -- ServiceAccount watcher --
      -- ClusterRole --
      rules: [{apiGroups: [batch], resources: [jobs], verbs: [create]}]
      -- ClusterRoleBinding --
      # not applicable: not exposed
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        securityContext: {privileged: true}
      -- Service --
      spec.ports: [{port: 80}]
      # fails
      -- Deployment ↓web --
      spec.template.spec.containers:
      - name: web
        securityContext: {privileged: true}
      -- Service --
      spec.ports: [{port: 80}]
      -- Ingress --
      spec.defaultBackend.service: {name: web, port: {number: 80}}
      # fails: OpenShift exposes it
      -- Deployment ↓web --
      spec.template.spec.containers:
      - name: web
        securityContext: {privileged: true}
      -- Service --
      spec.ports: [{port: 80}]
      -- route.yaml --
      apiVersion: route.openshift.io/v1
      kind: Route
      metadata: {name: web, namespace: shop}
      spec: {to: {kind: Service, name: web}}
      # fails: Contour exposes it
      -- Deployment ↓web --
      spec.template.spec.containers:
      - name: web
        securityContext: {privileged: true}
      -- Service --
      spec.ports: [{port: 80}]
      -- proxy.yaml --
      apiVersion: projectcontour.io/v1
      kind: HTTPProxy
      metadata: {name: web, namespace: shop}
      spec: {routes: [{services: [{name: web, port: 80}]}]}
      # not applicable: only known addresses get in
      -- Deployment --
      spec.template.spec.containers: [{name: web, securityContext: {privileged: true}}]
      -- Service --
      spec.ports: [{port: 80}]
      -- Ingress --
      metadata.annotations: {nginx.ingress.kubernetes.io/whitelist-source-range: "10.8.0.0/16"}
      spec.defaultBackend.service: {name: web, port: {number: 80}}
      # fails: the list has all addresses
      -- Deployment ↓web --
      spec.template.spec.containers: [{name: web, securityContext: {privileged: true}}]
      -- Service --
      spec.ports: [{port: 80}]
      -- Ingress --
      metadata.annotations: {nginx.ingress.kubernetes.io/whitelist-source-range: "10.8.0.0/16, 0.0.0.0/0"}
      spec.defaultBackend.service: {name: web, port: {number: 80}}
      # fails: the node port goes around the list
      -- Deployment ↓web --
      spec.template.spec.containers: [{name: web, securityContext: {privileged: true}}]
      -- Service --
      spec.ports: [{port: 80}]
      spec.type: NodePort
      -- Ingress --
      metadata.annotations: {nginx.ingress.kubernetes.io/whitelist-source-range: "10.8.0.0/16"}
      spec.defaultBackend.service: {name: web, port: {number: 80}}
      # not applicable: no pod runs
      -- Deployment --
      spec.replicas: 0
      spec.template.spec.containers: [{name: web, securityContext: {privileged: true}}]
      -- Service --
      spec.type: LoadBalancer
      spec.ports: [{port: 80}]
      # not applicable: every route of Traefik asks for a login
      -- Deployment --
      spec.template.spec.containers: [{name: web, securityContext: {privileged: true}}]
      -- Service --
      spec.ports: [{port: 80}]
      -- route.yaml --
      apiVersion: traefik.io/v1alpha1
      kind: IngressRoute
      metadata: {name: web, namespace: shop}
      spec: {routes: [{middlewares: [{name: forward-auth}], services: [{name: web, port: 80}]}]}
      # fails: an Ingress leads to it too
      -- Deployment ↓web --
      spec.template.spec.containers: [{name: web, securityContext: {privileged: true}}]
      -- Service --
      spec.type: LoadBalancer
      spec.loadBalancerIP: 10.0.9.10
      spec.ports: [{port: 80}]
      -- Ingress --
      spec.defaultBackend.service: {name: web, port: {number: 80}}
      # fails: a route in the namespace of its Gateway leads to it
      -- Deployment ↓web --
      spec.template.spec.containers: [{name: a, securityContext: {privileged: true}}]
      -- Service --
      spec.ports: [{port: 80}]
      -- grant.yaml --
      apiVersion: gateway.networking.k8s.io/v1beta1
      kind: ReferenceGrant
      metadata: {name: gateway, namespace: shop}
      -- route.yaml --
      apiVersion: gateway.networking.k8s.io/v1
      kind: HTTPRoute
      metadata: {name: web, namespace: gateway}
      spec: {rules: [{backendRefs: [{name: web, namespace: shop, port: 80}]}]}
      # fails: Istio recommends the full name of the Service
      -- Deployment ↓web --
      spec.template.spec.containers: [{name: web, securityContext: {privileged: true}}]
      -- Service --
      spec.ports: [{port: 80}]
      -- route.yaml --
      apiVersion: networking.istio.io/v1
      kind: VirtualService
      metadata: {name: web, namespace: edge}
      spec: {gateways: [public], http: [{route: [{destination: {host: web.shop.svc.cluster.local}}]}]}
      # fails: the directory contains the socket of the runtime
      -- Deployment ↓web --
      spec.template.spec:
        volumes: [{name: host, hostPath: {path: /run/containerd/}}]
        containers: [{name: web, volumeMounts: [{name: host, mountPath: /host}]}]
      -- Service --
      spec.type: LoadBalancer
      spec.ports: [{port: 80}]
      """,
    judging: \.exposedWorkloads
  ) { exposed, cluster in
    attackPath(to: exposed, in: cluster).listing(escapes(of: exposed.workload, in: cluster))
      .mitigated(by: exposed.mitigation)
  }

  private static func attackPath(to exposed: ExposedWorkload, in cluster: Cluster) -> Verdict {
    let workload = exposed.workload
    // It asks for a login, and the nodes need this way to it.
    if workload.runs(["kube-apiserver"]),
      !workload.template.containers.contains(where: \.isPrivileged)
    {
      return .notApplicable
    }
    if cluster.isParked(workload) { return .notApplicable }
    let entry = [Related("the \(exposed.entry.kind) that exposes it", at: exposed.entry.location)]
    let privileged = workload.template.running.filter { $0.isPrivileged }
    func failure(of container: Container) -> Verdict {
      .fails(
        "\(exposed.exposure) and runs the privileged \(container.phrase)",
        related: entry,
        fix: container.propagatesMounts
          ? fixForPropagation
          : fixForPath(remedy(removing: "privileged: true"), to: workload, in: cluster)
      ).covering(privileged.parts)
    }
    if let container = privileged.first(where: { !isOutOfReach($0, in: workload.template) }) {
      return failure(of: container)
    }
    let paths: [String] = workload.template.volumes.compactMap { volume -> String? in
      guard let host = HostVolume(volume), host.opensNode, workload.template.mounts(volume) else {
        return nil
      }
      return host.node.text
    }
    if !paths.isEmpty {
      let volumes: String = paths.count == 1 ? "the hostPath volume" : "each of these volumes"
      return .fails(
        "\(exposed.exposure) and mounts \(paths.joined(separator: ", ")) from its node",
        related: entry,
        fix: workload.runs(["spegel"])
          ? fixForSpegel
          : fixForPath(remedy(removing: volumes), to: workload, in: cluster))
    }
    let idle = privileged.first.map {
      failure(of: $0).mitigated(by: "the privileged container only sleeps")
    }
    if cluster.access.mountsToken(workload) == true,
      let held = cluster.access.takeover(by: workload) ?? cluster.access.podCreation(by: workload)
    {
      if held.power == .impersonation, workload.isAuthenticatingProxy {
        return idle ?? .notApplicable
      }
      let words = held.grant?.words ?? held.power.words
      // A login at an Ingress does not guard the port on the nodes.
      let isNodePort = exposed.entry.spec["type"]?.text == "NodePort"
      return .fails(
        "\(exposed.exposure), and its service account is granted \(Power.reaching(words))",
        related: entry + [Related("the binding", at: held.binding.object.location)],
        fix: fixForToken(of: workload, held.power, isNodePort: isNodePort)
          ?? cluster.fixOfBorrowedAccount(workload)
          ?? fixForPath(remedyForToken, to: workload, in: cluster)
      ).mitigated(
        by: workload.runs(["notification-controller"]) && exposed.service.name == "webhook-receiver"
          ? "the Flux receiver accepts webhooks only at a secret URL" : nil)
    }
    return idle ?? .passes
  }

  /// Whether a container handles no requests, and the others cannot get at its processes.
  private static func isOutOfReach(_ container: Container, in pod: PodTemplate) -> Bool {
    // Without a command, the entrypoint of the image runs first.
    container.onlyWaits && pod.running.count > 1 && container.ports.isEmpty
      && container.node["command"].given != nil && container.node["lifecycle"]["postStart"] == nil
      && ["shareProcessNamespace", "hostPID"].allSatisfy { pod.spec[$0]?.bool != true }
  }

  /// Every way from the pod to its node or the cluster.
  private static func escapes(of workload: Workload, in cluster: Cluster) -> [String] {
    let pod = workload.template
    var all: [String] = []
    for container in pod.running where container.isPrivileged { all.append("privileged") }
    all = all.asDetails
    for volume in pod.volumes where HostVolume(volume)?.opensNode == true && pod.mounts(volume) {
      if let path = volume["hostPath"]["path"] { all.append(path.detailOfHostPath) }
    }
    guard cluster.access.mountsToken(workload) == true,
      let held = cluster.access.takeover(by: workload) ?? cluster.access.podCreation(by: workload)
    else { return all }
    all.append("token " + held.power.rawValue)
    for binding in cluster.access.bindings(reaching: workload) where binding.isClusterWide {
      for power in cluster.access.powers(of: binding).keys where power.takesOver {
        all.append(power == .everything ? "token *" : "token " + power.rawValue)
      }
    }
    return all
  }
}
