import Flags
import Inventory

extension Nodes {
  static let enforcedReservations = Rule(
    "nodes/enforced-reservations",
    title: "Enforced reservations have a cgroup",
    problem: "Enforced reservation has no cgroup",
    severity: .critical, urgency: .broken,
    why: """
      The kubelet does not start if enforceNodeAllocatable contains system-reserved or \
      kube-reserved but the matching cgroup is not set.
      """,
    fix: Fix(
      """
      Set enforceNodeAllocatable to [pods]. If you have to enforce a reservation, set \
      systemReservedCgroup or kubeReservedCgroup to a cgroup that already exists. The reservation \
      becomes that cgroup's limit, so measure usage first: daemons that use more memory are killed.
      """,
      .set("enforce-node-allocatable", to: "pods")),
    needs: [.kubelet],
    examples: """
      # passes
      -- KubeletConfiguration --
      enforceNodeAllocatable: [pods]
      # fails
      -- KubeletConfiguration --
      enforceNodeAllocatable: ↓[pods, system-reserved]
      """,
    further: """
      # passes
      -- KubeletConfiguration --
      enforceNodeAllocatable: [pods, system-reserved]
      systemReservedCgroup: /system.slice
      # fails
      w-1$ kubelet ↓--enforce-node-allocatable=pods,kube-reserved
      # not assessed: the file may set the cgroup
      w-1$ kubelet --config=/var/lib/kubelet/config.yaml --enforce-node-allocatable=kube-reserved
      # not assessed
      w-1$ kubelet --config=/var/lib/kubelet/config.yaml
      """,
    judging: \.kubelets
  ) { kubelet, cluster in
    judge("enforce-node-allocatable", of: kubelet) { option in
      guard option.isSet else { return .notApplicable }
      // kubelet validation.go, ValidateKubeletConfiguration.
      for kind in ["system-reserved", "kube-reserved"]
      where option.list.contains(where: { $0.hasPrefix(kind) }) {
        guard (kubelet["\(kind)-cgroup"].value ?? "").isEmpty else { continue }
        return judge("\(kind)-cgroup", of: kubelet) { _ in
          .fails(
            "enforces \(kind) without --\(kind)-cgroup, so it does not start", at: option.location)
        }
      }
      return .passes
    }
  }
}
