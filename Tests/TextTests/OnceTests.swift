import Testing
import Text

@Suite struct OnceTests {
  @Test func copiesShareTheFirstValueEvenIfItIsNil() {
    let once = Once<Int?>()
    let copy = once
    #expect(once.value { nil } == nil)
    #expect(copy.value { 1 } == nil)
  }

  @Test func allThreadsGetTheSameValue() {
    let once = Once<Int>()
    #expect(Set(concurrently(100) { index in once.value { index } }).count == 1)
  }
}
