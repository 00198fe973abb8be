import Flags
import Inventory

extension Nodes {
  static let reservedResources = Rule(
    "nodes/reserved-resources",
    title: "Nodes reserve resources for the kubelet and the system",
    problem: "No reserved resources",
    severity: .medium, urgency: .fragile,
    why: """
      Without reserved resources, pods can use up the CPU and memory that the kubelet and the \
      container runtime need. Under load, the node then becomes NotReady, and all its pods fail.
      """,
    fix: fixForReserving,
    needs: [.kubelet],
    examples: """
      # passes
      -- KubeletConfiguration --
      kubeReserved: {cpu: 100m, memory: 512Mi}
      # fails
      -- ↓KubeletConfiguration --
      """,
    further: """
      # passes
      -- KubeletConfiguration --
      systemReserved.memory: 1Gi
      # passes
      w-1$ kubelet --kube-reserved=cpu=100m,memory=512Mi
      # not assessed
      w-1$ kubelet --config=/var/lib/kubelet/config.yaml
      # fails: pods can still take all memory
      -- ↓KubeletConfiguration --
      reservedSystemCPUs: "0,1"
      """,
    judging: \.kubelets
  ) { kubelet, cluster in
    judge("kube-reserved", of: kubelet) { option in
      let names = ["kube-reserved", "system-reserved"]
      if names.contains(where: { kubelet[$0].map["memory"] != nil }) { return .passes }
      if names.contains(where: { kubelet[$0].isUnknown }) {
        return .notAssessed(missing: .configuration(of: .kubelet))
      }
      let hasOthers =
        names.contains { !kubelet[$0].map.isEmpty }
        || !(kubelet["reserved-cpus"].value ?? "").isEmpty
      return .fails(
        "reserves no \(hasOthers ? "memory" : "resources") for itself and the system",
        at: cluster.place(of: option, on: kubelet),
        fix: cluster.installer == .kubespray ? fixForReserving.adding(sliceOfKubespray) : nil)
    }
  }

  private static let fixForReserving = Fix(
    """
    In the KubeletConfiguration, set kubeReserved and systemReserved, for example to {cpu: 100m, \
    memory: 512Mi}. Drain full nodes first, because pods that no longer fit can be rejected when \
    the kubelet restarts.
    """, .set("kube-reserved"), .set("system-reserved"))

  /// The roles of the runtimes read this variable, but only since 2.27 has it a default for all roles
  /// (kubespray, `roles/kubespray-defaults`).
  private static let sliceOfKubespray =
    "Kubespray 2.21 to 2.26 also needs kube_reserved_cgroups_for_service_slice: kube.slice."
}
