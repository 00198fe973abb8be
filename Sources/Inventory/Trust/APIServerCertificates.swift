import Certificates
import Flags
import Kubernetes
public import Text
import YAML

/// The serving certificate of an API server, with the API server if its flags are known.
public struct APIServerCertificate: Sendable {
  public let use: CertificateUse
  public let server: Component?

  public var title: String { use.title }
  public var location: Location { use.location }
  public var hostName: String? { use.host }
}

extension TrustFacts {
  /// The certificates in the flags of API servers, and kubeadm's files named `apiserver.crt`.
  public var apiServerCertificates: [APIServerCertificate] {
    var found: [APIServerCertificate] = []
    for server in cluster.apiServers where server.has("tls-cert-file") {
      let path = server["tls-cert-file"].value
      guard let use = certificateFile(at: path, on: server.host) else { continue }
      found.append(APIServerCertificate(use: use, server: server))
    }
    let known = Set(found.map(\.use.location.path))
    for use in cluster.certificates where use.source == .file && use.order == 0 {
      guard use.fileName == "apiserver.crt", !known.contains(use.location.path) else { continue }
      found.append(APIServerCertificate(use: use, server: nil))
    }
    return found
  }

  /// The hosts through which clients reach the API servers, except the machines' own names: load
  /// balancers and virtual IP addresses, each with the place that contains it.
  public var sharedEndpoints: [(host: String, location: Location)] {
    let own = Set(cluster.hosts.flatMap { [$0.name] + $0.addresses })
    var found: [(host: String, location: Location)] = []
    func add(_ text: String, at location: Location) {
      guard let host = URLHost.of(text), !URLHost.isLocal(host), !own.contains(host),
        !found.contains(where: { $0.host == host })
      else { return }
      found.append((host, location))
    }
    for configuration in cluster.configurations("ClusterConfiguration") {
      guard let endpoint = configuration.node["controlPlaneEndpoint"] else { continue }
      add(endpoint.text ?? "", at: endpoint.location)
    }
    for kubeconfig in cluster.kubeconfigs where kubeconfig.isOfThisCluster {
      // kubeadm writes the host's own address into these, which may be unknown without its manifests.
      if kubeconfig.isOfControlPlane, let host = kubeconfig.host,
        cluster.host(named: host)?.component(.kubeAPIServer) == nil
      {
        continue
      }
      for cluster in kubeconfig.clusters
      where cluster.server.hasPrefix("https://") && !cluster.hasServerName
        && !isOfOneHost(cluster.server)
      {
        add(cluster.server, at: cluster.serverLocation)
      }
    }
    return found
  }

  /// The host's own addresses that its kubeconfigs use for the API server on the same host.
  public func ownEndpoints(of name: String?) -> [(host: String, location: Location)] {
    guard let name else { return [] }
    let addresses = cluster.host(named: name)?.addresses ?? []
    var found: [(host: String, location: Location)] = []
    for kubeconfig in cluster.kubeconfigs
    where kubeconfig.host == name && kubeconfig.isOfThisCluster {
      for cluster in kubeconfig.clusters
      where cluster.server.hasPrefix("https://") && !cluster.hasServerName {
        guard let own = URLHost.of(cluster.server),
          URLHost.isLoopback(own) || addresses.contains(own),
          !found.contains(where: { $0.host == own })
        else { continue }
        found.append((own, cluster.serverLocation))
      }
    }
    return found
  }

  /// Whether exactly one of several API servers has the address in its certificate. Then it is an
  /// address of that host, even if no input says so.
  private func isOfOneHost(_ server: String) -> Bool {
    guard let host = URLHost.of(server) else { return true }
    let certificates = apiServerCertificates.map(\.use.certificate)
    return certificates.count > 1 && certificates.count { $0.names(host) } == 1
  }
}
