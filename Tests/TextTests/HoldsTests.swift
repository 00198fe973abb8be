import Testing
import Text

@Suite struct HoldsTests {
  @Test(arguments: ["snapshot save", "a snapshot save", "snapsnapshot save x", "é snapshot save"])
  func wordsAreFound(_ text: String) {
    #expect(text.holds("snapshot save"))
    #expect(text.dropFirst(0).holds("snapshot save"))
  }

  @Test(arguments: ["", "snapshot", "snapshot sav", "snapshot  save", "SNAPSHOT SAVE"])
  func otherTextsDoNotHoldThem(_ text: String) {
    #expect(!text.holds("snapshot save"))
  }

  @Test func partsOfTextsEndWhereTheyEnd() {
    #expect(!"snapshot save".dropLast().holds("snapshot save"))
    #expect("any".holds(""))
  }

  @Test func wordsAreFoundInTheirOrder() throws {
    let text = "é/tmp/tmpé"
    #expect(text.contains("tmpé") && !text.contains("tmp/é") && text.contains(""))
    let places = text.ranges(of: "/tmp")
    #expect(places.map { text[..<$0.lowerBound] } == ["é", "é/tmp"])
    #expect(text.dropFirst().firstRange(of: "tmp").map { text[$0.upperBound...] } == "/tmpé")
    #expect(text.firstRange(of: "x") == nil && "aaa".ranges(of: "aa").count == 1)
  }

  @Test func aListHoldsOnlyWholeWords() {
    let words = ["web", "é"]
    #expect(words.contains("a web".dropFirst(2)) && words.contains("é"[...]))
    #expect(!words.contains("webs"[...]) && !words.contains("web".dropLast()))
  }

  @Test func eachPlaceOfAWordIsReplaced() {
    #expect("a.b.c".replacing(".", with: "..") == "a..b..c")
    #expect("a.b".replacing("x", with: "y") == "a.b" && "aa".replacing("a", with: "") == "")
  }

  @Test func textsAreCutAroundWords() {
    #expect("a, b, ".pieces(around: ", ") == ["a", "b", ""])
    #expect("a".pieces(around: ", ") == ["a"] && "".pieces(around: ", ") == [""])
  }

  @Test func bytesAreFoundInPartsOfOthers() {
    let bytes = Array("--x--".utf8)
    #expect(bytes.firstRange(of: Array("--".utf8)) == 0..<2)
    #expect(bytes[1...].firstRange(of: Array("--".utf8)) == 3..<5)
    #expect(bytes[1...].firstRange(of: Array("x-x".utf8)) == nil)
  }
}
