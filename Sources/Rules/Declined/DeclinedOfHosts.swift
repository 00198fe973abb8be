extension Catalog {
  /// Checks of machines that need more than collected files.
  static let hosts = [
    DeclinedCheck(
      [
        "CIS 1.1.1..1.1.21", "CIS 4.1.1..4.1.10", "C-0092..C-0112", "C-0162..C-0171", "C-0235",
        "C-0238", "KCV-0048..KCV-0078", "file_permissions_*", "file_owner_*",
        "file_groupowner_*",
      ],
      asks: "Control plane files have strict permissions and owners",
      reason: """
        A copied file has the permissions of the copy, so this can be checked only on the machine \
        itself. Anyone who can read these files there is already root.
        """),
    DeclinedCheck(
      [
        "NumCPU", "Mem", "SystemVerification", "boot-config", "hostKernelConfigs", "hostCPU",
        "hostMemory",
      ],
      asks: "The machine has the CPUs, memory and kernel that kubeadm requires",
      reason: """
        kubeadm checks these properties of the running machine before it installs Kubernetes.
        """),
    DeclinedCheck(
      [
        "ip-forward", "br-netfilter", "FileContent ip_forward", "sysctl", "inotify",
        "kubelet_enable_protect_kernel_sysctl_*",
      ],
      asks: "Kernel parameters have the values that networking and kubelets require",
      reason: """
        These are live kernel values. The kubelet checks its own parameters at every start \
        (nodes/kernel-defaults).
        """),
    DeclinedCheck(
      ["time-drift", "hostTime", "chrony"],
      asks: "The clocks of all machines are synchronized",
      reason: "This check has to read two clocks at the same time."),
    DeclinedCheck(
      ["Firewalld", "Port-*", "ports", "tcpPortStatus", "FileExisting-*"],
      asks: "Ports are open, and the programs that kubeadm calls are installed",
      reason: """
        kubeadm checks these properties of the running machine before it installs Kubernetes.
        """),
    DeclinedCheck(
      ["is-selinux-enforcing", "kured", "partition_for_var_log_*", "diskUsage"],
      asks: "SELinux is enforcing, reboots are coordinated, disks have partitions and free space",
      reason: "These are properties of a running machine, which are not in its files."),
  ]
}
