import Flags
import Inventory
import Text

extension Versions {
  static let startsAfterUpgrade = Rule(
    "versions/starts-after-upgrade",
    title: "Components will start after the next minor upgrade",
    problem: "Component will not start after the upgrade",
    severity: .medium, urgency: .dated,
    why: """
      This flag, feature gate or admission plugin does not exist in the next minor version, so the \
      upgraded component will not start. The upgrade then fails on the first control-plane host.
      """,
    fix: "Before the upgrade, remove the option or replace it with its successor.",
    examples: """
      # passes
      -- Pod kube-system/kube-apiserver --
      spec.containers:
      - name: kube-apiserver
        image: registry.k8s.io/kube-apiserver:v1.35.7
        command: [kube-apiserver, --profiling=false]
      # fails
      -- Pod kube-system/kube-apiserver --
      spec.containers:
      - name: kube-apiserver
        image: registry.k8s.io/kube-apiserver:v1.36.4
        command: [kube-apiserver, ↓--feature-gates=APIServerTracing=true]
      """,
    further: """
      # fails
      -- Pod kube-system/kube-apiserver --
      spec.containers:
      - name: kube-apiserver
        image: registry.k8s.io/kube-apiserver:v1.29.15
        command: [kube-apiserver, ↓--enable-admission-plugins=SecurityContextDeny]
      # fails
      -- Pod kube-system/etcd --
      spec.containers:
      - name: etcd
        image: registry.k8s.io/etcd:3.6.14-0
        command: [etcd, --name=cp-1, ↓--experimental-initial-corrupt-check=true]
      # not assessed: versions/known-flags reports it
      -- Pod kube-system/kube-apiserver --
      spec.containers:
      - name: kube-apiserver
        image: registry.k8s.io/kube-apiserver:v1.35.7
        command: [kube-apiserver, --insecure-port=0]
      # passes: kops removes the flag in versions that do not have it
      -- hosts/m-1/nodeupconfig.yaml --
      Assets: {}
      KubernetesVersion: 1.32.2
      APIServerConfig:
        KubeAPIServer: {cloudProvider: external, profiling: false}
      # not assessed
      -- Pod kube-system/etcd --
      spec.containers:
      - name: etcd
        image: registry.k8s.io/etcd:3.7.1-0
        command: [etcd, --name=cp-1, --auto-tls=false]
      # not assessed
      cp-1$ kube-apiserver --secure-port=6443
      """,
    judging: \.everyComponent
  ) { component, cluster in
    let isEtcd = component.program == .etcd
    guard component.program != .cloudControllerManager else { return .notApplicable }
    guard let version = component.version ?? cluster.version(ofNode: component) else {
      return .notAssessed(missing: isEtcd ? .etcdVersion : .kubernetesVersion)
    }
    let next = Version(major: version.major, minor: version.minor + 1)
    let releases = isEtcd ? Releases.etcd : Releases.kubernetes
    if let newest = releases.newest, next > newest {
      let product = component.program.product(next)
      return .notAssessed(missing: .other("a newer kready with the release data of \(product)"))
    }
    let now = Set(component.refusedOptions(in: version).map(\.location))
    let changing = cluster.optionsByVersion(of: component)
    let later = component.refusedOptions(in: next).filter {
      !now.contains($0.location) && !changing.contains($0.location)
    }
    if later.isEmpty, !now.isEmpty { return .reportedElsewhere }
    return verdict(later) { "will not start after the next upgrade: it \($0)" }
  }
}

extension Cluster {
  /// The places of options that the installer sets only for some versions
  /// (kops, pkg/model/components: IsLT("1.33") and IsLT("1.34"); Talos, control_plane_final.go).
  func optionsByVersion(of component: Component) -> Set<Location> {
    let names: Set<String> =
      installer == .kops || installer == .talos ? ["cloud-provider", "register-schedulable"] : []
    // The installer's own arguments have the place of the component; those of users have their own.
    let isPlanned = component.source == .installer || component.source == .configuration
    return Set(
      component.options.settings.compactMap { setting in
        // kops `pkg/model/components/kubelet.go` writes this one only before 1.24.
        let isFilledIn =
          setting.name == "non-masquerade-cidr" && setting.location.path.holds("cluster-completed")
        return names.contains(setting.name) || isFilledIn
          || isPlanned && setting.location == component.location
          ? setting.location : nil
      })
  }
}
