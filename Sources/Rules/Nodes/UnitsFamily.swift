import Flags
import Inventory
import Text

/// A systemd unit that runs a component or the container runtime.
struct ServiceUnit: Subject {
  let unit: SystemdUnit
  /// `kubelet.service`
  let name: String
  let hostName: String?

  var title: String { hostName.map { "\(name) on \($0)" } ?? name }
  var location: Location { unit.location }
}

extension Cluster {
  /// The units of the node's components, without units that run only once.
  var serviceUnits: [ServiceUnit] {
    let paths: Set<String> = Set(units.map { $0.location.path })
    return units.compactMap { unit in
      let replacement: String = unit.location.path.inEtc
      if replacement != unit.location.path, paths.contains(replacement) { return nil }
      let parts = unit.location.path.pieces("/")
      let file = String(parts.last ?? "")
      let programs = [
        "kubelet", "etcd", "containerd", "crio", "docker", "kube-apiserver", "kube-scheduler",
        "kube-controller-manager", "kube-proxy", "k3s", "k3s-agent", "rke2-server", "rke2-agent",
      ]
      guard file.hasSuffix(".service"), programs.contains(String(file.dropLast(8))),
        !unit.commands("ExecStart").isEmpty, unit.property("Service", "Type") != "oneshot",
        // An empty ExecStart= resets that of another file, to which this one is a drop-in.
        unit.entries.first(where: { $0.key == "ExecStart" })?.value.isEmpty != true
      else { return nil }
      let host = parts.lastIndex(of: "hosts").flatMap { index in
        index + 2 < parts.count ? String(parts[index + 1]) : nil
      }
      return ServiceUnit(unit: unit, name: file, hostName: host)
    }
  }

  /// The drop-ins of a unit, in the order in which systemd reads them.
  func dropIns(of service: ServiceUnit) -> [SystemdUnit] {
    let folder = service.hostName.map { "hosts/\($0)/" } ?? "hosts/"
    let possible = possibleUnits(on: service.hostName)
    let sorted: [SystemdUnit] = possible.filter { unit in
      let path = unit.location.path
      return path.contains("/\(service.name).d/")
        && (path.contains(folder) || !path.holds("hosts/"))
    }.sorted { one, other in
      // By the name of the file; /etc overrides /usr.
      let (a, b) = (one.location.path, other.location.path)
      return (a.lastPiece("/"), b) < (b.lastPiece("/"), a)
    }
    if sorted.isEmpty { return [] }
    let paths: Set<String> = Set(possible.map { $0.location.path })
    var own: [SystemdUnit] = []
    for dropIn in sorted {
      let name = dropIn.location.path.lastPiece("/")
      // It may be next to another unit of the same name.
      let owner = String(dropIn.location.path.dropLast(".d/".count + name.count))
      if paths.contains(owner), owner.inEtc != service.location.path.inEtc { continue }
      if own.last?.location.path.lastPiece("/") == name { own.removeLast() }
      own.append(dropIn)
    }
    return own
  }
}

extension String {
  /// The path of the file that would replace this unit of a package.
  fileprivate var inEtc: String {
    var path = self
    for folder in ["usr/local/lib", "usr/lib", "lib"] {
      path = path.replacing(folder + "/systemd/", with: "etc/systemd/")
    }
    return path
  }
}
