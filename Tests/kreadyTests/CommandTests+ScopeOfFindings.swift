import Foundation
import Testing

/// A report claims no more clusters, and no more harm, than the input shows.
extension CommandTests {
  @Test(arguments: scopeCases.components(separatedBy: "\n\n"))
  func onlyTheSecondReportHasThePhrase(_ text: String) throws {
    let examples = URL(filePath: #filePath).deletingLastPathComponent()
      .appending(path: "../../fixtures/certificates/examples")
    var text = text
    for name in ["service-account-authority.crt", "private.key"] {
      let data = try Data(contentsOf: examples.appending(path: name))
      text = text.replacing("<\(name)>", with: String(decoding: data, as: UTF8.self))

    }
    let parts = text.split(omittingEmptySubsequences: false) { "⟨¦⟩".contains($0) }
    for variant in 1...2 {
      let phrase = try writeFiles("\(parts[0])\(parts[variant])\(parts[3])", to: "in\(variant)")
      let report = try run("audit", "in\(variant)", "--now", "2027-01-01").out
      #expect(report.contains(phrase) == (variant == 2))
    }
  }

  private func job(_ fields: String = "") -> String {
    """
    apiVersion: batch/v1
    kind: Job
    metadata: {name: a, namespace: shop}
    spec: {template: {spec: {restartPolicy: Never, containers: [{name: a, image: "a:1", \(fields)}]}}}
    """
  }

  @Test func aMessageNamesFilesFromTheAuditedFolder() throws {
    try write(job("envFrom: [{configMapRef: {name: c}}]"), "shop/a.yaml")
    try write(
      "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: c, namespace: shop}", "shop/c.yaml")
    try write("resources: [a.yaml]", "shop/kustomization.yaml")
    let report = try run("audit", "shop", "--width", "200").out
    #expect(report.contains("shop/Job/a ") && report.contains("lists c.yaml"))
  }

  @Test func aCalmHeadlineNamesItsCluster() throws {
    try write(job(), "shop/base/a.yaml")
    try write("resources: [a.yaml]", "shop/base/kustomization.yaml")
    for name in ["prod", "dev"] {
      try write("resources: [../base]", "shop/\(name)/kustomization.yaml")
    }
    #expect(try run("audit", "shop").out.contains("In prod, there are no critical or high"))
  }

  @Test(arguments: [("2025-01-01", false), ("2026-01-01", true)])
  func anImageIsLostOnlyAfterItsRemoval(_ now: String, _ isLost: Bool) throws {
    let spec = "{containers: [{name: a, image: 'bitnami/redis:7.2.4'}]}"
    try write("{apiVersion: v1, kind: Pod, metadata: {name: a}, spec: \(spec)}", "a.yaml")
    let lines = try run("audit", "a.yaml", "--now", now, "-o", "lines").out
    #expect(lines.contains("[images/live-registries]") == isLost)
  }

  @Test(arguments: ["shop", "kube-system"], ["Role", "ClusterRole"])
  func knownRightsDoNotMoveToTheSystemNamespace(_ namespace: String, _ kind: String) throws {
    let text = """
      apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding
      metadata: {name: a@}
      roleRef: {kind: \(kind), name: a}
      subjects: [{kind: User, name: ann}]
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: \(kind)
      metadata: {name: a\(kind == "Role" ? "@" : "")}
      rules: [{apiGroups: [''], resources: ['*'], verbs: ['*']}]
      """
    try write(text.replacing("@", with: ""), "app/a.yaml")
    #expect(try run("audit", "app", "--write-baseline", "known.yaml").code == 0)
    try write(text.replacing("@", with: ", namespace: \(namespace)"), "app/a.yaml")
    let lines = try run("audit", "app", "--baseline", "known.yaml", "-o", "lines").out
    #expect(lines.contains("(known) [rbac/no-wildcard-roles]") == (namespace == "shop"))
  }

  /// A phrase, and files with two variants.
  private static let scopeCases = """
    only examples
    -- ⟨¦examples/⟩kubeadm.yaml
    apiVersion: kubeadm.k8s.io/v1beta4
    kind: ClusterConfiguration
    clusterName: east
    -- examples/web.yaml
    apiVersion: v1
    kind: Pod
    metadata: {name: web}
    spec: {containers: [{name: a, image: "a:1"}]}

    secret store
    -- ⟨hosts/cp-1¦mesh⟩/ca.crt
    <service-account-authority.crt>
    -- mesh/ca.key
    <private.key>

    runs on only 1 host
    -- node.yaml
    ⟨¦apiVersion: v1
    kind: List
    items:
    -⟩
      apiVersion: v1
      kind: Node
      metadata: {name: cp-1, uid: a, resourceVersion: "1", labels: {node-role.kubernetes.io/control-plane: ""}}
      status: {allocatable: {cpu: "4", memory: 16Gi}}

    CLUSTERS
    -- one/machine.yaml
    version: v1alpha1
    machine: {type: controlplane}
    cluster: {clusterName: a, controlPlane: {endpoint: "https://10.0.0.1:6443"}}
    -- two/machine.yaml
    version: v1alpha1
    machine: {type: ⟨worker¦controlplane⟩}
    cluster: {clusterName: a, controlPlane: {endpoint: "https://10.0.0.2:6443"}}

    CLUSTERS
    -- app.yaml
    {apiVersion: argoproj.io/v1alpha1, kind: Application, metadata: {name: all}, spec: {source: {path: all}}}
    -- all/kustomization.yaml
    configMapGenerator: [{name: a}, {name: b}, {name: c}, {name: d}, {name: e}, {name: f}, {name: g}, {name: h}]
    -- small/kustomization.yaml
    configMapGenerator: [{name: a}, {name: b}⟨¦, {name: c}, {name: d}⟩]
    -- deploy.sh
    kubectl apply -k small

    CLUSTERS
    -- root.yaml
    {apiVersion: argoproj.io/v1alpha1, kind: Application, metadata: {name: root}, spec: {source: {path: list}}}
    -- list/web.yaml
    {apiVersion: argoproj.io/v1alpha1, kind: Application, metadata: {name: web}, spec: {source: {path: web}}}
    -- web/kustomization.yaml
    configMapGenerator: [{name: a}, {name: b}]
    -- ⟨sets¦clusters/edge⟩/web.yaml
    apiVersion: argoproj.io/v1alpha1
    kind: ApplicationSet
    metadata: {name: webs}
    spec:
      generators: [{list: {elements: [{name: web}]}}]
      template: {metadata: {name: web}, spec: {source: {path: web}}}

    CLUSTERS
    -- base/machine.yaml
    version: v1alpha1
    machine: {type: controlplane}
    cluster: {clusterName: a, controlPlane: {endpoint: "https://⟨localhost¦10.0.0.1⟩:6443"}}
    -- site/machine.yaml
    version: v1alpha1
    machine: {type: controlplane}
    cluster: {clusterName: a, controlPlane: {endpoint: "https://10.0.0.2:6443"}}

    Set the image of each container
    -- web.yaml
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web}
    spec:
      selector: {matchLabels: {app: web}}
      template: {metadata: {labels: {app: web}}, spec: {containers: [{name: a, args: [a]}, {name: b, args: [b]}]}}
    -- deploy.sh
    kubectl set image deployment/⟨web¦api⟩ a="a:$SHA" b="b:$SHA"
    """

  // temporalio/docker-builds, admin-tools.Dockerfile: the entrypoint only sleeps.
  @Test func aShellForAdministratorsNeedsNoReadinessProbe() throws {
    try expectPhraseInSecondVariant(
      """
      has no readinessProbe
      -- all.yaml
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: flows, namespace: shop}
      spec:
        selector: {matchLabels: {app: flows}}
        template:
          metadata: {labels: {app: flows}}
          spec: {containers: [{name: a, image: "temporalio/⟨admin-tools¦server⟩:1.29.0"}]}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: flows, namespace: shop}
      spec: {selector: {app: flows}, ports: [{port: 7233}]}
      """, "--all")
  }

  // teslamate-org/teslamate, lib/teslamate/vehicles.ex: each instance starts a logger for every car.
  @Test func aLoggerOfDevicesRunsOnce() throws {
    try expectPhraseInSecondVariant(
      """
      workloads/replicas
      -- all.yaml
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: cars, namespace: shop}
      spec:
        selector: {matchLabels: {app: cars}}
        template:
          metadata: {labels: {app: cars}}
          spec: {containers: [{name: a, image: "⟨teslamate/teslamate¦shop/cars⟩:2.0.0"}]}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: cars, namespace: shop}
      spec: {selector: {app: cars}, ports: [{port: 4000}]}
      """)
  }
}
