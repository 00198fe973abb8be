import Inventory
import Kubernetes
import Text
import YAML

extension Quotas {
  static let plausibleRequests = Rule(
    "quotas/plausible-requests",
    title: "Requests have the right unit",
    problem: "Request with a wrong or missing unit",
    severity: .medium, urgency: .other,
    why: """
      A memory request of 512m is half a byte, and 512 is 512 bytes. The scheduler then reserves \
      nothing and can put too many pods on a node, where the kernel kills some of them. A CPU \
      request of 250 is 250 cores, so the pod stays Pending.
      """,
    fix: "Write memory as 512Mi or 1Gi, and CPU as 250m.",
    needs: [.manifests],
    examples: """
      # passes
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        resources: {requests: {cpu: 100m, memory: 512Mi}}
      # fails
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        resources: {requests: {memory: ↓512m}}
      """,
    further: """
      # fails
      -- Deployment --
      spec.template.spec.containers: [{name: web, resources: {requests: {cpu: ↓250, memory: 512Mi}}}]
      # passes: it fills a large machine
      -- Deployment --
      spec.template.spec.containers: [{name: web, resources: {requests: {cpu: 120, memory: 900Gi}}}]
      # passes: it asks for nothing
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        resources: {requests: {memory: 0}}
      # fails
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        resources: {requests: {memory: ↓512}}
      # not applicable: quotas/requests reports missing requests
      -- Deployment --
      """,
    judging: \.allContainers,
    where: concerns
  ) { subject, _ in
    let request = subject.container.resources["requests"]["memory"]
    guard let text = request?.text, let amount = Quantity(text), amount.isTinySize else {
      // Jobs that fill a large machine ask for its memory too.
      guard let cpu = subject.container.resources["requests"]["cpu"],
        let cores = Int(cpu.text ?? ""), cores >= 100,
        let size = request?.text, let digits = Int(size.prefix { $0.isNumber }),
        digits < (size.holds("G") ? 9 : size.holds("M") ? 9_000 : 0)
      else { return .passes }
      return .fails(
        "requests \(cores) CPU cores", at: cpu.location,
        fix: Fix("If millicores are meant, write \(cores)m, and check the unit of the limit too."))
    }
    return .fails(
      "has a memory request of \(text), which is \(amount.asTinySize)", at: request?.location)
  }

  private static func concerns(_ subject: WorkloadContainer, in _: Cluster) -> Bool {
    subject.container.resources["requests"]["memory"] != nil
  }
}
