import Flags
import Inventory

extension Versions {
  static let knownAdmissionPlugins = Rule(
    "versions/known-admission-plugins",
    title: "API servers use admission plugins that exist in their version",
    problem: "Admission plugin does not exist",
    severity: .critical, urgency: .broken,
    why: """
      An API server does not start with an admission plugin that does not exist in its version. \
      Old benchmarks still recommend PodSecurityPolicy (removed in 1.25) and SecurityContextDeny \
      (removed in 1.30).
      """,
    fix: Fix(
      byMessage: """
        Remove unknown plugins from --enable-admission-plugins and --disable-admission-plugins. \
        If a plugin is in both, keep it in only one. If --admission-control is set, move its \
        plugins to --enable-admission-plugins, and remove the old flag. Pod Security levels \
        (pod-security.kubernetes.io/enforce) replace PodSecurityPolicy and SecurityContextDeny.
        """,
      .set("enable-admission-plugins"),
      .set("disable-admission-plugins")),
    aliases: ["CKV_K8S_81", "CKV_K8S_84", "KCV-0013", "C-0124"],
    needs: [.apiServer],
    examples: """
      # passes
      -- Pod kube-system/kube-apiserver --
      spec.containers:
      - name: kube-apiserver
        image: registry.k8s.io/kube-apiserver:v1.36.4
        command:
        - kube-apiserver
        - --enable-admission-plugins=NodeRestriction,PodSecurity
      # fails
      -- Pod kube-system/kube-apiserver --
      spec.containers:
      - name: kube-apiserver
        image: registry.k8s.io/kube-apiserver:v1.25.16
        command:
        - kube-apiserver
        - ↓--enable-admission-plugins=NodeRestriction,PodSecurityPolicy
      """,
    further: """
      # fails
      -- Pod kube-system/kube-apiserver --
      spec.containers:
      - name: kube-apiserver
        image: registry.k8s.io/kube-apiserver:v1.36.4
        command:
        - kube-apiserver
        - --enable-admission-plugins=LimitRanger
        - ↓--disable-admission-plugins=LimitRanger
      # passes
      -- Pod kube-system/kube-apiserver --
      spec.containers:
      - name: kube-apiserver
        image: registry.k8s.io/kube-apiserver:v1.23.17
        command:
        - kube-apiserver
        - --enable-admission-plugins=NodeRestriction,PodSecurityPolicy
      # fails
      -- Pod kube-system/kube-apiserver --
      spec.containers:
      - name: kube-apiserver
        image: registry.k8s.io/kube-apiserver:v1.30.14
        command: [kube-apiserver, ↓--enable-admission-plugins=SecurityContextDeny]
      # not assessed
      cp-1$ kube-apiserver --enable-admission-plugins=PodSecurityPolicy
      # not applicable
      -- Pod kube-system/kube-apiserver --
      spec.containers:
      - name: kube-apiserver
        image: registry.k8s.io/kube-apiserver:v1.36.4
        command: [kube-apiserver]
      """,
    judging: \.apiServers
  ) { server, _ in
    let enabled = server["enable-admission-plugins"]
    let disabled = server["disable-admission-plugins"]
    let old = server["admission-control"]
    guard enabled.isSet || disabled.isSet || old.isSet else { return .notApplicable }
    // admission.go, Validate: the two lists must not overlap or be used with --admission-control.
    if let both = enabled.list.first(where: disabled.list.contains), disabled.isSet {
      return .fails("cannot start: it both enables and disables \(both)", at: disabled.location)
    }
    if old.isSet, enabled.isSet || disabled.isSet {
      return .fails(
        "cannot start: it uses --admission-control together with the flags that replaced it",
        at: old.location)
    }
    guard let version = server.version else { return .notAssessed(missing: .kubernetesVersion) }
    return verdict(server.missingPlugins(in: version)) { "cannot start: it \($0)" }
  }
}
