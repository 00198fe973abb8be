import Kubernetes
import Text
import YAML

extension Review {
  /// apimachinery `pkg/api/validation/objectmeta.go`, `ValidateObjectMetaAccessor`,
  /// `validateObjectMetaAccessorWithOptsCommon` and `ValidateAnnotations`.
  mutating func metadata() {
    // kubelets take static Pods without a name from installers, and a LimitRange is given one.
    let needsName =
      nameForm != nil && !["Pod", "LimitRange"].contains(object.kind)
      // Other custom kinds may be files for a command, such as istioctl.
      && (!object.isCustomResource
        || object.name.isEmpty && FieldWalk.problems(inAddOn: object) != nil)

    guard let metadata = object.node["metadata"], metadata.isMapping || metadata.isNull else {
      return
    }
    if needsName, metadata["name"]?.isBlank ?? true, metadata["generateName"]?.isBlank ?? true {
      miss("name", in: metadata)
    }
    // The server clears the namespace of an object that is in none, such as a ClusterIssuer.
    let isGlobal = object.kind.hasPrefix("Cluster") && object.kind != "Cluster"
    if object.namespace != nil, !isGlobal { form(.label, metadata["namespace"]) }
    name(metadata["name"])
    // `SimpleNameGenerator` adds five characters to at most 58.
    if metadata["name"] == nil, let start = metadata["generateName"], let text = start.string,
      !hasCapitalPlaceholder(text), let problem = nameForm?.problem("\(text.prefix(58))xxxxx"),
      !text.isEmpty
    {
      refuse(start, problem)
    }
    // `Time.UnmarshalJSON`
    if let time = metadata["creationTimestamp"], let text = time.string, !text.holds(":"),
      !hasCapitalPlaceholder(text), KindNames.isBuiltIn(object.apiVersion)
    {
      refuse(time, "must be a date with a time, or be left out")
    }
    labels(metadata["labels"])
    let ofTemplate = object.kind == "Pod" ? nil : object.template?.node["metadata"]
    labels(ofTemplate["labels"])
    for annotations in [metadata["annotations"], ofTemplate["annotations"]].compactMap({ $0 }) {
      // `ValidateAnnotationsSize`
      let size = annotations.entries.reduce(0) {
        $0 + $1.key.utf8.count + ($1.value.string?.utf8.count ?? 0)
      }
      if size > 262_144 { refuse(annotations, "may have at most 256 KiB") }
      for entry in annotations.entries {
        if let problem = TextForm.qualifiedName.problem(entry.key.lowercased()) {
          refuseKey(entry.key, of: annotations, problem)
        }
      }
    }
    owners(metadata)
    let finalizers = metadata["finalizers"].items
    for finalizer in finalizers { self.finalizer(finalizer) }
    // `ValidateFinalizers`
    if let orphan = finalizers.first(where: { $0.text == "orphan" }),
      finalizers.contains(where: { $0.text == "foregroundDeletion" })
    {
      refuse(orphan, "may not be set with foregroundDeletion")
    }
  }

  /// The name in `ValidateObjectMetaAccessor`.
  private mutating func name(_ name: Node?) {
    // `_` stands for a name that kustomize replaces.
    guard let name, let text = name.string, !text.isEmpty, text != "_",
      !hasCapitalPlaceholder(text)
    else { return }
    if let form = nameForm, let problem = form.problem(text) {
      refuse(name, problem)
    } else if object.kind == "CronJob", text.utf8.count > 52 {
      // `ValidateCronJobCreate`: Jobs get eleven more characters, and may have 63.
      refuse(name, "must have at most 52 characters")
    }
  }

  /// The `ValidateNameFunc` that the kind gives `ValidateObjectMeta`; nil if it takes any name.
  private var nameForm: TextForm? {
    switch (object.group, object.kind) {
    case ("", "Service"): server.serviceName
    case ("", "Namespace"), ("apps", "StatefulSet"): .label
    case ("rbac.authorization.k8s.io", _), ("policy", "PodDisruptionBudget"): .segment
    case ("", "Event"), ("events.k8s.io", _), ("certificates.k8s.io", _), (_, "IPAddress"): nil
    case ("", _), ("apps", _), ("batch", _), ("networking.k8s.io", _), ("policy", _),
      ("storage.k8s.io", _), ("autoscaling", _), ("scheduling.k8s.io", _), ("node.k8s.io", _),
      ("coordination.k8s.io", _), ("discovery.k8s.io", _), ("admissionregistration.k8s.io", _),
      ("resource.k8s.io", _), ("flowcontrol.apiserver.k8s.io", _):
      .subdomain
    // Custom resources. Aggregated APIs, such as those of OpenShift, have their own rules.
    case (let group, _) where object.isCustomResource && !group.holds("openshift"): .subdomain
    default: nil
    }
  }

  /// `validateOwnerReference` and `ValidateOwnerReferences`.
  private mutating func owners(_ metadata: Node) {
    var hasController = false
    for owner in metadata["ownerReferences"].items {
      notEmpty("apiVersion", "kind", "name", in: owner)
      if owner["kind"]?.text == "Event", owner["apiVersion"]?.text == "v1", let kind = owner["kind"]
      {
        refuse(kind, "may not be Event")
      }
      guard let flag = owner["controller"], flag.bool == true else { continue }
      if hasController { refuse(flag, "may be true for one owner only") }
      hasController = true
    }
  }

  /// `ValidateFinalizerName` and `validateKubeFinalizerName`.
  mutating func finalizer(_ node: Node) {
    guard let text = node.isNull ? "" : node.string else { return }
    if let problem = TextForm.qualifiedName.problem(text) {
      refuse(node, problem)
    } else if !text.utf8.contains(UInt8(ascii: "/")), KindNames.isBuiltIn(object.apiVersion),
      !["kubernetes", "orphan", "foregroundDeletion"].contains(text),
      // These groups do not use the `ValidateObjectMeta` of the core group.
      ![
        "policy", "coordination", "node", "admissionregistration", "apiextensions",
        "apiregistration",
      ]
      .contains(object.group.prefix { $0 != "." })
    {
      refuse(node, "must have a domain prefix, such as example.com/\(text)")
    }
  }
}
