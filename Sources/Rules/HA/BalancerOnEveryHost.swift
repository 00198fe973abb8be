import Flags
import Inventory
import Kubernetes
import Text
import YAML

extension HA {
  static let balancerOnEveryHost = Rule(
    "ha/balancer-on-every-host",
    title: "The API's virtual IP can move to every control-plane host",
    problem: "Virtual IP manager missing on a control-plane host",
    severity: .high,
    why: """
      The API's virtual IP can only move to hosts that run kube-vip or keepalived. If all of these \
      hosts fail, clients cannot reach the API, even if another API server is still running.
      """,
    fix: """
      Add the kube-vip or keepalived static pod (and haproxy, if used) to every control-plane host.
      """,
    needs: [.apiServer],
    examples: """
      -- hosts/cp-1/etc/kubernetes/manifests/kube-apiserver.yaml --
      apiVersion: v1
      kind: Pod
      metadata: {name: kube-apiserver, namespace: kube-system}
      spec:
        containers:
        - {name: kube-apiserver, image: "kube-apiserver:v1.0.1", command: [kube-apiserver]}
      -- hosts/cp-1/etc/kubernetes/manifests/kube-vip.yaml --
      apiVersion: v1
      kind: Pod
      metadata: {name: kube-vip, namespace: kube-system}
      spec:
        containers:
        - {name: kube-vip, image: "kube-vip:v1.0.1"}
      -- hosts/cp-2/etc/kubernetes/manifests/kube-apiserver.yaml --
      apiVersion: v1
      kind: Pod
      metadata: {name: kube-apiserver, namespace: kube-system}
      spec:
        containers:
        - {name: kube-apiserver, image: "kube-apiserver:v1.0.1", command: [↓kube-apiserver]}
      # passes
      -- hosts/cp-2/etc/kubernetes/manifests/kube-vip.yaml --
      apiVersion: v1
      kind: Pod
      metadata: {name: kube-vip, namespace: kube-system}
      spec:
        containers:
        - {name: kube-vip, image: "kube-vip:v1.0.1"}
      # fails
      """,
    further: """
      # passes: a dump shows the static pod of the other host
      -- Pod kube-system/kube-vip-cp-2 --
      metadata.annotations: {kubernetes.io/config.mirror: a}
      spec.nodeName: cp-2
      spec.containers: [{name: kube-vip, image: "kube-vip:v1.0.1"}]
      # not applicable: a single API server
      -- no hosts/cp-2/etc/kubernetes/manifests/kube-apiserver.yaml --
      """,
    judging: \.hostsOfStaticServers
  ) { server, cluster in
    let holders = cluster.addressHolders
    guard !holders.isEmpty else { return .notApplicable }
    // Where the manifest of the scheduler is missing, others may be too.
    let schedulers = Set(cluster.components(.kubeScheduler).map(\.host))
    if server.isFromFolderOfHost, !schedulers.isEmpty, !schedulers.contains(server.host),
      holders.values.contains(where: { !$0.contains(server.host) })
    {
      return .notAssessed(missing: .flags(of: .kubeScheduler))
    }
    for (program, hosts) in holders.sorted(by: { $0.key < $1.key })
    where !hosts.contains(server.host) {
      return .fails(
        "runs on a host without \(program), unlike \(hosts.sorted().joined(separator: ", "))")
    }
    return .passes
  }
}

extension Cluster {
  /// The API servers in static pods, if there is more than one.
  fileprivate var hostsOfStaticServers: [Component] {
    let servers = apiServers.filter { $0.source == .staticPod }
    return servers.count > 1 ? servers : []
  }

  /// The control-plane hosts with a program for the virtual IP, by the program.
  fileprivate var addressHolders: [String: Set<String>] {
    let servers = Dictionary(
      hostsOfStaticServers.map { (String($0.location.file.path.folder), $0.host) },
      uniquingKeysWith: { first, _ in first })
    let hosts = Set(hostsOfStaticServers.map(\.host))
    var found: [String: Set<String>] = [:]
    for object in objects("Pod", group: "") {
      // One file of a dump holds the pods of all hosts.
      let node = object.spec["nodeName"].given?.text
      guard node == nil || object.annotations["kubernetes.io/config.mirror"] != nil,
        let pod = PodTemplate(object.node),
        let host = node ?? servers[String(object.file.path.folder)], hosts.contains(host)
      else { continue }
      for container in pod.containers {
        let name = container.image?.baseName ?? ""
        for program in ["kube-vip", "keepalived", "haproxy"] where name.hasPrefix(program) {
          found[program, default: []].insert(host)
        }
      }
    }
    return found
  }
}
