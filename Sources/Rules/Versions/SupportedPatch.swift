import Flags
import Inventory
import Kubernetes
import Text

extension Versions {
  static let supportedPatch = Rule(
    "versions/supported-patch",
    title: "Components run a recent patch release",
    problem: "Patch release is outdated",
    severity: .low,
    why: """
      An old patch release has known bugs and vulnerabilities. Kubernetes fixes them about once a \
      month, and patch releases contain nothing else.
      """,
    fix: "Upgrade to the newest patch release of the minor version.",
    examples: """
      # passes
      -- Pod kube-system/kube-apiserver --
      spec.containers:
      - name: kube-apiserver
        image: registry.k8s.io/kube-apiserver:v1.36.4
        command: [kube-apiserver]
      # fails
      -- Pod kube-system/kube-apiserver --
      spec.containers:
      - name: kube-apiserver
        image: registry.k8s.io/kube-apiserver:v1.35.1
        command: [↓kube-apiserver]
      """,
    further: """
      # passes
      -- Pod kube-system/kube-apiserver --
      spec.containers:
      - name: kube-apiserver
        image: registry.k8s.io/kube-apiserver:v1.36.2
        command: [kube-apiserver]
      # not applicable: versions/supported reports it
      -- Pod kube-system/kube-apiserver --
      spec.containers:
      - name: kube-apiserver
        image: registry.k8s.io/kube-apiserver:v1.29.1
        command: [kube-apiserver]
      """,
    judging: subjects
  ) { part, cluster in
    // Red Hat brings fixes to older patch releases.
    if cluster.isOpenShift { return .notApplicable }
    guard let patch = part.version.patch,
      let release = Releases.kubernetes.release(of: part.version),
      let newest = release.newestPatch, let newestPatch = newest.patch
    else { return .notApplicable }
    // versions/supported reports minor versions that reached end of life.
    if let end = release.endOfLife, cluster.now > end { return .notApplicable }
    let behind = newestPatch - patch
    if behind > toleratedPatches {
      return .fails(
        "runs \(part.version), \(behind) patch releases behind \(newest)",
        at: cluster.place(of: part.version, at: part.location))
    }
    // The data does not contain newer patch releases.
    return Releases.isOutdated(at: cluster.now)
      ? .notAssessed(missing: .releaseData) : .passes
  }

  private static let toleratedPatches = 3

  /// Where one line of an installer sets an old version for many components, the first stands for all.
  private static func subjects(_ cluster: Cluster) -> [VersionedPart] {
    var seen: [Version: Set<Location>] = [:]
    return cluster.versionedParts.filter { part in
      let newest: Int = Releases.kubernetes.release(of: part.version)?.newestPatch?.patch ?? 0
      guard let patch = part.version.patch, newest - patch > toleratedPatches else { return true }
      let place: Location = cluster.place(of: part.version, at: part.location).outermost
      return seen[part.version, default: []].insert(place).inserted
    }
  }
}
