import Flags
import Inventory
import Kubernetes
import Text

extension Versions {
  static let knownFlags = Rule(
    "versions/known-flags",
    title: "Components use flags that exist in their version",
    problem: "Flag does not exist",
    severity: .critical, urgency: .broken,
    why: """
      A component does not start with a flag that its version does not support. The problem stays \
      hidden until the next restart.
      """,
    fix: Fix(byMessage: "Remove the flag, or replace it with its successor."),
    aliases: ["CKV_K8S_71", "KCV-0004", "api_server_https_for_kubelet_conn"],
    examples: """
      # passes
      -- Pod kube-system/kube-apiserver --
      spec.containers:
      - name: kube-apiserver
        image: registry.k8s.io/kube-apiserver:v1.36.4
        command: [kube-apiserver, --profiling=false]
      # fails
      -- Pod kube-system/kube-apiserver --
      spec.containers:
      - name: kube-apiserver
        image: registry.k8s.io/kube-apiserver:v1.36.4
        command: [kube-apiserver, ↓--insecure-port=0]
      """,
    further: """
      # fails
      -- Pod kube-system/kube-apiserver --
      spec.containers:
      - name: kube-apiserver
        image: registry.k8s.io/kube-apiserver:v1.36.4
        command: [kube-apiserver, ↓--hostname-override=cp-1]
      # passes
      -- Pod kube-system/kube-apiserver --
      spec.containers:
      - name: kube-apiserver
        image: registry.k8s.io/kube-apiserver:v1.34.3
        command: [kube-apiserver, --log-json-split-stream=false]
      # not assessed
      cp-1$ kube-apiserver --secure-port=6443
      """,
    judging: \.startedComponents
  ) { component, _ in
    if let setting = component.options.removedFlags.first {
      let isFromTalos = setting.value.hasPrefix("/system/config/")
      return .fails(
        "uses --\(setting.name), which does not exist in \(version(component))",
        at: setting.location,
        fix: isFromTalos
          ? "Talos sets this flag itself. Use a Kubernetes version that your Talos release supports."
          : nil)
    }
    if let setting = component.options.unknownFlags.first, !component.mayHaveOtherFlags {
      return .fails(
        "uses the unknown flag \(Flags.CommandLine.printable(flag: setting.name))",
        at: setting.location)
    }
    if let problem = component.problems.first(where: { $0.kind == .unknownFlag }),
      !component.seemsOld
    {
      return .fails("cannot start: \(problem.message)", at: problem.location)
    }
    return component.version == nil
      ? .notAssessed(missing: component.program == .etcd ? .etcdVersion : .kubernetesVersion)
      : .passes
  }

  private static func version(_ component: Component) -> String {
    component.version.map(component.program.product) ?? "its version"
  }
}

extension Component {
  /// Whether it may have flags that are not in the tables: those of OpenShift and old releases.
  fileprivate var mayHaveOtherFlags: Bool {
    guard let version else { return true }
    let oldest = Version(major: program == .etcd ? 3 : 1, minor: program == .etcd ? 4 : 24)
    return options.isSet("openshift-config") || version < oldest
  }

  /// Whether its version is unknown, and it uses flags that only old releases accept.
  fileprivate var seemsOld: Bool {
    version == nil && program != .etcd
      && options.flags(missingIn: Version(major: 1, minor: 26)).count
        > options.flags(missingIn: Version(major: 1, minor: 21)).count
  }
}
