import Flags
import Kubernetes
import Text
import YAML

extension ConnectionTable {
  func addAPIServers() {
    for server in components(.kubeAPIServer) {
      if let row = toEtcd(server) { add(row) }
      add(listening(server))
      add(toKubelets(server))
      for row in tunnels(server) { add(row) }
    }
  }

  /// The effect of a flag that is not set; not known if the command line is not known.
  private func absent(_ server: Component, _ words: String, isExpected: Bool = false) -> Answer {
    server.showsCommandLine
      ? .no(words, at: server.location, isExpected: isExpected)
      : .notKnown("the flags of kube-apiserver", of: server.host)
  }

  private func toEtcd(_ server: Component) -> Connection? {
    let option = server["etcd-servers"]
    guard option.isSet else { return nil }
    guard !option.list.isEmpty else {
      return unseen(server, .apiServerToEtcd, missing: "the value of --etcd-servers")
    }
    let overrides = server["etcd-servers-overrides"]
    let urls =
      option.list.map { ($0, option.location) }
      + Self.overridden(overrides.list).map { ($0, overrides.location) }
    let isLoopback = urls.allSatisfy { url in
      url.0.hasPrefix("unix:") || Endpoint(url.0)?.isLoopback == true
    }
    let plain = urls.filter { $0.0.hasPrefix("http://") || $0.0.hasPrefix("unix:") }
    let open = plain.first { url in Endpoint(url.0)?.isLoopback == false }
    let answers: (Answer, Answer, Answer)
    if let open {
      answers = Self.plain("in plain text at \(open.0)", at: open.1, isExpected: false)
    } else if let first = plain.first, plain.count == urls.count {
      answers = Self.plain("in plain text at \(first.0)", at: first.1, isExpected: true)
    } else {
      let pair = ["etcd-certfile", "etcd-keyfile"].filter { !server.gives($0) }
      answers = (
        .yes("at \(urls[0].0)", at: option.location),
        server.gives("etcd-cafile")
          ? yes("against the CA", by: server["etcd-cafile"], near: server.file)
          : absent(server, "accepts every CA that the host trusts (no --etcd-cafile)"),
        pair.isEmpty
          ? yes("by the certificate", by: server["etcd-certfile"], near: server.file)
          : absent(server, Self.notSet(pair))
      )
    }
    return Connection(
      hop: .apiServerToEtcd, host: server.host, title: server.title, peers: urls.map(\.0),
      isLoopback: isLoopback, encrypted: answers.0, serverVerified: answers.1,
      clientAuthenticated: answers.2, location: server.location)
  }

  /// The servers of `group/resource#server;server`, comma-separated.
  private static func overridden(_ overrides: [String]) -> [String] {
    overrides.flatMap { override in
      (override.pieces("#", atMost: 2).last ?? "")
        .pieces(";").map(String.init)
    }
  }

  private func listening(_ server: Component) -> Connection {
    let plain = server["insecure-port"]
    let encrypted: Answer
    if plain.isSet, let port = plain.int, port > 0 {
      encrypted = .no(
        "also serves port \(port) without TLS or authentication", at: plain.location)
    } else {
      encrypted = .yes("always", at: server.location)
    }
    let verified: Answer
    if server.gives("tls-cert-file") {
      verified = yes("by the certificate", by: server["tls-cert-file"], near: server.file)
    } else {
      verified = absent(server, "uses a self-signed certificate (no --tls-cert-file)")
    }
    return Connection(
      hop: .clientToAPIServer, host: server.host, title: server.title,
      peers: [server["secure-port"].value ?? "6443"], isLoopback: false, encrypted: encrypted,
      serverVerified: verified, clientAuthenticated: clients(of: server),
      location: server.location)
  }

  private func clients(of server: Component) -> Answer {
    let ways = [
      ("authentication-config", "by the authentication configuration"),
      ("oidc-issuer-url", "by tokens from"),
      ("authentication-token-webhook-config-file", "by the webhook in"),
    ]
    if server.gives("client-ca-file") {
      return yes(
        "by client certificates from the CA", by: server["client-ca-file"], near: server.file)
    }
    for (flag, words) in ways where server.gives(flag) {
      return yes(words, by: server[flag], near: server.file)
    }
    return absent(server, "only by service account tokens (no --client-ca-file)")
  }

  private func toKubelets(_ server: Component) -> Connection {
    let https = server["kubelet-https"]
    let isPlain = https.isSet && https.bool == false
    let pair = ["kubelet-client-certificate", "kubelet-client-key"].filter { !server.gives($0) }
    return Connection(
      hop: .apiServerToKubelet, host: server.host, title: server.title, peers: ["kubelets"],
      isLoopback: false,
      encrypted: isPlain
        ? .no("--kubelet-https is false", at: https.location) : .yes("always", at: server.location),
      serverVerified: server.gives("kubelet-certificate-authority")
        ? yes("against the CA", by: server["kubelet-certificate-authority"], near: server.file)
        : absent(server, "--kubelet-certificate-authority is not set"),
      clientAuthenticated: pair.isEmpty
        ? yes("by the certificate", by: server["kubelet-client-certificate"], near: server.file)
        : absent(server, Self.notSet(pair)),
      location: server.location)
  }

  /// The egress selections with a proxy, such as the konnectivity server.
  private func tunnels(_ server: Component) -> [Connection] {
    let option = server["egress-selector-config-file"]
    guard option.isSet, let path = option.value, !path.isEmpty else { return [] }
    let documents = draft.configurations.filter {
      $0.kind == "EgressSelectorConfiguration"
        && ComponentReader.sameHost($0.file, server.file)
    }
    let named = documents.first { ComponentReader.isSamePath($0.file.path, path) }
    let mounted = draft.mounted("EgressSelectorConfiguration", at: path, in: server.pod)
    guard let document = named ?? mounted ?? (documents.count == 1 ? documents.first : nil) else {
      let unknown = Answer.notKnown(path, of: server.host)
      return [
        Connection(
          hop: .konnectivity, host: server.host, title: server.title, peers: [],
          isLoopback: false, encrypted: unknown, serverVerified: unknown,
          clientAuthenticated: unknown, location: option.location)
      ]
    }
    return document.node["egressSelections"].items.compactMap { selection in
      let connection = selection["connection"]
      guard let proxy = connection["proxyProtocol"]?.text, proxy != "Direct" else { return nil }
      return tunnel(selection, connection["transport"], of: server, in: document.file)
    }
  }

  private func tunnel(
    _ selection: Node, _ transport: Node?, of server: Component, in file: SourceFile
  ) -> Connection {
    let name = selection["name"]?.text ?? ""
    let socket = transport["uds"]["udsName"]
    let url = transport["tcp"]["url"]
    let tls = transport["tcp"]["tlsConfig"]
    let place = url?.location ?? socket?.location ?? selection.location
    let text = url?.text ?? socket.flatMap(\.text) ?? ""
    let isLoopback = socket != nil || Endpoint(text)?.isLoopback == true
    var answers: (Answer, Answer, Answer)
    if socket != nil || text.hasPrefix("http://") {
      answers = Self.plain("in plain text at \(text)", at: place, isExpected: isLoopback)
    } else {
      func answer(_ field: String, _ words: String, _ absent: String) -> Answer {
        guard let node = tls[field], let path = node.text, !path.isEmpty else {
          return .no(absent, at: tls?.location ?? place)
        }
        return .yes(
          "\(words) \(described(path, near: server.file))", short: Self.fileName(path),
          at: node.location)
      }
      answers = (
        .yes("at \(text)", at: place),
        answer("caBundle", "against the CA", "accepts every CA that the host trusts (no caBundle)"),
        answer("clientCert", "by the certificate", "has no clientCert")
      )
    }
    return Connection(
      hop: .konnectivity, host: server.host, title: "egress \(name) of \(server.title)",
      peers: [text], isLoopback: isLoopback, encrypted: answers.0, serverVerified: answers.1,
      clientAuthenticated: answers.2, location: selection.location)
  }
}
