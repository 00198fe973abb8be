import Inventory
import Kubernetes
import Text
import YAML

extension Network {
  static let noNodePorts = Rule(
    "network/no-node-ports",
    title: "Services do not use node ports",
    problem: "Service uses a node port",
    severity: .low,
    why: """
      A NodePort opens a port on every node, bypassing the load balancer and its rules. Clients \
      that connect to one node lose access when that node fails.
      """,
    fix: """
      If clients outside the cluster use the Service, first expose it through an Ingress or \
      Gateway, and then set type: ClusterIP, without nodePort and externalTrafficPolicy; for \
      protocols other than HTTP, set type: LoadBalancer instead. GKE Ingress works with ClusterIP \
      only if the Service has the annotation cloud.google.com/neg: {"ingress": true}. For tools \
      without a login, use kubectl port-forward.
      """,
    aliases: [
      "service-type", "exposed-services", "POP-1104", "restrict-node-port", "NET002",
    ],
    examples: """
      # passes
      -- Service --
      spec.ports: [{port: 80}]
      # fails
      -- Service --
      spec.type: ↓NodePort
      spec.ports: [{port: 80}]
      """,
    further: """
      # passes
      -- Service --
      spec.type: LoadBalancer
      spec.ports: [{port: 80, nodePort: 30080}]
      # not applicable: the Ingress of GKE needs the node port
      -- Service --
      spec.type: NodePort
      spec.ports: [{port: 80}]
      -- Ingress --
      metadata.annotations: {kubernetes.io/ingress.class: gce}
      spec.defaultBackend.service: {name: web, port: {number: 80}}
      # not applicable: without a class, an annotation of GKE tells
      -- Service --
      spec.type: NodePort
      spec.ports: [{port: 80}]
      -- Ingress --
      metadata.annotations: {networking.gke.io/managed-certificates: web}
      spec.defaultBackend.service: {name: web, port: {number: 80}}
      # not applicable: so does an alb Ingress by default
      -- Service --
      spec.type: NodePort
      spec.ports: [{port: 80}]
      -- Ingress --
      spec.ingressClassName: alb
      spec.defaultBackend.service: {name: web, port: {number: 80}}
      # not applicable: the load balancer of GKE sends to the node port
      -- Service --
      metadata.annotations: {cloud.google.com/neg: '{"ingress": false}'}
      spec.type: NodePort
      -- Ingress --
      spec.ingressClassName: gce
      spec.defaultBackend.service: {name: web, port: {number: 80}}
      """,
    judging: \.services
  ) { service, cluster in
    // The entrance of a cluster whose load balancer sends to node ports.
    if cluster.workloads(of: service).contains(where: \.isIngressController) {
      return .notApplicable
    }
    // The load balancers of GKE and AWS send to node ports, unless they are told to send to pods.
    let target = "alb.ingress.kubernetes.io/target-type"
    let isAutoMode = cluster.objects("IngressClass").contains {
      $0.spec["controller"]?.text == "eks.amazonaws.com/alb"
    }
    let usual = isAutoMode ? "ip" : "instance"
    let needsNodePort = cluster.traffic.entrances(of: service).contains { entrance in
      let own = service.object.annotations
      if entrance.kind == "Ingress", entrance.isForGoogleLoadBalancer {
        return own["cloud.google.com/neg"]?.holds("true") != true
      }
      return entrance.ingressClass == "alb"
        && (own[target] ?? entrance.annotations[target] ?? usual) != "ip"
    }
    if needsNodePort { return .notApplicable }
    return service.type == "NodePort"
      ? .fails("is of type NodePort", at: service.object.spec["type"]?.location)
      : .passing(on: [service.object.spec["type"]])
  }
}
