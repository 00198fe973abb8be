import Testing

/// Each case has a protection that works, and then a similar one that does not.
@Suite struct PartialProtectionTests {
  private static let constraint = """
    pods/namespace-level
    -- Namespace shop --
    -- Deployment --
    -- policy.yaml --
    """

  private static let filesOnNFS = """
    backup/volumes-covered
    -- StorageClass nfs --
    provisioner: k8s-sigs.io/nfs-subdir-external-provisioner
    -- StatefulSet db --
    spec.volumeClaimTemplates: [{metadata: {name: data}, spec: {storageClassName: nfs}}]
    """

  private static let velero = """
    -- Deployment velero/velero --
    spec.template.spec.containers:
    - {name: velero, image: "velero/velero:v1.17.0", args: [server
    """

  private static let openDatabase = """
    pods/database-authentication mitigated
    -- Service --
    spec.ports: [{port: 5432}]
    -- Deployment --
    spec.template.spec.containers:
    - {name: db, image: "postgres:17", env: [{name: POSTGRES_HOST_AUTH_METHOD, value: trust}]}
    -- policy.yaml --
    apiVersion: cilium.io/v2
    kind: CiliumNetworkPolicy
    metadata: {name: db, namespace: shop}
    spec:
      endpointSelector: {}
      ingress:
    """

  @Test(arguments: [
    """
    \(constraint)
    ⟨{apiVersion: constraints.gatekeeper.sh/v1beta1, kind: K8sPSPPrivilegedContainer\
    ¦{apiVersion: templates.gatekeeper.sh/v1, kind: ConstraintTemplate⟩, \
    metadata: {name: k8spspprivilegedcontainer}}
    """,
    """
    \(constraint)
    apiVersion: constraints.gatekeeper.sh/v1beta1
    kind: K8sPSPPrivilegedContainer
    metadata: {name: all}
    spec: {enforcementAction: ⟨deny¦dryrun⟩}
    """,
    """
    \(filesOnNFS)
    \(velero)]}
    -- Schedule --
    spec.template: {defaultVolumesToFsBackup: ⟨true¦false⟩}
    """,
    """
    \(filesOnNFS)
    \(velero)⟨, --default-volumes-to-fs-backup¦⟩]}
    -- Schedule --
    spec.template: {ttl: 720h}
    """,
    """
    \(openDatabase)
      - ⟨fromEndpoints: [{matchLabels: {app: shop}}]¦fromEntities: [world]⟩
    """,
    """
    \(openDatabase)
      - fromEndpoints: [{matchLabels: {⟨app¦io.kubernetes.pod.namespace⟩: shop}}]
    """,
    """
    \(openDatabase)
      - toPorts: [{ports: [{port: "5432"}]}]⟨
        fromEndpoints: [{matchLabels: {app: shop}}]¦⟩
    """,
    """
    \(openDatabase)
      - fromEndpoints: [{matchExpressions: [{key: app, operator: ⟨In¦NotIn⟩, values: [shop]}]}]
    """,
    """
    \(filesOnNFS)
    \(velero), "--default-volumes-to-fs-backup=⟨$(FILES)¦false⟩"]}
    -- Schedule --
    spec.template: {ttl: 720h}
    """,
    """
    pods/no-literal-credentials mitigated
    -- Deployment --
    spec.template.spec.containers:
    - {name: a, args: ["⟨¦--password=Zr48wKq1xPv9 ⟩--relay=turn://peer:x7Kq92mZpLw4@relay.shop.net"]}
    """,
    """
    pods/no-literal-credentials mitigated
    -- Deployment --
    spec.template.spec.containers:
    - {name: a, args: [--server, "⟨turn¦amqp⟩://peer:x7Kq92mZpLw4@relay.shop.net:3478"]}
    """,
  ])
  func onlyTheSecondFails(_ text: String) throws {
    try Variants.expectOnlySecondToFail(text[...])
  }
}
