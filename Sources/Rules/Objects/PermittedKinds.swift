import Inventory
import Kubernetes
import Text
import YAML

extension Objects {
  static let permittedKinds = Rule(
    "objects/permitted-kinds",
    title: "Argo CD projects permit the kinds that their Applications deploy",
    problem: "Application deploys a kind that its project does not permit",
    severity: .high,
    why: """
      If an Application contains even one object that its AppProject does not permit, the whole \
      sync fails. Cluster-scoped kinds, including Namespace, are denied unless listed in \
      clusterResourceWhitelist.
      """,
    fix: """
      Move the object to an Application whose project permits it, or permit only this group and kind \
      in the AppProject. Every Application in the project can then change all such objects. Run \
      argocd app diff first, because previously blocked changes will be applied.
      """,
    examples: """
      -- apps/web.yaml --
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: web}
      spec: {project: shop, source: {repoURL: "https://git.example/shop", path: web}}
      -- web/settings.yaml --
      {apiVersion: v1, kind: ConfigMap, metadata: {name: web, namespace: shop}}
      # passes
      -- apps/shop.yaml --
      {apiVersion: argoproj.io/v1alpha1, kind: AppProject, metadata: {name: shop}, spec: {}}
      # fails
      -- apps/shop.yaml --
      {apiVersion: argoproj.io/v1alpha1, kind: AppProject, metadata: {name: shop}, spec: {}}
      -- web/namespace.yaml --
      {apiVersion: v1, kind: ↓Namespace, metadata: {name: shop}}
      """,
    further: """
      # passes
      -- apps/shop.yaml --
      apiVersion: argoproj.io/v1alpha1
      kind: AppProject
      metadata: {name: shop}
      spec: {clusterResourceWhitelist: [{group: "*", kind: Name*}]}
      -- web/namespace.yaml --
      {apiVersion: v1, kind: Namespace, metadata: {name: shop}}
      # fails
      -- apps/shop.yaml --
      apiVersion: argoproj.io/v1alpha1
      kind: AppProject
      metadata: {name: shop}
      spec: {namespaceResourceBlacklist: [{group: "", kind: LimitRange}]}
      -- web/limits.yaml --
      {apiVersion: v1, kind: ↓LimitRange, metadata: {name: shop, namespace: shop}}
      # not applicable: the project is not in the input
      """,
    judging: \.projectMembers
  ) { member, _ in
    // Without a project, it is only a part of an Application.
    guard let project = member.project?.object, !member.deployed.isEmpty,
      member.application.spec["project"] != nil
    else { return .notApplicable }
    var kinds: Set<String> = []
    var faults = Faults()
    for object in member.deployed {
      guard let list = list(of: project, refusing: object),
        member.project?.copies.allSatisfy({ Self.list(of: $0, refusing: object) != nil }) == true
      else { continue }
      if member.widened.contains("kind") {
        return .notAssessed(missing: .other("what else Argo CD adds to its projects"))
      }
      // One entry in the project permits all objects of a kind.
      let kind = "\(object.group)/\(object.kind)"
      guard kinds.insert(kind).inserted else { continue }
      faults.add(
        Verdict.fails(
          "deploys \(object.kind) \(object.name), which AppProject \(project.name) does not permit (\(list))",
          at: object.node["kind"]?.location,
          related: [Related("the project", at: project.spec[list]?.location ?? project.location)]
        ).relying(on: project.spec[list].items.flatMap { [$0["group"], $0["kind"]] }), as: kind)
    }
    return faults.verdict ?? .passes
  }

  /// `IsGroupKindPermitted` in Argo CD's `app_project_types.go`. Only its definition tells whether a custom
  /// kind has a namespace, so both pairs of lists must refuse such a kind.
  private static func list(of project: Object, refusing object: Object) -> String? {
    func names(_ entry: Node) -> Bool {
      fitsPattern(entry["kind"]?.text ?? "", object.kind)
        && fitsPattern(entry["group"]?.text ?? "", object.group)
    }
    func refusal(_ scope: String, needsEntry: Bool) -> String? {
      let (allowed, denied) = (scope + "ResourceWhitelist", scope + "ResourceBlacklist")
      // In newer releases, an entry may be about objects of one name.
      if project.spec[denied].items.contains(where: { names($0) && $0["name"] == nil }) {
        return denied
      }
      let entries = project.spec[allowed].items
      return entries.contains(where: names) || entries.isEmpty && !needsEntry ? nil : allowed
    }
    if object.annotations["argocd.argoproj.io/hook"] == "Skip" { return nil }
    let wide = refusal("cluster", needsEntry: true)
    if object.isClusterScoped { return wide }
    return object.group.holds(".") && wide == nil ? nil : refusal("namespace", needsEntry: false)
  }
}
