public import Inventory
public import Kubernetes
public import Text
import YAML

extension ObjectFields: Subject {
  public var title: String { object.title }
  public var location: Location { object.location }
  public var apiObject: Object? { object }

  /// Whether it is a CustomResourceDefinition of v1 that names its version as v1beta1 did.
  var isOldDefinition: Bool {
    object.apiVersion == "apiextensions.k8s.io/v1" && object.spec["version"] != nil
      && object.spec["versions"] == nil
  }
}

extension FieldProblem {
  /// Whether the field protects the workload: a probe, a limit, a security setting or a policy.
  var isSafeguard: Bool {
    // A DeploymentConfig has resources there, for the pod that rolls it out.
    if type.hasSuffix("DeploymentStrategy"), name == "resources" { return false }
    // Where it has no effect, the pod is safer.
    if name == "privileged" { return false }
    if Self.safeguards.contains(name) { return true }
    switch kind {
    // Only its place has to do with security.
    case .unknown(.above), .unknown(.elsewhere): return false
    default: if Self.guardingTypes.contains(type) { return true }
    }
    if case .unknown(.named(let expected)) = kind { return Self.safeguards.contains(expected) }
    return false
  }

  /// Whether it is evident which field is meant, and the object goes without that one.
  func losesSetting(of object: Object) -> Bool {
    if ObjectFields.losesValues(self, in: object) || isOnlySource(in: object) { return true }
    switch kind {
    // Words with other meanings can be three letters apart, as runAsRoot and runAsGroup are.
    case .unknown(.named(let meant)):
      return name == "name" || FieldPlace.otherNames[name] == meant
        || editDistance(Array(name.lowercased().utf8), Array(meant.lowercased().utf8)) < 3
    case .unknown(.below("matchLabels")), .unknown(.repeated), .unknown(.outdented): return true
    case .unknown(.below) where name == "spec" && object.template == nil && path == "spec":
      return true
    case .unknown(.above) where name == "spec" && path.hasSuffix("metadata"): return true
    case .unknown(.below), .unknown(.above), .unknown(.elsewhere):
      if path.isEmpty, let text = object.node[name]?.text, text == object.metadata[name]?.text {
        return false
      }
      // A second field of the name is in the right place, or in that of another object.
      return
        (KindNames.isBuiltIn(object.apiVersion) || type == "meta.v1.ObjectMeta"
        || object.group.hasSuffix(".fluxcd.io"))
        && (["namespace", "labels", "annotations"].contains(name)
          ? path.isEmpty || path == "spec"
          : object.node.descendants().count { $0.node[name] != nil } == 1)
    default: return false
    }
  }

  /// Whether an Ingress names another namespace for a Service, which it cannot refer to.
  func isForeignBackend(of object: Object, in cluster: Cluster) -> Bool {
    guard object.kind == "Ingress", name == "namespace", path.holds("ackend") else { return false }
    let parent = object.node.descendants().first { $0.node.keyLocation(name) == location }?.node
    return object.namespace != nil && parent[name]?.text != object.namespace
      && cluster.candidates(
        "Service", (parent["name"] ?? parent["serviceName"])?.text ?? "", from: object
      ).isEmpty
  }

  /// Whether it is a field of another kind or version, and nothing beside it says the same.
  private func isOnlySource(in object: Object) -> Bool {
    func parent() -> Node? {
      object.node.descendants().first { $0.node.keyLocation(name) == location }?.node
    }
    guard KindNames.isBuiltIn(object.apiVersion) else { return false }
    switch (name, path) {
    case ("spec", ""): return object.spec.entries.contains { object.node[$0.key] == nil }
    case ("stringData", ""), ("aggregationRule", ""): return !object.node[name].entries.isEmpty
    case ("volumeClaimTemplates", "spec"): return !object.spec[name].items.isEmpty
    case ("targetCPUUtilizationPercentage", "spec"): return object.spec["metrics"].items.isEmpty
    case ("matchLabels", _): return type == "core.v1.NodeSelectorTerm"
    // A volume without a source is an emptyDir.
    default: return type == "core.v1.Volume" && parent().entries.count == 2
    }
  }

  /// Whether it should set the size or the access modes of a claim, which storage/claim-sizes
  /// reports.
  var isAboutSize: Bool {
    switch kind {
    case .unknown(.named(let expected)) where type == "core.v1.PersistentVolumeClaimSpec":
      return expected == "accessModes" || expected == "resources"
    case .unknown(.named(let expected)) where type == "core.v1.VolumeResourceRequirements":
      return expected == "requests"
    case .unknown:
      return name == "storage"
        && ["core.v1.PersistentVolumeClaimSpec", "core.v1.VolumeResourceRequirements"]
          .contains(type)
    default: return false
    }
  }

  private static let safeguards: Set<String> = [
    "livenessProbe", "readinessProbe", "startupProbe", "resources", "limits", "requests",
    "securityContext", "runAsNonRoot", "runAsUser", "readOnlyRootFilesystem",
    "allowPrivilegeEscalation", "capabilities", "seccompProfile", "networkPolicy",
    "terminationGracePeriodSeconds", "preStop", "affinity", "topologySpreadConstraints",
    "automountServiceAccountToken", "maxUnavailable", "minAvailable",
  ]
  private static let guardingTypes: Set<String> = [
    "core.v1.Probe", "core.v1.SecurityContext", "core.v1.PodSecurityContext",
    "core.v1.ResourceRequirements", "core.v1.Capabilities", "core.v1.SeccompProfile",
    "networking.v1.NetworkPolicySpec", "networking.v1.NetworkPolicyIngressRule",
    "networking.v1.NetworkPolicyEgressRule", "networking.v1.NetworkPolicyPeer",
    "policy.v1.PodDisruptionBudgetSpec", "core.v1.ResourceQuotaSpec", "core.v1.LimitRangeItem",
  ]
}
