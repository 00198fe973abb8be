import Testing

@Suite struct SmallBundleTests {
  @Test func oneValidCertificateMakesAFileABundle() throws {
    try Variants.expectOnlySecondToFail(
      "tls/certificates-valid partial\n-- clients.pem --\n⟨<server.crt>\n¦⟩<expired.crt>\n")
  }
}
