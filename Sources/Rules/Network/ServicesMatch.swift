import Inventory
import Kubernetes
import Text
import YAML

extension Network {
  static let servicesMatch = Rule(
    "network/services-match",
    title: "Services select existing pods",
    problem: "Service selects no pods",
    severity: .high, urgency: .broken,
    why: """
      A Service whose selector matches no pods has no endpoints, so every connection to it is \
      refused. A common cause is renaming a label in only one place.
      """,
    fix: "Set the selector to the pod labels, or delete the Service.",
    aliases: [
      "service-targets-pod", "dangling-service", "POP-1100", "POP-1105", "C-0293", "NET001",
    ],
    needs: [.manifests],
    examples: """
      -- Deployment --
      # passes
      -- Deployment --
      spec.template.metadata.labels: {app: web}
      -- Service --
      spec.selector: {app: web}
      spec.ports: [{port: 80}]
      # fails
      -- Service --
      spec.selector: ↓{app: wbe}
      spec.ports: [{port: 80}]
      -- Ingress --
      spec.defaultBackend.service: {name: web, port: {number: 80}}
      # fails, mitigated: nothing in the input uses the Service, or its pods may be in other files
      -- Service --
      spec.selector: ↓{app: wbe}
      spec.ports: [{port: 80}]
      # fails, mitigated
      -- Service --
      spec.selector: ↓{app: wbe}
      spec.ports: [{port: 80}]
      -- input.yaml --
      {apiVersion: kafka.strimzi.io/v1, kind: Kafka, metadata: {name: kafka}}
      # fails, mitigated
      -- Service --
      spec.ports: [{port: 80}]
      -- Service web2 --
      spec.selector: ↓{app: web2}
      spec.ports: [{port: 80}]
      -- Ingress --
      spec.defaultBackend.service: {name: web2, port: {number: 80}}
      """,
    further: """
      # passes
      -- Service web-0 --
      spec.selector: {app: web, statefulset.kubernetes.io/pod-name: web-0}
      spec.ports: [{port: 80}]
      # not applicable
      -- Service db --
      spec.type: ExternalName
      spec.externalName: db.example
      # not applicable: no selector
      -- input.yaml --
      apiVersion: v1
      kind: Service
      metadata: {name: manual, namespace: shop}
      spec: {ports: [{port: 80}]}
      # not assessed: an operator may label its pods
      -- Service hook --
      spec.selector: {example.org/hook: a}
      spec.ports: [{port: 443}]
      -- CustomResourceDefinition --
      spec: {group: example.org, scope: Cluster, names: {kind: Thing, plural: things}}
      -- ClusterRole operator --
      rules: [{apiGroups: [""], resources: [pods], verbs: [get, patch]}]
      # not assessed: the EtcdCluster in the other folder has this name
      -- Service etcd --
      spec.selector.etcd_cluster: kube-etcd
      spec.ports: [{port: 2379}]
      -- b/etcd.yaml --
      {apiVersion: etcd.database.coreos.com/v1beta2, kind: EtcdCluster, metadata: {name: kube-etcd}}
      # not assessed: the pods may be in another folder
      -- b/service.yaml --
      apiVersion: v1
      kind: Service
      metadata: {name: other, namespace: shop}
      spec: {selector: {app: other}, ports: [{port: 80}]}
      # passes: one member of a StatefulSet
      -- StatefulSet db --
      -- Service db-0 --
      spec.selector: {statefulset.kubernetes.io/pod-name: db-0}
      spec.ports: [{port: 5432}]
      # not assessed: an operator may create the pods
      -- Service kafka --
      spec.selector: {strimzi.io/name: kafka}
      spec.ports: [{port: 9092}]
      -- input.yaml --
      {apiVersion: kafka.strimzi.io/v1, kind: Kafka, metadata: {name: kafka}}
      # fails: a typo, although another Service reaches the pods
      -- Deployment --
      spec.template.metadata.labels: {app: storefront}
      -- Service --
      spec.selector: {app: storefront}
      -- Service public --
      spec.selector: ↓{app: storefrnt}
      spec.type: LoadBalancer
      spec.ports: [{port: 80}]
      # fails: only the Service has the new label
      -- Service --
      spec.selector: ↓{app: storefront}
      spec.type: LoadBalancer
      spec.ports: [{port: 80}]
      -- input.yaml --
      {apiVersion: kafka.strimzi.io/v1, kind: Kafka, metadata: {name: kafka}}
      # not assessed: Flagger creates the pods
      -- Service --
      spec.selector: {app: storefront}
      spec.ports: [{port: 80}]
      -- input.yaml --
      {apiVersion: flagger.app/v1beta1, kind: Canary, metadata: {name: web, namespace: shop}}
      # fails: the Service is in another namespace than its pods
      -- Service --
      metadata.namespace: ↓default
      -- Deployment --
      # passes: Vault adds this label to its own pods
      -- Service --
      spec.selector: {app: web, vault-active: "true"}
      spec.ports: [{port: 8200}]
      # not assessed: the chart makes the pods
      -- kustomization.yaml --
      resources: [shop.yaml]
      helmCharts: [{name: mimir-distributed, releaseName: mimir}]
      -- shop.yaml --
      apiVersion: v1
      kind: Service
      metadata: {name: alias}
      spec: {selector: {app.kubernetes.io/instance: mimir}, ports: [{port: 80}]}
      ---
      apiVersion: batch/v1
      kind: Job
      metadata: {name: setup}
      spec: {template: {spec: {containers: [{name: a, image: "a:1"}]}}}
      # not applicable, complete: Patroni sets the role
      -- StatefulSet --
      spec.template.spec.containers: [{name: db, image: "ghcr.io/zalando/spilo-17:4.0-p3"}]
      -- Service --
      spec.selector: {app: web, role: master}
      """,
    judging: \.services
  ) { service, cluster in
    if service.type == "ExternalName" || service.selector.isEmpty { return .notApplicable }
    if !cluster.workloads(of: service).isEmpty { return .passes }
    if cluster.isControlPlane(service) { return .notApplicable }
    // An operator keeps a Service for each role, such as replica, even if no pod has that role.
    if service.object.manager != nil,
      ["-ro", "-repl", "-replicas"].contains(where: service.name.hasSuffix)
    {
      return .notApplicable
    }
    if cluster.selectsRoleOfPatroni(service) { return .notApplicable }
    let pairs = service.selector.pairs.map { "\($0.key)=\($0.value)" }.joined(separator: ",")
    if let other = cluster.namesakeElsewhere(of: service) {
      return .fails(
        "is in namespace \(service.namespace ?? ""), but the pods that it selects are in \(other.namespace ?? "")",
        at: service.object.metadata["namespace"]?.location,
        related: [Related("the \(other.kind)", at: other.location)],
        fix:
          "A Service selects pods only in its own namespace. Move it to the pods' namespace, and correct the address in its clients."
      )
    }
    for rollout in cluster.placement.objects("Rollout", beside: service.object).prefix(200)
      .compactMap(Workload.init)
    {
      if let verdict = cluster.missedRollout(
        rollout, by: service.selector, of: service.object
      ) {
        return verdict
      }
    }
    let similar: Workload? = cluster.mistypedTarget(of: service)
    // Clients may have the address in their code, in a Secret or in a template.
    let isOwn: Bool = similar.map { cluster.traffic.isForRequests(service, to: $0) } ?? false
    let isUsed: Bool = isOwn || cluster.traffic.hasClients(service)
    if let label = service.selector.node["deploymentconfig"],
      let meant = cluster.workloads(besides: service.object).prefix(200).first(where: {
        $0.object.folder == service.object.folder && service.selects($0.template.labels)
      })
    {
      return .fails(
        "selects no pods: OpenShift replaces their deploymentconfig label with \(meant.name)",
        at: label.location,
        fix: Fix("Select deploymentconfig: \(meant.name).")
      ).mitigated(by: isUsed ? nil : "the Service is not used in the input")
    }
    // Charts give their pods the name of the release in this label.
    if !cluster.isWhole, let name = service.selector["app.kubernetes.io/instance"],
      cluster.chartsWithValues.contains(where: { $0.object.name == name && !$0.isOfChartFile }),
      cluster.misspelt(service.selector, of: service.object) == nil
    {
      return .notAssessed(missing: .wholeCluster)
    }
    // A patch can label the pods of a remote base.
    for patch in cluster.patchesOfRemoteObjects.prefix(200) {
      if let template = patch.template, service.selects(template.labels) {
        return .notAssessed(missing: .wholeCluster)
      }
    }
    // A dump without Pods may lack any kind of controller too.
    let lacksPods: Bool =
      service.object.wasStored && !cluster.isWhole && !cluster.placement.hasRunningPods
    let isClosed =
      !lacksPods && cluster.isClosed(around: service.object)
      && !cluster.mayBeServedByOperator(service)
    let mistyped: Workload? = isUsed ? similar : nil
    let meant: Workload? =
      isClosed && !isUsed
      ? nil
      : mistyped ?? cluster.misspelt(service.selector, of: service.object)
        ?? cluster.unservedNamesake(of: service)
    if !isClosed, meant == nil { return .notAssessed(missing: .wholeCluster) }
    // Pods with a Service of their own are another version, and not what was meant.
    let unserved = meant.flatMap {
      cluster.services(of: $0).isEmpty && cluster.declaredReplicas(of: $0) != 0 ? $0 : nil
    }
    if lacksPods, unserved == nil, mistyped == nil { return .notAssessed(missing: .wholeCluster) }
    let isSure = isClosed && cluster.isWhole || unserved != nil || mistyped != nil
    return .fails(
      "selects \(pairs), but no pod \(cluster.isWhole ? "matches" : "in the input matches")",
      at: service.selector.node?.location,
      related: meant.map { [Related("pods with similar labels", at: $0.location)] } ?? [],
      fix: unserved.map { Fix("Set the selector to the pod labels of \($0.title).") }
        ?? (cluster.isWhole
          ? nil
          : "If its pods are deployed from other files, audit those too. Otherwise, set the selector to the labels of the pods that should get its traffic.")
    ).missing(labels: service.selector.node).mitigated(
      by: !isUsed
        ? "the Service is not used in the input" : isSure ? nil : "its pods may be in other files")
  }
}

extension Cluster {
  /// Patroni labels its pods with their role while they run (`kubernetes.role_label`).
  fileprivate func selectsRoleOfPatroni(_ service: Service) -> Bool {
    let rest = service.selector.pairs.filter { $0.key != "role" && $0.key != "spilo-role" }
    return rest.count < service.selector.pairs.count
      && workloads(besides: service.object).prefix(200).contains { workload in
        let name = workload.program?.baseName ?? ""
        return (name.hasPrefix("spilo") || name.holds("patroni") || name == "timescaledb-ha")
          && rest.allSatisfy { workload.template.labels[$0.key] == $0.value }
      }
  }

  /// The workload beside a Service whose selector has a typo. `web2` and `web-b` are other versions,
  /// and so is a value that the Service is named after.
  fileprivate func mistypedTarget(of service: Service) -> Workload? {
    let pairs = service.selector.pairs
    return workloads(besides: service.object).prefix(200).first { (workload: Workload) -> Bool in
      let wrong = pairs.filter { workload.template.labels[$0.key] != $0.value }
      guard wrong.count == 1, let (key, value) = wrong.first,
        let own: String = workload.template.labels[key], own.count > 4,
        areOneEditApart(own[...], value[...]), !service.name.contains(value),
        // With one letter replaced, it is often another word: `shop-app` and `shop-api`.
        own.count != value.count || Set(own.utf8) == Set(value.utf8),
        value.pieces("-").allSatisfy({ $0.count > 2 }), declaredReplicas(of: workload) != 0,
        workload.object.sourceFolder == service.object.sourceFolder
      else { return false }
      let digits: String = own.filter(\.isNumber)
      return digits == value.filter(\.isNumber)
    }
  }

  /// The Deployment of the same name beside a Service, if no Service selects its pods.
  fileprivate func unservedNamesake(of service: Service) -> Workload? {
    guard let object = referenced("Deployment", service.name, from: service.object),
      object.sourceFolder == service.object.sourceFolder, let workload = Workload(object),
      // Other labels choose among roles and versions. Flagger and Argo Rollouts make pods of their own.
      workload.declaredReplicas != 0, service.selector.pairs.count == 1,
      let (key, value) = service.selector.pairs.first,
      ["app", "name", "app.kubernetes.io/name"].contains(key),
      workload.template.labels[key].map({ !hasPlaceholder($0 + value) }) == true,
      ["Canary", "Rollout"].allSatisfy({ placement.objects($0, beside: object).isEmpty })
    else { return nil }
    return services(of: workload).isEmpty ? workload : nil
  }

  /// The Deployment of the same name beside a Service that it would select, if they were in one namespace.
  fileprivate func namesakeElsewhere(of service: Service) -> Workload? {
    let stem = service.name.hasSuffix("-service") ? service.name.dropLast(8) : service.name[...]
    let all = Set([service.name, String(stem), stem + "-deployment"]).flatMap {
      objects("Deployment", named: $0)
    }
    guard all.count == 1, let workload = all.first.flatMap(Workload.init),
      let own = service.namespace, let other = workload.namespace, own != other,
      !hasPlaceholder(own + other), workload.object.sourceFolder == service.object.sourceFolder,
      objects("Service", named: service.name).count == 1, services(of: workload).isEmpty
    else { return nil }
    return service.selector.pairs.allSatisfy { workload.template.labels[$0.key] == $0.value }
      ? workload : nil
  }

  /// Whether the Service is for static pods or another part of the control plane.
  fileprivate func isControlPlane(_ service: Service) -> Bool {
    let selected = service.selector
    // On OpenShift, each static pod has a namespace of its own.
    if service.namespace == "openshift-etcd"
      || service.namespace?.hasPrefix("openshift-kube-") == true
    {
      return true
    }
    return service.namespace == "kube-system"
      && (selected["component"] != nil || selected["tier"] == "control-plane"
        || selected["k8s-app"] == "kube-dns" && !isWhole)
  }
}
