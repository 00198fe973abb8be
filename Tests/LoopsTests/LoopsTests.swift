import Loops
import Testing

/// A slice has only the methods of the standard library.
@Suite struct LoopsTests {
  private struct Stop: Error {}

  @Test(arguments: [[], [1], [3, 2, 2, 5, 8]]) func theyAnswerAsTheLibraryDoes(_ numbers: [Int]) {
    let slice = numbers[...]
    #expect(numbers.map { $0 * 2 } == slice.map { $0 * 2 })
    #expect(numbers.filter { $0 > 2 } == slice.filter { $0 > 2 })
    #expect(Dictionary(grouping: numbers) { $0 % 2 } == Dictionary(grouping: slice) { $0 % 2 })
    var rest = numbers
    rest.removeAll { $0 > 2 }
    #expect(rest == slice.filter { $0 <= 2 })
    #expect(numbers.compactMap { $0 > 2 ? $0 : nil } == slice.compactMap { $0 > 2 ? $0 : nil })
  }

  @Test func anErrorEndsTheLoop() {
    var seen: [Int] = []
    #expect(throws: Stop.self) {
      try [1, 2, 3].map { number in
        seen.append(number)
        if number == 2 { throw Stop() }
      }
    }
    #expect(seen == [1, 2])
  }

  @Test func aFilterAsksOnceAboutEachElement() {
    var seen: [Int] = []
    let kept = [1, 3, 2, 5].filter { number in
      seen.append(number)
      return number != 2
    }
    #expect(kept == [1, 3, 5])
    #expect(seen == [1, 3, 2, 5])
  }
}
