import Flags
import Inventory
import Kubernetes
import Rules
import Testing
import Text
import YAML

// The same for listeners and certificates.
extension SurpriseTests {
  @Test func aPlainLoopbackListenerStandsBesideTheEncryptedOne() throws {
    let urls = "--listen-client-urls=http://127.0.0.1:4001,https://10.0.0.1:2379"
    let files = Self.etcd("\(urls) --trusted-ca-file=/ca.crt")
    let etcd = try #require(Self.read(files).etcdProcesses.first)
    #expect(etcd["listen-client-urls"].list == ["http://127.0.0.1:4001", "https://10.0.0.1:2379"])
    #expect(try verdict("etcd/encrypted-clients", files) == .notAssessed)
    let open = Self.etcd("--listen-client-urls=https://10.0.0.1:2379,http://10.0.0.1:4001")
    #expect(try verdict("etcd/encrypted-clients", open) == .failed)
  }

  @Test func aTrustedAuthorityAloneDemandsCertificates() throws {
    let url = "--listen-client-urls=https://10.0.0.1:2379"
    let id = "etcd/client-certificates"
    #expect(try verdict(id, Self.etcd("\(url) --trusted-ca-file=/ca.crt")) == .passed)
    #expect(try verdict(id, Self.etcd("\(url) --client-cert-auth=false")) == .failed)
  }

  @Test func insecurePortZeroIsRightUntil1_23AndFatalSince() throws {
    let pods = ["v1.18.0", "v1.23.17", "v1.24.17"].map { tag in
      Self.file("kube-apiserver", Self.pod("kube-apiserver", tag, "--insecure-port=0"))
    }
    let verdicts = try pods.map { try verdict("versions/known-flags", $0) }
    #expect(verdicts == [.passed, .passed, .failed])
  }

  @Test func theTestAuthoritiesOfKopsAreOf512Bits() throws {
    let authority = """
      -- hosts/cp-1/nodeupconfig.yaml --
      KubernetesVersion: 1.33.0
      Assets: {}
      CAs:
        kubernetes-ca: |
          -----BEGIN CERTIFICATE-----
          MIIBhzCCATGgAwIBAgIULcG17YWx1x7k5frO7s4NgGAiJf8wDQYJKoZIhvcNAQEL
          BQAwGDEWMBQGA1UEAwwNa3ViZXJuZXRlcy1jYTAeFw0yNjExMjExMjIyMDlaFw0z
          NjExMTgxMjIyMDlaMBgxFjAUBgNVBAMMDWt1YmVybmV0ZXMtY2EwXDANBgkqhkiG
          9w0BAQEFAANLADBIAkEAtUUJzCQyt8TDcrUyQs/JfHihPSwt1GqjnJOBBkAuP2qr
          0s5bueYS6ly8du5WqmXdl5GyfeRPoLb/5CJqwWzwkwIDAQABo1MwUTAdBgNVHQ4E
          FgQUk5a94n0ym9Y2RNq8gUWo7X1O4jwwHwYDVR0jBBgwFoAUk5a94n0ym9Y2RNq8
          gUWo7X1O4jwwDwYDVR0TAQH/BAUwAwEB/zANBgkqhkiG9w0BAQsFAANBACbPmqWO
          hoNIE1PNH24rWFC1kdp6IDZ47ImyjcCzj8ubv+VCs9oeDDc03nQQjgk4sqnGb6O0
          PcVniLQJAI0M3+c=
          -----END CERTIFICATE-----

      """
    let found = try #require(Catalog.rules.first { $0.id == "tls/strong-keys" })
      .judge(Self.read(authority))
    #expect(found.judgements.count == 1)
    #expect(found.judgements.first?.failure?.message.contains("512") == true)
  }
}
