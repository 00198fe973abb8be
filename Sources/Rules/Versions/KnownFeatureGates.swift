import Flags
import Inventory

extension Versions {
  static let knownFeatureGates = Rule(
    "versions/known-feature-gates",
    title: "Components use feature gates that exist in their version",
    problem: "Feature gate does not exist or is locked",
    severity: .critical, urgency: .broken,
    why: """
      A component does not start with a feature gate that does not exist in its version, or with a \
      locked gate set to a different value. Kubernetes removes a gate two or more releases after \
      its feature becomes stable.
      """,
    fix: Fix(
      byMessage:
        "Remove the gate from --feature-gates, or from featureGates in the configuration file.",
      .set("feature-gates")),
    aliases: ["*_no_unsupported_config_overrides"],
    examples: """
      # passes
      -- Pod kube-system/kube-apiserver --
      spec.containers:
      - name: kube-apiserver
        image: registry.k8s.io/kube-apiserver:v1.36.4
        command: [kube-apiserver, --feature-gates=MutatingAdmissionPolicy=true]
      # fails
      -- Pod kube-system/kube-apiserver --
      spec.containers:
      - name: kube-apiserver
        image: registry.k8s.io/kube-apiserver:v1.36.4
        command: [kube-apiserver, ↓--feature-gates=ServerSideApply=true]
      """,
    further: """
      # passes: it is a feature gate of OpenShift
      -- Pod kube-system/kube-apiserver --
      spec.containers:
      - name: kube-apiserver
        image: registry.k8s.io/kube-apiserver:v1.36.4
        command: [kube-apiserver, --feature-gates=OpenShiftPodSecurityAdmission=true]
      # passes
      -- Pod kube-system/kube-apiserver --
      spec.containers:
      - name: kube-apiserver
        image: registry.k8s.io/kube-apiserver:v1.36.4
        command: [kube-apiserver, --feature-gates=StructuredAuthenticationConfiguration=true]
      # fails
      -- KubeletConfiguration --
      featureGates.NodeSwap: ↓false
      -- Node --
      status.nodeInfo.kubeletVersion: v1.35.7
      # fails
      -- Pod kube-system/kube-apiserver --
      spec.containers:
      - name: kube-apiserver
        image: registry.k8s.io/kube-apiserver:v1.29.15
        command: [kube-apiserver, ↓--feature-gates=RemoveSelfLink=false]
      # passes: the gate is stable, but not locked
      -- KubeletConfiguration --
      featureGates.TopologyManagerPolicyOptions: false
      -- Node --
      status.nodeInfo.kubeletVersion: v1.34.3
      # fails
      -- Pod kube-system/kube-apiserver --
      spec.containers:
      - name: kube-apiserver
        image: registry.k8s.io/kube-apiserver:v1.29.0
        command: [kube-apiserver, ↓--feature-gates=MutatingAdmissionPolicy=true]
      # not assessed
      cp-1$ kube-apiserver --feature-gates=A=true
      # not applicable
      -- Pod kube-system/kube-apiserver --
      spec.containers:
      - name: kube-apiserver
        image: registry.k8s.io/kube-apiserver:v1.36.4
        command: [kube-apiserver]
      """,
    judging: \.everyComponent
  ) { component, cluster in
    guard component["feature-gates"].isSet, component.program != .cloudControllerManager else {
      return .notApplicable
    }
    guard let version = component.version ?? cluster.version(ofNode: component) else {
      return .notAssessed(missing: .kubernetesVersion)
    }
    return verdict(component.refusedGates(in: version)) { "cannot start: it \($0)" }
  }
}
