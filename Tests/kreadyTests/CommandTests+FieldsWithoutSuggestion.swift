import Testing

/// An unknown field may resemble no known one.
extension CommandTests {
  @Test(arguments: [
    """
    Correct the name or the position of the field
    -- talos/patch.yaml
    machine: {kubelet: {⟨extraArgs¦zzzzz⟩: {v: "2"}}}
    """
  ])
  func adviceNeedsNoSuggestion(_ text: String) throws {
    try expectPhraseInSecondVariant(text, "--all")
  }
}
