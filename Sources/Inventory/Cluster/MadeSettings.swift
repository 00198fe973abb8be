public import Kubernetes
import Text
import YAML

/// The ConfigMaps and Secrets that are not written in the inputs, but made from objects that are:
/// by operators, by controllers, and by the generators of kustomizations.
struct MadeSettings: Sendable {
  /// The makers by `kind/name` of what they make.
  fileprivate var makers: [String: Makers] = [:]
  /// Objects by name from which an operator makes others that begin with it, as far as is known. What
  /// it made of those that were read from a cluster is in the input too.
  private var operated: [String: Makers] = [:]

  init(objects: [Object], configurations: [Object]) {
    for object in objects {
      if object.mayMakeOthers, object.metadata["uid"] == nil, !object.name.isEmpty {
        operated[object.name, default: Makers()].add(object)
      }
      // Crossplane writes what its resources can be reached with into a Secret, whatever their kind.
      let connection = object.spec["writeConnectionSecretToRef"]["name"]?.text
      // OpenShift writes a certificate for a Service that asks for one.
      let serving = object.annotations["service.beta.openshift.io/serving-cert-secret-name"]
      // The operator of 1Password writes one for a Deployment that names an item.
      let item = object.annotations["operator.1password.io/item-name"]
      // The operator of Prometheus makes one Service for all servers of a kind.
      if object.group == "monitoring.coreos.com",
        ["Prometheus", "Alertmanager"].contains(object.kind)
      {
        makers["Service/\(object.kind.lowercased())-operated", default: Makers()].add(object)
      }
      for name in Self.secrets(of: object) + [connection, serving, item].compactMap({ $0 }) {
        makers["Secret/\(name)", default: Makers()].add(object)
      }
      if object.kind == "Secret" || object.kind == "ConfigMap", object.metadata["uid"] == nil,
        object.metadata["annotations"] != nil, object.namespacesOfCopies != []
      {
        makers["\(object.kind)/\(object.name)", default: Makers()].add(object)
      }
      for name in Self.configMaps(of: object) {
        makers["ConfigMap/\(name)", default: Makers()].add(object)
      }
    }
    for object in configurations where object.kind == "Kustomization" || object.kind == "Component"
    {
      for (list, kind) in [("configMapGenerator", "ConfigMap"), ("secretGenerator", "Secret")] {
        for item in object.node[list].items {
          guard let name = item["name"]?.text else { continue }
          makers["\(kind)/\(name)", default: Makers()].add(object)
        }
      }
    }
  }

  /// Those that may make it in a namespace, and perhaps others; all if that is nil.
  func makers(of kind: String, _ name: String, in namespace: String?) -> [Object] {
    ([makers["\(kind)/\(name)"]] + operators(of: name)).flatMap { $0?.near(namespace) ?? [] }
  }

  /// `db` may make `db`, `db-app` and `postgres.db.credentials`.
  private func operators(of name: String) -> [Makers?] {
    if operated.isEmpty { return [] }
    let dots = name.pieces(".").map(String.init)
    var start = ""
    let starts = name.pieces("-", keepingEmpty: true).map { part in
      start += start.isEmpty ? String(part) : "-\(part)"
      return start
    }
    return Set(starts + dots).sorted().map { operated[$0] }
  }

  /// The names of the Secrets that the controller of the object's kind makes.
  static func secrets(of object: Object) -> [String] {
    let spec = object.spec
    func name(_ node: Node?) -> [String] { [node?.text ?? object.name] }
    switch object.kind {
    // cert-manager's ingress-shim and its counterpart for gateways.
    case "Ingress" where object.asksForCertificates:
      return spec["tls"].items.compactMap { $0["secretName"]?.text }
    case "Gateway" where object.asksForCertificates:
      return spec["listeners"].items.flatMap { $0["tls"]["certificateRefs"].items }
        .compactMap { $0["name"]?.text }
    case "ClusterPolicy", "Policy", "GeneratingPolicy": return generated("Secret", by: object)
    // The name in the template is overwritten (bitnami-labs/sealed-secrets, `Unseal`).
    case "SealedSecret": return [object.name]
    case "ExternalSecret": return name(spec["target"]["name"])
    case "ClusterExternalSecret":
      return name(
        spec["externalSecretSpec"]["target"]["name"] ?? spec["externalSecretName"])
    case "SopsSecret": return spec["secretTemplates"].items.compactMap { $0["name"]?.text }
    case "Certificate":
      return [spec["secretName"]?.text].compactMap { $0 }
    case "VaultStaticSecret", "VaultDynamicSecret", "VaultPKISecret":
      return name(spec["destination"]["name"])
    case "SecretProviderClass":
      return spec["secretObjects"].items.compactMap { $0["secretName"]?.text }
    case "InfisicalSecret":
      let listed = spec["managedKubeSecretReferences"].items.compactMap { $0["secretName"]?.text }
      return listed.isEmpty ? name(spec["managedSecretReference"]["secretName"]) : listed
    case "DopplerSecret": return name(spec["managedSecret"]["name"])
    case "AzureKeyVaultSecret": return name(spec["output"]["secret"]["name"])
    case "VaultSecret" where object.group == "redhatcop.redhat.io":
      return name(spec["output"]["name"])
    case "BitwardenSecret": return name(spec["secretName"])
    case "OnePasswordItem", "ClusterSecret", "KafkaUser", "ObjectBucketClaim", "Bundle":
      return [object.name]
    case "Cluster" where object.group == "postgresql.cnpg.io":
      return ["app", "superuser", "ca", "server", "replication"].map { "\(object.name)-\($0)" }
    default: return []
    }
  }

  private static func configMaps(of object: Object) -> [String] {
    if object.group == "kyverno.io" { return generated("ConfigMap", by: object) }
    return ["ObjectBucketClaim", "Bundle"].contains(object.kind) ? [object.name] : []
  }

  /// The names of the objects that a policy of Kyverno generates.
  private static func generated(_ kind: String, by policy: Object) -> [String] {
    policy.spec["rules"].items.filter { $0["generate"]["kind"]?.text == kind }.compactMap {
      $0["generate"]["name"]?.text
    }
  }
}

extension Cluster {
  /// Whether something in the inputs makes the ConfigMap or Secret of this name that an object uses.
  /// `namespace` is where it is looked for, if not in that of the object.
  public func makes(_ kind: String, _ name: String, for object: Object, in namespace: String? = nil)
    -> Bool
  {
    maker(of: kind, name, for: object, in: namespace) { _ in true } != nil
  }

  /// The objects, in any namespace, that say they make a Secret of this name.
  public func writers(ofSecret name: String) -> [Object] {
    madeSettings.makers["Secret/\(name)"]?.all ?? []
  }

  private var madeSettings: MadeSettings {
    cache.madeSettings.value { MadeSettings(objects: objects, configurations: configurations) }
  }

  /// The first of the objects that may make it for which `counts` is true.
  public func maker(
    of kind: String, _ name: String, for object: Object, in namespace: String?,
    where counts: (Object) -> Bool
  ) -> Object? {
    madeSettings.makers(of: kind, name, in: namespace ?? object.namespace).first { maker in
      counts(maker)
        && (maker.makesAnywhere
          || (namespace == nil || namespace == object.namespace
            ? sharesNamespace(maker, object) : maker.namespace == namespace)
          || maker.targetNamespace.map { $0 == namespace ?? object.namespace } == true
          || (maker.namespacesOfCopies?.contains { $0 == namespace ?? object.namespace ?? $0 }
            ?? true))
    }
  }
}

/// The objects that make things of one name, which hundreds of namespaces may have.
private struct Makers: Sendable {
  private(set) var all: [Object] = []
  /// Under nil are those that are bound to none.
  private var byNamespace: [String?: [Object]] = [:]

  mutating func add(_ object: Object) {
    all.append(object)
    let own = object.targetNamespace ?? object.namespace
    let others = object.makesAnywhere ? nil : object.namespacesOfCopies
    for namespace in others.map({ Set([own] + $0) }) ?? [nil] {
      byNamespace[namespace, default: []].append(object)
    }
  }

  func near(_ namespace: String?) -> [Object] {
    namespace == nil ? all : byNamespace[namespace, default: []] + byNamespace[nil, default: []]
  }
}

extension Object {
  /// These make one in many namespaces, or set the namespace of what stands beside them.
  fileprivate var makesAnywhere: Bool {
    switch kind {
    case "ClusterExternalSecret", "ClusterSecret", "ClusterPolicy", "Bundle", "Kustomization",
      "Component":
      true
    default: false
    }
  }

  /// The namespace to which it writes its Secret, if it names one.
  fileprivate var targetNamespace: String? {
    (spec["writeConnectionSecretToRef"]["namespace"] ?? spec["managedSecret"]["namespace"]
      ?? spec["managedSecretReference"]["secretNamespace"])?.text
  }

  /// The annotations of the object, and of the Secret that it makes.
  private var annotationsOfSecret: [Node.Entry] {
    [
      metadata, spec["secretTemplate"], spec["template"]["metadata"],
      spec["target"]["template"]["metadata"],
    ]
    .flatMap { $0["annotations"].entries }
  }

  /// Where Reflector, the replicator of mittwald or kubed copies it, or the Secret that it makes; nil if
  /// that may be anywhere, as with patterns and selectors.
  fileprivate var namespacesOfCopies: [String]? {
    let notes = annotationsOfSecret
    if notes.isEmpty { return [] }
    func value(_ key: String) -> String? { notes.first { $0.key == key }?.value.text }
    func names(_ key: String) -> [String]? {
      let names = (value(key) ?? "").pieces(atAnyOf: ", ").map(String.init)
      let arePlain = names.joined().allSatisfy { $0.isLowercase || $0.isNumber || $0 == "-" }
      return arePlain && !names.isEmpty ? names : nil
    }
    let (reflector, replicator) = (
      "reflector.v1.k8s.emberstack.com/reflection-", "replicator.v1.mittwald.de/replicate-to"
    )
    if value(replicator + "-matching") != nil || value("kubed.appscode.com/sync") != nil {
      return nil
    }
    if value(replicator) != nil { return names(replicator) }
    guard ["allowed", "auto-enabled"].allSatisfy({ value(reflector + $0)?.lowercased() == "true" })
    else { return [] }
    let allowed = names(reflector + "allowed-namespaces")
    return names(reflector + "auto-namespaces")?.filter { allowed?.contains($0) ?? true } ?? allowed
  }
}

extension Object {
  /// Whether an annotation of an Ingress or a Gateway makes cert-manager issue its certificates
  /// (cert-manager.io, "Annotated Ingress resource").
  public var asksForCertificates: Bool {
    annotations["cert-manager.io/issuer"] != nil
      || annotations["cert-manager.io/cluster-issuer"] != nil
      // It has no effect without a default issuer, and a dump would show what was issued.
      || annotations["kubernetes.io/tls-acme"] == "true" && !isFromCluster
  }
}
