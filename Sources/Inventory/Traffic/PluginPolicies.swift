public import Kubernetes
import Text
public import YAML

/// A policy of a network plugin, or of the Network Policy API, that may select pods.
public struct PluginPolicy: Sendable {
  public let object: Object
  private let parts: [Part]

  /// One of the selectors of a policy; Cilium's may have several in `specs`.
  private struct Part: Sendable {
    let spec: Node
    let limitsIngress: Bool
    let limitsEgress: Bool
  }

  static let kinds = [
    "CiliumNetworkPolicy", "CiliumClusterwideNetworkPolicy", "GlobalNetworkPolicy",
    "AdminNetworkPolicy", "BaselineAdminNetworkPolicy", "ClusterNetworkPolicy", ofEKS,
  ]

  /// A NetworkPolicy of EKS that can also name domains.
  private static let ofEKS = "ApplicationNetworkPolicy"

  /// The first of the paths whose file seems to have a policy that lets all pods reach DNS.
  static func firstAllowingDNS(among files: [SourceFile], at paths: [String]) -> String? {
    let paths = Set(paths)
    let kinds: [StaticString] = ["CiliumClusterwideNetworkPolicy", "GlobalNetworkPolicy"]
    let selectors: [StaticString] = ["endpointSelector: {}", "all()"]
    let targets: [StaticString] = ["toEntities", "kube-system", "kube-dns", " 53", "\"53\""]
    return files.first { file in
      paths.contains(file.path) && file.bytes.holds("egress:")
        && targets.contains(where: file.bytes.holds)
        && selectors.contains(where: file.bytes.holds) && kinds.contains { file.names(kind: $0) }
    }?.path.shownPath
  }

  /// nil for other objects; Calico's policies in namespaces have the kind of those of Kubernetes.
  init?(_ object: Object) {
    let isOfCalico = object.group.hasSuffix("projectcalico.org")
    guard Self.kinds.contains(object.kind) || isOfCalico && object.kind == "NetworkPolicy" else {
      return nil
    }
    self.object = object
    let specs = object.node["specs"].items + [object.spec].compactMap { $0 }
    parts = specs.map { spec in
      let types = spec["types"].items.compactMap(\.text)
      func has(_ direction: String, _ type: String) -> Bool {
        if !types.isEmpty { return types.contains(type) }
        return spec[direction] != nil || spec["\(direction)Deny"] != nil
          || spec["enableDefaultDeny"][direction]?.bool == true
      }
      // Calico: a policy without types and rules is for ingress.
      let isBare = isOfCalico && types.isEmpty && spec["egress"] == nil
      return Part(
        spec: spec, limitsIngress: isBare || has("ingress", "Ingress"),
        limitsEgress: has("egress", "Egress"))
    }
  }

  /// Whether the policy selects the pods for the direction; nil when their labels, or those of their
  /// namespace, do not tell.
  public func selects(
    _ workload: Workload, _ direction: NetworkReach.Direction, in cluster: Cluster
  )
    -> Bool?
  {
    verdict(on: workload, in: cluster) {
      direction == .ingress ? $0.limitsIngress : $0.limitsEgress
    }
  }

  /// Whether the policy denies the pods whatever ingress it does not allow, and does not allow all.
  func isolates(_ workload: Workload, in cluster: Cluster) -> Bool {
    verdict(on: workload, in: cluster) { part in
      guard part.limitsIngress, object.kind != Self.ofEKS else { return false }
      let rules = part.spec["ingress"].items
      if object.kind.hasSuffix("AdminNetworkPolicy") || object.kind == "ClusterNetworkPolicy" {
        // One that denies only some namespaces leaves the others to the policies below it.
        return rules.contains { rule in
          rule["action"]?.text == "Deny" && rule["from"].items.contains(where: Self.isBlank)
        }
      }
      if object.group.hasSuffix("projectcalico.org") {
        // A stored rule has `source: {}` and `destination: {}`.
        return !rules.contains { rule in
          rule["action"]?.text == "Allow"
            && rule.entries.allSatisfy { $0.key == "action" || Self.isBlank($0.value) }
        }
      }
      return part.spec["enableDefaultDeny"]["ingress"]?.bool != false
        && !rules.contains(where: admitsEveryPod)
    } == true
  }

  /// Whether it is a policy of Cilium whose ingress rules all name pods by labels of their own.
  fileprivate var admitsOnlyChosenPods: Bool {
    let broad: [StaticString] = ["namespace", "reserved:", "policy.cluster"]
    return object.group == "cilium.io"
      && parts.allSatisfy { $0.spec["ingress"]?.isUnknown != true }
      && parts.flatMap { $0.spec["ingress"].items }.allSatisfy { rule in
        let peers = rule["fromEndpoints"].items
        return rule.isMapping
          && rule.entries.allSatisfy { ["fromEndpoints", "toPorts"].contains($0.key) }
          && (rule.entries.isEmpty || !peers.isEmpty)
          && peers.allSatisfy { peer in
            LabelSelector(peer)?.requiredLabels.contains { !broad.contains(where: $0.key.holds) }
              == true
          }
      }
  }

  /// Whether it is made of empty mappings and lists, and so selects everything.
  private static func isBlank(_ node: Node) -> Bool {
    node.isMapping && node.descendants(limit: 50).allSatisfy { $0.node.text == nil }
  }

  /// An empty selector stands for one namespace, unless the policy is for the whole cluster.
  private func admitsEveryPod(_ rule: Node) -> Bool {
    rule.entries.count == 1
      && (rule["fromEntities"].items.contains { $0.text == "all" || $0.text == "cluster" }
        || object.kind == "CiliumClusterwideNetworkPolicy"
          && rule["fromEndpoints"].items.contains(where: Self.isBlank))
  }

  /// The rule of Cilium that lets every pod of the cluster reach all pods that the policy can select.
  fileprivate var openRule: Node? {
    parts.filter {
      LabelSelector($0.spec["endpointSelector"])?.isEmpty == true
    }
    .flatMap { $0.spec["ingress"].items }.first(where: admitsEveryPod)
  }

  fileprivate var deniesIngress: Bool { parts.contains { $0.spec["ingressDeny"] != nil } }

  fileprivate var mayAllowDNS: Bool {
    parts.flatMap { $0.spec["egress"].items }.contains { rule in
      let lists = object.kind == Self.ofEKS ? [rule] : rule["toPorts"].items
      let ports = lists.flatMap { $0["ports"].items }
      return rule["toEntities"].items.map(\.text) != ["kube-apiserver"]
        && (ports.isEmpty || ports.contains { $0["port"]?.text == "53" || $0["endPort"] != nil })
    }
  }

  /// The deny rules of a Cilium policy that name only some peers, where it has no allow rules and
  /// leaves `enableDefaultDeny` unset (docs.cilium.io, "Deny Policies").
  public func loneDenyRules(_ direction: NetworkReach.Direction) -> Node? {
    let (key, peers) = (direction.rawValue, direction.peers)
    guard object.group == "cilium.io", parts.count == 1, let spec = parts.first?.spec,
      spec["endpointSelector"] != nil, spec[key].items.isEmpty,
      spec["enableDefaultDeny"][key] == nil,
      let rules = spec[key + "Deny"], !rules.items.isEmpty
    else { return nil }
    let deniesAll = rules.items.contains { rule in
      rule.entries.isEmpty
        || rule["toPorts"] == nil
          && (rule[peers + "Entities"].items.contains { $0.text == "all" || $0.text == "cluster" }
            || rule[peers + "Endpoints"].items.contains { LabelSelector($0)?.isEmpty == true })
    }
    return deniesAll ? nil : rules
  }

  /// Whether it has such rules, or neither allows anything nor turns default-deny on.
  fileprivate func onlyDenies(_ direction: NetworkReach.Direction) -> Bool {
    loneDenyRules(direction) != nil
      || parts.allSatisfy {
        $0.spec[direction.rawValue].items.isEmpty
          && $0.spec["enableDefaultDeny"][direction.rawValue]?.bool == false
      }
  }

  /// A policy without a namespace may be for any. The API server ignores the namespace that kustomize
  /// gives to a policy for the whole cluster.
  fileprivate func mayApply(in namespace: String?) -> Bool {
    !["NetworkPolicy", "CiliumNetworkPolicy", Self.ofEKS].contains(object.kind)
      || object.namespace == nil
      || namespace == nil || object.namespace == namespace
  }

  private func verdict(on workload: Workload, in cluster: Cluster, _ isMeant: (Part) -> Bool)
    -> Bool?
  {
    guard mayApply(in: workload.namespace) else { return false }
    var isUnknown = false
    for part in parts where isMeant(part) {
      switch selects(workload, part.spec, in: cluster) {
      case true?: return true
      case nil: isUnknown = true
      case false?: break
      }
    }
    return isUnknown ? nil : false
  }

  private func selects(_ workload: Workload, _ spec: Node, in cluster: Cluster) -> Bool? {
    let labels = workload.podLabels
    let space = workload.namespace.flatMap { name in
      cluster.objects("Namespace", named: name).first(where: \.group.isEmpty)
    }
    if object.kind == Self.ofEKS { return LabelSelector(spec["podSelector"])?.matches(labels) }
    if object.group == "cilium.io" {
      guard let selector = LabelSelector(spec["endpointSelector"]) else { return false }
      return matchesEndpoint(selector, workload, space)
    }
    if object.group.hasSuffix("projectcalico.org") {
      let pods = CalicoSelector(spec["selector"]?.text ?? "").matches { key in
        key == "projectcalico.org/namespace" ? workload.namespace : labels[key]
      }
      if pods == false { return false }
      var isUnknown = workload.namespace == nil
      let spaces = CalicoSelector(spec["namespaceSelector"]?.text ?? "").matches { key in
        if ["projectcalico.org/name", "kubernetes.io/metadata.name"].contains(key) {
          return workload.namespace
        }
        isUnknown = isUnknown || space == nil
        return space?.labels[key]
      }
      let isEverywhere = spec["namespaceSelector"]?.text?.isEmpty ?? true
      return isEverywhere ? pods : isUnknown ? nil : spaces == true ? pods : spaces
    }
    let subject = spec["subject"]
    let spaces = subject["namespaces"] ?? subject["pods"]["namespaceSelector"]
    guard let selector = LabelSelector(spaces), let namespace = workload.namespace else {
      return nil
    }
    let isInside = cluster.traffic.namespaceMatches(selector, namespace)
    guard isInside == true, let pods = LabelSelector(subject["pods"]["podSelector"]) else {
      return isInside
    }
    return pods.matches(labels)
  }

  /// Cilium puts the source of a label before it, and knows the pods' namespace by labels of its own.
  private func matchesEndpoint(_ selector: LabelSelector, _ workload: Workload, _ space: Object?)
    -> Bool?
  {
    let (labels, namespace) = (workload.podLabels, workload.namespace)
    let prefix = "io.cilium.k8s.namespace.labels."
    var isUnknown = false
    let matches = selector.matches { key in
      var name = Substring(key)
      for source in ["k8s:", "any:"] where name.hasPrefix(source) { name = name.dropFirst(4) }
      if name == "io.kubernetes.pod.namespace" {
        isUnknown = isUnknown || namespace == nil
        return namespace
      }
      if name == "io.cilium.k8s.policy.serviceaccount" {
        return workload.template.serviceAccountName
      }
      guard name.hasPrefix(prefix) else { return labels[String(name)] }
      let own = String(name.dropFirst(prefix.count))
      if own == "kubernetes.io/metadata.name" { return namespace }
      isUnknown = isUnknown || space == nil
      return space?.labels[own]
    }
    return isUnknown ? nil : matches
  }
}

extension TrafficFacts {
  /// Whether a network plugin's own policy may select the workload's pods for the direction, so that
  /// it may allow or deny more than the NetworkPolicies of Kubernetes do.
  public func mayObeyPlugin(_ workload: Workload, _ direction: NetworkReach.Direction) -> Bool {
    pluginPolicies.contains { $0.selects(workload, direction, in: cluster) != false }
  }

  /// Whether a network plugin's own policy isolates the workload's pods for ingress.
  public func isIsolatedByPlugin(_ workload: Workload) -> Bool {
    pluginPolicies.contains { $0.isolates(workload, in: cluster) }
  }

  /// Whether such policies isolate the workload's pods, and admit only pods with certain labels.
  public func pluginAdmitsOnlyChosenPods(to workload: Workload) -> Bool {
    isIsolatedByPlugin(workload)
      && pluginPolicies.allSatisfy {
        $0.admitsOnlyChosenPods || $0.selects(workload, .ingress, in: cluster) == false
      }
  }

  /// Whether such a policy may allow DNS in a namespace, whichever pods it selects.
  public func pluginMayAllowDNS(in namespace: String?) -> Bool {
    pluginPolicies.contains { $0.mayApply(in: namespace) && $0.mayAllowDNS }
  }

  /// The rule of a Cilium policy that opens all pods of a namespace to the whole cluster.
  public func pluginRule(opening namespace: String) -> Node? {
    let own = pluginPolicies.filter {
      $0.object.namespace == namespace || $0.object.kind == "CiliumClusterwideNetworkPolicy"
    }
    return own.contains(where: \.deniesIngress) ? nil : own.compactMap(\.openRule).first
  }

  public var hasPluginPolicies: Bool { !pluginPolicies.isEmpty }

  /// The workloads for which no policy allows anything in the direction, or closes it on purpose.
  public func withoutAllowRules(_ direction: NetworkReach.Direction) -> [Workload] {
    let others = pluginPolicies.filter { !$0.onlyDenies(direction) }
    return cluster.workloads.filter { workload in
      !workload.template.hostNetwork && networkReach(of: workload).limits(direction).isEmpty
        && others.allSatisfy { $0.selects(workload, direction, in: cluster) == false }
    }
  }

  public var pluginPolicies: [PluginPolicy] { cluster.index.policies.others }
}
