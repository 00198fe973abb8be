import Kubernetes
import Text
import YAML

// kubernetes `pkg/apis/networking/validation/validation.go`

extension Review {
  /// `ValidateIngressCreate`, `ValidateIngressSpec`, `validateHTTPIngressRuleValue` and
  /// `validateIngressTLS`.
  mutating func ingress() {
    guard object.apiVersion == "networking.k8s.io/v1",
      let spec = require("spec", in: object.node)
    else { return }
    let rules = spec["rules"].items
    if rules.isEmpty, spec.field("defaultBackend") == nil {
      refuse(spec, "must have rules or a defaultBackend")
    }
    if let backend = spec.field("defaultBackend") { self.backend(backend) }
    for rule in rules {
      host(rule["host"])
      guard let http = rule.field("http") else { continue }
      let paths = http["paths"].items
      if paths.isEmpty { miss("paths", in: http) }
      for path in paths { ingressPath(path) }
    }
    for tls in spec["tls"].items {
      notEmpty("hosts", in: tls)
      for host in tls["hosts"].items {
        form(host.text?.holds("*") == true ? .wildcard : .subdomain, host)
      }
      form(.subdomain, tls["secretName"])
    }
    notEmpty("ingressClassName", in: spec)
    form(.subdomain, spec["ingressClassName"])
    let annotation = object.metadata["annotations"]["kubernetes.io/ingress.class"]
    if let name = spec["ingressClassName"]?.text, let annotation, annotation.text != name {
      refuse(annotation, "must equal ingressClassName, which is \(name)")
    }
  }

  /// `validateIngressRules`.
  private mutating func host(_ node: Node?) {
    guard let node, let text = node.string, !text.isEmpty else { return }
    if IPAddress(text) != nil {
      refuse(node, "must be a DNS name, not an address")
    } else {
      form(text.contains("*") ? .wildcard : .subdomain, node)
    }
  }

  /// `validateHTTPIngressPath`.
  private mutating func ingressPath(_ path: Node) {
    let type = path["pathType"]
    choose(type, ["Exact", "Prefix", "ImplementationSpecific"])
    notEmpty("pathType", in: path)
    if let text = type?.text, ["Exact", "Prefix"].contains(text) {
      require("path", in: path, "is required when pathType is \(text)")
    }
    if let node = path["path"], let text = node.string, !text.isEmpty {
      let parts = ["//", "/./", "/../", "%2f", "%2F"]
      if !text.hasPrefix("/") {
        refuse(node, "must begin with '/'")
      } else if type?.text != "ImplementationSpecific" {
        if let part = parts.first(where: { text.contains($0) }) {
          refuse(node, "may not contain '\(part)'")
        } else if text.hasSuffix("/..") || text.hasSuffix("/.") {
          refuse(node, "may not end with '/.' or '/..'")
        }
      }
    }
    if let backend = require("backend", in: path) { self.backend(backend) }
  }

  /// `validateIngressBackend`.
  private mutating func backend(_ backend: Node) {
    let service = backend.field("service")
    if let resource = backend.field("resource") {
      if service != nil { refuse(resource, "may not be set with service") }
      referenceGroup(resource)
      notEmpty("kind", "name", in: resource)
      return
    }
    guard let service else {
      refuse(backend, "must have a service or a resource")
      return
    }
    if let name = require("name", in: service) { form(server.serviceName, name) }
    let port = service["port"]
    let number = port.field("number")
    if let name = port.field("name"), !name.isBlank {
      if number.nonZero != nil { refuse(name, "may not be set with number") }
      form(.portName, name)
    } else if let number {
      within(1...65535, number)
    } else {
      miss("port", in: service, "must have a name or a number")
    }
  }

  /// The group in `validateIngressTypedLocalObjectReference`; that of core is left out, not empty.
  private mutating func referenceGroup(_ reference: Node) {
    guard let group = reference["apiGroup"] else { return }
    if group.string == "" { refuse(group, "must be left out for kinds of the core group") }
    form(.subdomain, group)
  }

  /// `validateIngressClassSpec` and `validateIngressClassParametersReference`.
  mutating func ingressClass() {
    guard let spec = require("spec", in: object.node) else { return }
    if let controller = require("controller", in: spec) { form(.domainPath, controller) }
    guard let parameters = spec.field("parameters") else { return }
    require("kind", in: parameters)
    require("name", in: parameters)
    referenceGroup(parameters)
    let scope = parameters["scope"]
    choose(scope, ["Cluster", "Namespace"])
    let namespace = parameters.field("namespace")
    if scope?.text == "Namespace" {
      if namespace == nil {
        miss("namespace", in: parameters, "is required when scope is Namespace")
      }
    } else if let namespace {
      refuse(namespace, "may only be set when scope is Namespace")
    }
  }

  /// `ValidateNetworkPolicySpec`.
  mutating func networkPolicy() {
    guard let spec = object.spec, spec.isMapping else { return }
    selector(spec["podSelector"])
    for rule in spec["ingress"].items { peers(rule, "from") }
    for rule in spec["egress"].items { peers(rule, "to") }
    let types = spec["policyTypes"].items
    if types.count > 2, let list = spec["policyTypes"] { refuse(list, "may have at most 2 types") }
    notEmpty("policyTypes", in: spec)
    for type in types { choose(type, ["Ingress", "Egress"]) }
  }

  /// `ValidateNetworkPolicyPort` and `ValidateNetworkPolicyPeer`.
  private mutating func peers(_ rule: Node, _ key: String) {
    for port in rule["ports"].items {
      choose(port["protocol"], ["TCP", "UDP", "SCTP"])
      notEmpty("protocol", in: port)
      self.port(port, "port")
      guard let end = port.field("endPort") else { continue }
      if let first = port["port"]?.int {
        within(1...65535, end)
        if let last = end.int, last < first {
          refuse(end, "must be at least port, which is \(first)")
        }
      } else {
        refuse(end, "may only be set when port is a number")
      }
    }
    for peer in rule[key].items {
      let block = peer.field("ipBlock")
      let selectors = ["podSelector", "namespaceSelector"].compactMap { peer.field($0) }
      for selector in selectors { self.selector(selector) }
      if let block {
        if !selectors.isEmpty { refuse(block, "may not be set with a selector in one item") }
        self.block(block)
      } else if selectors.isEmpty {
        refuse(peer, "must have a podSelector, a namespaceSelector or an ipBlock")
      }
    }
  }

  /// `ValidateIPBlock`.
  private mutating func block(_ block: Node) {
    guard let range = require("cidr", in: block), let text = range.string else { return }
    guard let network = CIDR(server.address(text)) else {
      refuse(range, "must be a CIDR range, such as 10.9.8.0/24")
      return
    }
    noHostBits(range, text)
    notEmpty("except", in: block)
    for exception in block["except"].items {
      guard let text = exception.string, !text.isEmpty else { continue }
      guard let inner = CIDR(server.address(text)), network.contains(inner),
        inner.length > network.length
      else {
        refuse(exception, "must be a part of \(network)")
        continue
      }
      noHostBits(exception, text)
    }
  }
}
