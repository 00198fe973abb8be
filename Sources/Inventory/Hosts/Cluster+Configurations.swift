import Flags
public import Kubernetes
public import Text

extension Cluster {
  /// The configuration document of a kind that a component reads from `path`.
  ///
  /// Dumps may have one directory for each host or one for all, so the host is compared first, then
  /// the name of the file. If there is only one document, it is used in any case.
  public func configuration(_ kinds: [String], at path: String?, of server: Component) -> Object? {
    if let own = server.files.first(where: { kinds.contains($0.kind) }) { return own }
    var all: [Object] = read.configurations + read.mounted.map(\.document)
    all.removeAll { !kinds.contains($0.kind) }
    for kind in kinds { all += objects(kind) }
    let own = all.filter { isPart(server.host, of: $0.file.path) }
    let others = hosts.map(\.name)
    let pool =
      own.isEmpty
      ? all.filter { object in !others.contains { isPart($0, of: object.file.path) } } : own
    guard let name = path?.pieces("/").last else { return pool.first }
    if let found = pool.first(where: { $0.file.path.pieces("/").last == name }) {
      return found
    }
    return pool.count == 1 ? pool.first : nil
  }

  /// How a change reaches the API servers, if the file is embedded in an installer's configuration.
  public func instruction(forChangesTo file: SourceFile) -> String? {
    guard let installer = read.writers[file.location()],
      [.talos, .kops, .clusterAPI].contains(installer),
      let mapping = installer.facts.options(of: .kubeAPIServer, in: configurations)
    else { return nil }
    // A patch of a running machine would append to the lists that it has.
    let step =
      installer == .talos && configurations(InstallerDocuments.talhelper).isEmpty
      ? "run talosctl apply-config with the whole configuration, one node at a time" : mapping.step
    // Talos writes machine.files at boot. Unlike its own files, they are not put together from parts.
    let restart =
      installer == .talos && file.origins == nil
      ? "The change needs a reboot, which this command may start at once."
      : "This restarts the API servers."
    return
      "With \(installer.displayName), make each change in \(mapping.document), not on the hosts. Then \(step). \(restart)"
  }

  private func isPart(_ name: String, of path: String) -> Bool {
    path.pieces("/").contains(Substring(name))
  }

  public var admissionConfigurations: [Object] { configurations("AdmissionConfiguration") }
  public var authorizationConfigurations: [Object] { configurations("AuthorizationConfiguration") }
  public var schedulerConfigurations: [Object] { configurations("KubeSchedulerConfiguration") }

  /// The audit policies of API servers.
  public var auditPolicies: [Object] {
    (objects("Policy") + configurations("Policy")).filter { $0.group == "audit.k8s.io" }
  }

  /// The encryption configurations, including those with a misspelled kind.
  public var encryptionConfigurations: [Object] {
    (configurations + objects("EncryptionConfiguration") + objects("EncryptionConfig")).filter {
      // Talos writes the old kind EncryptionConfig, which the API server still accepts.
      $0.kind.hasPrefix("EncryptionConfig")
    }
  }

  /// The Cluster objects of kops.
  public var kopsClusters: [Object] {
    configurations("Cluster").filter { $0.group == "kops.k8s.io" }
  }
}
