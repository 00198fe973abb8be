import Flags
public import Inventory
public import Kubernetes
import Text
public import YAML

extension Node {
  /// The words of an exec hook, after any `sh -c`.
  public var wordsOfHook: ArraySlice<Substring> {
    let texts = self["exec"]["command"].items.compactMap(\.text)
    return texts.flatMap { $0.pieces(atAnyOf: " ;\n") }.drop { $0 == "-c" || $0.hasSuffix("sh") }
  }

  /// Whether the hook leaves the ports open. nginx closes its ports as soon as it is told to quit.
  fileprivate var keepsListening: Bool {
    let words = wordsOfHook.map { $0.lastPiece("/") }
    return self["sleep"]["seconds"]?.int != 0 && words != ["sleep", "0"]
      && !words.starts(with: ["nginx", "-s", "quit"])
      && !words.starts(with: ["nginx", "-s", "stop"])
  }
}

extension Cluster {
  /// The hook that fixes advise. The feature gate PodLifecycleSleepAction is on by default since 1.30.
  public var advisedPause: String {
    let action = "lifecycle.preStop.sleep with seconds: 10"
    guard let minor = version?.minor else {
      return action + " (an exec hook before Kubernetes 1.30)"
    }
    return minor < 30 ? "a lifecycle.preStop.exec hook that runs sleep 10" : action
  }

  /// What a fix that adds a second pod has to add, so that workloads/pre-stop-pause passes afterwards.
  public func pauseForSecondPod(of workload: Workload) -> String? {
    if workload.pauses || outsideSource(of: workload) == nil { return nil }
    // The API server rejects a sleep that is longer than the grace period.
    let isShort = workload.template.spec["terminationGracePeriodSeconds"]?.int ?? 30 < 20
    return
      "Also add \(advisedPause)"
      + (isShort ? ", and set terminationGracePeriodSeconds to at least 30." : ".")
  }

  /// The Ingress, route or Service that brings the workload requests from outside the cluster.
  public func outsideSource(of workload: Workload) -> Object? {
    let routes = traffic.routesByService
    for service in services(of: workload) {
      // A load balancer of Google Cloud sends to the pods of such a Service directly.
      if service.type == "LoadBalancer"
        || service.object.annotations["cloud.google.com/neg"]?.holds("exposed_ports") == true
      {
        return service.object
      }
      if let route = routes[ObjectIdentifier(service.object)]?.last { return route }
      // The AWS Load Balancer Controller registers the pods at a load balancer that exists already.
      let binding = placement.objects("TargetGroupBinding", beside: service.object).first {
        $0.spec["serviceRef"]["name"]?.text == service.name
      }
      if let binding { return binding }
    }
    return nil
  }
}

extension Workload {
  /// Whether its pods go on serving for a while after they are told to stop.
  public var pauses: Bool {
    let main = mainContainer
    return template.running.contains { container in
      // The hook of a helper without ports does not delay the SIGTERM of the server.
      let mayServe = !container.ports.isEmpty || main?.ports.isEmpty != false
      return mayServe && container.node["lifecycle"]["preStop"].given.map(\.keepsListening) == true
        || (container.arguments + container.environment.compactMap { $0["name"] }).contains {
          ($0.text ?? "").delays
        }
    }
  }
}

extension String {
  /// Whether an option or variable sets how long a program serves after SIGTERM.
  fileprivate var delays: Bool {
    let name = lowercased().pieces(atAnyOf: "-_").joined()
    if ["=0", "=0s", "=false", "days", "hours"].contains(where: name.hasSuffix) { return false }
    // A log drain is where logs are sent.
    if name.holds("drain"), !name.holds("log"), !name.holds("url") { return true }
    return [
      "shutdowndelay", "delayshutdown", "preshutdown", "lameduck", "graceperiod",
      "requestacceptgracetimeout",
    ]
    .contains { name.contains($0) }
  }
}
