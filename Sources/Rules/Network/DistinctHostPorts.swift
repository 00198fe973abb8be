import Inventory
import Kubernetes
import Text
import YAML

extension Network {
  static let distinctHostPorts = Rule(
    "network/distinct-host-ports",
    title: "DaemonSets do not conflict over host ports",
    problem: "Host port conflict",
    severity: .high, urgency: .broken,
    why: """
      Two DaemonSets cannot use the same host port, so only one of them runs on each node. \
      Whichever starts first takes the port, and the other's pod stays Pending.
      """,
    fix: """
      Set a different hostPort in one of them, or run them on different nodes with a nodeSelector. \
      With hostNetwork, also change containerPort and the port that the application listens on.
      """,
    needs: [.manifests],
    examples: """
      -- DaemonSet agents/logs --
      spec.template.spec.containers:
      - name: agent
        ports: [{containerPort: 80, hostPort: 9100}]
      # fails
      -- DaemonSet agents/↓metrics --
      spec.template.spec.containers:
      - name: agent
        ports: [{containerPort: 80, hostPort: 9100}]
      # passes
      -- DaemonSet agents/metrics --
      spec.template.spec.containers:
      - name: agent
        ports: [{containerPort: 80, hostPort: 9101}]
      """,
    further: """
      # fails: the pods of the second one run
      -- DaemonSet agents/↓logs --
      spec.template.spec.containers: [{name: agent, ports: [{containerPort: 80, hostPort: 9100}]}]
      -- DaemonSet agents/metrics --
      spec.template.spec.containers: [{name: agent, ports: [{containerPort: 80, hostPort: 9100}]}]
      status.numberReady: 3
      # passes
      -- DaemonSet agents/metrics --
      spec.template.spec:
        nodeSelector: {gpu: 'yes'}
        containers:
        - name: agent
          image: registry.example/agent:1
          ports: [{containerPort: 80, hostPort: 9100}]
      # passes: may belong to another cluster
      -- b/b.yaml --
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: {name: metrics, namespace: agents}
      spec:
        selector: {matchLabels: {app: metrics}}
        template:
          metadata: {labels: {app: metrics}}
          spec:
            containers:
            - name: agent
              image: registry.example/agent:1
              ports: [{containerPort: 80, hostPort: 9100}]
      # not applicable
      -- no DaemonSet agents/logs --
      -- Deployment --
      # fails, complete: a second installation
      -- DaemonSet other/↓logs --
      spec.template.spec:
        nodeSelector: {kubernetes.io/os: linux}
        containers: [{name: agent, ports: [{containerPort: 80, hostPort: 9100}]}]
      # fails: the first takes the port on all addresses
      -- DaemonSet agents/↓metrics --
      spec.template.spec.containers:
      - name: agent
        ports: [{containerPort: 80, hostPort: 9100, hostIP: 127.0.0.1}]
      """,
    judging: \.hostPortDaemons
  ) { daemon, _ in
    guard let other = daemon.other else { return .passes }
    return .fails(
      "uses host port \(daemon.port), which \(other.title) also uses",
      related: [Related("the other DaemonSet", at: other.location)],
      fix: daemon.workload.runs(["klipper-lb"])
        ? "k3s opens the ports of each LoadBalancer Service on the nodes. Find the Service whose svclb pods are Pending, and give that one another port or the type ClusterIP."
        : nil, leading: ["objects/available-workloads"])
  }
}

/// A DaemonSet that uses a host port on all nodes, and another that uses the same port.
struct HostPortDaemon: Subject {
  let workload: Workload
  let port: String
  let other: Workload?

  var title: String { workload.title }
  var location: Location { workload.location }
  var apiObject: Object? { workload.object }
}

extension Cluster {
  fileprivate var hostPortDaemons: [HostPortDaemon] {
    var owners: [String: [String: Workload]] = [:]
    // In a dump, the port belongs to the one whose pods run.
    func runs(_ daemon: Workload) -> Bool {
      daemon.object.node["status"]["numberReady"]?.int ?? 0 > 0
    }
    let daemons = workloads.filter(\.isDaemon)
    return (daemons.filter(runs) + daemons.filter { !runs($0) }).compactMap {
      workload -> HostPortDaemon? in
      let spec = workload.template.spec
      guard
        spec["nodeSelector"].entries.allSatisfy({
          $0.key.hasSuffix("kubernetes.io/os") && $0.value.text == "linux"
        }),
        workload.template.affinityAllowsAllLinuxNodes
      else { return nil }
      var first: String?
      for port in workload.template.running.flatMap(\.ports) {
        // With hostNetwork, every declared port is a host port.
        let number =
          port["hostPort"]?.int
          ?? (workload.template.hostNetwork ? port["containerPort"]?.int : nil)
        guard let number, number > 0 else { continue }
        let shown = "\(number)/\(port["protocol"].given?.text ?? "TCP")"
        first = first ?? shown
        let scope = isWhole ? "" : String(workload.object.folder)
        // kube-scheduler, `HostPortInfo.CheckConflict`: no address is 0.0.0.0, which takes all.
        let (key, all) = ("\(scope)\n\(shown)", "0.0.0.0")
        let address = port["hostIP"]?.text.flatMap { $0.isEmpty ? nil : $0 } ?? all
        guard
          let owner = address == all ? owners[key]?[""] : owners[key]?[address] ?? owners[key]?[all]
        else {
          owners[key, default: ["": workload]][address] = workload
          continue
        }
        let isSame =
          owner.name == workload.name
          && (!isWhole || sharesNamespace(owner.object, workload.object))
        if !isSame { return HostPortDaemon(workload: workload, port: shown, other: owner) }
      }
      return first.map { HostPortDaemon(workload: workload, port: $0, other: nil) }
    }
  }
}
