import Flags
import Inventory

extension Controllers {
  static let noProfiles = Rule(
    "controllers/no-profiles",
    title: "Profiling is off on controller managers and schedulers",
    problem: "Profiling is on",
    severity: .info,
    why: """
      Profiles can reveal parts of the process's memory, and collecting them slows it down. Only \
      users that the API server authorizes can access them, so the risk is low.
      """,
    fix: Fix(
      "Set --profiling=false, or enableProfiling: false in the KubeSchedulerConfiguration.",
      .set("profiling", to: "false")),
    aliases: [
      "CIS 1.3.2", "CIS 1.4.1", "C-0145", "C-0151", "KCV-0034", "KCV-0040", "CKV_K8S_107",
      "CKV_K8S_114", "scheduler_profiling_protected_by_rbac",
    ],
    needs: [.controlPlane],
    examples: """
      # passes
      cp-1$ kube-controller-manager --profiling=false
      # fails
      cp-1$ kube-controller-manager ↓--profiling
      """,
    further: """
      # fails: profiling is enabled by default
      cp-1$ ↓kube-scheduler --leader-elect=true
      # passes
      cp-1$ kube-scheduler --config=/etc/kubernetes/scheduler.yaml
      -- KubeSchedulerConfiguration --
      enableProfiling: false
      # fails
      cp-1$ kube-scheduler --config=/etc/kubernetes/scheduler.yaml
      -- KubeSchedulerConfiguration --
      enableProfiling: ↓true
      # not assessed
      cp-1$ kube-scheduler --config=/etc/kubernetes/scheduler.yaml
      """,
    judging: \.electors
  ) { component, _ in
    let option = component["profiling"]
    if option.isUnknown {
      return .notAssessed(missing: .configuration(of: component.program))
    }
    if option.bool == false { return .passes }
    // Only the scheduler has a configuration file with the setting.
    let fix: Fix? =
      component.program == .kubeScheduler
      ? nil : Fix("Set --profiling=false.", .set("profiling", to: "false"))
    if option.isSet { return .fails("has profiling enabled", at: option.location, fix: fix) }
    return component.verdictOnAbsence(
      .fails("has profiling enabled, which is the default", fix: fix))
  }
}
