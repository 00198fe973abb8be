import Inventory
public import Kubernetes
public import Text
import YAML

extension ObjectReference {
  /// Whether a placeholder hides the name. Two names with placeholders can still be compared.
  func isUnknown(beside similar: Lookalike?) -> Bool {
    hasPlaceholder(name) && !hasPlaceholder(similar?.name ?? "")
  }
}

extension ObjectReference: Subject {
  public var title: String { source.title }
  public var location: Location { node.location }
  public var apiObject: Object? { source }
  public var faultDetails: [String] {
    let plain: String = name.withoutGeneratedHash
    return ["\(kind) \(kind == "Secret" ? plain.ifValidName : plain)"]
  }

  /// Whether another rule reports it where the input is the whole cluster.
  var hasOwnRule: Bool {
    source.template != nil && kind != "Service" || source.group.hasSuffix(".k8s.io")
      || source.group == "autoscaling"
      || kind == "ServiceAccount"
  }
}

extension Cluster {
  var judgedReferences: [ObjectReference] {
    // Many variables take their values from one Secret.
    var seen: [ObjectReference] = []
    return (references + qualifiedDestinations).filter { one in
      if seen.last?.source !== one.source || seen.count > 64 {
        seen.removeAll(keepingCapacity: true)
      }
      if seen.contains(where: {
        $0.name == one.name && $0.kind == one.kind && $0.port?.text == one.port?.text
          && $0.namespace == one.namespace
      }) {
        return false
      }
      seen.append(one)
      return !(isWhole && one.hasOwnRule) && one.port?.text != "use-annotation"
        && one.source.spec["suspend"]?.bool != true
    }
  }

  /// The verdict on a reference between objects of Flux that leads nowhere; nil if the input may lack
  /// the target.
  func verdict(onAbsentFlux reference: ObjectReference, _ wanted: String) -> Verdict? {
    guard reference.isWithinFlux, reference.kind != "GitRepository", showsStartOfFlux else {
      return nil
    }
    let others = objects(reference.kind).prefix(500)
    if let meant = others.first(where: {
      // Another last letter tells tenants apart.
      $0 !== reference.source && Likeness($0.name, reference.name) == .typo
        && $0.name.dropLast() != reference.name.dropLast()
    }) {
      return .fails("\(wanted), which is not in the input; did you mean \(meant.name)?").missing(
        reference.name)
    }
    let notes = inputs.deployment
    if notes.flux.objects.contains("\(reference.kind)/\(reference.name)") {
      guard showsAllOfFlux else { return nil }
      return .fails("\(wanted), which nothing deploys").mitigated(by: "it may be applied by hand")
    }
    let isDependency = reference.kind == reference.source.kind
    guard showsAllOfFlux || isDependency && others.count > 9 && objects("ResourceSet").isEmpty
    else { return nil }
    // A tenant's repository deploys itself too.
    let isFirst =
      !objects("FluxInstance").isEmpty || !objects("Kustomization", named: "flux-system").isEmpty
    let isAll =
      isFirst && !notes.missing.contains { [.repository, .plugin, .unread].contains($0.kind) }
    return .fails("\(wanted), which is not in the repository")
      .mitigated(
        by: reference.kind == "HelmRelease"
          ? "a chart may create it" : isAll ? nil : "it may be in another repository")
  }

  /// Whether the input has the object with which Flux begins, and all that this leads to.
  private var showsAllOfFlux: Bool {
    let notes = inputs.deployment
    // What looks like another cluster may be a second start in the same one.
    let isOnlyStart =
      !notes.hasOtherClusters || !objects("Kustomization", named: "flux-system").isEmpty
    return showsStartOfFlux && isOnlyStart && notes.undeployable.isEmpty
      && objects("ResourceSet").isEmpty
      && notes.missing.allSatisfy { ![.repository, .unbuilt, .plugin, .unread].contains($0.kind) }
  }
}

extension Objects {
  /// Whether it is a backend of a route, whose other backends are built with it.
  static func isOnlyLostBackend(_ backend: ObjectReference, in cluster: Cluster) -> Bool {
    let route = backend.source
    guard backend.kind == "Service", route.file.origins != nil, !cluster.mayBeJoined(route),
      backend.namespace == route.namespace
    else { return false }
    let others = route.references.filter { $0.kind == "Service" && $0.name != backend.name }
    return !others.isEmpty && others.count < 50
      && others.allSatisfy { cluster.targets(of: $0).contains { $0.file === route.file } }
  }

  /// The Service beside a route that has its name and the port of the backend, if nothing leads to it.
  static func idleService(for backend: ObjectReference, in cluster: Cluster) -> Service? {
    let route = backend.source
    guard backend.kind == "Service", backend.namespace == route.namespace, !route.onlyRedirects,
      let port = backend.port?.text,
      let object = cluster.referenced("Service", route.name, from: route)
        // People mix up the name of a Service with that of its port.
        ?? cluster.placement.objects("Service", beside: route).first(where: {
          $0.spec["ports"].items.contains { $0["name"]?.text == backend.name }
        }),
      object.sourceFolder == route.sourceFolder, let service = Service(object),
      !cluster.traffic.hasClients(service)
    else { return nil }
    let hasPort = service.ports.contains { $0["port"]?.text == port || $0["name"]?.text == port }
    return hasPort ? service : nil
  }

  /// The only Service with the name of the backend of an Ingress, if its namespace has no Ingress and is
  /// a longer or shorter spelling of the right one: `shop-prod` and `shop-production`.
  static func strayBackend(
    for backend: ObjectReference, among services: [Object], in cluster: Cluster
  ) -> Object? {
    guard backend.kind == "Service", backend.source.kind == "Ingress", services.count == 1,
      let service = services.first, let own = backend.namespace, let other = service.namespace,
      own.hasPrefix(other) || other.hasPrefix(own), !backend.source.onlyRedirects,
      !own.dropFirst(other.count).hasPrefix("-"), !other.dropFirst(own.count).hasPrefix("-"),
      cluster.placement.objects("Ingress", beside: service).isEmpty
    else { return nil }
    return service
  }

  /// Whether a binding has the name of its service account in roleRef, and that of its role as a subject.
  static func isExchanged(_ role: ObjectReference, in cluster: Cluster) -> Bool {
    role.kind.hasSuffix("Role") && !cluster.objects("ServiceAccount", named: role.name).isEmpty
      && role.source.references.contains {
        $0.kind == "ServiceAccount" && cluster.targets(of: $0).isEmpty
          && !cluster.objects(role.kind, named: $0.name).isEmpty
      }
  }

  /// The service account of the same name that is written beside a binding or workload, if that does not name it.
  static func unboundAccount(for subject: ObjectReference, among accounts: [Object])
    -> Object?
  {
    guard subject.kind == "ServiceAccount",
      subject.source.kind.hasSuffix("Binding") || subject.source.template != nil,
      accounts.count == 1,
      let account = accounts.first, account.sourceFolder == subject.source.sourceFolder,
      account.file === subject.source.file,
      !subject.source.references.contains(where: {
        $0.name == account.name && $0.namespace == account.namespace
      })
    else { return nil }
    return account
  }

  /// The verdict if the target was in the input of an earlier audit.
  static func removedTarget(of reference: ObjectReference, _ wanted: String, in cluster: Cluster)
    -> Verdict?
  {
    guard let file = cluster.formerFile(for: reference) else { return nil }
    let successor = cluster.successor(of: file, for: reference)
    let state = successor == nil ? "deployed" : "among the manifests"
    return .fails(
      "\(wanted), which is no longer \(state) (it was in \(file))",
      fix: """
        Restore the object, or update the reference if you renamed or moved it. If it is now created \
        outside this input, waive the finding until the baseline is written again.
        """
    ).leadingMinor(["objects/existing-settings"]).mitigated(
      by: successor.map { "\($0) may create it" }
    )
    .mitigated(by: reference.getsNoTraffic ? "its weight is 0" : nil).asNew
  }

  /// The verdict if the kind in a reference of Flux differs from a valid one only in case.
  static func wrongCase(of reference: ObjectReference, _ wanted: String) -> Verdict? {
    let kinds = [
      "GitRepository", "HelmRepository", "OCIRepository", "HelmChart", "ConfigMap", "Secret",
    ]
    guard reference.isWithinFlux,
      let kind = kinds.first(where: { $0.lowercased() == reference.kind.lowercased() }),
      kind != reference.kind
    else { return nil }
    return .fails(
      "\(wanted), but kinds are case-sensitive", fix: Fix("Set kind: \(kind) in the reference."))
  }

  /// The verdict if the target is in a wrong place, and only an unrelated chart could add it.
  static func misplacedTarget(of reference: ObjectReference, _ wanted: String, in cluster: Cluster)
    -> Verdict?
  {
    guard reference.kind == "ServiceAccount", reference.source.template != nil,
      let account = unboundAccount(
        for: reference, among: cluster.objects(reference.kind, named: reference.name)),
      let namespace = account.namespace, !hasPlaceholder(namespace),
      !hasCapitalPlaceholder(namespace)
    else { return wrongScope(of: reference, wanted, in: cluster) }
    return Verdict.fails(
      "\(wanted) in namespace \(reference.namespace ?? ""), but it exists only in \(namespace)",
      related: [Related("the ServiceAccount", at: account.location)]
    ).mitigated(by: "a chart or a remote base may create it")
  }

  /// The verdict if the object exists for a namespace and is wanted for the cluster, or the reverse.
  static func wrongScope(of reference: ObjectReference, _ wanted: String, in cluster: Cluster)
    -> Verdict?
  {
    if ["SecretStore", "Role"].contains(reference.kind),
      cluster.objects(reference.kind, named: reference.name).isEmpty,
      let other = cluster.objects("Cluster" + reference.kind, named: reference.name).first,
      // Charts often make a Role and a ClusterRole of one name.
      reference.kind != "Role" || cluster.isWhole
        || other.sourceFolder == reference.source.sourceFolder
    {
      return .fails(
        "\(wanted), but that is a \(other.kind)",
        related: [Related("the \(other.kind)", at: other.location)],
        fix: reference.kind == "Role"
          ? "Set kind: ClusterRole in roleRef. roleRef cannot be changed, so delete the binding first."
          : "Set kind: ClusterSecretStore in secretStoreRef.")
    }
    guard reference.kind == "ClusterSecretStore",
      let own = cluster.referenced("SecretStore", reference.name, from: reference.source),
      own.name == reference.name
    else { return nil }
    return Verdict.fails(
      "\(wanted), but that is a SecretStore",
      related: [Related("the SecretStore", at: own.location)],
      fix: "Set kind: SecretStore in secretStoreRef."
    ).mitigated(by: cluster.isWhole ? nil : "the platform may provide one with this name")
  }

  static func port(of reference: ObjectReference, among services: [Service]) -> Verdict {
    let isOfRoute = reference.source.group == "route.openshift.io"
    guard !reference.hasOwnRule,
      let port = isOfRoute ? reference.source.spec["port"]["targetPort"].given : reference.port,
      let text = port.text,
      let service = services.first,
      service.name == reference.name,
      !services.contains(where: { $0.type == "ExternalName" })
    else { return .passes }
    // Without a spec, it is only a patch for the Service.
    if services.allSatisfy({ $0.object.spec == nil }) {
      return .notAssessed(missing: .wholeCluster)
    }
    if isOfRoute {
      // With several backends, another port would break those that work.
      return reference.source.spec["alternateBackends"].given == nil
        ? targetPort(port, among: services, service) : .passes
    }
    let ports = services.flatMap(\.ports).flatMap { [$0["port"], $0["name"]] }
    if ports.contains(where: { $0?.text == text }) { return .passes }
    return .fails(
      "routes to port \(text), which Service \(service.name) does not expose", at: port.location,
      related: [Related("the Service", at: service.location)],
      fix: service.ports.isEmpty
        ? "Add the port to the Service, which has none."
        : Fix(
          "Use one of the Service's ports: \(service.ports.compactMap { $0["port"]?.text }.firstNames)."
        )
    ).relying(on: ports)
  }

  /// A Route names the port of an endpoint: its name or the pod's number (openshift/router, `endpointsForAlias`).
  private static func targetPort(_ port: Node, among services: [Service], _ service: Service)
    -> Verdict
  {
    let all = services.flatMap(\.ports)
    let targets = all.map(\.targetPort)
    let valid = targets.filter { $0?.int != nil } + all.map { $0["name"] }
    if valid.contains(where: { $0?.text == port.text }) { return .passes }
    if all.isEmpty || service.selector.isEmpty
      || Int(port.text ?? "") != nil && targets.contains(where: { $0?.int == nil })
    {
      return .notApplicable
    }
    return .fails(
      "has targetPort \(port.text ?? ""), which is neither a port name nor a targetPort of Service \(service.name)",
      at: port.location, related: [Related("the Service", at: service.location)],
      fix:
        "Set port.targetPort to the name of the Service's port, or to the number of the pod's port."
    ).relying(on: valid)
  }
}

extension Objects {
  static let fixForUnlisted: Fix = """
    Unless the file is applied by hand, list it under resources in its kustomization. Pruning can \
    then delete its objects, including claims and their data. For a SOPS-encrypted Secret, set up \
    decryption first, or the ciphertext will replace the values.
    """
}
