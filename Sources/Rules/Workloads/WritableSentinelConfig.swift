import Inventory
import Kubernetes
import Text
import YAML

extension Workloads {
  static let writableSentinelConfig = Rule(
    "workloads/writable-sentinel-config",
    title: "Redis Sentinel can write to its configuration file",
    problem: "Redis Sentinel cannot start",
    severity: .high, urgency: .broken,
    why: """
      Sentinel saves its state in its configuration file, and exits at startup if it cannot write \
      to that file. ConfigMap and Secret volumes are always read-only.
      """,
    fix: """
      Copy the file to a writable volume in an init container, and start Sentinel with the copy. \
      Sentinel then starts failing over, so first check that replication works and that clients \
      ask Sentinel for the primary.
      """,
    needs: [.manifests],
    examples: """
      # passes
      -- StatefulSet redis --
      spec.template.spec:
        volumes: [{name: data, emptyDir: {}}]
        containers:
        - name: sentinel
          image: redis:7.4
          command: [redis-sentinel, /data/sentinel.conf]
          volumeMounts: [{name: data, mountPath: /data}]
      # fails
      -- StatefulSet redis --
      spec.template.spec:
        volumes: [{name: config, configMap: {name: redis}}]
        containers:
        - name: sentinel
          image: redis:7.4
          args: [redis-server, ↓/etc/redis/sentinel.conf, --sentinel]
          volumeMounts: [{name: config, mountPath: /etc/redis}]
      """,
    further: """
      # not applicable: the server itself starts with a read-only file
      -- StatefulSet redis --
      spec.template.spec:
        volumes: [{name: config, configMap: {name: redis}}]
        containers:
        - name: redis
          image: redis:7.4
          args: [redis-server, /etc/redis/redis.conf]
          volumeMounts: [{name: config, mountPath: /etc/redis}]
      """,
    judging: \.runningContainers
  ) { subject, cluster in
    // redis/redis, `src/sentinel.c`: sentinelCheckConfigFile. Scripts may copy the file first.
    let words = subject.container.plainWords
    guard words.count > 1, !cluster.isParked(subject.workload),
      let program = words.first?.text.lastPiece("/"),
      ["redis-sentinel", "valkey-sentinel"].contains(program)
        || ["redis-server", "valkey-server"].contains(program)
          && words.contains(where: { $0.text == "--sentinel" }),
      let mount = subject.container.mount(of: words[1].text)
    else { return .notApplicable }
    guard let volume = cluster.settingsVolume(of: mount, in: subject.workload) else {
      return .passes
    }
    return .fails(
      "starts Sentinel with a read-only file from \(volume.title)", at: words[1].node.location)
  }
}
