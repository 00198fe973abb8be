public import Kubernetes
public import YAML

extension Object {
  /// The `spec` of an Application of Argo CD, or that of the template in an ApplicationSet.
  public var applicationSpec: Node? { kind == "ApplicationSet" ? spec["template"]["spec"] : spec }

  /// The sources from which Argo CD deploys. If there are `sources`, it ignores `source`.
  ///
  /// https://argo-cd.readthedocs.io/en/stable/user-guide/multiple_sources/
  public var argoSources: [Node] {
    let spec = applicationSpec
    return spec["sources"].given?.items ?? [spec["source"].given].compactMap(\.self)
  }
}
