import Flags
import Inventory
import Kubernetes
import Text
import YAML

extension Etcd {
  static let supervisedPod = Rule(
    "etcd/supervised-pod",
    title: "The etcd pod has resource requests and a liveness probe",
    problem: "etcd pod without requests or liveness probe",
    severity: .low,
    why: """
      If etcd gets too little CPU time, it misses heartbeats, and each missed heartbeat can cause \
      an election. Without requests, other pods can starve it of CPU. A CPU limit throttles it \
      under load. Without a liveness probe, a hung member is not restarted.
      """,
    fix: """
      Set requests for CPU and memory, remove the CPU limit, and add a livenessProbe on /livez \
      (before etcd 3.5.11: /health?exclude=NOSPACE&serializable=true), at the http:// port of \
      --listen-metrics-urls.
      """,
    needs: [.etcd],
    examples: """
      # passes
      -- Pod kube-system/etcd --
      spec.containers:
      - name: etcd
        image: registry.k8s.io/etcd:3.6.14-0
        command: [etcd, --name=a, --initial-cluster=a=https://a:2380]
        resources: {requests: {cpu: 100m, memory: 100Mi}}
        livenessProbe: {httpGet: {path: /livez, port: 2381}}
      # fails
      -- Pod kube-system/etcd --
      spec.containers:
      - ↓name: etcd
        image: registry.k8s.io/etcd:3.6.14-0
        command: [etcd, --name=a, --initial-cluster=a=https://a:2380]
        resources: {requests: {cpu: 100m}}
        livenessProbe: {httpGet: {path: /livez, port: 2381}}
      """,
    further: """
      # fails
      -- Pod kube-system/etcd --
      spec.containers:
      - name: etcd
        image: registry.k8s.io/etcd:3.6.14-0
        command: [etcd, --name=a, --initial-cluster=a=https://a:2380]
        resources: {limits: {memory: 2Gi, cpu: ↓"1"}}
        livenessProbe: {httpGet: {path: /livez, port: 2381}}
      # fails
      -- Pod kube-system/etcd --
      spec.containers:
      - ↓name: etcd
        image: registry.k8s.io/etcd:3.6.14-0
        command: [etcd, --name=a, --initial-cluster=a=https://a:2380]
        resources: {requests: {cpu: 100m, memory: 100Mi}}
      # not applicable: etcd runs outside of pods
      etcd-1$ etcd --name=etcd-1
      """,
    judging: \.etcd.members
  ) { member, _ in
    judge(member) { process in
      if process.isSeed { return .notApplicable }
      guard let container = process.etcdContainer else { return .notApplicable }
      let limits = container.resources["limits"]
      if let cpu = limits["cpu"] {
        return .fails("has a CPU limit\(cpu.text.map { " of \($0)" } ?? "")", at: cpu.location)
      }
      let requests = container.resources["requests"]
      for (resource, name) in [("cpu", "CPU"), ("memory", "memory")]
      where requests[resource] == nil && limits[resource] == nil {
        return .fails("has no \(name) request", at: container.location)
      }
      if container.node["livenessProbe"].given == nil {
        return .fails("has no livenessProbe", at: container.location)
      }
      return .passes
    }
  }
}

extension Component {
  /// The container that runs etcd.
  fileprivate var etcdContainer: Container? {
    guard let pod else { return nil }
    let servers: [Container] = pod.containers.filter { container in
      !container.arguments.contains { $0.text == "grpc-proxy" }
    }
    return servers.first { container in
      container.location.file === location.file
        && container.node["command"].items.contains { $0.text?.hasSuffix("etcd") == true }
    } ?? servers.first { $0.image?.baseName == "etcd" }
  }
}
