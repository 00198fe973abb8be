import Engine
import Inventory
import Kubernetes
import Text
import YAML

extension TLS {
  // developer.hashicorp.com/vault/docs/concepts/production-hardening, "End-to-End TLS"
  static let encryptedVault = Rule(
    "tls/encrypted-vault",
    title: "Vault and OpenBao accept connections from other pods only over TLS",
    problem: "Vault listens without TLS",
    severity: .medium,
    why: """
      Without TLS, tokens, unseal keys and every secret that a client reads cross the pod network \
      in plain text, even if an Ingress in front of Vault has a certificate.
      """,
    fix: """
      If a service mesh or the network plugin encrypts this traffic, waive the finding. Otherwise, \
      plan a short outage, and have the unseal keys ready. Issue a certificate for the names of \
      Vault's Services and pods, mount it, and give its CA to all clients. Then set tls_disable = \
      0, tls_cert_file and tls_key_file in the listener, and global.tlsDisable: false in the \
      chart. At the same time, change clients, probes, retry_join and Ingress backends to https.
      """,
    examples: """
      # passes
      -- ConfigMap --
      data:
        server.hcl: |
          storage "raft" {}
          listener "tcp" {
            address = "[::]:8200"
            # tls_disable = 1
          }
      # fails
      -- ConfigMap --
      data:
        server.hcl: |
          storage "raft" {}
          listener "tcp" { address = "[::]:8200", ↓tls_disable = true }
      """,
    further: """
      # passes: by default, a listener is only for its own pod
      -- ConfigMap --
      data: {server.hcl: 'storage "raft" {} listener "tcp" { tls_disable = 1 }'}
      # not applicable: an agent has no storage
      -- ConfigMap --
      data: {agent.hcl: 'listener "tcp" { address = "[::]:8100", tls_disable = 1 }'}
      # fails: this is the default of the chart
      -- app.yaml --
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: vault}
      spec:
        source: {chart: ↓vault, repoURL: "https://helm.releases.hashicorp.com"}
      # passes: with Raft, the chart takes this configuration
      -- release.yaml --
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: main}
      spec:
        chart: {spec: {chart: openbao}}
        values:
          server:
            ha: {enabled: true, raft: {enabled: true, config: 'listener "tcp" { address = "[::]:8200" }'}}
      # not assessed: a template decides
      -- ConfigMap --
      data: {a.hcl: 'storage "raft" {} listener "tcp" { address = "[::]:8200", tls_disable = ${TLS} }'}
      # passes
      -- ConfigMap --
      data: {a.hcl: 'storage "raft" {} listener "tcp" { address = ":8200" /* tls_disable = 1 */ }'}
      # fails: the chart's script fills in the address
      -- ConfigMap --
      data:
        a.hcl: storage "raft" {}
        b.hcl: ↓listener "tcp" { address = "POD_IP:8200", tls_disable = "True" }
      """,
    judging: vaultConfigurations
  ) { vault, _ in
    if let node = vault.text {
      guard let isPlain = node.string.flatMap(listensInPlainText) else {
        return .notAssessed(missing: .finalValues)
      }
      return isPlain
        ? .fails(
          "accepts plain HTTP from other pods (tls_disable)",
          at: node.location.narrowed(toLineWith: ["tls_disable"])) : .passes
    }
    guard let place = vault.defaultOfChart else {
      return .notAssessed(missing: .other("the rendered chart"))
    }
    return .fails("accepts plain HTTP from other pods, which is the chart's default", at: place)
  }

  private struct VaultConfiguration: ObjectSubject {
    let object: Object
    let text: Node?
    /// Where the release names its chart, if nothing else can replace the chart's configuration.
    var defaultOfChart: Location?
  }

  private static func vaultConfigurations(_ cluster: Cluster) -> [VaultConfiguration] {
    var found: [VaultConfiguration] = []
    for map in cluster.objects("ConfigMap", group: "") {
      let files = map.node["data"].entries.filter { $0.key.hasSuffix(".hcl") }.map(\.value)
      let codes = files.map { code(of: $0.text ?? "") }
      guard codes.contains(where: { $0.holds("storage \"") }) else { continue }
      for (file, code) in zip(files, codes) where code.holds("listener \"tcp\"") {
        found.append(VaultConfiguration(object: map, text: file))
      }
    }
    // A dump of a cluster has the ConfigMap itself.
    for release in cluster.chartsWithValues where ["vault", "openbao"].contains(release.chart) {
      let part = release.values["server"]
      func isOn(_ path: String) -> Bool { part[path: path]["enabled"].text == "true" }
      guard release.installsVaultServer, !release.object.isFromCluster, !isOn("dev"),
        isOn("ha") || !part["standalone"].isOff
      else {
        continue
      }
      // `vault.config` in `templates/_helpers.tpl` of hashicorp/vault-helm.
      let mode = isOn("ha.raft") ? "ha.raft" : isOn("ha") ? "ha" : "standalone"
      // Bitnami has another chart of that name.
      let isOfficial = release.chart == "openbao" || release.repository?.holds("hashicorp") == true
      // With that switch, the probes use HTTPS, so a file from elsewhere must configure it.
      let isDefault =
        isOfficial && release.showsAllValues && release.object.group != "kustomize.config.k8s.io"
        && release.global["tlsDisable"].text != "false"
        && part["extraArgs"].node.given == nil
      // A variable may choose the mode, and the parameters of Argo CD win over values.
      let isKnown =
        (release.showsAllValues || release.object.group != "argoproj.io")
        && [part, part["ha"], part["ha"]["raft"], part["dev"]].allSatisfy {
          ["true", "false", "-"].contains($0["enabled"].text ?? "-")
        }
      found.append(
        VaultConfiguration(
          object: release.object, text: isKnown ? part[path: mode]["config"].node.given : nil,
          defaultOfChart: isKnown && isDefault ? release.location : nil))
    }
    return found.filter { !cluster.isForDevelopment($0.object) }
  }

  /// nil if it has no listener, or a template decides.
  ///
  /// developer.hashicorp.com/vault/docs/configuration/listener/tcp
  private static func listensInPlainText(_ configuration: String) -> Bool? {
    let blocks = code(of: configuration).pieces(around: "listener \"tcp\"").dropFirst()
    var isKnown = !blocks.isEmpty
    for block in blocks {
      var depth = 1
      let body = block.drop { $0 != "{" }.dropFirst().prefix { sign in
        depth += sign == "{" ? 1 : sign == "}" ? -1 : 0
        return depth > 0
      }
      let words = body.lowercased().pieces(atAnyOf: " \t\r=\",")
      func value(_ name: Substring) -> Substring? { words.drop { $0 != name }.dropFirst().first }
      let address = value("address") ?? "127."
      if Endpoint(String(address))?.isLoopback == true { continue }
      let isOff = value("tls_disable") ?? "0"
      if isOff == "1" || isOff == "true", !["$", "{"].contains(address.first) { return true }
      isKnown = isKnown && (isOff == "0" || isOff == "false")
    }
    return isKnown ? false : nil
  }

  /// HCL without its comments, and with one space between its words.
  private static func code(of text: String) -> String {
    var (rest, kept, isQuoted) = (Array(text.utf8)[...], [UInt8](), false)
    while let byte = rest.first {
      let isBlock = rest.starts(with: "/*".utf8)
      if !isQuoted, isBlock || byte == UInt8(ascii: "#") || rest.starts(with: "//".utf8) {
        let end = isBlock ? "*/" : "\n"
        while !rest.isEmpty, !rest.starts(with: end.utf8) { rest.removeFirst() }
        if isBlock { rest = rest.dropFirst(2) }
        continue
      }
      if byte == UInt8(ascii: "\"") || byte == 0x0A { isQuoted = !isQuoted && byte != 0x0A }
      if byte > 0x20 || kept.last != 0x20 { kept.append(max(byte, 0x20)) }
      rest.removeFirst()
    }
    return String(decoding: kept, as: UTF8.self)
  }
}
