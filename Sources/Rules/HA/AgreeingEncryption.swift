import Flags
import Inventory
import Kubernetes
import Text
import YAML

extension HA {
  static let agreeingEncryption = Rule(
    "ha/agreeing-encryption",
    title: "All API servers use the same encryption keys in the same order",
    problem: "API servers use different encryption keys",
    severity: .critical, urgency: .broken,
    why: """
      An API server cannot read Secrets that were encrypted with a key it does not have. \
      Requests then fail at random, and the Secrets are lost if the only host with the key is \
      lost.
      """,
    fix: """
      Put the keys of all hosts into one configuration. If an API server ran without encryption, \
      list identity as the last provider, or the Secrets that it wrote become unreadable. Copy the \
      file to every API server, and restart one server at a time. To rotate the key, add the new \
      one as the second key on every host before you make it the first one on any host.
      """,
    needs: [.apiServer],
    examples: """
      cp-{1..2}$ kube-apiserver --encryption-provider-config=/enc.yaml
      -- hosts/cp-1/enc.yaml --
      apiVersion: apiserver.config.k8s.io/v1
      kind: EncryptionConfiguration
      resources:
      - resources: [secrets]
        providers:
        - aescbc: {keys: [{name: key-1, secret: c2VjcmV0}]}
      # passes
      -- hosts/cp-2/enc.yaml --
      apiVersion: apiserver.config.k8s.io/v1
      kind: EncryptionConfiguration
      resources:
      - resources: [secrets]
        providers:
        - aescbc: {keys: [{name: key-1, secret: c2VjcmV0}]}
      # fails
      -- hosts/cp-2/enc.yaml --
      ↓apiVersion: apiserver.config.k8s.io/v1
      kind: EncryptionConfiguration
      resources:
      - resources: [secrets]
        providers:
        - aescbc: {keys: [{name: key-2, secret: c2VjcmV0}]}
      # fails, mitigated: all API servers write with the same key, and one can read with another
      -- hosts/cp-2/enc.yaml --
      ↓apiVersion: apiserver.config.k8s.io/v1
      kind: EncryptionConfiguration
      resources:
      - resources: [secrets]
        providers:
        - aescbc: {keys: [{name: key-1, secret: c2VjcmV0}, {name: key-2, secret: c2VjcmV0}]}
      """,
    further: """
      # fails: only some API servers encrypt Secrets
      cp-{1..2}$ kube-apiserver --encryption-provider-config=/enc.yaml
      cp-3$ ↓kube-apiserver --secure-port=6443
      # fails: the same name for two keys
      -- hosts/cp-1/enc.yaml --
      apiVersion: apiserver.config.k8s.io/v1
      kind: EncryptionConfiguration
      resources:
      - resources: [secrets]
        providers:
        - aescbc: {keys: [{name: key-1, secret: MDEyMzQ1Njc4OTo7PD0+Pw==}]}
      -- hosts/cp-2/enc.yaml --
      apiVersion: apiserver.config.k8s.io/v1
      kind: EncryptionConfiguration
      resources:
      - resources: [secrets]
        providers:
        - aescbc: {keys: [{name: key-1, secret: ↓QUJDREVGR0hJSktMTU5PUA==}]}
      # fails: the order of the keys is different
      -- hosts/cp-1/enc.yaml --
      apiVersion: apiserver.config.k8s.io/v1
      kind: EncryptionConfiguration
      resources:
      - resources: [secrets]
        providers:
        - aescbc: {keys: [{name: key-1, secret: c2VjcmV0}, {name: key-2, secret: c2VjcmV0}]}
      -- hosts/cp-2/enc.yaml --
      ↓apiVersion: apiserver.config.k8s.io/v1
      kind: EncryptionConfiguration
      resources:
      - resources: [secrets]
        providers:
        - aescbc: {keys: [{name: key-2, secret: c2VjcmV0}, {name: key-1, secret: c2VjcmV0}]}
      # not assessed: the files are missing
      -- no hosts/cp-1/enc.yaml --
      -- no cp-{1..2}$ kube-apiserver --
      cp-1$ kube-apiserver --encryption-provider-config=/enc.yaml
      cp-2$ kube-apiserver --encryption-provider-config=/encryption.yaml
      # not applicable: a single API server
      -- no cp-{1..2}$ kube-apiserver --
      cp-1$ kube-apiserver --v=2
      """,
    judging: \.sharedEncryption
  ) { shared, cluster in
    let files = shared.values.compactMap { value in
      cluster.encryptionConfigurations.first { $0.node.location == value.location }
        .map { (host: value.component.host, keys: $0.node.encryptionKeys) }
    }
    guard case .passes = shared.verdict else {
      let isRotating = files.count == shared.values.count && writeWithOneKey(shared, in: cluster)
      return shared.verdict.mitigated(
        by: isRotating
          ? "all servers write with the same key; older Secrets may still need the others" : nil)
    }
    for (first, other) in zip(files, files.dropFirst()) {
      for (a, b) in zip(first.keys, other.keys) {
        guard let usual = a["secret"], let own = b["secret"],
          cluster.inputs.secrets.differ(usual, own)
        else { continue }
        return .fails(
          "has a different secret for the key \(b["name"]?.text ?? "") on \(other.host) than on \(first.host)",
          at: own.location, related: [Related("the key on \(first.host)", at: usual.location)],
          fix: """
            Do not replace either key: Secrets may be encrypted with both. Back up etcd. Add a key \
            with a new name on every host, then make it the first key. Rewrite each Secret through \
            the API server that can read it, and only then remove the old keys.
            """)
      }
    }
    return .passes
  }

  private static func writeWithOneKey(_ shared: SharedOption, in cluster: Cluster) -> Bool {
    let writers = shared.values.map { value in
      let entries =
        cluster.encryptionConfigurations.first { $0.node.location == value.location }?.node[
          "resources"
        ].items ?? []
      return entries.map { entry -> (name: String, secret: Node?) in
        let provider = entry["providers"].items.first?.entries.first
        let key = provider?.value["keys"].items.first
        let resources = entry["resources"].items.compactMap(\.text).joined(separator: " ")
        let name = (key["name"] ?? provider?.value["name"])?.text ?? ""
        return ("\(resources) \(provider?.key ?? "") \(name)", key["secret"])
      }
    }
    return zip(writers, writers.dropFirst()).allSatisfy { one, other in
      one.map(\.name) == other.map(\.name)
        && !zip(one, other).contains { a, b in
          guard let a = a.secret, let b = b.secret else { return false }
          return cluster.inputs.secrets.differ(a, b)
        }
    }
  }
}

extension Cluster {
  fileprivate var sharedEncryption: [SharedOption] {
    shared(
      .kubeAPIServer, "the API servers", [("encryption-provider-config", .encryption)])
  }
}
