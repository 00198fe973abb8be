import Inventory
import Kubernetes
import Text
import YAML

extension Objects {
  static let usableSources = Rule(
    "objects/usable-sources",
    title: "Flux and Argo CD can fetch their sources",
    problem: "Source cannot be fetched",
    severity: .high,
    why: """
      The controller cannot fetch the manifests, the chart or its values, so nothing is installed \
      or updated.
      """,
    fix: """
      For every $name in valueFiles, add a source with that ref. Use type: oci together with a URL \
      that begins with oci://.
      """,
    examples: """
      # passes
      -- input.yaml --
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: web}
      spec:
        sources:
        - {chart: web, helm: {valueFiles: [$values/web.yaml]}}
        - {repoURL: "https://git.example/shop", ref: values}
      # fails
      -- input.yaml --
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: web}
      spec:
        sources:
        - {chart: web, helm: {valueFiles: [↓$values/web.yaml]}}
        - {repoURL: "https://git.example/shop", ref: config}
      # fails
      -- input.yaml --
      apiVersion: source.toolkit.fluxcd.io/v1
      kind: HelmRepository
      metadata: {name: web}
      spec: {url: ↓"oci://registry.example/charts"}
      # fails
      -- input.yaml --
      apiVersion: source.toolkit.fluxcd.io/v1
      kind: GitRepository
      metadata: {name: web}
      spec: {url: ↓"git@git.example:shop/web.git"}
      # fails
      -- input.yaml --
      apiVersion: argoproj.io/v1alpha1
      kind: ApplicationSet
      metadata: {name: web}
      spec: {template: {spec: {sources: [{chart: web, helm: {valueFiles: [↓$values/web.yaml]}}]}}}
      """,
    judging: \.chartSources
  ) { object, _ in
    let spec = object.applicationSpec
    if let url = spec["url"], let text = url.text, let schemes = urlSchemes[object.kind] {
      if schemes.contains(where: { text.hasPrefix($0) }) { return .passes }
      return .fails(
        "has a URL that does not begin with \(schemes.joined(separator: " or "))", at: url.location,
        fix: object.kind == "GitRepository"
          ? Fix("Start it with https://, or write ssh://git@HOST/PATH instead of git@HOST:PATH.")
          : Fix("Put oci:// before the registry name."))
    }
    if let url = spec["url"], let isOCI = url.text?.hasPrefix("oci://"),
      isOCI != (spec["type"]?.text == "oci")
    {
      let message =
        isOCI
        ? "has an OCI URL, but not type: oci"
        : "has type: oci, but its URL does not begin with oci://"
      return .fails(
        message, at: url.location,
        fix: "Use type: oci together with a URL that begins with oci://, or neither."
      ).relying(on: [spec["type"]])
    }
    let sources = spec["sources"].items
    var faults = Faults()
    for file in sources.flatMap({ $0["helm"]["valueFiles"].items }) {
      guard let first = file.text?.pieces("/").first, first.hasPrefix("$"),
        first.dropFirst().first?.isLowercase == true,
        !sources.contains(where: { $0["ref"]?.text?[...] == first.dropFirst() })
      else { continue }
      faults.add(
        Verdict.fails(
          "takes values from \(first), but no source has ref: \(first.dropFirst())",
          at: file.location,
          fix: "Add a source with this ref, and point its repoURL at the values repository.",
          whateverValue: true
        ).relying(on: sources.map { $0["ref"] }),
        as: "ref \(String(first.dropFirst()).ifValidName)", cause: String(first)
      )
    }
    return faults.verdict ?? .passing(onStartOf: spec["url"])
  }

  /// The patterns for `spec.url` in fluxcd/source-controller `api/v1`.
  private static let urlSchemes = [
    "GitRepository": ["https://", "http://", "ssh://"], "OCIRepository": ["oci://"],
  ]
}

extension Cluster {
  fileprivate var chartSources: [Object] {
    let sets = objects("ApplicationSet", group: "argoproj.io").filter {
      $0.spec["templatePatch"] == nil
    }
    let ofFlux: [Object] = ["HelmRepository", "GitRepository", "OCIRepository"].flatMap {
      objects($0, group: "source.toolkit.fluxcd.io")
    }
    return objects("Application", group: "argoproj.io") + sets + ofFlux
  }
}
