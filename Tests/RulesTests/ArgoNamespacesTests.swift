import Testing
import Text

/// Applications in a namespace that Argo CD does not watch.
@Suite struct ArgoNamespacesTests {
  @Test(arguments: cases.pieces(around: "\n\n"))
  func onlyTheSecondVariantFails(_ text: Substring) throws {
    try Variants.expectOnlySecondToFail(text)
  }

  private static let cases = """
    objects/intended-namespaces partial
    -- apps.yaml --
    {apiVersion: argoproj.io/v1alpha1, kind: Application, metadata: {name: db, namespace: argocd}}
    ---
    {apiVersion: argoproj.io/v1alpha1, kind: Application, metadata: {name: web, namespace: ⟨argocd¦shop⟩}}
    ---
    apiVersion: argoproj.io/v1alpha1
    kind: AppProject
    metadata: {name: default, namespace: argocd}
    spec: {sourceRepos: ["*"]}

    objects/intended-namespaces partial
    -- apps.yaml --
    {apiVersion: argoproj.io/v1alpha1, kind: Application, metadata: {name: db, namespace: argocd}}
    ---
    {apiVersion: argoproj.io/v1alpha1, kind: Application, metadata: {name: web, namespace: shop}}
    ---
    apiVersion: argoproj.io/v1alpha1
    kind: AppProject
    metadata: {name: default, namespace: argocd}
    spec: {⟨sourceNamespaces¦sourceRepos⟩: ["*"]}
    """
}
