public import Kubernetes
import Text
public import YAML

extension TrafficFacts {
  /// Long-running containers to which a Service sends, or may send, requests.
  ///
  /// A port that no container declares goes to the only container there is; with several
  /// it is not known. Ports that are only for metrics receive no requests.
  public var servedContainers: [WorkloadContainer] {
    cluster.cache.servedContainers.value(findServedContainers)
  }

  private static func onlyHasMetrics(_ container: Container) -> Bool {
    ["exporter", "pushgateway"].contains(
      where: (container.image?.baseName ?? container.name).hasSuffix)
  }

  private func findServedContainers() -> [WorkloadContainer] {
    cluster.longRunningWorkloads.filter {
      !$0.isExporter && !$0.runs(["prometheus-operator"]) && !cluster.isParked($0)
        && !onlyChangesWorkloads($0)
    }.flatMap { workload -> [WorkloadContainer] in
      let services = nearServices(of: workload).filter {
        $0.object.spec["publishNotReadyAddresses"]?.bool != true
      }
      let ports =
        services.flatMap { requestPorts(of: $0, to: workload) } + Self.portsOfCanary(workload)
      let targets = ports.compactMap(Self.requestTarget)
      if targets.isEmpty { return [] }
      // Except in a gateway, a pod declares the proxy of a mesh only to change what the injector adds.
      let own = workload.template.running.filter { container in
        container.name != "istio-proxy" || targets.contains { container.declares($0) }
      }
      let running = own.isEmpty ? workload.template.running : own
      // Without any port and probe, one container stands for the pod: a web server, or the first.
      let isSilent = running.allSatisfy { $0.ports.isEmpty && $0.readinessProbe == nil }
      if running.count > 1, isSilent, let first = running.first {
        let server = running.first { ["nginx", "httpd", "apache", "caddy"].contains($0.name) }
        return [WorkloadContainer(container: server ?? first, workload: workload)]
      }
      // So does the first, if only exporters declare ports, and the Service leads to none of these.
      if let first = running.first, running.count > 1, first.ports.isEmpty, !first.rests,
        first.role == .main,
        running.dropFirst().allSatisfy({ !$0.ports.isEmpty && Self.onlyHasMetrics($0) }),
        running.allSatisfy({ $0.readinessProbe == nil }),
        targets.allSatisfy({ target in
          Int(target) != nil && !running.contains { $0.declares(target) }
        })
      {
        return [WorkloadContainer(container: first, workload: workload)]
      }
      return running.filter { container in
        !container.rests
          && targets.contains { target in
            container.declares(target)
              || (running.count == 1 && Int(target) != nil)
          }
      }.map { WorkloadContainer(container: $0, workload: workload) }
    }
  }

  /// Whether a Service sends requests to the workload, other than for metrics and health checks.
  public func isServed(_ workload: Workload) -> Bool {
    if !Self.portsOfCanary(workload).isEmpty { return true }
    // The only port of ExternalDNS is for metrics, although its chart calls it http.
    return !workload.isExporter && !workload.runs(["external-dns"])
      && !onlyChangesWorkloads(workload)
      && nearServices(of: workload).contains { service in
        service.ports.isEmpty
          ? !isOnlyForNames(service, of: workload)
          : !requestPorts(of: service, to: workload).isEmpty
      }
  }

  /// Whether the Service is named after the workload, and is for more than its metrics.
  public func isForRequests(_ service: Service, to workload: Workload) -> Bool {
    service.name.hasPrefix(workload.name) && !workload.isExporter
      && !requestPorts(of: service, to: workload).isEmpty
  }

  /// The port for requests of the Service that Flagger creates.
  private static func portsOfCanary(_ workload: Workload) -> [Node] {
    guard let port = workload.canary?.spec["service"], !isForUpkeep(port),
      port["portName"]?.text?.holds("metrics") != true
    else { return [] }
    return [port]
  }

  /// Whether it changes Deployments and tells neither ports nor probes, as a program that deploys
  /// others does. Some have a Service that nobody uses.
  private func onlyChangesWorkloads(_ workload: Workload) -> Bool {
    let listens = workload.template.running.contains {
      !$0.ports.isEmpty || $0.readinessProbe != nil || $0.livenessProbe != nil
    }
    if listens { return false }
    return cluster.access.rights(of: workload).changesDeployments
  }

  /// Whether the Service only gives the pods of a StatefulSet their names. The members of a database
  /// find each other by it, and so do its clients.
  private func isOnlyForNames(_ service: Service, of workload: Workload) -> Bool {
    service.isHeadless && workload.object.spec["serviceName"]?.text == service.name
      && !workload.template.running.contains { $0.servesDatabase || $0.image?.isDatabase == true }
  }

  /// The ports by which requests of users come, not those of Prometheus and of health checks.
  public func requestPorts(of service: Service, to workload: Workload) -> [Node] {
    if Self.isForMetrics(service) { return [] }
    let ports = service.ports.filter {
      let target = target(of: $0, in: workload)
      // A pod without the named port gets no traffic; other rules report it if no pod has it.
      if target.number == nil, !workload.isReplica,
        workload.template.running.allSatisfy(\.ports.isEmpty),
        hasPod(with: $0, behind: service)
      {
        return false
      }
      return !Self.isForUpkeep($0) && target.name != "metrics"
        && !Self.isMetricsPort(target, of: workload)
    }
    // Where an Ingress leads to the Service, its only port is for users, also if it is called `metrics`.
    if isRouted(service) { return ports.isEmpty ? service.ports : ports }
    let scraped = ports.map {
      isForPrometheus($0, of: service) || Self.isAnnotated($0, of: workload)
    }
    // An application may have its metrics on the port for its users, a controller has no users.
    // With Dapr, requests come through the sidecar.
    let isAgent =
      (workload.isDaemon
        || workload.template.annotations["dapr.io/enabled"] == "true"
          && workload.template.annotations["dapr.io/app-port"]
            != ports.first["targetPort"].given?.text)
      && service.type == "ClusterIP" && ports.count == 1
    guard scraped.contains(true), isAgent || cluster.isController(workload) else { return ports }
    return zip(ports, scraped).filter { !$0.1 }.map(\.0)
  }

  private func hasPod(with port: Node, behind service: Service) -> Bool {
    cluster.workloads(of: service).prefix(20).contains { target(of: port, in: $0).number != nil }
  }

  /// Whether an annotation of the Service or a ServiceMonitor sends Prometheus to the port.
  private func isForPrometheus(_ port: Node, of service: Service) -> Bool {
    let annotations = service.object.annotations
    if annotations["prometheus.io/scrape"] != "false",
      let scraped = annotations["prometheus.io/port"],
      port["port"]?.text == scraped || port["targetPort"].given?.text == scraped
    {
      return true
    }
    return isScraped(port, of: service)
  }

  /// Whether the pods themselves send Prometheus to the port.
  private static func isAnnotated(_ port: Node, of workload: Workload) -> Bool {
    let annotations = workload.spec["template"]["metadata"]["annotations"]
    guard annotations["prometheus.io/scrape"]?.text == "true",
      let scraped = annotations["prometheus.io/port"]?.text
    else { return false }
    return port.targetPort?.text == scraped
  }

  /// Whether a variable such as `METRICS_PORT` has the number, and no other variable has.
  private static func isMetricsPort(_ target: TargetPort, of workload: Workload) -> Bool {
    guard let number = target.number.map(String.init) else { return false }
    let names = workload.template.running.flatMap(\.environment).filter {
      $0["value"]?.text == number
    }
    return !names.isEmpty
      && names.allSatisfy { $0["name"]?.text?.hasSuffix("METRICS_PORT") == true }
  }

  /// Whether the name says so, as `controller-manager-metrics-service` of kubebuilder does.
  public static func isForMetrics(_ service: Service) -> Bool {
    ["-metrics", "-metrics-service", "-metrics-svc"].contains(where: service.name.hasSuffix)
  }

  /// The Services that are certainly for the workload.
  ///
  /// Two objects without a namespace can be of different applications in one repository. They belong
  /// together if one folder contains the other, or if a folder of Services is beside it.
  private func nearServices(of workload: Workload) -> [Service] {
    cluster.services(of: workload).filter { service in
      if cluster.isWhole || workload.namespace != nil || service.namespace != nil { return true }
      let (one, other) = (service.object.folder, workload.object.folder)
      if one == other || one.isEmpty || other.isEmpty { return true }
      if one.hasPrefix(other + "/") || other.hasPrefix(one + "/") { return true }
      return cluster.index.workloadsByFolder[one] == nil && one.folder == other.folder
    }
  }

  /// Whether the port is for operating the workload, such as metrics, and not for its users.
  private static func isForUpkeep(_ port: Node) -> Bool {
    [port["name"]?.text, port["targetPort"].given?.text, port["port"]?.text].contains { text in
      guard let text else { return false }
      if ["promo", "prompt", "biometric"].contains(where: text.hasPrefix) { return false }
      return text.holds("metrics") || text.holds("exporter") || text.hasPrefix("prom")
        || text.hasSuffix("-prom") || text.hasSuffix("servicemonitor")
        || text.hasSuffix("profiling") || text == "debug" || text == "probes" || text == "healthz"
        || text == "pprof" || text.hasSuffix("placeholder") || text == "dummy"
        // The Prometheus exporter of OpenTelemetry, and the port in Prometheus' guide for Go.
        || ["9464", "2112"].contains(text) && port["port"]?.text == text
    }
  }

  /// The target port of a Service's port that requests come in by, as text.
  private static func requestTarget(_ port: Node) -> String? {
    // A datagram is no connection that a probe could try.
    if port["protocol"]?.text == "UDP" { return nil }
    return port.targetPort?.text
  }
}
