import Inventory
import Kubernetes
import Text
import YAML

extension Storage {
  static let persistentRegistry = Rule(
    "storage/persistent-registry",
    title: "Container registries store their images on a volume or in an object store",
    problem: "Registry loses its images when it restarts",
    severity: .high, urgency: .volatile,
    why: """
      By default, the registry stores images in its container. When the pod is replaced, they are \
      gone, and pods that need one cannot start on nodes that have not pulled it before.
      """,
    fix: """
      First copy the images elsewhere, because this change replaces the pod. Then mount a \
      PersistentVolumeClaim at the directory in the message, set strategy: {type: Recreate, \
      rollingUpdate: null}, and push the images again. \(Fix.patchForRecreate) For more than \
      one replica, configure an object store instead.
      """,
    needs: [.manifests],
    traits: [.availability],
    examples: """
      # passes
      -- Deployment registry --
      spec.template.spec:
        volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
        containers:
        - {name: registry, image: "registry:3", volumeMounts: [{name: data, mountPath: /var/lib/registry}]}
      # fails
      -- Deployment registry --
      spec.template.spec.containers: [{name: registry, image: ↓"registry:3"}]
      """,
    further: """
      # not applicable: a mirror fills itself again
      -- Deployment registry --
      spec.template.spec.containers:
      - name: registry
        image: registry:3
        env: [{name: REGISTRY_PROXY_REMOTEURL, value: "https://registry-1.docker.io"}]
      # not assessed: a file may choose another storage driver
      -- Deployment registry --
      spec.template.spec:
        volumes: [{name: config, configMap: {name: registry}}]
        containers:
        - {name: registry, image: "registry:3", volumeMounts: [{name: config, mountPath: /etc/distribution}]}
      # fails: the file chooses the default directory
      -- Deployment registry --
      spec.template.spec:
        volumes: [{name: config, configMap: {name: registry}}]
        containers:
        - {name: registry, image: ↓"registry:3", volumeMounts: [{name: config, mountPath: /etc/distribution}]}
      -- ConfigMap registry --
      data: {config.yml: "storage: {filesystem: {rootdirectory: /var/lib/registry}}"}
      # not assessed: the file is that of a mirror
      -- Deployment registry --
      spec.template.spec:
        volumes: [{name: config, configMap: {name: registry}}]
        containers:
        - {name: registry, image: "registry:3", volumeMounts: [{name: config, mountPath: /etc/distribution}]}
      -- ConfigMap registry --
      data: {config.yml: "{proxy: {remoteurl: 'https://ghcr.io'}, storage: {filesystem: {rootdirectory: /var/lib/registry}}}"}
      """,
    judging: \.runningContainers
  ) { subject, cluster in
    let (container, workload) = (subject.container, subject.workload)
    guard container.image?.officialName == "registry", workload.isReplicated,
      !cluster.isParked(workload), !cluster.isForDevelopment(workload.object)
    else { return .notApplicable }
    // distribution.github.io/distribution/about/configuration
    let variables = cluster.variables(of: container, in: workload)
    let names = variables.all.map(\.name)
    if names.contains(where: { $0.hasPrefix("REGISTRY_PROXY") }) { return .notApplicable }
    let lasting = workload.lastingVolumes.map(\.text)
    let folder =
      variables["REGISTRY_STORAGE_FILESYSTEM_ROOTDIRECTORY"].map { $0.value?.text ?? "" }
      ?? "/var/lib/registry"
    let paths = container.volumeMounts.filter { lasting.contains($0["name"]?.text) }
      .compactMap { $0["mountPath"]?.text }
    if paths.contains(where: { folder.isInside($0) || $0.isInside(folder) }) { return .passes }
    let mayChooseDriver =
      names.contains { name in
        name.hasPrefix("REGISTRY_STORAGE")
          && !["_DELETE", "_CACHE", "_FILESYSTEM"].contains(where: name.holds)
          || name == "REGISTRY_CONFIGURATION_PATH"
      }
      || ["/etc/docker/registry/config.yml", "/etc/distribution/config.yml"].contains { path in
        container.mount(of: path) != nil && !choosesDisk(path, of: subject, folder, in: cluster)
      }
    if mayChooseDriver || variables.isPartial || !folder.hasPrefix("/") || folder.holds("$")
      || !container.arguments.isEmpty
    {
      return .notAssessed(missing: .other("the registry's storage settings"))
    }
    return .fails(
      "stores its images in \(folder), which is not on a persistent volume",
      at: container.imageLocation,
      leading: ["workloads/replicas"])
  }

  /// Whether the configuration file at the path is in the input, stores images in the folder, and is not
  /// that of a mirror.
  private static func choosesDisk(
    _ path: String, of subject: WorkloadContainer, _ folder: String, in cluster: Cluster
  ) -> Bool {
    let files = cluster.mountedEntries(of: subject.container, in: subject.workload)
    guard let text = files.first(where: { $0.path == path })?.value.text else { return false }
    let settings = Stream(reading: SourceFile(path: path, text: text)).documents.first
    return settings["proxy"] == nil
      && settings["storage"]["filesystem"]["rootdirectory"]?.text == folder
  }
}
