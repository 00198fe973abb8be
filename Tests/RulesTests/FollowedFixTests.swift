import Inventory
import Rules
import Testing
import Text

/// What a fix has to say so that it does no harm when it is followed to the letter.
@Suite struct FollowedFixTests {
  private func fix(_ id: String, pod: String, more: String = "") throws -> String {
    let text = """
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web, namespace: shop}
      spec: {replicas: 1, template: {metadata: {labels: {app: web}}, spec: {\(pod)}}}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: web, namespace: shop}
      spec: {selector: {app: web}, ports: [{port: 80}]}
      ---
      \(more)
      """
    let rule = try #require(Catalog.rules.first { $0.id == id })
    let failure = try Judged.failure(id, text)
    return (failure.fix ?? rule.fix).text
  }

  @Test(arguments: ["web:1", "keycloak:26"])
  func aSecondReplicaGetsExactlyOneBudget(_ image: String) throws {
    let pod = "containers: [{name: a, image: '\(image)'}]"
    let budget = """
      {apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: web, namespace: shop},
       spec: {maxUnavailable: 1, selector: {matchLabels: {app: web}}}}
      """
    #expect(
      try fix("workloads/replicas", pod: pod).lowercased().contains("add a poddisruptionbudget"))
    #expect(try !fix("workloads/replicas", pod: pod, more: budget).contains("add a Pod"))
  }

  @Test func aSecondReplicaBehindAnIngressGetsAPause() throws {
    let pod = "containers: [{name: a, image: 'web:1'}]"
    let pausing = "containers: [{name: a, lifecycle: {preStop: {sleep: {seconds: 5}}}}]"
    let ingress = """
      {apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: web, namespace: shop},
       spec: {defaultBackend: {service: {name: web, port: {number: 80}}}}}
      """
    #expect(try fix("workloads/replicas", pod: pod, more: ingress).contains("preStop"))
    #expect(try !fix("workloads/replicas", pod: pausing, more: ingress).contains("preStop"))
    #expect(try !fix("workloads/replicas", pod: pod).contains("preStop"))
  }

  @Test func privilegedContainersStayAsTheyAre() throws {
    let pod = "containers: [{name: a}, {name: b, securityContext: {privileged: true}}]"
    #expect(try fix("pods/restricted-context", pod: pod).contains("Leave privileged containers"))
  }

  @Test(arguments: [("0700", true), ("0744", true), ("0644", false), ("0555", false)])
  func filesOfRootNeedAnotherMode(_ mode: String, _ warns: Bool) throws {
    let pod = "containers: [{name: a}], volumes: [{name: a, configMap: {defaultMode: \(mode)}}]"
    #expect(try fix("pods/restricted-context", pod: pod).contains("defaultMode") == warns)
  }

  @Test func aContainerOfAPatchIsShownThere() throws {
    let pod = "apiVersion: v1\nkind: Pod\nmetadata: {name: web}\nspec: {containers: [{name: "
    let text = """
      -- kustomization.yaml --
      resources: [web.yaml]
      patches: [{path: proxy.yaml}]
      -- web.yaml --
      \(pod)a, image: a}]}
      -- proxy.yaml --
      \(pod)b, image: b}]}
      """
    let related = try Judged.failures("quotas/requests", text).flatMap(\.related)
    #expect(related.map(\.location.path) == ["proxy.yaml"])
  }

  @Test func podsThatTheirPortsKeptApartAreSpread() throws {
    let pod = "hostNetwork: true, containers: [{name: a, ports: [{containerPort: 80}]}]"
    let scaler = """
      {apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {name: web, namespace: shop},
       spec: {minReplicas: 2, maxReplicas: 4, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}}}
      """
    #expect(try fix("pods/no-host-namespaces", pod: pod, more: scaler).contains("Spread the pods"))
    #expect(try !fix("pods/no-host-namespaces", pod: pod).contains("Spread the pods"))
  }

  @Test func everyHostNamespaceIsNamed() throws {
    let pod = "hostNetwork: true, hostPID: true, hostIPC: true, containers: [{name: a}]"
    #expect(try fix("pods/no-host-namespaces", pod: pod).contains("remove hostPID and hostIPC"))
  }

  @Test(arguments: [false, true], [false, true])
  func aSecondReplicaSharesWhatItWrites(_ mountReads: Bool, _ volumeReads: Bool) throws {
    let pod = """
      containers: [{name: a, volumeMounts: [{name: a, mountPath: /data, readOnly: \(mountReads)}]}], \
      volumes: [{name: a, nfs: {server: nas, path: /a, readOnly: \(volumeReads)}}]
      """
    let text = try fix("workloads/replicas", pod: pod)
    #expect(text.contains("the same writable volume") == !(mountReads || volumeReads))
  }

  @Test(arguments: ["web:1", "varnish:7"], ["", ", readinessProbe: {tcpSocket: {port: 80}}"])
  func aSecondReplicaGetsAProbe(_ image: String, _ probe: String) throws {
    let pod = "containers: [{name: a, image: '\(image)'\(probe)}]"
    #expect(try fix("workloads/replicas", pod: pod).contains("readinessProbe") == probe.isEmpty)
  }
}
