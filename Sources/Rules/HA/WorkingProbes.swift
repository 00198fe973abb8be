import Flags
import Inventory
import Kubernetes
import Text
import YAML

extension HA {
  static let workingProbes = Rule(
    "ha/working-probes",
    title: "Control-plane pod probes can succeed",
    problem: "Control-plane probe always fails",
    severity: .critical, urgency: .broken,
    why: """
      The kubelet restarts a container whose liveness or startup probe fails. If the probe does \
      not match the component's flags, this repeats every few minutes.
      """,
    fix: """
      Set each probe's host, port and scheme to match what the component listens on.
      """,
    examples: """
      # passes
      -- hosts/cp-1/etc/kubernetes/manifests/kube-apiserver.yaml --
      apiVersion: v1
      kind: Pod
      metadata: {name: kube-apiserver}
      spec:
        containers:
        - command: [kube-apiserver, --secure-port=6443]
          livenessProbe: {httpGet: {path: /livez, port: 6443, scheme: HTTPS}}
      # fails
      -- hosts/cp-1/etc/kubernetes/manifests/kube-apiserver.yaml --
      apiVersion: v1
      kind: Pod
      metadata: {name: kube-apiserver}
      spec:
        containers:
        - command: [kube-apiserver, ↓--anonymous-auth=false]
          livenessProbe: {httpGet: {path: /livez, port: 6443, scheme: HTTPS}}
      """,
    further: """
      # fails
      -- hosts/cp-1/etc/kubernetes/manifests/kube-scheduler.yaml --
      apiVersion: v1
      kind: Pod
      metadata: {name: kube-scheduler}
      spec:
        containers:
        - command: [kube-scheduler, --secure-port=10259]
          livenessProbe: {httpGet: ↓{port: 10259}}
      # fails
      -- hosts/cp-1/etc/kubernetes/manifests/kube-scheduler.yaml --
      apiVersion: v1
      kind: Pod
      metadata: {name: kube-scheduler}
      spec:
        containers:
        - command: [kube-scheduler, --bind-address=10.0.1.11]
          livenessProbe: {httpGet: ↓{host: 127.0.0.1, port: 10259, scheme: HTTPS}}
      # fails
      -- hosts/cp-1/etc/kubernetes/manifests/etcd.yaml --
      apiVersion: v1
      kind: Pod
      metadata: {name: etcd}
      spec:
        containers:
        - command: [etcd, "--listen-metrics-urls=http://10.0.1.11:2381"]
          livenessProbe: {httpGet: ↓{host: 127.0.0.1, port: 2381}}
      # passes
      -- hosts/cp-1/etc/kubernetes/manifests/etcd.yaml --
      apiVersion: v1
      kind: Pod
      metadata: {name: etcd}
      spec:
        containers:
        - command: [etcd, "--listen-metrics-urls=http://0.0.0.0:2381"]
          livenessProbe: {httpGet: {host: 127.0.0.1, port: 2381}}
      # fails: the manifest was copied from another host
      -- Node cp-2 --
      status: {addresses: [{type: InternalIP, address: 10.0.2.11}]}
      -- Node cp-1 --
      status: {addresses: [{type: InternalIP, address: 10.0.1.11}]}
      -- hosts/cp-1/etc/kubernetes/manifests/kube-apiserver.yaml --
      apiVersion: v1
      kind: Pod
      metadata: {name: kube-apiserver}
      spec:
        containers:
        - command: [kube-apiserver, --advertise-address=10.0.1.11]
          livenessProbe: {httpGet: {host: ↓10.0.2.11, path: /livez, port: 6443, scheme: HTTPS}}
      """,
    judging: \.staticComponents
  ) { component, cluster in
    guard let container = component.container else { return .notApplicable }
    let requests = [container.livenessProbe, container.startupProbe].compactMap {
      $0["httpGet"].given
    }
    if requests.isEmpty { return .notApplicable }
    guard let listeners = component.listeners else {
      return .notAssessed(missing: .flags(of: component.program))
    }
    for request in requests {
      let named = container.ports.first { $0["name"]?.text == request["port"]?.text }
      guard let port = request["port"]?.int ?? named["containerPort"]?.int else { continue }
      let scheme = request["scheme"].given?.text?.lowercased() ?? "http"
      let host = request["host"].given?.text
      let open = listeners.filter { $0.port == "\(port)" }
      // A sidecar may answer the probe.
      if open.isEmpty, component.pod?.running.count != 1 { return .notApplicable }
      // Until 1.24 there were ports without TLS, whose flags and defaults changed often.
      if open.isEmpty, scheme == "http", component.program != .etcd,
        component.version?.minor ?? 0 < 24
      {
        continue
      }
      guard let listener = open.first(where: { $0.accepts(host) }) else {
        return .fails(
          "is probed at \(host.map { "\($0):" } ?? "the pod's address, port ")\(port), where it does not listen",
          at: request.location)
      }
      // A host can have addresses that its Node does not list, but not that of another node.
      if let host, let own = cluster.host(named: component.host)?.node,
        !own.internalAddresses.contains(host),
        let other = cluster.nodes.first(where: { $0.internalAddresses.contains(host) })
      {
        return .fails(
          "is probed at \(host), the address of \(other.name)", at: request["host"]?.location)
      }
      if listener.scheme != scheme {
        return .fails(
          "is probed with \(scheme), but serves \(listener.scheme ?? "") on port \(port)",
          at: request.location)
      }
      let path = request["path"]?.text ?? "/"
      if component.program == .kubeAPIServer, request["httpHeaders"].items.isEmpty,
        let refusal = cluster.refusal(ofAnonymous: path[...], by: component)
      {
        return .fails(
          "returns 401 to its own \(path) probe, because it rejects anonymous requests",
          at: refusal,
          related: [Related("the probe", at: request.location)],
          fix: Fix(
            """
            From Kubernetes 1.32 on, allow anonymous requests only to /livez, /readyz and /healthz \
            in the --authentication-config file, mount it into the pod, and remove \
            --anonymous-auth. Before 1.32, or with --oidc-* flags, use tcpSocket probes: the API \
            server does not start if those flags are combined with the file.
            """,
            with: [
              // kops `nodeup/pkg/model/kube_apiserver_healthcheck.go`
              .kops: """
              Do not edit this manifest: nodeup writes it again. Run kops update cluster --yes and \
              kops rolling-update cluster --yes. Then check that the pod has the sidecar \
              healthcheck, and that the probes use its HTTP port 3990.
              """
            ]))
      }
    }
    return .passes
  }
}
