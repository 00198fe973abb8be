import Inventory
import Kubernetes
import Text
import YAML

extension Network {
  static let calledServices = Rule(
    "network/called-services",
    title: "Services that clients call exist",
    problem: "Workload calls a Service that is missing",
    severity: .high, urgency: .broken,
    why: """
      A name without a namespace resolves only to Services in the client's namespace. If the name \
      does not resolve, every connection fails.
      """,
    fix: """
      Correct the name, and add the namespace if it differs: NAME.NAMESPACE.svc. If the \
      application no longer reads the setting, remove it.
      """,
    needs: [.manifests],
    examples: """
      -- Service bank/orders --
      # passes
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        env: [{name: ORDERS_URL, value: "http://orders.bank"}]
      # fails, complete
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        env: [{name: ORDERS_URL, value: ↓"http://orders"}]
      # fails, mitigated: the Service beside the client is in another namespace
      -- flux/root.yaml --
      apiVersion: kustomize.toolkit.fluxcd.io/v1
      kind: Kustomization
      metadata: {name: flux-system, namespace: flux-system}
      spec: {path: ./flux}
      -- flux/shop.yaml --
      apiVersion: v1
      kind: Service
      metadata: {name: db, namespace: shop}
      spec: {selector: {app: db}, ports: [{port: 3306}]}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: web, namespace: shop}
      spec: {containers: [{name: web, env: [{name: DB_HOST, value: ↓db.blog.svc.cluster.local}]}]}
      """,
    further: """
      # fails, complete
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        env: [{name: ORDERS_URL, value: ↓"http://order.bank.svc.cluster.local"}]
      # not assessed
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        env: [{name: ORDERS_URL, value: "http://orders"}]
      # fails, complete
      -- Service orders --
      spec.ports: [{port: 80}]
      -- Deployment --
      spec.template.spec.containers:
      - {name: web, env: [{name: ORDERS_URL, value: ↓"http://order"}]}
      """,
    judging: \.traffic.calls
  ) { call, cluster in
    if !call.services.isEmpty { return .passes }
    let wanted = call.reference
    if cluster.mayMakeTarget(of: wanted)
      || call.client.template.spec["dnsConfig"]["searches"].given != nil
    {
      return .notApplicable
    }
    guard cluster.isWhole else {
      let same = cluster.objects("Service", named: wanted.name)
      if cluster.isOneCluster, call.host.holds(".svc"), !call.isShared, same.count == 1,
        same[0].sourceFolder == call.client.object.sourceFolder,
        cluster.targets(of: wanted).isEmpty,
        Service(same[0])?.selects(call.client.template.labels) == false
      {
        return .fails(
          "connects to \(call.host), but the Service next to it is in \(same[0].namespace ?? "")",
          related: [Related("the Service", at: same[0].location)]
        ).mitigated(by: "the other namespace may have one with this name")
      }
      guard cluster.targets(of: wanted).isEmpty, let meant = cluster.lookalike(for: wanted),
        Service(meant.object).map({
          !$0.selects(call.client.template.labels)
            && $0.ports.contains { $0["port"]?.int == call.port }
        }) == true
      else { return .notAssessed(missing: .wholeCluster) }
      return .fails(
        "connects to \(call.host), which is not in the input; did you mean \(meant.object.title)?",
        related: [Related("nothing refers to this Service", at: meant.object.location)],
        fix: meant.object.file.origins != nil && meant.name.contains(wanted.name)
          ? fixForOverlay : nil
      ).missing(wanted.name)
    }
    let elsewhere = cluster.objects("Service", named: wanted.name).first
    // A short name can also be found through the search domains of the node.
    if !call.host.holds("."), elsewhere == nil, cluster.targets(of: wanted).isEmpty, !call.isShared,
      wanted.name.utf8.count > 4,
      let meant = nearest(
        to: wanted.name,
        among: cluster.placement.objects("Service", beside: call.client.object).prefix(100).map(
          \.name)),
      !(meant + wanted.name).contains(where: \.isNumber)
    {
      return .fails(
        "connects to \(call.host), which does not exist; did you mean Service \(meant)?"
      ).missing(wanted.name)
    }
    guard call.host.holds(".") || elsewhere != nil, cluster.targets(of: wanted).isEmpty else {
      return .notApplicable
    }
    let hint = elsewhere?.namespace.map { "; there is one in \($0)" } ?? ""
    return .fails(
      "connects to Service \(wanted.name), which does not exist in \(wanted.namespace ?? "its namespace")\(hint)"
    ).missing(wanted.name)
  }

  private static let fixForOverlay: Fix = """
    Correct the name. If namePrefix or nameSuffix renames the Service, kustomize does not update \
    this address. In that case, set it in that overlay with a patch or replacements, because other \
    overlays may need the name in the base.
    """
}
