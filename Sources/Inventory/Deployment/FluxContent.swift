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
    /// Whether it stands in the name of a host or an object, where nothing else fills it in.
    public let isInName: Bool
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
          names.insert("\($0.name) \($0.isInName)").inserted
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
        // Flux has already turned `$${name}` into this, and fills in the patches of a Kustomization earlier.
        let source = node.location.outermost.file.bytes
        if source.firstRange(of: Array("$${\(name)}".utf8)) != nil
          || source.holds("Version: kustomize.toolkit.fluxcd.io")
        {
          continue
        }
        let isOfRoute = ["Ingress", "HTTPRoute", "Certificate"].contains(document["kind"]?.text)
        found.append(
          Variable(
            name: String(name), location: node.location,
            isInName: isOfRoute && ["host", "hosts", "hostnames", "dnsNames"].contains(key)
              || ["name", "namespace"].contains {
                document["metadata"][$0]?.location == node.location
              }))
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
  public func mayPatchFlux(with field: String) -> Bool {
    !showsStartOfFlux || inputs.deployment.patchedFluxFields.contains(field)
  }

  /// Whether the input has the object with which Flux begins, which usually deploys itself.
  public var showsStartOfFlux: Bool {
    inputs.deployment.isGitOps
      && cache.showsStartOfFlux.value {
        !objects("FluxInstance").isEmpty
          || objects("Kustomization").contains { $0.name == "flux-system" || $0.deploysItself }
      }
  }
}

extension Object {
  /// Whether the path of a Flux Kustomization leads to the folder in which it is written, or one above.
  var deploysItself: Bool {
    let path = (spec["path"]?.text ?? "").pieces("/").filter { $0 != "." }
    return kind == "Kustomization" && !path.isEmpty
      && "/\(sourceFolder)/".contains("/\(path.joined(separator: "/"))/")
  }
}

extension FluxContent {
  /// The fields that a patch anywhere in the repository may give to Flux Kustomizations.
  static func patchedFields(in files: [SourceFile]) -> Set<String> {
    var found: Set<String> = []
    for file in files where file.bytes.holds("fluxcd.") && file.bytes.holds("patch") {
      for document in Stream(reading: file).documents
      where document["kind"]?.text != "CustomResourceDefinition" {
        let lists = [
          document["patches"], document["spec"]["patches"],
          document["spec"]["kustomize"]["patches"],
          document["spec"]["values"]["instance"]["kustomize"]["patches"],
        ]
        for text in lists.flatMap(\.items).compactMap({ $0["patch"]?.text }) {
          // With this flag, the controller has one key for all.
          if text.holds("decryption") || text.holds("sops-age-secret") {
            found.insert("decryption")
          }
          if text.holds("postBuild") { found.insert("postBuild") }
        }
      }
    }
    return found
  }

  static func key(of kustomization: Object) -> String {
    "\(kustomization.name) \(kustomization.spec["path"]?.text ?? "")"
  }
}
