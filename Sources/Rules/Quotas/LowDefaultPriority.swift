import Inventory
import Kubernetes
import YAML

extension Quotas {
  static let lowDefaultPriority = Rule(
    "quotas/low-default-priority",
    title: "The default PriorityClass ranks below the classes that services use",
    problem: "Pods without a class can preempt services",
    severity: .medium, urgency: .fragile,
    why: """
      Every pod without a priorityClassName uses the default class. If that class outranks a \
      service's class, any such pod can preempt the service's pods when the nodes are full.
      """,
    fix: """
      Remove globalDefault from this class first, because the API server allows only one default. \
      Then set it on a class with a lower value. The value of a PriorityClass cannot be changed, \
      and running pods keep their priority.
      """,
    examples: """
      -- PriorityClass business --
      value: 1000
      -- Deployment --
      spec.template.spec.priorityClassName: business
      -- Service --
      spec.type: LoadBalancer
      spec.ports: [{port: 80}]
      # fails
      -- PriorityClass batch --
      globalDefault: true
      value: ↓9000
      # passes
      -- PriorityClass batch --
      globalDefault: true
      value: 10
      """,
    judging: \.defaultPriorityClasses
  ) { object, cluster in
    guard let node = object.node["value"], let value = node.int,
      object.node["preemptionPolicy"]?.text != "Never"
    else { return .notApplicable }
    let lower = Set(
      cluster.objects("PriorityClass", group: object.group).filter {
        $0.node["value"]?.int ?? value < value
      }.map(\.name))
    let service = cluster.workloads.first { workload in
      workload.template.priorityClassName.map(lower.contains) == true
        && cluster.services(of: workload).contains { !cluster.traffic.entrances(of: $0).isEmpty }
    }
    guard let service else { return .passes }
    return .fails(
      "is the default and outranks the class of \(service.title)", at: node.location,
      related: [Related("the workload", at: service.location)])
  }
}
