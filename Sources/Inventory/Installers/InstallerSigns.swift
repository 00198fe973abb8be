import Flags
import Kubernetes
import Text

/// Tells an installer by its marks in one group, label, path, image or address.
enum InstallerSigns {
  /// The installer whose own objects have this API group.
  static func installer(ofGroup group: String) -> Installer? {
    groups.first { $0.mark == group || $0.mark.hasPrefix(".") && group.hasSuffix($0.mark) }?
      .installer
  }

  /// The installer of a document that has no group, with what to call it.
  static func installer(ofDocument object: Object) -> (Installer, what: String)? {
    if object.kind == InstallerDocuments.rancher {
      return object.file.path.holds("rke2/config.yaml")
        ? (.rke2, "an RKE2 config.yaml") : (.k3s, "a k3s config.yaml")
    }
    if object.kind == InstallerDocuments.talosPatch && InstallerDocuments.isTalosPatch(object.node)
      || Talos.hasOptions(object)
    {
      return (.talos, "a Talos machine configuration patch")
    }
    return documents.first { $0.mark.key == object.kind }.map { ($0.installer, $0.mark.value) }
  }

  static func installer(ofCertificates folder: String) -> Installer? {
    certificates.first { $0.mark == folder }?.installer
  }

  /// The installer that has an object of this kind and name.
  static func installer(ofObject object: Object) -> Installer? {
    let title = "\(object.kind) \(object.name)"
    return objects.first { $0.mark == title }?.installer
  }

  /// The installer that puts such a label or annotation on nodes.
  static func installer(ofNodeKey key: String) -> Installer? {
    nodeKeys.first { key.hasPrefix($0.mark) }?.installer
  }

  /// The installer that puts such a label or annotation on pods and workloads.
  static func installer(ofPodKey key: String) -> Installer? {
    podKeys.first { key.hasPrefix($0.mark) }?.installer
  }

  /// The installer in a kubelet's version or in the name of the operating system.
  static func installer(ofNodeInfo text: String) -> Installer? {
    nodeInfo.first { text.holds($0.mark) }?.installer
  }

  static func installer(ofImage image: String) -> Installer? {
    images.first { image.holds($0.mark) }?.installer
  }

  /// The installer whose directory stands in the value of an option, and the directory.
  static func installer(ofValue value: String) -> (Installer, path: String)? {
    values.first { value.holds($0.mark) }.map { ($0.installer, $0.mark.description) }
  }

  /// The installer whose program a systemd unit runs.
  static func installer(ofCommand name: some StringProtocol) -> Installer? {
    commands.first { $0.mark == name }?.installer
  }

  /// The provider in whose domain an API server is, or that named the cluster.
  static func installer(ofServer server: String, named name: String) -> Installer? {
    let host = URLHost.of(server) ?? server
    return servers.first { host.hasSuffix($0.mark) }?.installer
      ?? clusters.first { name.hasPrefix($0.mark) }?.installer
  }

  /// The installer that puts a file at such a path.
  static func installer(ofPath path: String) -> (Installer, part: String)? {
    paths.first { path.holds($0.mark) }.map { ($0.installer, $0.mark.description) }
  }

  private typealias Signs<Mark> = [(mark: Mark, installer: Installer)]

  private static let groups = signs(\.groups)
  private static let documents = signs { Array($0.documents) }
  private static let certificates = signs(\.certificates)
  private static let objects = signs(\.objects)
  private static let nodeKeys = signs(\.nodeKeys)
  private static let podKeys = signs(\.podKeys)
  private static let nodeInfo = signs(\.nodeInfo)
  private static let images = signs(\.images)
  private static let values = signs(\.values)
  private static let commands = signs(\.commands)
  private static let servers = signs(\.servers)
  private static let clusters = signs(\.clusters)
  private static let paths = signs(\.paths)

  /// One kind of mark of all installers.
  private static func signs<Mark>(_ kind: (InstallerMarks) -> [Mark]) -> Signs<Mark> {
    Installer.allCases.flatMap { installer in
      kind(installer.facts.marks).map { ($0, installer) }
    }
  }
}
