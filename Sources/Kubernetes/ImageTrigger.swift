import Text
import YAML

extension Workload {
  /// Whether OpenShift sets the image of the container when an image stream changes, so that the
  /// manifest has a placeholder: mostly a blank.
  ///
  /// openshift/api `apps/v1/types.go`, `DeploymentTriggerImageChangeParams`, and openshift/library-go
  /// `pkg/image/trigger`, whose annotation names the container by its name or number.
  public func hasImageTrigger(for container: Container) -> Bool {
    // In a Template, the workload is one of its objects.
    let owner =
      object.kind == "Template"
      ? object.node["objects"].items.last { $0.location.offset <= template.spec.location.offset }
      : object.node
    if owner["kind"]?.text == "DeploymentConfig" {
      return owner["spec"]["triggers"].items.contains { trigger in
        trigger["imageChangeParams"]["containerNames"].items.contains {
          $0.text == container.name
        }
      }
    }
    guard let triggers = owner["metadata"]["annotations"]["image.openshift.io/triggers"]?.text
    else { return false }
    let text = triggers.filter { $0 != "\\" && $0 != " " }
    for quote in ["\"", "'"] where text.contains("@.name==\(quote)\(container.name)\(quote)") {
      return true
    }
    let list = container.role == .main ? "containers" : "initContainers"
    let place = template.spec[list].items.firstIndex {
      $0["name"]?.text == container.name
    }
    return place.map { text.contains(".\(list)[\($0)].image") } ?? false
  }
}
