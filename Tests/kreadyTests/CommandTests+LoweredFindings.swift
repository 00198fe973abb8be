import Foundation
import Testing

/// What a workload or cluster is for decides the severity.
extension CommandTests {
  @Test(arguments: [
    "# ⟨homelab¦Shop⟩", "⟨My¦Our⟩ Kubernetes homelab spans four hosts.",
    "Welcome to my ⟨personal¦new⟩ Kubernetes setup.",
  ])
  func oneControlPlaneHostIsNotCriticalInAHomeLab(_ readme: String) throws {
    try expectPhraseInSecondVariant(
      """
      critical:
      -- README.md
      \(readme)
      -- talconfig.yaml
      clusterName: main
      endpoint: https://10.0.0.1:6443
      nodes: [{hostname: cp-1, ipAddress: 10.0.0.1, controlPlane: true, installDisk: /dev/sda}]
      """)
  }

  @Test(arguments: [("⟨shop¦hubble-ui⟩", "/oauth2"), ("hubble-ui", "⟨/api¦/oauth2⟩")])
  func aLoginOnlyForToolsIsAuxiliary(_ guarded: String, _ path: String) throws {
    try expectPhraseInSecondVariant(loginCase(guarded, path, asked: "/oauth2"), "--all")
  }

  @Test func anAPIThatAToolAsksIsNoLoginService() throws {
    let cases = ["/api", "/outpost.goauthentik.io"].map { loginCase("hubble-ui", $0, asked: $0) }
    try expectPhraseInSecondVariant("⟨\(cases[0])¦\(cases[1])⟩", "--all")
  }

  private func loginCase(_ guarded: String, _ path: String, asked: String) -> String {
    """
    it seems to be an auxiliary service
    -- login.yaml
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: login, namespace: shop}
    spec:
      selector: {matchLabels: {app: login}}
      template:
        metadata: {labels: {app: login}}
        spec: {containers: [{name: a, image: "acme/login:1.0", ports: [{containerPort: 80}]}]}
    ---
    apiVersion: v1
    kind: Service
    metadata: {name: login, namespace: shop}
    spec: {selector: {app: login}, ports: [{port: 80}]}
    ---
    apiVersion: networking.k8s.io/v1
    kind: Ingress
    metadata: {name: login, namespace: shop}
    spec:
      rules:
      - host: a.acme-corp.com
        http:
          paths:
          - {path: \(path), pathType: Prefix, backend: {service: {name: login, port: {number: 80}}}}
    ---
    apiVersion: networking.k8s.io/v1
    kind: Ingress
    metadata:
      name: guarded
      namespace: shop
      annotations: {nginx.ingress.kubernetes.io/auth-url: "https://$host\(asked)/auth"}
    spec:
      rules:
      - host: a.acme-corp.com
        http:
          paths:
          - {path: /, pathType: Prefix, backend: {service: {name: \(guarded), port: {number: 80}}}}
    """
  }

  @Test func aSampleBesideApplicationsDoesNotBlock() throws {
    try anExcuseCoversOnlyTheFirstVariant(
      """
      NOT READY
      -- all.yaml
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web, namespace: shop}
      spec:
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec:
            containers:
            - name: web
              image: ⟨istio/examples-helloworld-v1¦shop/web⟩:1.0.0
              ports: [{containerPort: 5000}]
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: web, namespace: shop}
      spec: {type: LoadBalancer, selector: {app: web}, ports: [{port: 80, targetPort: 5000}]}
      ---
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: store, namespace: shop}
      spec:
        interval: 1h
        chart: {spec: {chart: store, version: 1.0.0, sourceRef: {kind: HelmRepository, name: shop}}}
      """)
  }

  @Test func aMountedScriptShowsThatAJobMaintainsItsNode() throws {
    try expectPhraseInSecondVariant(
      """
      a scheduled job that maintains the nodes
      -- trim.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: trim, namespace: nodes}
      data: {run: "⟨ls¦chroot⟩ /host /sbin/ldconfig", unused: chroot /host sh}
      ---
      apiVersion: batch/v1
      kind: CronJob
      metadata: {name: trim, namespace: nodes}
      spec:
        schedule: 0 3 * * *
        jobTemplate:
          spec:
            template:
              spec:
                restartPolicy: Never
                containers:
                - name: trim
                  image: busybox:1.36
                  command: [sh, /trim/run]
                  securityContext: {privileged: true}
                  volumeMounts: [{name: host, mountPath: /host}, {name: trim, mountPath: /trim}]
                volumes: [{name: host, hostPath: {path: /}}, {name: trim, configMap: {name: trim}}]
      """, "--all")
  }

  /// The Service has two pods if both files are applied.
  @Test func aSecondDeploymentLowersOneReplica() throws {
    let text = """
      can serve the same requests
      -- left.yaml
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web-left, namespace: shop}
      spec:
        selector: {matchLabels: {app: web, side: left}}
        template:
          metadata: {labels: {app: web, side: left}}
          spec: {containers: [{name: web, image: "registry.example/web:1.4"}]}
      -- right.yaml
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web-right, namespace: shop}
      spec:
        selector: {matchLabels: {app: web, side: right}}
        template:
          metadata: {labels: {app: web, side: right}}
          spec: {containers: [{name: web, image: "registry.example/web:1.4"}]}
      -- service.yaml
      apiVersion: v1
      kind: Service
      metadata: {name: web, namespace: shop}
      spec: {selector: {app: web⟨, side: left¦⟩}, ports: [{port: 80}]}
      """
    try expectPhraseInSecondVariant(text, "--all")
  }

  /// Most workloads have no such label, so they are production.
  @Test func anInstanceLabelMarksStaging() throws {
    let text = """
      it is not in production
      -- web.yaml
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web, namespace: shop, labels: {instance: ⟨main¦staging⟩}}
      spec:
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec: {containers: [{name: a, image: "registry.example/web:1.4"}]}
      -- cart.yaml
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: cart, namespace: shop, labels: {instance: main}}
      spec:
        selector: {matchLabels: {app: cart}}
        template:
          metadata: {labels: {app: cart}}
          spec: {containers: [{name: a, image: "registry.example/cart:1.4"}]}
      -- search.yaml
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: search, namespace: shop, labels: {instance: main}}
      spec:
        selector: {matchLabels: {app: search}}
        template:
          metadata: {labels: {app: search}}
          spec: {containers: [{name: a, image: "registry.example/search:1.4"}]}
      """
    try expectPhraseInSecondVariant(text, "--all")
  }

  @Test func aBalancerOfTheAPINeedsTheNodesNetwork() throws {
    try expectPhraseInSecondVariant(
      """
      uses hostNetwork
      -- balancer.yaml
      apiVersion: v1
      kind: Pod
      metadata: {name: balancer, namespace: ⟨kube-system¦shop⟩}
      spec:
        hostNetwork: true
        containers: [{name: a, image: "haproxy:3.2.1"}]
      """, "--all")
  }

  @Test(arguments: ["route-test", "hello-nginx", "shop"])
  func aRoutedWelcomePageIsAuxiliaryOnlyAsASample(_ name: String) throws {
    for app in [name, "a", "b", "c", "d", "e"] {
      try write(
        """
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: \(app), namespace: shop}
        spec:
          selector: {matchLabels: {app: \(app)}}
          template:
            metadata: {labels: {app: \(app)}}
            spec: {containers: [{name: web, image: "nginx:1.29"}]}
        """, "in/\(app)-pods.yaml")
    }
    try write(
      """
      apiVersion: v1
      kind: Service
      metadata: {name: web, namespace: shop}
      spec: {selector: {app: \(name)}, ports: [{port: 80}]}
      ---
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: {name: web, namespace: shop}
      spec: {defaultBackend: {service: {name: web, port: {number: 80}}}}
      """, "in/traffic.yaml")
    let report = try run("audit", "in", "--now", "2027-01-01", "-o", "json").out
    #expect(report.contains("an auxiliary service") == (name != "shop"))
  }
}
