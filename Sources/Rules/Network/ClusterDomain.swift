import Flags
import Inventory
import Kubernetes
import Text
import YAML

extension Network {
  static let clusterDomain = Rule(
    "network/cluster-domain",
    title: "Kubelets and CoreDNS use the same cluster domain",
    problem: "CoreDNS does not serve the cluster domain",
    severity: .high, urgency: .broken,
    why: """
      The kubelet writes its clusterDomain into the search path of every pod. If CoreDNS serves a \
      different domain, short Service names do not resolve.
      """,
    fix: """
      Add the domain to the kubernetes line of the Corefile. If the kubelet's clusterDomain is \
      wrong, correct that instead and recreate the node's pods.
      """,
    needs: [.kubelet],
    examples: """
      -- ConfigMap kube-system/coredns --
      data:
        Corefile: |
          .:53 {
            kubernetes cluster.local in-addr.arpa ip6.arpa
          }
      # passes
      w-1$ kubelet --cluster-domain=cluster.local.
      # fails
      w-1$ kubelet ↓--cluster-domain=prod.local
      """,
    judging: \.kubelets
  ) { kubelet, cluster in
    let option = kubelet["cluster-domain"]
    guard option.isSet, let domain = option.value?.lowercased().pieces(".").joined(separator: "."),
      !domain.isEmpty,
      let node = cluster.corefiles.first?.node["data"]["Corefile"],
      let text = node.text?.lowercased(),
      text.holds("kubernetes "), !text.holds("import ")
    else { return .notApplicable }
    // It may also be the name of a server block, or be rewritten.
    if text.contains(domain) { return .passes }
    let lines = (node.text ?? "").withoutComments.pieces("\n")
    if lines.contains(where: { $0.holds("kubernetes ") && hasCapitalPlaceholder($0) }) {
      return .notAssessed(missing: .finalValues)
    }
    return .fails(
      "has clusterDomain \(domain), which is not in the Corefile", at: option.location,
      related: [Related("the Corefile", at: node.location)]
    ).relying(on: [node])
  }
}
