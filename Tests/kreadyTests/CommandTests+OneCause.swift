import Foundation
import Testing

/// One cause is reported once.
extension CommandTests {
  @Test func aChartInAFluxPathIsOneFinding() throws {
    let files = """
      (and 1 more mistake of this kind)
      -- flux/gotk-sync.yaml
      apiVersion: source.toolkit.fluxcd.io/v1
      kind: GitRepository
      metadata: {name: flux-system, namespace: flux-system}
      spec: {url: "https://git.example/shop"}
      ---
      apiVersion: kustomize.toolkit.fluxcd.io/v1
      kind: Kustomization
      metadata: {name: flux-system, namespace: flux-system}
      spec: {path: ./flux, sourceRef: {kind: GitRepository, name: flux-system}}
      -- flux/web/Chart.yaml
      {apiVersion: v2, name: web, version: 1.0.0}
      -- flux/web/values.yaml
      replicas: 2
      -- .git/HEAD
      ref: refs/heads/main
      """
    let phrase = try writeFiles(files, to: "in")
    let report = try run("audit", "in", "--now", "2027-01-01", "-o", "json").out
    #expect(report.contains(phrase))
    let sarif = try run("audit", "in", "--include", "input/deployable-paths", "-o", "sarif").out
    #expect(sarif.contains("web/Chart.yaml") && sarif.contains("web/values.yaml"))
  }

  @Test func aDefinitionWithOldFieldsIsOneFinding() throws {
    let files = """
      still uses v1beta1 fields
      -- shops.yaml
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: shops.example.org}
      spec: {group: example.org, scope: Cluster, names: {kind: Shop, plural: shops}, version: v1}
      """
    let phrase = try writeFiles(files, to: "in")
    let report = try run("audit", "in", "--now", "2027-01-01", "-o", "json").out
    #expect(report.contains(phrase))
    #expect(!report.contains("the required field spec.versions"))
  }

  @Test(arguments: [true, false])
  func anOutdentedFieldIsNotAlsoMissing(_ hasSchedule: Bool) throws {
    let text = """
      apiVersion: batch/v1
      kind: CronJob
      metadata: {name: report, namespace: shop}
      spec:
        \(hasSchedule ? "schedule: '@daily'" : "suspend: false")
        jobTemplate:
          spec:
            template:
              spec:
                restartPolicy: Never
                containers: [{name: a, image: "a:1"}]
                volumes:
                - name: scratch
                  ephemeral:
                    volumeClaimTemplate:
                      metadata: {labels: {app: report}}
                    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
      """
    try write(text, "shop/report.yaml")
    let lines = try run("audit", "shop", "-o", "lines").out
    #expect(lines.contains("indent it under volumeClaimTemplate"))
    #expect(lines.contains("[input/required-fields]") == !hasSchedule)
  }

  @Test(arguments: [("/etc/localtime", "passed"), ("/etc", "not-assessed")])
  func aRuleDoesNotPassWhenAnotherHasItsFinding(_ path: String, _ status: String) throws {
    for (name, volume) in [("a", "emptyDir: {}"), ("b", "hostPath: {path: \(path)}")] {
      let spec = "{containers: [{name: a, image: a}], volumes: [{name: a, \(volume)}]}"
      try write(
        "{apiVersion: v1, kind: Pod, metadata: {name: \(name)}, spec: \(spec)}", "in/\(name).yaml")
    }
    let text = try run("audit", "in", "-o", "json").out
    let report = try JSONSerialization.jsonObject(with: Data(text.utf8)) as? [String: Any]
    let rules = try #require(report?["rules"] as? [[String: Any]])
    let rule = rules.first { $0["id"] as? String == "pods/no-host-paths" }
    #expect(rule?["status"] as? String == status)
  }

  @Test func anExcludedFileWithholdsNoPass() throws {
    for (name, isOn) in [("a", false), ("b", true)] {
      let spec = "{containers: [{name: a, image: a, securityContext: {privileged: \(isOn)}}]}"
      try write(
        "{apiVersion: v1, kind: Pod, metadata: {name: \(name)}, spec: \(spec)}", "in/\(name).yaml")
    }
    try write("resources: [a.yaml, b.yaml]", "in/kustomization.yaml")
    let text = try run("audit", "in", "--exclude-path", "b.yaml", "-o", "json").out
    let report = try JSONSerialization.jsonObject(with: Data(text.utf8)) as? [String: Any]
    let rules = try #require(report?["rules"] as? [[String: Any]])
    let rule = rules.first { $0["id"] as? String == "pods/no-dangerous-capabilities" }
    #expect(rule?["status"] as? String == "passed")
  }

  /// The namespace of the overlay gives both objects the same identity.
  @Test func aRejectedOverlayDeploysNoDuplicate() throws {
    let text = """
      one kustomization includes both
      -- kustomization.yaml
      namespace: shop
      resources: [mail, wiki]
      -- mail/kustomization.yaml
      resources: [a.yaml]
      -- mail/a.yaml
      {apiVersion: v1, kind: ConfigMap, metadata: {name: a, namespace: mail}, data: {app: mail}}
      -- wiki/kustomization.yaml
      resources: [a.yaml]
      -- wiki/a.yaml
      {apiVersion: v1, kind: ConfigMap, metadata: {name: ⟨b¦a⟩, namespace: wiki}, data: {app: wiki}}
      """
    try expectPhraseInSecondVariant(text, "--all")
  }

  @Test(arguments: [
    """
    quotas/requests-within-limits
    -- a.yaml
    apiVersion: v1
    kind: Pod
    metadata: {name: a, namespace: shop}
    spec:
      containers:
      - image: grafana/promtail:3.5.0
        name: a
        resources: {requests: {cpu: ⟨1¦3⟩}, limits: {cpu: 2}}
    """,
    """
    pods/no-default-passwords
    -- a.yaml
    apiVersion: v1
    kind: Pod
    metadata: {name: a, namespace: shop, labels: {app: a}}
    spec:
      containers:
      - name: a
        image: postgres:17
        env: [{name: POSTGRES_HOST_AUTH_METHOD, value: trust}]
      - name: b
        image: grafana/grafana:12.0.0
        env: [⟨¦{name: GF_SECURITY_ADMIN_PASSWORD, value: admin}⟩]
    ---
    apiVersion: v1
    kind: Service
    metadata: {name: a, namespace: shop}
    spec: {selector: {app: a}, ports: [{port: 5432}]}
    """,
    """
    input/quoted-texts
    -- a.yaml
    apiVersion: v1
    kind: Pod
    metadata: {name: a, namespace: shop}
    spec:
      containers:
      - name: a
        image: a:1
        env:
        - name: A
        - value: 1
        - {name: B, value: ⟨b¦2⟩}
    """,
    """
    objects/resolved-references
    -- a.yaml
    apiVersion: gateway.networking.k8s.io/v1
    kind: Gateway
    metadata: {name: public, namespace: shop}
    spec: {gatewayClassName: a, listeners: [{name: a, port: 80, protocol: HTTP}]}
    ---
    apiVersion: gateway.networking.k8s.io/v1beta1
    kind: ReferenceGrant
    metadata: {name: a, namespace: bank}
    spec:
      from: [{group: gateway.networking.k8s.io, kind: HTTPRoute, namespace: mail}]
      to: [{group: '', kind: Service, name: api}]
    ---
    apiVersion: gateway.networking.k8s.io/v1
    kind: HTTPRoute
    metadata: {name: a, namespace: shop}
    spec:
      parentRefs: [{name: ⟨public¦pubilc⟩}]
      rules: [{backendRefs: [{name: api, namespace: bank, port: 80}]}]
    """,
    """
    objects/existing-settings
    -- a.yaml
    apiVersion: v1
    kind: Pod
    metadata: {name: a, namespace: shop}
    spec:
      containers:
      - name: a
        image: a:1
        envFrom: [{configMapRef: {name: forgotten}}]
        env: [{name: A, valueFrom: {configMapKeyRef: {name: b, key: ⟨b¦c⟩}}}]
    ---
    {apiVersion: v1, kind: ConfigMap, metadata: {name: b, namespace: shop}, data: {b: b}}
    -- kustomization.yaml
    resources: [a.yaml]
    -- f.yaml
    apiVersion: v1
    kind: ConfigMap
    metadata: {name: forgotten, namespace: shop}
    """,
  ])
  func aLeadingFindingHidesNoIndependentFault(_ text: String) throws {
    let parts = text.split(omittingEmptySubsequences: false) { "⟨¦⟩".contains($0) }
    func code(_ flag: String) throws -> Int {
      Int(try run("audit", "in", "--now", "2027-01-01", flag, "known.yaml").code)
    }
    for variant in 1...2 {
      let rule = try writeFiles("\(parts[0])\(parts[variant])\(parts[3])", to: "in")
      let lines = try run("audit", "in", "--now", "2027-01-01", "-o", "lines").out
      #expect(lines.contains("[\(rule)]") == (variant == 2))
      if variant == 2 { #expect(try code("--baseline") == 1) }
      #expect(try code("--write-baseline") == 0)
      #expect(try code("--baseline") == 0)
    }
  }

  @Test func theFleetDoesNotShowAnEffectAsClean() throws {
    let text = """
      clusterName: shop
      kubernetesVersion: v1.35.0
      endpoint: https://10.0.1.10:6443
      nodes: [{hostname: cp, ipAddress: 10.0.1.11, controlPlane: true}]
      """
    try write(text, "in/talconfig.yaml")
    _ = try run("audit", "in", "-o", "json=a.json")
    _ = try run("audit", "in", "--exclude", "ha/three-control-plane-hosts", "-o", "json=b.json")
    let rows = try run("fleet", "a.json", "b.json").out.components(separatedBy: "\n")
    #expect(rows.contains { $0.contains("etcd/quorum-size") && $0.contains("?") })
  }

  @Test func theFleetDoesNotShowABaselinedRuleAsClean() throws {
    let unit = "[Service]\nExecStart=/usr/bin/etcd --listen-client-urls=http://10.0.1.11:2379\n"
    try write(unit, "in/hosts/cp-1/etc/systemd/system/etcd.service")
    _ = try run("audit", "in", "-o", "json=a.json")
    _ = try run("audit", "in", "--write-baseline", "known", "-o", "json=b.json")
    let rows = try run("fleet", "a.json", "b.json").out.components(separatedBy: "\n")
    #expect(rows.contains { $0.contains("etcd/encrypted-clients") && $0.contains("?") })
  }
}
