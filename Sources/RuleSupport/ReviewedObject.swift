import Flags
public import Inventory
public import Kubernetes
import Text
public import Validation
import YAML

/// An object and one reason for which the API server rejects it; nil if it accepts the object.
public struct ReviewedObject: ObjectSubject {
  public let object: Object
  public let refusal: Refusal?
  /// All reasons, where one finding stands for them.
  public var all: [Refusal] = []
  /// Whether people or scripts apply it, who can change it on the way.
  var isByHand = false
  /// Whether input/field-types would only say that the same number is too large.
  var isOnlyTooLarge = false
  /// The rejected fields that get no finding, because there are too many.
  var hiddenFields: [String] = []
  /// Whether overlays outside the input may build on it.
  var isOfBase = false
  /// Whether input/required-fields reports the object.
  var lacksRequiredField = false

  /// nil if the finding also stands for other fields, which may be those of other containers.
  public var containerName: String? {
    guard let refusal, all.isEmpty, hiddenFields.isEmpty else { return nil }
    return container(of: refusal)
  }

  private func container(of refusal: Refusal) -> String? {
    guard let template = object.template else { return nil }
    for key in ["containers", "initContainers"] {
      let halves: [Substring] = refusal.field.pieces(around: "spec.\(key)[")
      guard halves.count > 1, let index = Int(halves[1].prefix(while: { $0.isNumber })) else {
        continue
      }
      return template.spec[key].items.dropFirst(index).first?["name"]?.text
    }
    return nil
  }

  public var faultDetails: [String] { ([refusal?.field ?? ""] + hiddenFields).asDetails }

  public var verdict: Verdict {
    guard let refusal else { return lacksRequiredField ? .reportedElsewhere : .passes }
    if !all.isEmpty {
      let joined: Verdict = all.verdict
      guard refusal.isMissingImage else { return joined }
      let parts = all.map { Failure.Part(at: $0.location, container: container(of: $0)) }
      return joined.covering(parts).advising("Set the image of each container.")
        .mitigated(by: isOfBase ? "an overlay may add it" : nil)
    }
    if refusal.isOfPlaceholder {
      return .fails(
        refusal.message, at: refusal.location,
        fix: "Fill in the value. If the file is a template, add .example to its name."
      ).mitigated(by: isByHand ? "it may be filled in before it is applied" : nil)
    }
    var fix: Fix? = refusal.isMissing ? Fix("Set \(refusal.field).") : nil
    if refusal.cause == .generated { fix = Fix("Remove \(refusal.field).") }
    // A dry run does not reach the controller.
    if !refusal.isMissing, object.kind == "Rollout" {
      fix = Fix(
        byMessage:
          "Correct the field, and check the Rollout with kubectl argo rollouts lint -f FILE.")
    }
    return .fails(
      refusal.message, at: refusal.location, fix: fix,
      leading: isOnlyTooLarge ? ["input/field-types"] : []
    ).mitigated(by: isOfBase && refusal.isMissing ? "an overlay may add it" : nil)
  }
}

extension Cluster {
  /// The objects of these kinds, once for each field that the API server rejects.
  ///
  /// What the schema requires, input/required-fields reports. What else is missing, a kustomization
  /// can add, such as the namespace of a subject.
  public func reviewed(_ kinds: Set<String>) -> [ReviewedObject] {
    let server = validatingServer
    let isBuiltWhole = inputs.deployment.isGitOps && !hasRemoteComponents
    let hasNoKustomization =
      configurations("Kustomization").isEmpty && !hasRemoteComponents
    let mayBePatched = hasRemoteComponents || !objects("Kustomization").isEmpty
    let overlays = mayBePatched ? [] : inputs.deployment.finalOverlays
    let bases: Set<String> = buildsWithoutNamespace
    return objectFields.filter { kinds.contains($0.object.kind) }.flatMap { fields in
      // Others may build on a kustomization that nothing deploys, and bases leave out namespaces.
      let isWhole =
        hasNoKustomization
        || (isBuiltWhole && isBuiltOrDeployed(fields.object)
          || overlays.contains(fields.object.file.path))
          && !fields.object.kind.hasSuffix("Binding")
      let reported = (fields.problems ?? []).filter { $0.kind == .missing }
      let refusals = fields.object.refusals(by: server).filter { refusal in
        !refusal.isMissing
          || isWhole
            && !reported.contains {
              $0.location == refusal.location || "\($0.path).\($0.name)" == refusal.field
            }
      }
      if refusals.isEmpty {
        return [
          ReviewedObject(
            object: fields.object, refusal: nil, lacksRequiredField: isWhole && !reported.isEmpty)
        ]
      }
      if refusals.count > 1, refusals.allSatisfy(\.isMissingImage) {
        return [
          ReviewedObject(
            object: fields.object, refusal: refusals[0], all: refusals, isOfBase: isOnlyBase
          )
        ]
      }
      // A schema has the same mistake in many places, and a Secret in many keys.
      if ["CustomResourceDefinition", "Secret"].contains(fields.object.kind), refusals.count > 2,
        !refusals.contains(where: \.isOfPlaceholder)
      {
        return [ReviewedObject(object: fields.object, refusal: refusals[0], all: refusals)]
      }
      let only = fields.problems?.count == 1 ? fields.problems?.first : nil
      let tooLarge: Location? = if case .outOfRange = only?.kind { only?.location } else { nil }
      // A fix brings those to light that are not shown yet.
      let hidden: [String] = refusals.dropFirst(ReviewedObject.most).map { $0.field }
      return refusals.prefix(ReviewedObject.most).map {
        ReviewedObject(
          object: fields.object, refusal: $0, isByHand: !inputs.deployment.isGitOps,
          isOnlyTooLarge: $0.location == tooLarge, hiddenFields: hidden,
          isOfBase: isOnlyBase
            || $0.isOfSubjectNamespace && bases.contains(fields.object.file.path))
      }
    }
  }

  /// The kustomizations that nothing deploys, and that leave a ServiceAccount without a namespace. An
  /// overlay that gives it one also sets it in the subjects of bindings.
  private var buildsWithoutNamespace: Set<String> {
    if isWhole || inputs.deployment.isGitOps { return [] }
    var paths: Set<String> = []
    for account in objects("ServiceAccount")
    where account.file.origins != nil && account.metadata["namespace"] == nil {
      paths.insert(account.file.path)
    }
    return paths
  }

  /// What is known of the API server that decides whether an object is accepted.
  public var validatingServer: Server {
    let ranges = apiServers.compactMap {
      $0["service-node-port-range"].value.flatMap(Server.ports)
    }
    let zeroByDefault = (version?.minor ?? 0) >= 37
    return Server(
      minor: version?.minor, nodePorts: ranges.first,
      scalesToZero: apiServers.first.flatMap {
        let gates = $0["feature-gates"]
        return gates.isUnknown ? nil : ($0.options.gate("HPAScaleToZero") ?? zeroByDefault)
      })
  }
}

extension ReviewedObject {
  /// For a configuration file, which a component reads as it is.
  public init(file: Object, refusal: Refusal?) { self.init(object: file, refusal: refusal) }

  /// An object with more mistakes is probably generated, and all have one cause.
  fileprivate static let most = 10
}

extension [Refusal] {
  /// The first reason, with the others as related places.
  public var verdict: Verdict {
    guard let first = self.first else { return .passes }
    return .fails(
      first.message + (count > 1 ? " (and \(counted(count - 1, "more field")))" : ""),
      at: first.location,
      related: dropFirst().prefix(9).map { Related($0.message, at: $0.location) }
    ).covering(places: map { $0.location }).listing(map { $0.field }.asDetails)
  }
}

extension Server {
  /// `30000-32767`, or `30000+2767` (apimachinery `pkg/util/net/port_range.go`).
  fileprivate static func ports(_ text: String) -> ClosedRange<Int>? {
    let isLength = text.contains("+")
    let parts = text.pieces(isLength ? "+" : "-").compactMap { UInt16($0) }.map(Int.init)
    guard let first = parts.first, let last = parts.last, parts.count <= 2 else { return nil }
    let end = parts.count == 1 ? first : isLength ? min(first + last, 65535) : last
    return first <= end ? first...end : nil
  }
}

extension Refusal {
  public var isMissingImage: Bool { isMissing && field.hasSuffix("].image") }

  fileprivate var isOfSubjectNamespace: Bool {
    field.hasPrefix("subjects[") && field.hasSuffix("].namespace")
  }
}
