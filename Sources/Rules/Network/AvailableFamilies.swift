import Inventory
import Kubernetes
import Text
import YAML

extension Network {
  static let availableFamilies = Rule(
    "network/available-families",
    title: "Services use IP families that the cluster has",
    problem: "IP family is not available",
    severity: .high, urgency: .broken,
    why: """
      The API server rejects a Service that requires an IP family for which the cluster has no \
      Service range.
      """,
    fix: """
      Remove the missing family from ipFamilies. If ipFamilyPolicy is RequireDualStack, change it to \
      PreferDualStack. If the Service needs both families, first make the cluster dual-stack.
      """,
    examples: """
      # fails
      cp-1$ kube-apiserver --service-cluster-ip-range=10.96.0.0/12
      -- Service --
      spec.ipFamilyPolicy: ↓RequireDualStack
      spec.ports: [{port: 80}]
      # passes
      cp-1$ kube-apiserver --service-cluster-ip-range=10.96.0.0/12,fd00::/108
      -- Service --
      spec.ipFamilyPolicy: RequireDualStack
      spec.ports: [{port: 80}]
      """,
    further: """
      # fails
      cp-1$ kube-apiserver --service-cluster-ip-range=10.96.0.0/12
      -- Service --
      spec.ipFamilies: ↓[IPv6]
      spec.ports: [{port: 80}]
      # fails: every listed family has to exist
      cp-1$ kube-apiserver --service-cluster-ip-range=10.96.0.0/12
      -- Service --
      spec.ipFamilyPolicy: PreferDualStack
      spec.ipFamilies: ↓[IPv4, IPv6]
      # not applicable: headless and without a selector
      cp-1$ kube-apiserver --service-cluster-ip-range=10.96.0.0/12
      -- input.yaml --
      apiVersion: v1
      kind: Service
      metadata: {name: kubelet, namespace: kube-system}
      spec: {clusterIP: None, ipFamilyPolicy: RequireDualStack}
      # not applicable
      cp-1$ kube-apiserver --service-cluster-ip-range=10.96.0.0/12
      -- Service --
      spec.ipFamilyPolicy: PreferDualStack
      spec.ports: [{port: 80}]
      # not assessed
      -- Service --
      spec.ipFamilyPolicy: RequireDualStack
      spec.ports: [{port: 80}]
      # not applicable
      cp-1$ kube-apiserver --service-cluster-ip-range=10.96.0.0/12
      -- Service --
      spec.ports: [{port: 80}]
      """,
    judging: \.servicesWithFamilies
  ) { subject, _ in
    let spec = subject.service.object.spec
    // The API server gives such a Service both families in every cluster.
    if subject.service.isHeadless, subject.service.selector.isEmpty { return .notApplicable }
    guard let ranges = subject.ranges else {
      return .notAssessed(missing: .apiServer)
    }
    let hasBoth = ranges.contains { $0.isIPv4 } && ranges.contains { !$0.isIPv4 }
    if let policy = spec["ipFamilyPolicy"], policy.text == "RequireDualStack", !hasBoth {
      return .fails("requires two IP families, but the cluster has only one", at: policy.location)
    }
    let missing = spec["ipFamilies"].items.compactMap(\.text).first { family in
      !ranges.contains { $0.isIPv4 == (family == "IPv4") }
    }
    guard let missing else { return .passes }
    return .fails(
      "requires \(missing), but the cluster has no \(missing) Service range",
      at: spec["ipFamilies"]?.location)
  }
}

/// A Service that specifies its IP families, with the cluster's Service ranges.
struct ServiceWithFamilies: Subject {
  let service: Service
  let ranges: [CIDR]?

  var title: String { service.title }
  var location: Location { service.location }
  var apiObject: Object? { service.object }
}

extension Cluster {
  fileprivate var servicesWithFamilies: [ServiceWithFamilies] {
    let networks = traffic.addressRanges.filter { $0.role == .services }.map(\.network)
    return services.filter {
      $0.object.spec["ipFamilyPolicy"]?.text == "RequireDualStack"
        || !$0.object.spec["ipFamilies"].items.isEmpty
    }.map { ServiceWithFamilies(service: $0, ranges: networks.isEmpty ? nil : networks) }
  }
}
