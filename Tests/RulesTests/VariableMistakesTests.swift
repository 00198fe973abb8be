import Testing
import Text

/// Mistakes in the variables of a container, and in the names of their sources.
@Suite struct VariableMistakesTests {
  @Test(arguments: cases.pieces(around: "\n\n"))
  func onlyTheSecondVariantFails(_ text: Substring) throws {
    try Variants.expectOnlySecondToFail(text)
  }

  private static let cases = """
    objects/resolved-references partial
    -- web/sealed.yaml --
    apiVersion: bitnami.com/v1alpha1
    kind: SealedSecret
    metadata: {name: mail-staging-login, namespace: shop}
    spec: {template: {metadata: {name: mail-login}}}
    -- web/pod.yaml --
    apiVersion: v1
    kind: Pod
    metadata: {name: web, namespace: shop}
    spec:
      containers:
      - name: web
        image: web:1
        envFrom: [{secretRef: {name: mail-⟨staging-¦⟩login}}]

    input/quoted-texts
    -- web/pod.yaml --
    apiVersion: v1
    kind: Pod
    metadata: {name: web, namespace: shop}
    spec:
      containers:
      - name: web
        image: web:1
        env: [{name: TOKEN_TTL, value: ⟨"900"¦900⟩}]

    input/quoted-texts
    -- web/pod.yaml --
    apiVersion: v1
    kind: Pod
    metadata: {name: web, namespace: shop}
    spec:
      containers:
      - name: web
        image: web:1
        env: [{name: BYPASS_CACHE, value: ⟨"true"¦true⟩}]

    objects/resolved-references partial
    -- web/map.yaml --
    apiVersion: v1
    kind: ConfigMap
    metadata: {name: catalog-settings, namespace: shop}
    data: {⟨app.conf¦LOG_LEVEL⟩: a}
    -- web/pod.yaml --
    apiVersion: v1
    kind: Pod
    metadata: {name: web, namespace: shop}
    spec:
      containers:
      - name: web
        image: web:1
        envFrom: [{configMapRef: {name: web-settings}}]

    objects/resolved-references partial
    -- web/map.yaml --
    apiVersion: v1
    kind: ConfigMap
    metadata: {name: catalog-settings, namespace: shop}
    data: {LOG_LEVEL: a}
    -- web/pod.yaml --
    apiVersion: v1
    kind: Pod
    metadata: {name: web, namespace: shop}
    spec:
      containers:
      - name: web
        image: web:1
        envFrom: [{configMapRef: {name: web-settings}}⟨, {configMapRef: {name: catalog-settings}}¦⟩]

    objects/resolved-references partial
    -- web/sealed.yaml --
    apiVersion: bitnami.com/v1alpha1
    kind: SealedSecret
    metadata: {name: ⟨backup¦web⟩-logins, namespace: shop}
    spec: {encryptedData: {DB_USER: AgBy3i4OJSWK}}
    -- web/pod.yaml --
    apiVersion: v1
    kind: Pod
    metadata: {name: web, namespace: shop}
    spec:
      containers:
      - name: web
        image: web:1
        envFrom: [{secretRef: {name: web-variables}}]
    """
}
