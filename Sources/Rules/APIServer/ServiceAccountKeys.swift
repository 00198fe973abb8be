import Flags
import Inventory

extension APIServer {
  static let serviceAccountKeys = Rule(
    "apiserver/service-account-keys",
    title: "Service account tokens have their own signing keys",
    problem: "Service account signing keys are not set",
    severity: .high, urgency: .broken,
    why: """
      Without a key file for service account tokens, an API server does not start; before \
      Kubernetes 1.20, it used its own TLS key and rejected tokens that other hosts accept. With \
      --service-account-lookup=false, tokens of deleted service accounts stay valid.
      """,
    fix: Fix(
      """
      On every host, first set --service-account-key-file to the key that will sign tokens, and \
      to all keys that have signed some; before Kubernetes 1.20, the TLS key may be one of them. \
      Then give all hosts the same key in \
      --service-account-signing-key-file, and the same --service-account-issuer. Keep any issuer \
      that is already in use, so that existing tokens stay valid.
      """,
      .set("service-account-key-file"),
      .set("service-account-signing-key-file"),
      .set("service-account-issuer")),
    aliases: [
      "CIS 1.2.21", "CIS 1.2.22", "C-0135", "C-0136", "KCV-0024", "KCV-0025", "CKV_K8S_96",
      "CKV_K8S_97",
    ],
    needs: [.apiServer],
    examples: """
      # passes
      cp-1$ kube-apiserver --service-account-key-file=/pki/sa.pub \
      --service-account-signing-key-file=/pki/sa.key \
      --service-account-issuer=https://kubernetes.default.svc
      # fails
      cp-1$ ↓kube-apiserver --secure-port=6443
      """,
    further: """
      # fails
      cp-1$ kube-apiserver --service-account-key-file=/pki/sa.pub ↓--service-account-lookup=false
      """,
    judging: \.apiServers
  ) { server, _ in
    var faults = Faults()
    let lookup = server["service-account-lookup"]
    if lookup.isSet, lookup.bool == false {
      let failure = Verdict.fails(
        "accepts tokens of deleted service accounts", at: lookup.location,
        fix: Fix("Remove --service-account-lookup=false.", .remove("service-account-lookup")))
      faults.add(failure, as: "lookup")
    }
    faults.add(presenceOfTokenFlags(server), as: "missing flag", orAt: server.location)
    return faults.verdict ?? .passes
  }

  private static func presenceOfTokenFlags(_ server: Component) -> Verdict {
    // An external signer has the keys, and the API server refuses key files beside it.
    if server.has("service-account-signing-endpoint") { return .passes }
    if !server.has("service-account-key-file") {
      return server.verdictOnAbsence(.fails("has no --service-account-key-file"))
    }
    // Since 1.20, the API server does not start without the other two flags.
    guard let version = server.version, version.major == 1, version.minor >= 20 else {
      return .passes
    }
    for flag in ["service-account-signing-key-file", "service-account-issuer"]
    where !server.has(flag) {
      return server.verdictOnAbsence(
        .fails("has no --\(flag), so it does not start"))
    }
    return .passes
  }
}
