import Inventory
import Kubernetes
import YAML

extension Objects {
  static let guardedPruning = Rule(
    "objects/guarded-pruning",
    title: "Argo CD does not delete everything when a source is empty",
    problem: "An empty source deletes the whole application",
    severity: .medium, urgency: .irreversible,
    why: """
      With prune and allowEmpty, Argo CD deletes all objects of an application when its source \
      renders nothing, for example because of a mistake in a template or a renamed folder.
      """,
    fix: """
      Remove allowEmpty: true. Argo CD then reports an error instead of syncing an empty source.
      """,
    examples: """
      # fails
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: shop, namespace: argocd}
      spec:
        syncPolicy: {automated: {prune: true, allowEmpty: ↓true}}
      # passes
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: shop, namespace: argocd}
      spec:
        syncPolicy: {automated: {prune: true}}
      """,
    further: """
      # fails
      apiVersion: argoproj.io/v1alpha1
      kind: ApplicationSet
      metadata: {name: shop, namespace: argocd}
      spec:
        template:
          spec:
            syncPolicy: {automated: {prune: true, allowEmpty: ↓true}}
      # passes: someone has to confirm it
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: shop, namespace: argocd}
      spec:
        syncPolicy:
          automated: {prune: true, allowEmpty: true}
          syncOptions: [Prune=confirm]
      # not applicable: changes are not synced automatically
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: shop, namespace: argocd}
      spec: {syncPolicy: {syncOptions: [CreateNamespace=true]}}
      """,
    judging: \.applications
  ) { object, _ in
    let spec = object.applicationSpec
    let policy = spec["syncPolicy"]
    guard let automated = policy["automated"], automated["enabled"]?.bool != false else {
      return .notApplicable
    }
    let isGuarded = policy["syncOptions"].items.contains {
      ["Prune=confirm", "Prune=false"].contains($0.text)
    }
    guard automated["prune"]?.bool == true, let empty = automated["allowEmpty"],
      empty.bool == true, !isGuarded
    else { return .passes }
    return .fails(
      "prunes all of its objects when its source is empty (allowEmpty: true)", at: empty.location)
  }
}

extension Cluster {
  fileprivate var applications: [Object] {
    objects("Application", group: "argoproj.io") + objects("ApplicationSet", group: "argoproj.io")
  }
}
