import Flags
import Inventory
import Kubernetes
import YAML

extension APIServer {
  static let encryptionAtRest = Rule(
    "apiserver/encryption-at-rest",
    title: "The API server encrypts Secrets at rest",
    problem: "Secrets are not encrypted at rest",
    severity: .high, urgency: .other,
    why: """
      Without encryption at rest, etcd stores every Secret in plain text, in its data directory \
      and in every backup.
      """,
    fix: Fix(
      """
      Write an EncryptionConfiguration for secrets, with identity first and secretbox second (key: \
      head -c 32 /dev/urandom | base64). Keep a copy of the key outside the cluster. Mount the \
      same file into every API server (kubeadm: apiServer.extraVolumes), readable only by its \
      user, and set --encryption-provider-config. Once all use it, put secretbox first, restart \
      them one at a time, and run kubectl get secrets -A -o json | kubectl replace -f -.
      """,
      .set("encryption-provider-config"),
      with: [
        // roles/kubernetes/control-plane/templates/secrets_encryption.yaml.j2 has identity last.
        .kubespray: """
        Set kube_encrypt_secret_data: true in group_vars, and run ansible-playbook \
        upgrade-cluster.yml with the current kube_version. Do not change Secrets until it \
        finishes: API servers that are not yet updated cannot read new Secrets. Then rewrite the \
        Secrets: kubectl get secrets -A -o json | kubectl replace -f -. Keep a copy of the key, \
        which is in the inventory's credentials folder. Keep that folder out of Git.
        """,
        // kops, docs/operations/rotate-secrets.md
        .kops: """
        Write an EncryptionConfiguration for secrets, with identity first and secretbox second \
        (key: head -c 32 /dev/urandom | base64). Set spec.encryptionConfig: true in the Cluster. \
        Run kops create secret encryptionconfig -f FILE --force, kops update cluster --yes and \
        kops rolling-update cluster --yes. Put secretbox first, and repeat these commands. Then \
        run kubectl get secrets -A -o json | kubectl replace -f -. Keep a copy of the key.
        """,
        // docs.k3s.io/cli/secrets-encrypt, "Enable Secrets Encryption on an Existing Cluster"
        .k3s: """
        Back up the datastore, and upgrade k3s to at least 1.33.10, 1.34.6 or 1.35.3. Run k3s \
        secrets-encrypt enable on one server. Set secrets-encryption: true on all servers, and \
        restart them one at a time. When k3s secrets-encrypt status shows that all hashes match, \
        run k3s secrets-encrypt rotate-keys on that server. When it has finished, restart that \
        server, and then the others.
        """,
      ]),
    aliases: [
      "CIS 1.2.27", "C-0066", "C-0141", "KCV-0030", "CKV_K8S_104",
      "api_server_encryption_provider_config", "secrets encryption", "secret_encryption",
    ],
    needs: [.apiServer],
    examples: """
      # passes
      cp-1$ kube-apiserver --encryption-provider-config=/etc/kubernetes/enc.yaml
      # fails
      cp-1$ ↓kube-apiserver --secure-port=6443
      """,
    further: """
      # passes: OpenShift's operator sets the flag
      cp-1$ kube-apiserver --secure-port=6443
      -- hosts/cp-1/apiserver.yaml --
      apiVersion: config.openshift.io/v1
      kind: APIServer
      metadata: {name: cluster}
      spec:
        encryption: {type: aesgcm}
      """,
    judging: \.apiServers
  ) { server, cluster in
    if server.has("encryption-provider-config")
      || server.has("experimental-encryption-provider-config")
    {
      return .passes
    }
    // OpenShift's operator sets the flag if this object enables encryption.
    let kinds = ["aescbc", "aesgcm", "kms"]
    let isEnabled = cluster.objects("APIServer", group: "config.openshift.io").contains {
      $0.spec["encryption"]["type"]?.text.map { kinds.contains($0.lowercased()) } ?? false
    }
    if isEnabled { return .passes }
    // Talos always sets the flag, and refuses it in extraArgs.
    if cluster.installer == .talos, server.source == .installer,
      !cluster.talosConfigurations.isEmpty
    {
      return withoutKeyOfTalos(cluster)
    }
    let other = cluster.apiServers.first { $0.has("encryption-provider-config") }
    return server.verdictOnAbsence(
      .fails(
        "stores Secrets in plain text: --encryption-provider-config is not set",
        fix: other.map {
          Fix(
            "Copy the EncryptionConfiguration from \($0.host) unchanged, mount it in the same way, and set --encryption-provider-config to it. Then rewrite the Secrets: kubectl get secrets -A -o json | kubectl replace -f -.",
            .set("encryption-provider-config"))
        }))
  }

  private static func withoutKeyOfTalos(_ cluster: Cluster) -> Verdict {
    // talosctl gen config adds the key together with the tokens.
    let isGenerated = cluster.talosConfigurations.contains {
      $0.node["machine"]["token"] != nil
    }
    guard isGenerated, !cluster.patchesKeyOfTalos else {
      return .notAssessed(missing: .other("the generated machine configuration"))
    }
    return .fails(
      "stores Secrets in plain text: the machine configuration has no encryption key",
      fix: Fix(
        """
        If the running nodes have a key, keep it: with another one, no Secret can be read. Otherwise, \
        create one key for all control-plane nodes with head -c 32 /dev/urandom | base64, and keep a \
        copy outside the cluster. Do not change Secrets until every node has it. Then rewrite them: \
        kubectl get secrets -A -o json | kubectl replace -f -.
        """, .set("encryption-provider-config")))
  }
}
