import Text
import YAML

/// What the playbooks and roles of Ansible say about the tasks that run.
///
/// https://docs.ansible.com/ansible/latest/playbook_guide/playbooks_conditionals.html
enum Playbook {
  /// By its path; Molecule runs the tests of a role.
  static func mayHaveTasks(_ path: String) -> Bool {
    (path.holds("tasks/") || path.holds("playbook")) && !path.holds("molecule/")
  }

  /// Whether a task gives a workload to the module `k8s` as its `definition`.
  static func definesWorkloads(_ file: SourceFile) -> Bool {
    guard mayHaveTasks(file.path), file.path.hasSuffix("ml"), file.bytes.holds("k8s:") else {
      return false
    }
    return tasks(in: file).compactMap { $0["k8s"] }.contains { module in
      let definition = module["definition"] ?? module["resource_definition"]
      return module["state"]?.text ?? "present" == "present"
        && ([definition] + definition.items).contains {
          ["Deployment", "StatefulSet", "DaemonSet", "CronJob"].contains($0["kind"]?.text)
            && ($0["spec"]["selector"] ?? $0["spec"]["jobTemplate"]) != nil
        }
    }
  }

  /// The roles and the files of tasks that are included only under a condition.
  struct OptionalParts {
    /// By `role:NAME`, or by the path of a file.
    private var isCertain: [String: Bool] = [:]

    init(among files: [SourceFile]) {
      for file in files
      where file.path.hasSuffix("ml") && !file.path.holds("molecule/")
        && (file.bytes.holds("role") || file.bytes.holds("_tasks:") || file.path.holds("/meta/"))
        && !file.bytes.holds("\napiVersion:") && !file.bytes.starts(with: "apiVersion:".utf8)
      {
        for step in tasks(in: file) {
          guard let part = Self.part(of: step, in: file) else { continue }
          isCertain[part] = step.isCertain || isCertain[part] == true
        }
      }
    }

    private static func part(of step: Step, in file: SourceFile) -> String? {
      var role = step.isRole ? (step.task["role"] ?? step.task["name"] ?? step.task).text : nil
      if let include = step["include_role"] ?? step["import_role"], include["tasks_from"] == nil {
        // The short form is `include_role: name=db`.
        role = include["name"]?.text ?? include.text.map { String($0.suffix(200).lastPiece("=")) }
      }
      if let role { return "role:\(role.suffix(200).lastPiece("/"))" }
      let include = step["include_tasks"] ?? step["import_tasks"]
      guard let path = (include["file"] ?? include)?.text, path.utf8.count < 200, path != "main.yml"
      else { return nil }
      return Fragment.joined(String(file.path.folder), path)
    }

    func contain(_ path: String) -> Bool {
      let role = path.pieces("/").prefix { $0 != "tasks" }.last ?? ""
      return isCertain[Fragment.joined("", path)] == false || isCertain["role:\(role)"] == false
    }
  }

  /// A play, role, block or task.
  struct Step {
    let task: Node
    let isRole: Bool
    /// Whether neither it nor what contains it has a condition or a loop.
    let isCertain: Bool
  }

  /// The steps of a file, but for those of hosts that are not for production.
  static func tasks(in file: SourceFile) -> [Step] {
    var found: [Step] = []
    func visit(_ task: Node, isRole: Bool, isCertain: Bool, depth: Int) {
      // Aliases can repeat a block without end.
      let hosts = String((task["hosts"]?.text ?? "").prefix(100))
      if found.count > 10_000 || EnvironmentRank(hosts) > .unknown { return }
      let isCertain = isCertain && !task.entries.contains { isCondition($0.key, $0.value) }
      found.append(Step(task: task, isRole: isRole, isCertain: isCertain))
      for key in ["pre_tasks", "roles", "tasks", "post_tasks", "block", "always"] where depth < 8 {
        for inner in task[key].items where found.count <= 10_000 {
          visit(inner, isRole: key == "roles", isCertain: isCertain, depth: depth + 1)
        }
      }
    }
    for document in Redaction.cleanedValues(file).documents {
      for task in document.items { visit(task, isRole: false, isCertain: true, depth: 0) }
      for role in document["dependencies"].items {
        visit(role, isRole: true, isCertain: true, depth: 0)
      }
    }
    return found
  }

  /// `when: wanted | default(true)` only lets somebody opt out, and `inventory_hostname ==` picks a host.
  private static func isCondition(_ key: String, _ value: Node) -> Bool {
    guard key == "when" else { return key == "loop" || key.hasPrefix("with_") }
    let words = (value.text ?? "").prefix(100).pieces(atAnyOf: " |").filter { $0 != "bool" }
    return !(words.count == 2 && words[1] == "default(true)")
      && !(words.count == 3 && words.starts(with: ["inventory_hostname", "=="]))
  }
}

extension Playbook.Step {
  /// The arguments of a module, whatever its collection: `helm` is also `kubernetes.core.helm`.
  subscript(module: Substring) -> Node? {
    task.entries.first { $0.key.utf8.count < 100 && $0.key.lastPiece(".") == module }?.value
  }
}
