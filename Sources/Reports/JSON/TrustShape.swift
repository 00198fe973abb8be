import Inventory
import Text

extension Shape<CertificateRow> {
  static let certificate = Shape(
    "certificate", "one certificate; copies in several files are listed once",
    [
      .text("subject", "in RFC 4514 format, the last relative name first") { $0.subject },
      .text("issuer") { $0.issuer },
      .choice("signature", "verified with the issuer's certificate if the input contains it") {
        $0.signature
      },
      .text("serial") { $0.serial },
      .text("notBefore") { $0.notBefore.description },
      .text("notAfter") { $0.notAfter.description },
      .number("daysLeft", "negative if the certificate has expired", from: nil) { $0.daysLeft },
      .flag("expired") { $0.isExpired },
      .flag("authority", "whether it is a CA certificate") { $0.isAuthority },
      .text("key") { $0.key },
      .text("signatureAlgorithm") { $0.signatureAlgorithm },
      .texts("names", "subject alternative names, such as DNS:… and IP:…") { $0.names },
      .texts("usages") { $0.usages },
      .texts("usedBy") { $0.usedBy },
      .objects(
        "components", "what uses it on which host, worded the same in every cluster",
        .component
      ) { $0.components.sorted { ($0.name, $0.host ?? "") < ($1.name, $1.host ?? "") } },
      .texts("hosts") { $0.hosts },
      .objects("locations", .location) { $0.places },
      .text("fingerprint", pattern: "^[0-9a-f]{64}$") { $0.fingerprint },
    ])
}

extension Shape<CertificateRow.UsingComponent> {
  fileprivate static let component = Shape(
    nil, nil, [.text("name") { $0.name }, .optionalText("host") { $0.host }])
}

extension Shape<Connection> {
  static let connection = Shape(
    "connection",
    "one connection of the control plane and its protection, as configured on one host",
    [
      .choice("hop") { $0.hop },
      .optionalText("host") { $0.host },
      .text("title") { $0.title },
      .texts("peers", "URLs or Services at the other end, or the listening addresses") {
        $0.peers.map(\.withoutCredentialsInURLs)
      },
      .flag("loopback", "whether it stays on the same host") { $0.isLoopback },
      .flag("wrong", "whether it is insecure") { $0.isWrong },
      .object("encrypted", .answer) { $0.encrypted },
      .object("serverVerified", .answer) { $0.serverVerified },
      .object("clientAuthenticated", .answer) { $0.clientAuthenticated },
      .object("location", .location) { $0.location },
    ])
}

extension Shape<Connection.Answer> {
  fileprivate static let answer = Shape(
    "answer", nil,
    [
      .choice("is") { $0.value },
      .flag("wrong", "whether the answer is no and this is insecure") { $0.isWrong },
      .optionalText("how") { $0.words.isEmpty ? nil : $0.words.withoutCredentialsInURLs },
      .optionalText("by", "the same in a word or two, such as ca.crt") {
        $0.short.isEmpty ? nil : $0.short
      },
      .optionalText("missing", "the missing input, if the answer is not-known") {
        $0.missing?.description
      },
      .optionalObject("location", .location) { $0.location },
    ])
}
