public import Text
import YAML

/// The sections in which kops changes the Cluster's `spec.kubelet` for some of the nodes.
public final class KubeletOverrides: Sendable {
  /// The location of the kubelet that has only `spec.kubelet`.
  public let base: Location
  private let master: Node?
  private let masterKey: String
  private let group: KopsGroup?

  init(base: Location, master: Node?, masterKey: String, group: KopsGroup?) {
    self.base = base
    self.master = master
    self.masterKey = masterKey
    self.group = group
  }

  /// An instruction for `spec.kubelet`, changed to name the section that has the value at a place.
  public func instruction(_ text: String, forValueAt place: Location) -> String {
    func isIn(_ section: Node?) -> Bool {
      (section?.descendants() ?? []).dropFirst().contains {
        $0.node.location.file === place.file && $0.node.location.offset == place.offset
      }
    }
    if let group, isIn(group.kubelet) {
      return text.replacing(
        Kops.document, with: "the InstanceGroup (kops edit instancegroup \(group.name))")
    }
    return isIn(master) ? text.replacing("spec.kubelet.", with: "spec.\(masterKey).") : text
  }
}
