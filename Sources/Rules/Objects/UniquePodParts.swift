import Inventory
import Kubernetes
import Text
import YAML

extension Objects {
  static let uniquePodParts = Rule(
    "objects/unique-pod-parts",
    title: "Containers and volumes of a pod have unique names",
    problem: "Duplicate container or volume name",
    severity: .high, urgency: .rejected,
    why: """
      The API server rejects a pod with two containers or two volumes of the same name, so the \
      workload cannot create pods. The kubelet rejects such static Pods too.
      """,
    fix: "Rename one of the two, or remove it.",
    examples: """
      # passes
      -- Deployment --
      spec.template.spec.volumes: [{name: a, emptyDir: {}}, {name: b, emptyDir: {}}]
      # fails
      -- Deployment --
      spec.template.spec.volumes: [{name: a, emptyDir: {}}, {name: ↓a, configMap: {name: a}}]
      """,
    further: """
      # fails
      -- Deployment --
      spec.template.spec.containers:
      - {name: a, image: a}
      - {name: b, image: b}
      - {name: ↓a, image: c}
      # fails: init containers and other containers cannot share a name
      -- Deployment --
      spec.template.spec:
        initContainers: [{name: ↓a, image: a}]
        containers:
        - {name: a, image: a}
      # fails
      -- Pod kube-system/kube-scheduler --
      spec.volumes: [{name: a, emptyDir: {}}, {name: ↓a, emptyDir: {}}]
      # passes: the names are placeholders of a template
      -- Deployment --
      spec.template.spec.containers:
      - {name: "$(A)", image: a}
      - {name: "$(A)", image: b}
      """,
    judging: \.everyPodMaker
  ) { workload, _ in
    // kubernetes `pkg/apis/core/validation/validation.go`: ValidateVolumes, validateContainers,
    // validateInitContainers.
    let containers = ["containers", "initContainers"].flatMap { workload.template.spec[$0].items }
    var faults = Faults()
    for (kind, parts) in [("volumes", workload.template.volumes), ("containers", containers)] {
      var known: [String: Node] = [:]
      for part in parts {
        guard let name = part["name"], let text = name.text, !text.isEmpty, !isTemplate(text) else {
          continue
        }
        guard let first = known.updateValue(name, forKey: text) else { continue }
        faults.add(
          Verdict.fails(
            "has two \(kind) named \(text)", at: name.location,
            related: [Related("first use of the name", at: first.location)]), as: "\(kind) \(text)")
      }
    }
    return faults.verdict ?? .passes
  }
}
