import Flags
import Inventory
import Kubernetes
import Text

extension Host {
  /// Where findings about the host point: its API server, another component or its Node object.
  var subjectLocation: Location {
    let component = component(.kubeAPIServer) ?? components.first
    return component?.location ?? node?.location ?? location
  }
}

extension Cluster {
  /// The control plane as one subject.
  var controlPlane: [WholeCluster] {
    asWhole("control plane", at: controlPlaneHosts.first?.subjectLocation)
  }

  /// The nodes that accept ordinary pods as one subject.
  var workersTogether: [WholeCluster] {
    asWhole("workers", at: placement.schedulableNodes.first?.location)
  }
}
