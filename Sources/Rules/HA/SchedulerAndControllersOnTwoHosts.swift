import Flags
import Inventory
import Text

extension HA {
  static let schedulerAndControllersOnTwoHosts = Rule(
    "ha/scheduler-and-controllers-on-two-hosts",
    title: "The scheduler and controller manager run on at least two hosts",
    problem: "Scheduler or controller manager on one host only",
    severity: .high,
    why: """
      If the only scheduler or controller manager fails, no pods are scheduled and pods on failed \
      nodes are not replaced. The API still responds, so this is easy to miss.
      """,
    fix: """
      Run kube-scheduler and kube-controller-manager on every control-plane host, with leader \
      election.
      """,
    needs: [.apiServer],
    examples: """
      cp-{1..3}$ kube-apiserver --v=2
      # passes
      cp-{1..2}$ kube-scheduler --v=2
      cp-{1..3}$ kube-controller-manager --v=2
      # fails
      cp-2$ ↓kube-scheduler --v=2
      cp-{1..3}$ kube-controller-manager --v=2
      """,
    further: """
      # not assessed: kubeadm writes the manifests on each host
      cp-1$ kube-scheduler --v=2
      cp-1$ kube-controller-manager --v=2
      -- kubeadm.yaml --
      {apiVersion: kubeadm.k8s.io/v1beta4, kind: ClusterConfiguration}
      # not assessed
      # not applicable: a single API server
      -- no cp-{1..3}$ kube-apiserver --
      cp-1$ kube-apiserver --v=2
      cp-1$ kube-scheduler --v=2
      """,
    judging: \.leadingPrograms
  ) { leading, cluster in
    let hosts = cluster.instances(of: leading.program)
    let servers = cluster.instances(of: .kubeAPIServer)
    if servers < 2 { return .notApplicable }
    if hosts == 0 {
      return .notAssessed(missing: .flags(of: leading.program))
    }
    if hosts > 1 || leading.runsAsWorkload { return .passes }
    // kubeadm writes all three manifests, so of the other hosts only that of the API server was copied.
    if cluster.installer == .kubeadm, !cluster.isWhole,
      cluster.apiServers.allSatisfy(\.isFromFolderOfHost),
      [.kubeScheduler, .kubeControllerManager].allSatisfy({ cluster.instances(of: $0) == 1 })
    {
      return .notAssessed(missing: .flags(of: leading.program))
    }
    return .fails("runs on only 1 host, but the API server runs on \(servers)")
  }
}

/// A program that uses leader election.
struct LeadingProgram: Subject {
  let program: Program
  /// Whether it runs in a Deployment.
  let runsAsWorkload: Bool
  let location: Location
  var title: String { program.rawValue }
}

extension Cluster {
  var leadingPrograms: [LeadingProgram] {
    [Program.kubeControllerManager, .kubeScheduler].compactMap { program in
      let components = components(program)
      guard let place = components.first?.location ?? firstLocation else { return nil }
      return LeadingProgram(
        program: program, runsAsWorkload: components.contains { $0.source == .workload },
        location: place)
    }
  }
}
