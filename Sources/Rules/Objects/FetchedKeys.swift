import Inventory
import Kubernetes
import Text
import YAML

extension Objects {
  static let fetchedKeys = Rule(
    "objects/fetched-keys",
    title: "ExternalSecret templates use only keys that are fetched",
    problem: "Template uses a key that it cannot get",
    severity: .high,
    why: """
      A template fails if it uses a key that the ExternalSecret does not fetch, or writes one \
      with a hyphen as a field. The Secret is not \
      created or updated, and pods that need it do not start.
      """,
    fix: """
      Use the secretKey of an entry in spec.data, with the same spelling, or add an entry for the key.
      """,
    examples: """
      # passes
      -- secret.yaml --
      apiVersion: external-secrets.io/v1
      kind: ExternalSecret
      metadata: {name: db, namespace: shop}
      spec:
        secretStoreRef: {name: vault, kind: ClusterSecretStore}
        data: [{secretKey: password, remoteRef: {key: db}}]
        target: {template: {data: {url: "db://{{ .password | urlquery }}"}}}
      # fails
      -- secret.yaml --
      apiVersion: external-secrets.io/v1
      kind: ExternalSecret
      metadata: {name: db, namespace: shop}
      spec:
        secretStoreRef: {name: vault, kind: ClusterSecretStore}
        data: [{secretKey: password, remoteRef: {key: db}}]
        target: {template: {data: {url: ↓"db://{{ .pasword }}"}}}
      """,
    further: """
      # not assessed: dataFrom may fetch it
      -- secret.yaml --
      apiVersion: external-secrets.io/v1
      kind: ExternalSecret
      metadata: {name: db, namespace: shop}
      spec:
        secretStoreRef: {name: vault, kind: ClusterSecretStore}
        data: [{secretKey: password, remoteRef: {key: db}}]
        target: {template: {data: {url: "db://{{ .user }}"}}}
        dataFrom: [{extract: {key: db}}]
      # passes: the text is for another program
      -- secret.yaml --
      apiVersion: external-secrets.io/v1
      kind: ExternalSecret
      metadata: {name: db, namespace: shop}
      spec:
        secretStoreRef: {name: vault, kind: ClusterSecretStore}
        data: [{secretKey: password, remoteRef: {key: db}}]
        target: {template: {data: {url: '{{ "{{ .Host }}" }}'}}}
      # passes: inside with, the dot is another value
      -- secret.yaml --
      apiVersion: external-secrets.io/v1
      kind: ExternalSecret
      metadata: {name: db, namespace: shop}
      spec:
        secretStoreRef: {name: vault, kind: ClusterSecretStore}
        data: [{secretKey: password, remoteRef: {key: db}}]
        target: {template: {data: {url: "{{ with .password | fromJson }}{{ .first }}{{ end }}"}}}
      # fails
      -- secret.yaml --
      apiVersion: external-secrets.io/v1
      kind: ExternalSecret
      metadata: {name: db, namespace: shop}
      spec:
        target: {template: {data: {url: ↓"db://{{ .db-user }}"}}}
        dataFrom: [{extract: {key: db}}]
      """,
    judging: \.externalSecrets
  ) { secret, cluster in
    let texts = secret.spec["target"]["template"]["data"].entries.map(\.value)
    let isLenient =
      secret.spec["target"]["template"]["engineVersion"]?.text == "v1"
      || cluster.releases(ofChart: "external-secrets").contains { $0.isOlder(than: "0.9.19") }
    if texts.isEmpty || isLenient { return .notApplicable }
    for node in texts {
      guard let key = usedKeys(in: node.string ?? "").first(where: { $0.holds("-") }) else {
        continue
      }
      return .fails(
        "has a template that uses .\(key), but a field cannot contain a hyphen", at: node.location,
        fix: Fix("Replace .\(key) with (index . \"\(key)\"), or rename the key."),
        whateverValue: true)
    }
    guard secret.spec["dataFrom"].items.isEmpty else {
      return .notAssessed(missing: .other("the keys in the secret store"))
    }
    let keys: [Node?] = secret.spec["data"].items.map { $0["secretKey"] }
    let fetched = Set(keys.compactMap { $0?.text })
    // A chart has its own values in such braces.
    let ofHelm: [StaticString] = [".Values", ".Release", ".Chart"]
    var faults = Faults()
    for node in texts where !ofHelm.contains(where: (node.string ?? "").holds) {
      guard let key = usedKeys(in: node.string ?? "").first(where: { !fetched.contains($0) }) else {
        continue
      }
      let guess = nearest(to: key, among: fetched.sorted()).map { "; did you mean \($0)?" } ?? ""
      faults.add(
        Verdict.fails(
          "has a template that uses \(key), which it does not fetch\(guess)", at: node.location,
          whateverValue: true
        ).relying(on: keys), as: "template")
    }
    return faults.verdict ?? .passes
  }

  /// The names in actions that begin with a field, as `{{ .name | quote }}` does, up to the first action
  /// that has a condition, a comment or quoted braces. They are errors since version 0.9.19
  /// (`missingkey=error` in `template/v2/template.go`).
  private static func usedKeys(in template: String) -> [String] {
    var keys: [String] = []
    for rest in ("x" + template).pieces(around: "{{").dropFirst() {
      let action = rest.drop { $0 == " " || $0 == "-" }
      guard action.hasPrefix("."), action.holds("}}") else { break }
      let name = action.dropFirst().prefix { $0.isLetter || $0.isNumber || "_-".contains($0) }
      keys.append(String(name.hasSuffix("-") ? name.dropLast() : name))
    }
    return keys.filter { !$0.isEmpty }
  }
}
