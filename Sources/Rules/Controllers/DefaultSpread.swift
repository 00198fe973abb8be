import Inventory
import Kubernetes
import Text
import YAML

extension Controllers {
  static let defaultSpread = Rule(
    "controllers/default-spread",
    title: "The scheduler spreads pods by default",
    problem: "Default pod spreading is off",
    severity: .low,
    why: """
      Without default spreading, all replicas of a workload can run on one node or in one zone. An \
      empty list of default constraints turns spreading off, as does disabling the \
      PodTopologySpread plugin.
      """,
    fix: """
      Remove defaultingType: List, or add defaultConstraints for kubernetes.io/hostname and \
      topology.kubernetes.io/zone with maxSkew: 1 and whenUnsatisfiable: ScheduleAnyway.
      """,
    needs: [.scheduler],
    examples: """
      cp-1$ kube-scheduler --config=/etc/kubernetes/scheduler.yaml
      # passes
      -- KubeSchedulerConfiguration --
      profiles:
      - pluginConfig:
        - name: PodTopologySpread
          args: {defaultingType: System, defaultConstraints: []}
      # fails
      -- KubeSchedulerConfiguration --
      profiles:
      - pluginConfig:
        - name: PodTopologySpread
          args:
            defaultingType: ↓List
            defaultConstraints: []
      """,
    further: """
      # passes
      -- KubeSchedulerConfiguration --
      profiles:
      - pluginConfig:
        - name: PodTopologySpread
          args:
            defaultingType: List
            defaultConstraints:
            - topologyKey: topology.kubernetes.io/zone
              maxSkew: 1
              whenUnsatisfiable: ScheduleAnyway
      # fails
      -- KubeSchedulerConfiguration --
      profiles:
      - plugins: {score: {disabled: [{name: ↓PodTopologySpread}]}}
      # not applicable
      -- KubeSchedulerConfiguration --
      leaderElection: {leaderElect: true}
      """,
    judging: \.schedulerConfigurations
  ) { configuration, _ in
    let profiles = configuration.node["profiles"].items
    if profiles.isEmpty { return .notApplicable }
    for profile in profiles {
      for point in ["score", "multiPoint"] {
        let disabled = profile["plugins"][point]["disabled"].items.compactMap { $0["name"] }
        let enabled = profile["plugins"][point]["enabled"].items.compactMap { $0["name"]?.text }
        // A plugin that is disabled and enabled again only gets another weight.
        guard let plugin = disabled.first(where: { $0.text == "PodTopologySpread" }),
          !enabled.contains("PodTopologySpread")
        else { continue }
        return .fails(
          "does not spread pods, because PodTopologySpread is disabled", at: plugin.location,
          fix: "Remove PodTopologySpread from plugins.\(point).disabled.")
      }
      for settings in profile["pluginConfig"].items
      where settings["name"]?.text == "PodTopologySpread" {
        let type = settings["args"]["defaultingType"]
        guard type?.text == "List", settings["args"]["defaultConstraints"].items.isEmpty else {
          continue
        }
        return .fails(
          "does not spread pods, because defaultConstraints is empty", at: type?.location)
      }
    }
    return .passes
  }
}
