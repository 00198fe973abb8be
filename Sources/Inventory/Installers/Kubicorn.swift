import Flags
import Kubernetes

/// kubicorn, which is no longer developed and leaves a cluster of kubeadm.
enum Kubicorn: InstallerFacts {
  static let name = "kubicorn"
  static let marks = InstallerMarks(
    documents: [InstallerDocuments.kubicorn: "kubicorn state"])

  static func options(of program: Program, in _: [Object] = []) -> OptionMapping? {
    Kubeadm.options(of: program)
  }
}
