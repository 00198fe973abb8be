import Testing
import Text

@Suite struct NoteTests {
  @Test(arguments: [
    ("fails", "fails (also b)"), ("fails (twice)", "fails (twice; also b)"),
    ("a (1) uses $(PORT)", "a (1) uses $(PORT) (also b)"),
  ])
  func notesShareTheirParentheses(_ text: String, _ expected: String) {
    #expect(text.noting("also b") == expected)
  }
}
