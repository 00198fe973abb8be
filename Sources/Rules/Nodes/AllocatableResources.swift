import Flags
import Inventory
import Kubernetes
import Text

extension Nodes {
  static let allocatableResources = Rule(
    "nodes/allocatable-resources",
    title: "Reservations and eviction thresholds leave room for pods",
    problem: "Kubelet leaves no room for pods",
    severity: .high, urgency: .broken,
    why: """
      A threshold is the amount that has to stay free, not the amount that may be used: with 90%, \
      pods are evicted from an almost empty node. A kubelet that reserves more than the node has \
      does not start.
      """,
    fix: """
      Correct the value or its unit. The default thresholds are 100Mi of memory, 10% of nodefs \
      and 15% of imagefs.
      """,
    needs: [.kubelet],
    traits: [.reads(["eviction-hard", "kube-reserved", "system-reserved"])],
    examples: """
      -- Node --
      status.capacity: {cpu: "4", memory: 16Gi}
      # passes
      -- KubeletConfiguration --
      kubeReserved: {cpu: 200m, memory: 500Mi}
      # fails
      -- KubeletConfiguration --
      kubeReserved: {cpu: ↓"200"}
      """,
    further: """
      # fails
      -- KubeletConfiguration --
      evictionHard: {nodefs.available: ↓90%}
      # passes: this turns the threshold off
      -- KubeletConfiguration --
      evictionHard: {imagefs.available: 100%}
      """,
    judging: \.kubelets
  ) { kubelet, cluster in
    judge("eviction-hard", of: kubelet) { hard in
      let node = cluster.host(named: kubelet.host)?.node
      for option in [
        hard, kubelet["eviction-soft"], kubelet["kube-reserved"], kubelet["system-reserved"],
      ] {
        let map = option.map
        for key in map.keys.sorted() {
          let value = map[key] ?? ""
          let place = option.values.first { $0.value.hasPrefix(key) }?.location ?? option.location
          if value.hasSuffix("%"), let share = Int(value.dropLast()), (51..<100).contains(share) {
            return .fails("evicts pods as soon as \(key) is below \(value)", at: place)
          }
          let resource = key == "memory.available" ? "memory" : key
          if let amount = Quantity(value), let capacity = node?.capacity(resource),
            capacity > .zero, amount >= capacity
          {
            return .fails(
              "withholds \(value) of \(resource) from pods, but the node has only \(capacity)",
              at: place)
          }
        }
      }
      return .passes
    }
  }
}
