import Flags
import Inventory

extension Controllers {
  static let noPlainPorts = Rule(
    "controllers/no-plain-ports",
    title: "Controller managers and schedulers have no insecure port",
    problem: "Insecure port is open",
    severity: .medium, urgency: .open,
    why: """
      Anyone who can reach ports 10251 and 10252 can read metrics, and profiles if profiling is \
      enabled, without authentication. The flag for these ports was removed in Kubernetes 1.24.
      """,
    fix: Fix(
      """
      First switch probes and monitoring to the secure ports 10259 (scheduler) and 10257 \
      (controller manager). Then set --port=0 on Kubernetes 1.23 and earlier. On 1.24 and later, \
      remove the flag, which no longer exists.
      """,
      .set("port", to: "0")),
    aliases: ["scheduler_port_is_zero", "controller_insecure_port_disabled"],
    needs: [.controlPlane],
    examples: """
      # passes
      cp-1$ kube-scheduler --port=0
      # fails
      cp-1$ kube-scheduler ↓--port=10251
      """,
    further: """
      # fails
      cp-1$ kube-controller-manager ↓--port=10252 --address=0.0.0.0
      # fails: the port is open by default up to 1.19
      -- Pod kube-system/kube-controller-manager --
      spec.containers:
      - name: kube-controller-manager
        image: registry.k8s.io/kube-controller-manager:v1.19.16
        command: [↓kube-controller-manager, --v=2]
      # not applicable
      cp-1$ kube-controller-manager --secure-port=10257
      # not applicable
      -- Pod kube-system/kube-controller-manager --
      spec.containers:
      - name: kube-controller-manager
        image: registry.k8s.io/kube-controller-manager:v1.20.15
        command: [kube-controller-manager, --v=2]
      # fails: the port is open by default up to 1.22
      -- Pod kube-system/kube-scheduler --
      spec.containers:
      - name: kube-scheduler
        image: registry.k8s.io/kube-scheduler:v1.22.17
        command: [↓kube-scheduler, --v=2]
      # not applicable
      -- Pod kube-system/kube-scheduler --
      spec.containers:
      - name: kube-scheduler
        image: registry.k8s.io/kube-scheduler:v1.23.17
        command: [kube-scheduler, --v=2]
      """,
    judging: \.electors
  ) { component, _ in
    let port = component["port"]
    guard port.isSet else { return onDefaults(component) }
    guard let number = port.int, number != 0 else { return .passes }
    return .fails("serves HTTP without authentication on port \(number)", at: port.location)
  }

  /// The ports were open by default: in the controller manager up to 1.19 (CHANGELOG-1.24: "no
  /// effect since v1.20"), in the scheduler up to 1.22 (CHANGELOG-1.23).
  private static func onDefaults(_ component: Component) -> Verdict {
    let isScheduler = component.program == .kubeScheduler
    guard component.isBefore(isScheduler ? 23 : 20) else { return .notApplicable }
    let number = isScheduler ? 10251 : 10252
    return .fails("serves HTTP without authentication on port \(number), which is the default")
  }
}
