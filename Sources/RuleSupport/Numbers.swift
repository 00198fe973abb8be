import Text

/// Whether the text has the number, and not only as part of a longer one: 80 is not in `:8080`.
public func mentions(_ number: Int, in text: Substring) -> Bool {
  text.pieces { !$0.isNumber }.contains { Int($0) == number }
}
