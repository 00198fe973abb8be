/// Words that name the place of a secret instead of the secret: a variable, a file, a store.
enum SecretReference {
  /// Of 1Password, Vault, OpenBao, vals, Traefik, Datadog, Spinnaker, Google Cloud, HolmesGPT and Zigbee2MQTT.
  private static let stores: [StaticString] = [
    "op://", "secret://", "vault:", "~vault:", "bao:", "ref+", "urn:k8s:secret:", "%%env_",
    "encrypted:", "gcp:secretmanager:", "gcp-secret:", "envRef:", "!secret.yaml",
  ]

  /// Without regard to case. Those of variables are from LiteLLM, Python, Node.js and Vector.
  static let beginnings: [StaticString] =
    stores + [
      "os.environ", "os.getenv", "process.env", "env.", "env:", "env/", "file:", "secret:", "k8s:",
      "arn:", "ssm:", "projects/", "enc[", "enc(", "{cipher}", "base64+age:",
    ]

  /// Stricter than `begins`, for values that are otherwise taken for secrets.
  static func namesStore(_ value: String) -> Bool {
    stores.contains { store in store.withUTF8Buffer { value.utf8.starts(with: $0) } }
  }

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

  /// Whether the text is the path of a file. A key in Base64 may begin with `/` too, but has no folder
  /// of this name, and never only small letters.
  static func isPath(_ text: ArraySlice<UInt8>) -> Bool {
    guard text.first == UInt8(ascii: "/"), text.count > 1 else { return false }
    let folders = ["/etc/", "/run/", "/var/", "/tmp/", "/secrets/", "/home/", "/opt/", "/mnt/"]
    if folders.contains(where: { text.starts(with: $0.utf8) }) { return true }
    return text.allSatisfy { byte in
      (byte >= 97 && byte <= 122) || "/.-_".utf8.contains(byte)
    }
  }
}
