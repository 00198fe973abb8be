import Kubernetes
import Text
import YAML

// kubernetes `pkg/apis/rbac/validation/validation.go`

extension Review {
  /// `ValidateRole`, `ValidateClusterRole` and `ValidatePolicyRule`.
  mutating func role() {
    let isOfCluster = object.kind == "ClusterRole"
    for rule in object.node["rules"].items where rule.isMapping {
      if rule["verbs"].items.isEmpty { miss("verbs", in: rule) }
      if let urls = rule["nonResourceURLs"], !urls.items.isEmpty {
        if !isOfCluster {
          refuse(urls, "may only be set in a ClusterRole")
        } else if ["apiGroups", "resources", "resourceNames"]
          .contains(where: { !rule[$0].items.isEmpty })
        {
          refuse(urls, "may not be set with resources in one rule")
        }
        continue
      }
      for key in ["apiGroups", "resources"] where rule[key].items.isEmpty { miss(key, in: rule) }
    }
    if let aggregation = object.node.field("aggregationRule") {
      let selectors = aggregation["clusterRoleSelectors"].items
      if selectors.isEmpty { miss("clusterRoleSelectors", in: aggregation) }
      for selector in selectors { self.selector(selector) }
    }
  }

  /// `ValidateRoleBinding`, `ValidateClusterRoleBinding` and `ValidateRoleBindingSubject`.
  mutating func binding() {
    let isOfCluster = object.kind == "ClusterRoleBinding"
    let group = "rbac.authorization.k8s.io"
    if let role = require("roleRef", in: object.node) {
      choose(role["apiGroup"], [group])
      notEmpty("kind", in: role)
      choose(role["kind"], isOfCluster ? ["ClusterRole"] : ["Role", "ClusterRole"])
      if let name = require("name", in: role) { form(.segment, name) }
    }
    for subject in object.node["subjects"].items where subject.isMapping {
      let name = require("name", in: subject)
      let kind = subject["kind"]
      notEmpty("kind", in: subject)
      choose(kind, ["ServiceAccount", "User", "Group"])
      guard kind?.text == "ServiceAccount" else {
        choose(subject["apiGroup"], [group])
        continue
      }
      form(.subdomain, name)
      if let own = subject["apiGroup"], !own.isBlank {
        refuse(own, "may not be set for a ServiceAccount")
      }
      if isOfCluster { require("namespace", in: subject) }
    }
  }
}
