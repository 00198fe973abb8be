import Inventory
import Kubernetes
import Text
import YAML

extension Objects {
  static let existingKeys = Rule(
    "objects/existing-keys",
    title: "Keys that custom resources read from ConfigMaps and Secrets exist",
    problem: "ConfigMap or Secret key does not exist",
    severity: .high,
    why: """
      The API server accepts a custom resource that refers to a missing key. Its controller cannot \
      read the value, so the release is not installed, or the feature does not work.
      """,
    fix: """
      Correct the key in the reference, or add it to the ConfigMap or Secret. Keep the existing \
      keys, which others may read. Without valuesKey, a HelmRelease reads the key values.yaml.
      """,
    examples: """
      # passes
      -- web.yaml --
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: web, namespace: shop}
      spec:
        interval: 1h
        valuesFrom: [{kind: ConfigMap, name: values, valuesKey: values.yml}]
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: values, namespace: shop}
      data: {values.yml: "replicas: 2"}
      # fails
      -- web.yaml --
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: web, namespace: shop}
      spec:
        interval: 1h
        valuesFrom: [{kind: ConfigMap, name: ↓values}]
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: values, namespace: shop}
      data: {values.yml: "replicas: 2"}
      """,
    further: """
      # not applicable: Flux skips an optional key
      -- web.yaml --
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: web, namespace: shop}
      spec:
        interval: 1h
        valuesFrom: [{kind: ConfigMap, name: values, optional: true}]
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: values, namespace: shop}
      data: {values.yml: "replicas: 2"}
      # fails
      -- queue.yaml --
      apiVersion: keda.sh/v1alpha1
      kind: TriggerAuthentication
      metadata: {name: queue, namespace: shop}
      spec: {secretTargetRef: [{parameter: host, name: db, key: ↓host}]}
      ---
      apiVersion: external-secrets.io/v1
      kind: ExternalSecret
      metadata: {name: db, namespace: shop}
      spec:
        secretStoreRef: {name: vault, kind: ClusterSecretStore}
        data: [{secretKey: password, remoteRef: {key: db}}]
      # not assessed
      -- queue.yaml --
      apiVersion: keda.sh/v1alpha1
      kind: TriggerAuthentication
      metadata: {name: queue, namespace: shop}
      spec: {secretTargetRef: [{parameter: host, name: db, key: host}]}
      """,
    judging: \.keyReaders
  ) { reader, cluster in
    var (isUnknown, isFound) = (false, false)
    var faults = Faults()
    for (kind, reference) in reader.references {
      guard let named = reference["name"], let name = named.text, !named.isUnknown else { continue }
      let field = reference["key"] ?? reference["valuesKey"]
      let key = field?.text ?? "values.yaml"
      let user = reader.object
      let written =
        kind == "Secret" && !cluster.isWhole
        ? cluster.writtenSecret(name, lacking: key, for: user) : nil
      guard let keys = written?.keys ?? cluster.keys(of: kind, name, for: user) else {
        // A whole cluster without the object has no keys to compare.
        isUnknown = isUnknown || !(cluster.isWhole && cluster.shows(kind))
        continue
      }
      isFound = true
      if keys.contains(key) { continue }
      let failure = Verdict.fails(
        "needs key \(key), but \(kind) \(name) has only \(keys.firstNames)",
        at: (field ?? named).location
      ).mitigated(
        by: written?.isCertain == false ? "the Secret in the cluster may have other keys" : nil)
      // Without the key: people write the password there by mistake.
      faults.add(failure, as: "key of \(name.asSecretName)")
    }
    if let failure = faults.verdict { return failure }
    if isUnknown {
      return .notAssessed(missing: cluster.isWhole ? .objects("Secret") : .wholeCluster)
    }
    return isFound ? .passes : .notApplicable
  }
}

/// A custom resource, and its references to single keys in its own namespace.
private struct KeyReader: ObjectSubject {
  let object: Object
  let references: [(kind: String, node: Node)]
}

extension Cluster {
  fileprivate var keyReaders: [KeyReader] {
    objects.compactMap { object in
      let references = object.keyReferences.filter { _, node in
        node["optional"]?.bool != true && node["namespace"] == nil
      }
      return references.isEmpty ? nil : KeyReader(object: object, references: references)
    }
  }
}

extension Object {
  fileprivate var keyReferences: [(kind: String, node: Node)] {
    // The values of a chart can be for another namespace.
    if group == "helm.toolkit.fluxcd.io" {
      return spec["valuesFrom"].items.map { ($0["kind"]?.text ?? "", $0) }
    }
    let groups = [
      "keda.sh", "cert-manager.io", "postgresql.cnpg.io", "barmancloud.cnpg.io",
      "monitoring.coreos.com", "external-secrets.io", "k8s.mariadb.com",
    ]
    guard groups.contains(group), namespace != nil, !isClusterScoped,
      kind == "Cluster" || !kind.hasPrefix("Cluster")
    else { return [] }
    return (spec?.descendants(limit: 500) ?? []).compactMap { field, node in
      // cert-manager creates the key of an account.
      guard node["name"] != nil, node["key"] != nil, field != "privateKeySecretRef" else {
        return nil
      }
      return (
        (node["type"]?.text ?? field).lowercased().holds("configmap") ? "ConfigMap" : "Secret", node
      )
    }
  }
}
