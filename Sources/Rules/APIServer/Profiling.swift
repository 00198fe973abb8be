import Flags
import Inventory

extension APIServer {
  static let profiling = flag(
    "profiling",
    "apiserver/profiling",
    title: "Profiling is off on the API server",
    problem: "Profiling is on",
    severity: .info,
    why: """
      Profiles can reveal parts of the API server's memory, and collecting them slows it down. \
      Only authorized users can access them, so the risk is low.
      """,
    fix: Fix("Set --profiling=false.", .set("profiling", to: "false")),
    aliases: ["CIS 1.2.15", "C-0129", "KCV-0018", "CKV_K8S_90"],
    examples: """
      # passes
      cp-1$ kube-apiserver --profiling=false
      # fails
      cp-1$ kube-apiserver ↓--profiling=true
      # fails
      cp-1$ ↓kube-apiserver --secure-port=6443
      # not assessed: a shell adds flags
      -- Pod kube-system/kube-apiserver --
      spec.containers: [{name: a, command: [sh, -c, "exec kube-apiserver --v=2 $ARGS"]}]
      # passes
      -- Pod kube-system/kube-apiserver --
      spec.containers:
      - name: a
        command: [sh, -c, "exec kube-apiserver $ARGS"]
        env: [{name: ARGS, value: "--v=2 --profiling=false"}]
      """
  ) { option, _ in
    if option.bool == false { return .passes }
    return option.isSet
      ? .fails("has profiling enabled", at: option.location)
      : .fails("has profiling enabled, which is the default")
  }
}
