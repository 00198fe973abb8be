import Inventory
import Kubernetes
import Text
import YAML

extension Objects {
  static let existingNamespaces = Rule(
    "objects/existing-namespaces",
    title: "Objects are in namespaces that exist",
    problem: "Namespace does not exist",
    severity: .medium,
    why: """
      The API server rejects objects in a namespace that does not exist. If you restore the \
      cluster from these files, those objects will be missing.
      """,
    fix: "Add the Namespace to the files, or correct metadata.namespace.",
    needs: [.wholeCluster],
    examples: """
      # passes, complete
      -- Namespace --
      -- Service --
      spec.ports: [{port: 80}]
      # fails, complete
      {apiVersion: v1, kind: ConfigMap, metadata: {name: a, namespace: ↓shp}}
      -- Namespace --
      """,
    further: """
      # passes, complete
      -- Namespace --
      -- ConfigMap kube-system/a --
      # passes, complete: Argo CD creates the namespace
      -- argo/apps.yaml --
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: mail}
      spec:
        source: {path: mail}
        destination: {namespace: mail}
        syncPolicy: {syncOptions: [CreateNamespace=true]}
      -- mail/a.yaml --
      {apiVersion: v1, kind: ConfigMap, metadata: {name: a}}
      -- mail/shop.yaml --
      {apiVersion: v1, kind: Namespace, metadata: {name: shop}}
      # not assessed
      -- Service --
      spec.ports: [{port: 80}]
      """,
    judging: \.namespacePlaces
  ) { place, cluster in
    let namespaces = cluster.objects("Namespace", group: "")
    if namespaces.isEmpty { return .notAssessed(missing: .objects("Namespace")) }
    guard let name = place.object.namespace else { return .notApplicable }
    let builtIn = ["default", "kube-system", "kube-public", "kube-node-lease"]
    if builtIn.contains(name) || place.exists { return .passes }
    return .fails(
      "is in namespace \(name), which does not exist",
      at: place.object.metadata["namespace"]?.location
    ).missing(name)
  }
}

/// The first object of each namespace.
struct NamespacePlace: ObjectSubject {
  let object: Object
  let exists: Bool
}

extension Cluster {
  fileprivate var namespacePlaces: [NamespacePlace] {
    let names = Set(objects("Namespace", group: "").map(\.name)).union(namespacesCreatedByArgo)
    var seen: Set<String> = []
    return objects.compactMap { object in
      guard let name = object.namespace, seen.insert(name).inserted else { return nil }
      return NamespacePlace(object: object, exists: names.contains(name))
    }
  }
}
