import Inventory
import Kubernetes
import Text
import YAML

extension Storage {
  static let stableNodeNames = Rule(
    "storage/stable-node-names",
    title: "RabbitMQ keeps its node name when its pod is replaced",
    problem: "RabbitMQ does not find its data in a new pod",
    severity: .high, urgency: .volatile,
    why: """
      RabbitMQ stores its data in a directory that is named after the host. Each pod of a Deployment \
      has another hostname, so it starts without the queues, messages and users on its volume.
      """,
    fix: """
      Export the definitions and let the queues drain, because RabbitMQ starts empty after this \
      change. Then set hostname: rabbitmq in the pod template, use the Recreate strategy, and import the definitions.
      """,
    needs: [.manifests],
    examples: """
      -- Deployment ↓web --
      spec.template.spec.volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
      spec.template.spec.containers:
      - {name: a, image: "rabbitmq:4.1", volumeMounts: [{name: data, mountPath: /var/lib/rabbitmq}]}
      # fails
      # passes
      -- Deployment web --
      spec.template.spec.hostname: rabbitmq
      spec.template.spec.volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
      spec.template.spec.containers:
      - {name: a, image: "rabbitmq:4.1", volumeMounts: [{name: data, mountPath: /var/lib/rabbitmq}]}
      """,
    further: """
      # not assessed: the data in a fixed directory still has the name of its node
      -- Deployment web --
      spec.template.spec.volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
      spec.template.spec.containers:
      - name: a
        image: rabbitmq:4.1
        env: [{name: RABBITMQ_MNESIA_DIR, value: /var/lib/rabbitmq/data}]
        volumeMounts: [{name: data, mountPath: /var/lib/rabbitmq}]
      """,
    judging: \.workloads
  ) { workload, cluster in
    // hub.docker.com/_/rabbitmq, "Running the daemon"
    guard workload.kind == "Deployment", !cluster.isForDevelopment(workload.object),
      let container = workload.template.running.first(where: {
        $0.image?.officialName == "rabbitmq"
      }),
      case let lasting = workload.lastingVolumes.map(\.text),
      container.volumeMounts.contains(where: {
        lasting.contains($0["name"]?.text)
          && $0["mountPath"]?.text?.hasPrefix("/var/lib/rabbitmq") == true
      })
    else { return .notApplicable }
    let variables = cluster.variables(of: container, in: workload)
    let name = variables["RABBITMQ_NODENAME"].map { $0.value?.text ?? "$" }
    // Without a host after the @, RabbitMQ appends the hostname.
    if workload.template.spec["hostname"].given != nil
      || workload.template.hostNetwork && workload.template.onlyNode != nil
      || name?.holds("@") == true && name?.holds("$") == false
    {
      return .passes
    }
    let texts = container.arguments.compactMap(\.text) + cluster.mountedTexts(of: workload)
    if name?.holds("$") == true || workload.template.hostNetwork
      || variables["RABBITMQ_MNESIA_DIR"] != nil
      || texts.contains(where: { $0.holds("NODENAME") || $0.holds("MNESIA_DIR") })
    {
      return .notAssessed(missing: .other("the node name with which RabbitMQ starts"))
    }
    if variables.isPartial { return .notAssessed(missing: .finalValues) }
    return .fails(
      "runs RabbitMQ without a fixed hostname, so each new pod starts with no data",
      fix: cluster.mostReplicas(of: workload) ?? 1 > 1
        ? "Several nodes must not share a name or a volume. Move to a StatefulSet with a claim for each pod, or to the RabbitMQ Cluster Operator."
        : nil)
  }
}
