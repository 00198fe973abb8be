import Inventory
import Kubernetes
import Text
import YAML

extension Versions {
  static let noPreReleases = Rule(
    "versions/no-pre-releases",
    title: "No pre-releases run in production",
    problem: "Pre-release in production",
    severity: .medium,
    why: """
      Alpha, beta and release candidate versions are published so that testers can find bugs. They \
      receive no security fixes and may have no supported upgrade path.
      """,
    fix: """
      Upgrade to a stable release. Read the release notes first, because data and configuration \
      formats may have changed since the pre-release.
      """,
    traits: [.upgrade],
    examples: """
      # passes
      -- Deployment --
      spec.template.spec.containers: [{name: web, image: "web:1.4.2-alpine"}]
      # fails
      -- Deployment --
      spec.template.spec.containers: [{name: web, image: ↓"web:1.5.0-rc.1"}]
      # fails, mitigated: the container only sleeps
      -- Deployment --
      spec.template.spec.containers: [{name: web, image: ↓"web:1.5.0-rc.1", command: [sleep, "3600"]}]
      """,
    further: """
      # fails
      -- Deployment --
      spec.template.spec.containers: [{name: web, image: ↓"web:v2.0.0-beta3-alpine"}]
      # fails
      -- Deployment --
      -- Node --
      status.nodeInfo.kubeletVersion: ↓v1.37.0-alpha.2
      # fails
      -- Deployment --
      -- Pod kube-system/kube-apiserver --
      spec.containers:
      - name: kube-apiserver
        image: ↓registry.k8s.io/kube-apiserver:v1.37.0-rc.1
        command: [kube-apiserver]
      # fails
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: web}
      spec:
        chart: {spec: {chart: web, version: ↓7.0.0-beta.2, sourceRef: {kind: HelmRepository}}}
      # not applicable
      -- Deployment --
      spec.template.spec.containers: [{name: web, image: "web:main"}]
      # fails
      -- Deployment --
      spec.template.spec.containers: [{name: web, image: ↓"shop/web:1.19.0-pre.2"}]
      """,
    judging: \.releasedParts
  ) { part, _ in
    guard let stage = preRelease(part.version) else { return .passes }
    return .fails("runs \(part.version), \(stage)")
      .mitigated(by: part.apiObject.flatMap(Workload.init)?.incidentalPurpose)
  }

  /// What stage of a pre-release a version is of; nil for a release.
  private static func preRelease(_ version: String) -> String? {
    let words = version.lowercased().pieces { !$0.isLetter && !$0.isNumber }
    for word in words.dropFirst() {
      // `rc1`, and `0rc1` as Python writes it.
      let letters = word.drop(while: \.isNumber).prefix(while: \.isLetter)
      let rest = word.drop(while: \.isNumber).dropFirst(letters.count)
      guard rest.allSatisfy(\.isNumber) else { continue }
      switch letters {
      case "alpha": return "an alpha version"
      case "beta": return "a beta version"
      case "rc": return "a release candidate"
      // Cilium's `1.19.0-pre.2`; `pre-built` is none.
      case "pre" where word == words.last || !rest.isEmpty || version.holds("-pre."),
        "snapshot", "nightly", "preview":
        return "a development version"
      default: continue
      }
    }
    return nil
  }
}

/// Something that runs in a version with a number.
struct ReleasedPart: Subject {
  let title: String
  let location: Location
  let apiObject: Object?
  var containerName: String?
  let version: String
}

extension Cluster {
  fileprivate var releasedParts: [ReleasedPart] {
    // The control plane runs in static pods, which are no workloads.
    var seen: Set<Location> = []
    let uses = (imageUses + everyContainer).filter { seen.insert($0.container.location).inserted }
    let images = uses.compactMap { use -> ReleasedPart? in
      guard let tag = use.container.image?.tag, isNumbered(tag) else { return nil }
      return ReleasedPart(
        title: use.title, location: use.container.imageLocation, apiObject: use.apiObject,
        containerName: use.containerName,
        version: tag)
    }
    let kubelets = nodes.compactMap { node -> ReleasedPart? in
      guard let version = node.nodeInfo["kubeletVersion"], let text = version.text else {
        return nil
      }
      return ReleasedPart(
        title: "kubelet of \(node.object.title)", location: version.location,
        apiObject: node.object, version: text)
    }
    let charts = releases.compactMap { release -> ReleasedPart? in
      guard let version = release.version, let text = version.text, isNumbered(text),
        !text.holds(" ")
      else { return nil }
      return ReleasedPart(
        title: release.object.title, location: version.location, apiObject: release.object,
        version: text)
    }
    let plans = objects("Plan", group: "upgrade.cattle.io").compactMap { plan in
      plan.spec["version"].map {
        ReleasedPart(
          title: plan.title, location: $0.location, apiObject: plan, version: $0.text ?? "")
      }
    }
    // A chart and its image often have the same version.
    var known = Set(charts.map { [$0.apiObject?.title, $0.version] })
    return images.filter {
      $0.apiObject?.isChartRelease != true
        || known.insert([$0.apiObject?.title, $0.version]).inserted
    } + kubelets + charts + plans
  }

  /// Whether the tag begins with a number and a dot, as versions do.
  private func isNumbered(_ tag: String) -> Bool {
    let number = tag.hasPrefix("v") ? tag.dropFirst() : tag[...]
    let first = number.prefix(while: \.isNumber)
    return !first.isEmpty && number.dropFirst(first.count).first == "."
  }
}
