import Testing
import Text

/// The loopback and wildcard addresses of IPv6 count as those of IPv4 do.
@Suite struct IPv6ListenerTests {
  @Test(arguments: cases.pieces(around: "\n\n"))
  func onlyTheSecondVariantFails(_ text: Substring) throws {
    try Variants.expectOnlySecondToFail(text)
  }

  private static let cases = """
    network/listening-addresses
    -- Service --
    spec.ports: [{port: 8080}]
    -- Deployment --
    spec.template.spec.containers:
    - {name: web, command: [web, "--listen=⟨[::]¦[::1]⟩:8080"]}

    pods/no-debuggers
    -- Service --
    spec.ports: [{port: 8080}]
    -- Deployment --
    spec.template.spec.containers:
    - {name: web, command: [node, "--inspect=⟨[::1]¦[::]⟩:9229"]}

    pods/no-debuggers
    -- Service --
    spec.ports: [{port: 8080}]
    -- Deployment --
    spec.template.spec.containers:
    - {name: web, command: [java, "-agentlib:jdwp=server=y,address=⟨[::1]¦[::]⟩:5005"]}

    network/no-dns-loop
    -- ConfigMap kube-system/coredns --
    data.Corefile: |
      .:53 {
        forward . [::1]:⟨5353¦53⟩
      }

    network/no-dns-loop
    -- ConfigMap kube-system/coredns --
    data.Corefile: |
      .:53 {
        forward . ⟨::1:53¦::1⟩
      }

    network/no-dns-loop
    -- ConfigMap kube-system/coredns --
    data.Corefile: |
      .:53 {
        forward . 10.0.0.2 ⟨# not ¦⟩::1
      }

    network/answering-corefile
    -- ConfigMap kube-system/coredns --
    data.Corefile: |
      .:53 {
        bind ⟨::¦::1⟩
      }
    """
}
