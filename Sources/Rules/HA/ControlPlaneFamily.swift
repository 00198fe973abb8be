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

  /// All nodes as one subject.
  var nodesTogether: [WholeCluster] { asWhole("nodes", at: nodes.first?.location) }
}

extension Cluster {
  /// The control-plane components in static pods.
  var staticComponents: [Component] {
    (apiServers + controllerManagers + schedulers + etcdProcesses).filter { component in
      component.source == .staticPod && !component.isHiddenByManager
        // OpenShift and kOps write such pods themselves, and undo changes.
        && (component.pod?.containers.count == 1
          || component.container != nil && !isOpenShift && installer != .kops)
        // Bootstrap pods are gone after the first reboot.
        && !component.location.path.pieces("/").suffix(2).contains { $0.holds("bootstrap") }
        && !component.host.holds("bootstrap")
    }
  }
}
