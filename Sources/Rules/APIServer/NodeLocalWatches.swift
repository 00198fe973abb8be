import Inventory
import Kubernetes
import Text
import YAML

extension APIServer {
  static let nodeLocalWatches = Rule(
    "apiserver/node-local-watches",
    title: "DaemonSets watch only the objects of their own node",
    problem: "Each node watches the objects of all nodes",
    severity: .medium, urgency: .fragile,
    why: """
      If every pod of a DaemonSet lists all pods in the cluster, API server load grows with the \
      square of the node count. When a rollout restarts the pods together, their list requests can \
      take down the control plane, and DNS with it.
      """,
    fix: """
      Pass spec.nodeName to each pod in an environment variable, and have it list pods with this \
      field selector. Events, Endpoints and EndpointSlices have no such selector: watch them from \
      a Deployment. Until then, limit the service account with a FlowSchema.
      """,
    needs: [.manifests],
    examples: """
      -- Node w-{1..20} --
      -- ClusterRole --
      rules: [{apiGroups: [""], resources: [pods], verbs: [list, watch]}]
      -- ClusterRoleBinding --
      # fails
      -- DaemonSet ↓agent --
      spec.template.spec.serviceAccountName: watcher
      # passes: it knows its node, and can select by it
      -- DaemonSet agent --
      spec.template.spec.serviceAccountName: watcher
      spec.template.spec.containers:
      - name: agent
        env: [{name: NODE_NAME, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}]
      """,
    further: """
      # passes: priority and fairness limits it
      -- DaemonSet agent --
      spec.template.spec.serviceAccountName: watcher
      -- input.yaml --
      apiVersion: flowcontrol.apiserver.k8s.io/v1
      kind: FlowSchema
      metadata: {name: agents}
      spec:
        priorityLevelConfiguration: {name: agents}
        rules:
        - subjects: [{kind: ServiceAccount, serviceAccount: {name: watcher, namespace: shop}}]
      # passes
      -- DaemonSet agent --
      # not assessed
      -- no ClusterRole --
      -- no ClusterRoleBinding --
      -- DaemonSet agent --
      spec.template.spec.serviceAccountName: watcher
      # not applicable: a small cluster
      -- no Node w-{1..20} --
      -- Node --
      -- DaemonSet agent --
      spec.template.spec.serviceAccountName: watcher
      """,
    judging: \.workloads, where: concerns
  ) { workload, cluster in
    if cluster.nodes.count < 20 { return .notApplicable }
    let knowsNode = workload.template.containers.contains { container in
      container.environment.contains {
        $0["valueFrom"]["fieldRef"]["fieldPath"]?.text == "spec.nodeName"
      }
    }
    if knowsNode { return .passes }
    if cluster.bindings.isEmpty { return .notAssessed(missing: .roles) }
    for binding in cluster.access.bindings(ofAccountOf: workload) where binding.isClusterWide {
      guard let (what, place) = load(of: binding, cluster) else { continue }
      if cluster.limitsRequests(of: workload) { return .passes }
      return .fails(
        "may \(what) in the cluster from each of its \(cluster.nodes.count) nodes",
        related: [Related("what allows it", at: place)])
    }
    return .passes
  }

  /// What a binding lets every node ask for, of objects whose number grows with the nodes.
  private static func load(of binding: Binding, _ cluster: Cluster) -> (String, Location)? {
    guard let role = cluster.access.role(of: binding) else {
      let known = ["cluster-admin", "admin", "edit", "view"].contains(binding.roleName)
      return known ? ("list and watch all pods", binding.object.location) : nil
    }
    for rule in role.rules {
      let verbs = rule.granted(["list", "watch"])
      if verbs.isEmpty || rule.isNarrowed { continue }
      let found =
        ["pods", "endpoints", "events"].first { rule.covers($0) }
        ?? (rule.covers("endpointslices", in: "discovery.k8s.io") ? "endpointslices" : nil)
      if let found { return ("\(verbs.joined(separator: " and ")) all \(found)", rule.location) }
    }
    return nil
  }

  /// Well-known agents of the network, of storage and the like ask for what they need.
  private static func concerns(_ workload: Workload, in _: Cluster) -> Bool {
    workload.isDaemon && NodeAgent.of(workload) == nil
  }
}

extension Cluster {
  /// Whether a FlowSchema is for the workload's service account.
  fileprivate func limitsRequests(of workload: Workload) -> Bool {
    objects("FlowSchema").contains { schema in
      schema.spec["rules"].items.flatMap { $0["subjects"].items }.contains { subject in
        let account = subject["serviceAccount"]
        return account["namespace"]?.text == workload.namespace
          && [workload.template.serviceAccountName, "*"].contains(account["name"]?.text)
      }
    }
  }
}
