import Testing
import Text

@testable import Inventory

@Suite struct QuotedKeysTests: ReadsRepository {
  @Test(arguments: [
    "# -----BEGIN PRIVATE KEY-----\n# MIIEvQ\n# -----END PRIVATE KEY-----\n",
    "data: {pattern: '-----BEGIN PRIVATE KEY-----'}\n",
  ]) func theFileStaysReadable(_ lines: String) {
    let text = Self.map("a") + lines + "---\n" + Self.map("b")
    #expect(read([("a.yaml", text)]).clusters == ["": ["a", "b"]])
    #expect(!Redaction.swept(SourceFile(path: "a.yaml", text: text)).bytes.holds("MIIEvQ"))
  }
}
