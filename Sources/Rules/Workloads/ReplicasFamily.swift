import Inventory
import Kubernetes
import Text
import YAML

extension Workloads {
  /// Fails a workload with one replica; workloads/autoscaler-floor covers autoscaled workloads.
  static func twoReplicas(_ workload: Workload, _ cluster: Cluster) -> Verdict {
    let lacksAutoscalers: Bool = cluster.inputs.unlistedKinds.contains(
      "horizontalpodautoscalers.autoscaling")
    if let rollout = cluster.rollout(of: workload) {
      guard let least = cluster.leastReplicas(of: workload) else {
        return .notAssessed(missing: .finalValues)
      }
      if least != 1 { return least == 0 ? .notApplicable : .passes }
      if lacksAutoscalers { return .notAssessed(missing: .objects("HorizontalPodAutoscaler")) }
      return .fails(
        "has only one replica, managed by Rollout/\(rollout.name)",
        at: rollout.spec["replicas"]?.location ?? rollout.location,
        fix: fixForOneReplica(of: workload, in: cluster))
    }
    guard workload.isReplicated, workload.declaredReplicas != 0,
      cluster.autoscaler(of: workload) == nil, !cluster.isScaledProportionally(workload)
    else { return .notApplicable }
    guard let declared = workload.declaredReplicas else {
      return .notAssessed(missing: .finalValues)
    }
    if let kind = workload.canary?.spec["autoscalerRef"]["kind"]?.text {
      return .notAssessed(missing: .objects(kind))
    }
    if declared > 1 { return .passes }
    let twins: [Workload] = cluster.twins(of: workload)
    if twins.contains(where: { cluster.isWhole || $0.object.file === workload.object.file }) {
      return .passes
    }
    // Nothing proves that the other file is applied too.
    let neighbor: Workload? = twins.first { $0.object.folder == workload.object.folder }
    if workload.isMeantToBeAlone || cluster.isArbiter(workload) { return .notApplicable }
    if hasOtherAutoscaler(workload, in: cluster) { return .notApplicable }
    if lacksAutoscalers { return .notAssessed(missing: .objects("HorizontalPodAutoscaler")) }
    let written = workload.spec["replicas"]
    let count =
      written == nil ? "has only one replica (replicas is not set)" : "has only one replica"
    let webhook = cluster.traffic.requiredWebhook(of: workload)
    return .fails(
      webhook.map {
        "\(count); while it is down, API requests that need webhook \($0.name) are rejected"
      }
        ?? count,
      at: written?.location,
      related: webhook.map { [Related("the webhook", at: $0.location)] } ?? [],
      fix: fixForOneReplica(of: workload, in: cluster)
    ).mitigated(by: neighbor.map { "Deployment \($0.name) can serve the same requests" })
  }

  /// Why the program may be made for one pod, as those are that workloads/shared-data reports.
  static func doubtAboutReplicas(_ workload: Workload, _ cluster: Cluster) -> String? {
    let running = workload.template.running
    if !running.isEmpty, running.allSatisfy(\.rests) { return "it only sleeps" }
    if workload.keepsData { return doubtAboutStore(workload, cluster) }
    if ["discord", "slack", "telegram"].contains(where: workload.name.holds),
      workload.name.hasSuffix("bot")
    {
      return "two pods of a chat bot may each answer every message"
    }
    let writesToNode = writtenVolumes(of: workload).contains { isBound($0, of: workload) }
    let hasOwnData =
      !workload.spec["volumeClaimTemplates"].items.isEmpty || cluster.usesSQLite(workload)
    if hasOwnData || writesToNode { return "a stateful application may not support a second pod" }
    return workload.neverOverlaps ? "Recreate suggests that two pods must not run at once" : nil
  }

  /// The volumes to which a running container may write more than logs.
  static func writtenVolumes(of workload: Workload) -> [Node] {
    let names: [String] = workload.template.running.flatMap(\.volumeMounts).filter { mount in
      mount["readOnly"]?.bool != true
        && !(mount["mountPath"]?.text ?? "").pieces("/").contains { $0 == "log" || $0 == "logs" }
    }.compactMap { $0["name"]?.text }
    let written = Set(names)
    return workload.template.volumes.filter { volume in
      written.contains(volume["name"]?.text ?? "")
        && !volume.entries.contains { $0.key != "hostPath" && $0.value["readOnly"]?.bool == true }
    }
  }

  /// Whether a Redis makes room by dropping any key, and keeps no log of its writes.
  static func evictsAnyKey(_ store: Workload, _ cluster: Cluster) -> Bool {
    let settings =
      store.template.running.flatMap(\.arguments).compactMap(\.text)
      + cluster.mountedTexts(of: store)
    let words = settings.flatMap { $0.pieces("\n") }.filter { !$0.holds("#") }.joined(
      separator: " ")
    return words.holds("allkeys-") && !words.holds("appendonly yes")
  }

  /// A standby for Redis gains little while its clients stop with their only pod, and cannot have more.
  private static func doubtAboutStore(_ store: Workload, _ cluster: Cluster) -> String? {
    let services = cluster.services(of: store)
    guard store.program?.isCache == true,
      services.allSatisfy({ cluster.traffic.entrances(of: $0).isEmpty })
    else { return nil }
    if evictsAnyKey(store, cluster) {
      return "it may evict any key, so it seems to be a cache"
    }
    let clients = services.flatMap(cluster.traffic.clients)
    let areSingle = clients.allSatisfy { client in
      !client.keepsData && client.declaredReplicas == 1
        && (cluster.hasDataOfOnePod(client) == true || doubtAboutReplicas(client, cluster) != nil)
    }
    return !clients.isEmpty && areSingle ? "its known clients are also limited to one pod" : nil
  }

  /// Whether workloads/replicas judges the workload, and no rule for its kind of program.
  @Sendable static func mustBeReplicated(_ workload: Workload, _ cluster: Cluster) -> Bool {
    // ha/cluster-dns-replicated covers the cluster DNS, ha/replicated-add-ons other add-ons, and
    // observability/replicated-monitoring Prometheus and Alertmanager.
    workload.isReplicated && !workload.servesClusterDNS && !workload.isMonitor
      && workload.criticalAddOn == nil && workload.metricsAPI == nil && !workload.runsOnce
      && !workload.isCache && cluster.isMissedAtOnce(workload)
      && !isControllerOfOnePod(workload, cluster)
      && !cluster.worksAgainstItself(workload) && cluster.hasDataOfOnePod(workload) == false
  }

  /// Controllers use the strategy Recreate to keep a second pod from starting. They have no clients, and
  /// use the API, unlike an application whose route is not in the input.
  private static func isControllerOfOnePod(_ workload: Workload, _ cluster: Cluster) -> Bool {
    workload.neverOverlaps && !workload.keepsData
      && workload.template.serviceAccountName != "default"
      && !cluster.services(of: workload).contains(where: cluster.traffic.hasClients)
  }

  static func hasOtherAutoscaler(_ workload: Workload, in cluster: Cluster) -> Bool {
    otherAutoscalers.flatMap { cluster.placement.objects($0, beside: workload.object) }.contains {
      ($0.spec["scaleTargetRef"] ?? $0.spec["targetRef"])["name"]?.text == workload.name
        && $0.spec["constraints"]["maxReplicas"]?.int != 1
    }
  }

  /// Kinds of add-ons that set the number of replicas.
  private static let otherAutoscalers = [
    "HTTPScaledObject", "PredictiveHorizontalPodAutoscaler", "WatermarkPodAutoscaler",
    "CustomPodAutoscaler", "MultidimPodAutoscaler", "DatadogPodAutoscaler",
  ]

  /// Whether the volume has data that pods on other nodes cannot see.
  static func isBound(_ volume: Node, of workload: Workload) -> Bool {
    isDisk(volume)
      || volume["hostPath"].given != nil && holdsOwnData(volume, of: workload)
  }

  /// Unlike a folder of the node that the pod only reads, or uses as /tmp.
  static func holdsOwnData(_ volume: Node, of workload: Workload) -> Bool {
    guard volume["hostPath"].given != nil else { return holdsData(volume) }
    let mounts = workload.template.volumeMounts(named: volume["name"]?.text)
    return holdsData(volume) && !mounts.contains { $0["mountPath"]?.text?.plainPath == "/tmp" }
      && (mounts.isEmpty || mounts.contains { $0["readOnly"]?.bool != true })
  }

  /// Whether the volume is a disk that one node can write to at a time, named in the pod itself.
  static func isDisk(_ volume: Node) -> Bool {
    // kubernetes.io, "Volumes": several nodes can mount these if they only read.
    ["fc", "gcePersistentDisk", "iscsi", "rbd"].contains {
      volume[$0].given != nil && volume[$0]["readOnly"]?.bool != true
    }
      || ["awsElasticBlockStore", "azureDisk", "cinder", "vsphereVolume"].contains {
        volume[$0].given != nil
      }
  }

  /// Whether the volume outlives the pod: not one for settings, sockets or devices of the node.
  static func holdsData(_ volume: Node) -> Bool {
    guard let path = volume["hostPath"]["path"]?.text else { return Workload.persists(volume) }
    let parts = path.pieces("/")
    let ofSystem: Set<Substring> = [
      "bin", "boot", "dev", "etc", "lib", "lib64", "proc", "run", "sbin", "sys", "tmp", "usr",
    ]
    return parts.first.map { !ofSystem.contains($0) } ?? false
      && !(parts.first == "var" && ["run", "log"].contains(parts.dropFirst().first))
  }
}

extension Workload {
  /// Whether a comment at its replicas says that there must be only one, so that somebody has decided it:
  /// `replicas: 1  # Do not scale up.`
  var isMeantToBeAlone: Bool { spec["replicas"].map(Workloads.isMeantToBeAlone) ?? false }

  /// Where a kustomization or its patch sets `replicas`; nil if the manifest itself does.
  var patchedReplicas: Location? {
    guard object.file.origins != nil, let place = spec["replicas"]?.location else { return nil }
    return place.path == object.node["kind"]?.location.path ? nil : place
  }

  /// Whether the strategy is Recreate, with which two pods never run at the same time.
  var neverOverlaps: Bool { UpdateStrategy(object)?.isRecreate == true }

  /// Whether an update stops its only pod before it starts the next one, as `maxUnavailable: 1` does.
  var stopsFirst: Bool {
    kind == "StatefulSet" || UpdateStrategy(object)?.extraPods(for: 1) == 0
  }
}

extension Workloads {
  /// Whether a comment beside a number of pods forbids more of them.
  static func isMeantToBeAlone(_ replicas: Node) -> Bool {
    // Charts say when a value is used.
    guard let comment = replicas.location.reason,
      !["only applie", "only used"].contains(where: comment.lowercased().holds)
    else { return false }
    let words = Set(comment.lowercased().pieces { !$0.isLetter && !$0.isNumber && $0 != "'" })
    // `must always be 1`, but not `must be 1 or more`.
    let end = comment.lowercased().pieces(atAnyOf: " .!").filter {
      $0 != "always" && $0 != "exactly"
    }
    .suffix(3)
    let demandsOne = end == ["must", "be", "1"] || end == ["must", "be", "one"]
    // `only for now` is no decision.
    return words.isDisjoint(with: undecided)
      && (demandsOne || !words.isDisjoint(with: limits) && !words.isDisjoint(with: amounts))
  }

  private static let limits: Set<Substring> = [
    "not", "don't", "never", "cannot", "can't", "mustn't", "only", "no", "singleton",
    "unsupported", "conflict", "conflicts",
  ]
  private static let amounts: Set<Substring> = [
    "scale", "scaled", "scaling", "scalable", "increase", "more", "replica", "replicas", "instance",
    "instances", "pod", "pods", "one", "1", "once", "single", "singleton", "twice", "two", "leader",
  ]
  private static let undecided: Set<Substring> = [
    "todo", "fixme", "until", "temporary", "temporarily", "now", "later", "least", "minimum",
    "prod", "production", "dev", "development", "test", "tests", "testing",
    "staging", "demo",
  ]
}

extension Cluster {
  /// Whether requests in production fail as soon as the workload is down.
  func isMissedAtOnce(_ workload: Workload) -> Bool {
    !workload.isConsole && traffic.isServed(workload) && !isForDevelopment(workload.object)
      && !isNumberedMember(workload) && !traffic.servesOnlyOptionalWebhooks(workload)
      && !traffic.isUncalledOperator(workload)
  }

  /// Whether a variable chooses SQLite, or names a database of it.
  func usesSQLite(_ workload: Workload) -> Bool {
    variables(of: workload).contains {
      let text = $0.value?.text ?? ""
      return text.hasPrefix("sqlite") || text.hasSuffix(".sqlite") || text.hasSuffix(".sqlite3")
        // The connection string of .NET.
        || text.hasPrefix("Data Source=") && text.pieces(";").first?.hasSuffix(".db") == true
    }
  }

  /// Whether a workload has one pod, and a second one could not use its data or would damage it; nil
  /// if this depends on claims that are not in the input.
  ///
  /// Who sets the strategy Recreate for a program with data says that two pods must not meet, also
  /// if the volume could be mounted twice: SQLite and Home Assistant are such programs.
  func hasDataOfOnePod(_ workload: Workload) -> Bool? {
    // The pods of a StatefulSet share a volume only where the template names one claim for all.
    let sharesVolumes =
      workload.kind != "StatefulSet" || workload.object.spec["volumeClaimTemplates"].items.isEmpty
    guard declaredReplicas(of: workload) == 1, sharesVolumes,
      !workload.keepsData || workload.carriesDatabase
    else { return false }
    let volumes = workload.template.volumes.filter { Workloads.holdsOwnData($0, of: workload) }
    if volumes.isEmpty { return false }
    if workload.neverOverlaps || usesSQLite(workload) { return true }
    if volumes.contains(where: Workloads.isDisk) { return true }
    var isKnown = true
    for volume in volumes {
      guard let name = volume["persistentVolumeClaim"]["claimName"]?.text else { continue }
      guard let claim = referenced("PersistentVolumeClaim", name, from: workload.object) else {
        isKnown = false
        continue
      }
      let modes = claim.spec["accessModes"].items.compactMap(\.text)
      if !modes.contains(where: { $0.hasSuffix("Many") }) { return true }
    }
    return isKnown ? false : nil
  }
}

extension Cluster {
  /// The other Deployments of the same program that serve all its Services: it is a canary, or one
  /// of several zones.
  fileprivate func twins(of workload: Workload) -> [Workload] {
    let own = services(of: workload)
    guard workload.kind == "Deployment", !workload.keepsData, let first = own.first else {
      return []
    }
    func command(_ one: Workload) -> [String?] {
      one.template.running.flatMap { $0.arguments + $0.ports.compactMap { $0["containerPort"] } }
        .map(\.text)
    }
    return workloads(of: first).prefix(16).filter { other in
      other.name != workload.name && other.kind == workload.kind && other.declaredReplicas ?? 0 > 0
        && other.program?.repository == workload.program?.repository
        && (command(other) == command(workload) || workload.name == other.name + "-canary")
        && own.allSatisfy { $0.selects(other.template.labels) }
    }
  }
}
