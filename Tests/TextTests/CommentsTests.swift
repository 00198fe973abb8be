import Testing
import Text

@Suite struct CommentsTests {
  @Test(arguments: [
    ("# a\nb # c\n\t#d", "\nb \n\t"), ("echo ${#a} b#c # d", "echo ${#a} b#c "),
    ("echo \"it's #1\" && b # c", "echo \"it's #1\" && b "), ("# it's\n# a\nb", "\n\nb"),
  ])
  func commentsAreRemoved(_ text: String, _ expected: String) {
    #expect(text.withoutComments == expected)
  }
}
