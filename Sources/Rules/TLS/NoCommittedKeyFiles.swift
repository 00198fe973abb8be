import Certificates
import Inventory
import Text

extension TLS {
  static let noCommittedKeyFiles = Rule(
    "tls/no-committed-key-files",
    title: "A repository contains no files with private keys",
    problem: "Private key file in the repository",
    severity: .high,
    why: """
      Anyone who can read the repository or its history can use the key, even if the file is never \
      deployed.
      """,
    fix: """
      Find out what trusts the key. Create a new one, switch to it, and then revoke the old one. \
      Remove the file and add it to .gitignore; it remains in Git history. If data is encrypted \
      with the old key, keep a copy outside the repository.
      """,
    traits: [.leak],
    examples: """
      -- .gitignore --
      *.log
      # fails
      -- github-app.pem --
      ↓<private.key>
      # fails
      -- shop.acme.dev.key --
      ↓<private.key>
      # passes: Git ignores the file
      -- .gitignore --
      *.pem
      -- github-app.pem --
      <private.key>
      # passes: Git has only the encrypted file
      -- .gitattributes --
      *.pem filter=git-crypt diff=git-crypt
      -- github-app.pem --
      <private.key>
      # not applicable: the name says that it protects nothing
      -- certs/localhost.key --
      <private.key>
      """,
    judging: keyFiles
  ) { file, cluster in
    cluster.isCommitted(file.key)
      ? .fails("is an unencrypted private key", whateverValue: true) : .passes
  }

  private struct KeyOnDisk: Subject {
    let key: KeyUse
    var title: String { key.title }
    var location: Location { key.location }
  }

  /// Without the keys of CAs, which tls/no-authority-keys reports, and those for development.
  @Sendable private static func keyFiles(_ cluster: Cluster) -> [KeyOnDisk] {
    let keys = cluster.keys.filter { $0.isPrivate && $0.host == nil }
    if keys.isEmpty { return [] }
    let byKey = Dictionary(
      grouping: cluster.distinctCertificates.map(\.certificate), by: \.publicKey)
    return keys.filter { use in
      if let own = byKey[use.key],
        own.contains(where: \.isCA) || own.allSatisfy({ $0.notAfter < cluster.now })
      {
        return false
      }
      return !cluster.isForTrials(use)
    }.map(KeyOnDisk.init)
  }
}
