import Flags
import Inventory
import Kubernetes
import Text
import YAML

extension TLS {
  static let noKeysInConfigurations = Rule(
    "tls/no-keys-in-configurations",
    title: "Installer configuration files contain no plain-text keys or credentials",
    problem: "Keys or credentials in an installer file",
    severity: .high, urgency: .leaked,
    why: """
      A machine configuration contains CA keys and join tokens. Anyone with a copy of the file can \
      issue administrator certificates or add a node to the cluster. Other credentials in the file \
      of an installer give access to hosts, the datastore, registries or the cloud account.
      """,
    fix: """
      If others could read the file or its history, rotate the CAs, keys and tokens in it. On \
      Talos, talosctl rotate-ca does not rotate the etcd and aggregator CAs or the service account \
      key. Keep the old encryption key, because stored Secrets need it. Encrypt the new file with \
      SOPS, or keep it outside the repository.
      """,
    traits: [.leak],
    examples: """
      # fails
      -- talos/controlplane.yaml --
      version: v1alpha1
      machine:
        type: controlplane
        token: ↓2z19nz.e8oeemr4l3caw64b
      cluster: {controlPlane: {endpoint: "https://10.0.0.1:6443"}}
      # passes
      -- talos/controlplane.yaml --
      version: v1alpha1
      machine:
        type: controlplane
        token: ENC[AES256_GCM,data:Zm9v,type:str]
      cluster: {controlPlane: {endpoint: "https://10.0.0.1:6443"}}
      sops: {version: 3.9.0}
      # fails, mitigated
      -- join.yaml --
      apiVersion: kubeadm.k8s.io/v1beta4
      kind: JoinConfiguration
      discovery: {bootstrapToken: {token: ↓7k2m9x.q4v8r1t6z3b5n0wd}}
      """,
    further: """
      # fails: one finding for all documents of a file
      -- talos/controlplane.yaml --
      version: v1alpha1
      machine: {type: controlplane, token: ↓2z19nz.e8oeemr4l3caw64b}
      cluster: {controlPlane: {endpoint: "https://10.0.0.1:6443"}}
      ---
      apiVersion: v1alpha1
      kind: DiscoveryIdentityConfig
      clusterSecret: q7Lw2Zk9Rb4Tn1Vd8Hs3Jm6Pc0Yf5GaEu2Ki7No4Wr8=
      # passes: a template
      -- talos/controlplane.yaml --
      version: v1alpha1
      machine: {type: controlplane, token: "${TOKEN}"}
      cluster: {controlPlane: {endpoint: "https://10.0.0.1:6443"}}
      # not applicable: the machine itself needs the file
      -- hosts/cp-1/talos/config.yaml --
      version: v1alpha1
      machine: {type: controlplane, token: 2z19nz.e8oeemr4l3caw64b}
      cluster: {controlPlane: {endpoint: "https://10.0.0.1:6443"}}
      # fails: the output of talosctl get machineconfig
      -- current.yaml --
      node: 10.0.0.1
      metadata: {type: MachineConfigs.config.talos.dev, id: v1alpha1}
      spec: |
        version: v1alpha1
        machine: {type: controlplane, token: ↓2z19nz.e8oeemr4l3caw64b}
        cluster: {controlPlane: {endpoint: "https://10.0.0.1:6443"}}
      # fails: older releases print a mapping, and there is one for each node
      -- current.yaml --
      node: 10.0.0.2
      metadata: {type: MachineConfigs.config.talos.dev, id: v1alpha1}
      spec:
        version: v1alpha1
        machine: {type: worker, token: ↓2z19nz.e8oeemr4l3caw64b}
        cluster: {controlPlane: {endpoint: "https://10.0.0.1:6443"}}
      ---
      node: 10.0.0.1
      metadata: {type: MachineConfigs.config.talos.dev, id: v1alpha1}
      spec:
        version: v1alpha1
        machine: {type: controlplane, token: ↓2z19nz.e8oeemr4l3caw64b}
        cluster: {controlPlane: {endpoint: "https://10.0.0.1:6443"}}
      """,
    judging: \.installerFiles
  ) { subject, _ in
    let (file, secrets) = (subject.object, subject.secrets)
    let keys: [Node] = file?.embeddedEncryptionKeys ?? []
    var places: [Location] = secrets.map { $0.location }
    var details: [String] = secrets.map { $0.key?.ifValidName ?? "?" }
    var seen: Set<Location> = Set(places)
    for key in keys where seen.insert(key.location).inserted {
      places.append(key.location)
      details.append("encryption key")
    }
    if secrets.isEmpty, let key = keys.first {
      return .fails(
        "contains an encryption key in plain text", at: key.location,
        fix: """
          If others could read the key, rotate it and rewrite all encrypted resources. Keep the old \
          key to restore earlier snapshots. Encrypt the file with SOPS, or keep it outside the \
          repository. With Cluster API, use contentFrom.secret.
          """
      ).covering(places: places).listing(details.asDetails)
    }
    guard let first = secrets.first else { return .passes }
    var named: Set<String> = []
    let names = secrets.compactMap(\.name).filter { named.insert($0).inserted }.shortList(3)
    let start: String = keys.isEmpty || subject.alternative == nil ? "" : "an encryption key and "
    let verdict = Verdict.fails("has \(start)a plain-text value for \(names)", at: first.location)
      .covering(
        places: places
      ).listing(details.asDetails)
    if let alternative = subject.alternative {
      let rest = "Rotate the encryption key too, and keep the old one to restore earlier snapshots."
      return verdict.advising(alternative.fix.adding(keys.isEmpty ? nil : rest))
    }
    if let fix = fixForAnsible(in: file, names: details) { return verdict.advising(fix) }
    if secrets.allSatisfy({ $0.name?.hasPrefix("machine.registries.") == true }) {
      return verdict.advising(InstallerCredentials.Alternative.privateFile.fix)
    }
    // docs.k3s.io/cli/token and docs.rke2.io/security/token
    if file?.kind == "RancherConfiguration", names == "token" {
      return verdict.advising(
        "Use token-file, and keep that file outside the repository. If others could read the server token, run k3s token rotate (RKE2: rke2 token rotate), and restart each node with the new token. Keep the old one to restore earlier snapshots."
      )
    }
    if file?.kind == "RancherConfiguration",
      !secrets.contains(where: { $0.name == "token" || $0.name == "agent-token" })
    {
      return verdict.advising(
        "Move the values to a file in config.yaml.d on each host, outside the repository. If others could read them, create new credentials, restart each host's service with them, and then revoke the old ones."
      )
    }
    guard let file, file.group == "kubeadm.k8s.io" else { return verdict }
    // The reader has taken the values out, so an example looks like a real token.
    let neverExpires = file.node["bootstrapTokens"].items.contains {
      !(1...7 * 86400).contains($0["ttl"]?.text.flatMap(GoDuration.seconds) ?? 86400)
    }
    return verdict.advising(
      "Remove the values from the file. If they are real and others could read them, run kubeadm token delete ID, and delete the kubeadm-certs Secret in kube-system."
    ).mitigated(by: neverExpires ? nil : "kubeadm's tokens and certificate keys expire by default")
  }

  /// nil unless the file has the variables of Kubespray or k3s-ansible.
  private static func fixForAnsible(in file: Object?, names: [String]) -> Fix? {
    let fix: Fix = InstallerCredentials.Alternative.ansibleVault.fix
    switch file?.kind ?? "" {
    case "KubesprayVariables" where names.contains("kube_encrypt_token"):
      return fix.adding(
        "Do not just overwrite kube_encrypt_token, because stored Secrets need the old key.")
    case "K3sAnsibleVariables" where names.contains(where: { $0.hasSuffix("token") }):
      return fix.adding(
        "Change the server token with k3s token rotate, and keep the old one to restore earlier snapshots."
      )
    case "KubesprayVariables", "K3sAnsibleVariables": return fix
    default: return nil
    }
  }
}

extension InstallerCredentials.Alternative {
  fileprivate var fix: Fix {
    "\(advice) If others could read the file or its history, create new credentials, apply them, and then revoke the old ones."
  }

  private var advice: String {
    let hide =
      "encrypt the file with SOPS and decrypt it before use, or keep it outside the repository."
    switch self {
    // k0sctl's README, "Environment variable substitution", and k3d.io/stable/usage/configfile
    case .substitution:
      return
        "Write ${NAME} in place of each credential, and set that environment variable when you run the installer."
    // github.com/vitobotta/hetzner-k3s, docs/Creating_a_cluster.md
    case .hetznerVariables:
      return
        "Use the environment variables HCLOUD_TOKEN and ETCD_S3_SECRET_KEY instead of hetzner_token and s3_secret_key. For other credentials, \(hide)"
    case .ansibleVault: return "Encrypt each value with ansible-vault encrypt_string."
    // An encrypted value needs the YAML tag !vault.
    case .vaultFile:
      return "Move the values to group_vars or host_vars, and encrypt them with ansible-vault."
    case .sshKey: return "Log in to hosts with privateKeyPath. For other credentials, \(hide)"
    case .userData:
      return "Let the nodes read the values from AWS Secrets Manager with their IAM role."
    case .privateFile: return "If the values are needed, \(hide)"
    }
  }
}

/// The configuration of an installer, with the secrets of all its documents.
private struct InstallerFile: Subject {
  /// The first document with a secret, if there is one; nil for an inventory in INI.
  var object: Object?
  var location: Location
  var secrets: [TakenCredential] = []
  var alternative: InstallerCredentials.Alternative?

  var title: String { object?.title ?? "AnsibleInventory" }
  var apiObject: Object? { object }

  mutating func add(_ document: Object) {
    if secrets.isEmpty { (object, location) = (document, document.location) }
    let start =
      document.kind == object?.kind || document.apiVersion.isEmpty ? "" : document.kind + "."
    // With encrypted_regex, SOPS leaves all other fields as they are.
    for secret in document.takenSecrets where secret.name?.hasPrefix("sops.") != true {
      secrets.append(
        TakenCredential(name: secret.name.map { start + $0 }, location: secret.location))
    }
  }
}

extension Cluster {
  fileprivate var installerFiles: [InstallerFile] {
    let kinds = ["KubeadmControlPlane", "KubeadmControlPlaneTemplate"]
    let all: [Object] = configurations + kinds.flatMap { objects($0) }
    // The files of k0s, kind and KubeKey are read as objects.
    let others: [Object] = objects.filter {
      inputs.secrets.credentials(ofInstaller: $0.node) != nil
    }
    // The credentials of a template of Omni include those of its patches.
    let templates = Set(configurations("OmniClusterTemplate").map(\.file.path))
    func isInlinePatch(_ object: Object) -> Bool { templates.contains(object.file.path) }
    var found: [InstallerFile] = []
    for object in all + others {
      if let own = inputs.secrets.credentials(ofInstaller: object.node) {
        found.append(
          InstallerFile(
            object: object, location: object.location, secrets: own.fields,
            alternative: own.alternative))
      } else if object.isSharedInstallerFile, !isInlinePatch(object) {
        // Each document of kubeadm has tokens with a lifetime of their own.
        let last: Object? = found.last?.alternative == nil ? found.last?.object : nil
        if last?.file !== object.file || last?.group != "" || !object.group.isEmpty {
          found.append(InstallerFile(object: object, location: object.location))
        }
        found[found.count - 1].add(object)
      } else if !object.embeddedEncryptionKeys.isEmpty, isInRepository(object) {
        found.append(InstallerFile(object: object, location: object.location))
      }
    }
    for own in inputs.secrets.ofInventories {
      guard let place = own.fields.first?.location else { continue }
      found.append(
        InstallerFile(
          object: nil, location: place, secrets: own.fields, alternative: own.alternative))
    }
    return found
  }
}
