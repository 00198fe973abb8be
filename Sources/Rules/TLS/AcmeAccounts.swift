import Inventory
import Kubernetes
import Text
import YAML

extension TLS {
  static let acmeAccounts = Rule(
    "tls/acme-accounts",
    title: "Issuers can register an account with Let's Encrypt",
    problem: "Issuer cannot register with Let's Encrypt",
    severity: .high, urgency: .broken,
    why: """
      cert-manager accepts the issuer, but it never becomes ready, so it issues and renews no \
      certificates.
      """,
    fix: """
      Set spec.acme.server to https://acme-v02.api.letsencrypt.org/directory, or for tests to \
      https://acme-staging-v02.api.letsencrypt.org/directory.
      """,
    examples: """
      # passes
      apiVersion: cert-manager.io/v1
      kind: ClusterIssuer
      metadata: {name: letsencrypt}
      spec: {acme: {server: "https://acme-v02.api.letsencrypt.org/directory"}}
      # fails: ACMEv1 was turned off in 2021
      apiVersion: cert-manager.io/v1
      kind: ClusterIssuer
      metadata: {name: letsencrypt}
      spec: {acme: {server: ↓"https://acme-v01.api.letsencrypt.org/directory"}}
      # fails, mitigated
      apiVersion: cert-manager.io/v1
      kind: Issuer
      metadata: {name: letsencrypt}
      spec: {acme: {server: "https://acme-v02.api.letsencrypt.org/directory", email: ↓a@example.com}}
      """,
    judging: \.certificateIssuers
  ) { issuer, _ in
    guard let server = issuer.spec["acme"]["server"], let url = server.text?.pieces("/"),
      url.count > 1, url[1].hasSuffix("letsencrypt.org")
    else { return .notApplicable }
    // letsencrypt.org/docs/acme-protocol-updates, "API Endpoints".
    guard
      url[1] == "acme-v02.api.letsencrypt.org" || url[1] == "acme-staging-v02.api.letsencrypt.org",
      url.dropFirst(2).first == "directory"
    else {
      return .fails("has a server URL that Let's Encrypt does not serve", at: server.location)
    }
    // Let's Encrypt answers "contact email has forbidden domain".
    let email = issuer.spec["acme"]["email"]
    guard let domain = email?.text?.lastPiece("@"),
      ["example.com", "example.net", "example.org"].contains(domain)
    else { return .passing(on: [email]) }
    return Verdict.fails(
      "has an email address at \(domain), which Let's Encrypt refuses", at: email?.location,
      fix: "Use an address at a real domain, or remove the optional field email."
    ).mitigated(by: "it may be replaced before the issuer is applied")
  }
}

extension Cluster {
  fileprivate var certificateIssuers: [Object] {
    objects("ClusterIssuer", group: "cert-manager.io") + objects("Issuer", group: "cert-manager.io")
  }
}
