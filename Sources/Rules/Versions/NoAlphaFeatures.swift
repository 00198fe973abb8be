import Flags
import Inventory

extension Versions {
  static let noAlphaFeatures = Rule(
    "versions/no-alpha-features",
    title: "No alpha feature gates are enabled",
    problem: "Alpha feature is enabled",
    severity: .medium,
    why: """
      Alpha features are not meant for production: any release may change or remove them without a \
      migration path. AllAlpha enables all of them, including those that the next release adds.
      """,
    fix: Fix(
      """
      If your installer sets the gate itself, keep it. Otherwise, first stop using the feature, \
      because the API server may reject objects that need it. Then remove the gate from \
      --feature-gates, and wait until the feature reaches beta.
      """,
      .set("feature-gates")),
    aliases: ["kubelet_no_unsupported_config_overrides", "no_unsupported_config_overrides"],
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
        image: registry.k8s.io/kube-apiserver:v1.32.13
        command: [kube-apiserver, ↓--feature-gates=MutatingAdmissionPolicy=true]
      """,
    further: """
      # passes
      -- Pod kube-system/kube-apiserver --
      spec.containers:
      - name: kube-apiserver
        image: registry.k8s.io/kube-apiserver:v1.32.13
        command: [kube-apiserver, --feature-gates=MutatingAdmissionPolicy=false]
      # not applicable: etcd needs such gates for its corruption checks
      -- Pod kube-system/etcd --
      spec.containers:
      - name: etcd
        image: registry.k8s.io/etcd:3.6.14-0
        command: [etcd, --name=cp-1, --feature-gates=InitialCorruptCheck=true]
      # passes
      -- Pod kube-system/kube-apiserver --
      spec.containers:
      - name: kube-apiserver
        image: registry.k8s.io/kube-apiserver:v1.36.4
        command: [kube-apiserver, --feature-gates=AllAlpha=false]
      # fails
      -- Pod kube-system/kube-apiserver --
      spec.containers:
      - name: kube-apiserver
        image: registry.k8s.io/kube-apiserver:v1.36.4
        command: [kube-apiserver, ↓--feature-gates=AllAlpha=true]
      # not applicable
      -- Pod kube-system/kube-apiserver --
      spec.containers:
      - name: kube-apiserver
        image: registry.k8s.io/kube-apiserver:v1.36.4
        command: [kube-apiserver]
      """,
    judging: \.everyComponent
  ) { component, cluster in
    let settings = component.gateSettings.filter { $0.isOn == true }
    // The alpha gates of etcd replaced its --experimental flags, and include its corruption checks.
    guard component["feature-gates"].isSet, component.program != .etcd else {
      return .notApplicable
    }
    if let all = settings.first(where: { $0.name == "AllAlpha" }) {
      return .fails("enables all alpha features (AllAlpha)", at: all.location)
    }
    guard let version = component.version ?? cluster.version(ofNode: component) else {
      return .notAssessed(missing: .kubernetesVersion)
    }
    let alpha = settings.filter {
      FeatureGates.gate($0.name, of: component.program)?.stage(in: version)?.kind == .alpha
    }
    guard let first = alpha.first else { return .passes }
    let names = alpha.map(\.name).joined(separator: ", ")
    return .fails(
      "enables features that are alpha in \(component.program.product(version)): \(names)",
      at: first.location)
  }
}
