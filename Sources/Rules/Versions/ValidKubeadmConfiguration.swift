import Inventory
import Kubernetes

extension Versions {
  static let validKubeadmConfiguration = Rule(
    "versions/valid-kubeadm-configuration",
    title: "kubeadm accepts its configuration",
    problem: "kubeadm rejects its configuration",
    severity: .high, urgency: .broken,
    why: """
      kubeadm fails when you use this configuration to create the cluster, join a node or upgrade. \
      A failed node cannot be replaced until the file is corrected.
      """,
    fix: Fix(
      byMessage: "Correct the field, and check the file with kubeadm config validate --config FILE."
    ),
    examples: """
      # passes
      -- ClusterConfiguration --
      controlPlaneEndpoint: api.example.com:6443
      # fails
      -- ClusterConfiguration --
      controlPlaneEndpoint: ↓https://api.example.com:6443
      """,
    further: """
      # fails: Go has no unit for days
      -- ClusterConfiguration --
      certificateValidityPeriod: ↓365d
      # fails
      -- kubeadm.yaml --
      apiVersion: kubeadm.k8s.io/v1beta4
      kind: ClusterConfiguration
      kubernetesVersion: v1.34.3
      networking: {serviceSubnet: ↓10.0.0.0/8}
      # fails: the name does not say that it is a JSON patch
      -- kubeadm.yaml --
      apiVersion: kubeadm.k8s.io/v1beta4
      kind: InitConfiguration
      patches: {directory: /etc/kubernetes/patches}
      -- patches/kube-apiserver.yaml --
      ↓[{op: add, path: /spec/containers/0/command/-, value: --profiling=false}]
      """,
    judging: subjects
  ) { reviewed, cluster in
    guard reviewed.refusal == nil, let patch = cluster.refusedPatch(of: reviewed.object) else {
      return reviewed.verdict
    }
    return .fails(
      patch.message, at: patch.location,
      fix:
        "Name JSON patches like kube-apiserver+json.yaml, and others without +json. Add flags at /spec/containers/0/command/-."
    )
  }

  private static func subjects(_ cluster: Cluster) -> [ReviewedObject] {
    reviewed(cluster.configurations.filter { $0.group == "kubeadm.k8s.io" }, in: cluster)
  }
}
