import Inventory
import Rules
import Testing
import Text

/// What findings say about inputs of unusual shapes.
@Suite struct MessageTests {
  private func messages(_ id: String, _ text: String) throws -> [String] {
    let rule = try #require(Catalog.rules.first { $0.id == id })
    let options = ReadingOptions(now: Timestamp(seconds: 1_800_000_000))
    let cluster = ClusterReader.read(MarkedText(text).files, options: options)
    return rule.judge(cluster).judgements.compactMap(\.failure).map(\.message)
  }

  @Test func aStepOfAWorkflowHasNoName() throws {
    let text = """
      apiVersion: argoproj.io/v1alpha1
      kind: WorkflowTemplate
      metadata: {name: restore, namespace: shop}
      spec:
        templates:
        - name: run
          container: {image: "a:1", envFrom: [{secretRef: {name: a}}]}
      """
    let found = try messages("pods/secrets-as-files", text)
    #expect(found == ["passes Secrets to a container in environment variables"])
  }

  @Test func aSelfSignedCertificateOfVersionOneIsOneOfTheAuthorities() throws {
    let text = """
      -- ca.crt --
      -----BEGIN CERTIFICATE-----
      MIIBdjCCARugAwIBAgIUJ8rLGs2Juil78KsBznNVPhtLkQowCgYIKoZIzj0EAwIw
      EDEOMAwGA1UEAwwFb3RoZXIwHhcNMjYxMjI3MTExMTE5WhcNMzYxMjI0MTExMTE5
      WjAQMQ4wDAYDVQQDDAVvdGhlcjBZMBMGByqGSM49AgEGCCqGSM49AwEHA0IABOM/
      tLI1j2IMIfFKn7c5EPsYLyGAerB5NPRjJI03HP0oTJPkS02h6hySCu4GeVninLCs
      YZvSIGcJFvybXsVBW6ejUzBRMB0GA1UdDgQWBBSA8x1rGb73s392KvDf2DCTCY6e
      yDAfBgNVHSMEGDAWgBSA8x1rGb73s392KvDf2DCTCY6eyDAPBgNVHRMBAf8EBTAD
      AQH/MAoGCCqGSM49BAMCA0kAMEYCIQC9jpXT5W73WYKq94sqLOzHkbTYdAlF7WGo
      Qv+5wWtQrwIhAKXNIX+bssq94tGdM2MHPnC7tfw+X8wu8oJf1CrrBIxy
      -----END CERTIFICATE-----
      -----BEGIN CERTIFICATE-----
      MIIBHDCBxQIUP/yfHBGxI2JaJQR2DFTmGKg4zPwwCgYIKoZIzj0EAwIwEjEQMA4G
      A1UEAwwHY2xpZW50czAeFw0yNjEyMjcxMTExMTlaFw0yNjEyMjgxMTExMTlaMBIx
      EDAOBgNVBAMMB2NsaWVudHMwWTATBgcqhkjOPQIBBggqhkjOPQMBBwNCAATjP7Sy
      NY9iDCHxSp+3ORD7GC8hgHqweTT0YySNNxz9KEyT5EtNoeockgruBnlZ4pywrGGb
      0iBnCRb8m17FQVunMAoGCCqGSM49BAMCA0YAMEMCIFtVFuWSAgo4MeTOBNERG+cs
      t+GzW1/X9wOWbErcnkEMAh8iMu55VIlTZPljJ5b8KOdDoFe2DKpiDwyWKfPc1I9A
      -----END CERTIFICATE-----
      """
    #expect(try messages("tls/certificates-valid", text).isEmpty)
    #expect(try messages("tls/current-bundles", text).count == 1)
  }

  @Test(arguments: [("# - name: tls", "has commented out"), ("# - name: tls-2", "does not have")])
  func aListenerInAComment(comment: String, words: String) throws {
    let text = """
      apiVersion: gateway.networking.k8s.io/v1
      kind: Gateway
      metadata: {name: web, namespace: shop}
      spec:
        listeners:
        - {name: https, port: 443}
        \(comment)
      ---
      apiVersion: gateway.networking.k8s.io/v1
      kind: TLSRoute
      metadata: {name: web, namespace: shop}
      spec: {parentRefs: [{name: web, sectionName: tls}]}
      """
    #expect(try Judged.failure("network/route-parents", text).message.hasSuffix(words))
  }

  @Test func anEmptySealedValue() throws {
    let text = """
      apiVersion: bitnami.com/v1alpha1
      kind: SealedSecret
      metadata: {name: db}
      spec: {encryptedData: {password: ""}}
      """
    #expect(try Judged.failure("objects/sealed-values", text).message.hasPrefix("has an empty"))
  }
}
