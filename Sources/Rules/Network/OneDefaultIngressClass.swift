import Inventory
import Kubernetes
import YAML

extension Network {
  static let oneDefaultIngressClass = Rule(
    "network/one-default-ingress-class",
    title: "There is at most one default IngressClass",
    problem: "More than one default IngressClass",
    severity: .medium,
    why: """
      With two default IngressClasses, an Ingress without a class is rejected or assigned the \
      newest default, depending on the Kubernetes version.
      """,
    fix: """
      Remove the annotation ingressclass.kubernetes.io/is-default-class from all IngressClasses \
      but one.
      """,
    aliases: ["restrict-ingress-classes"],
    examples: """
      # passes
      -- IngressClass --
      metadata.annotations: {ingressclass.kubernetes.io/is-default-class: "true"}
      -- IngressClass traefik --
      # fails
      -- IngressClass --
      metadata.annotations: {ingressclass.kubernetes.io/is-default-class: "true"}
      -- IngressClass ↓traefik --
      metadata.annotations: {ingressclass.kubernetes.io/is-default-class: "true"}
      """,
    judging: \.defaultIngressClasses
  ) { subject, cluster in
    let first = cluster.ingressClasses.first {
      isDefaultClass($0) && (cluster.isWhole || $0.folder == subject.folder)
    }
    guard let first, first.name != subject.name else { return .passes }
    return .fails(
      "is a default IngressClass, but so is \(first.name)",
      related: [Related("the other default IngressClass", at: first.location)])
  }
}

extension Cluster {
  fileprivate var defaultIngressClasses: [Object] {
    ingressClasses.filter(Network.isDefaultClass)
  }
}
