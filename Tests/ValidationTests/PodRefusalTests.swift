import Testing

@testable import Validation

/// What the API server refuses in pods, and what it takes although it looks wrong.
@Suite struct PodRefusalTests {
  @Test(arguments: [
    ("env: [{name: A, valueFrom: {}}]", "env[0].valueFrom, but it must have one of fieldRef"),
    ("env: [{name: A, valueFrom: {fieldRef: {fieldPath: spec.containers}}}]", "must be metadata"),
    ("envFrom: [{configMapRef: {name: a}, secretRef: {name: b}}]", "may not be set with"),
    ("ports: [{name: HTTP, containerPort: 80}]", "ports[0].name to HTTP, but it must consist"),
    ("ports: [{containerPort: 80, hostPort: 70000}]", "must be between 1 and 65535"),
    ("readinessProbe: {periodSeconds: 5}", "must have one of exec, httpGet, tcpSocket or grpc"),
    ("livenessProbe: {exec: {command: [a]}, successThreshold: 2}", "successThreshold to 2"),
    ("lifecycle: {preStop: {sleep: {seconds: 31}}}", "must be between 0 and termination"),
    ("volumeMounts: [{name: data, mountPath: /a, subPath: /b}]", "must be a relative path"),
    ("resources: {limits: {gpu: 1}}", "resources.limits, but it must be a resource"),
    ("resources: {limits: {hugepages-2Mi: 101Mi}}", "must be a multiple"),
    ("restartPolicy: unless-stopped", "or Never (from Kubernetes 1.35 on)"),
    ("resources: {limits: {cpu: -1}}", "must be at least 0"),
    ("securityContext: {privileged: true, allowPrivilegeEscalation: false}", "may not be false"),
    ("securityContext: {seccompProfile: {type: Localhost}}", "has no spec.containers[0].security"),
  ]) func refusesContainer(_ fields: String, _ expected: String) throws {
    let found = try refusals(ofContainer: fields)
    #expect(found.count == 1)
    #expect(found.first?.contains(expected) == true, "\(found)")
  }

  @Test(arguments: [
    "env: [{name: A}, {name: A, value: b}]", "env: [{name: \"a b\", value: c}]",
    "ports: [{name: a, containerPort: 80}, {name: b, containerPort: 80}]",
    "lifecycle: {preStop: {sleep: {seconds: 0}}}", "resources: {limits: {example.com/gpu: 1}}",
    "livenessProbe: {httpGet: {path: a, port: 80}, timeoutSeconds: 30, periodSeconds: 5}",
    "volumeMounts: [{name: data, mountPath: /}]", "imagePullPolicy: \"\"",
    "securityContext: {capabilities: {add: [NO_SUCH], drop: [NO_SUCH]}}",
    "env: [{name: A, valueFrom: {fieldRef: {fieldPath: spec.host}}}]",
    "envFrom: [{configMapRef: {name: app-}}]", "resources: {limits: {hugepages-2Mi: 1Gi}}",
    "imagePullPolicy: '${POLICY}'", "env: [{name: A, valueFrom: \"{{ source }}\"}]",
  ]) func acceptsContainer(_ fields: String) throws {
    #expect(try refusals(ofContainer: fields).isEmpty)
  }

  @Test func namesTheFieldInTheTemplate() throws {
    let found = try refusals(
      """
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec:
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec:
            dnsPolicy: cluster
            containers: [{name: web, image: web}]
      """)
    #expect(
      found == [
        "sets spec.template.spec.dnsPolicy to cluster, but it must be ClusterFirstWithHostNet, "
          + "ClusterFirst, Default or None"
      ])
  }

  @Test(arguments: [
    ("containers: [{name: a, image: a, securityContext: {procMount: Unmasked}}]", 32, 33),
    ("containers: [{name: a, image: a, restartPolicy: unless-stopped}]", 34, 35),
    ("containers: [{name: a, image: a, resources: {limits: {swap: 1Gi}}}]", 38, 37),
    ("containers: [{name: a, image: a}], resources: {limits: {pids: 512}}", 38, 37),
    ("containers: [{name: a, image: a}], securityContext: {seccompProfile: {type: OCI}}", 38, 37),
    (
      "containers: [{name: a, image: a}], initContainers: [{name: b, image: a, restartPolicy: Never}]",
      35, 33
    ),
  ]) func dependsOnTheVersion(_ spec: String, _ accepting: Int, _ refusing: Int) throws {
    let manifest = "{apiVersion: v1, kind: Pod, metadata: {name: a}, spec: {\(spec)}}"
    #expect(try refusals(manifest, minor: accepting).isEmpty)
    #expect(try refusals(manifest, minor: refusing).count == 1)
  }

  @Test func aContainerCanHaveAnotherSeccompAnnotationThanItsPod() throws {
    let manifest = """
      {apiVersion: v1, kind: Pod, metadata: {name: a, annotations: {
      seccomp.security.alpha.kubernetes.io/pod: runtime/default,
      container.seccomp.security.alpha.kubernetes.io/a: unconfined}}, spec: {
      securityContext: {seccompProfile: {type: RuntimeDefault}}, containers: [{name: a, image: a}]}}
      """
    #expect(try refusals(manifest).isEmpty)
  }

  @Test func namesOfVariablesDependOnTheVersion() throws {
    let manifest = """
      {apiVersion: v1, kind: Pod, metadata: {name: a}, spec: {containers: [{name: a, image: a,
      env: [{name: 1a}]}]}}
      """
    #expect(try refusals(manifest, minor: 31).count == 1)
    #expect(try refusals(manifest, minor: 32).isEmpty)
    #expect(try refusals(manifest).isEmpty)
  }
}
