import Flags
import Inventory

extension Nodes {
  static let kubeletAuthorization = Rule(
    "nodes/kubelet-authorization",
    title: "Kubelets authorize requests through the API server",
    problem: "Kubelet allows every request",
    severity: .critical,
    why: """
      With AlwaysAllow, any client that the kubelet accepts can run commands in all containers on \
      the node and read their logs.
      """,
    fix: Fix(
      """
      Set authorization.mode to Webhook in the KubeletConfiguration, or use the flags \
      --authorization-mode=Webhook and --authentication-token-webhook. The user in the API \
      server's --kubelet-client-certificate needs the ClusterRole system:kubelet-api-admin; \
      otherwise kubectl logs and kubectl exec fail.
      """,
      .set("authorization-mode", to: "Webhook")),
    aliases: ["CIS 4.2.2", "C-0173", "KCV-0080", "CKV_K8S_139", "kubelet_authorization_mode"],
    needs: [.kubelet],
    examples: """
      # passes
      -- KubeletConfiguration --
      authorization.mode: Webhook
      # fails
      -- KubeletConfiguration --
      authorization.mode: ↓AlwaysAllow
      """,
    further: """
      # not assessed: the drop-in with the flags is missing
      -- hosts/w-1/usr/lib/systemd/system/kubelet.service --
      [Service]
      ExecStart=/usr/bin/kubelet
      # passes
      -- KubeletConfiguration --
      # fails
      w-1$ ↓kubelet --kubeconfig=/var/lib/kubelet/kubeconfig
      # not assessed
      w-1$ kubelet --config=/var/lib/kubelet/config.yaml
      """,
    judging: \.kubelets
  ) { kubelet, cluster in
    judge("authorization-mode", of: kubelet) { option in
      guard option.value == "AlwaysAllow" else { return .passes }
      return .fails(
        "allows all requests (AlwaysAllow\(reason(option, of: kubelet)))",
        at: cluster.place(of: option, on: kubelet))
    }
  }
}
