import Kubernetes
import Text
import YAML

extension Cluster {
  /// Whether Talos is configured with a document for each program, as since 1.14.
  public var hasTalosDocuments: Bool { Talos.isSplit(read.configurations) }

  /// Whether a patch for Talos has the key that encrypts Secrets.
  public var patchesKeyOfTalos: Bool {
    talosPatches.contains { patch in
      let key =
        patch["cluster"]["secretboxEncryptionSecret"] ?? patch["cluster"]["aescbcEncryptionSecret"]
      return key?.text?.isEmpty == false
    }
  }

  /// How many machines the patches name that hold one virtual address of a control plane.
  var talosMachinesWithAddress: Int {
    var names: [String: Set<String>] = [:]
    for patch in talosPatches {
      let network = patch["machine"]["network"]
      guard let name = network["hostname"]?.text else { continue }
      for interface in network["interfaces"].items {
        if let address = interface["vip"]["ip"]?.text { names[address, default: []].insert(name) }
      }
    }
    return names.values.map(\.count).max() ?? 0
  }

  /// Without those in the folder of another environment.
  private var talosPatches: [Node] {
    let documents = talosConfigurations.map(\.node)
    let ranks = documents.filter { $0["version"] != nil }.map { EnvironmentRank($0.location.path) }
    return (read.possibleTalosPatches + documents).filter { patch in
      let rank = EnvironmentRank(patch.location.path)
      return patch["version"] == nil && (rank == .unknown || ranks.contains(rank))
    }
  }
}
