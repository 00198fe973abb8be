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
    fix: Fix(byMessage: "Correct the source as described in the message."),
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
      apiVersion: source.toolkit.fluxcd.io/v1
      kind: GitRepository
      metadata: {name: shop}
      spec: {interval: 1m, url: ↓"ssh://git@git.example.com/shop/web"}
      """,
    further: """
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
      # fails: the charts are published elsewhere
      -- input.yaml --
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: web}
      spec: {source: {repoURL: ↓"https://github.com/shop/charts", chart: web}}
      # fails: without $values, the file is looked for in the chart
      -- input.yaml --
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: web}
      spec:
        sources:
        - {chart: web, helm: {valueFiles: [↓apps/web.yaml]}}
        - {repoURL: "https://git.example/shop", ref: values}
      """,
    judging: \.chartSources
  ) { object, _ in
    let spec = object.applicationSpec
    let address = RepositoryURL(spec["url"])
    if let url = spec["url"], let text = url.text, let schemes = urlSchemes[object.kind] {
      // fluxcd/pkg, `git/options.go`: "invalid 'ssh' auth option: 'identity' is required".
      if text.hasPrefix("ssh://"), object.kind == "GitRepository", spec["secretRef"] == nil,
        address.wrongForm == nil
      {
        return .fails(
          "has an SSH URL, but no secretRef", at: url.location,
          fix:
            "Set secretRef to a Secret with identity and known_hosts (flux create secret git). For a public repository, use its https:// URL."
        )
      }
      if schemes.contains(where: { text.hasPrefix($0) }) { return address.wrongForm ?? .passes }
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
    if object.kind == "HelmRepository", address.isOfGit {
      return .fails(
        "has the URL of a Git repository, which has no index.yaml", at: spec["url"]?.location,
        fix: "Use the URL that the chart's README gives for helm repo add, or a GitRepository.")
    }
    return address.wrongForm ?? faults(inSourcesOf: object) ?? .passing(onStartOf: spec["url"])
  }

  private static func faults(inSourcesOf application: Object) -> Verdict? {
    let sources = application.argoSources
    let files: [Node] = sources.flatMap { $0["helm"]["valueFiles"].items }
    let parameters: [Node] = sources.flatMap { $0["helm"]["fileParameters"].items }
    let paths: [Node] = files + parameters.compactMap { $0["path"] }
    let used = Set(paths.compactMap { $0.text?.pieces("/").first })
    let refs: [Node?] = sources.map { $0["ref"] }
    let known = Set(refs.compactMap { $0?.text })
    // A source without files of its own is only there to be referred to.
    let unused = sources.filter { $0["path"] == nil }.compactMap { $0["ref"]?.text }.first {
      !used.contains("$\($0)"[...])
    }
    // Beside `sources`, Argo CD ignores `source`, and would prune what that has deployed.
    let addition =
      application.applicationSpec["sources"].given == nil
      ? "Turn source into a list named sources, and add" : "Under sources, add"
    var faults = Faults()
    for source in sources {
      if let failure = wrongRepository(of: source) { faults.add(failure, as: "repoURL") }
      if let failure = valuesOutsideChart(of: source, unusedRef: unused, addition) {
        faults.add(failure, as: "valueFiles")
      }
      // `resolveReferencedSources`; a ref that nothing uses does no harm.
      if source["chart"].isSurelySet, let ref = source["ref"],
        used.contains("$\(ref.text ?? "")"[...])
      {
        faults.add(
          .fails(
            "takes files from a source with chart, but only Git sources can have ref",
            at: ref.location, fix: "Move ref to a source with the Git repository of the files."),
          as: "chart with ref")
      }
    }
    for file in files {
      guard let first = file.text?.pieces("/").first, first.hasPrefix("$"),
        first.dropFirst().first?.isLowercase == true, !known.contains(String(first.dropFirst()))
      else { continue }
      faults.add(
        Verdict.fails(
          "takes values from \(first), but no source has ref: \(first.dropFirst())",
          at: file.location, fix: Fix("\(addition) the repository of the values with this ref."),
          whateverValue: true
        ).relying(on: refs),
        as: "ref \(String(first.dropFirst()).ifValidName)", cause: String(first)
      )
    }
    return faults.verdict
  }

  /// With `chart`, Argo CD asks a Helm repository for its index; with `path`, it clones a Git repository.
  private static func wrongRepository(of source: Node) -> Verdict? {
    let (address, place) = (RepositoryURL(source["repoURL"]), source["repoURL"]?.location)
    // input/valid-applications reports a path that is given as the name of a chart.
    if address.isOfGit, source["chart"].isSurelySet, source["chart"]?.text?.holds("/") == false {
      return .fails(
        "sets chart, but its repoURL is a Git repository", at: place,
        fix: """
          Use the URL that the chart's README gives for helm repo add. To deploy the chart from \
          Git instead, replace chart with path, and set targetRevision to a Git tag.
          """)
    }
    guard address.isOfHelm, source["chart"].given == nil, source["path"].isSurelySet else {
      return address.wrongForm
    }
    return .fails(
      "sets path, but its repoURL is a Helm repository", at: place,
      fix: "Replace path with chart and the name of the chart, or use the URL of a Git repository.")
  }

  /// Argo CD looks for value files in the chart, unless they begin with the `ref` of another source
  /// (`getResolvedValueFiles` in `reposerver/repository/repository.go`).
  private static func valuesOutsideChart(of source: Node, unusedRef: String?, _ addition: String)
    -> Verdict?
  {
    guard source["chart"].isSurelySet else { return nil }
    for file in source["helm"]["valueFiles"].items {
      guard let path = file.text, !path.hasPrefix("$"), !path.holds("://") else { continue }
      let leavesChart = path.hasPrefix("../")
      guard leavesChart || unusedRef != nil && path.drop(while: "./".contains).holds("/") else {
        continue
      }
      let isSilent = source["helm"]["ignoreMissingValueFiles"]?.bool == true && !leavesChart
      let end = isSilent ? ", and ignores that it is missing" : ""
      let first = unusedRef == nil ? "\(addition) the Git repository with ref: values. " : ""
      return .fails(
        "looks for \(path) inside the chart, not in a Git repository\(end)", at: file.location,
        fix: """
          \(first)Write the path from the root of the repository, with $\(unusedRef ?? "values")/ \
          before it. The values then take effect, so first see what will change (argocd app diff).
          """)
    }
    return nil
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
