import Inventory
import Kubernetes
import YAML

extension Network {
  static let strictMesh = Rule(
    "network/strict-mesh",
    title: "The service mesh requires mutual TLS",
    problem: "Service mesh accepts plain text",
    severity: .low,
    why: """
      In PERMISSIVE mode, pods also accept unencrypted requests from any client, which can bypass \
      identity-based authorization. This mode is meant only for use during a migration.
      """,
    fix: """
      When all clients are in the mesh, set spec.mtls.mode: STRICT. For ports that must accept \
      plain text, first set portLevelMtls in a PeerAuthentication with a selector.
      """,
    aliases: ["C-0274", "service-mesh-usage", "istio/enforce-strict-mtls", "istio/*", "linkerd/*"],
    examples: """
      # passes
      apiVersion: security.istio.io/v1
      kind: PeerAuthentication
      metadata: {name: default, namespace: shop}
      spec: {mtls: {mode: STRICT}}
      # fails
      apiVersion: security.istio.io/v1
      kind: PeerAuthentication
      metadata: {name: default, namespace: shop}
      spec: {mtls: {mode: ↓PERMISSIVE}}
      """,
    further: """
      # fails
      apiVersion: security.istio.io/v1
      kind: PeerAuthentication
      metadata: {name: default, namespace: shop}
      spec: {mtls: {mode: ↓DISABLE}}
      # passes: exceptions for single ports are allowed
      apiVersion: security.istio.io/v1
      kind: PeerAuthentication
      metadata: {name: default, namespace: shop}
      spec: {mtls: {mode: STRICT}, portLevelMtls: {"9090": {mode: DISABLE}}}
      # not applicable
      apiVersion: security.istio.io/v1
      kind: PeerAuthentication
      metadata: {name: default, namespace: shop}
      spec: {selector: {}}
      """,
    judging: \.peerAuthentications
  ) { object, _ in
    guard let mode = object.spec["mtls"]["mode"], let text = mode.text,
      ["STRICT", "PERMISSIVE", "DISABLE"].contains(text)
    else {
      return .notApplicable
    }
    return text == "STRICT"
      ? .passes : .fails("accepts plain text (mtls mode \(text))", at: mode.location)
  }
}

extension Cluster {
  fileprivate var peerAuthentications: [Object] {
    objects("PeerAuthentication", group: "security.istio.io")
  }
}
