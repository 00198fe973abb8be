import Inventory
import Kubernetes
import Text
import YAML

extension Input {
  static let validApplications = Rule(
    "input/valid-applications",
    title: "Argo CD accepts the sources and destinations of Applications",
    problem: "Invalid Application source or destination",
    severity: .high,
    why: """
      The API server accepts the Application, but Argo CD cannot generate its manifests, so none \
      of its resources are deployed or updated.
      """,
    fix: """
      Correct the field, and check that argocd app get NAME --refresh shows no error.
      """,
    examples: """
      # passes
      -- app.yaml --
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: web}
      spec: {source: {chart: web, helm: {releaseName: web, values: "a: 1"}}}
      # fails
      -- app.yaml --
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: web}
      spec: {source: {path: ↓/apps/web}}
      """,
    further: """
      # fails
      -- app.yaml --
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: web}
      spec: {source: {chart: web, helm: {releaseName: ↓shop/web}}}
      # fails
      -- app.yaml --
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: web}
      spec: {source: {chart: web, helm: {values: ↓"a: 1\\nb=2\\nc: 3"}}}
      # fails
      -- set.yaml --
      apiVersion: argoproj.io/v1alpha1
      kind: ApplicationSet
      metadata: {name: web, namespace: shop}
      spec:
        goTemplate: true
        generators: [{clusters: {}}]
        template: {metadata: {name: ↓"web-{{name}}"}}
      # fails
      -- set.yaml --
      apiVersion: argoproj.io/v1alpha1
      kind: ApplicationSet
      metadata: {name: web, namespace: shop}
      spec:
        goTemplate: false
        generators: [{clusters: {}}]
        template: {metadata: {name: ↓"web-{{ .name }}"}}
      # passes
      -- set.yaml --
      apiVersion: argoproj.io/v1alpha1
      kind: ApplicationSet
      metadata: {name: web, namespace: shop}
      spec:
        goTemplate: true
        generators: [{clusters: {}}]
        template: {metadata: {name: "web-{{ .name }}"}}
      # fails: the path itself is .path.path
      -- app.yaml --
      apiVersion: argoproj.io/v1alpha1
      kind: ApplicationSet
      metadata: {name: apps}
      spec:
        goTemplate: true
        generators: [{git: {repoURL: "https://example.com/a.git", directories: [{path: "apps/*"}]}}]
        template: {metadata: {name: "{{.path.basename}}"}, spec: {source: {path: ↓"{{.path}}"}}}
      # passes: with sources, Argo CD ignores source
      -- app.yaml --
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: web}
      spec: {source: {path: /web}, sources: [{path: web}]}
      """,
    judging: argoApplications
  ) { application, cluster in
    if let (node, message) = wrongParameter(in: application) {
      return .fails(
        message, at: node.location,
        fix: """
          With goTemplate: true, write {{.name}}, and {{.path.path}} for the path of a Git \
          generator. Without it, write {{name}} and {{path}}.
          """,
        whateverValue: true)
    }
    var doubtful: Verdict?
    // A base may leave fields to its overlays, and a generator may add them to a template.
    let isWhole =
      application.kind == "Application"
      && (cluster.isBuiltOrDeployed(application) || cluster.configurations("Kustomization").isEmpty)
    for source in application.argoSources {
      if let failure = conflict(in: source) ?? (isWhole ? missingField(in: source) : nil) {
        return failure
      }
      // argo-cd `util/app/path/path.go`, `Path`.
      if let path = source["path"], path.text?.hasPrefix("/") == true, source["chart"].given == nil
      {
        return .fails(
          "sets path to \(path.text ?? ""), but it must be relative to the repository",
          at: path.location,
          fix: "Remove the leading slash. For the repository root, write path: .")
      }
      if let path = source["path"], path.text?.isYAMLFile == true, source["chart"].given == nil {
        return .fails(
          "has a file as its path, but it must be a folder", at: path.location,
          fix: "Set path to the folder, and directory.include to the name of the file.")
      }
      // OCI registries have such names, and so do indexes that join several repositories
      // (argoproj/argo-cd, pull request 3987).
      if let chart = source["chart"], chart.text?.holds("/") == true,
        let url = source["repoURL"]?.text, url.hasPrefix("https://")
      {
        doubtful = Verdict.fails(
          "has a slash in its chart name, so the chart is probably not found", at: chart.location,
          fix: """
            Write the name without the repository's alias. For a chart in Git, use path instead of \
            chart. For an OCI registry, remove https:// from repoURL.
            """
        ).mitigated(by: url.hasSuffix(".git") ? nil : "Artifactory and Harbor can have such names")
      }
      // helm `pkg/chartutil/validate_name.go`, `ValidateReleaseName`.
      if let name = source["helm"]["releaseName"], let text = name.text,
        text.utf8.count > 53 || text.contains(where: { $0.isUppercase || "/_ ".contains($0) }),
        !hasPlaceholder(text)
      {
        return .fails(
          "has a releaseName that is not a lowercase DNS name of at most 53 characters",
          at: name.location)
      }
      if source["helm"]["valuesObject"].given == nil, let values = source["helm"]["values"],
        let text = values.string, !text.holds("{{"),
        !text.holds("xxx"), !text.holds("${"),
        // argocd-vault-plugin replaces this line first.
        !text.holds("\n<path:"),
        let error = Stream(reading: SourceFile(path: "values.yaml", text: text)).errors.first
      {
        return .fails(
          "has a syntax error on line \(error.location.position.line) of helm.values",
          at: values.location)
      }
    }
    // argo-cd `util/argo/argo.go`, `GetDestinationServer`.
    let destination = application.applicationSpec["destination"]
    if destination["name"].isSurelySet, destination["server"].isSurelySet {
      return Verdict.fails(
        "sets both destination.name and destination.server", at: destination["name"]?.location,
        fix: "Keep only the one that names the intended cluster."
      ).relying(on: [destination["server"]])
    }
    if let server = destination["server"], let text = server.string,
      !text.isEmpty, text.allSatisfy({ $0.isLowercase || $0.isNumber || $0 == "-" })
    {
      return Verdict.fails(
        "has a name in destination.server, which takes a URL", at: server.location,
        fix: "To refer to a cluster by name, use destination.name instead."
      ).mitigated(by: text == "in-cluster" ? nil : "a script may replace it")
    }
    return doubtful ?? .passes
  }

  /// Two fields of a source that do not go together.
  private static func conflict(in source: Node) -> Verdict? {
    // argo-cd `ApplicationSource.ExplicitType`, after `NormalizeSource` has removed what is empty.
    let tools = source.entries.filter {
      ["helm", "kustomize", "directory", "plugin"].contains($0.key) && source[$0.key].isSurelySet
    }
    if tools.count > 1 {
      return .fails(
        "sets both \(tools[0].key) and \(tools[1].key) in a source, but only one is allowed",
        at: tools[1].keyLocation, fix: "Keep only the block of the tool that renders the source.")
    }
    let address = RepositoryURL(source["repoURL"])
    guard source["chart"].isSurelySet, address.isHTTPS, !address.isOfGit,
      let revision = source["targetRevision"],
      ["HEAD", "main", "master", "latest"].contains(revision.text)
    else { return nil }
    // The index of a Helm repository has only semantic versions (`versions.MaxVersion`).
    return .fails(
      "has the targetRevision \(revision.text ?? ""), which is not a version of a chart",
      at: revision.location, fix: fixForRevision, leading: ["versions/fixed-charts"])
  }

  /// argo-cd `util/argo/argo.go`, `validateSourcePermissions`. objects/usable-sources reports wrong URLs.
  private static func missingField(in source: Node) -> Verdict? {
    func isEmpty(_ key: String) -> Bool { source[key].given == nil || source[key]?.text == "" }
    let address = RepositoryURL(source["repoURL"])
    if isEmpty("repoURL") || address.wrongForm != nil { return nil }
    if !isEmpty("chart"), isEmpty("targetRevision"), !address.isOfGit {
      return .fails(
        "has a chart, but no targetRevision", at: source["chart"]?.location, fix: fixForRevision,
        leading: ["versions/fixed-charts"])
    }
    guard ["path", "chart", "ref"].allSatisfy(isEmpty) else { return nil }
    return .fails(
      "has a source with neither path nor chart", at: source["repoURL"]?.location,
      fix: "Set path to the folder with the manifests. For the repository root, write path: .")
  }

  private static let fixForRevision: Fix =
    "Set targetRevision to a version of the chart; helm search repo --versions lists them."

  /// A parameter of an ApplicationSet's template in the other one of its two syntaxes (`Render.Replace`).
  private static func wrongParameter(in set: Object) -> (Node, String)? {
    guard set.kind == "ApplicationSet", let template = set.spec["template"],
      !set.spec["goTemplate"].isUnknown
    else { return nil }
    let isGo = set.spec["goTemplate"]?.bool == true
    let isOfGit = set.spec["generators"].items.contains {
      $0["git"]["directories"].given != nil && $0["git"]["pathParamPrefix"] == nil
    }
    // Without goTemplate, other fields may pass such actions on to Helm.
    let nodes: [Node?] = isGo ? template.descendants().map(\.node) : [template["metadata"]["name"]]
    for case let node? in nodes {
      for rest in ("x" + (node.string ?? "")).pieces(around: "{{").dropFirst() {
        let action = rest.prefix { $0 != "}" }
        // What follows may be quoted, or a comment.
        if action.contains(where: "`\"*".contains) { break }
        let words = action.pieces(" ")
        if isGo, words == [".path"], isOfGit, node.string?.holds("end") == false {
          return (node, "has the parameter {{.path}}, which is an object in a Git generator")
        }
        // Capitals are values of a chart around the ApplicationSet.
        guard words.count == 1, let word = words.first, word.hasPrefix(".") != isGo,
          word.drop(while: { $0 == "." }).first?.isLowercase == true,
          word.allSatisfy({ $0.isLetter || $0 == "." || $0 == "_" }),
          !["end", "else", "break", "continue", "now", "true", "false", "list", "dict"].contains(
            word)
        else { continue }
        return (
          node, "has the parameter {{\(word)}}, but goTemplate is \(isGo ? "true" : "not true")"
        )
      }
    }
    return nil
  }

  static func argoApplications(_ cluster: Cluster) -> [Object] {
    ["Application", "ApplicationSet"].flatMap { cluster.objects($0, group: "argoproj.io") }
  }
}
