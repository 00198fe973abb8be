import Certificates
import Flags
import Inventory
import Text

extension TLS {
  static let tokenKeysMatch = Rule(
    "tls/token-keys-match",
    title: "Every API server can verify tokens from all hosts",
    problem: "API server rejects tokens from another host",
    severity: .critical, urgency: .broken,
    why: """
      An API server without the right public key rejects the service account tokens of all pods. \
      Behind a load balancer, some requests fail; after a failover, all of them can.
      """,
    fix: Fix(
      """
      Give every API server the public keys (sa.pub) of all hosts by repeating \
      --service-account-key-file. Then use the same sa.key on all hosts, and remove the other \
      public keys when their tokens have expired.
      """,
      .set("service-account-key-file")),
    aliases: ["CIS 1.3.4", "C-0147", "KCV-0036", "CKV_K8S_110"],
    needs: [.apiServer],
    examples: """
      # passes
      cp-1$ kube-apiserver --service-account-key-file=/pki/sa.pub \
      --service-account-signing-key-file=/pki/sa.key
      -- hosts/cp-1/pki/sa.pub --
      <public.pub>
      -- hosts/cp-1/pki/sa.key --
      <private.key>
      # fails
      cp-1$ kube-apiserver ↓--service-account-key-file=/pki/sa.pub \
      --service-account-signing-key-file=/pki/sa.key
      -- hosts/cp-1/pki/sa.pub --
      <other.pub>
      -- hosts/cp-1/pki/sa.key --
      <private.key>
      """,
    further: """
      # not assessed
      cp-1$ kube-apiserver --service-account-key-file=/pki/sa.pub
      # not assessed: the key may be in the file that is missing
      cp-1$ kube-apiserver --service-account-key-file=/pki/sa.pub \
      --service-account-key-file=/pki/new.pub --service-account-signing-key-file=/pki/sa.key
      -- hosts/cp-1/pki/sa.pub --
      <other.pub>
      -- hosts/cp-1/pki/sa.key --
      <private.key>
      # not applicable
      cp-1$ kube-apiserver --profiling=false
      # not assessed: the controller manager signs with another file
      cp-1$ kube-apiserver --service-account-key-file=/pki/sa.key --service-account-signing-key-file=/pki/sa.key
      cp-1$ kube-controller-manager --service-account-private-key-file=/pki/ca.key
      -- hosts/cp-1/pki/sa.key --
      <private.key>
      """,
    judging: \.tokenVerifiers
  ) { subject, cluster in
    let unknown = Verdict.notAssessed(
      missing: .other("the public keys in --service-account-key-file of each host (sa.pub)"))
    guard let own = subject.known.first else { return unknown }
    let known = Set(subject.known.map(\.key))
    let signers = cluster.tokenSigners
    if signers.isEmpty {
      return .notAssessed(missing: .other("the public half of sa.key, which kready collect saves"))
    }
    for (signer, key) in signers where !known.contains(key.key) {
      if subject.lacksFile { return unknown }
      return .fails(
        "rejects the tokens that \(signer) signs", at: subject.place,
        related: [
          Related("public key of this API server", at: own.location),
          Related("key that signs the tokens", at: key.location),
        ])
    }
    // Hosts share their signing key, so one file of each name is enough.
    let names: [String] = signers.map { $0.key.title } + subject.known.map(\.title)
    for (component, option) in cluster.signingOptions {
      guard let name = component[option].value?.pieces("/").last, !names.contains(String(name))
      else { continue }
      return .notAssessed(missing: .other("the public half of every key that signs tokens"))
    }
    return .passes
  }
}

/// An API server with --service-account-key-file, and the keys in it that are among the inputs.
private struct TokenVerifier: Subject {
  let server: Component
  let place: Location
  let known: [KeyUse]
  /// Whether one of the files is not among the inputs.
  let lacksFile: Bool

  var title: String { server.title }
  var location: Location { server.location }
  var hostName: String? { server.host }
}

extension Cluster {
  fileprivate var tokenVerifiers: [TokenVerifier] {
    apiServers.compactMap { server in
      let option = server["service-account-key-file"]
      guard option.isSet else { return nil }
      let paths = option.list.isEmpty ? [option.value ?? ""] : option.list
      let files = paths.map { trust.keys(at: $0, near: server.location.file) }
      return TokenVerifier(
        server: server, place: option.location, known: files.flatMap { $0 },
        lacksFile: files.contains { $0.isEmpty })
    }
  }

  /// The components that sign tokens, each with the public part of its key.
  fileprivate var tokenSigners: [(signer: String, key: KeyUse)] {
    signingOptions.flatMap { component, option in
      trust.keys(at: component[option].value, near: component.location.file).prefix(1).map {
        (component.title, $0)
      }
    }
  }

  fileprivate var signingOptions: [(Component, String)] {
    apiServers.map { ($0, "service-account-signing-key-file") }
      + controllerManagers.map { ($0, "service-account-private-key-file") }
  }
}
