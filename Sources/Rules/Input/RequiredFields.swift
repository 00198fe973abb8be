import Inventory
import Kubernetes
import Text
import YAML

extension Input {
  static let requiredFields = Rule(
    "input/required-fields",
    title: "Objects have all required fields",
    problem: "Required field is missing",
    severity: .high, urgency: .rejected,
    why: """
      The API server rejects an object that lacks a required field, which often stops a deployment \
      halfway.
      """,
    fix: Fix(
      byMessage:
        "Add the field with a value. If it is already there, fill it in or fix its indentation."),
    aliases: ["schema-validation", "kubeconform", "kubesec"],
    examples: """
      # passes
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        env: [{name: A, value: b}]
      # fails
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        env: [↓{value: b}]
      # fails, mitigated: it adds to the Deployment of a chart
      -- web.yaml --
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: web, namespace: shop}
      spec: {interval: 1h, chartRef: {kind: OCIRepository, name: web}}
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web-api, namespace: shop}
      spec:
        selector: {matchLabels: {app: web}}
        template:
          spec: ↓{nodeSelector: {pool: web}}
      # fails, mitigated: Argo CD applies it as a part of an object
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: a, annotations: {argocd.argoproj.io/sync-options: "ServerSideApply=true,Validate=false"}}
      spec: ↓{template: {spec: {containers: [{name: a}]}}}
      # fails, mitigated: it adds to the cluster's own CoreDNS
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: coredns, namespace: kube-system}
      spec: ↓{replicas: 3, template: {metadata: {annotations: {a: b}}}}
      # fails, mitigated: it may be for kubectl patch
      -- overlays/dev/affinity.yaml --
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: {name: agent}
      spec:
        ↓template: {spec: {nodeSelector: {kubernetes.io/os: linux}}}
      """,
    further: """
      # passes: an OCIRepository has no chart and no sourceRef
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: web}
      spec: {chart: {kind: OCIRepository, spec: {url: "oci://registry.example/web"}}}
      # fails
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        volumeMounts: [↓{name: data}]
      # fails
      -- Ingress a --
      spec: {rules: [{http: {paths: [↓{path: /, backend: {service: {name: a}}}]}}]}
      # passes: Kustomize can add the namespace
      -- ValidatingWebhookConfiguration a --
      webhooks: [{name: a.b.c, admissionReviewVersions: [v1], sideEffects: None, clientConfig: \
      {service: {name: a}}}]
      # fails: it has everything that a patch would leave out
      -- input.yaml --
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec: ↓{replicas: 2, template: {metadata: {labels: {app: web}}, spec: {containers: [{name: web, \
      image: "web:1.4"}]}}}
      # not applicable: this is a patch
      -- CustomResourceDefinition --
      spec: {conversion: {strategy: Webhook}}
      # not applicable: it only names an object, to delete it
      -- input.yaml --
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRoleBinding
      metadata: {name: old}
      # passes: podSelector has a default
      -- NetworkPolicy a --
      spec: {ingress: []}
      # fails: the definition of the kind requires size
      -- CustomResourceDefinition --
      spec.group: example.org
      spec.names: {kind: Thing, plural: things}
      spec.scope: Namespaced
      spec.versions:
      - name: v1
        served: true
        storage: true
        schema:
          openAPIV3Schema:
            type: object
            properties:
              spec:
                type: object
                required: [size]
                properties: {size: {type: integer}, port: {type: integer}}
      -- input.yaml --
      apiVersion: example.org/v1
      kind: Thing
      metadata: {name: a, namespace: shop}
      spec: ↓{port: 1}
      # fails: a key without a value is no field
      -- Service --
      spec.ports:
      - name: http
        ↓port:
      # fails
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        env:
        - name: MODE
        - value: ↓fast
      # fails: the kustomization adds no labels
      -- kustomization.yaml --
      resources: [web.yaml]
      -- web.yaml --
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec:
        ↓template:
          metadata: {labels: {app: web}}
          spec: {containers: [{name: web, image: "registry.example/web:1.4"}]}
      # passes: it is from a dump without uids
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: a, ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: db}]}
      status: {phase: Bound}
      # fails: only v2 has chartRef
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: helmreleases.helm.toolkit.fluxcd.io}
      spec:
        group: helm.toolkit.fluxcd.io
        scope: Namespaced
        names: {kind: HelmRelease, plural: helmreleases}
        versions:
        - name: v2beta1
          served: true
          storage: true
          schema:
            openAPIV3Schema:
              type: object
              properties: {spec: {type: object, required: [chart], properties: {chart: {type: object}}}}
      ---
      apiVersion: helm.toolkit.fluxcd.io/v2beta1
      kind: HelmRelease
      metadata: {name: db}
      spec: {chartRef: ↓{kind: OCIRepository, name: db}}
      """,
    judging: \.objectFields
  ) { fields, cluster in
    // The schema stands for what these ask for in kubernetes `pkg/apis/*/validation`, among others:
    // `validateContainerCommon`, `ValidateCSIDriverName`, `validateCSIPersistentVolumeSource`,
    // `ValidateDeploymentSpec`, `validateHTTPIngressPath`, `validateKeyToPath`,
    // `ValidateLabelSelectorRequirement`, `validateMutatingWebhook`,
    // `ValidateNodeSelectorRequirement`, `validateObjectFieldSelector`, `validatePodAffinityTerm`,
    // `ValidatePortNumOrName`, `validateReadinessGates`, `validateSeccompProfileType`,
    // `validateSecretKeySelector`, `validateSuccessPolicy`, `validateSysctls` and
    // `ValidateVolumeMounts`.
    // A patch for a definition, as kubebuilder generates it.
    let isDefinition = fields.object.kind == "CustomResourceDefinition"
    if isDefinition, fields.object.spec["group"] == nil { return .notApplicable }
    // An API server has accepted it, and writes null for some empty lists.
    if fields.object.metadata["uid"] != nil, fields.object.metadata["resourceVersion"] != nil {
      return .passes
    }
    // What only names an object is for its deletion.
    let keys = fields.object.node.entries.map(\.key)
    if keys.allSatisfy(["apiVersion", "kind", "metadata"].contains) { return .notApplicable }
    // A program adds the name and the containers, as Spark does to its `podTemplateFile`.
    if fields.object.kind == "Pod", fields.object.spec["containers"] == nil,
      fields.object.metadata["name"] == nil, fields.object.metadata["generateName"] == nil,
      !cluster.isBuiltOrDeployed(fields.object)
    {
      return .notApplicable
    }
    // A custom resource without most of its spec is completed by a patch or a script.
    let absent = fields.problems?.count { $0.kind == .missing && !$0.path.holds("[") } ?? 0
    if absent > 2, !KindNames.isBuiltIn(fields.object.apiVersion) {
      return .notAssessed(missing: .finalValues)
    }
    if isPatchedOutside(fields, cluster) {
      return .notAssessed(missing: .other("the rest of the repository"))
    }
    if fields.object.kind == "HelmRelease", let source = fields.object.spec["chartRef"],
      fields.problems?.contains(where: { $0.kind == .missing && $0.name == "chart" }) == true
    {
      return .fails(
        "has spec.chartRef, which its API version does not support, and no spec.chart",
        at: source.location,
        fix:
          "Upgrade to Flux 2.3 or newer, and set apiVersion: helm.toolkit.fluxcd.io/v2. Until then, use spec.chart with a HelmRepository.",
        leading: ["input/known-fields"])
    }
    if let value = strayValue(in: fields) {
      return .fails(
        "has a dash before value, which separates it from the variable's name",
        at: value.location,
        fix:
          "Remove the dash, so that name and value are one item. Put a number or a boolean in quotes."
      ).leadingMinor(["input/quoted-texts"])
    }
    let typo = fields.isOldDefinition ? "" : misspelling(in: fields)
    let isOnlyTypo = !typo.isEmpty && fields.problems?.count(where: \.isUnknown) == 1
    let refusal = fields.verdict(adding: typo) {
      if $0.kind != .missing { return false }
      // Some tools remove every uid from a dump.
      if $0.name == "uid", fields.object.isFromCluster || cluster.dumpTime != nil { return false }
      // openshift-apiserver gives it a default (`SetDefaults_TLSConfig`).
      if $0.name == "termination", fields.object.group == "route.openshift.io",
        fields.object.spec["tls"]["destinationCACertificate"] == nil
      {
        return false
      }
      // Patches for all objects of Flux add these, also where the input does not show how.
      let isPatched =
        cluster.inputs.deployment.flux.mayPatch($0.name, of: fields.object.kind)
        || ["interval", "prune"].contains($0.name) && fields.object.file.origins == nil
      if isPatched, fields.object.group.hasSuffix(".fluxcd.io") {
        return false
      }
      // `commonLabels` and `labels` of a kustomization in any folder can add the selector.
      return $0.name != "selector" || !cluster.mayBeKustomizedLater(fields.object)
    }.leading(isOnlyTypo ? ["input/known-fields"] : [])
    let lacksPathType = fields.problems?.first { $0.kind == .missing }?.name == "pathType"
    return (lacksPathType ? refusal.advising(fixForPathType) : refusal).mitigated(
      by: addsToChart(fields.object, in: cluster)
        ? "it may just extend a chart's workload"
        : isPartForArgo(fields.object) ? "Argo CD may apply it as a partial object" : nil
    ).mitigated(
      by: addsToClusterDNS(fields.object) ? "it may just extend the cluster's own CoreDNS" : nil
    ).mitigated(
      by: cluster.isOnlyBase ? "an overlay may add it" : nil
    ).mitigated(
      by: fieldsOfOutsidePatches(fields, cluster).isEmpty
        ? nil : "a patch outside the input may add it"
    ).mitigated(
      by: looksLikePatch(fields) ? "it has neither a selector nor an image, like a patch" : nil
    ).mitigated(
      by: fields.object.file.path.lastPiece("/").holds("override")
        && !cluster.isBuiltOrDeployed(fields.object)
        ? "the name of the file suggests a patch" : nil)
  }

  /// With ImplementationSpecific, an ALB matches `/` and nothing below it.
  private static let fixForPathType: Fix = """
    Add pathType: Prefix, and path: / if there is no path. For a path with * or a regular \
    expression, add pathType: ImplementationSpecific.
    """

  /// Names the unknown field that stands in the place of the missing one.
  private static func misspelling(in fields: ObjectFields) -> String {
    guard let missing = fields.problems?.first(where: { $0.kind == .missing }) else { return "" }
    let other = fields.problems?.first {
      $0.path == missing.path && $0.kind == .unknown(place: .named(missing.name))
    }
    return other.map { " (is \($0.name) a typo?)" } ?? ""
  }

  /// An item of `env` with only a value, after one with only a name.
  private static func strayValue(in fields: ObjectFields) -> Node? {
    guard fields.problems?.contains(where: { $0.kind == .missing }) == true else { return nil }
    for list in fields.object.template?.containers.map(\.environment) ?? [] {
      for (first, second) in zip(list, list.dropFirst())
      where first.entries.map(\.key) == ["name"] && second.entries.map(\.key) == ["value"] {
        return second["value"]
      }
    }
    return nil
  }
}
