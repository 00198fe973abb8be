import Kubernetes
import Text
import YAML

extension Cluster {
  /// Whether Talos is configured with a document for each program, as since 1.14.
  public var hasTalosDocuments: Bool { Talos.isSplit(read.configurations) }

  /// Whether a patch for Talos has the key that encrypts Secrets.
  public var patchesKeyOfTalos: Bool {
    talosPatches.contains { patch in
      patch["cluster"]["secretboxEncryptionSecret"] ?? patch["cluster"]["aescbcEncryptionSecret"]
        != nil
    }
  }

  /// How many machines the patches name that hold the virtual address of the control plane.
  var talosMachinesWithAddress: Int {
    let names = talosPatches.compactMap { patch -> String? in
      let network = patch["machine"]["network"]
      return network["interfaces"].items.contains { $0["vip"] != nil }
        ? network["hostname"]?.text : nil
    }
    return Set(names).count
  }

  private var talosPatches: [Node] {
    read.possibleTalosPatches + talosConfigurations.map(\.node).filter { $0["version"] == nil }
  }
}
