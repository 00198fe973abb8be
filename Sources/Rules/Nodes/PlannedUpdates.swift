import Inventory
import Kubernetes
import Text
import YAML

extension Nodes {
  static let plannedUpdates = Rule(
    "nodes/planned-updates",
    title: "Nodes are updated one at a time",
    problem: "Nodes update themselves",
    severity: .medium, urgency: .fragile,
    why: """
      If every node installs updates on its own schedule, a faulty update reaches all nodes within \
      hours. A restarted system service can also remove the network plugin's routes, on all nodes \
      at once.
      """,
    fix: """
      Turn off automatic updates, and update one node at a time: drain, update, restart and check \
      it before moving on. If you have no such process, leave automatic updates on, because \
      missing security patches is worse.
      """,
    examples: """
      # fails, mitigated
      -- hosts/w-1/etc/apt/apt.conf.d/20auto-upgrades --
      APT::Periodic::Update-Package-Lists "1";
      ↓APT::Periodic::Unattended-Upgrade "1";
      # passes
      -- hosts/w-1/etc/apt/apt.conf.d/20auto-upgrades --
      APT::Periodic::Unattended-Upgrade "0";
      # fails, mitigated
      -- hosts/w-1/etc/dnf/automatic.conf --
      [commands]
      ↓apply_updates = yes
      # fails, mitigated: Karpenter replaces all nodes when an image is released
      apiVersion: karpenter.k8s.aws/v1
      kind: EC2NodeClass
      metadata: {name: default}
      spec:
        amiSelectorTerms: [{alias: ↓al2023@latest}]
      """,
    further: """
      # passes: the last file counts
      -- hosts/w-1/etc/apt/apt.conf.d/20auto-upgrades --
      APT::Periodic::Unattended-Upgrade "1";
      -- hosts/w-1/etc/apt/apt.conf.d/99-kubernetes --
      APT::Periodic::Unattended-Upgrade "0";
      # passes
      apiVersion: karpenter.k8s.aws/v1
      kind: EC2NodeClass
      metadata: {name: default}
      spec:
        amiSelectorTerms: [{alias: al2023@v20261101}]
      # not applicable
      -- Node --
      # fails
      apiVersion: karpenter.sh/v1
      kind: NodePool
      metadata: {name: default}
      spec:
        disruption: {budgets: [{nodes: ↓100%}]}
      # passes: only empty nodes go all at once
      apiVersion: karpenter.sh/v1
      kind: NodePool
      metadata: {name: default}
      spec:
        disruption: {budgets: [{nodes: 100%, reasons: [Empty]}, {nodes: 10%}]}
      # fails
      apiVersion: upgrade.cattle.io/v1
      kind: Plan
      metadata: {name: agents}
      spec: {concurrency: ↓2, channel: "https://update.k3s.io/v1-release/channels/stable", nodeSelector: {}}
      -- Node w-1 --
      -- Node w-2 --
      # passes
      apiVersion: upgrade.cattle.io/v1
      kind: Plan
      metadata: {name: agents}
      spec: {concurrency: 1, channel: "https://update.k3s.io/v1-release/channels/stable", nodeSelector: {}}
      -- Node w-1 --
      -- Node w-2 --
      # fails
      -- hosts/w-1/etc/apt/apt.conf.d/50unattended-upgrades --
      APT::Periodic::Unattended-Upgrade "1";
      ↓Unattended-Upgrade::Automatic-Reboot "true";
      # fails
      apiVersion: machineconfiguration.openshift.io/v1
      kind: MachineConfigPool
      metadata: {name: worker}
      spec: {maxUnavailable: ↓100%}
      """,
    judging: \.nodeUpdates
  ) { updates, _ in
    updates.message.map {
      .fails($0, at: updates.place, fix: updates.fix)
        .mitigated(
          by: updates.isDisruptive
            ? nil : "there is no sign that nodes stop together or without a drain")
    } ?? .passes
  }

  fileprivate static let fixForAliases: Fix =
    "Replace latest with the version that the nodes run now, and bump it only after testing the next version."
}

/// What installs updates on nodes.
private struct NodeUpdates: Subject {
  let title: String
  let location: Location
  var apiObject: Object?
  var hostName: String?
  /// What is wrong with it; nil if someone plans the updates.
  var message: String?
  var place: Location?
  var fix: Fix?
  /// Whether it stops all nodes at once, or some without a drain.
  var isDisruptive = false
}

extension Cluster {
  fileprivate var nodeUpdates: [NodeUpdates] {
    let classes = objects("EC2NodeClass", group: "karpenter.k8s.aws").map { object in
      var updates = NodeUpdates(title: object.title, location: object.location, apiObject: object)
      let alias = object.spec["amiSelectorTerms"].items.compactMap { $0["alias"] }.first {
        $0.text?.hasSuffix("@latest") == true
      }
      // karpenter.sh/docs/tasks/managing-amis
      if let alias {
        updates.message = "automatically updates all nodes when a new image is released"
        updates.place = alias.location
        updates.fix = Nodes.fixForAliases
      }
      return updates
    }
    let pools = objects("NodePool", group: "karpenter.sh").compactMap { updates(ofPool: $0) }
    let plans = objects("Plan", group: "upgrade.cattle.io").compactMap { updates(ofPlan: $0) }
    let machines = objects("MachineConfigPool").map { updates(ofMachines: $0) }
    return [updatesOfHosts, classes, pools, plans, machines].flatMap { $0 }
  }

  /// A pool of OpenShift's Machine Config Operator.
  private func updates(ofMachines pool: Object) -> NodeUpdates {
    var found = NodeUpdates(title: pool.title, location: pool.location, apiObject: pool)
    guard let most = pool.spec["maxUnavailable"], pool.spec["paused"]?.bool != true else {
      return found
    }
    let count = pool.node["status"]["machineCount"]?.int
    if count ?? 2 > 1, most.text == "100%" || most.int ?? 0 >= count ?? .max {
      found.message = "lets an update restart all its nodes at once"
      found.place = most.location
      found.isDisruptive = true
      found.fix = "Lower maxUnavailable, for example to the default of 1."
    }
    return found
  }

  /// karpenter.sh/docs/concepts/disruption: the strictest budget counts.
  private func updates(ofPool pool: Object) -> NodeUpdates? {
    let budgets = pool.spec["disruption"]["budgets"].items.filter { budget in
      let reasons = budget["reasons"].items
      return reasons.isEmpty || reasons.contains { $0.text == "Drifted" }
    }
    guard let first = budgets.first else { return nil }
    var found = NodeUpdates(title: pool.title, location: pool.location, apiObject: pool)
    if budgets.allSatisfy({ $0["nodes"]?.text == "100%" }) {
      found.message = "lets Karpenter replace all its nodes at once"
      found.place = first["nodes"]?.location
      found.isDisruptive = true
      found.fix = "Lower the budget, for example to the default of 10%."
    }
    return found
  }

  /// A plan of the system-upgrade-controller that follows a channel.
  private func updates(ofPlan plan: Object) -> NodeUpdates? {
    guard plan.spec["channel"].given != nil, plan.spec["version"].given == nil,
      let concurrency = plan.spec["concurrency"], let most = concurrency.int,
      let selector = LabelSelector(plan.spec["nodeSelector"])
    else { return nil }
    let count = nodes.filter { selector.matches($0.object.labels) }.count
    if count < 2 { return nil }
    var found = NodeUpdates(title: plan.title, location: plan.location, apiObject: plan)
    if most >= count {
      found.message = "automatically upgrades all its \(count) nodes at once"
      found.place = concurrency.location
      found.isDisruptive = true
      found.fix = "Set concurrency to 1."
    }
    return found
  }

  /// The packages that hosts install on their own. Of several settings, the last one counts.
  private var updatesOfHosts: [NodeUpdates] {
    systemFiles.keys.sorted().compactMap { host in
      let files = systemFiles[host, default: []].sorted { $0.file.path < $1.file.path }
      var found: NodeUpdates?
      for file in files {
        for line in file.lines {
          guard line.words.count > 1, let tool = Self.updaters[String(line.words[0])] else {
            continue
          }
          let isOff = ["0", "no", "false", "never"].contains(line.words[1].lowercased())
          found = NodeUpdates(
            title: host.isEmpty ? file.file.path.shownPath : "host \(host)",
            location: line.location, hostName: file.host,
            message: isOff ? nil : "automatically installs updates with \(tool)")
        }
      }
      func last(_ name: Substring) -> SystemFile.Line? {
        files.flatMap(\.lines).last { $0.words.count > 1 && $0.words[0] == name }
      }
      if found?.message != nil,
        let reboot = last("Unattended-Upgrade::Automatic-Reboot") ?? last("reboot"),
        ["true", "1", "yes", "on", "when-needed", "when-changed"].contains(
          reboot.words[1].lowercased())
      {
        let time = last("Unattended-Upgrade::Automatic-Reboot-Time")?.words[1] ?? "now"
        found?.message =
          "automatically installs updates, and reboots \(time == "now" ? "immediately" : "at \(time)") without a drain"
        found?.place = reboot.location
        found?.isDisruptive = true
        found?.fix = """
          Turn the automatic reboot off, and let kured or a script drain and reboot one node at a time.
          """
      }
      return found
    }
  }

  /// The settings that install updates, and the programs that read them.
  private static let updaters = [
    "APT::Periodic::Unattended-Upgrade": "unattended-upgrades", "apply_updates": "dnf-automatic",
  ]
}
