import Inventory
import Kubernetes
import YAML

extension Input {
  static let knownFields = Rule(
    "input/known-fields",
    title: "Objects have no unknown fields",
    problem: "Unknown field",
    severity: .high,
    why: """
      An unknown field has no effect: kubectl and server-side apply reject it, and most other \
      clients drop it without a warning.
      """,
    fix: Fix(byMessage: "Correct the field's name or position, or remove the field."),
    aliases: ["schema-validation", "kubeconform", "kubesec"],
    examples: """
      # passes
      -- Deployment --
      spec.strategy: {type: Recreate}
      # fails, mitigated: the right field is there too
      -- Deployment --
      spec.replicas: 2
      ↓spec.replica: 3
      # fails, mitigated: the selector has its labels
      -- PodDisruptionBudget a --
      spec: {maxUnavailable: 1, selector: {matchLabels: {app: web}, ↓app: web}}
      # fails, mitigated: only old ReplicaSets are left
      -- Deployment --
      ↓spec.revisionHistorylimit: 2
      """,
    further: """
      # fails: an object without a spec can be a patch, but not with this field
      -- input.yaml --
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      ↓specc: {replicas: 3}
      # fails
      -- Deployment --
      spec.template.spec:
        ↓replicas: 3
      # fails
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        ↓nodeSelector: {disk: fast}
      # fails
      -- Deployment --
      spec.template.spec:
        ↓env: [{name: A, value: b}]
      # fails: the budget selects all pods
      -- PodDisruptionBudget a --
      spec: {maxUnavailable: 1, selector: {↓app: web}}
      # fails: the Service is not in the namespace of the Ingress
      -- Ingress --
      spec.defaultBackend.service: {name: api, ↓namespace: api, port: {number: 80}}
      # fails: the claim gets the default class
      -- PersistentVolumeClaim a --
      spec: {accessModes: [ReadWriteOnce], ↓storageClass: fast}
      # fails
      -- ConfigMap a --
      ↓stringData: {a: b}
      # not assessed: storage/claim-sizes reports it
      -- PersistentVolumeClaim a --
      spec: {accessModes: [ReadWriteOnce], resources: {storage: 8Gi}}
      # fails: field names are case-sensitive
      -- Service --
      spec.ports: [{port: 80, ↓targetport: 8080}]
      # passes: the status and patch directives are not checked
      -- Deployment --
      spec.template.spec:
        dnsPolicy: ClusterFirst
        $setElementOrder/containers: [{name: web}]
      status: {observedGenerations: 3}
      # passes
      -- ConfigMap a --
      data: {any: x}
      metadata: {name: a, creationTimestamp: null}
      # not applicable: the kind has no definition in the input
      apiVersion: example.org/v1
      kind: Thing
      metadata: {name: a, namespace: shop}
      spec: {size: 1}
      # passes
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
                properties: {size: {type: integer}}
      -- input.yaml --
      apiVersion: example.org/v1
      kind: Thing
      metadata: {name: a, namespace: shop}
      spec: {size: 1}
      # fails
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
                properties: {size: {type: integer}}
      -- input.yaml --
      apiVersion: example.org/v1
      kind: Thing
      metadata: {name: a, namespace: shop}
      spec: {↓sizes: 1}
      # passes: the definition of the kind has no fields
      -- CustomResourceDefinition --
      spec: {group: example.org, names: {kind: Thing, plural: things}, scope: Namespaced, \
      versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: \
      object}}}]}
      -- input.yaml --
      apiVersion: example.org/v1
      kind: Thing
      metadata: {name: a, namespace: shop}
      spec: {size: 1}
      # fails: an item of a List
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: Secret, metadata: {name: a}, ↓dat: {}}
      # not applicable: a Kustomize patch is not a whole object
      -- kustomization.yaml --
      patches: [{path: p.yaml}]
      -- Secret a --
      $patch: delete
      dat: {}
      # passes: SOPS adds this field when it encrypts a file
      -- Secret a --
      sops.mac: a
      # fails: widespread add-ons are known without their definitions
      -- HTTPRoute --
      spec: {↓hostname: [a.example]}
      # fails: the release gets none of its values
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: web, namespace: shop}
      spec: {chart: {spec: {chart: web}, ↓values: {replicas: 2}}}
      # passes: a newer release may have the field
      -- HTTPRoute --
      spec: {weather: fine}
      # passes: what SOPS adds to a custom resource
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: shops.example.com}
      spec:
        group: example.com
        scope: Namespaced
        names: {kind: Shop, plural: shops}
        versions:
        - {name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, properties: {spec: {type: object}}}}}
      ---
      {apiVersion: example.com/v1, kind: Shop, metadata: {name: a}, spec: {}, sops: {version: 3.9.0}}
      # fails: metadata is the same for all kinds
      apiVersion: example.org/v1
      kind: Thing
      metadata: {name: a, ↓namesapce: shop}
      # fails
      apiVersion: example.org/v1
      kind: Thing
      metadata: {name: a}
      ↓namespace: shop
      spec: {size: 1}
      # fails
      apiVersion: kustomize.toolkit.fluxcd.io/v1
      kind: Kustomization
      metadata: {name: a, namespace: flux-system}
      spec: {path: ./a, ↓prnue: true}
      # fails
      -- Deployment --
      spec.template.spec.volumes: [{name: tls, secret: {↓name: tls}}]
      # fails: an old version has the same fields
      -- input.yaml --
      apiVersion: batch/v1beta1
      kind: CronJob
      metadata: {name: dump}
      spec:
        schedule: "0 3 * * *"
        jobTemplate: {spec: {template: {spec: {containers: [{name: a, image: a, ↓comand: [dump]}]}}}}
      """,
    judging: \.fieldsOfObjectsAndPatches
  ) { fields, cluster in
    func isOwn(_ problem: FieldProblem) -> Bool {
      problem.isUnknown && !problem.isSafeguard
        && !(problem.isAboutSize && !cluster.isKustomized(fields.object))
    }
    let own = (fields.problems ?? []).filter(isOwn)
    let lost = own.filter { $0.losesSetting(of: fields.object) }
    let isLost = !lost.isEmpty
    let found = fields.verdict(isOwn)
      .leading(indentingCompletes(fields, isOwn) ? ["input/required-fields"] : [])
    if case .passes = found, fields.problems?.contains(where: \.isUnknown) == true {
      return .reportedElsewhere
    }
    if fields.isOldDefinition, fields.problems?.first(where: isOwn)?.path == "spec" {
      let lacksMore = fields.problems?.contains { $0.kind == .missing && $0.name != "versions" }
      return found.advising(fixForOldDefinitions)
        .leading(lacksMore == true ? [] : ["input/required-fields"])
    }
    if own.first?.name == "namespace",
      own.prefix(20).contains(where: { $0.isForeignBackend(of: fields.object, in: cluster) })
    {
      return found.advising(fixForForeignBackends)
    }
    if fields.problems?.first(where: isOwn)?.kind == .unknown(place: nil) {
      return found.advising(fixWithoutSuggestion).mitigated(by: isLost ? nil : leftover)
    }
    guard isLost else { return found.mitigated(by: leftover) }
    return found.advising(fixForLostSetting).mitigated(
      by: lost.allSatisfy { housekeeping.contains($0.name.lowercased()) }
        ? "it only concerns retries or the cleanup of old objects" : nil)
  }

  private static let housekeeping = [
    "ttlsecondsafterfinished", "backofflimit", "successfuljobshistorylimit",
    "failedjobshistorylimit", "revisionhistorylimit",
  ]

  /// Whether required fields are missing, and each is among the reported ones that lack indentation.
  private static func indentingCompletes(
    _ fields: ObjectFields, _ isReported: (FieldProblem) -> Bool
  ) -> Bool {
    let problems = fields.problems ?? []
    var missing = Set(problems.filter { $0.kind == .missing }.map { "\($0.path).\($0.name)" })
    if missing.isEmpty { return false }
    for problem in problems where isReported(problem) {
      guard case .unknown(.outdented(let key)) = problem.kind else { continue }
      let parent = problem.path.isEmpty ? key : "\(problem.path).\(key)"
      missing.remove("\(parent).\(problem.name)")
    }
    return missing.isEmpty
  }

  private static let leftover = "the field may just be a leftover"

  private static let fixForForeignBackends = Fix(
    byMessage:
      "An Ingress can route only to Services in its own namespace. Move each rule to an Ingress in its Service's namespace, and remove the field."
  )

  private static let fixWithoutSuggestion = Fix(
    byMessage:
      "Look up the fields of this kind with kubectl explain. Move the settings to where they belong, and test the change, or remove them."
  )

  /// kubernetes.io, "Deprecated API Migration Guide", CustomResourceDefinition.
  private static let fixForOldDefinitions = Fix(
    byMessage:
      "This definition still uses v1beta1 fields. List the version in spec.versions, with name, served: true, storage: true and a schema, and move its columns and subresources there. Fields missing from the schema are dropped from objects, unless the schema sets x-kubernetes-preserve-unknown-fields: true."
  )

  private static let fixForLostSetting = Fix(
    byMessage:
      "Correct the field's name or position. Test the change, because the setting has had no effect so far."
  )
}
