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

  @Test(arguments: ["\n", "\r\n"])
  func aLiteralBlockKeepsThePlacesOfItsText(_ end: String) {
    let lines = ["patch: |", "  spec:", "", "    replicas: 1", "    paused: true", ""]
    let outer = SourceFile(path: "a", text: lines.joined(separator: end))
    let inner = SourceFile(
      path: "a", bytes: Array("spec:\n\n  replicas: 1\n  paused: true\n".utf8),
      enclosing: outer.location(at: 7, length: outer.bytes.count - 7))
    #expect(inner.location(at: 19, length: 1).description == "a:4:15")
    #expect(inner.location(at: 19, length: 1).end == Position(line: 4, column: 16))
    #expect(inner.location(at: 9, length: 26).end == Position(line: 5, column: 17))
    #expect(inner.location(at: 19).enclosingTexts.map(\.description) == ["a:1:8"])
  }

  @Test func otherEmbeddedTextHasThePlaceOfItsString() {
    for text in ["patch: >\n  a: 1\n", "patch: |\n  b: 2\n", "patch: 'a: 1'\n"] {
      let block = SourceFile(path: "a", text: text).location(at: 7, length: text.utf8.count - 7)
      let inner = SourceFile(path: "a", bytes: Array("a: 1\n".utf8), enclosing: block)
      #expect(inner.location(at: 3, length: 1).outermost == block)
    }
  }

  @Test func aScriptIsReportedAtTheOnlyLineThatMatches() {
    let text = "- |\n  # only if the mirror is down: mysql -pXk29\n  apk add curl\n  ls a\n  ls b\n"
    let script = SourceFile(path: "a", text: text).location(at: 2, length: text.utf8.count - 2)
    let line = script.narrowed(toLineWith: ["apk", "add"])
    #expect(line.description == "a:3:3")
    #expect(line.enclosingTexts == [script])
    #expect(line.reason == nil)
    #expect(script.narrowed(toLineWith: ["ls"]) == script)
    #expect(script.narrowed(toLineWith: ["mysql"]) == script)
  }

  @Test func aPartKeepsThePlacesOfItsFile() {
    let file = SourceFile(path: "a", text: "ä\r\nb\n  c\n    d\ne\n")
    let place = file.part(6..<16).part(4..<10).location(at: 4)
    #expect(place.description == "a:4:5")
    #expect(place.absoluteOffset == 14)
    #expect(place.file.holding(place.file.bytes).location(at: 4).description == "a:4:5")
  }
}
