import Inventory
import Kubernetes
import Text
import YAML

extension Network {
  static let listeningAddresses = Rule(
    "network/listening-addresses",
    title: "Containers listen on their pod's address",
    problem: "Container listens only on localhost",
    severity: .high, urgency: .broken,
    why: """
      Services and probes connect to the pod's IP address. An application that listens on \
      localhost refuses these connections, although kubectl port-forward works.
      """,
    fix: """
      Confirm that other pods should be able to reach the application, then listen on 0.0.0.0 \
      ([::] for IPv6). If it should stay private, remove the port from the Service and use an exec \
      probe.
      """,
    needs: [.manifests],
    examples: """
      -- Service --
      spec.ports: [{port: 80, targetPort: 8080}]
      # passes
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        args: ["--listen=0.0.0.0:8080", "--metrics-bind-address=127.0.0.1:9090"]
      # fails
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        args: [--bind, ↓"127.0.0.1:8080"]
      """,
    further: """
      # fails
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        args: [↓--host=localhost, --port=8080]
      # fails
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        env: [{name: LISTEN_ADDR, value: ↓"localhost:8080"}]
      # passes: the flag overrides the variable
      -- ConfigMap defaults --
      data: {LISTEN_ADDR: "localhost:8080"}
      -- Deployment --
      spec.template.spec.containers:
      - {name: web, args: ["--listen-addr=:8080"], envFrom: [{configMapRef: {name: defaults}}]}
      # fails, mitigated
      -- Deployment --
      spec.template.spec.containers: [{name: web, command: [↓uvicorn, "main:app", --port, "8080"]}]
      -- Service --
      spec.ports: [{port: 8080}]
      # passes
      -- Deployment --
      spec.template.spec.containers: [{name: web, command: [uvicorn, "main:app", --host, 0.0.0.0]}]
      -- Service --
      spec.ports: [{port: 8000}]
      # passes
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        command: [uvicorn, "main:app"]
        env: [{name: UVICORN_HOST, valueFrom: {fieldRef: {fieldPath: status.podIP}}}]
      -- Service --
      spec.ports: [{port: 8000}]
      # fails
      -- Deployment --
      spec.template.spec.containers:
      - {name: web, image: acme/web}
      - name: login
        image: quay.io/oauth2-proxy/oauth2-proxy:v7.12.0
        args: [↓"--http-address=127.0.0.1:4180"]
        ports: [{containerPort: 4180}]
      -- Service --
      spec.ports: [{port: 80, targetPort: 4180}]
      """,
    judging: \.runningContainers
  ) { subject, cluster in
    let (container, workload) = (subject.container, subject.workload)
    // A proxy beside it may listen on the same port of the other address.
    let isAlone = workload.template.running.count == 1
    guard isAlone || isOnlyLoginProxy(subject), !workload.template.hostNetwork,
      // The proxy that Consul injects forwards to 127.0.0.1 (consul-k8s, `LocalServiceAddress`).
      workload.template.annotations["consul.hashicorp.com/connect-inject"] != "true"
        || cluster.outsideSource(of: workload)?.kind == "Service",
      !cluster.placement.objects("Sidecar", beside: workload.object).contains(where: {
        $0.spec["ingress"] != nil
      })
    else {
      return .notApplicable
    }
    let settings = cluster.settings(of: container, in: workload)
    var faults = Faults()
    for setting in settings
    where setting.value.holds("127.0.0.1") || setting.value.holds("localhost")
      || setting.value.holds("::1")
    {
      let name = setting.name.lowercased()
      let isMain = [
        "host", "bind", "listen", "bind-address", "bind_address", "server.address",
        "server_address",
      ].contains(name)
      guard
        isMain || name == "b" && container.plainCommand.first == "gunicorn"
          || name.holds("listen") || name.holds("bind") || name == "aspnetcore_urls"
          || name == "http-address"
          || name == "oauth2_proxy_http_address"
            && !settings.contains(where: { $0.name == "http-address" }),
        setting.value.pieces(atAnyOf: ",; ").count == 1,
        let address = Endpoint(String(setting.value)), address.isLoopback,
        settings.count(where: { $0.name == setting.name }) == 1
      else { continue }
      let apart = settings.first {
        isMain && ["port", "server.port", "server_port"].contains($0.name.lowercased())
      }
      // A variable HOST is often the name in links.
      guard setting.name != "HOST",
        let port = address.port.flatMap({ Int($0) }) ?? apart.flatMap({ Int($0.value) })
      else { continue }
      let service = cluster.services(of: workload).first { service in
        service.ports.contains { cluster.traffic.target(of: $0, in: workload).number == port }
      }
      guard let service else { continue }
      let host: String = address.host.holds(":") ? "[\(address.host)]" : address.host
      // Kafka refuses to advertise 0.0.0.0.
      let isAdvertised = name.holds("advertise")
      faults.add(
        Verdict.fails(
          isAdvertised
            ? "tells the clients of Service \(service.name) to connect to \(host):\(port)"
            : "listens on \(host):\(port), where Service \(service.name) cannot reach it",
          at: setting.node.location, related: [Related("the Service", at: service.location)],
          fix: isAdvertised
            ? "Advertise a name under which clients reach this one pod, such as that of its own Service."
            : nil), as: "port \(port)",
        cause: String(port))
    }
    if let found = faults.verdict ?? defaultAddress(of: subject, settings, cluster) { return found }
    // `$(NAME)` and `${POD_IP}` usually stand for the address of the pod.
    for setting in settings where setting.value.hasPrefix("${") && !setting.value.holds("_IP") {
      let name = setting.name.lowercased()
      if name.hasPrefix("listen") || name.hasPrefix("bind"), name.holds("addr"),
        !cluster.services(of: workload).isEmpty
      {
        return .notAssessed(missing: .finalValues)
      }
    }
    return .passes
  }

  /// Whether it is an OAuth2 Proxy, and no other container declares its port.
  private static func isOnlyLoginProxy(_ subject: WorkloadContainer) -> Bool {
    subject.container.image?.baseName == "oauth2-proxy"
      && subject.container.ports.contains { port in
        let number = port["containerPort"]?.text ?? ""
        return subject.workload.template.running.count { $0.declares(number) } == 1
      }
  }

  /// Without `--host`, Uvicorn listens on 127.0.0.1 (uvicorn.org/settings).
  private static func defaultAddress(
    of subject: WorkloadContainer, _ settings: [Container.Setting], _ cluster: Cluster
  ) -> Verdict? {
    guard subject.container.node["command"].given != nil,
      let program = subject.container.plainWords.first, program.text.lastPiece("/") == "uvicorn",
      !settings.contains(where: { ["host", "UVICORN_HOST", "uds", "fd"].contains($0.name) }),
      !subject.container.plainCommand.contains(where: {
        $0.hasPrefix("$") || $0.hasPrefix("--host")
      }),
      !subject.container.environment.contains(where: { $0["name"]?.text == "UVICORN_HOST" }),
      let service = cluster.services(of: subject.workload).first
    else { return nil }
    return Verdict.fails(
      "runs uvicorn without --host, so it listens on 127.0.0.1, where Service \(service.name) cannot reach it",
      at: program.node.location, related: [Related("the Service", at: service.location)]
    ).mitigated(by: "the image may set UVICORN_HOST")
  }
}
