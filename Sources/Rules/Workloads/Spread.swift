import Inventory
import Kubernetes
import Text
import YAML

extension Workloads {
  static let spread = Rule(
    "workloads/spread",
    title: "Replicas are spread across nodes or zones",
    problem: "Replicas may all run on one node",
    severity: .medium,
    why: """
      Without anti-affinity or topology spread constraints, the scheduler can place all replicas \
      on one node. If that node fails, the workload goes down.
      """,
    fix: """
      Add topologySpreadConstraints (maxSkew: 1) or a podAntiAffinity for kubernetes.io/hostname, \
      with a labelSelector that matches the pod's own labels. If all nodes have the label \
      topology.kubernetes.io/zone, add a rule for that label too. Use ScheduleAnyway or preferred \
      rules, so that pods still start when a node or zone is down.
      """,
    aliases: [
      "deployment-has-host-podantiaffinity", "statefulset-has-host-podantiaffinity",
      "no-anti-affinity", "topologySpreadConstraint", "K8S005", "WRK015",
      "schedule_replicas_across_nodes", "spread-pods-across-topology",
      "topology-spread-constraint",
      "anti_affinity_or_topology_spread_constraints_in_deployment",
      "anti_affinity_or_topology_spread_constraints_in_statefulset",
      "anti_affinity_or_topology_spread_constraints_*",
    ],
    needs: [.manifests, .controllers],
    traits: [.availability, .design],
    examples: """
      # passes
      -- Deployment --
      spec.replicas: 2
      spec.template.spec.topologySpreadConstraints:
      - topologyKey: kubernetes.io/hostname
        maxSkew: 1
        whenUnsatisfiable: ScheduleAnyway
        labelSelector: {matchLabels: {app: web}}
      # fails
      -- Deployment ↓web --
      spec.replicas: 2
      """,
    further: """
      # passes
      -- Deployment --
      spec.replicas: 2
      spec.template.spec.affinity.podAntiAffinity.preferredDuringSchedulingIgnoredDuringExecution:
      - weight: 100
        podAffinityTerm:
          topologyKey: kubernetes.io/hostname
          labelSelector:
            matchExpressions:
            - {key: app, operator: In, values: [web]}
      # passes: pods with the same hostPort cannot run on one node
      -- Deployment --
      spec.replicas: 2
      spec.template.spec.containers:
      - name: web
        ports: [{containerPort: 80, hostPort: 80}]
      # fails
      -- Deployment ↓web --
      spec.replicas: 2
      spec.template.spec.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution:
      - topologyKey: kubernetes.io/hostname
        labelSelector: {matchLabels: {app: shop}}
      # not applicable: workloads/even-spread reports the selector
      -- Deployment --
      spec.template.spec.topologySpreadConstraints:
      - topologyKey: kubernetes.io/hostname
        maxSkew: 1
        whenUnsatisfiable: ScheduleAnyway
        labelSelector: {matchLabels: {app: shop}}
      # not applicable
      -- Deployment --
      spec.replicas: 1
      # not applicable
      -- DaemonSet --
      # not assessed: a policy may add constraints
      -- Deployment --
      spec.replicas: 2
      -- policy.yaml --
      apiVersion: kyverno.io/v1
      kind: ClusterPolicy
      metadata: {name: spread}
      spec:
        rules:
        - name: spread
          match: {any: [{resources: {kinds: [Deployment]}}]}
          mutate: {patchStrategicMerge: {spec: {+(topologySpreadConstraints): []}}}
      # fails: no node has a zone
      -- Deployment --
      spec.replicas: 2
      spec.template.spec.topologySpreadConstraints:
      - topologyKey: ↓topology.kubernetes.io/zone
        maxSkew: 1
        whenUnsatisfiable: ScheduleAnyway
        labelSelector: {matchLabels: {app: web}}
      -- Node w-{1..2} --
      metadata.labels: {kubernetes.io/hostname: w-#}
      status.allocatable: {cpu: "4", memory: 16Gi}
      # fails: the manifest was rendered for another namespace
      -- Deployment --
      spec.replicas: 2
      spec.template.spec.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution:
      - topologyKey: kubernetes.io/hostname
        namespaces: ↓[default]
        labelSelector: {matchLabels: {app: web}}
      # fails: there is only one zone
      -- Deployment --
      spec.replicas: 2
      spec.template.spec.topologySpreadConstraints:
      - topologyKey: ↓topology.kubernetes.io/zone
        maxSkew: 1
        whenUnsatisfiable: ScheduleAnyway
        labelSelector: {matchLabels: {app: web}}
      -- Node w-{1..2} --
      metadata.labels: {kubernetes.io/hostname: w-#, topology.kubernetes.io/zone: a}
      status.allocatable: {cpu: "4", memory: 16Gi}
      # fails: two pods on one node and none on another are within the skew
      -- Deployment --
      spec.replicas: 2
      spec.template.spec.topologySpreadConstraints:
      - topologyKey: kubernetes.io/hostname
        maxSkew: ↓2
        whenUnsatisfiable: DoNotSchedule
        labelSelector: {matchLabels: {app: web}}
      # fails, complete: the cluster has one region
      -- Node w-{1..3} --
      -- Deployment --
      spec.replicas: 2
      spec.template.spec.topologySpreadConstraints:
      - topologyKey: ↓topology.kubernetes.io/region
        maxSkew: 1
        whenUnsatisfiable: ScheduleAnyway
        labelSelector: {matchLabels: {app: web}}
      # fails: the affinity overrules the constraint
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: blog}
      spec:
        replicas: 2
        selector: {matchLabels: {app: blog}}
        template:
          metadata: {labels: {app: blog}}
          spec:
            containers: [{name: blog, image: blog:1.0}]
            affinity:
              podAffinity:
                requiredDuringSchedulingIgnoredDuringExecution:
                - {labelSelector: {matchLabels: {app: blog}}, topologyKey: ↓kubernetes.io/hostname}
            topologySpreadConstraints:
            - {maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: ScheduleAnyway, labelSelector: {matchLabels: {app: blog}}}
      """,
    judging: \.workloads, where: concerns
  ) { workload, cluster in
    let pod = workload.template
    let own = pod.spreadSelectors
    let hasOneNode = cluster.nodes.count < 2 && cluster.limitOfOneNode != nil
    let apart: Verdict = hasOneNode ? .notAssessed(missing: .other("a second node")) : .passes
    if pod.takesHostPorts { return apart }
    if let tie = tieToOwnPods(of: workload, in: cluster) {
      return .fails(
        "has a required podAffinity that keeps its replicas on one node", at: tie.location,
        fix: fixForTiedPods)
    }
    let terms = pod.spreadTerms.filter {
      LabelSelector($0["labelSelector"])?.matches(pod.labels) == true
    }
    if let key = terms.first?["topologyKey"],
      terms.allSatisfy({ $0["topologyKey"]?.text == "topology.kubernetes.io/zone" }),
      showsAtMostOneZone(cluster)
    {
      if let unknown = cluster.unknownNodes { return unknown }
      if let zone = cluster.nodes.first?.zone {
        return .fails("is spread only across zones, but all nodes are in \(zone)", at: key.location)
      }
      // workloads/satisfiable-spread reports pods that cannot start.
      if terms.contains(where: { $0["whenUnsatisfiable"]?.text == "DoNotSchedule" }) {
        return .notApplicable
      }
      return .fails("is spread only across zones, but no node has a zone label", at: key.location)
    }
    if let key = terms.first?["topologyKey"],
      terms.allSatisfy({ $0["topologyKey"]?.text == "topology.kubernetes.io/region" })
    {
      if cluster.unknownNodes != nil { return .notAssessed(missing: .nodes) }
      if Set(cluster.nodes.map { $0.labels["topology.kubernetes.io/region"] }).count <= 1 {
        return .fails("is spread only across regions, but all nodes share one", at: key.location)
      }
    }
    if let list = terms.first?["namespaces"], terms.allSatisfy({ looksElsewhere($0, workload) }) {
      return .fails(
        "has a podAntiAffinity that only counts pods in other namespaces", at: list.location,
        fix: "Remove namespaces from the term, so that it counts pods in its own namespace.")
    }
    // With ScheduleAnyway, the scheduler prefers emptier nodes whatever the skew is.
    if let skew = terms.first?["maxSkew"], let pods = cluster.leastReplicas(of: workload),
      terms.allSatisfy({
        $0["whenUnsatisfiable"]?.text == "DoNotSchedule" && $0["maxSkew"]?.int ?? 0 >= pods
      })
    {
      return .fails(
        "has a maxSkew that allows all \(pods) replicas on one node", at: skew.location,
        fix:
          "Set maxSkew to 1. Use ScheduleAnyway if pods have to start while a node or zone is down."
      )
    }
    // No term can spread pods that name their node.
    if !terms.isEmpty { return pod.onlyNode != nil ? .notApplicable : apart }
    // workloads/even-spread covers constraints that select other pods.
    if !pod.spec["topologySpreadConstraints"].items.isEmpty { return .notApplicable }
    guard let first = own.first else {
      if cluster.mayMutate(["topologySpreadConstraints", "podAntiAffinity"], of: workload) {
        return .notAssessed(missing: .finalValues)
      }
      return .fails(
        "has neither podAntiAffinity nor topologySpreadConstraints",
        fix: sharesDisk(workload, cluster)
          ? fixForSharedDisks : pod.sharesOneNode ? fixForTiedPods : nil)
    }
    return .fails(
      "has a podAntiAffinity whose labelSelector does not match its own pods",
      related: first.map { [Related("labelSelector", at: $0.location)] } ?? []
    ).relying(
      on: own.compactMap(LabelSelector.init).flatMap { $0.values(comparedWith: pod.labels) })
  }

  /// The `topologyKey` of a required term that selects the pods themselves, as the workload does. One that
  /// asks for fewer labels may also select other pods, on other nodes.
  private static func tieToOwnPods(of workload: Workload, in cluster: Cluster) -> Node? {
    let own = LabelSelector(workload.spec["selector"])?.requiredLabels ?? []
    return workload.template.tiesToPods.first { term in
      guard term["namespaces"].given == nil, term["namespaceSelector"].given == nil, !own.isEmpty,
        let selector = LabelSelector(term["labelSelector"]),
        own.allSatisfy({ selector.requiredLabel($0.key) == $0.value })
      else { return false }
      return cluster.workloads(selectedBy: selector, of: workload.object).map(\.name) == [
        workload.name
      ]
    }?["topologyKey"]
  }

  private static let fixForTiedPods: Fix = """
    The pods are tied to a node or to other pods. If a volume is the reason, first copy its data \
    to a new claim that other nodes can mount. Then remove that constraint and add \
    topologySpreadConstraints for kubernetes.io/hostname.
    """

  private static let fixForSharedDisks: Fix = """
    The pods share a ReadWriteOnce volume, so they cannot start on different nodes. First copy the \
    data to a new ReadWriteMany claim, or to one claim per pod; a claim's access modes cannot be \
    changed. Then add topologySpreadConstraints for kubernetes.io/hostname.
    """

  private static func sharesDisk(_ workload: Workload, _ cluster: Cluster) -> Bool {
    workload.template.volumes.contains { volume in
      guard let name = volume["persistentVolumeClaim"]["claimName"]?.text,
        let claim = cluster.referenced("PersistentVolumeClaim", name, from: workload.object)
      else { return false }
      return claim.spec["accessModes"].items.map(\.text) == ["ReadWriteOnce"]
        && !cluster.isOnFileShare(claim)
    }
  }

  /// Charts write the namespace into the term, and kustomize does not change it with that of the pods.
  private static func looksElsewhere(_ term: Node, _ workload: Workload) -> Bool {
    let names = term["namespaces"].items.compactMap(\.text)
    guard let own = workload.namespace, term["namespaceSelector"].given == nil else { return false }
    return !names.isEmpty && !names.contains(own)
      && !(names + [own]).contains(where: hasPlaceholder)
  }

  /// A few of the nodes say nothing about the others, and an autoscaler may add zones.
  private static func showsAtMostOneZone(_ cluster: Cluster) -> Bool {
    if cluster.placement.showsAutoscaler { return false }
    let hasNodes = cluster.isWhole && !cluster.nodes.isEmpty
    guard hasNodes || cluster.unknownNodes == nil else { return false }
    return Set(cluster.nodes.map(\.zone)).count <= 1
  }

  private static func concerns(_ workload: Workload, in cluster: Cluster) -> Bool {
    cluster.keepsSeveral(workload)
  }
}

extension PodTemplate {
  /// The label selectors of all anti-affinity terms and spread constraints; nil where one has none.
  var spreadSelectors: [Node?] { spreadTerms.map { $0["labelSelector"] } }

  /// All anti-affinity terms and spread constraints.
  var spreadTerms: [Node] {
    let anti = spec["affinity"]["podAntiAffinity"]
    let required = anti["requiredDuringSchedulingIgnoredDuringExecution"].items
    let preferred = anti["preferredDuringSchedulingIgnoredDuringExecution"].items
      .compactMap { $0["podAffinityTerm"] }
    return required + preferred + spec["topologySpreadConstraints"].items
  }

  /// Whether two of the pods can never run on one node, because both use the same host port.
  var takesHostPorts: Bool {
    containers.contains { container in
      container.runsAlong
        && container.ports.contains { ($0["hostPort"]?.int ?? 0) > 0 || hostNetwork }
    }
  }
}
