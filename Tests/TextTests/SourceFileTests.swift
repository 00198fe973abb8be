import Testing
import Text

/// Places in archives read as people write them.
@Suite struct SourceFileTests {
  @Test func anArchiveIsAFolderWithAMark() {
    let file = SourceFile(path: "a/dump.tgz!/inner.zip!/shop/pods.json", text: "{}\n[]")
    #expect(file.location(at: 3).description == "a/dump.tgz!inner.zip!shop/pods.json:2:1")
    #expect("a/b.yaml".shownPath == "a/b.yaml")
    #expect("wow!.yaml".shownPath == "wow!.yaml")
  }

  @Test func renderedTextKnowsItsTemplate() {
    let file = SourceFile(
      path: "<stdin>",
      text: "---\n# Source: shop/a.yaml\nkind: A\n---\n# Source: shop/b.yaml\nkind: B\n")
    #expect(file.location(at: 30).template == "shop/a.yaml")
    #expect(file.location(at: 70).template == "shop/b.yaml")
    #expect(SourceFile(path: "a", text: "kind: A\n").location(at: 3).template == nil)
  }

  @Test func aPartKeepsThePlacesOfItsFile() {
    let file = SourceFile(path: "a", text: "ä\r\nb\n  c\n    d\ne\n")
    let place = file.part(6..<16).part(4..<10).location(at: 4)
    #expect(place.description == "a:4:5")
    #expect(place.absoluteOffset == 14)
    #expect(place.file.holding(place.file.bytes).location(at: 4).description == "a:4:5")
  }
}
