import Kubernetes
import Text
import YAML

// kubernetes `cmd/kubeadm/app/apis/kubeadm/validation`. Tools such as kind and Cluster API complete
// these documents, so only what is written is judged.

extension Review {
  /// `ValidateClusterConfiguration`.
  mutating func kubeadmCluster(_ node: Node) {
    guard isOfCurrentKubeadm(node) else { return }
    // In v1beta3 these are unknown fields, which kubeadm ignores.
    if object.apiVersion.hasSuffix("v1beta4") {
      durations(["certificateValidityPeriod", "caCertificateValidityPeriod"], in: node)
      choose(
        node["encryptionAlgorithm"],
        ["RSA-2048", "RSA-3072", "RSA-4096", "ECDSA-P256", "ECDSA-P384"])
      // The first two were kubeadm's own once; the gates of components belong in their arguments.
      for name in ["IPv6DualStack", "CoreDNS", "RotateKubeletServerCertificate"] {
        guard let gates = node["featureGates"], gates[name] != nil else { continue }
        refuseKey(name, of: gates, "is not a kubeadm feature gate")
      }
    }
    durations(["timeoutForControlPlane"], in: node["apiServer"])
    endpoint(node["controlPlaneEndpoint"], needsPort: false)
    absolutePath(node["certificatesDir"])
    if let registry = node["imageRepository"], registry.string?.hasSuffix("/") == true,
      server.minor ?? 0 >= 34
    {
      refuse(registry, "may not end in a slash")
    }
    if let version = node["kubernetesVersion"], let text = version.string,
      !hasCapitalPlaceholder(text),
      text.hasPrefix("v1.") || text.hasPrefix("1."), text.pieces(".").count == 2
    {
      refuse(version, "must name a patch release, such as \(text).0")
    }
    let etcd = node["etcd"]
    for name in node["apiServer"]["certSANs"].items + etcd["local"]["serverCertSANs"].items
      + etcd["local"]["peerCertSANs"].items
    {
      guard let text = name.string, !text.isEmpty, IPAddress(text) == nil else { continue }
      form(text.hasPrefix("*") ? .wildcard : .loweredSubdomain, name)
    }
    absolutePath(etcd["local"]["dataDir"])
    if let external = etcd.field("external") {
      if etcd.field("local") != nil { refuse(external, "may not be set with local") }
      if external["certFile"]?.isBlank == false || external["keyFile"]?.isBlank == false {
        for key in ["caFile", "certFile", "keyFile"] {
          require(key, in: external, "is required for a client certificate")
        }
      }
      for url in external["endpoints"].items {
        guard let text = url.string, !text.holds("://"), !hasCapitalPlaceholder(text),
          text.first?.isNumber == true || external["caFile"]?.isBlank == false
        else { continue }
        refuse(url, "must be a URL with a scheme", isSecret: text.holds("@"))
      }
    }
    form(.subdomain, node["networking"]["dnsDomain"])
    subnets(node["networking"]["podSubnet"], leastBits: 2)
    subnets(
      node["networking"]["serviceSubnet"], leastBits: 4, mostBits: server.isBefore(35) ? 20 : 128)
  }

  /// `ValidateInitConfiguration` and `ValidateJoinConfiguration`.
  mutating func kubeadmNode(_ node: Node) {
    guard isOfCurrentKubeadm(node) else { return }
    let registration = node["nodeRegistration"]
    form(.loweredSubdomain, registration["name"])
    choose(registration["imagePullPolicy"], ["Always", "IfNotPresent", "Never"])
    let own = node["localAPIEndpoint"] ?? node["controlPlane"]["localAPIEndpoint"]
    if own["advertiseAddress"]?.isBlank == false { address(own["advertiseAddress"]) }
    within(0...65535, own["bindPort"])
    absolutePath(node["caCertPath"])
    durations(node["timeouts"].entries.map(\.key), in: node["timeouts"])
    for token in node["bootstrapTokens"].items {
      durations(["ttl"], in: token)
      if token.field("ttl") != nil, let end = token.field("expires") {
        refuse(end, "may not be set with ttl")
      }
      for group in token["groups"].items
      where group.string?.hasPrefix("system:bootstrappers:") == false {
        refuse(group, "must begin with system:bootstrappers:")
      }
    }
    guard let token = node["discovery"].field("bootstrapToken") else { return }
    if let file = node["discovery"].field("file") {
      refuse(file, "may not be set with bootstrapToken")
    }
    endpoint(token["apiServerEndpoint"], needsPort: true)
    if token["token"] != nil, token["apiServerEndpoint"] != nil,
      token["unsafeSkipCAVerification"]?.bool != true,
      !token["unsafeSkipCAVerification"].isUnknown
    {
      require("caCertHashes", in: token, "is required to verify the cluster")
    }
  }

  /// Older versions have other fields, and versions/current-configurations reports them.
  private mutating func isOfCurrentKubeadm(_ node: Node) -> Bool {
    version(
      of: node,
      among: ["v1alpha1", "v1alpha2", "v1alpha3", "v1beta1", "v1beta2", "v1beta3", "v1beta4"])
    return ["v1beta3", "v1beta4"].contains(object.apiVersion.lastPiece("/"))
  }

  /// `cmd/kubeadm/app/util`, `ParseHostPort`.
  private mutating func endpoint(_ node: Node?, needsPort: Bool) {
    guard let node, let text = node.string, !text.isEmpty, !hasCapitalPlaceholder(text),
      !text.hasPrefix("["), needsPort || IPAddress(text) == nil
    else { return }
    let parts = text.pieces(":", keepingEmpty: true).map(String.init)
    let hasPort = parts.count == 2 && UInt16(parts[1]) ?? 0 > 0
    let hasHost = TextForm.loweredSubdomain.problem(parts.first ?? "") == nil
    // The address for discovery is only split.
    if needsPort ? hasPort : hasHost && (hasPort || parts.count == 1) { return }
    refuse(
      node, "must be a DNS name or an IP address with a port, such as api.example.com:6443",
      isSecret: text.holds("@"))
  }

  /// `ValidateIPNetFromString`.
  private mutating func subnets(_ node: Node?, leastBits: Int, mostBits: Int = 128) {
    guard let node, let text = node.string, !text.isEmpty, !hasCapitalPlaceholder(text) else {
      return
    }
    let parts = text.pieces(",")
    let ranges = parts.compactMap { CIDR(CIDR.withoutLeadingZeros($0.filter { $0 != " " })) }
    if ranges.count < parts.count || Set(ranges.map(\.isIPv4)).count < ranges.count {
      refuse(node, "must be a range such as 10.96.0.0/12, or one IPv4 and one IPv6 range")
    } else if ranges.contains(where: { $0.freeBits < leastBits }) {
      refuse(node, "must have at least \(1 << leastBits) addresses")
    } else if ranges.contains(where: { $0.freeBits > mostBits }) {
      refuse(node, "may not be larger than /\(32 - mostBits), or /\(128 - mostBits) for IPv6")
    }
  }
}
