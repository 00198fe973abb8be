public import Engine
public import Flags
public import Inventory
import Kubernetes
import Text
import YAML

/// A fix, adapted to the installer of the audited cluster.
public struct Advice: Sendable {
  /// The instruction for people.
  public let text: String
  /// Where the configuration of the installer sets the options that the fix changes.
  public let setting: String?
  public let steps: [Fix.Step]

  /// The instruction and, on a separate line, the setting of the installer.
  public var whole: String { setting.map { "\(text)\n\($0)" } ?? text }

  /// The same advice in other words.
  public func reworded(_ text: String) -> Advice {
    Advice(saved: text, setting: setting, steps: steps)
  }

  /// Advice that was given before.
  init(saved text: String, setting: String?, steps: [Fix.Step]) {
    let end = setting.map { "\n\($0)" } ?? ""
    self.text = text.hasSuffix(end) ? String(text.dropLast(end.count)) : text
    self.steps = steps
    self.setting = setting
  }

  /// `program` is the program whose options the fix changes, and `reason` a comment beside the setting
  /// that says why it is so. `exemption` names the check of another tool that an annotation turns off.
  public init(
    _ fix: Fix, in cluster: Cluster? = nil, program: Program? = nil, reason: String? = nil,
    exemption: String? = nil, judgement: Judgement? = nil
  ) {
    // No program may act against a decision.
    steps = reason == nil && exemption == nil ? fix.steps : []
    func withReason(_ text: String) -> String {
      guard let reason else {
        return exemption.map {
          "An annotation turns off \($0). If that is meant to apply here too, waive the finding. "
            + Self.asAlternative(text)
        } ?? text
      }
      let quoted = reason.hasSuffix(".") ? reason.dropLast() : reason[...]
      let quotation = "A comment in the file says: “\(quoted)”. "
      if fix.suggestsWaiver, fix.installers.isEmpty { return quotation + text }
      return quotation + "If this reason still applies, keep the setting and waive the finding. "
        + Self.asAlternative(text)
    }
    let installer = cluster?.installer
    if let own = installer.flatMap({ fix.installers[$0] }) {
      text = withReason(own)
      setting = nil
    } else {
      text = withReason(Self.text(of: fix, on: cluster?.version))
      let isExternal = program == .etcd && cluster?.runsEtcdOutsideKubeadm == true
      var own: String?
      if program == .kubelet, let judgement, let host = judgement.host {
        own = cluster?.kubeletSetting(fix.changes, on: host, at: judgement.location)
      } else if let program, !isExternal {
        own = cluster?.installerSetting(fix.changes, of: program)
      }
      let cautions = Self.cautions(about: fix, with: installer)
      setting =
        own.map { ([$0] + cautions).joined(separator: " ") }
        ?? (program == .etcd ? Self.variables(for: fix, in: cluster) : nil)
    }
  }

  /// `Otherwise, set it.` for `Set it.`; a text that does not begin with an instruction stays as it is.
  private static func asAlternative(_ text: String) -> String {
    let verb = text.prefix(while: \.isLetter).lowercased()
    let verbs = """
      add allow change check choose configure correct create delete enable first give keep let limit \
      lower make migrate mount move pin raise remove replace run scrape set turn upgrade use
      """
    return verbs.pieces(" ").contains(verb[...])
      ? "Otherwise, \(verb)\(text.dropFirst(verb.count))" : text
  }

  /// Both fields are on by default since 1.27 (feature gates PDBUnhealthyPodEvictionPolicy and
  /// MatchLabelKeysInPodTopologySpread), and older versions of kubectl refuse them.
  private static func text(of fix: Fix, on version: Version?) -> String {
    guard let version, version.minor < 27 else { return fix.text }
    let text = fix.text.replacing(" and unhealthyPodEvictionPolicy: AlwaysAllow", with: "")
    let field = ["unhealthyPodEvictionPolicy", "matchLabelKeys"].first { text.contains($0) }
    return field.map { "\(text) Leave out \($0) until the cluster runs Kubernetes 1.27." } ?? text
  }

  /// The API server refuses most changes to a Pod and to the pod template of a Job, so a sync fails unless
  /// the controller creates the object again (`ValidateJobSpecUpdate` and `ValidatePodUpdate` in
  /// kubernetes `pkg/apis`).
  static func caution(aboutChangesTo judgement: Judgement, _ rule: Rule, in cluster: Cluster)
    -> String?
  {
    if let object = judgement.object, object.kind != "Pod", object.template != nil,
      cluster.inputs.managedObjects.contains(ObjectIdentifier(object))
    {
      return
        "The provider undoes changes to this object, so use the settings that it offers for this add-on."
    }
    if let key = keyOfDependency(in: judgement, rule, cluster) {
      let hasGlobal = (judgement.failure?.fix ?? rule.fix).text.holds(" global.")
      return
        "In this chart, nest the values under the key \(key)\(hasGlobal ? ", except those under global" : "")."
    }
    if let sops = judgement.object?.node["sops"], sops["mac"] != nil,
      sops["mac_only_encrypted"]?.bool != true, rule.area == "input"
    {
      return "Edit the file with sops; editing it by hand breaks decryption."
    }
    // docs.k3s.io/installation/packaged-components
    if let object = judgement.object, object.namespace == "kube-system", object.template != nil,
      ["coredns", "metrics-server", "local-path-provisioner"].contains(object.name),
      ["pods", "quotas", "workloads"].contains(rule.area),
      object.annotations["objectset.rio.cattle.io/owner-gvk"]?.hasSuffix("=Addon") == true
    {
      return "k3s rewrites the manifest of this add-on at each start, so a change may not last."
    }
    guard let object = judgement.object,
      object.kind == "Job" && object.group == "batch"
        || object.kind == "Pod" && rule.area != "images" && cluster.inputs.deployment.isGitOps,
      ["pods", "quotas", "images"].contains(rule.area) || rule.id == "rbac/no-needless-tokens",
      object.metadata["name"] != nil,
      object.spec["ttlSecondsAfterFinished"] == nil,
      !object.annotations.pairs.contains(where: { $0.key.hasSuffix("/hook") }),
      object.annotations["kustomize.toolkit.fluxcd.io/force"]?.lowercased() != "enabled"
    else { return caution(aboutRendered: judgement.object, rule) }
    let change =
      rule.traits.contains(.leak)
      ? "Replace the credential now, and update the manifest before it runs next"
      : "Make this change the next time you recreate it"
    return
      "An existing \(object.kind) cannot be changed, and a new one runs again. \(change)."
  }

  /// For the output of Helm that is kept among other manifests. Where it is the whole file, the report
  /// names the template.
  private static func caution(aboutRendered object: Object?, _ rule: Rule) -> String? {
    guard rule.severity >= .medium, !rule.traits.contains(.leak), rule.area != "versions",
      let place = object?.location.outermost,
      place.file.bytes.firstPlace(of: "\n# Source: ", in: place.offset - 250..<place.offset) != nil,
      place.template == nil
    else { return nil }
    return
      "Helm rendered this file. If you render it again, make the change in the chart's values or in a patch."
  }

  /// The key for the values of the chart's dependency that a finding is about; nil if the finding points
  /// below that key, or the fix changes no value.
  private static func keyOfDependency(in judgement: Judgement, _ rule: Rule, _ cluster: Cluster)
    -> String?
  {
    let place = judgement.failure?.related.first { $0.location.path.hasSuffix("Chart.yaml") }?
      .location
    guard place != nil || judgement.location.path.hasSuffix("Chart.yaml"),
      !rule.traits.contains(.upgrade)
    else { return nil }
    return cluster.releases.first { $0.object === judgement.object || $0.location == place }?
      .origin?.key
  }

  /// A flag has no effect in the file with the environment of etcd.
  private static func variables(for fix: Fix, in cluster: Cluster?) -> String? {
    let processes = cluster?.etcdProcesses ?? []
    let areInFiles = processes.allSatisfy { $0["name"].location.file.bytes.holds("ETCD_NAME=") }
    if processes.isEmpty || !areInFiles { return nil }
    let lines = fix.steps.compactMap { step -> String? in
      guard case .set(let name, let value) = step else { return nil }
      return Options.etcdVariable(forFlag: name) + (value.map { "=\($0)" } ?? "")
    }
    return lines.isEmpty
      ? nil : "In etcd's environment file, write instead: " + lines.joined(separator: ", ")
  }

  /// kubeadm mounts only its own folders into the pod of the API server, and extraArgs replace its own
  /// flags (`cmd/kubeadm/app/phases/controlplane`).
  private static func cautions(about fix: Fix, with installer: Installer?) -> [String] {
    let isKubeadm = installer == .kubeadm || installer == .clusterAPI
    guard isKubeadm || installer == .kubespray || installer == .juju else { return [] }
    var cautions: [String] = []
    if fix.steps.contains(.set("enable-admission-plugins")), !fix.text.holds("NodeRestriction") {
      let owner = installer == .juju ? "the charm's" : "kubeadm's"
      cautions.append("Keep NodeRestriction in the list, because your list replaces \(owner).")
    }
    // The machines that Cluster API makes lack what people have copied to the old ones.
    if isKubeadm, namesNewFile(fix), installer == .clusterAPI || !fix.text.holds("extraVolumes") {
      let place =
        installer == .clusterAPI
        ? "in kubeadmConfigSpec.files (with contentFrom.secret, if it holds a key)"
        : "on each control-plane host"
      cautions.append(
        "The API server starts only if the file is \(place), and is either in the pki folder or mounted through apiServer.extraVolumes."
      )
    }
    return cautions
  }

  private static func namesNewFile(_ fix: Fix) -> Bool {
    let flags = [
      "authentication-config", "authorization-config", "encryption-provider-config",
      "audit-policy-file", "etcd-cafile",
      "admission-control-config-file",
    ]
    return flags.contains { fix.steps.contains(.set($0)) }
  }
}

extension Cluster {
  /// kubeadm rejects etcd.local beside etcd.external, and runs etcd only as a static pod.
  fileprivate var runsEtcdOutsideKubeadm: Bool {
    guard installer == .kubeadm || installer == .clusterAPI else { return false }
    return etcdProcesses.contains { $0.source == .unit }
      || configurations("ClusterConfiguration").contains {
        $0.node["etcd"]["external"]["endpoints"] != nil
      }
  }
}

extension Advice {
  /// The advice with the installer's steps, if it changes a file that the installer writes.
  func forEmbeddedFile(of judgement: Judgement, in cluster: Cluster) -> Advice {
    var file: SourceFile? = judgement.object?.file
    if judgement.configured == .kubeAPIServer { file = judgement.location.file }
    guard setting == nil, let file, let own = cluster.instruction(forChangesTo: file) else {
      return self
    }
    return Advice(saved: text, setting: own, steps: steps)
  }

  /// The comment beside the place of a failure, where it may be a reason against the fix.
  static func comment(on judgement: Judgement, of rule: Rule) -> String? {
    // A comment beside a credential may repeat it.
    guard let place = judgement.failure?.location, !rule.traits.contains(.ignoresComments),
      // An option that is not set has the place of its document, whose comment is about something else.
      judgement.configured == nil || place.outermost.position.column > 1,
      // No reason makes an unknown field take effect, or the API server accept an object.
      !rule.id.hasPrefix("input/known-"), rule.urgency != .rejected,
      // That a permission is needed or harmless is often what the finding disproves.
      !["Role", "ClusterRole"].contains(judgement.object?.kind),
      judgement.object?.kind != "Secret", !LiteralCredential.wasTaken(at: place)
    else { return nil }
    return place.reason.flatMap {
      ["password", "passwd", "token"].contains(where: $0.lowercased().holds) ? nil : $0
    }
  }
}
