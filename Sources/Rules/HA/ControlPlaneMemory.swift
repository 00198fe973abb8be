import Flags
import Inventory
import Kubernetes
import YAML

extension HA {
  static let controlPlaneMemory = Rule(
    "ha/control-plane-memory",
    title: "etcd and the API server have room to grow in memory",
    problem: "Low memory limit in the control plane",
    severity: .high,
    why: """
      The memory usage of etcd and the API server grows with the number of objects and with large \
      list requests. All instances carry the same load, so they hit a low limit one after the other.
      """,
    fix: """
      Remove the memory limit and keep the request, as kubeadm does.
      """,
    examples: """
      # passes
      -- hosts/cp-1/etc/kubernetes/manifests/etcd.yaml --
      apiVersion: v1
      kind: Pod
      metadata: {name: etcd}
      spec:
        containers:
        - command: [etcd, --name=a]
          resources: {requests: {memory: 256Mi}}
      # fails
      -- hosts/cp-1/etc/kubernetes/manifests/etcd.yaml --
      apiVersion: v1
      kind: Pod
      metadata: {name: etcd}
      spec:
        containers:
        - command: [etcd, --name=a]
          resources: {limits: {memory: ↓256Mi}}
      """,
    judging: \.staticComponents
  ) { component, _ in
    guard [.etcd, .kubeAPIServer].contains(component.program) else { return .notApplicable }
    let limit = component.container?.resources["limits"]["memory"]
    guard let bytes = Quantity(limit)?.units, bytes > 0, bytes <= 1 << 29 else {
      return .passing(on: [limit])
    }
    return .fails(
      "is killed when it uses more than \(limit?.text ?? "") of memory", at: limit?.location)
  }
}
