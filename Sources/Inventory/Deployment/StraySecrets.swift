import Kubernetes
import Kustomize
import Text
import YAML

extension Deployment {
  /// The private keys and issued tokens in the committed Secrets of files that are not audited.
  func straySecrets(besides audited: [SourceFile]) -> [DeploymentNotes.Note] {
    // An archive has what once ran, and nobody may have revoked its keys.
    let ofTrials = Set(setAside.filter { !$0.folder.holds("archive") }.map(\.path))
    let plain = Set(audited.map(\.path))
    let files = found.files.filter { file in
      guard !plain.contains(file.path), file.names(kind: "Secret"), Manifests.mayStand(in: file)
      else { return false }
      return !ofTrials.contains(tree.path(of: file))
        && !SetAside.isForTrials(SetAside.part(of: file.path, below: found.named))
    }
    let leaks = files.flatMap(Manifests.onlyObjects).filter { $0.kind == "Secret" }
      .compactMap(Self.leak)
    if leaks.isEmpty { return [] }
    let read = audited.flatMap { $0.origins?.paths ?? [$0.path] }
    let committed = found.committed(among: Set(leaks.map(\.place.file.path)).subtracting(read))
    return leaks.filter { committed.contains($0.place.file.path) }
  }

  private static func leak(in secret: Object) -> DeploymentNotes.Note? {
    let values = SecretKeys.values(of: secret.node)
    let issuer = values.lazy.compactMap { IssuedToken.issuer(of: $1) }.first
    if issuer == nil, SecretKeys.privateKeys(among: values).isEmpty { return nil }
    let what = issuer.map { "\($0) token" } ?? "private key"
    // The values are still in this file, so the place is a line without one.
    return .init(
      secret.title,
      "contains an unencrypted \(what), in a file that the audit otherwise leaves out",
      at: secret.location)
  }
}
