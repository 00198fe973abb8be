import Inventory
import Kubernetes
import Text
import YAML

/// A ClusterConfiguration, from which kubeadm regenerates the static pod manifests in each upgrade.
struct KubeadmConfiguration: ObjectSubject {
  let object: Object

  /// The values of `apiServer.extraArgs` by their flags: a map up to v1beta3, a list since.
  var arguments: [(flag: String, value: Node)] {
    let list = object.node["apiServer"]["extraArgs"]
    return list.entries.map { ($0.key, $0.value) }
      + list.items.compactMap { item in item["value"].map { (item["name"]?.text ?? "", $0) } }
  }
}

extension Cluster {
  /// Those in the ConfigMap kubeadm-config, which upgrades read; files only if there is none.
  var kubeadmConfigurations: [KubeadmConfiguration] {
    let all = configurations("ClusterConfiguration").filter { $0.group == "kubeadm.k8s.io" }
    let stored = all.filter { $0.file.enclosing != nil }
    return (stored.isEmpty ? all : stored).map(KubeadmConfiguration.init)
  }

  /// Whether kubeadm changes the static pods with patches, which can add flags and volumes.
  var hasKubeadmPatches: Bool {
    configurations.contains { document in
      document.group == "kubeadm.k8s.io"
        && [document.node, document.node["apply"], document.node["node"]].contains {
          $0["patches"].given != nil
        }
    }
  }
}
