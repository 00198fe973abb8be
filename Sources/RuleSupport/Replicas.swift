public import Inventory
public import Kubernetes
import Text
public import YAML

extension Cluster {
  /// The mitigation if a VerticalPodAutoscaler sets the requests. It is no pass: pods get no requests
  /// while its admission controller is down, or has no recommendation yet.
  public func setByAutoscaler(_ workload: Workload, resource: String? = nil)
    -> String?
  {
    let owner = controller(of: workload)
    let isScaled = placement.objects("VerticalPodAutoscaler", beside: workload.object)
      .contains {
        let (target, mode) = ($0.spec["targetRef"], $0.spec["updatePolicy"]["updateMode"])
        let lists = $0.spec["resourcePolicy"]["containerPolicies"].items.map {
          $0["controlledResources"]
        }
        if let resource, !lists.isEmpty,
          lists.allSatisfy({ $0 != nil && !$0.items.map(\.text).contains(resource) })
        {
          return false
        }
        return target["name"]?.text == owner.name && target["kind"]?.text == owner.kind
          && mode?.text != "Off" && mode?.bool != false
      }
    // Goldilocks creates one for each workload of a namespace.
    let mode = objects("Namespace", named: workload.namespace ?? "").first.flatMap {
      let key = "goldilocks.fairwinds.com/vpa-update-mode"
      return $0.labels[key] ?? $0.annotations[key]
    }
    return isScaled || (mode?.lowercased() ?? "off") != "off"
      ? "a VerticalPodAutoscaler sets requests on its pods" : nil
  }

  /// Whether an add-on other than KEDA or an HPA may run it with several pods.
  public func hasOtherAutoscaler(_ workload: Workload) -> Bool {
    Cluster.otherAutoscalers.flatMap { placement.objects($0, beside: workload.object) }.contains {
      ($0.spec["scaleTargetRef"] ?? $0.spec["targetRef"])["name"]?.text == workload.name
        && $0.spec["constraints"]["maxReplicas"]?.int != 1
    }
  }

  /// Kinds of add-ons that set the number of replicas.
  private static let otherAutoscalers = [
    "HTTPScaledObject", "PredictiveHorizontalPodAutoscaler", "WatermarkPodAutoscaler",
    "CustomPodAutoscaler", "MultidimPodAutoscaler", "DatadogPodAutoscaler",
  ]
}

extension Fix {
  /// Server-side apply keeps the default rollingUpdate, which the API server rejects beside Recreate.
  public static let patchForRecreate: String =
    "With Flux or server-side apply, first set type: Recreate and rollingUpdate: null with kubectl patch."

  public static let budgetForSecondPod =
    "Add a PodDisruptionBudget with maxUnavailable: 1 and unhealthyPodEvictionPolicy: AlwaysAllow."
}

extension Workload {
  /// Whether a comment at its replicas says that there must be only one, so that somebody has decided it:
  /// `replicas: 1  # Do not scale up.`
  public var isMeantToBeAlone: Bool { spec["replicas"].map(\.forbidsMorePods) ?? false }

  /// Whether the strategy is Recreate, with which two pods never run at the same time.
  public var neverOverlaps: Bool { UpdateStrategy(object)?.isRecreate == true }
}

extension Node {
  /// Whether a comment beside a number of pods forbids more of them.
  public var forbidsMorePods: Bool {
    // Charts say when a value is used.
    guard let comment = location.reason,
      !["only applie", "only used"].contains(where: comment.lowercased().holds)
    else { return false }
    let words = Set(comment.lowercased().pieces { !$0.isLetter && !$0.isNumber && $0 != "'" })
    // `must always be 1`, but not `must be 1 or more`.
    let end = comment.lowercased().pieces(atAnyOf: " .!").filter {
      $0 != "always" && $0 != "exactly"
    }
    .suffix(3)
    let demandsOne = end == ["must", "be", "1"] || end == ["must", "be", "one"]
    // `only for now` is no decision.
    return words.isDisjoint(with: Node.undecided)
      && (demandsOne
        || !words.isDisjoint(with: Node.limits) && !words.isDisjoint(with: Node.amounts))
  }

  private static let limits: Set<Substring> = [
    "not", "don't", "never", "cannot", "can't", "mustn't", "only", "no", "singleton",
    "unsupported", "conflict", "conflicts",
  ]

  private static let amounts: Set<Substring> = [
    "scale", "scaled", "scaling", "scalable", "increase", "more", "replica", "replicas", "instance",
    "instances", "pod", "pods", "one", "1", "once", "single", "singleton", "twice", "two", "leader",
  ]

  private static let undecided: Set<Substring> = [
    "todo", "fixme", "until", "temporary", "temporarily", "now", "later", "least", "minimum",
    "prod", "production", "dev", "development", "test", "tests", "testing",
    "staging", "demo",
  ]
}
