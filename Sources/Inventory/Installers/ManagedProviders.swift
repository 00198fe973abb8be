public import Kubernetes
import YAML

/// Amazon EKS, with the nodes of eksctl.
enum EKS: InstallerFacts {
  static let name = "Amazon EKS"
  static let isManaged = true
  static let marks = InstallerMarks(
    nodeKeys: ["eks.amazonaws.com/", "alpha.eksctl.io/"],
    nodeInfo: ["-eks-"],
    servers: [".eks.amazonaws.com"])
}

extension EKS {
  /// The configurations of eksctl whose paths name no environment other than production.
  static func plans(among configurations: [Object]) -> [Object] {
    configurations.filter { $0.group == "eksctl.io" && Draft.mayBeForProduction($0) }
  }
}

extension Cluster {
  /// The configurations of eksctl for production, if their cluster may have a public endpoint.
  public var eksctlClusters: [Object] {
    EKS.plans(among: configurations("ClusterConfig"))
      .filter { $0.node["privateCluster"]["enabled"]?.bool != true }
  }
}

enum GKE: InstallerFacts {
  static let name = "Google GKE"
  static let isManaged = true
  static let marks = InstallerMarks(
    nodeKeys: ["cloud.google.com/gke-"], nodeInfo: ["-gke."], servers: [".gke.goog"],
    clusters: ["gke_"])
}

enum AKS: InstallerFacts {
  static let name = "Azure AKS"
  static let isManaged = true
  static let marks = InstallerMarks(
    nodeKeys: ["kubernetes.azure.com/"], servers: [".azmk8s.io"])
}

enum DOKS: InstallerFacts {
  static let name = "DigitalOcean Kubernetes"
  static let isManaged = true
  static let marks = InstallerMarks(
    nodeKeys: ["doks.digitalocean.com/"], servers: [".k8s.ondigitalocean.com"])
}

enum Kapsule: InstallerFacts {
  static let name = "Scaleway Kapsule"
  static let isManaged = true
  static let marks = InstallerMarks(nodeKeys: ["k8s.scaleway.com/"], servers: [".scw.cloud"])
}

enum OKE: InstallerFacts {
  static let name = "Oracle OKE"
  static let isManaged = true
  static let marks = InstallerMarks(nodeKeys: ["oke.oraclecloud.com/"])
}
