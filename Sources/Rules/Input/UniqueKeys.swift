import Inventory
import Kubernetes
import Text
import YAML

extension Input {
  static let uniqueKeys = Rule(
    "input/unique-keys",
    title: "Mappings have no duplicate keys",
    problem: "Duplicate key",
    severity: .high,
    why: """
      If a key appears twice, the last value silently replaces the first. Any probe or limit in \
      the first value has no effect.
      """,
    fix: """
      Remove the first one to keep the current behavior, because the last value is in effect; keep \
      any dash that starts a list item. If the first was meant to apply, merge it into the last, and test the change.
      """,
    aliases: ["duplicate-keys"],
    examples: """
      # passes
      -- Namespace --
      # fails
      apiVersion: v1
      kind: Namespace
      metadata: {name: shop}
      ↓metadata: {labels: {}}
      # fails, mitigated: the first of the two keys has no value
      apiVersion: v1
      kind: Namespace
      metadata:
      ↓metadata: {name: shop}
      # fails, mitigated: the second value keeps all that the first one sets
      apiVersion: v1
      kind: Namespace
      metadata:
        name: shop
        ↓name: "shop"  # again
      # fails, mitigated: a port without a name only informs
      -- pod.yaml --
      apiVersion: v1
      kind: Pod
      metadata: {name: web}
      spec:
        containers:
        - name: web
          ports: [{containerPort: 80}]
          ↓ports: [{containerPort: 8080}]
      """,
    further: """
      # not assessed: input/separated-documents reports two objects in one document
      -- two.yaml --
      apiVersion: v1
      kind: Namespace
      metadata: {name: shop}
      apiVersion: v1
      kind: Namespace
      metadata: {name: bank}
      # fails
      apiVersion: v1
      kind: Namespace
      metadata:
        name: shop
        annotations: {team: "Team #ops", ↓team: "Team #dev"}
      """,
    judging: \.uniqueKeyInputs
  ) { input, cluster in
    guard let twin = input.duplicate else {
      return cluster.inputs.lostSeparators.isEmpty ? .passes : .reportedElsewhere
    }
    return .fails(
      "has a duplicate key: \(twin.key)", related: [Related("first occurrence", at: twin.first)],
      fix: twin.key == syncOptions
        ? "Join the options with commas, in one annotation, if you want both."
        : nil
    ).listing(["key " + twin.key.unlessSecret.replacing("***", with: "?")]).mitigated(
      by: twin.losesNothing ? "no setting is lost" : nil
    ).mitigated(by: losesOnlyNotes(twin) ? "an unnamed containerPort has no effect" : nil)
      .mitigated(by: losesOnlyDefault(twin) ? "sync wave 0 is the default" : nil)
      .mitigated(by: losesOnlyWayToApply(twin) ? "only ServerSideApply=true is lost" : nil)
      .mitigated(by: isLabelOfWorkload(twin, in: cluster) ? "no pod gets this label" : nil)
      .mitigated(by: stoppedBuild(at: twin.second, in: cluster))
  }

  private static func isLabelOfWorkload(_ twin: Stream.DuplicateKey, in cluster: Cluster) -> Bool {
    // Nothing selects bindings by their labels.
    let objects =
      cluster.workloads.prefix(2_000).map(\.object) + cluster.bindings.prefix(2_000).map(\.object)
    return twin.firstValue.text != nil
      && objects.contains {
        $0.kind != "Pod" && $0.metadata["labels"]?.keyLocation(twin.key) == twin.second
      }
  }

  private static func losesOnlyDefault(_ twin: Stream.DuplicateKey) -> Bool {
    twin.firstValue.entries.count == 1
      && twin.firstValue["argocd.argoproj.io/sync-wave"]?.text == "0"
  }

  private static let syncOptions = "argocd.argoproj.io/sync-options"

  /// Other options, such as `Prune=false`, protect the object. Many CRDs are too large for any other apply.
  private static func losesOnlyWayToApply(_ twin: Stream.DuplicateKey) -> Bool {
    twin.key == syncOptions && twin.firstValue.text == "ServerSideApply=true"
      && !twin.first.file.bytes.holds("CustomResourceDefinition")
  }

  private static func losesOnlyNotes(_ twin: Stream.DuplicateKey) -> Bool {
    let ports = twin.firstValue.items
    return twin.key == "ports" && !ports.isEmpty
      && ports.allSatisfy { port in
        port["containerPort"] != nil && port["name"] == nil && port["hostPort"] == nil
      }
  }
}

/// A duplicate key, or all inputs without one.
struct KeyedInput: Subject {
  let title: String
  let location: Location
  let duplicate: Stream.DuplicateKey?
  var apiObject: Object?
}

extension Cluster {
  fileprivate var uniqueKeyInputs: [KeyedInput] {
    let merged = Set(inputs.lostSeparators.map(\.second.path))
    return keyedInputs(
      inputs.duplicateKeys.filter {
        $0.second.position.column > 1 || !merged.contains($0.second.path)
      })
  }

  /// One subject for each duplicate key, and one for all files without.
  func keyedInputs(_ duplicates: [Stream.DuplicateKey]) -> [KeyedInput] {
    var subjects = duplicates.map {
      KeyedInput(title: $0.second.path.shownPath, location: $0.second, duplicate: $0)
    }
    let bad = Set(duplicates.map(\.second.path)).count
    if inputs.documents > bad, let place = firstLocation {
      subjects.append(KeyedInput(title: "all other files", location: place, duplicate: nil))
    }
    return subjects
  }
}
