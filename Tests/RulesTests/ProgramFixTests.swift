import Testing

@testable import Engine

/// The usual fix would break some programs and releases.
@Suite struct ProgramFixTests {
  private func fix(of rule: Substring, _ text: String) throws -> String {
    try Variants.failures(of: rule, in: text, isWhole: true).first?.fix?.text ?? ""
  }

  @Test(arguments: [
    ("0.48.1", true, true), ("1.2.0", true, false), ("1.10.1", true, false),
    ("1.11.2", false, false),
  ])
  func oldControllersNeedMoreSteps(_ tag: String, _ isOld: Bool, _ needsClasses: Bool) throws {
    let text = try fix(
      of: "versions/patched-ingress-nginx",
      """
      -- Deployment --
      spec.template.spec.containers:
      - {name: a, image: "registry.k8s.io/ingress-nginx/controller:v\(tag)", args: ["--validating-webhook=:8443"]}
      """)
    #expect(text.contains("supports your Kubernetes version") == isOld)
    #expect(text.contains("ingressClassName") == needsClasses)
  }

  @Test(arguments: [("jitsi/prosody", true), ("matrixdotorg/synapse", true), ("shop/web", false)])
  func someProgramsRunOnce(_ image: String, _ isAlone: Bool) throws {
    let text = try fix(
      of: "workloads/replicas",
      """
      -- Service --
      spec.ports: [{port: 80}]
      -- Deployment --
      spec.replicas: 1
      spec.template.spec.containers: [{name: a, image: "\(image):1.0"}]
      """)
    #expect(text.hasPrefix("Do not raise replicas") == isAlone)
  }

  @Test(arguments: [("''", true), ("fast", false)])
  func aStandbyMayNeedAVolumeByHand(_ storageClass: String, _ isByHand: Bool) throws {
    let text = try fix(
      of: "workloads/database-instances",
      """
      apiVersion: postgresql.cnpg.io/v1
      kind: Cluster
      metadata: {name: db, namespace: shop}
      spec: {instances: 1, storage: {pvcTemplate: {storageClassName: \(storageClass)}}}
      """)
    #expect(text.contains("second PersistentVolume") == isByHand)
  }
}
