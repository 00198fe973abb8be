import Inventory
import Kubernetes
import Text
import YAML

extension Objects {
  static let intendedNamespaces = Rule(
    "objects/intended-namespaces",
    title: "Objects in the same folder use the same namespace",
    problem: "Namespace is misspelled or missing",
    severity: .high,
    why: """
      An object is rejected if its namespace does not exist, and Flux rejects one without a \
      namespace. In the wrong namespace, the objects that depend on it cannot find it.
      """,
    fix: Fix(
      byMessage: """
        Use the same namespace as the other objects. If the object holds data and already exists, \
        move the data first.
        """),
    examples: """
      -- ConfigMap checkout/a --
      -- ConfigMap checkout/b --
      -- ConfigMap checkout/c --
      # passes
      -- ConfigMap payments/d --
      # fails
      -- input.yaml --
      {apiVersion: v1, kind: ConfigMap, metadata: {name: d, namespace: ↓chekcout}}
      """,
    further: """
      # passes: the other namespace exists
      -- Namespace checkot --
      -- ConfigMap checkot/d --
      # passes: another letter is no slip
      -- ConfigMap checkoux/d --
      # fails: name and namespace are swapped
      -- input.yaml --
      {apiVersion: v1, kind: Service, metadata: {name: checkout, namespace: ↓a}}
      # fails: Flux has no default namespace
      -- flux/root.yaml --
      apiVersion: kustomize.toolkit.fluxcd.io/v1
      kind: Kustomization
      metadata: {name: flux-system, namespace: flux-system}
      spec: {path: ./flux}
      -- flux/apps.yaml --
      apiVersion: kustomize.toolkit.fluxcd.io/v1
      kind: Kustomization
      metadata: {name: apps, namespace: flux-system}
      spec: {path: ./apps}
      -- apps/all.yaml --
      {apiVersion: v1, kind: ConfigMap, metadata: {name: e, namespace: checkout}}
      ---
      {apiVersion: v1, kind: ConfigMap, metadata: {name: f, namespace: checkout}}
      ---
      {apiVersion: v1, kind: ConfigMap, metadata: {name: ↓g}}
      # fails: no object of the folder has one
      -- flux/root.yaml --
      apiVersion: kustomize.toolkit.fluxcd.io/v1
      kind: Kustomization
      metadata: {name: flux-system, namespace: flux-system}
      spec: {path: ./flux}
      -- flux/apps/web.yaml --
      {apiVersion: v1, kind: ConfigMap, metadata: {name: ↓g}}
      # fails
      -- Namespace ↓chekcout --
      """,
    judging: \.neighbourhoods
  ) { neighbours, cluster in
    if neighbours.lacksNamespace {
      let notes = cluster.inputs.deployment
      let mayBeSet =
        !notes.absentSubmodules.isEmpty
        || notes.missing.contains {
          [.remote, .repository, .plugin, .unread].contains($0.kind)
        }
      return .fails(
        "has no namespace, so Flux cannot apply it",
        fix: """
          Set metadata.namespace in each object that has none. If an object already exists in the \
          cluster, use the namespace that it has there.
          """
      ).mitigated(by: mayBeSet ? "a part outside the input may set one" : nil)
    }
    guard let (object, usual) = neighbours.stray else { return .passes }
    let place = object.metadata["namespace"] ?? object.metadata["name"]
    let found =
      object.namespace.map { "is in namespace \($0)" }
      ?? (object.kind == "Namespace" ? "is empty" : "has no namespace")
    return .fails("\(found), but \(neighbours.others) in \(usual)", at: place?.location)
      .mitigated(
        by: neighbours.isOutsideArgo ? "Argo CD may be configured to watch that namespace" : nil)
  }
}

/// The objects that are written in one folder, and the one that is in a wrong namespace.
private struct Neighbourhood: ObjectSubject {
  let object: Object
  let stray: (object: Object, usual: String)?
  var others = "other objects in its folder are"
  var isOutsideArgo = false
  /// Whether Flux gets the object without a namespace, and its neighbours suggest none.
  var lacksNamespace = false
}

extension Cluster {
  fileprivate var neighbourhoods: [Neighbourhood] {
    let written = objects.filter { !$0.isFromCluster }
    var uses: [String: Int] = [:]
    for name in written.compactMap(\.namespace) { uses[name, default: 0] += 1 }
    let isOfFlux =
      showsStartOfFlux && objects("Application").isEmpty && objects("ApplicationSet").isEmpty
    let loneOfArgo = loneArgoObjects
    let folders = Dictionary(grouping: written) {
      "\($0.file.origins == nil ? "" : $0.file.path) \($0.sourceFolder)"
    }
    return folders.sorted { $0.key < $1.key }.compactMap { _, own in
      let names = own.compactMap(\.namespace)
      let counts = Dictionary(grouping: names, by: \.self).mapValues(\.count)
      guard let usual = counts.first(where: { $0.value > 1 && $0.value * 2 > names.count })?.key
      else {
        return isOfFlux ? routeWithoutNamespace(among: own) ?? withoutNamespace(among: own) : nil
      }
      let stray = own.first { object in
        if object.kind == "Namespace" {
          return uses[object.name] == nil && objects("Namespace", named: usual).isEmpty
            && Self.isSlip(object.name, for: usual)
        }
        guard let name = object.namespace else {
          return isOfFlux && counts.count == 1 && object.file.origins != nil
            && Self.needsNamespace(object)
        }
        guard uses[name] == 1, objects("Namespace", named: name).isEmpty else { return false }
        return Self.isSlip(name, for: usual)
          || object.name == usual && own.contains { $0.name == name && $0.namespace == usual }
      }
      if stray == nil, usual == "argocd",
        let lone = own.first(where: { loneOfArgo[$0.namespace ?? ""] === $0 })
      {
        return Neighbourhood(object: lone, stray: (lone, usual), isOutsideArgo: true)
      }
      return (stray ?? own.first).map {
        Neighbourhood(object: $0, stray: stray.map { ($0, usual) })
      }
    }
  }

  /// The only object of Argo CD in a namespace, by that namespace. Argo CD ignores other namespaces
  /// than its own unless a project lists them, and a second instance would have more objects.
  ///
  /// https://argo-cd.readthedocs.io/en/stable/operator-manual/app-any-namespace/
  private var loneArgoObjects: [String: Object] {
    var lone: [String: Object] = [:]
    var seen: Set<String> = []
    for kind in ["Application", "ApplicationSet", "AppProject", "ArgoCD"] {
      for object in objects(kind, group: "argoproj.io") {
        if kind == "ArgoCD" || object.spec["sourceNamespaces"].given != nil { return [:] }
        guard let name = object.namespace, !name.holds("argocd"), !hasPlaceholder(name) else {
          continue
        }
        lone[name] = seen.insert(name).inserted ? object : nil
      }
    }
    return lone
  }

  /// An overlay often has only a route, and the Service in its base shows the namespace.
  private func routeWithoutNamespace(among own: [Object]) -> Neighbourhood? {
    for route in own where route.namespace == nil && route.file.origins != nil {
      guard ["Ingress", "HTTPRoute", "IngressRoute"].contains(route.kind),
        let backend = route.references.first(where: { $0.kind == "Service" }),
        let usual = targets(of: backend).first(where: { $0.file === route.file })?.namespace
      else { continue }
      return Neighbourhood(object: route, stray: (route, usual), others: "its Service is")
    }
    return nil
  }

  /// Flux has no default namespace (fluxcd/flux2#4301).
  private func withoutNamespace(among own: [Object]) -> Neighbourhood? {
    if hasRemoteComponents { return nil }
    return own.first {
      $0.namespace == nil && $0.file.origins != nil && Self.needsNamespace($0)
        && goesToOnlyDestination($0)
    }.map { Neighbourhood(object: $0, stray: nil, lacksNamespace: true) }
  }

  private static func needsNamespace(_ object: Object) -> Bool {
    if !object.group.holds(".") {
      return KindNames.isKnown(object.apiVersion, object.kind) && !object.isClusterScoped
    }
    let kinds = [
      "Ingress", "NetworkPolicy", "Role", "RoleBinding", "HTTPRoute", "Certificate",
      "ExternalSecret",
      "SealedSecret", "ScaledObject", "ServiceMonitor", "PodMonitor", "PrometheusRule",
      "IngressRoute",
    ]
    // Crossplane has a Role and a Certificate without a namespace.
    let groups = [
      "networking.k8s.io", "rbac.authorization.k8s.io", "gateway.networking.k8s.io",
      "cert-manager.io",
      "external-secrets.io", "bitnami.com", "keda.sh", "monitoring.coreos.com", "traefik.io",
      "traefik.containo.us",
    ]
    return kinds.contains(object.kind) && groups.contains(object.group)
      || object.group.hasSuffix(".toolkit.fluxcd.io")
  }

  /// Whether two letters are swapped, or one is left out or doubled. Another letter or number tells
  /// namespaces apart, as in `tenanta` and `tenantb`.
  private static func isSlip(_ name: String, for usual: String) -> Bool {
    let (own, other) = (Set(name.pieces("-")), Set(usual.pieces("-")))
    let (wrong, right) = (own.subtracting(other), other.subtracting(own))
    guard wrong.count == 1, right.count == 1, let one = wrong.first, let two = right.first,
      !(one + two).contains(where: \.isNumber), areOneEditApart(one, two)
    else { return false }
    return two.count > 3 && one.sorted() == two.sorted()
      || two.count > 5 && (one.count < two.count || Set(one) == Set(two))
  }
}
