import Inventory
import Kubernetes
import Text
import YAML

extension HA {
  static let threePlannedMachines = Rule(
    "ha/three-planned-machines",
    title: "Cluster API control planes have at least three machines",
    problem: "Cluster API creates fewer than three control-plane machines",
    severity: .high,
    why: """
      With one machine, the Kubernetes API goes down when that machine fails. Cluster API does not \
      replace the machine, because it runs the only etcd member.
      """,
    fix: """
      Check that the control-plane endpoint is a load balancer or a virtual IP, and not the address of the \
      first machine. Then set replicas: 3. Cluster API adds the machines one by one.
      """,
    traits: [.availability],
    examples: """
      # fails
      apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: KubeadmControlPlane
      metadata: {name: shop}
      spec: {replicas: ↓1}
      # passes
      apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: KubeadmControlPlane
      metadata: {name: shop}
      spec: {replicas: 3}
      # fails, mitigated: a ClusterClass with two replicas may run a hosted control plane
      apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata: {name: shop}
      spec: {topology: {controlPlane: {replicas: ↓2}}}
      """,
    further: """
      # not assessed: clusterctl fills in the number
      apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: KubeadmControlPlane
      metadata: {name: shop}
      spec: {replicas: "${CONTROL_PLANE_MACHINE_COUNT}"}
      # fails: a cluster of a ClusterClass
      apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata: {name: shop}
      spec: {topology: {controlPlane: {replicas: ↓1}}}
      # not applicable: the provider runs the control plane
      apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      metadata: {name: shop}
      spec: {topology: {controlPlane: {}}}
      """,
    judging: \.plannedControlPlanes
  ) { object, _ in
    let spec = object.kind == "Cluster" ? object.spec["topology"]["controlPlane"] : object.spec
    guard let replicas = spec["replicas"].given else { return .notApplicable }
    guard let count = replicas.int else { return .notAssessed(missing: .finalValues) }
    if count >= 3 { return .passes }
    return count < 1
      ? .notApplicable
      : .fails("has only \(counted(count, "control-plane machine"))", at: replicas.location)
        .mitigated(
          by: object.kind == "Cluster" && count == 2
            ? "its ClusterClass may keep etcd elsewhere" : nil
        )
        .mitigated(
          by: count == 2
            && spec["kubeadmConfigSpec"]["clusterConfiguration"]["etcd"]["external"].given != nil
            ? "etcd runs on other machines" : nil)
  }
}

extension Cluster {
  /// The fewest control-plane hosts that the file which describes a component asks for; 0 if unknown.
  func plannedHosts(of component: Component) -> Int {
    guard component.source == .installer else { return 0 }
    let path = component.location.path
    var counts: [Int] = []
    for object in plannedControlPlanes
    where object.kind != "Cluster" && object.location.path == path {
      counts.append(object.spec["replicas"]?.int ?? 0)
    }
    for plan in listedControlPlanes where plan.location.path == path {
      counts.append(plan.hosts.count)
    }
    return counts.min() ?? 0
  }
}
