import Testing
import Text

/// An Argo Rollout decides how many pods run, not the Deployment that has their template.
@Suite struct WorkloadReferenceTests {
  @Test(arguments: cases.pieces(around: "\n\n"))
  func onlyTheSecondVariantFails(_ text: Substring) throws {
    try Variants.expectOnlySecondToFail(text)
  }

  private static let cases = """
    workloads/shared-data
    -- PersistentVolumeClaim data --
    spec.accessModes: [ReadWriteOnce]
    -- Deployment --
    spec.template.spec.volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
    -- Rollout --
    spec: {replicas: ⟨3¦1⟩, workloadRef: {kind: Deployment, name: web, scaleDown: onsuccess}}

    workloads/shared-data
    -- PersistentVolumeClaim data --
    spec.accessModes: [ReadWriteOnce]
    -- Deployment --
    spec.replicas: ⟨3¦0⟩
    spec.template.spec.volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
    -- Rollout --
    spec: {replicas: 1, workloadRef: {kind: Deployment, name: web}}

    workloads/replicas
    -- PersistentVolumeClaim data --
    spec.accessModes: [⟨ReadWriteOnce¦ReadWriteMany⟩]
    -- Service --
    spec.ports: [{port: 80}]
    -- Deployment --
    spec.replicas: 0
    spec.template.spec.volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
    -- Rollout --
    spec: {replicas: 1, workloadRef: {kind: Deployment, name: web}}

    network/one-workload-per-service
    -- Service --
    spec.ports: [{port: 80}]
    -- Deployment --
    spec.replicas: 0
    spec.template.spec.containers: [{name: web, ports: [{containerPort: 80}]}]
    -- Deployment cache --
    spec.template.metadata.labels: {app: web}
    spec.template.spec.containers: [{name: cache, ports: [{containerPort: 6379}]}]
    -- Rollout --
    spec: {replicas: ⟨0¦2⟩, workloadRef: {kind: Deployment, name: web}}
    """
}
