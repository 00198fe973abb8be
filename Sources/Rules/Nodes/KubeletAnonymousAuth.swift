import Flags
import Inventory

extension Nodes {
  static let kubeletAnonymousAuth = Rule(
    "nodes/kubelet-anonymous-auth",
    title: "Kubelets reject anonymous requests",
    problem: "Kubelet accepts anonymous requests",
    severity: .high,
    why: """
      If a kubelet accepts anonymous requests, only its authorization mode stops anyone on the \
      network from running commands in its containers. The kubelet accepts such commands on port \
      10250.
      """,
    fix: Fix(
      """
      Set authentication.anonymous.enabled to false in the KubeletConfiguration, or set \
      --anonymous-auth=false. Before you do, set clientCAFile on the kubelet and \
      --kubelet-client-certificate on the API server; otherwise kubectl logs and kubectl exec \
      fail.
      """,
      .set("anonymous-auth", to: "false")),
    aliases: [
      "CIS 4.2.1", "C-0069", "C-0172", "KCV-0079", "CKV_K8S_138", "kubelet_anonymous_auth",
    ],
    needs: [.kubelet],
    examples: """
      # passes
      -- KubeletConfiguration --
      authentication.anonymous.enabled: false
      # fails
      -- KubeletConfiguration --
      authentication.anonymous.enabled: ↓true
      """,
    further: """
      # passes: with a configuration file, the default is false
      -- KubeletConfiguration --
      # fails
      w-1$ kubelet ↓--anonymous-auth=true --config=/var/lib/kubelet/config.yaml
      # fails
      w-1$ ↓kubelet --kubeconfig=/var/lib/kubelet/kubeconfig
      # fails: drop-ins apply in the order of their names, whatever their folders
      -- hosts/w-1/usr/lib/systemd/system/kubelet.service.d/10-kubeadm.conf --
      [Service]
      ExecStart=
      ExecStart=/usr/bin/kubelet --anonymous-auth=false
      -- hosts/w-1/etc/systemd/system/kubelet.service.d/20-flags.conf --
      [Service]
      ExecStart=
      ExecStart=/usr/bin/kubelet ↓--anonymous-auth=true
      # not assessed: a shell adds flags
      -- hosts/w-1/etc/systemd/system/kubelet.service --
      [Service]
      ExecStart=/bin/sh -c 'exec /usr/bin/kubelet --v=2 $ARGS'
      # not assessed
      w-1$ kubelet --config=/var/lib/kubelet/config.yaml
      """,
    judging: \.kubelets
  ) { kubelet, cluster in
    judge("anonymous-auth", of: kubelet) { option in
      guard option.bool == true else { return .passes }
      return .fails(
        "accepts anonymous requests\(reason(option, of: kubelet))",
        at: cluster.place(of: option, on: kubelet))
    }
  }
}
