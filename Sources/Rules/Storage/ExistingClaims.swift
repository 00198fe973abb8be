import Inventory
import Kubernetes
import Text
import YAML

extension Storage {
  static let existingClaims = Rule(
    "storage/existing-claims",
    title: "Pods refer to existing PersistentVolumeClaims",
    problem: "PersistentVolumeClaim does not exist",
    severity: .high, urgency: .broken,
    why: "A pod whose PersistentVolumeClaim does not exist stays Pending.",
    fix: "Create the PersistentVolumeClaim in the pod's namespace, or correct claimName.",
    needs: [.manifests],
    examples: """
      -- Deployment db --
      spec.template.spec.volumes: [{name: data, persistentVolumeClaim: {claimName: ↓data}}]
      # passes
      -- PersistentVolumeClaim data --
      # fails, complete
      """,
    further: """
      # passes, complete: the StatefulSet made it for its first pod
      -- StatefulSet cache --
      spec.volumeClaimTemplates: [{metadata: {name: data}}]
      -- Deployment db --
      spec.template.spec.volumes: [{name: data, persistentVolumeClaim: {claimName: data-cache-0}}]
      # not assessed
      # not applicable
      -- Deployment db --
      spec.template.spec.volumes: [{name: data, emptyDir: {}}]
      """,
    judging: \.workloads
  ) { workload, cluster in
    // A claim template replaces the volume of its name.
    let own = workload.spec["volumeClaimTemplates"].items.map { $0["metadata"]["name"]?.text }
    let references = workload.template.volumes.filter { !own.contains($0["name"]?.text) }.compactMap
    {
      $0["persistentVolumeClaim"]["claimName"]
    }
    if references.isEmpty { return .notApplicable }
    let missing = references.filter { reference in
      let name = reference.text ?? ""
      return cluster.referenced("PersistentVolumeClaim", name, from: workload.object) == nil
        && !cluster.isClaimedByMember(name, beside: workload)
    }
    guard let first = missing.first else { return .passes }
    guard cluster.isWhole else { return .notAssessed(missing: .wholeCluster) }
    return .fails(
      "mounts PersistentVolumeClaim \(first.text ?? ""), which does not exist", at: first.location
    ).missing(first.text)
  }
}

extension Cluster {
  /// Whether a StatefulSet has made the claim for one of its pods: `data-db-0`.
  fileprivate func isClaimedByMember(_ name: String, beside workload: Workload) -> Bool {
    workloads(besides: workload.object).contains { other in
      other.spec["volumeClaimTemplates"].items.contains { claim in
        let start = "\(claim["metadata"]["name"]?.text ?? "")-\(other.name)-"
        return name.hasPrefix(start) && Int(name.dropFirst(start.count)) != nil
      }
    }
  }
}
