import Text
import YAML

// https://docs.ansible.com/ansible/latest/collections/kubernetes/core/helm_module.html
extension HelmInstallation {
  /// The releases that the tasks of a playbook or a role install. The values of those with a condition
  /// or a loop count as unknown.
  static func ofPlaybook(_ file: SourceFile, values read: (Substring) -> Node?) -> [Self] {
    Playbook.tasks(in: file).compactMap { step in
      var own = Self(module: step["helm"], values: read)
      if !step.isCertain { own?.values.append(nil) }
      return own
    }
  }

  private init?(module: Node?, values read: (Substring) -> Node?) {
    func word(_ key: String) -> Substring? {
      (module["release_" + key] ?? module[key])?.text?[...]
    }
    guard let chart = module["chart_ref"], let text = chart.text, word("state") != "absent" else {
      return nil
    }
    self.init(
      reference: text[...], place: (module["chart_version"] ?? chart).location, name: word("name"),
      namespace: word("namespace"), repository: word("chart_repo_url"),
      version: word("chart_version"))
    for file in module["values_files"].items.prefix(32) {
      values.append(read(file.text?[...] ?? ""))
    }
    if module["values_files"]?.string != nil { values.append(nil) }
    if let given = module["release_values"] ?? module["values"] {
      values.append(given.isMapping ? given : Self.lookedUp(given.text ?? "", read))
    }
    // An expression may stand for a whole section, whose settings then only seem to be missing.
    let sections = values.flatMap(\.entries).flatMap { [$0] + $0.value.entries }
    if sections.contains(where: { $0.value.string?.hasPrefix("{{") == true }) {
      values.insert(nil, at: 0)
    }
    if ["set_values", "reuse_values", "post_renderer"].contains(where: { module[$0] != nil }) {
      values.append(nil)
    }
  }

  /// The file of `{{ lookup('file', 'values.yaml') | from_yaml }}`. A role has it in `files` or `templates`.
  private static func lookedUp(_ expression: String, _ read: (Substring) -> Node?) -> Node? {
    let words = expression.pieces(atAnyOf: "{}()|,'\" ")
    guard words.count == 4, words[0] == "lookup", words[3] == "from_yaml",
      case let kind = words[1].lastPiece("."), kind == "file" || kind == "template"
    else { return nil }
    return read("../\(kind)s/\(words[2])") ?? read(words[2])
  }
}
