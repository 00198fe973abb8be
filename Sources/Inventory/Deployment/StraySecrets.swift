import Kubernetes
import Kustomize
import Text
import YAML

extension Deployment {
  /// The private keys and issued tokens in the committed Secrets and secretGenerators of files that are
  /// not audited.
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
      let literals: [[UInt8]] = generator["literals"].items.map { Array(($0.text ?? "").utf8) }
      // The values are still in this file, so the place is a line without one.
      guard let issuer = literals.lazy.compactMap(IssuedToken.issuer(of:)).first,
        let name = generator["name"]
      else { return nil }
      return .init("Secret/\(name.text ?? "")", message(for: "\(issuer) token"), at: name.location)
    }
  }

  private static func message(for credential: String) -> String {
    "contains an unencrypted \(credential), in a file that the audit otherwise leaves out"
  }

  private static func leak(in secret: Object) -> DeploymentNotes.Note? {
    let values = SecretKeys.values(of: secret.node)
    let issuer = values.lazy.compactMap { IssuedToken.issuer(of: $1) }.first
    if issuer == nil, SecretKeys.privateKeys(among: values).isEmpty { return nil }
    let what = issuer.map { "\($0) token" } ?? "private key"
    // The values are still in this file, so the place is a line without one.
    return .init(secret.title, message(for: what), at: secret.location)
  }
}
