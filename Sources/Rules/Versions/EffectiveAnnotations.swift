import Flags
import Inventory
import Kubernetes
import Text
import YAML

extension Versions {
  static let effectiveAnnotations = Rule(
    "versions/effective-annotations",
    title: "Annotations still have an effect",
    problem: "Annotation has no effect",
    severity: .medium,
    why: """
      Kubernetes ignores annotations of removed features, so the pod runs without the setting. For \
      example, a pod with the old seccomp annotation has no seccomp profile.
      """,
    fix: Fix(
      byMessage: """
        Replace the annotation with the field shown in the message. Test the pod, because the \
        setting has not been active.
        """),
    aliases: ["C-0294"],
    traits: [.design],
    examples: """
      # passes
      -- Pod --
      # fails
      -- Pod --
      metadata.annotations: {seccomp.security.alpha.kubernetes.io/pod: ↓runtime/default}
      """,
    further: """
      # passes: the field is set
      -- Pod --
      spec.securityContext: {seccompProfile: {type: RuntimeDefault}}
      # fails
      -- Pod --
      metadata.annotations: {scheduler.alpha.kubernetes.io/critical-pod: ↓""}
      # passes
      -- Pod --
      spec.priorityClassName: system-node-critical
      # fails
      -- Pod --
      metadata.annotations: {pod.beta.kubernetes.io/subdomain: ↓web}
      # fails: only one container has the field
      -- Pod --
      metadata.annotations: {seccomp.security.alpha.kubernetes.io/pod: ↓runtime/default}
      spec.containers: [{name: web}, {name: proxy, securityContext: {seccompProfile: {type: RuntimeDefault}}}]
      """,
    judging: \.workloads
  ) { workload, cluster in
    let minor = cluster.servedMinor
    let template = workload.template
    var found: [(message: String, place: Location)] = []
    for entry in template.node["metadata"]["annotations"].entries {
      guard let (end, field) = ended(entry.key), end <= minor,
        !isReplaced(entry.key, by: field, in: template)
      else { continue }
      let message =
        "has the annotation \(entry.key), which has had no effect since Kubernetes 1.\(end); "
        + "use \(field)"
      found.append((message, entry.value.location))
    }
    guard let first = found.first else { return .passes }
    return .fails(
      first.message + othersNote(of: found.count), at: first.place,
      related: found.dropFirst().map { Related($0.message, at: $0.place) }
    ).covering(places: found.map { $0.place })
  }

  /// The minor version since which the annotation has no effect, and the field that replaced it.
  ///
  /// The changelogs of Kubernetes 1.6 (tolerations, name), 1.8 (affinity, init-containers), 1.16
  /// (critical-pod) and 1.27 (seccomp); kubernetes/kubernetes pull 44137, merged for 1.7 (hostname,
  /// subdomain).
  private static func ended(_ key: String) -> (minor: Int, field: String)? {
    switch key {
    case "seccomp.security.alpha.kubernetes.io/pod": return (27, "seccompProfile")
    case "scheduler.alpha.kubernetes.io/critical-pod": return (16, "priorityClassName")
    case "scheduler.alpha.kubernetes.io/affinity": return (8, "affinity")
    case "scheduler.alpha.kubernetes.io/tolerations": return (6, "tolerations")
    case "scheduler.alpha.kubernetes.io/name": return (6, "schedulerName")
    case "pod.alpha.kubernetes.io/init-containers", "pod.beta.kubernetes.io/init-containers":
      return (8, "initContainers")
    case "pod.beta.kubernetes.io/hostname": return (7, "hostname")
    case "pod.beta.kubernetes.io/subdomain": return (7, "subdomain")
    default:
      let prefix = "container.seccomp.security.alpha.kubernetes.io/"
      return key.hasPrefix(prefix) ? (27, "seccompProfile") : nil
    }
  }

  private static func isReplaced(_ key: String, by field: String, in template: PodTemplate) -> Bool
  {
    if field != "seccompProfile" { return template.spec[field].given != nil }
    let isOfPod = !key.hasPrefix("container.")
    return template.containers.allSatisfy {
      !isOfPod && key.lastPiece("/") != $0.name
        || template.effectiveSecurity("seccompProfile", of: $0) != nil
    }
  }
}
