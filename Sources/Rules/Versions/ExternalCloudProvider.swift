import Flags
import Inventory

extension Versions {
  static let externalCloudProvider = Rule(
    "versions/external-cloud-provider",
    title: "Components use an external cloud provider",
    problem: "In-tree cloud provider was removed",
    severity: .critical, urgency: .broken,
    why: """
      A kubelet or controller manager that uses a removed in-tree cloud provider does not start. \
      Kubernetes removed these providers between 1.26 and 1.31; a cloud-controller-manager now \
      manages load balancers, routes and node addresses.
      """,
    fix: Fix(
      """
      Install your provider's cloud-controller-manager, then set --cloud-provider=external \
      on the kubelets and controller managers.
      """,
      .set("cloud-provider", to: "external")),
    examples: """
      # passes
      -- Pod kube-system/kube-controller-manager --
      spec.containers:
      - name: kube-controller-manager
        image: registry.k8s.io/kube-controller-manager:v1.31.14
        command: [kube-controller-manager, --cloud-provider=external]
      # fails
      -- Pod kube-system/kube-controller-manager --
      spec.containers:
      - name: kube-controller-manager
        image: registry.k8s.io/kube-controller-manager:v1.27.16
        command: [kube-controller-manager, ↓--cloud-provider=aws]
      """,
    further: """
      # passes
      -- Pod kube-system/kube-controller-manager --
      spec.containers:
      - name: kube-controller-manager
        image: registry.k8s.io/kube-controller-manager:v1.25.16
        command: [kube-controller-manager, --cloud-provider=aws]
      # fails
      -- Pod kube-system/kube-controller-manager --
      spec.containers:
      - name: kube-controller-manager
        image: registry.k8s.io/kube-controller-manager:v1.31.14
        command: [kube-controller-manager, ↓--cloud-provider=gce]
      # not assessed
      cp-1$ kube-controller-manager --cloud-provider=gce
      # not applicable
      -- Pod kube-system/kube-controller-manager --
      spec.containers:
      - name: kube-controller-manager
        image: registry.k8s.io/kube-controller-manager:v1.31.14
        command: [kube-controller-manager, --leader-elect=true]
      """,
    judging: \.everyComponent
  ) { component, cluster in
    let option = component["cloud-provider"]
    guard option.isSet, component.program != .cloudControllerManager else { return .notApplicable }
    if option.value == "external" || option.value?.isEmpty == true { return .passes }
    guard let version = component.version ?? cluster.version(ofNode: component) else {
      return .notAssessed(missing: .kubernetesVersion)
    }
    let refused = component.inTreeCloudProvider(in: version)
    if component.program == .kubeAPIServer, let first = refused.first {
      // Since 1.33 the API server does not have the flag, so `external` would stop it as well.
      return .fails(
        "cannot start: it \(first.message)", at: first.location,
        fix: Fix("Remove --cloud-provider from kube-apiserver.", .remove("cloud-provider")))
    }
    return verdict(refused) { "cannot start: it \($0)" }
  }
}
