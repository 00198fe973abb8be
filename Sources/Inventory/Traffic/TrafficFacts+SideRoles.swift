public import Kubernetes
import Text
import YAML

extension TrafficFacts {
  /// nil unless something in the input shows such a role.
  public func sideRole(of workload: Workload) -> SideRole? {
    if workload.isIngressController { return nil }
    if workload.isTunnel { return leadsToProtectedWorkload(workload) ? nil : .tunnel }
    let services = cluster.services(of: workload)
    let entrances = services.flatMap(entrances)
    let clients = services.flatMap { callers[$0.name[...], default: []] }.filter {
      $0 !== workload.object
    }
    if requiredWebhook(of: workload) != nil {
      return entrances.isEmpty && checksOnlyCustomResources(services, among: clients)
        ? .ownWebhooks : nil
    }
    // The pods of the proxies have this image too, as a second container.
    if workload.template.running.count == 1,
      workload.program?.repository.hasSuffix("envoyproxy/gateway") == true
        || workload.template.labels["control-plane"] == "envoy-gateway"
    {
      return .controlOfProxies
    }
    // The manifests of Prow give every part a NodePort.
    let isInternal =
      entrances.isEmpty
      || workload.isBackOfProw
        && entrances.allSatisfy { $0.spec["type"]?.text == "NodePort" }

    if isInternal, workload.isPartOfTool || services.contains(where: interceptsEvents) {
      return .tooling
    }
    if workload.isPersonal { return .personal }
    // Alertmanager retries its notifications.
    if entrances.isEmpty, !workload.keepsData, !clients.isEmpty,
      clients.allSatisfy({ $0.kind == "ConfigMap" && $0.name.holds("alertmanager") }),
      !["smtp", "mail", "postfix", "proxy"].contains(where: workload.name.holds)
    {
      return .tooling
    }
    // Secrets keep their values while External Secrets cannot refresh them.
    if entrances.isEmpty, workload.program?.repository == "1password/connect-api" {
      return .accessory
    }
    if entrances.isEmpty, services.contains(where: isHookOfMetacontroller),
      !services.contains(where: { isCalled($0, beside: workload) })
    {
      return .background
    }
    // Batch jobs leave their metrics there, so it is never the product.
    if workload.name.hasPrefix("pushgateway") { return .accessory }
    // It deletes objects on a schedule.
    if workload.program?.repository.hasSuffix("kyverno/cleanup-controller") == true {
      return .background
    }
    // Where there is nothing else, a bot or a site with documentation is the product.
    let isNeeded = services.contains { isCalled($0, beside: workload) }
    // A service for documents or maintenance that programs call is no page for people.
    if let role = workload.roleByName, hasApplication || workload.isBackOfProw,
      !(isNeeded && ["docs", "documentation", "maintenance"].contains(workload.noun))
    {
      return role
    }
    if workload.keepsData, let role = sideRole(ofDatabase: workload.object) { return role }
    if let role = sideRole(ofLogin: workload) { return role }
    if !isNeeded, !entrances.isEmpty, entrances.allSatisfy(leadsToLoginOfTools), hasApplication {
      return .accessory
    }
    if workload.servesWelcomePage,
      workload.isNamedAsSample || entrances.allSatisfy({ $0.kind == "Service" }),
      cluster.longRunningWorkloads.count + cluster.releases.count
        > (workload.isNamedAsSample ? 2 : 5),
      !workload.template.containers.contains(where: { cluster.isSetByPipeline($0, of: workload) })
    {
      return .accessory
    }
    if onlyRedirects(workload), hasApplication { return .accessory }
    if entrances.isEmpty, !isNeeded, services.contains(where: servesErrorPages) {
      return .accessory
    }
    if entrances.isEmpty, hasOnlyStoppedClients(workload) { return .unused }
    // The backend of a console for administrators has no other clients.
    if workload.isNamedForAdministrators, !workload.keepsData, hasApplication,
      !isNeeded || clients.allSatisfy(\.isNamedForAdministrators)
    {
      return .administration
    }
    if workload.keepsData, entrances.isEmpty, let role = sideRole(ofClientsOf: workload) {
      return role
    }
    if entrances.isEmpty, !workload.keepsData, workload.name.hasPrefix("mock-") {
      return .accessory
    }
    if workload.keepsData || isNeeded { return isMinor(workload) ? .minor : nil }
    if entrances.isEmpty, workload.isNamedAsWorker { return .background }
    if entrances.isEmpty, isMinor(workload) { return .minor }
    let ways = entrances + services.flatMap(routesThroughAliases)
    return !ways.isEmpty && ways.allSatisfy(\.isForStaff) && hasOpenEntrance ? .forStaff : nil
  }

  /// A database matters no more than its clients, if all that name it are tools.
  private func sideRole(ofClientsOf database: Workload) -> SideRole? {
    let services = cluster.services(of: database)
    let users = services.flatMap(clients).filter { $0.object !== database.object }
    // A release or a custom resource may run further clients.
    let hasOthers = services.flatMap { callers[$0.name[...], default: []] }.contains {
      $0.template == nil && !["ConfigMap", "Secret"].contains($0.kind)
    }
    let tools: [SideRole?] = [.tooling, .administration, .personal, .forStaff, .accessory]
    func isTool(_ user: Workload) -> Bool {
      !user.keepsData && (user.isConsole || tools.contains(sideRole(of: user)))
    }
    // pgAdmin and exporters stand beside the databases of applications, whose address may be in a Secret.
    let word = database.name.prefix { $0 != "-" }
    let owners = users.filter { $0.name == word && database.name != word }
    let areOwned =
      !owners.isEmpty || namesake(of: database).map { !$0.isConsole && isTool($0) } == true
    return areOwned && users.allSatisfy(isTool) && !hasOthers ? .dataOfTool : nil
  }

  /// `wiki` for `wiki-postgres`, and for `postgres` in the namespace `wiki`.
  private func namesake(of helper: Workload) -> Workload? {
    let stem = String(helper.name.dropLast(helper.name.lastPiece("-").count + 1))
    let first = String(helper.name.prefix { $0 != "-" })
    // `wiki-events-db` in the namespace or the folder `wiki`.
    let isNamedAfterItsPlace =
      first != helper.name
      && (first == helper.namespace || first == helper.object.sourceFolder.lastPiece("/"))
    for name in [stem.isEmpty ? helper.namespace ?? "" : stem]
      + (isNamedAfterItsPlace ? [first] : [])
    {
      for kind in ["Deployment", "StatefulSet"] {
        let found = cluster.referenced(kind, name, from: helper.object)
        if let found, found.name == name { return Workload(found) }
      }
    }
    return nil
  }

  /// A login proxy matters no more than what stands behind it. One that an ingress controller asks
  /// has no upstream, and may guard anything.
  private func sideRole(ofLogin proxy: Workload) -> SideRole? {
    guard ["oauth2-proxy", "oauth-proxy", "anubis"].contains(proxy.program?.baseName ?? "") else {
      return nil
    }
    let called = calls(of: proxy).filter { !$0.services.isEmpty }
    if proxy.upstreams.count > called.count { return nil }
    let behind = called.flatMap(\.services).flatMap(cluster.workloads(of:)).filter { !$0.keepsData }
    let areTools = behind.allSatisfy { $0.isConsoleOrTooling }
    return !behind.isEmpty && areTools && hasApplication ? .tooling : nil
  }

  /// Whether Tekton Triggers calls the Service for the events that start pipelines.
  private func interceptsEvents(_ service: Service) -> Bool {
    cluster.objects("ClusterInterceptor").contains {
      $0.spec["clientConfig"]["service"]["name"]?.text == service.name
    }
  }

  /// Whether Metacontroller calls the Service while it reconciles, and retries when that fails.
  private func isHookOfMetacontroller(_ service: Service) -> Bool {
    let controllers =
      cluster.objects("DecoratorController") + cluster.objects("CompositeController")
    return controllers.prefix(50).contains {
      $0.spec["hooks"]["sync"]["webhook"]["url"]?.text?.pieces(atAnyOf: ":/.").dropFirst().first
        == service.name[...]
    }
  }

  /// The routes that lead to a Service through another one of the type ExternalName.
  public func routesThroughAliases(to service: Service) -> [Object] {
    let routes = cluster.cache.routesByAlias.value {
      var found: [String: [Object]] = [:]
      for alias in cluster.services {
        guard let target = alias.object.spec["externalName"]?.text else { continue }
        let key = target.pieces(".").prefix(3).joined(separator: ".")
        found[key, default: []] += entrances(of: alias)
      }
      return found
    }
    return routes["\(service.name).\(service.namespace ?? "default").svc"] ?? []
  }

  /// nil unless the namespace or the name says that the database belongs to a tool. A console beside it
  /// says nothing, because pgAdmin stands beside the databases of applications.
  public func sideRole(ofDatabase object: Object) -> SideRole? {
    let tools: [Substring?] = [
      "grafana", "unleash", "sonarqube", "librenms", "sentry", "dependencytrack",
      "dependency-track", "metabase", "umami", "redash", "superset",
    ]
    let isOfTool =
      tools.contains(object.namespace?[...]) || tools.contains(object.name.pieces("-").first)
      || Workload(object)?.storesMetricsOfTools == true
    return (isOfTool || servesOnlyStaff(object)) && hasApplication ? .dataOfTool : nil
  }

  /// Whether an operator's database is named after a namespace to which only internal routes lead.
  private func servesOnlyStaff(_ database: Object) -> Bool {
    guard database.template == nil, let namespace = database.namespace,
      database.name.hasPrefix(namespace + "-")
    else { return false }
    let near = { cluster.placement.objects($0, beside: database) }
    let services = near("Service").compactMap(Service.init)
    let ways =
      near("Ingress") + near("HTTPRoute") + near("IngressRoute") + services.flatMap(entrances)
    // A chart can have routes of its own, and a tunnel or another application can be a client.
    let hasOthers =
      cluster.releases(into: namespace).contains { release in
        release.activeParts.contains { part in
          ["ingress", "route", "httpRoute"].contains { part[$0].node != nil && !part[$0].isOff }
        }
      } || services.contains { clients(of: $0).contains { $0.namespace != namespace } }
    return !ways.isEmpty && ways.allSatisfy(\.isForStaff) && !hasOthers && hasOpenEntrance
  }

  /// Whether it is named for redirects and looks nothing up, as a service for short links would.
  private func onlyRedirects(_ workload: Workload) -> Bool {
    ["redirect", "redirects"].contains(workload.noun) && !workload.keepsData
      && !workload.hasPersistentVolumes && calls(of: workload).isEmpty
      && !workload.references.contains { $0.kind == "Secret" }
      && !workload.template.containers.contains { container in
        cluster.variables(of: container, in: workload).all.contains { variable in
          ["DATABASE", "DB_", "REDIS", "MONGO", "SQL"].contains(where: variable.name.holds)
        }
      }
  }

  /// The Ingresses and routes that lead to a Service, and itself if it has an external address.
  public func entrances(of service: Service) -> [Object] {
    routesByService[ObjectIdentifier(service.object), default: []]
      + (service.isExternal ? [service.object] : [])
  }

  /// Whether a route leads to the Service, or a workload is configured with its address.
  public func hasClients(_ service: Service) -> Bool {
    !entrances(of: service).isEmpty || !clients(of: service).isEmpty
  }

  /// The workloads that are configured with the address of the Service.
  public func clients(of service: Service) -> [Workload] {
    cluster.cache.clients.value {
      var found: [ObjectIdentifier: [Workload]] = [:]
      for call in calls {
        for called in call.services {
          found[ObjectIdentifier(called.object), default: []].append(call.client)
        }
      }
      return found
    }[ObjectIdentifier(service.object)] ?? []
  }

  /// Whether anything names the Service but the workload and its own settings.
  private func isCalled(_ service: Service, beside workload: Workload) -> Bool {
    callers[service.name[...], default: []].contains {
      $0 !== workload.object && !($0.kind == "ConfigMap" && $0.name.hasPrefix(workload.name))
        // These only check that it answers.
        && !$0.name.holds("gatus") && !$0.name.holds("blackbox")
    }
  }

  private func checksOnlyCustomResources(_ services: [Service], among clients: [Object]) -> Bool {
    // Without its conversion webhook, a resource cannot even be read.
    if clients.contains(where: { ["CustomResourceDefinition", "APIService"].contains($0.kind) }) {
      return false
    }
    let required = clients.flatMap { $0.node["webhooks"].items }.filter { webhook in
      webhook["failurePolicy"]?.text != "Ignore"
        && services.contains { $0.name == webhook["clientConfig"]["service"]["name"]?.text }
    }
    // Knative and Tekton check their own ConfigMaps with these, and add the rules when they start.
    let others = required.filter {
      $0["name"]?.text?.hasPrefix("config.webhook.") != true
        || $0["objectSelector"]["matchLabels"].entries.isEmpty
    }
    if others.isEmpty { return !required.isEmpty }
    // Knative adds the rules for its own kinds when it starts; SinkBindings change Deployments.
    let areOfKnative = others.allSatisfy { webhook in
      let name = webhook["name"]?.text ?? ""
      return name.hasSuffix(".knative.dev") && webhook["rules"].items.isEmpty
        && !["binding", "pod"].contains(where: name.holds)
    }
    if areOfKnative { return true }
    let rules: [Node] = others.flatMap { $0["rules"].items }
    let groups = rules.flatMap { $0["apiGroups"].items }.map { $0.text ?? "" }
    return !groups.isEmpty && groups.allSatisfy { $0.holds(".") && !$0.hasSuffix(".k8s.io") }
  }

  var hasOpenEntrance: Bool {
    cluster.cache.hasOpenEntrance.value {
      routesByService.values.joined().contains { !$0.isForStaff }
    }
  }

  private var hasApplication: Bool {
    cluster.cache.hasApplication.value {
      !cluster.chartsWithValues.isEmpty
        || cluster.longRunningWorkloads.contains {
          $0.roleByName == nil && !$0.isNamedForAdministrators && !$0.keepsData && isServed($0)
            && !onlyRedirects($0)
        }
    }
  }
}
