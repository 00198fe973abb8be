import Certificates
import Flags
import Kubernetes
import Text
import YAML

extension ConnectionTable {
  /// The servers that the API server connects to: aggregated API servers and webhooks.
  func addServices() {
    for object in draft.objects {
      switch (object.group, object.kind) {
      case ("apiregistration.k8s.io", "APIService"): if let row = aggregated(object) { add(row) }
      case ("admissionregistration.k8s.io", "MutatingWebhookConfiguration"),
        ("admissionregistration.k8s.io", "ValidatingWebhookConfiguration"):
        for webhook in object.node["webhooks"].items {
          let name = webhook["name"]?.text ?? ""
          add(asked(object, "\(object.title) webhook \(name)", webhook["clientConfig"]))
        }
      case ("apiextensions.k8s.io", "CustomResourceDefinition"):
        let conversion = object.spec["conversion"]
        guard conversion["strategy"]?.text == "Webhook" else { continue }
        let settings = conversion["webhook"]["clientConfig"] ?? conversion["webhookClientConfig"]
        add(asked(object, "conversion of \(object.name)", settings))
      default: break
      }
    }
  }

  private func aggregated(_ object: Object) -> Connection? {
    guard let service = object.spec["service"], service.isMapping else { return nil }
    let skips = object.spec["insecureSkipTLSVerify"]
    let verified: Answer
    if let skips, skips.bool == true {
      verified = .no("insecureSkipTLSVerify is true", at: skips.location)
    } else {
      verified = bundle(object.spec["caBundle"], of: object, near: service.location)
    }
    return Connection(
      hop: .aggregatedAPI, host: nil, title: object.title, peers: [Self.name(service)],
      isLoopback: false, encrypted: .yes("always", at: service.location),
      serverVerified: verified, clientAuthenticated: proxyIdentity(), location: object.location)
  }

  /// The client certificate that API servers use for aggregated API servers.
  private func proxyIdentity() -> Answer {
    let servers = components(.kubeAPIServer)
    guard let server = servers.first(where: { $0.gives("proxy-client-cert-file") }) ?? servers.first
    else { return .notKnown("the flags of kube-apiserver") }
    if server.gives("proxy-client-cert-file") {
      return yes("by the certificate", by: server["proxy-client-cert-file"], near: server.file)
    }
    return server.showsCommandLine
      ? .no("--proxy-client-cert-file is not set", at: server.location)
      : .notKnown("the flags of kube-apiserver", of: server.host)
  }

  private func asked(_ object: Object, _ title: String, _ settings: Node?) -> Connection {
    let place = settings?.location ?? object.location
    let url = settings["url"].given
    let text = url?.text ?? settings["service"].map(Self.name) ?? ""
    let isLoopback = url.flatMap(\.text).flatMap { Endpoint($0) }?.isLoopback == true
    let answers: (Answer, Answer, Answer)
    if let url, text.hasPrefix("http://") {
      answers = Self.plain("in plain text at \(text)", at: url.location, isExpected: false)
    } else {
      answers = (
        .yes("always", at: place), bundle(settings["caBundle"], of: object, near: url?.location),
        // An AdmissionConfiguration can set credentials for webhooks, but this is rare.
        .no("the API server does not authenticate to webhooks", at: place, isExpected: true)
      )
    }
    return Connection(
      hop: .webhook, host: nil, title: title, peers: [text], isLoopback: isLoopback,
      encrypted: answers.0, serverVerified: answers.1, clientAuthenticated: answers.2,
      location: settings?.location ?? object.location)
  }

  private static func name(_ service: Node) -> String {
    "\(service["name"]?.text ?? "").\(service["namespace"]?.text ?? "default").svc"
  }

  /// The `caBundle` of an object. Without it, the API server uses the trust store of its host,
  /// which does not contain the cluster's CAs.
  private func bundle(_ node: Node?, of object: Object, near place: Location?) -> Answer {
    if let node, let text = node.text, !text.isEmpty {
      let use = draft.certificates.first {
        $0.source == .bundle && $0.location.offset == node.location.offset
          && $0.location.file === node.location.file
      }
      guard let use else {
        return .yes("against its caBundle", short: "caBundle", at: node.location)
      }
      return .yes(
        "against the CA \(use.certificate.subject)", short: "caBundle", at: node.location)
    }
    if let injector = Self.injector(of: object) {
      if object.metadata["uid"] != nil, object.metadata["resourceVersion"] != nil {
        return .no("has not received its caBundle from \(injector)", at: object.location)
      }
      return .yes("against the CA that \(injector) injects", short: injector, at: object.location)
    }
    if let place, object.kind != "APIService" {
      // A server with a URL may have a certificate from a public CA.
      return .yes("against the CAs that the host trusts", short: "host CAs", at: place)
    }
    // Many operators set the caBundle when they start.
    guard object.metadata["uid"] != nil else {
      return .notKnown("\(object.title) from the running cluster")
    }
    return .no("has no caBundle", at: object.location)
  }

  private static func injector(of object: Object) -> String? {
    for pair in object.annotations.pairs {
      if pair.key.hasPrefix("cert-manager.io/inject-")
        || pair.key.hasPrefix("certmanager.k8s.io/inject-")
      {
        return "cert-manager"
      }
      if pair.key == "service.beta.openshift.io/inject-cabundle" { return "OpenShift" }
    }
    return nil
  }
}
