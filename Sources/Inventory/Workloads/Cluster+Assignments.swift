public import Kubernetes
import Text
import YAML

extension Cluster {
  /// Whether Assigns of Gatekeeper give each of the containers this value in its security context.
  /// `field` is a path such as `capabilities.drop`.
  ///
  /// Source: open-policy-agent.github.io/gatekeeper, "Mutation".
  public func assigns(
    _ value: String, to field: String, of containers: [Container], in workload: Workload
  ) -> Bool {
    let assigns = objects("Assign", group: "mutations.gatekeeper.sh")
    guard !assigns.isEmpty, !workload.object.isFromCluster else { return false }
    return containers.allSatisfy { container in
      let list = container.role == .main ? "spec.containers" : "spec.initContainers"
      return assigns.contains { assign in
        let location = (assign.spec["location"]?.text ?? "").filter { $0 != " " }
        let assigned = assign.spec["parameters"]["assign"]["value"]
        return location == "\(list)[name:*].securityContext.\(field)"
          && ([assigned] + assigned.items).contains { $0?.text == value }
          && assign.spec["parameters"]["pathTests"].items.allSatisfy { test in
            let path = test["subPath"]?.text?.filter { $0 != " " }
            return test["condition"]?.text == "MustExist"
              ? path == list || path == "\(list)[name:*]" : path == location
          }
          && Self.matches(assign.spec["match"], podsOf: workload)
      }
    }
  }

  /// false also where the names of the pods or the labels of their namespace decide.
  private static func matches(_ match: Node?, podsOf workload: Workload) -> Bool {
    func lists(_ key: String) -> Bool {
      match[key].items.compactMap(\.text).contains {
        Glob($0.utf8).matches(ArraySlice((workload.namespace ?? "").utf8))
      }
    }
    if workload.namespace == nil, match["excludedNamespaces"] != nil { return false }
    if let selector = LabelSelector(match["labelSelector"]) {
      let labels = workload.template.labels
      guard !selector.node.holdsUnknown, selector.matches(labels),
        !labels.pairs.contains(where: { hasPlaceholder($0.value) })
      else { return false }
    }
    return match["namespaceSelector"] == nil && match["name"] == nil
      && (match["namespaces"].items.isEmpty || lists("namespaces")) && !lists("excludedNamespaces")
  }
}
