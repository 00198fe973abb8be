import Inventory
import Kubernetes
import Text
import YAML

extension Nodes {
  static let supportedSystems = Rule(
    "nodes/supported-systems",
    title: "Nodes run a supported operating system",
    problem: "Operating system is end-of-life",
    severity: .medium, urgency: .dated,
    why: """
      An operating system past its end of life gets no security fixes for the kernel that all \
      containers share. Newer versions of Kubernetes and containerd are not tested with it.
      """,
    fix: """
      Replace the nodes one at a time with nodes that run a supported release. A support contract, \
      such as Ubuntu Pro, can buy you time.
      """,
    aliases: ["node-os-lifecycle"],
    needs: [.nodes],
    examples: """
      # passes
      -- Node --
      status: {nodeInfo: {osImage: Ubuntu 24.04.3 LTS}}
      # fails
      -- Node --
      status: {nodeInfo: {osImage: ↓Ubuntu 18.04.6 LTS}}
      """,
    further: """
      # fails
      -- Node --
      status: {nodeInfo: {osImage: ↓CentOS Linux 7 (Core)}}
      # fails
      -- Node --
      status: {nodeInfo: {osImage: ↓Debian GNU/Linux 10 (buster)}}
      # passes
      -- Node --
      status: {nodeInfo: {osImage: Amazon Linux 2023.9.20251110}}
      # passes: its version is not the operating system's
      -- Node --
      status: {nodeInfo: {osImage: Red Hat Enterprise Linux CoreOS 9.6.20251105-0 (Plow)}}
      # not assessed: no dates are known
      -- Node --
      status: {nodeInfo: {osImage: Example OS 3}}
      # not applicable
      -- Node --
      # fails: it has the packages of Debian
      -- Node --
      status: {nodeInfo: {osImage: ↓Raspbian GNU/Linux 10 (buster)}}
      # fails
      -- Node --
      status: {nodeInfo: {osImage: ↓Fedora Linux 38 (Server Edition)}}
      # fails: its updates have stopped
      -- Node --
      status.nodeInfo.osImage: ↓Fedora CoreOS 38.20230819.3.0
      """,
    judging: \.nodes
  ) { node, cluster in
    guard let image = node.nodeInfo["osImage"], let text = image.text, !text.isEmpty else {
      return .notApplicable
    }
    let name = text.replacing("Raspbian", with: "Debian")
      .replacing("Fedora CoreOS", with: "Fedora Linux")
    guard let system = systems.first(where: { $0.is(name) }), let end = Timestamp(system.end) else {
      if living.contains(where: text.hasPrefix) { return .passes }
      return .notAssessed(missing: .other("the end of life of \(text)"))
    }
    return end < cluster.now
      ? .fails("runs \(text), which reached end of life on \(end.date)", at: image.location)
      : .passes
  }

  /// Systems that are updated as a whole, so that their image does not tell of an end.
  private static let living = [
    "Red Hat Enterprise Linux CoreOS", "Fedora CoreOS", "Flatcar", "Container-Optimized OS",
    "Bottlerocket", "Talos", "NixOS", "Arch Linux", "Wolfi", "SUSE Linux Enterprise Micro",
    "openSUSE MicroOS", "openSUSE Tumbleweed",
  ]

  private struct OperatingSystem {
    /// What `osImage` begins with; a digit after it would be of another release.
    let name: String
    /// The end of the free standard support.
    let end: String

    func `is`(_ image: String) -> Bool {
      guard image.hasPrefix(name) else { return false }
      let next = image.utf8.dropFirst(name.utf8.count).first
      return next.map { !(UInt8(ascii: "0")...UInt8(ascii: "9")).contains($0) } ?? true
    }
  }

  /// From ubuntu.com/about/release-cycle, wiki.debian.org/LTS, centos.org, access.redhat.com,
  /// aws.amazon.com/amazon-linux-2/faqs, endoflife.date/fedora, and en.opensuse.org/Lifetime, December 2026.
  private static let systems = [
    OperatingSystem(name: "Ubuntu 16.04", end: "2021-04-30"),
    OperatingSystem(name: "Ubuntu 18.04", end: "2023-05-31"),
    OperatingSystem(name: "Ubuntu 20.04", end: "2025-05-31"),
    OperatingSystem(name: "Ubuntu 22.04", end: "2027-06-01"),
    OperatingSystem(name: "Ubuntu 22.10", end: "2023-07-20"),
    OperatingSystem(name: "Ubuntu 23.04", end: "2024-01-20"),
    OperatingSystem(name: "Ubuntu 23.10", end: "2024-07-12"),
    OperatingSystem(name: "Ubuntu 24.04", end: "2029-05-31"),
    OperatingSystem(name: "Ubuntu 24.10", end: "2025-07-10"),
    OperatingSystem(name: "Ubuntu 25.04", end: "2026-01-17"),
    OperatingSystem(name: "Ubuntu 25.10", end: "2026-07-01"),
    OperatingSystem(name: "Ubuntu 26.04", end: "2031-04-30"),
    OperatingSystem(name: "Debian GNU/Linux 9", end: "2022-07-01"),
    OperatingSystem(name: "Debian GNU/Linux 10", end: "2024-06-30"),
    OperatingSystem(name: "Debian GNU/Linux 11", end: "2026-08-31"),
    OperatingSystem(name: "Debian GNU/Linux 12", end: "2028-06-30"),
    OperatingSystem(name: "Debian GNU/Linux 13", end: "2030-06-30"),
    OperatingSystem(name: "Fedora Linux 35", end: "2022-12-13"),
    OperatingSystem(name: "Fedora Linux 36", end: "2023-05-16"),
    OperatingSystem(name: "Fedora Linux 37", end: "2023-12-05"),
    OperatingSystem(name: "Fedora Linux 38", end: "2024-05-21"),
    OperatingSystem(name: "Fedora Linux 39", end: "2024-11-26"),
    OperatingSystem(name: "Fedora Linux 40", end: "2025-05-13"),
    OperatingSystem(name: "Fedora Linux 41", end: "2025-12-15"),
    OperatingSystem(name: "Fedora Linux 42", end: "2026-05-28"),
    OperatingSystem(name: "Fedora Linux 43", end: "2026-12-02"),
    OperatingSystem(name: "CentOS Linux 7", end: "2024-06-30"),
    OperatingSystem(name: "CentOS Linux 8", end: "2021-12-31"),
    OperatingSystem(name: "CentOS Stream 8", end: "2024-05-31"),
    OperatingSystem(name: "CentOS Stream 9", end: "2027-05-31"),
    OperatingSystem(name: "Red Hat Enterprise Linux Server 7", end: "2024-06-30"),
    OperatingSystem(name: "Red Hat Enterprise Linux 8", end: "2029-05-31"),
    OperatingSystem(name: "Red Hat Enterprise Linux 9", end: "2032-05-31"),
    OperatingSystem(name: "Oracle Linux Server 7", end: "2024-12-31"),
    OperatingSystem(name: "CBL-Mariner", end: "2025-11-30"),
    OperatingSystem(name: "Amazon Linux 2023", end: "2029-06-30"),
    OperatingSystem(name: "Amazon Linux 2", end: "2026-06-30"),
    OperatingSystem(name: "openSUSE Leap 15.4", end: "2023-12-07"),
    OperatingSystem(name: "openSUSE Leap 15.5", end: "2024-12-31"),
    OperatingSystem(name: "openSUSE Leap 15.6", end: "2026-04-30"),
  ]
}
