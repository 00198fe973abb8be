public import Inventory
public import Kubernetes
import Text
public import YAML

/// A Certificate, or an Ingress, a Gateway or a chart for which cert-manager makes one.
public struct IssuerUse: ObjectSubject {
  public let object: Object
  public let kind: String
  public let issuer: Node
  public let names: [Node]
}

extension Cluster {
  public var issuerUses: [IssuerUse] {
    let written = objects("Certificate", group: "cert-manager.io").compactMap {
      object -> IssuerUse? in
      let reference = object.spec["issuerRef"]
      guard let name = reference["name"],
        reference["group"].given?.text ?? "cert-manager.io" == "cert-manager.io",
        object.controller == nil, !reference["kind"].isUnknown
      else { return nil }
      return IssuerUse(
        object: object, kind: reference["kind"].given?.text ?? "Issuer", issuer: name,
        names: object.spec["dnsNames"].items)
    }
    let entrances: [Object] = traffic.ingresses + gateways
    let inValues = releases.flatMap { release in
      release.activeParts.compactMap {
        $0["annotations"]["cert-manager.io/cluster-issuer"].node
      }
      .filter { $0.string?.isEmpty == false }.prefix(1)
      .map { IssuerUse(object: release.object, kind: "ClusterIssuer", issuer: $0, names: []) }
    }
    return written + (objects("ClusterIssuer").isEmpty ? [] : inValues)
      + entrances.compactMap { entrance -> IssuerUse? in
        let notes = entrance.annotations.node
        let wide = notes["cert-manager.io/cluster-issuer"]
        let names = certifiedHosts(of: entrance)
        guard let name = wide ?? notes["cert-manager.io/issuer"],
          notes["cert-manager.io/issuer-kind"] == nil, !names.isEmpty
        else { return nil }
        return IssuerUse(
          object: entrance, kind: wide == nil ? "Issuer" : "ClusterIssuer", issuer: name,
          names: names)
      }
  }

  /// cert-manager skips the listeners of a Gateway that do not end TLS with a Secret of its namespace
  /// (cert-manager.io/docs/usage/gateway), and never changes a Certificate that it has not made.
  private func certifiedHosts(of entrance: Object) -> [Node] {
    func hasOwnCertificate(_ secret: Node?) -> Bool {
      candidates("Certificate", secret?.text ?? "", from: entrance).contains {
        $0.controller == nil
      }
    }
    guard entrance.kind == "Gateway" else {
      return entrance.spec["tls"].items.filter { !hasOwnCertificate($0["secretName"]) }
        .flatMap { $0["hosts"].items }
    }
    let ignored = entrance.annotations["cert-manager.io/ignore-tls-listeners"] ?? ""
    return entrance.spec["listeners"].items.compactMap { listener -> Node? in
      let secrets = listener["tls"]["certificateRefs"].items
      let namespaces: [String] = secrets.compactMap { $0["namespace"]?.text }
      guard listener["tls"]["mode"]?.text != "Passthrough",
        secrets.contains(where: { !hasOwnCertificate($0["name"]) }),
        !ignored.pieces(atAnyOf: ", ").contains(listener["name"]?.text?[...] ?? ""),
        namespaces.allSatisfy({ $0 == entrance.namespace })
      else { return nil }
      return listener["hostname"]
    }
  }
}
