import Inventory
import Text

extension Input {
  static let readable = Rule(
    "input/readable",
    title: "All input files can be read",
    problem: "Unreadable input",
    severity: .high,
    why: """
      An unreadable file cannot be used by kubectl or cluster components, and kready could not \
      check its content.
      """,
    fix: """
      Correct the error at this line, or restore the file from its source if it is truncated or \
      contains stray command output. Then run kready again, because one error can hide others.
      """,
    aliases: ["invalid-yaml"],
    examples: """
      # passes
      -- Namespace --
      # fails
      apiVersion: v1
      kind: Namespace
      ↓	metadata: {}
      """,
    further: """
      # fails: one finding for a sample with several gaps
      -- sample.yaml --
      apiVersion: v1
      kind: ConfigMap
      data:
        first:
        ↓...
      ---
      apiVersion: v1
      kind: ConfigMap
      data:
        second:
        ...
      # fails
      -- web.yaml --
      ↓dapiVersion: v1
      kind: Service
      metadata: {name: web}
      # fails: the objects after the message would be lost
      -- all.json --
      {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "shop"}}
      ↓Warning: v1 Endpoints is deprecated
      {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "bank"}}
      # fails: kubectl could not list everything
      -- all.yaml --
      apiVersion: v1
      items:
      - {apiVersion: v1, kind: Namespace, metadata: {name: shop}}
      kind: List
      ↓Error from server (NotFound): namespaces "bank" not found
      # fails: Helm cannot read these values
      -- kustomization.yaml --
      resources: [shop.yaml]
      helmCharts: [{name: web, repo: "https://charts.example.com", valuesFile: web.yaml}]
      -- shop.yaml --
      {apiVersion: v1, kind: Namespace, metadata: {name: shop}}
      -- web.yaml --
      securityContext: {}
        ↓runAsUser: 1000
      # fails: the key is apiVersion
      -- secret.yaml --
      ↓version: external-secrets.io/v1
      kind: ExternalSecret
      metadata: {name: db}
      spec: {refreshInterval: 1h}
      """,
    judging: \.readInputs
  ) { input, cluster in
    guard let mistake = input.mistake else { return .passes }
    let more =
      input.others.isEmpty
      ? "" : " (and \(counted(input.others.count, "more mistake")) in the file)"
    return .fails(
      mistake + more, related: input.others.prefix(9).map { Related($0.message, at: $0.location) },
      fix: input.location.file.bytes.isEmpty ? unopened : input.fix
    ).mitigated(by: stoppedBuild(at: input.location, in: cluster))
  }

  /// The reason to lower a finding about a mistake for which kustomize refuses a build.
  static func stoppedBuild(at place: Location, in cluster: Cluster) -> String? {
    let stopsBuild = cluster.inputs.deployment.refused.contains {
      $0.doubt == nil && $0.place.path == place.path && $0.place.offset == place.offset
    }
    return stopsBuild ? "another finding reports the build that it stops" : nil
  }

  /// For a file without content to correct: an archive that is cut off, missing permissions.
  private static let unopened: Fix = """
    Provide the whole file in a form that kready can read: change its permissions, copy it again or \
    decompress it.
    """
}

/// The first mistake in an input, or all inputs without one.
struct ReadInput: Subject {
  let title: String
  let location: Location
  let mistake: String?
  var fix: Fix?
  /// The other mistakes in the same file.
  var others: [Inputs.Unreadable] = []
}

extension Cluster {
  fileprivate var readInputs: [ReadInput] {
    var subjects: [ReadInput] = []
    var places: [String: Int] = [:]
    for each in inputs.unreadable {
      let path = each.location.path
      if let place = places[path] {
        subjects[place].others.append(each)
      } else {
        places[path] = subjects.count
        subjects.append(
          ReadInput(
            title: path.shownPath, location: each.location, mistake: each.message,
            fix: each.fix.map { Fix($0) }))
      }
    }
    let bad = places.count
    if inputs.files > bad, let place = firstLocation {
      subjects.append(
        ReadInput(title: "\(inputs.files - bad) files", location: place, mistake: nil))
    }
    return subjects
  }
}
