import Flags
public import Kubernetes
import Text
import YAML

/// What decides, besides namespace labels, which pods the API server accepts.
struct PodSecurityIndex: Sendable {
  let defaults: PodSecurity.Policy
  let exemptNamespaces: Set<String>
  let exemptRuntimeClasses: Set<String>
  /// Whether the API servers do not run the plugin, since they are too old or it is disabled.
  let isOff: Bool
  /// A policy of another policy engine for pod security.
  let otherEngine: Object?
  /// Whether a mutating webhook or policy sets missing fields of pods.
  let fillsIn: Bool
  /// Whether Talos has a default level that is encrypted, a variable, or yet to be generated.
  let hidesDefault: Bool

  init(_ draft: Draft, apiServers: [Component]) {
    let (objects, version) = (draft.objects, draft.version)
    let settings =
      Self.settings(draft.configurations)
      ?? (draft.inputs.patchesAdmissionOfTalos ? nil : Self.settingsOfTalos(draft.configurations))
    defaults = PodSecurity.Policy(defaults: settings["defaults"])
    func names(_ key: String) -> Set<String> {
      Set(settings["exemptions"][key].items.compactMap(\.text))
    }
    exemptNamespaces = names("namespaces")
    exemptRuntimeClasses = names("runtimeClasses")
    let isTooOld = version.map { $0.release < Version(major: 1, minor: 23) } ?? false
    let isDisabled =
      !apiServers.isEmpty
      && apiServers.allSatisfy {
        $0["disable-admission-plugins"].list.contains("PodSecurity")
      }
    isOff = isTooOld || isDisabled
    otherEngine = objects.first { $0.judgesPods }
    fillsIn = objects.contains { $0.fillsInPods }
    let plugins: [Node] = draft.configurations.flatMap {
      $0.node["cluster"]["apiServer"]["admissionControl"].items
    }
    let levels: [String] = plugins.compactMap { $0["configuration"]["defaults"]["enforce"]?.text }
    let isGenerated: Bool = settings == nil && Self.mayGenerateDefault(draft)
    hidesDefault = isGenerated || levels.contains { hasPlaceholder($0) }
  }

  /// Whether talhelper generates the configuration, and no patch is known to undo its default of
  /// baseline (docs.siderolabs.com/kubernetes-guides/security/pod-security).
  private static func mayGenerateDefault(_ draft: Draft) -> Bool {
    if draft.inputs.patchesAdmissionOfTalos { return false }
    let setups = TalhelperReader.setups(draft).filter { $0.isControlPlane }
    for setup in setups {
      for patch in setup.patches + Array(setup.documents.values) {
        for part in TalosSection.admission.parts(in: patch) {
          for (key, node) in part.descendants() {
            // talhelper substitutes variables, so `$patch` is written as `$$patch`.
            if key.hasSuffix("$patch") { return false }
            if key == "enforce", node.text == "privileged" { return false }
          }
        }
      }
    }
    return !setups.isEmpty
  }

  /// The plugin's own configuration: within the AdmissionConfiguration, or a file that it names.
  private static func settings(_ configurations: [Object]) -> Node? {
    for object in configurations where object.kind == "AdmissionConfiguration" {
      let plugin = object.node["plugins"].items.first { $0["name"]?.text == "PodSecurity" }
      if let settings = plugin["configuration"], settings.isMapping { return settings }
    }
    return configurations.first { $0.kind == "PodSecurityConfiguration" }?.node
  }

  /// Those in the configurations of machines, unless they differ, as a patch does from its base.
  private static func settingsOfTalos(_ configurations: [Object]) -> Node? {
    // Since 1.14, each plugin has a document.
    let documents = configurations.filter {
      $0.kind == "KubeAdmissionControlConfig" && $0.node["name"]?.text == "PodSecurity"
    }
    var all: [Node?] = []
    for object in configurations where object.kind == InstallerDocuments.talos {
      let list = object.node["cluster"]["apiServer"]["admissionControl"]
      guard list != nil || object.node["machine"]["type"]?.text == "controlplane" else { continue }
      let listed: Node? = list.items.first { $0["name"]?.text == "PodSecurity" }
      let plugin: Node? = listed ?? documents.first { $0.file === object.file }?.node
      all.append(plugin["configuration"])
    }
    if all.isEmpty { return nil }
    for document in documents { all.append(document.node["configuration"]) }
    let texts = Set(all.map { $0?.descendants().compactMap(\.node.text) })
    return texts.count == 1 ? all[0] : nil
  }
}

extension Object {
  /// Whether it is a policy of Kyverno, Gatekeeper or another engine about the rights of pods.
  fileprivate var judgesPods: Bool {
    switch (kind, group) {
    case ("ClusterPolicy", "kyverno.io"), ("ValidatingPolicy", "policies.kyverno.io"):
      let rules = spec["rules"].items.map { $0["validate"] }
      // With Audit, it only writes reports.
      let onlyAudits =
        spec["validationFailureAction"]?.text?.lowercased() == "audit"
        && spec["validationFailureActionOverrides"] == nil
        && rules.allSatisfy { $0["failureAction"] == nil }
      return !onlyAudits && (rules.contains { $0["podSecurity"] != nil } || namesPodRights(name))
    case ("ClusterAdmissionPolicy", "policies.kubewarden.io"),
      ("ValidatingAdmissionPolicy", "admissionregistration.k8s.io"):
      return namesPodRights(name) || namesPodRights(spec["module"]?.text ?? "")
    case ("SecurityContextConstraints", "security.openshift.io"): return true
    default:
      // A ConstraintTemplate rejects nothing without a constraint.
      guard group == "constraints.gatekeeper.sh", namesPodRights(kind) else { return false }
      let action = spec["enforcementAction"]?.text
      return action == "scoped"
        ? spec["scopedEnforcementActions"].items.contains { $0["action"]?.text == "deny" }
        : action != "dryrun" && action != "warn"
    }
  }

  /// Whether it sets the rights of pods when they are made, or tells of a platform that does.
  fileprivate var fillsInPods: Bool {
    switch kind {
    case "ClusterPolicy":
      return spec["rules"].items.contains { Self.setsRights($0["mutate"]) }
    case "MutatingAdmissionPolicy", "MutatingPolicy": return Self.setsRights(spec)
    case "Assign", "ModifySet":
      return group == "mutations.gatekeeper.sh" && Self.setsRights(spec)
    case "Namespace": return annotations["openshift.io/sa.scc.uid-range"] != nil
    default: return group.hasSuffix(".openshift.io")
    }
  }

  private static func setsRights(_ node: Node?) -> Bool {
    node?.descendants().contains {
      $0.key.holds("securityContext") || $0.node.text?.holds("securityContext") == true
    } ?? false
  }

  /// The words that policy libraries put into the names of such policies.
  private func namesPodRights(_ name: String) -> Bool {
    let name = name.lowercased()
    // `unique-ingress-host` and `no-localhost-service` are about names of hosts.
    if name.holds("ingress") || name.holds("localhost") { return false }
    let words = [
      "privilege", "capabilit", "host", "root", "seccomp", "apparmor", "selinux", "sysctl",
      "procmount", "proc-mount", "podsecurity", "pod-security", "psp", "securitycontext",
      "restricted", "baseline",
    ]
    return words.contains { name.contains($0) }
  }
}

extension AccessFacts {
  /// The policy of another engine that judges what pods may do, when there is one.
  public var podPolicyOfAnotherEngine: Object? { cluster.index.podSecurity.otherEngine }

  /// Whether namespaces without a label have a Pod Security level that the input does not show.
  public var hidesDefaultLevel: Bool { cluster.index.podSecurity.hidesDefault }

  /// Whether admission may set what a manifest leaves out, as OpenShift and mutating policies do.
  public var fillsInPods: Bool { cluster.index.podSecurity.fillsIn }

  /// What pods of the namespace must meet; nil when its labels are not in the input,
  /// it is exempt, or the API servers do not check pods.
  public func podSecurityPolicy(ofNamespace name: String, from object: Object)
    -> PodSecurity.Policy?
  {
    guard !cluster.index.podSecurity.isOff,
      !cluster.index.podSecurity.exemptNamespaces.contains(name)
    else { return nil }
    let defaults = cluster.index.podSecurity.defaults
    if let namespace = cluster.referenced("Namespace", name, from: object, clusterScoped: true) {
      return namespace.group.isEmpty
        ? PodSecurity.Policy(labels: namespace.labels, defaults: defaults) : nil
    }
    guard let labels = cluster.inputs.deployment.createdNamespaces[name],
      labels[PodSecurity.label(.enforce)] != nil
    else { return nil }
    return PodSecurity.Policy(labels: labels, defaults: defaults)
  }

  /// As above, for the pods of a workload.
  public func podSecurityPolicy(of workload: Workload) -> PodSecurity.Policy? {
    guard let name = workload.namespace,
      !cluster.index.podSecurity.exemptRuntimeClasses.contains(
        workload.template.spec["runtimeClassName"]?.text ?? "")
    else { return nil }
    return podSecurityPolicy(ofNamespace: name, from: workload.object)
  }

  /// What the demand forbids about a pod; nil when only the unknown version of the API server
  /// tells.
  public func violations(of demand: PodSecurity.Demand, in template: PodTemplate)
    -> [PodSecurity.Violation]?
  {
    if let minor = demand.minor ?? cluster.version?.minor {
      // An older API server knows no later rules.
      return PodSecurity.violations(
        of: demand.level, in: template, minor: min(minor, cluster.version?.minor ?? minor))
    }
    let newest = PodSecurity.violations(of: demand.level, in: template)
    let oldest = PodSecurity.violations(of: demand.level, in: template, minor: Self.oldestMinor)
    if newest.isEmpty && oldest.isEmpty { return [] }
    let certain = newest.filter { new in oldest.contains { $0.control == new.control } }
    return certain.isEmpty ? nil : certain
  }

  /// The strictest level that the workload's pods certainly meet.
  public func strictestLevel(of workload: Workload) -> PodSecurity.Level {
    for level in [PodSecurity.Level.restricted, .baseline] {
      if meets(level, workload) { return level }
    }
    return .privileged
  }

  private func meets(_ level: PodSecurity.Level, _ workload: Workload) -> Bool {
    violations(of: PodSecurity.Demand(level), in: workload.template)?.isEmpty ?? false
  }

  /// The oldest minor that a cluster of unknown version is thought to have: PodSecurity is stable.
  private static let oldestMinor = 25
}
