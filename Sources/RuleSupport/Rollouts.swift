public import Inventory
public import Kubernetes
import Text
import YAML

extension Cluster {
  /// The verdict on a selector that misses the pods of a Rollout only by labels that kustomize has added
  /// to it; nil for any other selector (argo-rollouts.readthedocs.io, "Kustomize Integration").
  public func missedRollout(_ rollout: Workload, by selector: Labels, of object: Object) -> Verdict?
  {
    guard rollout.kind == "Rollout", object.file.origins != nil, object.file === rollout.object.file
    else { return nil }
    let missed = selector.node.entries.filter { rollout.podLabels[$0.key] != $0.value.text }
    guard let first = missed.first,
      missed.count < selector.pairs.count || object.name == rollout.name,
      missed.allSatisfy({
        $0.value.location.path.lastPiece("/").hasPrefix("kustomization.")
          && rollout.object.labels[$0.key] == $0.value.text
      })
    else { return nil }
    // The configuration with which kustomize labels these pods too is usually loaded from a URL.
    if hasRemoteConfigurations || hasRemoteComponents {
      return .notAssessed(missing: .finalValues)
    }
    let labels = missed.map(\.key).firstNames
    let what =
      object.kind == "Service"
      ? "selects no pods of Rollout \(rollout.name)"
      : "is not selected by \(object.kind) \(object.name)"
    return .fails(
      "\(what): kustomize adds \(labels) to the selector, but not to a Rollout's pods",
      at: first.value.location,
      fix:
        Fix(
          "kustomize does not label a Rollout's pods, so add \(labels) to its pod template, with a patch if the values differ between overlays. NetworkPolicies that select these labels then apply too."
        )
    )
  }

  /// Whether it is an Argo Rollout with its own pod template, which is known as the controller gets it.
  /// One without a selector may be a patch. With a configuration from a URL, kustomize may change labels
  /// and replace vars.
  public func isFinalRollout(_ object: Object) -> Bool {
    guard object.kind == "Rollout", let pod = object.template, object.spec["selector"].given != nil,
      object.spec["workloadRef"].given == nil
    else { return false }
    if object.file.origins != nil { return !(hasRemoteConfigurations || hasRemoteComponents) }
    // Only a patch leaves out both the labels and an image.
    return !pod.labels.isEmpty || pod.containers.allSatisfy { $0.image != nil }
  }
}
