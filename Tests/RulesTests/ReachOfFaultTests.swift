import Testing
import Text

/// A fault is judged by what it reaches in production.
@Suite struct ReachOfFaultTests {
  @Test(arguments: cases.pieces(around: "\n\n"))
  func onlyTheSecondVariantFails(_ text: Substring) throws {
    try Variants.expectOnlySecondToFail(text)
  }

  private static let cases = """
    tls/certificates-valid partial
    -- Deployment --
    -- ⟨certs¦hosts/cp-1/etc/kubernetes/pki⟩/shop.pem --
    -----BEGIN CERTIFICATE-----
    MIIBGzCBwqADAgECAgEBMAoGCCqGSM49BAMCMCAxHjAcBgNVBAoMFW1rY2VydCBk
    ZXZlbG9wbWVudCBDQTAeFw0yMzAxMDEwMDAwMDBaFw0yNTAxMDEwMDAwMDBaMA8x
    DTALBgNVBAoMBHNob3AwWTATBgcqhkjOPQIBBggqhkjOPQMBBwNCAARGpprXiwFh
    ST/CA7X2zxdxDSaPaYCMROcxZ/JcuQ5tXnn02YYPS2jW+LqOzesmlvlBf77X0hE7
    uSp4l5IaDbpGMAoGCCqGSM49BAMCA0gAMEUCIQDX/vJqYWYdTh7lJQoPNUgMrP5Z
    uYJweu0xdvNGDKOcBgIgIxBVx+iYXOecccN3g5YU5FK8+aO7Y4KHonCLpH4OLpQ=
    -----END CERTIFICATE-----

    storage/shared-volumes mitigated
    -- PersistentVolumeClaim data --
    spec.accessModes: [ReadWriteOnce]
    -- Deployment --
    spec.replicas: 1
    spec.template.spec:
      containers: [{name: a, image: "⟨dpage/pgadmin4¦registry.example/uploads⟩:9.1"}]
      volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]

    network/no-attack-paths partial
    -- Deployment --
    -- Service --
    spec.type: LoadBalancer
    spec.ports: [{port: 80}]
    -- access/binding.yaml --
    apiVersion: rbac.authorization.k8s.io/v1
    kind: ClusterRoleBinding
    metadata: {name: everything}
    roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}
    subjects: [{kind: ServiceAccount, name: default, namespace: ⟨billing¦shop⟩}]
    """
}
