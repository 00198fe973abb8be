import Inventory
import Text

extension HA {
  static let knownBackends = Rule(
    "ha/known-backends",
    title: "Load balancers send requests to every API server and to nothing else",
    problem: "Load balancer backends do not match the API servers",
    severity: .high,
    why: """
      Requests that a load balancer sends to a removed host fail. An API server missing from the \
      backend receives no requests, so the others carry its load.
      """,
    fix: """
      List every control-plane host once in the backend of each load balancer, with a health \
      check, and remove all other hosts. Enable any server that is marked as disabled.
      """,
    needs: [.apiServer],
    examples: """
      cp-{1..3}$ kube-apiserver --advertise-address=10.0.#.11
      # passes
      -- lb/haproxy.cfg --
      frontend api
        bind *:6443
        default_backend apiservers
      backend apiservers
        server cp-1 10.0.1.11:6443 check
        server cp-2 10.0.2.11:6443 check
        server cp-3 10.0.3.11:6443 check
      # fails
      -- lb/haproxy.cfg --
      frontend api
        bind *:6443
        default_backend apiservers
      ↓backend apiservers
        server cp-1 10.0.1.11:6443 check
        server cp-2 10.0.2.11:6443 check
      """,
    further: """
      # fails
      -- lb/haproxy.cfg --
      frontend api
        bind *:6443
        default_backend apiservers
      backend apiservers
        server cp-1 10.0.1.11:6443 check
        server cp-2 10.0.2.11:6443 check
        server cp-3 10.0.3.11:6443 check
        server cp-4 ↓10.0.4.11:6443 check
      # fails
      -- lb/nginx.conf --
      stream {
        ↓upstream kube_apiserver {
          server 10.0.1.11:6443;
          server 10.0.3.11:6443 max_fails=3;
        }
        server { listen 6443; proxy_pass kube_apiserver; }
      }
      # not assessed: the inputs have only one of the hosts
      -- no cp-{1..3}$ kube-apiserver --
      cp-1$ kube-apiserver --advertise-address=10.0.1.11
      -- lb/haproxy.cfg --
      backend apiservers
        server cp-1 10.0.1.11:6443 check
        server cp-2 10.0.2.11:6443 check
      # not applicable: a load balancer for something else
      -- lb/haproxy.cfg --
      backend web
        server web-1 10.0.9.1:80 check
      # fails: the hosts are listed by name
      -- lb/haproxy.cfg --
      frontend api
        bind *:6443
        default_backend apiservers
      ↓backend apiservers
        server cp-1 cp-1.example.internal:6443 check
        server cp-2 cp-2.example.internal:6443 check
      """,
    judging: \.apiBalancers
  ) { balancer, cluster in
    let hosts = cluster.apiServerHosts
    var faults = Faults()
    var isPartial = false
    var unknownName: String?
    var reached: Set<String> = []
    // Each etcd member whose host is not in the input can explain one unknown address.
    let addresses = Set(hosts.flatMap(\.addresses))
    let strangers = balancer.backends.count { !addresses.contains($0.host) }
    let mayBeUnseen =
      cluster.hasSignsOfMoreHosts && hosts.count + strangers <= cluster.etcd.main?.voters.count ?? 0
    for backend in balancer.backends {
      let own = hosts.filter {
        $0.addresses.contains(backend.host) || mayBeOneHost($0.name, backend.host)
      }
      if backend.options.last(where: { $0 == "enabled" || $0 == "disabled" }) != "disabled" {
        reached.formUnion(own.map(\.name))
      }
      if !own.isEmpty { continue }
      // Another name can belong to any host.
      guard IPAddress(backend.host) != nil else {
        unknownName = backend.host
        continue
      }
      // The files of one host do not show the API servers of the others.
      let isKnown = cluster.controlPlaneHosts.contains { $0.addresses.contains(backend.host) }
      if isKnown || mayBeUnseen
        || (hosts.count == 1 && !cluster.tellsOfEveryControlPlaneHost)
      {
        isPartial = true
        continue
      }
      let message: String = "sends requests to \(backend.host), which is not a control-plane host"
      faults.add(Verdict.fails(message, at: backend.location), as: backend.host)
    }
    if isPartial { return faults.verdict ?? .notAssessed(missing: .apiServer) }
    if let unknownName {
      return faults.verdict ?? .notAssessed(missing: .other("the hosts behind \(unknownName)"))
    }
    let missing = hosts.filter { !reached.contains($0.name) }
    let names = missing.map(\.name).joined(separator: ", ")
    for host in missing {
      let failure = Verdict.fails(
        "sends no requests to \(names)",
        related: [Related("the missing API server", at: host.location)])
      faults.add(failure, as: "without \(host.name)", orAt: balancer.location)
    }
    return faults.verdict ?? .passes
  }
}
