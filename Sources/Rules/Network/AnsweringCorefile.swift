import Inventory
import Kubernetes
import Text
import YAML

extension Network {
  static let answeringCorefile = Rule(
    "network/answering-corefile",
    title: "CoreDNS answers the queries of pods",
    problem: "CoreDNS does not answer pods",
    severity: .high, urgency: .broken,
    why: """
      CoreDNS starts and passes its probes with this configuration, but pods cannot resolve \
      Service names or external names.
      """,
    fix: """
      Serve the zone . on the target port of the kube-dns Service, on all addresses. In a hosts \
      block, add fallthrough.
      """,
    examples: """
      # passes
      -- ConfigMap kube-system/coredns --
      data:
        Corefile: |
          .:53 {
            hosts {
              10.0.0.5 db.internal
              fallthrough
            }
            forward . /etc/resolv.conf
          }
      # fails
      -- ConfigMap kube-system/coredns --
      data:
        Corefile: ↓|
          .:53 {
            hosts {
              10.0.0.5 db.internal
            }
            forward . /etc/resolv.conf
          }
      """,
    further: """
      # fails
      -- ConfigMap kube-system/coredns --
      data:
        Corefile: ↓|
          .:53 {
            bind 127.0.0.1
            kubernetes cluster.local
          }
      # fails: the other block is only for one zone
      -- ConfigMap kube-system/coredns --
      data.Corefile: ↓|
        corp.example:53 {
            forward . 10.0.0.3
        }
        .:53 {
            hosts {
                10.0.0.9 git.example
            }
            kubernetes cluster.local
        }
      """,
    judging: \.corefiles
  ) { map, cluster in
    guard let node = map.node["data"]["Corefile"], let text = node.text, !text.holds("import")
    else { return .notApplicable }
    let lines = text.pieces("\n").map { $0.prefix { $0 != "#" }.pieces(atAnyOf: " \t\r") }.filter {
      !$0.isEmpty
    }
    let depths = lines.reduce(into: [0]) {
      $0.append(($0.last ?? 0) + $1.count { $0 == "{" } - $1.count { $0 == "}" })
    }
    let heads = lines.indices.filter { depths[$0] == 0 }
    guard let head = lines.first else { return .notApplicable }
    // The blocks of other zones answer only for their own names.
    let root = heads.count == 1 ? 0 : heads.first { [".", ".:53"].contains(lines[$0][0]) }
    let block =
      root.map { start in lines[start..<(heads.first { $0 > start } ?? lines.count)] } ?? []
    if block.first?.count == 2, let start = block.firstIndex(of: ["hosts", "{"]),
      !block[start...].prefix(while: { $0 != ["}"] }).contains(where: { $0[0] == "fallthrough" })
    {
      return .fails(
        "has a hosts block without fallthrough, so that block intercepts all other names",
        at: node.location)
    }
    // With several server blocks, another one may answer.
    guard heads.count == 1, head.count == 2 else { return .notApplicable }
    let bound: [String] = lines.filter { $0[0] == "bind" }.flatMap { $0.dropFirst() }.map {
      String($0)
    }
    if !bound.isEmpty, bound.allSatisfy(URLHost.isLoopback) {
      return .fails("listens only on \(bound.firstNames)", at: node.location)
    }
    guard let service = cluster.traffic.service("kube-dns", in: "kube-system"),
      let server = cluster.workloads(of: service).first,
      let port = service.ports.first(where: { $0["port"]?.int == 53 }),
      let target = cluster.traffic.target(of: port, in: server).number,
      let own = Int(head[0].lastPiece(":")), own != target, server.template.running.count == 1
    else { return .passes }
    return .fails(
      "listens on port \(own), but Service kube-dns forwards to port \(target)", at: node.location)
  }
}
