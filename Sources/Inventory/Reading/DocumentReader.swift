import Kubernetes
import Text
import YAML

/// Sorts the documents of a file: API objects, configurations, kubeconfigs, kready's own.
struct DocumentReader {
  let file: SourceFile
  let host: String?
  /// Files that a kustomization lists as patches.
  let patches: Set<String>

  func read(_ document: Node, into draft: inout Draft) -> Bool {
    if !patches.contains(file.path), KubeadmPatch.read(document, path: file.path, into: &draft) {
      return true
    }
    if TalhelperReader.mayBePatch(document) { draft.possibleTalosPatches.append(document) }
    let plan = ListedControlPlane(document)
    if let plan { draft.listedControlPlanes.append(plan) }
    let (objects, isList) = ListedObject.read(document, arrays: SupportBundle.mayHoldArrays(file))
    var isRecognised = isList || plan != nil
    for each in objects {
      if readOne(each.node, kind: each.kind, apiVersion: each.apiVersion, into: &draft) {
        isRecognised = true
      } else if isList, each.kind.isEmpty || each.apiVersion.isEmpty,
        document["kind"]?.text == "List", !patches.contains(file.path)
      {
        skip(item: each.node, in: &draft)
      }
    }
    return isRecognised
  }

  /// Records an item of a List that has no type, as for a document without one.
  private func skip(item: Node, in draft: inout Draft) {
    let path = "\(file.path):\(item.location.position.line)"
    draft.inputs.unrecognised.append(
      .init(path: path, reason: "a list item without apiVersion or kind"))
    // One error for each file: an excerpt reads the whole list.
    if draft.missingTypes.last?.location.file === item.location.file { return }
    if let error = MissingType.suspected(in: item, of: file, named: draft.named) {
      draft.missingTypes.append(error)
    }
  }

  private func readOne(
    _ node: Node, kind: String, apiVersion: String, into draft: inout Draft
  ) -> Bool {
    guard node.isMapping else {
      if let output = EtcdJSON.read(node) {
        draft.etcdOutputs.append(output)
        return true
      }
      if patches.contains(file.path) { draft.inputs.fragments.append(node.location) }
      return patches.contains(file.path)
    }
    guard !kind.isEmpty || KindByShape.of(node) != nil, !ListedControlPlane.isOfOmni(node) else {
      return readWithoutKind(node, into: &draft)
    }
    let shape = kind.isEmpty ? KindByShape.of(node) : nil
    let kind = shape?.kind ?? kind
    let apiVersion = shape?.apiVersion ?? apiVersion
    let object = Object(node, apiVersion: apiVersion, kind: kind, in: file)
    if apiVersion == "kready/v1" {
      OwnDocumentReader.read(object, into: &draft)
      return true
    }
    if Self.isKubeconfig(object) {
      draft.kubeconfigs.append(KubeconfigReader.read(node, file: file, host: host, &draft))
      return true
    }
    if Self.isConfiguration(object) {
      draft.configurations.append(object)
      // That of Flux changes other objects as kustomize's does, and is one itself.
      if object.group != "kustomize.toolkit.fluxcd.io" { return true }
    }
    // Skaffold sets the tags of images.
    if object.group == "skaffold" { draft.configurations.append(object) }
    if apiVersion.isEmpty, !patches.contains(file.path), let error = MissingType.evident(in: object)
    {
      draft.inputs.unreadable.append(error)
      return true
    }
    // apimachinery, `unstructuredJSONScheme.decodeToList`. A placeholder in braces has no values.
    if kind.hasSuffix("List"), KindNames.isBuiltIn(apiVersion), !patches.contains(file.path),
      node["items"].entries.contains(where: { !$0.value.isNull }),
      let place = node.keyLocation("items")
    {
      draft.inputs.unreadable.append(
        .init("items must be a list, but is a mapping; start each object with '- '", showing: place)
      )
      return true
    }
    if apiVersion.isEmpty || Self.isOfAnotherTool(object) {
      return readCredentials(node, into: &draft)
    }
    if hasPlaceholder(kind) || hasPlaceholder(apiVersion) {
      // SOPS may encrypt these too, which is not a template.
      if kind.hasPrefix("ENC[") { return false }
      if draft.inputs.templates.last != file.path { draft.inputs.templates.append(file.path) }
      return true
    }
    if patches.contains(file.path) || Fragment.isOne(object, of: file, named: draft.named) {
      draft.inputs.fragments.append(object.location)
      return true
    }
    draft.objects.append(object)
    draft.inputs.objects += 1
    CertificateReader.readEmbedded(in: object, host: host, into: &draft)
    return true
  }

  /// Documents that say by their keys what they are: etcd's configuration file.
  private func readWithoutKind(_ node: Node, into draft: inout Draft) -> Bool {
    let keys = ["listen-client-urls", "initial-cluster", "initial-advertise-peer-urls"]
    // Neither a line of etcd's log, which repeats its options, nor a template with a loop over hosts.
    let isEtcd =
      node["msg"] == nil && keys.contains { node[$0] != nil }
      && !keys.contains { node[$0]?.text?.holds("{%") == true }
    if isEtcd {
      draft.configurations.append(
        Object(node, apiVersion: "", kind: Draft.etcdConfiguration, in: file))
      return true
    }
    if node["groups"].items.contains(where: { $0["name"] != nil && $0["rules"] != nil }) {
      draft.ruleFiles.append(Object(node, apiVersion: "", kind: "", in: file))
      return true
    }
    // kustomize fills in both fields.
    if ManifestSigns.isKustomization(file.path) {
      draft.configurations.append(Object(node, apiVersion: "", kind: "Kustomization", in: file))
      return true
    }
    if let kind = InstallerDocuments.kind(of: node, path: file.path) {
      readInstaller(Object(node, apiVersion: "", kind: kind, in: file), into: &draft)
      return true
    }
    if let output = EtcdJSON.read(node) {
      draft.etcdOutputs.append(output)
      return true
    }
    return readCredentials(node, into: &draft)
  }

  /// Keeps a document of which nothing else is read, if it has credentials.
  private func readCredentials(_ node: Node, into draft: inout Draft) -> Bool {
    if draft.inputs.secrets.credentials(ofInstaller: node) == nil { return false }
    draft.configurations.append(
      Object(node, apiVersion: "", kind: InstallerCredentials.kind, in: file))
    return true
  }

  private func readInstaller(_ object: Object, into draft: inout Draft) {
    switch object.kind {
    case InstallerDocuments.inventory:
      let inventory = AnsibleInventory(yaml: object.node)
      if inventory.isOfRancher { return }
      draft.inventories.append((inventory, object.node.location))
    case InstallerDocuments.talos:
      TalosReader.readCertificates(object, host: host, into: &draft)
    case InstallerDocuments.omni where Draft.mayBeForProduction(object):
      for patch in object.node["patches"].items {
        guard let node = patch["inline"], InstallerDocuments.isTalosPatch(node) else { continue }
        draft.configurations.append(
          Object(node, apiVersion: "", kind: InstallerDocuments.talosPatch, in: file))
      }
    case InstallerDocuments.nodeup:
      KopsReader.readCertificates(object, host: host, into: &draft)
    default: break
    }
    draft.configurations.append(object)
  }

  static func isKubeconfig(_ object: Object) -> Bool {
    object.kind == "Config" && (object.node["clusters"] != nil || object.node["users"] != nil)
  }

  static func isConfiguration(_ object: Object) -> Bool {
    let group = object.group
    if group.hasSuffix(".config.k8s.io") || group == "kubeadm.k8s.io" || group == "kops.k8s.io"
      || group == "kubecontrolplane.config.openshift.io" || Talos.isDocument(object)
    {
      return true
    }
    switch object.kind {
    case "Kustomization", "EncryptionConfiguration", "EncryptionConfig", "KubeletConfiguration",
      "KubeProxyConfiguration", "KubeSchedulerConfiguration", "AdmissionConfiguration",
      "EgressSelectorConfiguration":
      return true
    case "ClusterConfig": return group == "eksctl.io"
    case "Policy": return group == "audit.k8s.io"
    default: return false
    }
  }

  /// Whether it is the configuration of a program that took over the form of Kubernetes' objects,
  /// such as Skaffold: its group is a known one, or one that no API of Kubernetes can have.
  static func isOfAnotherTool(_ object: Object) -> Bool {
    // Kustomize's own transformers and generators.
    if object.apiVersion == "builtin" { return true }
    if object.kind == "Kptfile" || groupsOfTools.contains(object.group) { return true }
    if object.apiVersion == "v1alpha1", KindNames.versions(of: object.kind).isEmpty { return true }
    if object.apiVersion == "v1", object.metadata["name"] == nil,
      !KindNames.isKnown("v1", object.kind)
    {
      let fields = ["generateName", "labels", "annotations", "namespace"]
      return fields.allSatisfy { object.metadata[$0] == nil }
        && ["spec", "data", "items", "objects", "subjects"].allSatisfy { object.node[$0] == nil }
    }
    return (object.metadata == nil || object.group == "skaffold") && !object.group.contains(".")
      && !["", "apps", "batch", "autoscaling", "policy", "extensions"].contains(object.group)
  }

  /// The groups of files that only a command or a service outside the cluster reads.
  private static let groupsOfTools = Set(
    """
    schema.plugin.fluxcd.io test.gatekeeper.sh fn.kpt.dev tanka.dev backstage.io \
    scaffolder.backstage.io chainsaw.kyverno.io cli.kyverno.io kuttl.dev kbld.k14s.io kapp.k14s.io \
    vendir.k14s.io imgpkg.carvel.dev deploy.cloud.google.com meta.pkg.crossplane.io k3d.io \
    ctlptl.dev score.dev
    """.pieces(" ").map { String($0) })
}
