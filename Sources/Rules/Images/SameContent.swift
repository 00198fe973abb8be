import Inventory
public import Kubernetes
public import Text
import YAML

extension Images {
  static let sameContent = Rule(
    "images/same-content",
    title: "Pods of a workload run the same image content",
    problem: "Replicas run different image content",
    severity: .medium, urgency: .other,
    why: """
      If a tag moved after some pods had started, pods of one workload run different code under \
      the same image name. Errors then depend on which pod responds.
      """,
    fix: "Pin the image by its digest. This triggers a rollout that replaces all pods.",
    examples: """
      -- Pod a --
      metadata.labels: {pod-template-hash: "1"}
      metadata.ownerReferences: [{kind: ReplicaSet, name: web, uid: "7"}]
      spec.containers:
      - name: web
        image: web:1.4
      status.containerStatuses:
      - {name: web, image: "web:1.4", imageID: \
      "web@sha256:aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa"}
      # passes
      -- Pod b --
      metadata.labels: {pod-template-hash: "1"}
      metadata.ownerReferences: [{kind: ReplicaSet, name: web, uid: "7"}]
      spec.containers:
      - name: web
        image: web:1.4
      status.containerStatuses:
      - {name: web, image: "web:1.4", imageID: \
      "web@sha256:aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa"}
      # fails
      -- Pod b --
      metadata.labels: {pod-template-hash: "1"}
      metadata.ownerReferences: [{kind: ReplicaSet, name: web, uid: "7"}]
      spec.containers:
      - name: web
        image: web:1.4
      status.containerStatuses:
      - {name: web, image: "web:1.4", imageID: \
      ↓"web@sha256:bbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbb"}
      """,
    further: """
      # passes: the pods name different images
      -- Pod b --
      metadata.labels: {pod-template-hash: "1"}
      metadata.ownerReferences: [{kind: ReplicaSet, name: web, uid: "7"}]
      spec.containers:
      - name: web
        image: web:1.5
      status.containerStatuses: [{name: web, imageID: "web@sha256:bbbb"}]
      # passes: another template hash means a rollout
      -- Pod a --
      metadata.ownerReferences: [{kind: ReplicaSet, name: web, uid: "7"}]
      spec.containers:
      - name: web
        image: web:1.4
      status.containerStatuses:
      - {name: web, image: "web:1.4", imageID: \
      "web@sha256:aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa"}
      -- Pod b --
      metadata.labels: {pod-template-hash: "2"}
      metadata.ownerReferences: [{kind: ReplicaSet, name: web, uid: "7"}]
      spec.containers:
      - name: web
        image: web:1.4
      status.containerStatuses:
      - {name: web, image: "web:1.4", imageID: \
      "web@sha256:bbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbb"}
      # not applicable: the pod has no status
      -- no Pod a --
      -- Pod --
      """,
    judging: \.podsByController
  ) { pods, _ in
    var first: [String: (digest: Substring, node: Node)] = [:]
    for pod in pods.pods {
      for status in pod.node["status"]["containerStatuses"].items {
        guard let name = status["name"]?.text, let node = status["imageID"],
          let digest = digest(node.text ?? "")
        else { continue }
        // The pods of a workflow have different images in containers of the same name.
        let container = pod.spec["containers"].items.first { $0["name"]?.text == name }
        // CRI-O may report another digest of the same image (cri-o#6924).
        if container["image"]?.text?.holds("@sha256:") == true { continue }
        let key = "\(name) \(container["image"]?.text ?? "")"
        guard let known = first[key] else {
          first[key] = (digest, node)
          continue
        }
        if known.digest == digest { continue }
        return .fails(
          "has pods running different builds of \(status["image"]?.text ?? "the image") in \(name)",
          at: node.location, related: [Related("the other digest", at: known.node.location)])
      }
    }
    return first.isEmpty ? .notApplicable : .passes
  }

  /// The image's digest in the registry; the IDs of the container runtime differ by architecture.
  private static func digest(_ id: String) -> Substring? {
    guard let at = id.utf8.lastIndex(of: UInt8(ascii: "@")) else { return nil }
    return id[at...]
  }
}

/// The pods that one controller created from one template.
public struct ControlledPods: Subject {
  public let pods: [Object]
  public let owner: String

  public var title: String { owner }
  public var location: Location { pods[0].location }
  public var apiObject: Object? { pods.first }
}

extension Cluster {
  fileprivate var podsByController: [ControlledPods] {
    var groups: [String: [Object]] = [:]
    for pod in objects("Pod", group: "") {
      guard let owner = pod.metadata["ownerReferences"].items.first,
        let name = owner["name"]?.text, let kind = owner["kind"]?.text, kind != "Node"
      else { continue }
      let labels = pod.labels
      let hash = labels["pod-template-hash"] ?? labels["controller-revision-hash"] ?? ""
      groups["\(pod.namespace ?? "")/\(kind)/\(name) \(hash)", default: []].append(pod)
    }
    return groups.sorted { $0.key < $1.key }.map { key, pods in
      ControlledPods(pods: pods, owner: String(key.prefix { $0 != " " }))
    }
  }
}
