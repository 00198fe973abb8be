public import Kubernetes
public import Text
import YAML

/// What in the folder of a Flux Kustomization needs a setting of that Kustomization.
///
/// fluxcd.io/flux/components/kustomize/kustomizations, "Decryption" and "Post build variable
/// substitution".
public struct FluxContent: Sendable {
  /// `${name}` without a default, in a value of one line.
  public struct Variable: Sendable {
    public let name: String
    public let location: Location
    /// Whether it stands in a host name, where nothing else fills it in.
    public let isInHost: Bool
  }

  /// The first Secret that SOPS has encrypted.
  public private(set) var encrypted: Location?
  /// Each name once. Those in ConfigMaps are left out: they are often meant for the program.
  public private(set) var variables: [Variable] = []

  init(of files: [SourceFile]) {
    var names: Set<String> = []
    for file in files where file.bytes.holds("sops:") || file.bytes.holds("${") {
      for document in Stream(reading: file).documents {
        let (kind, metadata) = (document["kind"]?.text, document["metadata"])
        if document["sops"]["mac"] != nil {
          if kind == "Secret" { encrypted = encrypted ?? document["sops"]?.location }
          continue
        }
        let key = "kustomize.toolkit.fluxcd.io/substitute"
        if ["ConfigMap", "CustomResourceDefinition"].contains(kind)
          || (metadata["annotations"][key] ?? metadata["labels"][key])?.text == "disabled"
        {
          continue
        }
        variables += Self.variables(in: document).filter {
          names.insert("\($0.name) \($0.isInHost)").inserted
        }
      }
    }
  }

  private static func variables(in document: Node) -> [Variable] {
    var found: [Variable] = []
    var pending = [(key: "", node: document)]
    // Aliases can repeat each other without end.
    var steps = 0
    while let (key, node) = pending.popLast(), steps < 20_000 {
      steps += 1
      pending += node.items.map { (key, $0) } + node.entries.map { ($0.key, $0.value) }
      guard let text = node.string, text.holds("${"), !text.holds("\n"), !text.holds("$${") else {
        continue
      }
      for rest in text.pieces(around: "${").dropFirst() {
        let name = rest.prefix { $0.isLetter || $0.isNumber || $0 == "_" }
        guard !name.isEmpty, rest.dropFirst(name.count).first == "}" else { continue }
        // Flux has already turned `$${name}` into this.
        if node.location.outermost.file.bytes.firstRange(of: Array("$${\(name)}".utf8)) != nil {
          continue
        }
        let isOfRoute = ["Ingress", "HTTPRoute", "Certificate"].contains(document["kind"]?.text)
        found.append(
          Variable(
            name: String(name), location: node.location,
            isInHost: isOfRoute && ["host", "hosts", "hostnames", "dnsNames"].contains(key)))
      }
    }
    return found
  }
}

extension Cluster {
  /// nil if the folder is not in the input, or has nothing that needs a setting.
  public func content(ofFlux kustomization: Object) -> FluxContent? {
    inputs.deployment.fluxContents[FluxContent.key(of: kustomization)]
  }

  /// Whether a Flux Kustomization may have a field that it does not show: one above it, which may not be
  /// in the input, can patch all others.
  public func mayPatchFlux(with field: StaticString) -> Bool {
    !showsStartOfFlux
      || objects("Kustomization").contains {
        $0.spec["patches"].items.contains { $0["patch"]?.text?.holds(field) == true }
      }
  }

  /// Whether the input has the object with which Flux begins.
  public var showsStartOfFlux: Bool {
    inputs.deployment.isGitOps
      && (!objects("Kustomization", named: "flux-system").isEmpty
        || !objects("FluxInstance").isEmpty)
  }
}

extension FluxContent {
  static func key(of kustomization: Object) -> String {
    "\(kustomization.name) \(kustomization.spec["path"]?.text ?? "")"
  }
}
