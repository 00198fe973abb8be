public import Text
public import YAML

/// One Kubernetes object of the inputs, with its place.
///
/// A class, so that the rules' many lists of objects share what was read of each once.
public final class Object: Sendable {
  public let node: Node
  public let apiVersion: String
  public let kind: String
  /// The API group, empty for the core group.
  public let group: String
  public let metadata: Node?
  public let spec: Node?
  /// The name; `generateName` when there is none, and empty when there is neither.
  public let name: String
  /// The namespace in the manifest, or else the one to which its file is deployed; nil if there is
  /// neither or if the kind is cluster-scoped, for which the API server ignores the field.
  public let namespace: String?
  /// The file the object stands in.
  public let file: SourceFile
  /// The folder of the manifests that are applied with it: that of its file, or the one above `services/`.
  public let folder: Substring
  /// Where the object stands: at its name, or where its text begins.
  public let location: Location
  /// The pods that the object makes; nil when it makes none, or leaves their spec out.
  public let template: PodTemplate?

  /// nil when `node` has no kind and apiVersion and so is no Kubernetes object.
  public convenience init?(_ node: Node, in file: SourceFile) {
    guard let kind = node["kind"]?.string, !kind.isEmpty,
      let apiVersion = node["apiVersion"]?.string, !apiVersion.isEmpty
    else { return nil }
    self.init(node, apiVersion: apiVersion, kind: kind, in: file)
  }

  /// An object whose kind is known from elsewhere, as the items of a typed list.
  public init(_ node: Node, apiVersion: String, kind: String, in file: SourceFile) {
    let node = node.apart
    let metadata = node["metadata"]
    self.node = node
    self.kind = kind
    self.apiVersion = apiVersion
    self.metadata = metadata
    self.file = file
    folder = file.origins == nil ? KindFolders.folder(holding: file.path) : file.path.folder
    spec = node["spec"]
    let written =
      apiVersion.utf8.firstIndex(of: UInt8(ascii: "/")).map { String(apiVersion[..<$0]) } ?? ""
    // kops still accepts its former group (pkg/kopscodecs/codecs.go).
    group = written == "kops" ? "kops.k8s.io" : written
    location = metadata["name"]?.location ?? node.location
    name = metadata["name"]?.text ?? metadata["generateName"]?.text ?? ""
    var namespace = metadata["namespace"]?.text
    if namespace?.isEmpty ?? true, file.namespace != nil, !name.isEmpty, !Self.seemsGlobal(kind) {
      namespace = file.namespace
    }
    self.namespace =
      namespace?.isEmpty == true || Self.isClusterScoped(kind, of: group) ? nil : namespace
    template = PodTemplate(PodTemplate.node(ofGroup: group, kind: kind, in: node))
  }

  /// Whether it is of a kind of Kubernetes itself that has no namespace.
  public var isClusterScoped: Bool { Self.isClusterScoped(kind, of: group) }

  /// Whether it is the same object in whichever namespace its file is applied.
  public var namesItsPlace: Bool { namespace != nil || isClusterScoped || Self.seemsGlobal(kind) }

  /// Of a custom kind, only the name tells that it has no namespace.
  private static func seemsGlobal(_ kind: String) -> Bool {
    kind != "Cluster" && kind.holds("Cluster") || kind.hasPrefix("Global")
      || kind.hasSuffix("AdminNetworkPolicy") || kind.hasSuffix("Class") || kind == "NodePool"
  }

  private static func isClusterScoped(_ kind: String, of group: String) -> Bool {
    clusterScoped.contains(kind)
      && (!group.utf8.contains(UInt8(ascii: ".")) || group.hasSuffix(".k8s.io"))
  }

  /// The kinds of Kubernetes' own groups that have no namespace.
  private static let clusterScoped: Set<String> = [
    "APIService", "CSIDriver", "CSINode", "CertificateSigningRequest", "ClusterRole",
    "ClusterRoleBinding", "ClusterTrustBundle", "ComponentStatus", "CustomResourceDefinition",
    "DeviceClass", "FlowSchema", "GatewayClass", "IPAddress", "IngressClass",
    "MutatingAdmissionPolicy", "MutatingAdmissionPolicyBinding", "MutatingWebhookConfiguration",
    "Namespace", "Node", "PersistentVolume", "PodSecurityPolicy", "PriorityClass",
    "PriorityLevelConfiguration", "ResourceSlice", "RuntimeClass", "ServiceCIDR", "StorageClass",
    "ValidatingAdmissionPolicy", "ValidatingAdmissionPolicyBinding",
    "ValidatingWebhookConfiguration", "VolumeAttachment", "VolumeAttributesClass",
    "VolumeSnapshotClass", "VolumeSnapshotContent",
  ]

  /// The reference to the object that made this one and manages it, or else to its first owner.
  public var controller: Node? {
    guard let owners = metadata["ownerReferences"], !owners.items.isEmpty else { return nil }
    return owners.items.first { $0["controller"]?.bool == true } ?? owners.items.first
  }

  /// `Prometheus/k8s`: the object from which an operator makes this one, again and again, and where
  /// this one names it.
  public var manager: (title: String, location: Location)? {
    guard let owner = controller, let version = owner["apiVersion"]?.text,
      let group = version.pieces("/").dropLast().first, group.contains("."),
      !group.hasSuffix(".k8s.io"), let kind = owner["kind"]?.text, let name = owner["name"]?.text
    else { return nil }
    return ("\(kind)/\(name)", owner.location)
  }

  /// Whether an API server has stored it. Unlike a status, nobody writes these fields by hand.
  public var wasStored: Bool { metadata["uid"] != nil && metadata["resourceVersion"] != nil }

  /// Whether it was read from the API server, and not written by somebody.
  public var isFromCluster: Bool {
    // `kubectl create --dry-run` and kompose write an empty status.
    metadata["uid"] != nil
      || node["status"].entries.contains { !$0.value.isMapping || !$0.value.entries.isEmpty }
  }
  public var labels: Labels { Labels(metadata["labels"]) }
  public var annotations: Labels { Labels(metadata["annotations"]) }

  /// `shop/Deployment/web`, `Node/cp-1` without a namespace, the kind alone without a name.
  public var title: String {
    if name.isEmpty { return kind }
    let title = namespace.map { "\($0)/\(kind)/\(name)" } ?? "\(kind)/\(name)"
    return title.withPlaceholdersAsWritten
  }
}

extension Object {
  /// Whether it is of an API that is added to a cluster. Files of tools have no namespace.
  public var isCustomResource: Bool {
    group.holds(".") && !group.hasSuffix(".k8s.io") && namespace != nil
  }

  /// Whether `oc process` reads it, not the API server.
  public var isOpenShiftTemplate: Bool { kind == "Template" && node["objects"] != nil }
}
