import Testing
import Text

/// The functions that take the place of those of the standard library answer as these do.
@Suite struct ByteSearchTests {
  @Test(arguments: ["", "/", "a", "/a//b/", "größe/ä/", "a/b/c/d/e/a long part of a path/f"])
  func piecesAreThoseOfSplit(_ text: String) {
    for part in [text[...], text.dropFirst()] {
      for most in 1...4 {
        for keeps in [true, false] {
          let split = part.split(
            separator: "/", maxSplits: most - 1, omittingEmptySubsequences: !keeps)
          #expect(part.pieces("/", atMost: most, keepingEmpty: keeps) == split)
        }
      }
      #expect(part.lastPiece("/") == part.split(separator: "/").last ?? "")
      #expect(part.pieces(atAnyOf: "/ a") == part.split { $0 == "/" || $0 == " " || $0 == "a" })
    }
  }

  @Test func wordsAreFoundAtEachPlaceOfABlock() {
    for before in 0..<40 {
      for after in [0, 1, 20] {
        let bytes =
          Array(("k..d" + String(repeating: "k", count: before) + "kind").utf8)
          + [UInt8](repeating: 0, count: after)
        #expect(bytes.firstPlace(of: "kind", in: bytes.indices) == before + 4)
        #expect(bytes.firstPlace(of: "kind", in: 0..<before + 7) == nil)
        #expect(bytes.firstPlace(ofAny: "ni", in: bytes.indices) == before + 5)
        #expect(bytes.firstPlace(ofAny: "ni", in: 0..<before + 5) == nil)
        #expect(bytes.firstPlace(ofPairs: "--nd", from: 0) == before + 6)
        #expect(bytes.firstPlace(ofPairs: "--nd", from: before + 7) == nil)
      }
    }
  }

  @Test func sortingKeepsTheOrderOfEqualElements() {
    let sorted = (0..<200).sorted { $0 % 2 < $1 % 2 }
    #expect(sorted == Array(stride(from: 0, to: 200, by: 2)) + stride(from: 1, to: 200, by: 2))
  }

  @Test func longJSONKeepsItsCharactersWhole() {
    let text = String(repeating: "a→", count: 3000)
    var json = JSONWriter()
    json.string(nil, text + "\"")
    #expect(json.text == "\"\(text)\\\"\"")
  }

  @Test func spacesAroundAWordBelongToIt() {
    for before in 0..<100 {
      for after in [0, 1, 15, 70] {
        let text =
          String(repeating: "add", count: before) + "  add " + String(repeating: "x", count: after)
        let (bytes, place) = (Array(text.utf8), 3 * before)
        #expect(bytes.firstPlace(of: " add ", in: bytes.indices) == place + 1)
        #expect(bytes.firstPlace(of: "  ", in: bytes.indices) == place)
        #expect(bytes.firstPlace(of: " add ", in: 0..<place + 5) == nil)
        #expect(bytes.firstPlace(of: " add ", in: place + 2..<bytes.count) == nil)
      }
    }
  }
}
