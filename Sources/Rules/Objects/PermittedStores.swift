import Inventory
import Kubernetes
import Text
import YAML

extension Objects {
  static let permittedStores = Rule(
    "objects/permitted-stores",
    title: "ClusterSecretStores permit the namespaces of their ExternalSecrets",
    problem: "Secret store does not permit the namespace",
    severity: .high,
    why: """
      A ClusterSecretStore with conditions serves only namespaces that match one of those \
      conditions. ExternalSecrets in other namespaces cannot create their Secrets.
      """,
    fix: """
      If the namespace should be able to read all secrets in the store, add it to spec.conditions. \
      Otherwise, use another store.
      """,
    examples: """
      # passes
      -- secret.yaml --
      apiVersion: external-secrets.io/v1
      kind: ExternalSecret
      metadata: {name: db, namespace: shop}
      spec:
        secretStoreRef: {name: vault, kind: ClusterSecretStore}
        data: [{secretKey: password, remoteRef: {key: db}}]
      ---
      apiVersion: external-secrets.io/v1
      kind: ClusterSecretStore
      metadata: {name: vault}
      spec: {provider: {fake: {data: []}}, conditions: [{namespaces: [bank]}, {namespaces: [shop]}]}
      # fails
      -- secret.yaml --
      apiVersion: external-secrets.io/v1
      kind: ExternalSecret
      metadata: {name: db, namespace: shop}
      spec:
        secretStoreRef: {name: ↓vault, kind: ClusterSecretStore}
        data: [{secretKey: password, remoteRef: {key: db}}]
      ---
      apiVersion: external-secrets.io/v1
      kind: ClusterSecretStore
      metadata: {name: vault}
      spec: {provider: {fake: {data: []}}, conditions: [{namespaces: [bank]}]}
      """,
    further: """
      # not assessed: the labels of the namespace are not known
      -- secret.yaml --
      apiVersion: external-secrets.io/v1
      kind: ExternalSecret
      metadata: {name: db, namespace: shop}
      spec:
        secretStoreRef: {name: vault, kind: ClusterSecretStore}
        data: [{secretKey: password, remoteRef: {key: db}}]
      ---
      apiVersion: external-secrets.io/v1
      kind: ClusterSecretStore
      metadata: {name: vault}
      spec: {provider: {fake: {data: []}}, conditions: [{namespaceSelector: {matchLabels: {team: a}}}]}
      """,
    judging: \.externalSecrets
  ) { secret, cluster in
    let reference = secret.spec["secretStoreRef"]
    guard reference["kind"]?.text == "ClusterSecretStore", let name = reference["name"],
      !(secret.spec["data"].items + secret.spec["dataFrom"].items).allSatisfy({
        $0["sourceRef"] != nil
      })
    else {
      return .notApplicable
    }
    let stores = cluster.objects("ClusterSecretStore", named: name.text ?? "")
    let conditions = stores.flatMap { $0.spec["conditions"].items }
    guard let first = conditions.first, stores.allSatisfy({ !$0.spec["conditions"].items.isEmpty })
    else { return .notApplicable }
    guard let namespace = secret.namespace, !hasPlaceholder(namespace) else {
      return .notAssessed(missing: .finalValues)
    }
    // `shouldProcessSecret` in `client_manager.go`: any part of any condition is enough.
    let answers: [Bool?] = conditions.map { condition in
      if condition["namespaces"].items.contains(where: { $0.text == namespace }) { return true }
      if condition["namespaceRegexes"].given != nil { return nil }
      guard let selector = LabelSelector(condition["namespaceSelector"]) else { return false }
      return cluster.traffic.namespaceMatches(selector, namespace)
    }
    if answers.contains(true) { return .passes }
    if answers.contains(nil) { return .notAssessed(missing: .objects("Namespace")) }
    return .fails(
      "uses ClusterSecretStore \(name.text ?? ""), which does not permit the namespace \(namespace)",
      at: name.location, related: [Related("the conditions", at: first.location)]
    ).relying(on: conditions + cluster.objects("Namespace", named: namespace).map(\.labels.node))
      .mitigated(
        by: cluster.isWhole
          || conditions.allSatisfy {
            LabelSelector($0["namespaceSelector"])?.readsMoreThanName != true
          }
          ? nil : "something else may label the namespace")
  }
}
