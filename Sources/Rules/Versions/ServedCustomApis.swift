import Flags
import Inventory
import Kubernetes
import Text
import YAML

extension Versions {
  static let servedCustomApis = Rule(
    "versions/served-custom-apis",
    title: "Custom resources use a version that their definition serves",
    problem: "Definition does not serve the API version",
    severity: .high, urgency: .broken,
    why: """
      The API server rejects a custom resource in a version that its CustomResourceDefinition does \
      not serve. This often happens when manifests and an add-on are upgraded separately.
      """,
    fix: """
      Use a version that the definition serves, and check the fields against its schema. \
      Alternatively, upgrade the add-on and its definitions first.
      """,
    examples: """
      -- CustomResourceDefinition --
      spec.group: example.org
      spec.names: {kind: Thing, plural: things}
      spec.versions: [{name: v1beta1, served: true}, {name: v1alpha1, served: false}]
      # passes, complete
      -- a.yaml --
      {apiVersion: example.org/v1beta1, kind: Thing, metadata: {name: a}}
      # fails, complete
      -- a.yaml --
      {apiVersion: ↓example.org/v1, kind: Thing, metadata: {name: a}}
      """,
    further: """
      # fails, complete: one upgrade helps both objects
      -- a.yaml --
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: shops.example.org}
      spec: {group: example.org, names: {kind: ↓Shop}, versions: [{name: v1beta1}]}
      ---
      {apiVersion: example.org/v1, kind: Shop, metadata: {name: a}}
      ---
      {apiVersion: example.org/v1, kind: Shop, metadata: {name: b}}
      # fails, complete: a known removal, which the definition confirms
      -- a.yaml --
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: issuers.cert-manager.io}
      spec: {group: cert-manager.io, names: {kind: Issuer}, versions: [{name: v1}]}
      ---
      {apiVersion: ↓cert-manager.io/v1alpha2, kind: Issuer, metadata: {name: a}}
      # not assessed: the cluster may have another definition
      -- a.yaml --
      {apiVersion: example.org/v1, kind: Thing, metadata: {name: a}}
      # fails, complete: the version of the chart tells what it serves
      -- secrets.yaml --
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: external-secrets, namespace: external-secrets}
      spec:
        chart: {spec: {chart: external-secrets, version: 0.20.1, sourceRef: {kind: HelmRepository, name: charts}}}
      ---
      apiVersion: ↓external-secrets.io/v1beta1
      kind: ExternalSecret
      metadata: {name: db, namespace: shop}
      spec: {}
      """,
    judging: \.definedObjects
  ) { subject, cluster in
    let object = subject.newer.first ?? subject.object
    if subject.isServed { return .passes }
    let end = CustomEnds.end(of: object)
    guard cluster.installsItsDefinitions else {
      // versions/current-custom-apis reports a known removal.
      return end == nil ? .notAssessed(missing: .wholeCluster) : .notApplicable
    }
    if !subject.newer.isEmpty {
      return Verdict.fails(
        "serves only \(subject.served.sorted().firstNames), but \(subject.newer.count) objects use a newer version, such as \(object.apiVersion)",
        at: subject.object.spec["names"]["kind"]?.location,
        related: subject.newer.prefix(9).map { Related($0.title, at: $0.location) },
        fix:
          "Upgrade the add-on and its definitions. If the cluster already has a newer release, update this outdated copy."
      ).listing(subject.newer.map { $0.title })
    }
    return .fails(
      "uses \(object.apiVersion), but its definition serves only \(subject.served.sorted().firstNames)",
      at: object.node["apiVersion"]?.location,
      fix: end.flatMap {
        $0.isSameKind && subject.served.contains(String($0.replacement.lastPiece("/")))
          ? change(object, $0) : nil
      })
  }
}

/// A custom resource with the versions that the definitions of its kind serve.
private struct DefinedObject: ObjectSubject {
  let object: Object
  let served: Set<String>
  /// If `object` is the definition itself, the custom resources for which it is too old.
  var newer: [Object] = []

  var isServed: Bool { served.contains(String((newer.first ?? object).apiVersion.lastPiece("/"))) }
}

extension Cluster {
  /// Whether the definitions in the input are those of the cluster.
  fileprivate var installsItsDefinitions: Bool { isWhole || inputs.deployment.isGitOps }

  /// The custom resources in a version that the cluster's definition does not serve.
  var rejectedByDefinitions: Set<ObjectIdentifier> {
    guard installsItsDefinitions else { return [] }
    return Set(definedObjects.filter { !$0.isServed }.map { ObjectIdentifier($0.object) })
  }

  fileprivate var definedObjects: [DefinedObject] {
    var served: [String: Set<String>] = [:]
    var definitions: [String: Object] = [:]
    for definition in objects("CustomResourceDefinition", group: "apiextensions.k8s.io") {
      let spec = definition.spec
      let names =
        spec["versions"].items.filter { $0["served"]?.bool != false }.map { $0["name"] } + [
          spec["version"]
        ]
      let key = "\(spec["group"]?.text ?? "") \(spec["names"]["kind"]?.text ?? "")"
      definitions[key] = definition
      served[key, default: []].formUnion(names.compactMap { $0?.text })
    }
    // Its chart stopped serving v1beta1 in 0.17.0, unless a value asks for it.
    if let release = onlyRelease(of: "external-secrets"), let version = release.exactVersion,
      version >= Version(major: 0, minor: 17), release.values["installCRDs"].text != "false",
      release.values["crds"]["unsafeServeV1Beta1"].text ?? "false" == "false"
    {
      for kind in ["ExternalSecret", "ClusterExternalSecret", "SecretStore", "ClusterSecretStore"] {
        served["external-secrets.io \(kind)", default: []].insert("v1")
      }
    }
    if served.isEmpty { return [] }
    var subjects: [DefinedObject] = []
    var newer: [String: [Object]] = [:]
    for object in objects where object.group.holds(".") {
      let key = "\(object.group) \(object.kind)"
      guard let versions = served[key], !versions.isEmpty else { continue }
      // With the suffix, v1 sorts after v1alpha1 and v1beta1.
      let own = "\(object.apiVersion.lastPiece("/"))z"
      if definitions[key] != nil, versions.allSatisfy({ "\($0)z" < own }),
        CustomEnds.end(of: object) == nil
      {
        newer[key, default: []].append(object)
      } else {
        subjects.append(DefinedObject(object: object, served: versions))
      }
    }
    for key in newer.keys.sorted() {
      guard let users = newer[key], let definition = definitions[key], let versions = served[key]
      else { continue }
      subjects.append(
        users.count > 1
          ? DefinedObject(object: definition, served: versions, newer: users)
          : DefinedObject(object: users[0], served: versions))
    }
    return subjects
  }
}
