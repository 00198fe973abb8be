import Flags
import Inventory
import Kubernetes
import Text
import Validation
import YAML

extension Versions {
  static let loadableConfigurations = Rule(
    "versions/loadable-configurations",
    title: "Components can load their configuration files",
    problem: "Component cannot load its configuration file",
    severity: .critical, urgency: .broken,
    why: """
      The API server, the scheduler, the kubelet and kube-proxy exit when a configuration file \
      that they read is invalid. The error stays hidden until the next restart.
      """,
    fix: Fix(
      byMessage:
        "Correct the field. Restart the component on one host, and check that it runs before you change the others."
    ),
    examples: """
      # passes
      -- Policy --
      rules: [{level: Metadata}]
      # fails
      -- Policy --
      rules: [{level: ↓metadata}]
      """,
    further: """
      # fails: Go has no unit for days
      -- KubeletConfiguration --
      imageMinimumGCAge: ↓2d
      # fails
      apiVersion: apiserver.config.k8s.io/v1
      kind: AdmissionConfiguration
      plugins:
      - name: PodSecurity
        configuration:
          apiVersion: pod-security.admission.config.k8s.io/v1
          kind: PodSecurityConfiguration
          defaults: {enforce: baseline, enforce-version: ↓v1.34.3}
      # fails: v1 exists since Kubernetes 1.34
      -- Node --
      status.nodeInfo.kubeletVersion: v1.33.5
      -- hosts/cp-1/etc/kubernetes/authn.yaml --
      apiVersion: ↓apiserver.config.k8s.io/v1
      kind: AuthenticationConfiguration
      anonymous: {enabled: false}
      # passes: the control plane may be upgraded already
      -- Node cp-1 --
      status.nodeInfo.kubeletVersion: v1.34.3
      -- Node w-1 --
      status.nodeInfo.kubeletVersion: v1.33.5
      -- hosts/cp-1/etc/kubernetes/authn.yaml --
      apiVersion: apiserver.config.k8s.io/v1
      kind: AuthenticationConfiguration
      anonymous: {enabled: false}
      # fails: the plugin was removed
      -- KubeSchedulerConfiguration --
      profiles: [{plugins: {score: {enabled: [{name: ↓NodeResourcesMostAllocated}]}}}]
      # fails: the version was removed in Kubernetes 1.24
      cp-1$ kube-apiserver --audit-policy-file=/etc/kubernetes/audit.yaml
      -- Node --
      status.nodeInfo.kubeletVersion: v1.33.5
      -- hosts/cp-1/etc/kubernetes/audit.yaml --
      apiVersion: ↓audit.k8s.io/v1beta1
      kind: Policy
      rules: [{level: Metadata}]
      # passes: the flag overrides the field
      -- hosts/cp-1/etc/kubernetes/manifests/kube-scheduler.yaml --
      apiVersion: v1
      kind: Pod
      metadata: {name: kube-scheduler, namespace: kube-system}
      spec:
        containers:
        - name: kube-scheduler
          image: registry.k8s.io/kube-scheduler:v1.34.3
          command: [kube-scheduler, --config=/etc/s.yaml, --leader-elect-resource-lock=leases]
      -- hosts/cp-1/etc/s.yaml --
      apiVersion: kubescheduler.config.k8s.io/v1
      kind: KubeSchedulerConfiguration
      leaderElection: {resourceLock: endpoints}
      # passes: a tool replaces the placeholder
      -- Policy --
      rules: [{level: "${AUDIT_LEVEL}"}]
      # fails: the scheduler refuses unknown fields
      -- KubeSchedulerConfiguration --
      ↓profile: []
      # passes: the audit policy ignores them
      -- Policy --
      rules: [{level: Metadata, verb: [get]}]
      """,
    judging: subjects
  ) { reviewed, cluster in
    guard reviewed.refusal == nil else { return reviewed.verdict }
    return reviewed.object.unknownFields(minor: cluster.version?.minor) ?? reviewed.verdict
  }

  private static func subjects(_ cluster: Cluster) -> [ReviewedObject] {
    reviewed(cluster.configurations.filter { $0.group != "kubeadm.k8s.io" }, in: cluster)
  }

  /// Flags for leader election override the file of the scheduler.
  private static func readsLock(of document: Object, in cluster: Cluster) -> Bool {
    let file = document.node.location.file
    let readers = cluster.schedulers.filter { scheduler in
      scheduler.options.settings.contains { $0.origin == .configFile && $0.location.file === file }
    }
    return readers.isEmpty
      || readers.contains {
        $0["leader-elect-resource-lock"].origin == .configFile && $0["leader-elect"].bool != false
      }
  }

  /// One subject for each reason why a program refuses one of the documents.
  static func reviewed(_ documents: [Object], in cluster: Cluster) -> [ReviewedObject] {
    if documents.isEmpty { return [] }
    var server = Server(minor: cluster.version?.minor)
    server.newestMinor = cluster.versionedParts.map(\.version.minor).max() ?? 0
    server.limitsEvents =
      cluster.apiServers.isEmpty
      || cluster.apiServers.contains {
        $0["enable-admission-plugins"].list.contains("EventRateLimit")
      }
    let policies = cluster.apiServers.filter { $0.has("audit-policy-file") }.compactMap {
      cluster.configuration(["Policy"], at: $0["audit-policy-file"].value, of: $0)
    }
    return documents.flatMap { document -> [ReviewedObject] in
      server.readsPolicy = policies.contains { $0 === document }
      server.readsLock =
        document.kind != "KubeSchedulerConfiguration" || readsLock(of: document, in: cluster)
      guard let refusals = document.configurationRefusals(by: server) else { return [] }
      if refusals.isEmpty { return [ReviewedObject(file: document, refusal: nil)] }
      return refusals.prefix(10).map { ReviewedObject(file: document, refusal: $0) }
    }
  }
}
