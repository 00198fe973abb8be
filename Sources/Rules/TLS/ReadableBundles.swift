import Certificates
import Inventory
import Kubernetes
import Text
import YAML

extension TLS {
  static let readableBundles = Rule(
    "tls/readable-bundles",
    title: "CA bundles of webhooks and aggregated APIs are valid PEM",
    problem: "Invalid CA bundle",
    severity: .high, urgency: .broken,
    why: """
      An object whose caBundle is not base64 cannot be applied. If a caBundle contains no \
      certificate, every call to the server it should verify fails. With failurePolicy: Fail, all \
      requests that match the webhook fail too.
      """,
    fix: """
      Set caBundle to the CA's base64-encoded PEM certificate, or let cert-manager fill it in \
      (annotation cert-manager.io/inject-ca-from).
      """,
    examples: """
      # passes
      -- ValidatingWebhookConfiguration guard --
      webhooks:
      - name: guard.example.com
        clientConfig: {caBundle: <administrator.crt>}
      # fails
      -- ValidatingWebhookConfiguration guard --
      webhooks:
      - name: guard.example.com
        clientConfig: {caBundle: ↓not-base64!}
      """,
    further: """
      # fails: base64, but not of a PEM file
      -- ValidatingWebhookConfiguration guard --
      webhooks:
      - name: guard.example.com
        clientConfig: {caBundle: ↓aGVsbG8=}
      # not applicable
      -- ValidatingWebhookConfiguration guard --
      webhooks:
      - name: guard.example.com
        clientConfig: {service: {name: guard, namespace: guard}}
      # not applicable: a placeholder
      -- ValidatingWebhookConfiguration guard --
      webhooks:
      - name: guard.example.com
        clientConfig: {caBundle: "${CA_BUNDLE}"}
      # not applicable: a line feed in base64, the placeholder in cert-manager's documentation
      -- ValidatingWebhookConfiguration guard --
      webhooks:
      - name: guard.example.com
        clientConfig: {caBundle: Cg==}
      """,
    judging: \.bundles
  ) { bundle, _ in
    let text = bundle.node.text ?? ""
    guard let bytes = Base64.decode(text.utf8) else {
      let what = text.holds("-----BEGIN") ? "PEM without base64" : "not valid base64"
      return .fails("is \(what), so the API server rejects the object")
    }
    // Tools that collect dumps overwrite values that look secret with x.
    if bytes.count > 8, Set(bytes).count == 1 {
      return .notAssessed(missing: .other("the original caBundle, which was masked in this copy"))
    }
    let file = CertificateFile(bytes)
    if !file.entries.isEmpty { return .passes }
    return .fails("contains no PEM certificate")
  }
}

/// The caBundle of one webhook, APIService or conversion.
private struct Bundle: Subject {
  let object: Object
  let name: String
  let node: Node

  var title: String { "caBundle of \(name)" }
  var location: Location { node.location }
  var apiObject: Object? { object }
}

extension Cluster {
  fileprivate var bundles: [Bundle] {
    var found: [Bundle] = []
    func add(_ object: Object, _ name: String, _ settings: Node?) {
      guard let node = settings["caBundle"], let text = node.text, !Self.isFilledInLater(text)
      else {
        return
      }
      found.append(Bundle(object: object, name: name, node: node))
    }
    for kind in ["MutatingWebhookConfiguration", "ValidatingWebhookConfiguration"] {
      for object in objects(kind) {
        for webhook in object.node["webhooks"].items {
          add(object, webhook["name"]?.text ?? object.name, webhook["clientConfig"])
        }
      }
    }
    for object in objects("APIService") { add(object, object.name, object.spec) }
    for object in objects("CustomResourceDefinition") {
      let conversion = object.spec["conversion"]
      add(object, object.name, conversion["webhook"]["clientConfig"])
      // The field of apiextensions.k8s.io/v1beta1.
      add(object, object.name, conversion["webhookClientConfig"])
    }
    return found
  }

  /// Whether the value is filled in later: it is empty, a line feed or a template expression.
  private static func isFilledInLater(_ text: String) -> Bool {
    let marks: [UInt8] = [UInt8(ascii: "$"), UInt8(ascii: "{"), UInt8(ascii: "<")]
    // `REPLACED`, `CA_BUNDLE`
    let isWord = text.utf8.count < 40 && text.allSatisfy { $0.isUppercase || $0 == "_" }
    return isWord || text.utf8.count <= 4 || text.utf8.contains(where: marks.contains)
  }
}
