import Flags
import Inventory
import Kubernetes
import Text

extension Versioned {
  /// For the manifests of a project that a kustomization or a script takes from a URL.
  init(remote name: String, at location: Location, _ value: Value) {
    let source = location.path.hasSuffix(".sh") ? "script" : "remote base"
    self.init(title: "the \(source) for \(name)", location: location, value: value, isRemote: true)
  }
}
