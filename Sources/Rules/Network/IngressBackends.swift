import Inventory
import Kubernetes
import Text
import YAML

extension Network {
  static let ingressBackends = Rule(
    "network/ingress-backends",
    title: "Ingress backends exist",
    problem: "Ingress backend does not exist",
    severity: .high, urgency: .broken,
    why: """
      The API server accepts an Ingress whose Service or port does not exist, but every request to \
      that path fails.
      """,
    fix: """
      Set the backend to an existing Service in the Ingress's namespace, and to one of that \
      Service's ports. If the pods listen on the port that the Ingress names, correct the Service \
      instead.
      """,
    aliases: [
      "ingress-targets-service", "dangling-ingress", "POP-1401", "POP-1402", "C-0298", "NET003",
    ],
    examples: """
      -- Service --
      spec.ports: [{name: http, port: 80}]
      # passes
      -- Ingress --
      spec.rules:
      - http:
          paths:
          - path: /
            pathType: Prefix
            backend: {service: {name: web, port: {number: 80}}}
      # fails
      -- Ingress --
      spec.rules:
      - http:
          paths:
          - path: /
            pathType: Prefix
            backend: {service: {name: web, port: {number: ↓8080}}}
      # fails, mitigated: the path may be blocked on purpose
      -- Ingress --
      spec.rules:
      - http:
          paths:
          - {path: /, pathType: Prefix, backend: {service: {name: web, port: {number: 80}}}}
          - {path: /metrics, pathType: Prefix, backend: {service: {name: web, port: {number: ↓1}}}}
      # fails, mitigated: the class may be that of ingress-nginx
      -- Service --
      spec.ports: [{port: 80, targetPort: 8080}]
      -- Ingress --
      spec.ingressClassName: nginx
      spec.defaultBackend.service: {name: web, port: {number: ↓8080}}
      # fails, mitigated: no request for its host gets to the default backend
      -- Service web --
      spec.ports: [{port: 80}]
      -- Ingress --
      spec.defaultBackend.service: {name: web, port: {number: ↓8443}}
      spec.rules:
      - {host: a.example, http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: web, port: {number: 80}}}}]}}
      # fails, mitigated: cert-manager reads such an Ingress too
      -- Ingress --
      spec.rules: [{host: ↓a.example}]
      """,
    further: """
      # passes: of two versions of the Service, one has the port
      -- other.yaml --
      apiVersion: v1
      kind: Service
      metadata: {name: web, namespace: shop}
      spec: {ports: [{port: 2345}]}
      -- ingress.yaml --
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: {name: web, namespace: shop}
      spec: {defaultBackend: {service: {name: web, port: {number: 2345}}}}
      # fails, complete
      -- Ingress --
      spec.rules:
      - http:
          paths:
          - path: /
            pathType: Prefix
            backend: {service: {name: ↓wbe, port: {number: 80}}}
      # passes: ingress-nginx also takes the target port
      -- Service --
      spec.ports: [{port: 80, targetPort: 8000}]
      -- Ingress --
      metadata.annotations: {nginx.ingress.kubernetes.io/proxy-body-size: 8m}
      spec.defaultBackend.service: {name: web, port: {number: 8000}}
      # not applicable, complete: no request reaches the backend
      -- Ingress --
      metadata.annotations: {nginx.ingress.kubernetes.io/permanent-redirect: "https://shop.example"}
      spec.defaultBackend.service: {name: none, port: {number: 80}}
      # fails: the class is that of F5's controller
      -- Service --
      spec.ports: [{port: 80, targetPort: 8080}]
      -- Ingress --
      metadata.annotations: {nginx.org/redirect-to-https: "true"}
      spec.ingressClassName: nginx
      spec.defaultBackend.service: {name: web, port: {number: ↓8080}}
      # passes, complete: the operator creates the Service
      -- Prometheus --
      -- Ingress --
      spec.defaultBackend.service: {name: prometheus-operated, port: {number: 9090}}
      # fails
      -- Ingress --
      metadata.annotations: {alb.ingress.kubernetes.io/target-type: ↓instance}
      spec.ingressClassName: alb
      spec.defaultBackend.service: {name: web, port: {number: 80}}
      # passes
      -- Ingress --
      spec.rules:
      - http:
          paths:
          - path: /
            pathType: Prefix
            backend: {service: {name: web, port: {name: http}}}
      # not assessed: the Service may exist elsewhere
      -- no Service --
      -- Ingress --
      spec.rules:
      - http:
          paths:
          - path: /
            pathType: Prefix
            backend: {service: {name: web, port: {number: 80}}}
      """,
    judging: \.traffic.ingresses
  ) { ingress, cluster in
    if ingress.onlyRedirects { return .notApplicable }
    var unknown = false
    var faults = Faults()
    for backend in backends(of: ingress) {
      let services = cluster.candidates("Service", backend.name, from: ingress).compactMap(
        Service.init)
      guard let service = services.first else {
        if cluster.makes("Service", backend.name, for: ingress) {
          unknown = unknown || !cluster.isWhole
          continue
        }
        if cluster.isWhole {
          let failure = Verdict.fails(
            "routes to Service \(backend.name), which does not exist",
            at: backend.nameNode.location
          ).missing(backend.name)
          faults.add(failure, as: "Service \(backend.name)", cause: backend.name)
          continue
        }
        unknown = true
        continue
      }
      if services.contains(where: { $0.type == "ExternalName" }) { continue }
      if let failure = withoutNodePort(services, for: ingress) {
        faults.add(failure, as: "node port of \(backend.name)", cause: backend.name)
        continue
      }
      if let port = backend.port, let shown = port.text,
        !services.contains(where: { has($0, shown, for: ingress, in: cluster) })
      {
        let hasTCP = services.flatMap(\.ports).contains { $0["protocol"]?.text ?? "TCP" == "TCP" }
        let meant = services.flatMap(\.ports).first { $0["targetPort"]?.text == shown }
        let hint = meant["port"]?.text.map { "; it is the targetPort of port \($0)" } ?? ""
        let blocked = meant == nil ? internalPath(of: backend, in: ingress) : nil
        let verdict = Verdict.fails(
          "routes to port \(shown), which Service \(backend.name) does not expose\(hint)",
          at: port.location, related: [Related("the Service", at: service.object.location)],
          fix: blocked != nil
            ? "If this is meant to block the path, waive the finding: correcting the port would make the path public. Otherwise, use one of the Service's ports."
            : hasTCP
              ? nil
              : "The Service has no TCP port. Create a ClusterIP Service for the HTTP port of the pods, and use it as the backend."
        ).relying(on: services.flatMap(\.ports).map { $0[port.int == nil ? "name" : "port"] })
        let rated: Verdict = verdict.mitigated(
          by: isSpare(backend, of: ingress)
            ? "it is the default backend, and the rules cover all paths of their hosts" : nil
        ).mitigated(
          by: meant != nil && hasClassOfNginx(ingress, in: cluster)
            ? "ingress-nginx also accepts the target port" : nil
        ).mitigated(by: blocked.map { "it may be meant to block \($0)" })
        faults.add(rated, as: "port \(shown) of \(backend.name)", cause: backend.name)
      }
    }
    if let found = faults.verdict ?? strayDash(in: ingress) ?? withoutPaths(ingress, cluster) {
      return found
    }
    return unknown ? .notAssessed(missing: .wholeCluster) : .passes
  }

  /// The path that leads to the backend, if it is one that sites usually keep from the public.
  private static func internalPath(of backend: Backend, in ingress: Object) -> String? {
    let paths = ingress.spec["rules"].items.flatMap { $0["http"]["paths"].items }
    let own = paths.first {
      ($0["backend"]["service"]["name"] ?? $0["backend"]["serviceName"])?.location
        == backend.nameNode.location
    }
    guard paths.count > 1, let path = own["path"]?.text else { return nil }
    let words: [Substring] = ["metrics", "actuator", "debug", "internal"]
    return path.pieces("/").contains(where: words.contains) ? path : nil
  }

  /// Whether it is the default backend, and only requests for unknown hosts get there.
  private static func isSpare(_ backend: Backend, of ingress: Object) -> Bool {
    let rules = ingress.spec["rules"].items
    let hosts = Set(ingress.spec["tls"].items.flatMap { $0["hosts"].items }.map(\.text))
    // The controllers of AWS and Google may refuse the whole Ingress.
    return !["alb", "gce"].contains(where: ingress.ingressClass.hasPrefix)
      && ingress.spec["defaultBackend"]["service"]["name"]?.location == backend.nameNode.location
      // A rule may have it as an alias.
      && backends(of: ingress).count { $0.nameNode.location == backend.nameNode.location } == 1
      && hosts.isSubset(of: rules.map { $0["host"]?.text })
      && !rules.isEmpty
      && rules.allSatisfy { rule in
        rule["http"]["paths"].items.contains {
          $0["path"]?.text == "/" && $0["pathType"]?.text == "Prefix"
        }
      }
  }

  /// AWS Load Balancer Controller, "Ingress annotations". The annotation of a Service comes first.
  private static func withoutNodePort(_ services: [Service], for ingress: Object) -> Verdict? {
    let key = "alb.ingress.kubernetes.io/target-type"
    guard ingress.ingressClass == "alb", let type = ingress.annotations.node[key],
      type.text == "instance",
      let service = services.first,
      services.allSatisfy({ $0.type == "ClusterIP" && $0.object.annotations[key] == nil })
    else { return nil }
    return .fails(
      "sends requests to the nodes, but Service \(service.name) has no node port",
      at: type.location,
      related: [Related("the Service", at: service.object.location)],
      fix: "Set the Service type to NodePort. With the VPC CNI, target-type: ip works too.")
  }

  struct Backend: Sendable {
    let name: String
    let nameNode: Node
    let port: Node?
  }

  /// The backends of an Ingress, in the format of `networking.k8s.io/v1` or an older one.
  static func backends(of ingress: Object) -> [Backend] {
    ingress.ingressBackends.compactMap { node in
      guard let nameNode = node["service"]["name"] ?? node["serviceName"],
        let name = nameNode.text
      else { return nil }
      let port =
        node["service"]["port"]["number"] ?? node["service"]["port"]["name"]
        ?? node["servicePort"]
      // The AWS Load Balancer Controller refers to annotations in this form.
      if port?.text == "use-annotation" || name == "ssl-redirect" { return nil }
      return Backend(name: name, nameNode: nameNode, port: port)
    }
  }

  /// Whether its class is named for nginx, and nothing says that this is the controller of F5.
  private static func hasClassOfNginx(_ ingress: Object, in cluster: Cluster) -> Bool {
    ingress.ingressClass.holds("nginx")
      && !["f5", "plus"].contains(where: ingress.ingressClass.holds)
      && !ingress.annotations.pairs.contains { $0.key.hasPrefix("nginx.org/") }
      && !cluster.objects("IngressClass", named: ingress.ingressClass).contains {
        $0.spec["controller"]?.text?.hasPrefix("nginx.org/") == true
      }
  }

  private static func has(
    _ service: Service, _ port: String, for ingress: Object, in cluster: Cluster
  ) -> Bool {
    if service.ports.contains(where: { $0["port"]?.text == port || $0["name"]?.text == port }) {
      return true
    }
    return service.ports.contains { $0["targetPort"]?.text == port }
      && takesTargetPorts(ingress, in: cluster)
  }

  /// Whether its controller also finds a port by the target port. ingress-nginx does (`serviceEndpoints`),
  /// also as the application routing of AKS, and so do Azure's Application Gateway
  /// (`backendhttpsettings.go`) and haproxy-ingress (`FindServicePort`).
  private static func takesTargetPorts(_ ingress: Object, in cluster: Cluster) -> Bool {
    let ofAzure = [
      "azure-application-gateway", "azure/application-gateway",
      "webapprouting.kubernetes.azure.com",
    ]
    if ofAzure.contains(ingress.ingressClass) { return true }
    let isOfChart = cluster.releases(ofChart: "ingress-nginx").contains {
      $0.values[path: "controller.ingressClassResource.name"].text ?? "nginx"
        == ingress.ingressClass
    }
    let keys = ingress.annotations.pairs.map(\.key)
    return isOfChart
      || ingress.ingressClass.holds("haproxy")
        && keys.contains { $0.hasPrefix("haproxy-ingress.github.io/") }
      || ingress.mayBeForIngressNginx
        && keys.contains { $0.hasPrefix("nginx.ingress.kubernetes.io/") }
      || cluster.objects("IngressClass", named: ingress.ingressClass).contains {
        $0.spec["controller"]?.text?.hasPrefix("k8s.io/ingress-nginx") == true
      }
  }
}
