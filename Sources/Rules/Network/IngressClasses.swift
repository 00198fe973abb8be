import Inventory
import Kubernetes
import Text
import YAML

extension Network {
  static let ingressClasses = Rule(
    "network/ingress-classes",
    title: "Ingresses have an existing IngressClass",
    problem: "IngressClass does not exist",
    severity: .high,
    why: """
      No controller serves an Ingress whose class does not exist, and no error reports it. An \
      Ingress without a class is served only by controllers that accept Ingresses without one.
      """,
    fix: """
      Set ingressClassName to an existing IngressClass. A default IngressClass, annotated with \
      ingressclass.kubernetes.io/is-default-class: "true", only applies to Ingresses that are \
      created after it.
      """,
    aliases: ["ingressClass", "restrict-ingress-classes", "NET003"],
    needs: [.wholeCluster],
    examples: """
      # passes, complete
      -- IngressClass --
      -- Ingress --
      spec.ingressClassName: nginx
      # fails, complete
      -- IngressClass --
      -- Ingress --
      spec.ingressClassName: ↓traefik
      # fails, complete, mitigated: the Ingress names no class, which some controllers accept
      -- IngressClass --
      -- Ingress ↓web --
      spec.rules: []
      # passes, complete
      -- IngressClass --
      metadata.annotations:
        ingressclass.kubernetes.io/is-default-class: 'true'
      -- Ingress --
      spec.rules: []
      # not assessed, complete
      -- Ingress --
      spec.rules: []
      """,
    judging: \.traffic.ingresses
  ) { ingress, cluster in
    let classes = cluster.ingressClasses
    if classes.isEmpty { return .notAssessed(missing: .objects("IngressClass")) }
    if let name = ingress.spec["ingressClassName"], let text = name.text {
      return classes.contains { $0.name == text }
        ? .passes
        : .fails(
          "uses IngressClass \(text), but the cluster has only \(classes.map(\.name).firstNames)",
          at: name.location)
    }
    // Controllers also read this older annotation.
    if ingress.annotations["kubernetes.io/ingress.class"] != nil { return .passes }
    return classes.contains(where: isDefaultClass)
      ? .passes
      : .fails("has no ingressClassName, and no IngressClass is the default").mitigated(
        by: "some controllers accept that")
  }

  static func isDefaultClass(_ object: Object) -> Bool {
    object.annotations["ingressclass.kubernetes.io/is-default-class"] == "true"
  }
}

extension Cluster {
  var ingressClasses: [Object] { objects("IngressClass", group: "networking.k8s.io") }
}
