import Testing
import Text

/// An object that is not in the input is known by what makes it or uses it.
@Suite struct IndirectEvidenceTests {
  @Test(arguments: cases.pieces(around: "\n\n"))
  func onlyTheSecondVariantFails(_ text: Substring) throws {
    try Variants.expectOnlySecondToFail(text)
  }

  private static let cases = """
    storage/mounted-data-directories
    -- db.yaml --
    apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: db, namespace: shop}
    spec:
      volumeClaimTemplates: [{metadata: {name: data}}]
      template:
        spec:
          containers:
          - name: db
            image: postgres:17
            envFrom: [{secretRef: {name: db}}]
            volumeMounts: [{name: data, mountPath: /data}]
    -- secret.yaml --
    apiVersion: external-secrets.io/v1
    kind: ExternalSecret
    metadata: {name: db, namespace: shop}
    spec: {data: [{secretKey: ⟨PGDATA¦POSTGRES_PASSWORD⟩}]}

    input/deployable-paths mitigated
    -- argo/apps.yaml --
    apiVersion: argoproj.io/v1alpha1
    kind: Application
    metadata: {name: apps, namespace: argocd}
    spec: {source: {path: apps}}
    -- apps/kustomization.yaml --
    resources:
    - shop.yaml
    - github.com/argoproj/argo-cd/manifests/base?ref=⟨v2.1.3¦v2.7.0⟩
    patches: [patch.yaml]
    -- apps/shop.yaml --
    {apiVersion: v1, kind: Namespace, metadata: {name: shop}}
    -- apps/patch.yaml --
    {apiVersion: v1, kind: Namespace, metadata: {name: shop, labels: {a: b}}}

    workloads/replicas partial
    -- web.yaml --
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web, namespace: shop, uid: "1", resourceVersion: "1"}
    spec:
      replicas: 1
      selector: {matchLabels: {app: web}}
      template:
        metadata: {labels: {app: web}}
        spec:
          serviceAccountName: web
          containers: [{name: a, image: "acme/domain-⟨operator¦api⟩:3.0.0"}]
    status: {replicas: 1}
    -- service.yaml --
    apiVersion: v1
    kind: Service
    metadata: {name: rest, namespace: shop, uid: "2", resourceVersion: "1"}
    spec: {type: ClusterIP, selector: {app: web}, ports: [{name: rest, port: 8082}]}
    """
}
