public import Certificates
import Text

/// Which certificate in the input signed which. Each signature is verified only once.
struct CertificateChains: Sendable {
  private struct Pair: Hashable {
    let certificate: String
    let key: PublicKey
  }

  private var checks: [Pair: SignatureCheck] = [:]
  /// Every certificate once, by the name of its subject.
  private var bySubject: [DistinguishedName: [CertificateUse]] = [:]

  /// The maximum number of keys with the same name to try for one certificate.
  private static let mostKeys = 8
  /// Takes a few seconds with the slowest keys. No cluster has a tenth of these certificates.
  private static let mostChecks = 5_000

  /// Roots that are only in the trust store of a system are not checked against themselves.
  init(_ uses: [CertificateUse], own: [CertificateUse]) {
    let own = Set(own.map(\.certificate.fingerprint))
    var seen: Set<String> = []
    let distinct = uses.filter { seen.insert($0.certificate.fingerprint).inserted }
    bySubject = Dictionary(grouping: distinct, by: \.certificate.subject)
    for use in distinct {
      let certificate = use.certificate
      if certificate.subject == certificate.issuer, !own.contains(certificate.fingerprint) {
        continue
      }
      for issuer in candidates(for: certificate) {
        let pair = Pair(certificate: certificate.fingerprint, key: issuer.certificate.publicKey)
        guard checks[pair] == nil else { continue }
        guard checks.count < Self.mostChecks else { return }
        checks[pair] = certificate.checkSignature(by: pair.key)
      }
    }
  }

  /// The certificates with the issuer's name, those with the issuer's key identifier first. A
  /// self-signed certificate is the last one.
  func candidates(for certificate: Certificate) -> [CertificateUse] {
    let named = bySubject[certificate.issuer] ?? []
    guard named.count > 1 else { return named }
    let itself = named.filter { $0.certificate.fingerprint == certificate.fingerprint }
    let others = named.filter { $0.certificate.fingerprint != certificate.fingerprint }
    let likely = others.filter { certificate.claimsIssuer($0.certificate) }
    let unlikely = others.filter { !certificate.claimsIssuer($0.certificate) }
    return (likely + unlikely).prefix(Self.mostKeys) + itself
  }

  func check(_ certificate: Certificate, by key: PublicKey) -> SignatureCheck {
    checks[Pair(certificate: certificate.fingerprint, key: key)]
      ?? .notVerified("there are too many certificates to verify them all")
  }
}

/// What is known about the issuer of a certificate.
public enum Issuance: Sendable {
  /// The certificate is self-signed: a root, or a leaf that is trusted directly.
  case ownKey
  /// The key of this certificate made the signature.
  case signed(CertificateUse)
  /// The name and key identifier are those of this certificate. The signature was not verified, for
  /// the given reason.
  case claimed(CertificateUse, unverified: String)
  /// The name and key identifier are those of this certificate, but another key made the signature.
  case forged(CertificateUse)
  /// The issuer's certificate is not in the input.
  case absent

  public var issuer: CertificateUse? {
    switch self {
    case .signed(let use), .claimed(let use, _): use
    case .ownKey, .forged, .absent: nil
    }
  }
}

/// Whether a TLS peer with certain CAs accepts a certificate, by the rules of Go.
public enum Trust: Sendable, Hashable {
  case trusted
  /// The reason, such as `it is signed by another CA`.
  case refused(String)
  /// No problem was found, but one check was not possible, for this reason.
  case unverified(String)
}

extension TrustFacts {
  public func issuance(of certificate: Certificate) -> Issuance {
    let candidates = cluster.chains.candidates(for: certificate)
    var claimed: Issuance?
    for candidate in candidates {
      let isSelf = candidate.certificate.publicKey == certificate.publicKey
      switch cluster.chains.check(certificate, by: candidate.certificate.publicKey) {
      case .valid: return isSelf ? .ownKey : .signed(candidate)
      case .invalid:
        let isNamed =
          certificate.authorityKeyIdentifier != nil
          && certificate.authorityKeyIdentifier == candidate.certificate.subjectKeyIdentifier
        if claimed == nil, isNamed { claimed = .forged(candidate) }
      case .notVerified(let reason):
        guard claimed == nil, certificate.claimsIssuer(candidate.certificate) else { continue }
        claimed = isSelf ? .ownKey : .claimed(candidate, unverified: reason)
      }
    }
    return claimed ?? .absent
  }

  /// Whether a peer that trusts `authorities` accepts `leaf`, which is presented with `chain`.
  ///
  /// Names and usages are not checked, and with `whateverTheDate` neither are the dates. All
  /// certificates must be in the input.
  public func verify(
    _ leaf: Certificate, shownWith chain: [Certificate] = [], by authorities: [Certificate],
    whateverTheDate: Bool = false
  ) -> Trust {
    ChainWalk(
      chains: cluster.chains, now: whateverTheDate ? nil : cluster.now, chain: chain,
      authorities: authorities
    ).trust(in: leaf)
  }
}

/// Searches for a chain from a leaf to a trusted CA (Go, crypto/x509/verify.go).
private struct ChainWalk {
  let chains: CertificateChains
  let now: Timestamp?
  let chain: [Certificate]
  let authorities: [Certificate]

  /// Kubernetes uses at most one intermediate CA. Longer chains are hostile.
  private static let longestChain = 6

  func trust(in leaf: Certificate) -> Trust {
    if let reason = Self.refusal(of: leaf, at: now) { return .refused("it \(reason)") }
    if authorities.contains(where: { $0.fingerprint == leaf.fingerprint }) { return .trusted }
    var reason = "it is signed by another CA"
    var unverified: String?
    var current = leaf
    for depth in 0..<Self.longestChain {
      var next: Certificate?
      for (parent, isRoot) in authorities.map({ ($0, true) }) + chain.map({ ($0, false) })
      where parent.subject == current.issuer && next == nil {
        switch chains.check(current, by: parent.publicKey) {
        case .invalid:
          reason = "it is signed with a key other than that of \(parent.subject)"
          continue
        case .notVerified(let why):
          guard current.claimsIssuer(parent) else { continue }
          if current.signatureAlgorithm.isWeak, let hash = current.signatureAlgorithm.hash {
            reason = "its signature uses \(hash), which Go rejects"
            continue
          }
          unverified = why
        case .valid: break
        }
        if let problem = Self.refusal(ofIssuer: parent, below: depth, at: now) {
          reason = "its CA \(problem)"
          continue
        }
        if isRoot { return unverified.map { .unverified($0) } ?? .trusted }
        next = parent
      }
      guard let next else { return .refused(reason) }
      current = next
    }
    return .refused(reason)
  }

  private static func refusal(of certificate: Certificate, at now: Timestamp?) -> String? {
    guard let now else { return nil }
    if certificate.isExpired(at: now) { return "expired on \(certificate.notAfter.date)" }
    if certificate.isNotYetValid(at: now) {
      return "is not valid before \(certificate.notBefore.date)"
    }
    return nil
  }

  private static func refusal(
    ofIssuer issuer: Certificate, below depth: Int, at now: Timestamp?
  ) -> String? {
    if let reason = issuer.refusalToIssue { return reason }
    if let most = issuer.pathLength, depth > most {
      return "has a path length of \(most), but \(depth) is needed"
    }
    return refusal(of: issuer, at: now)
  }
}

extension Certificate {
  /// Why certificates that this one signed are not valid; nil for a CA.
  ///
  /// RFC 5280, sections 4.2.1.3 and 4.2.1.9. Version 1 has no extensions, and Go accepts it.
  public var refusalToIssue: String? {
    if version == 3 || hasBasicConstraints, !isCA { return "is not a CA (CA:FALSE)" }
    if !keyUsage.isEmpty, !keyUsage.contains(.keyCertSign) {
      return "is not allowed to sign certificates (no keyCertSign)"
    }
    return nil
  }
}
