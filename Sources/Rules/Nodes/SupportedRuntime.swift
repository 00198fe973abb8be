import Flags
import Inventory
import Kubernetes
import Text
import YAML

extension Nodes {
  static let supportedRuntime = Rule(
    "nodes/supported-runtime",
    title: "Nodes run a supported container runtime",
    problem: "Container runtime is end-of-life",
    severity: .medium, urgency: .dated,
    why: """
      A container runtime past its end of life gets no security fixes, not even for container \
      escapes. Newer kubelets also drop support for old runtimes: Kubernetes 1.24 removed \
      dockershim.
      """,
    fix: """
      Drain the node, and install a supported release of containerd or CRI-O. Where the runtime is \
      bundled, as in k3s, RKE2, Talos and managed nodes, upgrade the distribution or the node \
      image instead.
      """,
    aliases: ["C-0079", "C-0087"],
    needs: [.nodes],
    examples: """
      # passes
      -- Node --
      status.nodeInfo:
        containerRuntimeVersion: containerd://2.3.2
        kubeletVersion: v1.35.2
      # fails
      -- Node --
      status.nodeInfo:
        containerRuntimeVersion: ↓containerd://1.6.33
        kubeletVersion: v1.35.2
      """,
    further: """
      # fails
      -- Node --
      status.nodeInfo:
        containerRuntimeVersion: ↓docker://20.10.24
        kubeletVersion: v1.23.17
      # passes
      -- Node --
      status.nodeInfo:
        containerRuntimeVersion: cri-o://1.35.1
        kubeletVersion: v1.35.2
      # fails
      -- Node --
      status.nodeInfo:
        containerRuntimeVersion: ↓containerd://1.5.9
        kubeletVersion: v1.24.17
      # fails
      -- Node --
      status.nodeInfo:
        containerRuntimeVersion: ↓cri-o://1.29.1
        kubeletVersion: v1.35.2
      # passes: cri-dockerd replaces dockershim
      -- Node --
      status.nodeInfo:
        containerRuntimeVersion: docker://28.1.1
        kubeletVersion: v1.35.2
      # not applicable
      -- Node --
      """,
    judging: \.nodes
  ) { node, cluster in
    guard let field = node.nodeInfo["containerRuntimeVersion"], let text = field.text,
      let colon = text.firstIndex(of: ":")
    else { return .notApplicable }
    let name = text[..<colon]
    let kubelet = node.nodeInfo["kubeletVersion"]?.text.flatMap { Version($0) }
    if name == "docker", let kubelet, kubelet < Version(major: 1, minor: 24) {
      return .fails(
        "runs \(text) with dockershim, which was removed in Kubernetes 1.24", at: field.location,
        fix: """
          Drain the node, install containerd with its CRI plugin enabled, and start the kubelet \
          with --container-runtime=remote and \
          --container-runtime-endpoint=unix:///run/containerd/containerd.sock. With kubeadm, also \
          put this socket in the Node's kubeadm.alpha.kubernetes.io/cri-socket annotation.
          """)
    }
    let isContainerd = name == "containerd"
    guard isContainerd || name == "cri-o", let version = Version(text[colon...].dropFirst(3))
    else { return .passes }
    if isContainerd, version.release < Version(major: 1, minor: 6) {
      return .fails("runs \(text), which reached end of life years ago", at: field.location)
    }
    // CRI-O follows the releases of Kubernetes.
    let last =
      isContainerd ? Releases.containerd.endOfLife(of: version) : cluster.endOfLife(of: version)
    guard let end = last, end < cluster.now else { return .passes }
    // versions/supported reports the version of the kubelet.
    if !isContainerd, version.release == kubelet?.release { return .notApplicable }
    return .fails("runs \(text), which reached end of life on \(end.date)", at: field.location)
  }
}
