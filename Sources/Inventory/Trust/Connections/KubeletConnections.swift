import Flags
import Text

extension ConnectionTable {
  /// The listeners of the kubelets for logs, exec and metrics.
  func addKubelets() {
    for kubelet in components(.kubelet) {
      add(
        Connection(
          hop: .clientToKubelet, host: kubelet.host, title: kubelet.title, peers: ["10250"],
          isLoopback: false, encrypted: encrypted(kubelet), serverVerified: verified(kubelet),
          clientAuthenticated: clients(of: kubelet), location: kubelet.location))
    }
  }

  /// Whether a file that is not in the input may set the option.
  private func isOpen(_ option: Option, of kubelet: Component) -> Bool {
    option.isUnknown || !option.isSet && kubelet.lacksConfigFile
  }

  private func unknown(_ kubelet: Component) -> Answer {
    .notKnown("the configuration file of kubelet", of: kubelet.host)
  }

  private func encrypted(_ kubelet: Component) -> Answer {
    let port = kubelet["read-only-port"]
    if isOpen(port, of: kubelet) { return unknown(kubelet) }
    guard let number = port.int, number > 0 else {
      return .yes("always", at: kubelet.location)
    }
    let reason = port.isSet ? "" : ", which is the default without --config"
    return .no(
      "also serves port \(number) without TLS or authentication\(reason)", at: port.location)
  }

  private func verified(_ kubelet: Component) -> Answer {
    let certificate = kubelet["tls-cert-file"]
    if isOpen(certificate, of: kubelet) { return unknown(kubelet) }
    if kubelet.gives("tls-cert-file") {
      return yes("by the certificate", by: certificate, near: kubelet.file)
    }
    let bootstrap = kubelet["rotate-server-certificates"]
    if bootstrap.bool == true {
      return .yes(
        "by a certificate that the cluster signs", short: "cluster CA",
        at: bootstrap.location)
    }
    return .no("uses a self-signed certificate", at: bootstrap.location)
  }

  private func clients(of kubelet: Component) -> Answer {
    let anonymous = kubelet["anonymous-auth"]
    let authority = kubelet["client-ca-file"]
    if isOpen(anonymous, of: kubelet) || isOpen(authority, of: kubelet) { return unknown(kubelet) }
    if anonymous.bool == true { return .no("accepts anonymous requests", at: anonymous.location) }
    if kubelet.gives("client-ca-file") {
      return yes("by client certificates from the CA", by: authority, near: kubelet.file)
    }
    let webhook = kubelet["authentication-token-webhook"]
    if webhook.bool == true {
      return .yes("by tokens that the API server checks", short: "tokens", at: webhook.location)
    }
    return .no(
      "accepts neither client certificates nor tokens", at: kubelet.location, isExpected: true)
  }
}
