import Rules
import Testing

/// A label in a shared manifest reaches every namespace that is made from it.
@Suite struct SharedNamespaceFixTests {
  @Test(arguments: [("[shop]", false), ("[shop, blog]", true)])
  func aSharedManifestIsPatched(_ folders: String, _ isShared: Bool) throws {
    let blog = "-- blog/kustomization.yaml --\nnamespace: blog\nresources: [../base]"
    let text = """
      -- kustomization.yaml --
      resources: \(folders)
      -- shop/kustomization.yaml --
      namespace: shop
      resources: [../base]
      -- base/kustomization.yaml --
      resources: [all.yaml]
      -- base/all.yaml --
      {apiVersion: v1, kind: Namespace, metadata: {name: any}}
      ---
      {apiVersion: v1, kind: Pod, metadata: {name: a}, spec: {containers: [{name: a, image: a}]}}
      \(isShared ? blog : "")
      """
    let fix = try #require(Judged.failure("pods/namespace-level", text).fix)
    #expect(fix.text.contains("with a patch") == isShared)
  }
}
