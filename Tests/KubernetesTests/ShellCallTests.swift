import Kubernetes
import Testing
import Text
import YAML

@Suite struct ShellCallTests {
  private func call(_ list: String) throws -> ShellCall? {
    let stream = Stream(reading: SourceFile(path: "command.yaml", text: list))
    return ShellCall(try #require(stream.documents.first).items[...])
  }

  @Test(arguments: [
    "[sh, -c, run]", "[/bin/bash, -ce, run]", "[bash, -eo, pipefail, -c, run]",
    "[bash, --login, -c, --, run]", "[dash, -c, -x, run]", "[bash, +x, -O, extglob, -c, run]",
  ])
  func findsTheScriptAfterTheOptions(_ list: String) throws {
    #expect(try call(list)?.script.text == "run")
  }

  @Test(arguments: ["[]", "[sh, -c]", "[sh, run.sh, -c, a]", "[ssh, -c, aes]", "[bash, --norc, a]"])
  func otherCommandsHaveNoScript(_ list: String) throws {
    #expect(try call(list) == nil)
  }

  @Test func laterWordsAreParameters() throws {
    #expect(try call("[sh, -c, run, a, b]")?.parameters.map(\.text) == ["a", "b"])
  }
}
