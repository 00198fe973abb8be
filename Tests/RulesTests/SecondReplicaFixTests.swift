import Rules
import Testing

/// What a workload needs besides a higher number of replicas.
@Suite struct SecondReplicaFixTests {
  @Test(arguments: [
    ("web", "image: web", "maxSurge: 0", false),
    ("web", "image: web, resources: {limits: {nvidia.com/gpu: 1}}", "maxSurge: 0", true),
    ("argocd-application-controller", "image: quay.io/argoproj/argocd", "standby", true),
  ]) func adviceFitsThePod(name: String, container: String, advice: String, isGiven: Bool) throws {
    let text = """
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: \(name)}
      spec:
        selector: {matchLabels: {app: web}}
        template: {metadata: {labels: {app: web}}, spec: {containers: [{name: a, \(container)}]}}
      ---
      {apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: web}, ports: [{port: 80}]}}
      """
    let fix = try Judged.failure("workloads/replicas", text).fix?.text ?? ""
    #expect(fix.contains(advice) == isGiven)
  }
}
