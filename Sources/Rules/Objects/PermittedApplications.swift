import Inventory
import Kubernetes
import Text
import YAML

extension Objects {
  static let permittedApplications = Rule(
    "objects/permitted-applications",
    title: "Argo CD projects permit their Applications",
    problem: "Application is not permitted by its project",
    severity: .high,
    why: """
      Argo CD does not sync an Application if its AppProject does not permit the destination or \
      repository. The API server accepts the Application, but nothing is installed or updated.
      """,
    fix: """
      Add the destination to the AppProject, or use a project that permits it. Change the \
      destination only if it is a mistake: another environment may already run in the permitted \
      destination.
      """,
    examples: """
      -- projects.yaml --
      apiVersion: argoproj.io/v1alpha1
      kind: AppProject
      metadata: {name: shop}
      spec:
        sourceRepos: ["https://git.example/shop/*"]
        destinations: [{server: "https://kubernetes.default.svc", namespace: shop-*}]
      ---
      apiVersion: argoproj.io/v1alpha1
      kind: AppProject
      metadata: {name: tools}
      spec:
        sourceRepos: ["git@git.example:tools.git"]
        destinations: [{server: "*", namespace: "!kube-*"}, {server: "*", namespace: "*"}]
      # passes
      -- web.yaml --
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: web}
      spec:
        project: shop
        source: {repoURL: "https://git.example/Shop/web.git"}
        destination: {name: in-cluster, namespace: shop-web}
      # fails
      -- web.yaml --
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: web}
      spec: {project: shop, destination: {name: in-cluster, namespace: ↓web}}
      # fails, mitigated: the Application deploys to another cluster
      -- web.yaml --
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: web}
      spec: {project: shop, destination: {server: ↓"https://10.0.0.1", namespace: shop-web}}
      # fails, mitigated: to Argo CD, the addresses for SSH and HTTPS are different repositories
      -- web.yaml --
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: web}
      spec: {project: shop, source: {repoURL: ↓"git@git.example:shop/web.git"}}
      # fails, mitigated: the project names another cluster
      -- web.yaml --
      apiVersion: argoproj.io/v1alpha1
      kind: AppProject
      metadata: {name: trial}
      spec: {destinations: [{name: staging, namespace: "*"}]}
      ---
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: web}
      spec: {project: trial, destination: {name: ↓production, namespace: web}}
      """,
    further: """
      # fails: a pattern with ! wins over the others
      -- web.yaml --
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: web}
      spec: {project: tools, destination: {server: "https://10.0.0.1", namespace: ↓kube-system}}
      # passes: both forms of an SSH address are the same
      -- web.yaml --
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: web}
      spec: {project: tools, source: {repoURL: "ssh://git@git.example/tools"}}
      # not assessed: a global project may permit more
      -- ConfigMap argocd-cm --
      data: {globalProjects: "- projectName: all"}
      -- web.yaml --
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: web}
      spec: {project: shop, destination: {name: in-cluster, namespace: web}}
      # not assessed: the Application was saved from a cluster, but the project was not
      -- web.yaml --
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: web}
      spec: {project: shop, source: {repoURL: "https://git.example/other/web.git"}}
      status: {reconciledAt: "2026-08-09T00:00:00Z"}
      """,
    judging: \.projectMembers
  ) { member, cluster in
    let spec = member.application.spec
    let name = spec["project"]?.text ?? "default"
    guard let project = member.project else {
      if name == "default" || cluster.isWhole { return .notApplicable }
      return .notAssessed(missing: .objects("AppProject"))
    }
    // A saved Application may come from another cluster, or from another time.
    if member.application.node["status"]["reconciledAt"].given != nil, !project.object.isFromCluster
    {
      return .notAssessed(missing: .objects("AppProject"))
    }
    let unknown = Verdict.notAssessed(missing: .other("what else Argo CD adds to its projects"))
    let (destinations, patterns) = (project.destinations, project.patterns)
    let showsAll = cluster.isWhole && cluster.shows("Secret")
    var faults = Faults()
    if !project.plainDestinations.contains(ArgoProject.key(of: spec["destination"])),
      let (part, node) = refusedPart(
        of: spec["destination"], in: spec["destination"]["namespace"], by: destinations)
    {
      if destinations.isEmpty { return unknown }
      let failure = Verdict.fails(
        "deploys to \(part) \(node.text ?? ""), which AppProject \(name) does not permit",
        at: node.location,
        related: [Related("the permitted destinations", at: project.place(of: "destinations"))],
        fix: part == "namespace"
          ? fixForDenial(of: node, for: member, in: destinations)
            ?? fixForNamespace(besides: destinations) : nil
      ).relying(on: destinations)
        .mitigated(
          by: showsAll || part == "namespace" ? nil : "a Secret may add the cluster to the project")
      faults.add(member.widened.contains("cluster") ? unknown : failure, as: part)
    } else if !destinations.isEmpty, let failure = strayObject(of: member, project) {
      faults.add(member.widened.contains("cluster") ? unknown : failure, as: "object namespace")
    }
    for source in member.application.argoSources {
      guard let node = source["repoURL"].given, let text = node.text else { continue }
      let url = normalRepository(text)
      if !patterns.contains("!" + url),
        patterns.contains(url) || patterns.contains(where: { mayPermit($0, url) })
      {
        continue
      }
      if member.widened.contains("repository") || patterns.isEmpty {
        return faults.verdict ?? unknown
      }
      let place: Location = project.place(of: "sourceRepos")
      // The detail omits the URL, which can contain a token.
      faults.add(
        Verdict.fails(
          "uses a source repository that AppProject \(name) does not permit",
          at: node.location, related: [Related("the permitted repositories", at: place)],
          fix: "Add the repoURL to the AppProject's sourceRepos, with the same protocol."
        ).relying(on: project.repositories)
          .mitigated(by: showsAll ? nil : "a Secret may add the repository to the project"),
        as: "repository", cause: url)
    }
    return faults.verdict ?? .passes
  }

  /// Argo CD also checks the namespace of each object (the permission validator in `controller/sync.go`).
  private static func strayObject(of member: ProjectMember, _ project: ArgoProject) -> Verdict? {
    let application = member.application
    guard application.spec["project"] != nil, !member.hasRivals,
      application.argoSources.allSatisfy({ $0["plugin"] == nil && $0["kustomize"] == nil })
    else { return nil }
    var seen: Set<String> = []
    // Only its definition tells whether a custom kind has a namespace.
    for object in member.deployed where !object.isCustomResource && !object.isClusterScoped {
      guard let node = object.metadata["namespace"].given, let name = node.text,
        object.annotations["argocd.argoproj.io/hook"] != "Skip", seen.insert(name).inserted,
        refusedPart(of: application.spec["destination"], in: node, by: project.destinations) != nil,
        // Another Application may build the same folder for its own namespace.
        !node.location.outermost.file.bytes.holds("argoproj.io/v1"),
        !object.file.bytes.holds("+argocd:skip-file-rendering")
      else { continue }
      return Verdict.fails(
        "deploys \(object.kind) \(object.name) to namespace \(name), which AppProject \(project.object.name) does not permit",
        at: node.location,
        related: [Related("the permitted destinations", at: project.place(of: "destinations"))],
        fix: fixForDenial(of: node, for: member, in: project.destinations) ?? """
          A namespace in a manifest or kustomization overrides the Application's destination. If it is \
          a mistake, change it for this Application only. Otherwise, add it to the AppProject.
          """
      ).relying(on: project.destinations)
    }
    return nil
  }

  /// An entry that denies a namespace wins over all that permit it.
  private static func fixForDenial(
    of namespace: Node, for member: ProjectMember, in entries: [Node]
  ) -> Fix? {
    let server = member.application.spec["destination"]["server"]?.text
    let entry = entries.first { denies($0, namespace.text ?? "", at: server) }
    guard let denial = entry["namespace"]?.text else { return nil }
    return Fix(
      "The entry \(denial) overrides every entry that permits the namespace. Use another namespace or another AppProject. Removing the entry can open the namespace to all Applications of the project."
    )
  }

  private static func fixForNamespace(besides destinations: [Node]) -> Fix? {
    let names = Set(destinations.compactMap { $0["namespace"]?.text }).sorted()
    if names.isEmpty || names.count > 8 || names.contains(where: { $0.hasPrefix("!") }) {
      return nil
    }
    return Fix(
      "The AppProject permits \(names.joined(separator: ", ")). If the destination is a mistake, correct it, but first check that no other environment runs in the new namespace. Otherwise, add the namespace to the AppProject."
    )
  }

  /// The field of a destination that the entries of a project are sure to refuse
  /// (`isDestinationMatched` in Argo CD's `app_project_types.go`).
  private static func refusedPart(of destination: Node?, in namespace: Node?, by entries: [Node])
    -> (String, Node)?
  {
    let server = destination["server"].given
    var ofCluster = entries
    if let server, let url = server.text {
      // Only Argo CD knows which name a server has.
      ofCluster = entries.filter { entry in
        entry["name"].given != nil || mayPermit(entry["server"]?.text ?? "", url)
      }
      if ofCluster.isEmpty { return ("server", server) }
    } else if let cluster = destination["name"].given, let name = cluster.text {
      ofCluster = entries.filter { entry in
        entry["server"].given != nil || mayPermit(entry["name"]?.text ?? "", name)
      }
      if ofCluster.isEmpty { return ("cluster", cluster) }
    }
    guard let node = namespace.given, let namespace = node.text else { return nil }
    let isPermitted =
      ofCluster.contains { mayPermit($0["namespace"]?.text ?? "", namespace) }
      && !ofCluster.contains { denies($0, namespace, at: server?.text) }
    return isPermitted ? nil : ("namespace", node)
  }

  private static func denies(_ entry: Node, _ namespace: String, at server: String?) -> Bool {
    let pattern: String = entry["namespace"]?.text ?? ""
    let servers: String = entry["server"]?.text ?? ""
    return pattern.hasPrefix("!") && !servers.isEmpty && fitsPattern(servers, server ?? "")
      && fitsPattern(String(pattern.dropFirst()), namespace)
  }

  /// A pattern with `!` permits all that it does not name; alternatives in braces are not read.
  private static func mayPermit(_ pattern: String, _ value: String) -> Bool {
    pattern.hasPrefix("!") || pattern.holds("{") || fitsPattern(pattern, value)
  }

  /// Here, `*` also matches slashes.
  static func fitsPattern(_ pattern: String, _ value: String) -> Bool {
    if !pattern.utf8.contains(where: "*?[\\".utf8.contains) { return pattern == value }
    let bytes = Array(value.replacing("/", with: " ").utf8)
    return Glob(Array(pattern.replacing("/", with: " ").utf8)).matches(bytes[...])
  }

  /// The address without what Argo CD's `NormalizeGitURL` ignores, and a little more.
  static func normalRepository(_ url: String) -> String {
    var text: String = url.lowercased()
    for scheme in ["ssh://", "oci://"] { text = text.replacing(scheme, with: "") }
    for end in ["/", ".git"] where text.hasSuffix(end) { text.removeLast(end.count) }
    return text.replacing(":", with: "/")
  }
}
