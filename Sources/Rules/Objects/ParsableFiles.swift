import Inventory
import Kubernetes
import Text
import YAML

extension Objects {
  static let parsableFiles = Rule(
    "objects/parsable-files",
    title: "JSON and YAML files in ConfigMaps, and access policies, can be parsed",
    problem: "Syntax error in a configuration file",
    severity: .high,
    why: """
      Kubernetes treats ConfigMap data as plain text. The error shows up when the application next \
      starts, which may be weeks later.
      """,
    fix: """
      Correct the file. If it is a template, give its key an extension such as .tmpl, and change \
      the paths that use it.
      """,
    examples: """
      # passes
      -- ConfigMap --
      data:
        web.json: '{"a": "b", "c": 2}'
      # fails
      -- ConfigMap --
      data:
        web.json: ↓'{"a": "b" "c": 2}'
      # fails, mitigated: some parsers accept it
      -- ConfigMap --
      data:
        web.json: ↓'{"a": "b",}'
      """,
    further: """
      # passes: comments show that it is not read as JSON
      -- ConfigMap --
      data:
        web.json: '{"a": "b", /* c */ }'
      # fails
      apiVersion: iam.services.k8s.aws/v1alpha1
      kind: Policy
      metadata: {name: web, namespace: shop}
      spec: {policyDocument: ↓'{"Statement": [{"Effect": "Allow"},]}'}
      # fails
      -- secrets.yaml --
      apiVersion: secrets-store.csi.x-k8s.io/v1
      kind: SecretProviderClass
      metadata: {name: db, namespace: shop}
      spec:
        parameters:
          objects: ↓|
            - objectName: db
              objectAlias" "db"
              objectType: secretsmanager
      # not applicable: other programs read a value after the separator
      -- ConfigMap --
      data: {a.yaml: "--- []"}
      """,
    judging: \.mapsWithFiles
  ) { map, _ in
    var verdict = Verdict.notApplicable
    var faults = Faults()
    var reported: Set<String> = []
    for entry in documents(in: map) {
      verdict = .passes
      guard let (line, words) = JSONPunctuation.mistake(in: entry.value.text ?? "") else {
        continue
      }
      reported.insert(entry.key)
      faults.add(
        Verdict.fails("has \(words) on line \(line) of \(entry.key)", at: entry.value.location)
          .mitigated(
            by: map.kind == "ConfigMap" && words.holds("trailing") ? "some parsers accept it" : nil),
        as: entry.key)
    }
    let files = map.node["data"].entries.filter {
      [".json", ".yaml", ".yml"].contains(where: $0.key.hasSuffix)
    }
    // The providers of the Secrets Store CSI driver read this as YAML.
    for entry in files + map.spec["parameters"].entries.filter({ $0.key == "objects" }) {
      if reported.contains(entry.key) { continue }
      // Templates, comments in JSON, escapes and tags of other parsers, and text whose credentials
      // were taken out.
      guard let text = entry.value.string, text.utf8.count < 1 << 15, !text.hasPrefix("//"),
        !["{{", "$", "%", "@", " //", "\n//", "/*", "\\", "!", "\t", "xxx"].contains(
          where: text.holds),
        // Only Kubernetes refuses a value on the line of the separator.
        !["--- [", "--- {"].contains(where: text.hasPrefix)
      else { continue }
      verdict = .passes
      guard let error = Stream(reading: SourceFile(path: entry.key, text: text)).errors.first else {
        continue
      }
      faults.add(
        Verdict.fails(
          "has a syntax error on line \(error.location.position.line) of \(entry.key)",
          at: entry.value.location), as: entry.key)
    }
    return faults.verdict ?? verdict
  }

  /// The files in JSON of a ConfigMap, or the IAM policies of an object for AWS.
  private static func documents(in object: Object) -> [(key: String, value: Node)] {
    guard object.kind != "ConfigMap" else {
      // .NET allows the last comma.
      return object.node["data"].entries.filter {
        $0.key.hasSuffix(".json") && !$0.key.hasPrefix("appsettings")
      }
      .map { ($0.key, $0.value) }
    }
    let fields = object.spec.entries + object.spec.entries.flatMap(\.value.entries)
    return fields.filter { $0.value.string?.holds("\"Statement\"") == true }.map {
      ($0.key, $0.value)
    }
  }
}

extension Cluster {
  fileprivate var mapsWithFiles: [Object] {
    objects("ConfigMap", group: "") + objects.filter { $0.group.holds("aws") }
      + objects("SecretProviderClass")
  }
}
