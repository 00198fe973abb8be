import Inventory
import Kubernetes
import Text
import YAML

extension Network {
  static let dnsAllowed = Rule(
    "network/dns-allowed",
    title: "Pods with an egress policy can reach DNS",
    problem: "NetworkPolicy blocks DNS",
    severity: .high, urgency: .broken,
    why: """
      A policy that limits egress also blocks DNS, so the pods cannot resolve the names of the \
      services that they are allowed to reach.
      """,
    fix: """
      In the policy that limits egress, allow port 53 (UDP and TCP) to kube-system. Do not add a \
      policy that selects more pods: it would block all their other egress. On \
      OpenShift, allow port 5353 to openshift-dns. With NodeLocal DNSCache, also add an ipBlock \
      for the nameserver address in the pods' /etc/resolv.conf.
      """,
    aliases: ["add-networkpolicy-dns"],
    examples: """
      # passes
      -- Deployment --
      -- NetworkPolicy egress --
      spec.podSelector.matchLabels: {app: web}
      spec.egress: [{to: [{podSelector: {matchLabels: {app: db}}}]}]
      -- NetworkPolicy dns --
      spec: {podSelector: {}, egress: [{ports: [{port: 53, protocol: UDP}]}]}
      # fails
      -- Deployment --
      -- NetworkPolicy ↓egress --
      spec.podSelector.matchLabels: {app: web}
      spec.egress: [{to: [{podSelector: {matchLabels: {app: db}}}]}]
      # fails, mitigated: a podSelector alone is for the namespace of the policy
      -- NetworkPolicy dns --
      spec.egress:
      - ports: [{port: 53, protocol: UDP}]
        to: ↓[{podSelector: {matchLabels: {k8s-app: kube-dns}}}]
      # fails, mitigated: an administrator may have added the label name to kube-system
      -- NetworkPolicy dns --
      spec.egress:
      - ports: [{port: 53, protocol: UDP}]
        to: [{namespaceSelector: {matchLabels: {name: ↓kube-system}}}]
      """,
    further: """
      # not assessed
      -- NetworkPolicy egress --
      metadata.namespace: external-secrets
      spec: {podSelector: {}, egress: [{ports: [{port: 443}]}]}
      -- input.yaml --
      {apiVersion: operator.openshift.io/v1alpha1, kind: ExternalSecretsConfig, metadata: {name: cluster}}
      # passes: each pod of a Job has the name of that Job as a label
      -- CronJob --
      spec.jobTemplate.spec.template.metadata.labels: {app: web}
      -- NetworkPolicy egress --
      spec.podSelector.matchLabels: {app: web}
      spec.egress: [{to: [{podSelector: {matchLabels: {app: db}}}]}]
      -- NetworkPolicy dns --
      spec.podSelector.matchExpressions: [{key: job-name, operator: Exists}]
      spec.egress: [{ports: [{port: 53, protocol: UDP}]}]
      # passes
      -- NetworkPolicy egress --
      spec: {podSelector: {}, policyTypes: [Egress], egress: [{}]}
      # fails: the plugin's policy is for other pods
      -- Deployment --
      -- NetworkPolicy ↓egress --
      spec.podSelector.matchLabels: {app: web}
      spec.egress: [{to: [{podSelector: {matchLabels: {app: db}}}]}]
      -- input.yaml --
      apiVersion: cilium.io/v2
      kind: CiliumNetworkPolicy
      metadata: {name: db, namespace: shop}
      spec: {endpointSelector: {matchLabels: {"k8s:app": db}}, egress: [{toEntities: [cluster]}]}
      # not assessed
      -- Deployment --
      -- NetworkPolicy egress --
      spec.podSelector.matchLabels: {app: web}
      spec.egress: [{to: [{podSelector: {matchLabels: {app: db}}}]}]
      -- input.yaml --
      apiVersion: cilium.io/v2
      kind: CiliumNetworkPolicy
      metadata: {name: dns, namespace: shop}
      spec: {endpointSelector: {}, egress: [{toEntities: [cluster]}]}
      # fails, complete: the label of the DNS pods is kube-dns
      -- Service kube-system/kube-dns --
      spec.selector.k8s-app: kube-dns
      spec.ports: [{port: 53, protocol: UDP}]
      -- Deployment kube-system/coredns --
      spec.template.metadata.labels: {k8s-app: kube-dns}
      -- Deployment --
      -- NetworkPolicy dns --
      spec.egress:
      - ports: [{port: 53, protocol: UDP}]
        to: ↓[{namespaceSelector: {}, podSelector: {matchLabels: {k8s-app: coredns}}}]
      # passes, complete
      -- Service kube-system/kube-dns --
      spec.selector.k8s-app: kube-dns
      spec.ports: [{port: 53, protocol: UDP}]
      -- Deployment kube-system/coredns --
      spec.template.metadata.labels: {k8s-app: kube-dns}
      -- Deployment --
      -- NetworkPolicy dns --
      spec.egress:
      - ports: [{port: 53, protocol: UDP}]
        to: [{namespaceSelector: {}, podSelector: {matchLabels: {k8s-app: kube-dns}}}]
      # not applicable: no egress is allowed
      -- Deployment --
      -- NetworkPolicy none --
      spec: {podSelector: {}, policyTypes: [Ingress, Egress]}
      # not applicable: only the API server
      -- NetworkPolicy controller --
      spec.egress: [{ports: [{port: 6443, protocol: TCP}]}]
      # not applicable: an IP address needs no DNS
      -- NetworkPolicy external --
      spec.egress: [{to: [{ipBlock: {cidr: 10.1.2.3/32}}]}]
      # fails
      -- NetworkPolicy --
      spec.egress: [{ports: [↓{port: 53}]}]
      # passes, complete: the second rule is for the cluster DNS
      -- Service kube-system/kube-dns --
      spec.selector.k8s-app: kube-dns
      spec.ports: [{port: 53, protocol: UDP}]
      -- Deployment kube-system/coredns --
      spec.template.metadata.labels: {k8s-app: kube-dns}
      -- NetworkPolicy dns --
      spec.egress:
      - {ports: [{port: 53, protocol: UDP}], to: [{podSelector: {}}]}
      - {ports: [{port: 53, protocol: UDP}], to: [{namespaceSelector: {}}]}
      # fails, complete
      apiVersion: cilium.io/v2
      kind: CiliumNetworkPolicy
      metadata: {name: ↓web, namespace: shop}
      spec: {endpointSelector: {}, egress: [{toFQDNs: [{matchName: pay.example.com}]}]}
      # passes
      apiVersion: cilium.io/v2
      kind: CiliumNetworkPolicy
      metadata: {name: web, namespace: shop}
      spec:
        endpointSelector: {}
        egress:
        - toFQDNs: [{matchName: pay.example.com}]
        - toEndpoints: [{matchLabels: {io.kubernetes.pod.namespace: kube-system}}]
          toPorts: [{ports: [{port: "53"}], rules: {dns: [{matchPattern: "*"}]}}]
      # fails, complete: the cluster DNS listens on port 53
      -- Service kube-system/kube-dns --
      spec.ports: [{port: 53, protocol: UDP}]
      -- NetworkPolicy dns --
      spec.egress: [{ports: ↓[{port: 5353, protocol: UDP}]}]
      # not assessed: the pods may ask the cache on their node, which no selector matches
      -- DaemonSet kube-system/node-local-dns --
      spec.template.spec:
        hostNetwork: true
        containers: [{name: web, image: "registry.k8s.io/dns/k8s-dns-node-cache:1.25.0"}]
      -- NetworkPolicy dns --
      spec.egress: [{ports: [{port: 53, protocol: UDP}], to: [{namespaceSelector: {}}]}]
      # not assessed: only a public server is allowed
      -- Deployment --
      -- NetworkPolicy egress --
      spec.podSelector.matchLabels: {app: web}
      spec.egress: [{to: [{ipBlock: {cidr: 8.8.8.8/32}}], ports: [{port: 53, protocol: UDP}]}]
      """,
    judging: \.egressPolicies
  ) { egress, cluster in
    let policy = egress.object
    if policy.group == "cilium.io" { return dns(underCilium: egress, in: cluster) }
    let rules = policy.spec["egress"].items
    let resolver = egress.resolver
    func answers(_ policy: Object) -> [Bool?] {
      policy.spec["egress"].items.filter(allowsDNS).map {
        resolver.isReached(by: $0, of: policy, in: cluster)
      }
    }
    let own = answers(policy)
    if own.contains(true) { return unsetLabel(in: egress, cluster) ?? .passes }
    let meant = rules.first(where: namesPortOfDNS)
    let overTCP = rules.filter { !$0["to"].items.contains { $0["ipBlock"].given != nil } }.flatMap {
      $0["ports"].items
    }.first { $0["port"]?.int == 53 }
    // Pods that may connect to nothing, or only to IP addresses, need no DNS.
    guard rules.contains(where: needsNames) || overTCP != nil || meant != nil else {
      return .notApplicable
    }
    let others = egress.openings.filter {
      cluster.sharesNamespace($0, policy) && covers($0, policy, in: cluster)
    }
    if others.contains(where: { answers($0).contains(true) }) { return .passes }
    let openings = egress.openings.filter {
      cluster.sharesNamespace($0, policy) && answers($0).contains(true)
    }
    if areAllOpened(podsOf: policy, by: openings, in: cluster) { return .passes }
    if mayObeyPlugin(policy, in: cluster) { return otherPolicies }
    if let verdict = generatedPolicy(beside: policy, in: cluster) { return verdict }
    if own.contains(nil) || others.contains(where: { answers($0).contains(nil) }) {
      return .notAssessed(missing: .other("a DNS query from the pods"))
    }
    if let meant {
      let pods =
        LabelSelector(podsOf: policy).map {
          cluster.workloads(selectedBy: $0, of: policy)
        } ?? []
      if !pods.isEmpty,
        pods.allSatisfy({ ["None", "Default"].contains($0.template.spec["dnsPolicy"]?.text) })
      {
        return .notApplicable
      }
      return resolver.failure(of: meant)
        .mitigated(by: egress.excuse ?? doubtAboutPolicies(in: cluster))
    }
    // The policy that was written for DNS has the finding.
    if others.contains(where: { $0.spec["egress"].items.contains(where: namesPortOfDNS) }) {
      return .notApplicable
    }
    if let overTCP {
      let options = cluster.workloads(besides: policy).flatMap {
        $0.template.spec["dnsConfig"]["options"].items
      }
      if options.contains(where: { $0["name"]?.text == "use-vc" }) { return .notApplicable }
      return .fails(
        "allows port 53 only over TCP, but DNS uses UDP", at: overTCP.location,
        fix: "Add {port: 53, protocol: UDP}."
      ).mitigated(by: egress.excuse)
    }
    return .fails("limits egress, but no policy allows DNS (port 53)").missing(
      "NetworkPolicy", in: egress.apiObject?.namespace
    )
    .mitigated(by: egress.excuse)
    .mitigated(by: own.isEmpty && others.isEmpty ? nil : doubtAboutPolicies(in: cluster))
    .mitigated(
      by: rules.contains(where: ClusterResolver.opensPrivateNetwork)
        ? "an allowed address range may include the DNS pods" : nil
    )
    .mitigated(
      by: rules.allSatisfy(isForAPIServer)
        ? "the allowed ports are those of the API server, which pods reach without DNS" : nil
    )
    .mitigated(by: unrenderedPolicy(beside: policy, in: cluster))
    .mitigated(
      by: selectsNothing(policy, in: cluster) ? "no workload in the input matches it" : nil)
  }

  private static func selectsNothing(_ policy: Object, in cluster: Cluster) -> Bool {
    guard let selector = LabelSelector(podsOf: policy), !selector.isEmpty else { return false }
    return cluster.workloads(selectedBy: selector, of: policy).isEmpty
      && cluster.isClosed(around: policy)
      && !cluster.mayLackPods(labelled: selector.requiredLabels)
  }

  /// Whether a network plugin's own policy may select pods that this one selects.
  private static func mayObeyPlugin(_ policy: Object, in cluster: Cluster) -> Bool {
    let workloads = LabelSelector(podsOf: policy).map {
      cluster.workloads(selectedBy: $0, of: policy)
    }
    guard let workloads, !workloads.isEmpty else {
      return cluster.traffic.pluginMayAllowDNS(in: policy.namespace)
    }
    return workloads.contains { cluster.traffic.mayObeyPlugin($0, .egress) }
  }

  /// Whether a rule has just the two ports on which API servers listen.
  private static func isForAPIServer(_ rule: Node) -> Bool {
    rule["ports"].items.map { $0["port"]?.int ?? 0 }.sorted() == [443, 6443]
  }

  private static func namesPortOfDNS(_ rule: Node) -> Bool {
    !rule["ports"].items.isEmpty && allowsDNS(rule)
  }

  static func limitsEgress(_ policy: Object) -> Bool {
    NetworkReach.limits(policy, .egress)
  }

  static func allowsDNS(_ rule: Node) -> Bool {
    let ports = rule["ports"].items
    let peers = rule["to"].items
    if ports.isEmpty {
      // All ports are allowed, so DNS is too if the peers may include the DNS pods.
      return peers.isEmpty
        || peers.contains { $0["namespaceSelector"].given != nil || mayHaveDNS($0["ipBlock"]) }
    }
    return ClusterResolver.hasPort(53, rule) || ClusterResolver.hasPort(5353, rule)
  }

  /// Whether the range is so wide that it has the pods of the cluster in it, such as `10.0.0.0/8`,
  /// or is the address of NodeLocal DNSCache in the manuals of Kubernetes and Kubespray.
  private static func mayHaveDNS(_ block: Node?) -> Bool {
    if ["169.254.20.10/32", "169.254.25.10/32"].contains(block["cidr"]?.text) { return true }
    let length = block["cidr"]?.text?.pieces("/").last.flatMap { Int($0) }
    return length.map { $0 <= 12 } ?? false
  }

  /// Whether a rule allows connections to pods, which clients find by name.
  private static func needsNames(_ rule: Node) -> Bool {
    let peers = rule["to"].items
    // Pods get the address of the API server in a variable.
    let ports = rule["ports"].items
    if !ports.isEmpty, ports.allSatisfy({ $0["port"]?.int == 6443 }) { return false }
    return peers.isEmpty || peers.contains { $0["podSelector"].given != nil }
  }

  /// Whether `other` selects every pod that `policy` does.
  private static func covers(_ other: Object, _ policy: Object, in cluster: Cluster) -> Bool {
    guard let wide = LabelSelector(podsOf: other) else { return false }
    if wide.isEmpty { return true }
    guard let narrow = LabelSelector(podsOf: policy), !narrow.isEmpty else {
      return false
    }
    let workloads = cluster.workloads(selectedBy: narrow, of: policy)
    if !workloads.isEmpty {
      return workloads.allSatisfy {
        $0.hasPods(where: wide.matches) && !$0.hasPods { narrow.matches($0) && !wide.matches($0) }
      }
    }
    return wide.matches(Labels(narrow.node["matchLabels"]))
  }
}
