import Flags
import Inventory
import Kubernetes
import Text
import YAML

extension Versions {
  static let servedApis = Rule(
    "versions/served-apis",
    title: "Objects use API versions that the cluster serves",
    problem: "API version was removed",
    severity: .high, urgency: .broken,
    why: """
      The API server rejects manifests with a removed API version, so the next deployment, restore \
      or upgrade fails.
      """,
    fix: "Update the manifest to the replacement API version.",
    aliases: [
      "stable-version", "KSV-0107", "POP-403", "deprecatedapis", "no-extensions-v1beta",
      "check-deprecated-apis", "CFG004", "pluto", "kubent", "K8S009", "CKV_K8S_1", "CKV_K8S_2",
      "CKV_K8S_3", "CKV_K8S_4", "CKV_K8S_5", "CKV_K8S_6", "CKV_K8S_7", "CKV_K8S_24", "CKV_K8S_32",
      "CKV_K8S_36", "C-0213", "C-0214", "C-0215", "C-0216", "C-0217", "C-0218", "C-0219", "C-0220",
      "CKV_K8S_1..CKV_K8S_7", "C-0213..C-0220",
    ],
    examples: """
      # passes
      -- PodDisruptionBudget --
      # fails
      {apiVersion: ↓policy/v1beta1, kind: PodDisruptionBudget, metadata: {name: web}}
      # fails, mitigated: it is output of helm template on standard input
      -- <stdin> --
      ---
      # Source: shop/templates/budget.yaml
      apiVersion: ↓policy/v1beta1
      kind: PodDisruptionBudget
      metadata: {name: web}
      """,
    further: """
      # fails
      -- Node --
      status.nodeInfo.kubeletVersion: v1.36.4
      -- web.yaml --
      {apiVersion: ↓batch/v1beta1, kind: CronJob, metadata: {name: web}, spec: {jobTemplate: \
      {spec: {template: {spec: {containers: [{name: a, image: a}]}}}}}}
      # passes
      -- Node --
      status.nodeInfo.kubeletVersion: v1.24.17
      -- web.yaml --
      {apiVersion: policy/v1beta1, kind: PodDisruptionBudget, metadata: {name: web}}
      # passes: the old one is for clusters of old versions
      -- v1beta1.yaml --
      apiVersion: apiextensions.k8s.io/v1beta1
      kind: CustomResourceDefinition
      metadata: {name: things.example.org}
      spec: {group: example.org, version: v1, scope: Cluster, names: {kind: Thing, plural: things}}
      -- v1.yaml --
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: things.example.org}
      spec:
        group: example.org
        scope: Cluster
        names: {kind: Thing, plural: things}
        versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]
      # not applicable: a patch that kubebuilder writes for the definition
      -- patch.yaml --
      apiVersion: apiextensions.k8s.io/v1beta1
      kind: CustomResourceDefinition
      metadata: {name: things.example.org, annotations: {cert-manager.io/inject-ca-from: a/b}}
      # fails: a placeholder may stand for another namespace in each folder
      -- blog/budget.yaml --
      {apiVersion: ↓policy/v1beta1, kind: PodDisruptionBudget, metadata: {name: web, namespace: '${NS}'}}
      -- shop/budget.yaml --
      {apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: web, namespace: '${NS}'}}
      """,
    judging: \.objects, where: Object.isOfKubernetes
  ) { object, cluster in
    let minor = cluster.servedMinor
    guard let life = APILifecycle.of(object.apiVersion, object.kind, on: minor),
      life.removed <= minor
    else { return .passes }
    if hasSuccessor(object, in: cluster, minor) { return .notApplicable }
    let isInTerraform =
      cluster.inputs.terraformVersions.first.map {
        $0.version.minor >= life.removed && cluster.inputs.knowsAllTerraformVersions
      } ?? false
    return .fails(
      "uses \(object.apiVersion) \(object.kind), which was removed in Kubernetes 1.\(life.removed)"
        + instead(life, kind: object.kind),
      at: object.node["apiVersion"]?.location,
      fix: change(object, life, isVersionKnown: cluster.version != nil || isInTerraform)
    ).mitigated(
      by: mayBeFallback(object)
        ? "the chart may choose a newer version in a cluster"
        : olderCluster(than: life.removed, cluster))
  }

  /// versions/supported reports that cluster, and the object blocks its upgrade.
  static func olderCluster(than minor: Int, _ cluster: Cluster) -> String? {
    guard cluster.version == nil, let newest = cluster.inputs.terraformVersions.last,
      newest.version.minor < minor, cluster.inputs.knowsAllTerraformVersions
    else { return nil }
    return "Terraform sets Kubernetes \(newest.version), which still serves it"
  }

  /// Whether it comes straight from `helm template`, and is of a kind for which charts ask
  /// `.Capabilities.APIVersions`. A rendered file may be applied as it is.
  private static func mayBeFallback(_ object: Object) -> Bool {
    object.isFromHelm && ["PodDisruptionBudget", "APIService"].contains(object.kind)
  }

  /// Whether another file has the same object in a version that is served.
  private static func hasSuccessor(_ object: Object, in cluster: Cluster, _ minor: Int) -> Bool {
    cluster.objects(object.kind, named: object.name).contains { other in
      guard other.file !== object.file, other.namespace == object.namespace,
        // Without a namespace, or with a placeholder for it, two folders can be two applications.
        object.namespace.map(hasPlaceholder) == false || object.folder == other.folder
          || object.kind == "CustomResourceDefinition",
        other.apiVersion != object.apiVersion, Object.isOfKubernetes(other, in: cluster)
      else { return false }
      let life = APILifecycle.of(other.apiVersion, other.kind, on: minor)
      return life.map { $0.removed > minor } ?? true
    }
  }
}
