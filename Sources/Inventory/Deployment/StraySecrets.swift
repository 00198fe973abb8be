import Kubernetes
import Kustomize
import Text
import YAML

extension Deployment {
  /// The private keys, issued tokens and generated passwords in the committed Secrets and secretGenerators
  /// of files that are not audited.
  func straySecrets(besides passedOn: [SourceFile]) -> [DeploymentNotes.Note] {
    // A kustomization that is read but not built generates nothing.
    let audited = passedOn.filter { $0.origins != nil || !Self.generatesSecrets($0) }
    // An archive has what once ran, and nobody may have revoked its keys.
    let ofTrials = Set(setAside.filter { !$0.folder.holds("archive") }.map(\.path))
    let plain = Set(audited.map(\.path))
    let files = found.files.filter { file in
      guard !plain.contains(file.path),
        Self.generatesSecrets(file) || file.names(kind: "Secret") && Manifests.mayStand(in: file)
      else { return false }
      return !ofTrials.contains(tree.path(of: file))
        && !SetAside.isForTrials(SetAside.part(of: file.path, below: found.named))
    }
    let leaks = files.flatMap { (file: SourceFile) -> [DeploymentNotes.Note] in
      Self.generatesSecrets(file)
        ? Self.leaks(inGeneratorsOf: file)
        : Manifests.onlyObjects(in: file).filter { $0.kind == "Secret" }.compactMap(Self.leak)
    }
    if leaks.isEmpty { return [] }
    let read = audited.flatMap { $0.origins?.paths ?? [$0.path] }
    let committed = found.committed(among: Set(leaks.map(\.place.file.path)).subtracting(read))
    return leaks.filter { committed.contains($0.place.file.path) }
  }

  private static func generatesSecrets(_ file: SourceFile) -> Bool {
    ManifestSigns.isKustomization(file.path) && file.bytes.holds("secretGenerator:")
  }

  private static func leaks(inGeneratorsOf file: SourceFile) -> [DeploymentNotes.Note] {
    let generators = Stream(reading: file).documents.flatMap { $0["secretGenerator"].items }
    return generators.compactMap { generator in
      let values: [(Node, [UInt8])] = generator["literals"].items.map { literal in
        (literal, Array((literal.text ?? "").drop { $0 != "=" }.dropFirst().utf8))
      }
      return generator["name"].flatMap {
        leak(among: values, of: "Secret/\($0.text ?? "")", at: $0.location)
      }
    }
  }

  private static func leak(in secret: Object) -> DeploymentNotes.Note? {
    let values = SecretKeys.values(of: secret.node)
    let issuer = IssuedToken.unmarked(in: secret.node)?.issuer
    if let note = leak(among: values, of: secret.title, at: secret.location, issuer: issuer) {
      return note
    }
    let entries = ["data", "stringData"].flatMap { secret.node[$0].entries }
    let names = Dictionary(entries.map { ($0.value.location, $0.key) }) { first, _ in first }
    let hasCredential = values.contains { node, bytes in
      let (name, value) = (names[node.location] ?? "", String(decoding: bytes, as: UTF8.self))
      return LiteralCredential.isOne(name: name, value: value)
        && LiteralCredential.looksGenerated(value) && !LiteralCredential.isReference(value)
    }
    guard hasCredential else { return nil }
    var note = DeploymentNotes.Note(
      secret.title,
      "contains an unencrypted credential, which anyone with access to the repository can read",
      at: secret.location,
      fix: """
        If the credential is real, change it on the server and in all its clients, because it remains \
        in Git history. Then encrypt the Secret, or keep it outside the repository.
        """)
    note.doubt = "no kustomization or GitOps object deploys it"
    return note
  }

  /// The values are still in the file, so `place` must be a line without one.
  private static func leak(
    among values: [(Node, [UInt8])], of title: String, at place: Location,
    issuer known: String? = nil
  )
    -> DeploymentNotes.Note?
  {
    let issuer = known ?? values.lazy.compactMap { IssuedToken.issuer(of: $1) }.first
    if issuer == nil, SecretKeys.privateKeys(among: values).isEmpty { return nil }
    let what = issuer.map { "\($0) token" } ?? "private key"
    return .init(
      title, "contains an unencrypted \(what), which anyone with access to the repository can read",
      at: place)
  }
}
