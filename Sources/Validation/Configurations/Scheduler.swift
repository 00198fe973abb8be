import Kubernetes
import Text
import YAML

// kubernetes `pkg/scheduler/apis/config/validation`

extension Review {
  /// `ValidateKubeSchedulerConfiguration`.
  mutating func scheduler(_ node: Node) {
    version(of: node, among: ["v1alpha1", "v1alpha2", "v1beta1", "v1beta2", "v1beta3", "v1"])
    guard object.apiVersion.hasSuffix("/v1") else { return }
    durations(["leaseDuration", "renewDeadline", "retryPeriod"], in: node["leaderElection"])
    atLeast(0, node["clientConnection"]["burst"])
    atLeast(1, node["parallelism"])
    if node["leaderElection"]["leaderElect"]?.bool != false, server.minor ?? 0 >= 28,
      server.readsLock
    {
      choose(node["leaderElection"]["resourceLock"], ["leases"])
    }
    atLeast(1, node["podInitialBackoffSeconds"])
    if !node["podInitialBackoffSeconds"].isUnknown {
      atLeast(node["podInitialBackoffSeconds"]?.int ?? 1, node["podMaxBackoffSeconds"])
    }
    within(0...100, node["percentageOfNodesToScore"])
    if node["podInitialBackoffSeconds"]?.int ?? 0 > 10 {
      require("podMaxBackoffSeconds", in: node, "is required when the initial backoff is above 10")
    }
    // `validateExtenders`.
    let extenders = node["extenders"].items
    for extender in extenders where extender["prioritizeVerb"]?.isBlank == false {
      atLeast(1, require("weight", in: extender, "is required with prioritizeVerb"))
    }
    let binders: [Node] = extenders.compactMap { $0["bindVerb"] }.filter { !$0.isBlank }
    for verb in binders.dropFirst() { refuse(verb, "may be set in only one extender") }
    let profiles = node["profiles"].items
    var names: Set<String> = []
    for profile in profiles where profile.isMapping {
      if profiles.count > 1 {
        require("schedulerName", in: profile, "is required when there are several profiles")
      }
      beUnique(profile["schedulerName"], among: &names)
      within(0...100, profile["percentageOfNodesToScore"])
      plugins(profile["plugins"])
      var configured: Set<String> = []
      for plugin in profile["pluginConfig"].items {
        beUnique(plugin["name"], among: &configured)
        // The arguments of a plugin that is off may never be looked at.
        let isOff = profile["plugins"]["multiPoint"]["disabled"].items.contains {
          $0["name"]?.text == plugin["name"]?.text
        }
        if !isOff, let arguments = plugin.field("args") {
          self.arguments(arguments, of: plugin["name"]?.text)
        }
      }
    }
  }

  /// `pkg/scheduler/framework/plugins/names`, without short names, which other plugins may resemble.
  private static let schedulerPlugins = [
    "DefaultBinder", "DefaultPreemption", "ImageLocality", "InterPodAffinity", "NodeAffinity",
    "NodeResourcesBalancedAllocation", "NodeResourcesFit", "NodeUnschedulable", "NodeVolumeLimits",
    "PodTopologySpread", "PrioritySort", "TaintToleration", "VolumeBinding", "VolumeRestrictions",
  ]

  /// `pkg/scheduler/framework/runtime`, `NewFramework`.
  private mutating func plugins(_ points: Node?) {
    for point in points.entries {
      var names: Set<String> = []
      for plugin in point.value["enabled"].items {
        beUnique(plugin["name"], among: &names)
        if let name = plugin["name"], name.string == "SelectorSpread" {
          refuse(name, "must be PodTopologySpread, which has replaced SelectorSpread")
        }
        // A scheduler with plugins of its own may have a NodeAffinity2.
        if let name = plugin["name"], let text = name.string, text.last?.isLowercase == true,
          let meant = Self.schedulerPlugins.first(where: { areOneEditApart(text[...], $0[...]) })
        {
          refuse(name, "must be \(meant)")
        }
        guard let name = plugin["name"], let text = name.string,
          ["NodeResourcesLeastAllocated", "NodeResourcesMostAllocated"].contains(text)
        else { continue }
        refuse(name, "must be NodeResourcesFit, with a scoringStrategy in its arguments")
      }
      // A plugin of multiPoint can take the place of the default one.
      guard ["bind", "queueSort"].contains(point.key), names.isEmpty,
        points["multiPoint"]["enabled"].items.isEmpty,
        let all = point.value["disabled"].items.first(where: { $0["name"]?.text == "*" })?["name"]
      else { continue }
      refuse(all, "may not disable every \(point.key) plugin")
    }
  }

  /// `ValidateNodeResourcesFitArgs`, `ValidateInterPodAffinityArgs`, `ValidateVolumeBindingArgs`
  /// and `ValidateDefaultPreemptionArgs`.
  private mutating func arguments(_ node: Node, of plugin: String?) {
    let head = ["apiVersion", "kind"]
    switch plugin {
    case "NodeResourcesFit":
      onlyKeys(head + ["scoringStrategy", "ignoredResources", "ignoredResourceGroups"], in: node)
      guard let strategy = node.field("scoringStrategy") else { return }
      let type = require("type", in: strategy)
      choose(type, ["LeastAllocated", "MostAllocated", "RequestedToCapacityRatio"])
      for resource in strategy["resources"].items { within(0...100, resource["weight"]) }
      if type?.text == "RequestedToCapacityRatio",
        let ratio = require("requestedToCapacityRatio", in: strategy)
      {
        require("shape", in: ratio)
      }
      for point in strategy["requestedToCapacityRatio"]["shape"].items {
        within(0...100, point["utilization"])
        within(0...10, point["score"])
      }
    case "PodTopologySpread":
      onlyKeys(head + ["defaultConstraints", "defaultingType"], in: node)
      defaultConstraints(node)
    case "NodeResourcesBalancedAllocation":
      for resource in node["resources"].items { within(0...1, resource["weight"]) }
    case "InterPodAffinity": within(0...100, node["hardPodAffinityWeight"])
    case "VolumeBinding": atLeast(0, node["bindTimeoutSeconds"])
    case "DefaultPreemption":
      within(0...100, node["minCandidateNodesPercentage"])
      atLeast(0, node["minCandidateNodesAbsolute"])
    default: break
    }
  }

  /// `ValidatePodTopologySpreadArgs`.
  private mutating func defaultConstraints(_ node: Node) {
    let type = node["defaultingType"]
    choose(type, ["System", "List"])
    guard let list = node["defaultConstraints"], !list.items.isEmpty else { return }
    if type?.isBlank ?? true || type?.text == "System" {
      refuse(list, "needs defaultingType: List")
    }
    var seen: Set<String> = []
    for constraint in list.items {
      atLeast(1, require("maxSkew", in: constraint))
      form(.qualifiedName, require("topologyKey", in: constraint))
      choose(require("whenUnsatisfiable", in: constraint), ["DoNotSchedule", "ScheduleAnyway"])
      if let selector = constraint.field("labelSelector") {
        refuse(selector, "may not be set in a default constraint")
      }
      if !seen.insert(
        "\(constraint["topologyKey"]?.text ?? "") \(constraint["whenUnsatisfiable"]?.text ?? "")"
      ).inserted {
        refuse(
          constraint, "must differ from the other constraints in topologyKey or whenUnsatisfiable")
      }
    }
  }
}
