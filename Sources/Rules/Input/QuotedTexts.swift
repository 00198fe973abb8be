import Inventory
import Kubernetes
import Text
import YAML

extension Input {
  static let quotedTexts = Rule(
    "input/quoted-texts",
    title: "String values are quoted where needed",
    problem: "Unquoted string",
    severity: .high, urgency: .rejected,
    why: """
      The API server rejects a number or boolean where it requires a string, such as in labels, \
      environment variables and ConfigMap data. Without quotes, 1.10 is the number 1.1, 010 is 8, \
      and yes, no, on and off are booleans.
      """,
    fix: "Put the value in double quotes.",
    examples: """
      # passes
      -- Pod --
      spec.containers:
      - name: web
        env: [{name: PORT, value: "8080"}]
      # fails
      -- Pod --
      spec.containers:
      - name: web
        env: [{name: PORT, value: ↓8080}]
      """,
    further: """
      # passes
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: a, namespace: shop}
      data: {a: 1.2.3, b: 1h, c: "1", d:}
      # passes
      -- Pod --
      spec.containers:
      - name: web
        ports: [{containerPort: 8080}]
        args: [--port=8080]
      # passes: custom resources may have numbers there
      apiVersion: example.org/v1
      kind: Thing
      metadata: {name: a, namespace: shop}
      data: {nodeSelector: {a: 1}}
      # passes: calicoctl converts them to strings
      {apiVersion: projectcalico.org/v3, kind: BGPPeer, metadata: {name: a, labels: {b: yes}}}
      # fails
      -- Pod --
      spec.containers:
      - name: web
        args: [--port, ↓8080]
      # fails
      -- Pod --
      spec.nodeSelector: {example.org/fast: ↓yes}
      # fails
      -- ConfigMap a --
      data: {a: ↓on}
      # fails
      -- Secret a --
      stringData: {pin: ↓4711}
      # fails
      apiVersion: v1
      kind: Service
      metadata: {name: a, namespace: shop}
      spec: {ports: [{port: 80}], selector: {app: ↓1}}
      # fails
      {apiVersion: example.org/v1, kind: Thing, metadata: {labels: {version: ↓1.10}}}
      """,
    judging: \.objectFields
  ) { fields, cluster in
    // If the schema of the kind finds no such value, there is none.
    if let problems = fields.problems, TextFields.isBuiltIn(fields.object),
      problems.count < FieldWalk.limit, !problems.contains(where: { $0.kind == .unquoted })
    {
      return .passes
    }
    let values = TextFields.lookAlikes(in: fields.object)
    var places = values.map { (message: $0.message, place: $0.node.location) }
    let known = Set(places.map(\.place.offset))
    for problem in fields.problems ?? [] where problem.kind == .unquoted {
      guard !known.contains(problem.location.offset), fields.object.group != "projectcalico.org"
      else { continue }
      places.append((problem.message, problem.location))
    }
    places.sort { $0.place.offset < $1.place.offset }
    guard let first = places.first else { return .passes }
    return .fails(
      places.count == 1
        ? first.message
        : first.message.noting("and \(counted(places.count - 1, "more unquoted value"))"),
      at: first.place,
      related: places.dropFirst().map { Related("another unquoted value", at: $0.place) },
      fix: isSubstituted(first.place) ? fixForFlux : nil
    ).covering(places: places.map { $0.place }).mitigated(
      by: losesOnlyLabels(fields.object, faults: places.count, cluster)
        ? "Flux applies the object, but without its labels" : nil)
  }

  /// Flux replaces labels that it cannot read with its own (fluxcd/pkg, `SetOwnerLabels`; fluxcd/flux2,
  /// issue 4603). Policies depend on those of namespaces and pods, and Services on those of EndpointSlices.
  private static func losesOnlyLabels(_ object: Object, faults: Int, _ cluster: Cluster) -> Bool {
    let labels: [Node.Entry] = object.metadata["labels"].entries
    return labels.count(where: { $0.value.kind != .string && !$0.value.isNull }) == faults
      && !labels.contains { $0.value.isMapping || $0.value.isSequence }
      && !["Namespace", "Pod", "EndpointSlice"].contains(object.kind)
      && cluster.inputs.deployment.isGitOps
      && cluster.isBuiltOrDeployed(object) && cluster.hasOnlyFlux
  }

  private static func isSubstituted(_ place: Location) -> Bool {
    let written = place.outermost
    let range = written.offset..<written.offset + written.length
    return place.file.origins != nil
      && written.file.bytes.firstPlace(of: "${", in: range.clamped(to: written.file.bytes.indices))
        != nil
  }

  /// fluxcd.io/flux/components/kustomize/kustomizations, "Post build substitution of numbers and
  /// booleans".
  private static let fixForFlux: Fix = """
    Flux removes quotes before it substitutes variables. Define quote: '"' in spec.postBuild.substitute, \
    and write ${quote}${NAME}${quote}.
    """
}
