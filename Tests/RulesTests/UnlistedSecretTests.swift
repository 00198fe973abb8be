import Testing
import Text

/// Only a Secret in the same namespace can replace one that is not listed.
@Suite struct UnlistedSecretTests {
  @Test(arguments: cases.pieces(around: "\n\n"))
  func onlyTheSecondVariantFails(_ text: Substring) throws {
    try Variants.expectOnlySecondToFail(text)
  }

  private static let cases = """
    input/listed-manifests partial
    -- flux/flux-system.yaml --
    apiVersion: kustomize.toolkit.fluxcd.io/v1
    kind: Kustomization
    metadata: {name: flux-system, namespace: flux-system}
    spec: {path: ./flux}
    -- flux/apps.yaml --
    apiVersion: kustomize.toolkit.fluxcd.io/v1
    kind: Kustomization
    metadata: {name: apps, namespace: flux-system}
    spec: {path: ./apps}
    -- apps/kustomization.yaml --
    resources: [a, b]
    -- apps/a/kustomization.yaml --
    resources: [db.yaml]
    -- apps/a/db.yaml --
    {apiVersion: v1, kind: Secret, metadata: {name: db, namespace: shop}}
    -- apps/b/kustomization.yaml --
    {namespace: ⟨shop¦blog⟩, resources: [web]}
    -- apps/b/web/kustomization.yaml --
    configMapGenerator: [{name: web}]
    -- apps/b/web/db.yaml --
    apiVersion: v1
    kind: Secret
    metadata: {name: db, namespace: default}
    stringData: {url: "ENC[AES256_GCM,data:a]"}
    sops: {mac: a}

    input/listed-manifests partial
    -- flux/flux-system.yaml --
    apiVersion: kustomize.toolkit.fluxcd.io/v1
    kind: Kustomization
    metadata: {name: flux-system, namespace: flux-system}
    spec: {path: ./flux}
    -- flux/apps.yaml --
    apiVersion: kustomize.toolkit.fluxcd.io/v1
    kind: Kustomization
    metadata: {name: apps, namespace: flux-system}
    spec: {path: ./apps}
    -- apps/kustomization.yaml --
    resources: [a, b]
    -- apps/a/kustomization.yaml --
    resources: [db.yaml]
    -- apps/a/db.yaml --
    {apiVersion: v1, kind: Secret, metadata: {name: db⟨¦, namespace: shop⟩}}
    -- apps/b/kustomization.yaml --
    {resources: [web]}
    -- apps/b/web/kustomization.yaml --
    configMapGenerator: [{name: web}]
    -- apps/b/web/db.yaml --
    apiVersion: v1
    kind: Secret
    metadata: {name: db, namespace: blog}
    stringData: {url: "ENC[AES256_GCM,data:a]"}
    sops: {mac: a}
    """
}
