import Flags
import Inventory
import Kubernetes
import Text
import YAML

extension APIServer {
  static let kmsProvider = Rule(
    "apiserver/kms-provider",
    title: "KMS providers use the v2 API",
    problem: "KMS provider uses the v1 API",
    severity: .high,
    why: """
      Since Kubernetes 1.29, an API server with a KMS v1 provider does not start unless the KMSv1 \
      feature gate is enabled. KMS v1 has been deprecated since 1.28 and calls the KMS plugin for \
      every object.
      """,
    fix: """
      Run a plugin that supports v2, and add it as a second provider on all API servers, \
      with apiVersion: v2, a new name and no cachesize. When all API servers use it, move it to \
      the top of the list and restart the servers one at a time. Rewrite all resources that the \
      entry lists, not only Secrets, before you remove the v1 provider. Until then, Kubernetes \
      1.29 and later need the KMSv1=true feature gate.
      """,
    examples: """
      -- EncryptionConfiguration --
      resources:
      - resources: [secrets]
        providers:
        - ↓kms: {name: vault, endpoint: "unix:///run/kms.sock"}
        - identity: {}
      # fails
      # passes
      -- EncryptionConfiguration --
      resources:
      - resources: [secrets]
        providers:
        - kms: {apiVersion: v2, name: vault, endpoint: "unix:///run/kms.sock"}
        - identity: {}
      """,
    further: """
      # passes: KMS v1 is not deprecated in Kubernetes 1.27
      -- Pod kube-system/kube-apiserver --
      spec.containers:
      - name: kube-apiserver
        image: registry.k8s.io/kube-apiserver:v1.27.16
        command: [kube-apiserver, --feature-gates=KMSv1=false]
      # fails
      -- Pod kube-system/kube-apiserver --
      spec.containers:
      - name: kube-apiserver
        image: registry.k8s.io/kube-apiserver:v1.31.14
        command: [kube-apiserver, --feature-gates=KMSv1=false]
      # fails
      -- Pod kube-system/kube-apiserver --
      spec.containers:
      - name: kube-apiserver
        image: registry.k8s.io/kube-apiserver:v1.31.14
        command: [kube-apiserver, --feature-gates=KMSv1=true]
      # passes: apiserver/valid-encryption-configuration reports the unknown version
      -- EncryptionConfiguration --
      resources:
      - resources: [secrets]
        providers:
        - kms: {apiVersion: v3, name: vault, endpoint: "unix:///run/kms.sock"}
        - identity: {}
      # not applicable
      -- EncryptionConfiguration --
      resources:
      - resources: [secrets]
        providers:
        - secretbox: {keys: [{name: key1, secret: QWxsS2V5c0FyZVRha2VuT3V0V2hlblJlYWRpbmdUaGl=}]}
      """,
    judging: \.encryptionConfigurations
  ) { configuration, cluster in
    let providers = configuration.encryptionProviders.filter { $0.kind == "kms" }
    if providers.isEmpty { return .notApplicable }
    let minor = cluster.servedMinor
    if let old = providers.first(where: \.isFirstVersionOfKMS), minor >= 28 {
      if refusesFirstKMS(in: configuration, cluster) { return .reportedElsewhere }
      let hasGate = cluster.apiServers.contains { server in
        server.gateSettings.contains { $0.name == "KMSv1" && $0.isOn == true }
      }
      let reason =
        if minor < 29 || hasGate {
          "which was deprecated in 1.28"
        } else if cluster.version == nil {
          "which needs the KMSv1 feature gate in 1.29 and later"
        } else {
          "which is disabled as of 1.29, so the API server does not start"
        }
      return .fails("uses KMS v1, \(reason)", at: old.location)
    }
    return .passes
  }
}
