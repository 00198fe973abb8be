import Text

/// The host that a file is from, judged by its path.
enum HostPath {
  /// Whether the path is in a folder from which the components on a host read their files.
  static func isOfComponent(_ path: String) -> Bool {
    path.holds("etc/kubernetes/") || path.holds("var/lib/kubelet/")
  }

  /// The name after `hosts/` in the path; nil when there is none.
  static func host(of path: String) -> String? {
    guard path.holds("hosts/") else { return nil }
    let parts = path.pieces("/")
    guard let index = parts.lastIndex(of: "hosts"), index + 2 < parts.count else { return nil }
    return String(parts[index + 1])
  }

  /// What follows `hosts/` in the path: the name of the host, and the path on that host.
  static func hostAndPath(of path: String) -> String? {
    let parts = path.pieces("/")
    return parts.lastIndex(of: "hosts").map { parts[($0 + 1)...].joined(separator: "/") }
  }

  /// The folder that stands for the root of a host's file system: what is left of the path when
  /// the folders that every host has are taken away.
  static func root(of path: String) -> String {
    var parts = path.pieces("/").dropLast().map(String.init)
    // The kubelet reads the folders in the one for its drop-ins, whatever their names.
    if let dropIns = parts.firstIndex(of: "kubelet.conf.d") { parts.removeSubrange(dropIns...) }
    while let last = parts.last, common.contains(last) || last.hasSuffix(".service.d") {
      parts.removeLast()
    }
    return parts.joined(separator: "/")
  }

  /// A key for indexes of what a host has by a name; the same for all files of one host.
  static func key(of file: SourceFile, _ name: Substring = "") -> String {
    let place = host(of: file.path) ?? "/" + root(of: file.path)
    return "\(place)\n\(name)"
  }

  /// Whether one file is in a folder and the other in its `etcd` folder, as the two `ca.crt` of
  /// kubeadm are.
  static func areTwins(_ a: String, _ b: String) -> Bool {
    let (one, other) = (a.pieces("/").dropLast(), b.pieces("/").dropLast())
    guard let first = one.last, let second = other.last, first != second else { return false }
    if first == "etcd" { return one.dropLast().last == second }
    return second == "etcd" && other.dropLast().last == first
  }

  private static let common: Set<String> = [
    "etc", "kubernetes", "manifests", "systemd", "system", "pki", "var", "lib", "usr", "opt",
    "kubelet", "default", "sysconfig", "etcd", "cfg", "config", "kube-apiserver",
    "kube-controller-manager", "kube-scheduler", "kube-proxy", "ssl", "addons", "conf", "configs",
    "service", "units", "systemd-units",
  ]
}
