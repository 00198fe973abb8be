import Flags
import Inventory
import Kubernetes
import Text

extension Nodes {
  static let agreeingKubelets = Rule(
    "nodes/agreeing-kubelets",
    title: "Kubelets of similar nodes have the same configuration",
    problem: "Kubelets are configured differently",
    severity: .medium, urgency: .other,
    why: """
      If one kubelet has different settings from the rest, pods can fail on this node only, or the \
      node is less protected. The usual cause is a forgotten change, or a manual change during an \
      outage.
      """,
    fix: """
      Drain the node that differs, give its kubelet the same setting as the other nodes of its \
      role, and restart it. If you change cpuManagerPolicy, delete \
      /var/lib/kubelet/cpu_manager_state before the restart. cgroupDriver must match the \
      container runtime.
      """,
    needs: [.kubelet],
    examples: """
      # passes
      -- KubeletConfiguration --
      maxPods: 50
      -- hosts/w-2/var/lib/kubelet/config.yaml --
      apiVersion: kubelet.config.k8s.io/v1beta1
      kind: KubeletConfiguration
      -- hosts/w-3/var/lib/kubelet/config.yaml --
      apiVersion: kubelet.config.k8s.io/v1beta1
      kind: KubeletConfiguration
      # fails
      -- KubeletConfiguration --
      cgroupDriver: systemd
      -- hosts/w-2/var/lib/kubelet/config.yaml --
      apiVersion: kubelet.config.k8s.io/v1beta1
      kind: KubeletConfiguration
      cgroupDriver: systemd
      -- hosts/w-3/var/lib/kubelet/config.yaml --
      apiVersion: kubelet.config.k8s.io/v1beta1
      kind: KubeletConfiguration
      cgroupDriver: ↓cgroupfs
      """,
    further: """
      # fails
      -- KubeletConfiguration --
      clusterDNS: [10.96.0.10]
      -- hosts/w-2/var/lib/kubelet/config.yaml --
      apiVersion: kubelet.config.k8s.io/v1beta1
      kind: KubeletConfiguration
      clusterDNS: [10.96.0.10]
      -- hosts/w-3/var/lib/kubelet/config.yaml --
      apiVersion: kubelet.config.k8s.io/v1beta1
      kind: KubeletConfiguration
      clusterDNS: ↓[10.32.0.10]
      # passes: Go ignores the order of cipher suites
      w-1$ kubelet --tls-cipher-suites=TLS_AES_128_GCM_SHA256,TLS_AES_256_GCM_SHA384
      w-2$ kubelet --tls-cipher-suites=TLS_AES_256_GCM_SHA384,TLS_AES_128_GCM_SHA256
      # not applicable
      -- KubeletConfiguration --
      cgroupDriver: systemd
      # passes: kubeadm fills in the address for the second group
      -- machines.yaml --
      apiVersion: bootstrap.cluster.x-k8s.io/v1beta1
      kind: KubeadmConfig
      metadata: {name: a}
      spec: {joinConfiguration: {nodeRegistration: {kubeletExtraArgs: {cluster-dns: 10.96.0.10}}}}
      ---
      apiVersion: bootstrap.cluster.x-k8s.io/v1beta1
      kind: KubeadmConfig
      metadata: {name: b}
      spec: {joinConfiguration: {nodeRegistration: {name: b}}}
      """,
    judging: \.kubelets
  ) { kubelet, cluster in
    let role = cluster.isOnControlPlane(kubelet)
    // Lazy, because the first of hundreds of peers usually decides.
    let peers = cluster.kubelets.lazy.filter {
      $0.host != kubelet.host && !$0.lacksConfigFile
        && cluster.isOnControlPlane($0) == role
    }
    guard !kubelet.lacksConfigFile, let next = peers.first else { return .notApplicable }
    for name in comparedOptions {
      let option = kubelet[name]
      guard knows(name, of: kubelet), !option.defaultDependsOnVersion else { continue }
      let own = kubelet.options.meaning(of: name)
      let values = peers.filter { knows(name, of: $0) }.map { $0.options.meaning(of: name) }
      // Only the kubelet that differs is reported, not all the others.
      guard let common = values.first, common != own, values.allSatisfy({ $0 == common }),
        !peers.dropFirst().isEmpty || kubelet.host > next.host
      else { continue }
      let value = own.isEmpty ? "no \(name)" : "\(name)=\(own)"
      return .fails(
        "has \(value), but the other kubelets have \(common.isEmpty ? "none" : common)",
        at: cluster.place(of: option, on: kubelet))
    }
    return .passes
  }

  /// Installers work these out on each machine, unless they are told.
  private static func knows(_ name: String, of kubelet: Component) -> Bool {
    let derived = ["cluster-dns", "cluster-domain", "cgroup-driver", "resolv-conf"]
    return !kubelet[name].isUnknown
      && (kubelet[name].isSet || kubelet.source != .installer || !derived.contains(name))
  }

  /// The options that apply to the whole cluster and that no other rule checks. Sizes and
  /// reservations may differ between machines.
  private static let comparedOptions = [
    "authentication-token-webhook", "cluster-dns", "cluster-domain", "cgroup-driver",
    "tls-min-version", "tls-cipher-suites", "resolv-conf", "cpu-manager-policy",
    "topology-manager-policy",
  ]
}

extension Cluster {
  fileprivate func isOnControlPlane(_ kubelet: Component) -> Bool {
    host(named: kubelet.host)?.isControlPlane ?? kubelet.isForControlPlane
  }
}
