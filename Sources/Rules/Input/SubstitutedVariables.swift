import Inventory
import Kubernetes
import Text
import YAML

extension Input {
  static let substitutedVariables = Rule(
    "input/substituted-variables",
    title: "Flux has a value for each variable that it substitutes",
    problem: "Flux variable has no value",
    severity: .high,
    why: """
      With postBuild, Flux replaces an undefined ${variable} with an empty string; since Flux 2.9, \
      the Kustomization fails instead. Without postBuild, Flux does not substitute variables, and \
      the API server rejects a name that contains a variable.
      """,
    fix: """
      Define the variable in spec.postBuild of the Kustomization. If it may be empty, write \
      ${variable:=}. If it is meant for a shell or another program, write $${variable}. When you \
      add postBuild, escape all such variables in the same commit, or Flux replaces them too.
      """,
    examples: """
      -- flux/root.yaml --
      apiVersion: kustomize.toolkit.fluxcd.io/v1
      kind: Kustomization
      metadata: {name: flux-system, namespace: flux-system}
      spec: {path: ./flux}
      -- apps/web.yaml --
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: {name: web, namespace: shop}
      spec: {rules: [{host: "shop.${domain}"}]}
      # passes
      -- flux/apps.yaml --
      apiVersion: kustomize.toolkit.fluxcd.io/v1
      kind: Kustomization
      metadata: {name: apps, namespace: flux-system}
      spec: {path: ./apps, postBuild: {substitute: {domain: example.com}}}
      # fails
      -- flux/apps.yaml --
      apiVersion: kustomize.toolkit.fluxcd.io/v1
      kind: Kustomization
      metadata: {name: ↓apps, namespace: flux-system}
      spec: {path: ./apps, postBuild: {substitute: {zone: example.com}}}
      # fails, mitigated: the variable is meant for the shell
      -- apps/web.yaml --
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: web, namespace: shop}
      data:
        clean.sh: rm -r ${folder}/*
      -- flux/apps.yaml --
      apiVersion: kustomize.toolkit.fluxcd.io/v1
      kind: Kustomization
      metadata: {name: ↓apps, namespace: flux-system}
      spec: {path: ./apps, postBuild: {substitute: {zone: example.com}}}
      # fails, mitigated: an empty volumeMode means Filesystem
      -- apps/web.yaml --
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: web, namespace: shop}
      spec:
        volumeMode: ${mode}
      -- flux/apps.yaml --
      apiVersion: kustomize.toolkit.fluxcd.io/v1
      kind: Kustomization
      metadata: {name: ↓apps, namespace: flux-system}
      spec: {path: ./apps, postBuild: {substitute: {zone: example.com}}}
      """,
    further: """
      # not assessed: a Secret may have the variable
      -- flux/apps.yaml --
      apiVersion: kustomize.toolkit.fluxcd.io/v1
      kind: Kustomization
      metadata: {name: apps, namespace: flux-system}
      spec: {path: ./apps, postBuild: {substituteFrom: [{kind: Secret, name: values}]}}
      # not assessed: a webhook adds variables
      -- flux/apps.yaml --
      apiVersion: kustomize.toolkit.fluxcd.io/v1
      kind: Kustomization
      metadata: {name: apps, namespace: flux-system}
      spec: {path: ./apps}
      ---
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: webhook, namespace: flux-system}
      spec: {chart: {spec: {chart: kustomize-mutating-webhook}}}
      # fails
      -- flux/apps.yaml --
      apiVersion: kustomize.toolkit.fluxcd.io/v1
      kind: Kustomization
      metadata: {name: ↓apps, namespace: flux-system}
      spec: {path: ./apps}
      # fails: the ConfigMap does not have it
      -- flux/apps.yaml --
      apiVersion: kustomize.toolkit.fluxcd.io/v1
      kind: Kustomization
      metadata: {name: ↓apps, namespace: flux-system}
      spec: {path: ./apps, postBuild: {substituteFrom: [{kind: ConfigMap, name: values}]}}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: values, namespace: flux-system}
      data: {zone: example.com}
      """,
    judging: \.fluxKustomizations
  ) { kustomization, cluster in
    let after = kustomization.activePostBuild
    guard let variables = cluster.content(ofFlux: kustomization)?.variables else {
      return .notApplicable
    }
    var undefined = variables.filter {
      after["substitute"][$0.name] == nil && (after != nil || $0.isInName)
    }
    // No source can define `${1}`, the first group of a regular expression.
    if let group = undefined.first(where: {
      Int($0.name) != nil && !$0.isInText && !$0.isInCredential
    }),
      after != nil
    {
      return .fails(
        "substitutes ${\(group.name)}, so Flux fails or leaves it empty",
        at: kustomization.metadata["name"]?.location,
        related: [Related("where it is used", at: group.location)],
        fix: Fix("Write $${\(group.name)}, which Flux turns into ${\(group.name)}."))
    }
    // One that a source may have must not hide one that none has.
    let unknown =
      after["substituteFrom"] == nil ? [] : undefined.filter { !cluster.definesVariable($0.name) }
    if !unknown.isEmpty { undefined = unknown }
    let worst = undefined.first { !$0.hasDefault && !$0.isInText }
    guard let open = worst ?? undefined.first else {
      return after == nil ? .notApplicable : .passes
    }
    // One that serves many clusters may leave a variable empty in some of them.
    let isForMany = kustomization.spec["path"]?.location.outermost.file.bytes.holds("${") == true
    let sources = after["substituteFrom"].items
    guard sources.allSatisfy(cluster.showsKeys),
      sources.isEmpty
        || !cluster.definesVariable(open.name) && !cluster.isUnassigned(kustomization),
      !cluster.mayPatchFlux(with: "postBuild"),
      // This webhook adds the variables of a ConfigMap to every Kustomization.
      cluster.releases(ofChart: "kustomize-mutating-webhook").isEmpty,
      !isForMany
    else {
      return .notAssessed(missing: .finalValues)
    }
    let isHidden = open.isInCredential && !cluster.definesVariable(open.name)
    let variable = isHidden ? "a variable inside a credential" : "the variable \(open.name)"
    return .fails(
      after == nil
        ? "deploys a name with \(variable), but has no spec.postBuild to substitute it"
        : "does not define \(variable), so Flux fails or leaves it empty",
      at: kustomization.metadata["name"]?.location,
      related: [Related("where the variable is used", at: open.location)],
      fix: after != nil && open.name.hasPrefix("KUBERNETES_SERVICE_")
        ? Fix(
          "The kubelet sets this variable in the container. Write $${\(open.name)}, so that Flux leaves it."
        ) : nil
    ).mitigated(by: open.hasDefault ? "the field then falls back to its default" : nil)
      .mitigated(by: open.isInText ? "the script or configuration file may work without it" : nil)
  }
}

extension Cluster {
  /// Whether an entry of `substituteFrom` names an object whose keys are all in the input. A Secret in
  /// clear is often only an example.
  fileprivate func showsKeys(of source: Node) -> Bool {
    let (kind, name) = (source["kind"]?.text ?? "", source["name"]?.text ?? "")
    let found = objects(kind, named: name)
    return !found.isEmpty
      && found.allSatisfy { object in
        (kind == "ConfigMap" || object.node["sops"] != nil) && object.annotations.isEmpty
          && !makes(kind, name, for: object)
      }
  }

  /// Whether any Kustomization, ConfigMap or Secret has a variable of this name.
  fileprivate func definesVariable(_ name: String) -> Bool {
    let sources: [Object] = objects("ConfigMap", group: "") + objects("Secret", group: "")
    if sources.contains(where: { ($0.node["data"][name] ?? $0.node["stringData"][name]) != nil }) {
      return true
    }
    return objects("Kustomization").contains { $0.activePostBuild["substitute"][name] != nil }
  }
}
