import Flags
import Inventory
import Kubernetes
import Text
import YAML

extension APIServer {
  /// Whether an API server that reads the file is known to have the feature gate KMSv1 off.
  static func refusesFirstKMS(in configuration: Object, _ cluster: Cluster) -> Bool {
    cluster.apiServers.contains { server in
      let (flag, gates) = ("encryption-provider-config", server["feature-gates"])
      return server.version?.minor ?? 0 >= 29 && server.isComplete && server.has(flag)
        && !gates.isUnknown && !gates.values.contains { hasPlaceholder($0.value) }
        && server.options.gate("KMSv1") != true
        && cluster.configuration([configuration.kind], at: server[flag].value, of: server)
          === configuration
    }
  }

  static func problem(inKMS provider: EncryptionProvider) -> Verdict? {
    let settings = provider.settings
    let version = settings["apiVersion"]
    if let version, !["v1", "v2", ""].contains(version.text) {
      return .fails("uses KMS \(version.text ?? ""), which does not exist", at: version.location)
    }
    // staging/src/k8s.io/apiserver/pkg/apis/apiserver/validation/validation_encryption.go,
    // validateKMSCacheSize.
    if version?.text == "v2", let size = settings["cachesize"].given {
      return .fails(
        "has cachesize, which KMS v2 does not allow, so the API server does not start",
        at: size.location, fix: "Remove cachesize.")
    }
    if let endpoint = settings["endpoint"], endpoint.text?.hasPrefix("unix:") != true {
      return .fails("has a KMS endpoint that is not a unix:// socket", at: endpoint.location)
    }
    if version?.text == "v2", settings["name"].given?.text?.holds(":") ?? true {
      return .fails(
        "has a KMS v2 plugin whose name is missing or contains a colon",
        at: settings["name"]?.location ?? provider.location)
    }
    if settings?.isMapping == true, settings["endpoint"] == nil {
      return .fails("has a KMS plugin without an endpoint", at: provider.location)
    }
    if let timeout = settings["timeout"], let text = timeout.string, !timeout.isUnknown,
      !hasCapitalPlaceholder(text), GoValue.seconds(text) ?? 0 <= 0
    {
      return .fails(
        "has a KMS timeout that is not a positive duration", at: timeout.location,
        fix: "Set timeout: 3s, which is the default.")
    }
    return nil
  }

}
