import Testing
import Text

@Suite struct ReasonTests {
  private func reason(_ text: String, of word: String) throws -> String? {
    let range = try #require(text.ranges(of: word).first)
    let offset = text.utf8.distance(from: text.startIndex, to: range.lowerBound)
    let file = SourceFile(path: "a.yaml", text: text)
    return file.location(at: offset, length: word.utf8.count).reason
  }

  @Test func commentBesideTheValue() throws {
    #expect(try reason("replicas: 1  # Do not scale up\n", of: "1") == "Do not scale up")
  }

  @Test func commentAboveTheValue() throws {
    let text = "spec:\n  # Only one may run,\n  # because it locks the disk.\n  replicas: 1\n"
    #expect(try reason(text, of: "1") == "Only one may run, because it locks the disk.")
  }

  @Test func aLongCommentBeginsWithItsSentence() throws {
    let text = "a:\n# Only one\n# may run,\n# because\n# it locks\n# the disk.\nreplicas: 1\n"
    #expect(try reason(text, of: "1") == "Only one may run, because it locks the disk.")
  }

  @Test func commentAboveTheSecurityContext() throws {
    let text =
      "name: a\n# It needs root to reboot.\nsecurityContext:\n  runAsUser: 0\nreplicas: 1\n"
    #expect(try reason(text, of: "0") == "It needs root to reboot.")
    #expect(try reason(text, of: "1") == nil)
  }

  @Test func aCommentThatAsksForMore() throws {
    let comment = "# Must be at least 2 in production.\n"
    #expect(try reason("a:\n" + comment + "replicas: 1\n", of: "1") == nil)
    #expect(try reason("a:\n" + comment + "replicas: 3\n", of: "3") != nil)
  }

  @Test func commentAboveTheObject() throws {
    let text = "# This patch requires Kubernetes 1.13\napiVersion: v1\nkind: Pod\n"
    #expect(try reason("---\n" + text, of: "v1") == nil)
    #expect(try reason("---\n" + text, of: "Pod") == nil)
  }

  @Test(arguments: [
    "replicas: 1\n", "replicas: 1 # number of replicas\n", "# replicas: 3\nreplicas: 1\n",
    "# Do not scale up\n\nreplicas: 1\n", "# -- Only used without autoscaling\nreplicas: 1\n",
  ])
  func noReason(_ text: String) throws { #expect(try reason(text, of: "1") == nil) }
}
