import Testing

extension CommandTests {
  @Test(arguments: ["toBeReplaced", "your-password", "'TO_BE_FILLED'"])
  func aPlaceholderInAFlagIsNoCredential(_ value: String) throws {
    try expectPhraseInSecondVariant(
      """
      --password
      -- pod.yaml
      apiVersion: v1
      kind: Pod
      metadata: {name: web, namespace: shop}
      spec: {containers: [{name: web, image: "web:1.0", args: ["--password=⟨\(value)¦Xk29fjq81Lm⟩"]}]}
      """, "--all")
  }
}
