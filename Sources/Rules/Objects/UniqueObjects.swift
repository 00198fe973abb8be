import Inventory
import Kubernetes
import Text
import YAML

extension Objects {
  static let uniqueObjects = Rule(
    "objects/unique-objects",
    title: "Each object is defined once",
    problem: "Duplicate object",
    severity: .high,
    why: """
      If an object is defined twice, the definition that is applied last silently replaces the \
      other.
      """,
    fix: """
      If two Flux Kustomizations or Argo CD Applications deploy the object, first disable pruning \
      in both, or the change may delete it. Merge the definitions, or rename one if they are meant \
      to be separate objects.
      """,
    examples: """
      # passes
      -- Service a --
      spec.ports: [{port: 80}]
      -- Service b --
      spec.ports: [{port: 80}]
      # fails
      -- ConfigMap a --
      data: {size: small}
      -- ConfigMap ↓a --
      data: {size: large}
      # fails, mitigated: only the labels of the copy differ
      -- argo/apps.yaml --
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: apps}
      spec: {source: {path: apps}}
      -- apps/a.yaml --
      {apiVersion: v1, kind: Service, metadata: {name: a, namespace: shop, labels: {app: a}}, spec: {ports: [{port: 80}]}}
      -- apps/b.yaml --
      {apiVersion: v1, kind: Service, metadata: {name: ↓a, namespace: shop}, spec: {ports: [{port: 80}]}}
      """,
    further: """
      # passes: variants for different environments can be in several files
      -- Service a --
      spec.ports: [{port: 80}]
      -- b/s.yaml --
      apiVersion: v1
      kind: Service
      metadata: {name: a, namespace: shop}
      spec:
        selector: {app: a}
        ports: [{port: 80}]
      # not applicable: the API server generates the rest of the name
      {apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {generateName: a-}}
      # fails: one Application takes both subfolders
      -- argo/apps.yaml --
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: apps}
      spec: {source: {path: apps, directory: {recurse: true}}}
      -- apps/mail/a.yaml --
      {apiVersion: v1, kind: ConfigMap, metadata: {name: a, namespace: shop}, data: {size: small}}
      -- apps/wiki/a.yaml --
      {apiVersion: v1, kind: ConfigMap, metadata: {name: ↓a, namespace: shop}, data: {size: large}}
      # passes: the Application excludes one of them
      -- argo/apps.yaml --
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: apps}
      spec: {source: {path: apps, directory: {recurse: true, exclude: "wiki/*"}}}
      -- apps/mail/a.yaml --
      {apiVersion: v1, kind: ConfigMap, metadata: {name: a, namespace: shop}, data: {size: small}}
      -- apps/wiki/a.yaml --
      {apiVersion: v1, kind: ConfigMap, metadata: {name: a, namespace: shop}, data: {size: large}}
      # passes
      -- ConfigMap a --
      -- ConfigMap b/a --
      # passes: the same text twice changes nothing
      -- ConfigMap a --
      -- ConfigMap a --
      # fails: Argo CD deploys both files
      -- argo/apps.yaml --
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: apps}
      spec: {source: {path: apps}}
      -- apps/a.yaml --
      {apiVersion: v1, kind: ConfigMap, metadata: {name: a, namespace: shop}, data: {size: small}}
      -- apps/b.yaml --
      {apiVersion: v1, kind: ConfigMap, metadata: {name: ↓a, namespace: shop}, data: {size: large}}
      # fails: the folder was copied, and the name stayed
      -- argo/apps.yaml --
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: apps}
      spec: {source: {path: apps, directory: {recurse: true}}}
      -- apps/mail/a.yaml --
      {apiVersion: v1, kind: ConfigMap, metadata: {name: mail, namespace: shop}, data: {size: small}}
      -- apps/wiki/a.yaml --
      {apiVersion: v1, kind: ConfigMap, metadata: {name: ↓mail, namespace: shop}, data: {size: large}}
      # fails: Flux deploys both to one namespace
      -- clusters/berlin/sync.yaml --
      apiVersion: kustomize.toolkit.fluxcd.io/v1
      kind: Kustomization
      metadata: {name: flux-system, namespace: flux-system}
      spec: {path: apps/mail, targetNamespace: shop}
      ---
      apiVersion: kustomize.toolkit.fluxcd.io/v1
      kind: Kustomization
      metadata: {name: wiki, namespace: flux-system}
      spec: {path: apps/wiki, targetNamespace: shop}
      -- apps/mail/a.yaml --
      {apiVersion: v1, kind: Service, metadata: {name: a}, spec: {ports: [{port: 25}]}}
      -- apps/wiki/a.yaml --
      {apiVersion: v1, kind: Service, metadata: {name: ↓a}, spec: {ports: [{port: 80}]}}
      # passes: they differ only in labels
      -- clusters/berlin/sync.yaml --
      apiVersion: kustomize.toolkit.fluxcd.io/v1
      kind: Kustomization
      metadata: {name: flux-system, namespace: flux-system}
      spec: {path: apps/mail, targetNamespace: shop}
      ---
      apiVersion: kustomize.toolkit.fluxcd.io/v1
      kind: Kustomization
      metadata: {name: wiki, namespace: flux-system}
      spec: {path: apps/wiki, targetNamespace: shop}
      -- apps/mail/a.yaml --
      {apiVersion: v1, kind: Service, metadata: {name: a, labels: {app: mail}}, spec: {ports: [{port: 80}]}}
      -- apps/wiki/a.yaml --
      {apiVersion: v1, kind: Service, metadata: {name: a}, spec: {ports: [{port: 80}]}}
      # passes: Flux deploys one of them to another cluster
      -- clusters/berlin/sync.yaml --
      apiVersion: kustomize.toolkit.fluxcd.io/v1
      kind: Kustomization
      metadata: {name: flux-system, namespace: flux-system}
      spec: {path: apps/mail, targetNamespace: shop}
      ---
      apiVersion: kustomize.toolkit.fluxcd.io/v1
      kind: Kustomization
      metadata: {name: wiki, namespace: flux-system}
      spec: {path: apps/wiki, targetNamespace: shop, kubeConfig: {secretRef: {name: edge}}}
      -- apps/mail/a.yaml --
      {apiVersion: v1, kind: Service, metadata: {name: a}, spec: {ports: [{port: 25}]}}
      -- apps/wiki/a.yaml --
      {apiVersion: v1, kind: Service, metadata: {name: a}, spec: {ports: [{port: 80}]}}
      # passes: the definitions differ only in a note
      -- crds.yaml --
      {apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: a.b.io}, spec: {group: b.io}}
      ---
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: a.b.io, annotations: {controller-gen.kubebuilder.io/version: v0.5.0}}
      spec: {group: b.io}
      """,
    judging: \.objects, where: concerns
  ) { object, cluster in
    guard
      let first = cluster.firstTwin(of: object) ?? deployedTwin(of: object, in: cluster)
        ?? original(of: object, in: cluster) ?? builtTwin(of: object, in: cluster),
      Canonical.text(first.node) != Canonical.text(object.node), !grantTheSame(first, object)
    else { return .passes }
    if object.kind == "CustomResourceDefinition" {
      // Bundles of one project bring the same definition, from different generators.
      if first.spec.map(Canonical.text) == object.spec.map(Canonical.text) { return .passes }
      return .fails(
        "is also defined in \(first.location.path.shownPath), with a different spec",
        related: [Related("first definition", at: first.location)], fix: fixForDefinitions)
    }
    let isByHand = [first, object].contains {
      $0.file.origins == nil && cluster.inputs.deployment.isGitOps
        && ["argoproj.io", "kustomize.toolkit.fluxcd.io"].contains($0.group)
        && cluster.inputs.deployment.sourcesOfFiles[$0.file.path] == nil
    }
    if isByHand, first.file !== object.file {
      return .fails(
        "is also defined in \(first.location.path.shownPath)",
        related: [Related("first definition", at: first.location)]
      ).mitigated(by: "only one of the files may be applied")
    }
    let isRefused =
      first.file === object.file
      && cluster.inputs.deployment.refused.contains { $0.overlay == object.file.path }
    // The kustomization gives both their name, which is why it cannot be built.
    if isRefused, first.location.description == object.location.description {
      return .reportedElsewhere
    }
    if isRefused, first.location.path != object.location.path {
      return .fails(
        "is also defined in \(first.location.path.shownPath), and one kustomization includes both",
        related: [Related("first definition", at: first.location)], fix: fixForOneDeployer
      ).mitigated(by: "the kustomization cannot be built, so neither replaces the other")
    }
    // Each Kustomization may add labels of its own. Pruning either copy can still delete the object.
    // The values of a Secret are not kept, but those that SOPS has encrypted have a checksum.
    let isCopy: Bool =
      (first.file !== object.file || first.apiVersion != object.apiVersion)
      && object.namesItsPlace
      && (object.spec != nil || object.kind == "ConfigMap" || object.node["sops"]["mac"] != nil)
      && settings(of: first) == settings(of: object)
    let deployers = [first, object].map { cluster.inputs.deployment.sourcesOfFiles[$0.file.path] }
    let hasOneDeployer =
      !cluster.inputs.deployment.isGitOps || first.file === object.file
      || deployers[0]?.count == 1 && deployers[0] == deployers[1]
    return .fails(
      first.location.path == object.location.path
        ? "is defined more than once in this file"
        : "is also defined in \(first.location.path.shownPath), which is deployed too",
      related: [Related("first definition", at: first.location)],
      fix: hasOneDeployer ? fixForOneDeployer : nil
    ).mitigated(by: isCopy ? "both definitions have the same content" : nil)
  }

  private static let fixForOneDeployer: Fix =
    "Merge the definitions, or rename one if they are meant to be separate objects."

  private static let fixForDefinitions: Fix = """
    Keep the definition that matches the running release, and remove the other from the files. Do \
    not delete it from the cluster, and do not let a GitOps tool prune it: that deletes all \
    objects of its kind.
    """

  /// The same object in another file that one object of Flux or Argo CD deploys as it is.
  private static func deployedTwin(of object: Object, in cluster: Cluster) -> Object? {
    let sources = cluster.inputs.deployment.sourcesOfFiles
    guard !sources.isEmpty, object.kind != "Namespace", !hasPlaceholder(object.name),
      let own = sources[object.file.path]
    else { return nil }
    // Helm skips a definition that another chart has brought.
    let isOfCharts = object.sourceFolder.hasSuffix("crds") && object.kind.hasSuffix("Definition")
    let first = cluster.objects(object.kind, named: object.name).first {
      $0.group == object.group && $0.namespace == object.namespace
        && (!isOfCharts || $0.sourceFolder == object.sourceFolder)
        && sources[$0.file.path].map { !$0.isDisjoint(with: own) } == true
    }
    return first === object ? nil : first
  }

  /// The same part of an application, which another Kustomization of Flux builds from other files.
  /// Settings and sources are often shared on purpose, and Flux takes over its own installation.
  private static func builtTwin(of object: Object, in cluster: Cluster) -> Object? {
    guard object.template != nil || ["Service", "Ingress", "HelmRelease"].contains(object.kind),
      object.file.origins != nil, let namespace = object.namespace, namespace != "flux-system",
      !hasPlaceholder(namespace), !hasPlaceholder(object.name),
      cluster.goesToOnlyDestination(object), cluster.showsStartOfFlux
    else { return nil }
    let twins: [Object] = cluster.objects(object.kind, named: object.name).filter {
      $0.namespace == namespace && $0.group == object.group && $0.file.origins != nil
    }
    guard let first = twins.first, first.sourceFolder != object.sourceFolder,
      // Each Kustomization may add labels of its own to the same definition.
      first.spec.map(Canonical.text) != object.spec.map(Canonical.text),
      twins.allSatisfy({ $0.annotations["kustomize.toolkit.fluxcd.io/ssa"] == nil }),
      cluster.goesToOnlyDestination(first),
      // Argo CD may choose the destinations when it runs.
      cluster.objects("Application").isEmpty, cluster.objects("ApplicationSet").isEmpty
    else { return nil }
    return first
  }

  private static func settings(of object: Object) -> [[UInt8]?] {
    let node = object.node
    return [
      object.spec, object.metadata["annotations"], node["data"], node["binaryData"], node["sops"],
    ].map { $0.map(Canonical.text) }
  }

  /// Whether two roles differ only in the order of their lists, or in what these repeat.
  private static func grantTheSame(_ one: Object, _ other: Object) -> Bool {
    func rights(_ role: Object) -> Set<String> {
      Set(
        role.node["rules"].items.map { rule in
          let words = rule.entries.flatMap { list in
            list.value.items.map { "\(list.key)=\($0.text ?? "")" }
          }
          return Set(words).sorted().joined(separator: " ")
        })
    }
    return ["Role", "ClusterRole"].contains(one.kind) && rights(one) == rights(other)
      && ["metadata", "aggregationRule"].allSatisfy {
        one.node[$0].map(Canonical.text) == other.node[$0].map(Canonical.text)
      }
  }

  /// The object that this one was copied from without a new name: a folder of that one has the name, but
  /// none of this one.
  private static func original(of object: Object, in cluster: Cluster) -> Object? {
    guard cluster.inputs.deployment.isGitOps, object.namespace != nil,
      !object.kind.hasPrefix("Role"),
      !object.kind.hasSuffix("Repository")
    else { return nil }
    let twins = cluster.objects(object.kind, named: object.name).prefix(20)
    // Flux can merge objects, and deploy to other clusters.
    if twins.count < 2
      || twins.contains(where: { $0.annotations["kustomize.toolkit.fluxcd.io/ssa"] != nil })
    {
      return nil
    }
    let original = twins.first { other in
      guard other !== object, other.namespace == object.namespace, other.group == object.group
      else { return false }
      let (folders, own) = (other.sourceFolder.pieces("/"), object.sourceFolder.pieces("/"))
      guard folders.count == own.count else { return false }
      let different = zip(folders, own).filter { $0 != $1 }
      guard different.count == 1, let (named, copy) = different.first else { return false }
      return (object.name == named || object.name.hasPrefix(named + "-"))
        && !copy.contains(String(named))
    }
    return original.flatMap {
      cluster.objects("Kustomization").contains { $0.spec["kubeConfig"] != nil } ? nil : $0
    }
  }

  private static func concerns(_ object: Object, in _: Cluster) -> Bool {
    object.metadata["name"]?.text != nil
  }
}
