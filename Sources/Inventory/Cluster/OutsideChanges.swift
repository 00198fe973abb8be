import Kubernetes
import Text
import YAML

/// What may change the objects of the input on their way to the cluster, or add others to them:
/// operators, charts and kustomizations.
struct OutsideChanges: Sendable {
  /// The folders with objects from which a controller may make workloads, Services and others.
  let makerFolders: Set<Substring>
  /// Those of them where this is not only due to custom resources, which keep to their namespace.
  let openFolders: Set<Substring>
  /// The names of objects from which a controller may make others, in all folders, and their
  /// namespaces.
  let makerNames: Set<String>
  let makerNamespaces: Set<String>
  /// Whether there are Pods that a controller made, as in a dump of a cluster.
  let showsMadePods: Bool
  /// The folders with a kustomization, which may change what others wrote.
  let kustomizedFolders: Set<Substring>
  /// The image names for which a kustomization that was not built gives a tag or digest. Where the tag is
  /// `latest`, they count only in its folder, and have that and a space before them.
  let rewrittenImages: Set<String>
  /// The images that Skaffold builds; it puts their full names in the manifests.
  let builtImages: Set<String>

  init(objects: [Object], configurations: [Object], templates: [String]) {
    var makerFolders: Set<Substring> = []
    var openFolders: Set<Substring> = []
    var makerNames: Set<String> = []
    var makerNamespaces: Set<String> = []
    for object in objects where object.mayMakeOthers {
      makerFolders.insert(object.folder)
      makerNames.insert(object.name)
      if let namespace = object.namespace { makerNamespaces.insert(namespace) }
      // Policies of Kyverno generate objects everywhere.
      if object.namespace == nil || object.kind.hasSuffix("Policy") {
        openFolders.insert(object.folder)
      }
    }
    // An operator beside the definitions of its kinds labels pods and makes them.
    let defining = Set(objects.filter { $0.kind == "CustomResourceDefinition" }.map(\.folder))
    for object in objects where defining.contains(object.folder) && object.givesRightsOverPods {
      openFolders.insert(object.folder)
    }
    // What a chart renders to is not known.
    for path in templates { openFolders.insert(KindFolders.folder(holding: path)) }
    for object in configurations where object.hasResourcesElsewhere {
      openFolders.insert(object.folder)
    }
    self.makerFolders = makerFolders.union(openFolders)
    self.openFolders = openFolders
    self.makerNames = makerNames
    self.makerNamespaces = makerNamespaces
    showsMadePods = objects.contains {
      $0.kind == "Pod" && !$0.metadata["ownerReferences"].items.isEmpty
    }
    var folders: Set<Substring> = []
    var images: Set<String> = []
    var built: Set<String> = []
    for object in objects + configurations {
      if object.group == "skaffold" {
        for part in [object.node] + object.node["profiles"].items {
          built.formUnion(part["build"]["artifacts"].items.compactMap { $0["image"]?.text })
        }
      }
      let isKustomization = object.kind == "Kustomization"
      if isKustomization || object.group == "kustomize.config.k8s.io" {
        folders.insert(object.folder)
      }
      guard isKustomization || object.kind == "Component" else { continue }
      for rewrite in object.node["images"].items
      where rewrite["newTag"] != nil || rewrite["digest"] != nil {
        guard let name = rewrite["name"]?.text else { continue }
        let moves = rewrite["newTag"]?.text == "latest" && rewrite["digest"] == nil
        images.insert(moves ? "\(object.folder) \(name)" : name)
      }
    }
    kustomizedFolders = folders
    rewrittenImages = images
    builtImages = built
  }
}

extension Object {
  /// Whether the object is of an API that Kubernetes does not serve itself and is not known to
  /// leave pods alone, so that an operator may make more of it than is written.
  var mayMakeOthers: Bool {
    let group = self.group
    if !group.contains(".") || group.hasSuffix(".k8s.io") || isPlainWorkload {
      return false
    }
    // A Route of Knative creates Services.
    return !Self.passiveKinds.contains(kind) && group != "route.openshift.io"
  }

  /// Whether it is a custom workload whose pods are all as its template says (argo-rollouts.readthedocs.io,
  /// "Ephemeral Metadata" and "Experiment CRD"). What kustomize changes in one depends on a
  /// configuration that is usually loaded from a URL.
  private var isPlainWorkload: Bool {
    guard ["Rollout", "DeploymentConfig", "CloneSet"].contains(kind), template != nil,
      file.origins == nil
    else { return false }
    let strategy: Node? = spec["strategy"]["canary"].given ?? spec["strategy"]["blueGreen"]
    return !strategy.entries.contains { $0.key.hasSuffix("Metadata") }
      && !strategy["steps"].items.contains { $0["experiment"] != nil }
  }

  /// Whether it is a role whose holder makes pods, or changes them.
  fileprivate var givesRightsOverPods: Bool {
    guard kind == "ClusterRole" || kind == "Role" else { return false }
    return node["rules"].items.contains { rule in
      rule["resources"].items.contains { $0.text.map(Self.makers.contains) ?? false }
        && rule["verbs"].items.contains { ["create", "update", "patch", "*"].contains($0.text) }
    }
  }

  private static let makers: Set<String> = [
    "pods", "deployments", "daemonsets", "statefulsets", "replicasets", "jobs", "*",
  ]

  /// Whether a kustomization takes in other folders or remote ones.
  fileprivate var hasResourcesElsewhere: Bool {
    guard kind == "Kustomization" || kind == "Component" else { return false }
    let lists = ["resources", "bases", "components", "helmCharts", "generators", "transformers"]
    return lists.contains { list in
      node[list].items.contains { item in
        let path = item.text ?? ""
        return !(path.isYAMLFile) || path.contains("/")
      }
    }
  }

  private static let passiveKinds: Set<String> = [
    "Kustomization", "ServiceMonitor", "PodMonitor", "PrometheusRule", "Probe", "ScrapeConfig",
    "GrafanaDashboard",
    "Certificate", "Issuer", "ClusterIssuer", "ExternalSecret", "SecretStore",
    "ClusterSecretStore", "SealedSecret", "VirtualService", "DestinationRule", "Gateway",
    "ServiceEntry", "Sidecar", "EnvoyFilter", "PeerAuthentication", "RequestAuthentication",
    "AuthorizationPolicy", "Telemetry", "CiliumNetworkPolicy", "CiliumClusterwideNetworkPolicy",
    "GlobalNetworkPolicy", "NetworkPolicy", "IngressRoute", "Middleware", "ScaledObject",
    "ClusterPolicy", "Schedule", "Backup", "BackupStorageLocation", "VolumeSnapshotLocation",
    "IngressRouteTCP", "IngressRouteUDP", "ServersTransport", "TLSOption", "TLSStore",
    "SecurityPolicy", "ClientTrafficPolicy", "BackendTrafficPolicy", "BackendConfig",
    "FrontendConfig", "ManagedCertificate", "TriggerAuthentication", "ImageStream",
    "ImageRepository", "ImagePolicy", "VMRule", "VMPodScrape", "VMServiceScrape",
    "AlertmanagerConfig",
  ]
}
