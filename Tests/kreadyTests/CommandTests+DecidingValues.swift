import Foundation
import Testing

/// A rule does not pass on a placeholder for the value that decides.
extension CommandTests {
  @Test(arguments: decidingValues.components(separatedBy: "\n\n"))
  func aPlaceholderIsNoProof(_ text: String) throws {
    let parts = text.split(omittingEmptySubsequences: false) { "⟨⟩".contains($0) }
    for (value, status) in [(String(parts[1]), "passed"), ("${VALUE}", "not-assessed")] {
      let rule = try writeFiles("\(parts[0])\(value)\(parts[2])", to: "in")
      let report = try run("audit", "in", "--include", rule, "-o", "json").out
      let json = try JSONSerialization.jsonObject(with: Data(report.utf8)) as? [String: Any]
      let rules = json?["rules"] as? [[String: Any]]
      let found = rules?.first?["status"] as? String
      #expect(found == status)
    }
  }

  /// A rule, and files in which the deciding value is marked.
  private static let decidingValues = """
    etcd/listeners
    -- hosts/a/ps.txt
    etcd --listen-client-urls=https://127.0.0.1:2379
    kube-apiserver --etcd-servers=⟨https://127.0.0.1:2379⟩

    etcd/distinct-identities
    -- hosts/a/ps.txt
    etcd --name=a --initial-cluster=a=https://a:2380,b=⟨https://b:2380⟩

    tls/separate-etcd-ca
    -- hosts/a/ps.txt
    kube-apiserver --client-ca-file=/a.crt --etcd-cafile=/b.crt
    etcd --name=a --client-cert-auth --trusted-ca-file=⟨/b.crt⟩

    nodes/own-addresses
    -- hosts/a/ps.txt
    kubelet --address=⟨10.0.0.1⟩
    -- a.yaml
    apiVersion: v1
    kind: Node
    metadata: {name: a}
    status: {addresses: [{type: InternalIP, address: 10.0.0.1}]}

    apiserver/mounted-files
    -- hosts/a/etc/kubernetes/manifests/kube-apiserver.yaml
    apiVersion: v1
    kind: Pod
    metadata: {name: a, namespace: "kube-system", labels: {app: a}}
    spec:
      containers:
      - name: a
        command: [kube-apiserver, "--client-ca-file=⟨/etc/ssl/${NAME}.crt⟩"]

    tls/verifying-clients
    -- a.yaml
    apiVersion: v1
    kind: Pod
    metadata: {name: a, namespace: "shop", labels: {app: a}}
    spec:
      containers:
      - name: a
        env: [{name: NODE_TLS_REJECT_UNAUTHORIZED, value: "⟨1⟩"}]

    pods/no-debuggers
    -- a.yaml
    apiVersion: v1
    kind: Pod
    metadata: {name: a, namespace: "shop", labels: {app: a}}
    spec:
      containers:
      - name: a
        env: [{name: JAVA_TOOL_OPTIONS, value: "⟨-Xmx${HEAP}⟩"}]

    network/listening-addresses
    -- a.yaml
    apiVersion: v1
    kind: Service
    metadata: {name: a, namespace: shop}
    spec: {selector: {app: a}, ports: [{port: 80}]}
    ---
    apiVersion: v1
    kind: Pod
    metadata: {name: a, namespace: "shop", labels: {app: a}}
    spec:
      containers:
      - name: a
        env: [{name: LISTEN_ADDR, value: "⟨$(POD_IP):80⟩"}]

    tls/verified-node-metrics
    -- a.yaml
    apiVersion: v1
    kind: Pod
    metadata: {name: a, namespace: "shop", labels: {app: a}}
    spec:
      containers:
      - name: a
        image: metrics-server:v0.8.0
        args: ["--v=${LEVEL}", "--kubelet-insecure-tls=⟨false⟩"]

    objects/no-reserved-namespaces
    -- a.yaml
    apiVersion: v1
    kind: Pod
    metadata: {name: a, namespace: "⟨team-${NAME}⟩", labels: {app: a}}
    spec:
      containers:
      - name: a
        image: a:1

    objects/unique-ports
    -- a.yaml
    apiVersion: v1
    kind: Pod
    metadata: {name: a, namespace: "shop", labels: {app: a}}
    spec:
      containers:
      - name: a
        ports: [{containerPort: 80}]
      - name: b
        ports:
        - containerPort: ⟨81⟩

    objects/existing-settings
    -- a.yaml
    apiVersion: v1
    kind: Pod
    metadata: {name: a, namespace: "shop", labels: {app: a}}
    spec:
      containers:
      - name: a
        envFrom: [{configMapRef: {name: "⟨kube-root-ca.crt⟩"}}]

    objects/usable-sources
    -- a.yaml
    apiVersion: source.toolkit.fluxcd.io/v1
    kind: HelmRepository
    metadata: {name: a}
    spec: {url: "⟨https://${HOST}⟩"}

    network/named-ports
    -- a.yaml
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: a, namespace: shop}
    spec:
      selector: {matchLabels: {app: a}}
      template:
        metadata: {labels: {app: a}}
        spec:
          containers: [{name: a, ports: [{containerPort: 80}]}]
    ---
    apiVersion: v1
    kind: Service
    metadata: {name: a, namespace: shop}
    spec:
      selector: {app: a}
      ports:
      - port: 80
        targetPort: ⟨80⟩

    tls/mounted-renewals
    -- a.yaml
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: a, namespace: shop}
    spec:
      selector: {matchLabels: {app: a}}
      template:
        metadata: {labels: {app: a}}
        spec:
          volumes: [{name: t, secret: {secretName: t}}]
          containers: [{name: a, volumeMounts: [{name: t, mountPath: /t, subPath: "⟨ca.crt⟩"}]}]
    ---
    apiVersion: cert-manager.io/v1
    kind: Certificate
    metadata: {name: a, namespace: shop}
    spec: {secretName: t}

    network/effective-routes
    -- a.yaml
    apiVersion: gateway.networking.k8s.io/v1
    kind: HTTPRoute
    metadata: {name: a}
    spec: {rules: [{matches: [{path: {value: "⟨/${NAME}/api⟩"}}]}]}
    """
}
