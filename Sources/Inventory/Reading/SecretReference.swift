/// Words that name the place of a secret instead of the secret: a variable, a file, a store.
enum SecretReference {
  /// Without regard to case. Those of variables are from LiteLLM, Python, Node.js and Vector.
  private static let beginnings: [StaticString] = [
    "os.environ", "os.getenv", "process.env", "env.", "env:", "env/", "file:", "vault:", "secret:",
    "k8s:", "arn:", "ssm:", "projects/", "ref+", "op://", "enc[", "enc(", "{cipher}", "base64+age:",
    "bao:", "%%env_", "encrypted:", "gcp:secretmanager:",
  ]

  static func begins(_ text: ArraySlice<UInt8>) -> Bool {
    beginnings.contains { beginning in
      beginning.withUTF8Buffer { beginning in
        text.count > beginning.count
          && zip(text, beginning).allSatisfy { byte, wanted in
            byte == wanted || (byte >= 65 && byte <= 90 && byte | 0x20 == wanted)
          }
      }
    }
  }
}
