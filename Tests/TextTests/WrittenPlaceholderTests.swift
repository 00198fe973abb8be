import Testing
import Text

struct WrittenPlaceholderTests {
  @Test func onlyPlaceholdersOfTemplatesAreRestored() {
    #expect("${ team }}/web-${.name}}".withPlaceholdersAsWritten == "{{ team }}/web-{{.name}}")
    #expect("web-${NAME}".withPlaceholdersAsWritten == "web-${NAME}")
  }
}
