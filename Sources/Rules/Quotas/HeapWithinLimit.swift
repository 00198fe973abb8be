import Inventory
import Kubernetes
import Text
import YAML

extension Quotas {
  static let heapWithinLimit = Rule(
    "quotas/heap-within-limit",
    title: "Heap and cache sizes fit within the container's memory limit",
    problem: "Application may use more memory than its limit",
    severity: .high,
    why: """
      Java, Node.js and databases free memory only when they approach their configured heap or \
      cache size. If the container's memory limit is lower, the kernel kills the application under \
      load before it reaches that size.
      """,
    fix: fixForHeaps,
    needs: [.manifests],
    traits: [.availability, .runningPods],
    examples: """
      # fails: there is no room for threads and classes
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        env: [{name: JAVA_OPTS, value: ↓-Xms512m -Xmx2g}]
        resources: {limits: {memory: 2Gi}}
      # passes
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        env: [{name: JAVA_OPTS, value: -Xms512m -Xmx1536m}]
        resources: {limits: {memory: 2Gi}}
      """,
    further: """
      # fails, mitigated
      -- Deployment --
      spec.template.spec.containers:
      - {name: web, args: [node, ↓--max-old-space-size=1024], resources: {limits: {memory: 1Gi}}}
      # fails
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        args: [node, ↓--max-old-space-size=4096, server.js]
        resources: {limits: {memory: 1Gi}}
      # fails
      -- Deployment --
      spec.template.spec.containers:
      - name: cache
        image: docker.io/valkey/valkey:8.1
        args: [--maxmemory, ↓2gb, --maxmemory-policy, allkeys-lru]
        resources: {limits: {memory: 2Gi}}
      # fails
      -- Deployment --
      spec.template.spec:
        containers:
        - name: cache
          image: docker.io/library/redis:8.2
          args: [/etc/redis/redis.conf]
          resources: {limits: {memory: 1Gi}}
        volumes: [{name: settings, configMap: {name: redis}}]
      -- redis.yaml --
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: redis, namespace: shop}
      data:
        redis.conf: |
          ↓maxmemory 1gb
          maxmemory-policy allkeys-lru
      # passes: of several sizes, one fits
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        env: [{name: JAVA_TOOL_OPTIONS, value: -Xmx4g}]
        command: [java, -Xmx512m, -jar, web.jar]
        resources: {limits: {memory: 1Gi}}
      # not applicable: quotas/memory-limits covers containers without a limit
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        env: [{name: JAVA_OPTS, value: -Xmx2g}]
      # fails: the options come from a ConfigMap
      -- ConfigMap java --
      data: {options: ↓-Xmx2g}
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        env: [{name: JAVA_OPTS, valueFrom: {configMapKeyRef: {name: java, key: options}}}]
        resources: {limits: {memory: 1Gi}}
      # fails
      -- Deployment --
      spec.template.spec.containers:
      - {name: db, args: [-c, ↓shared_buffers=4GB], resources: {limits: {memory: 2Gi}}}
      # fails: the heap starts at the limit
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        env: [{name: JAVA_OPTS, value: ↓-Xms2g}]
        resources: {limits: {memory: 2Gi}}
      # not applicable: the size is in the file of another container
      -- ConfigMap redis --
      data: {server.sh: "maxmemory 256mb", watch.sh: "port 26379"}
      -- Deployment --
      spec.template.spec.volumes: [{name: a, configMap: {name: redis}}]
      spec.template.spec.containers:
      - {name: b, image: "redis:8", command: [/a/server.sh]}
      - {name: a, image: "redis:8", command: [/a/watch.sh], resources: {limits: {memory: 128Mi}}}
      # not applicable: the option is for another program
      -- ConfigMap java --
      data: {SPARK_EXECUTOR_OPTS: -Xmx4g}
      -- Deployment --
      spec.template.spec.containers:
      - {name: web, envFrom: [{configMapRef: {name: java}}], resources: {limits: {memory: 1Gi}}}
      # not applicable: the unit of the limit is the mistake
      -- Deployment --
      spec.template.spec.containers:
      - {name: web, command: [java, -Xmx512m], resources: {limits: {memory: 1536m}}}
      """,
    judging: \.runningContainers
  ) { subject, cluster in
    guard let limit = subject.container.limit("memory"), limit.thousandths > 0 else {
      return .notApplicable
    }
    // quotas/valid-quantities reports a limit in thousandths of a byte, such as 1536m.
    if limit.thousandths < 1_000_000, "\(limit)".hasSuffix("m") { return .notApplicable }
    let variables = cluster.variables(of: subject.container, in: subject.workload)
    let sizes = MemorySize.all(in: subject.container, variables) + redisSizes(subject, in: cluster)
    guard let least = sizes.min(by: { $0.bytes < $1.bytes })
    else { return .notApplicable }
    let size = Quantity(thousandths: Int128(least.bytes) * 1000)
    if size < limit { return .passes }
    let relation = limit < size ? "exceeds" : "leaves no headroom under"
    return .fails(
      "sets \(least.text), which \(relation) its memory limit of \(limit)",
      at: least.location,
      related: subject.container.resources["limits"]["memory"].map {
        [Related("the memory limit", at: $0.location)]
      } ?? [], fix: fixForSize(least)
    ).mitigated(
      by: limit < size || !least.isForNode
        ? nil : "Node.js takes only the heap that it needs")
  }

  private static func fixForSize(_ size: MemorySize) -> Fix? {
    if size.isForJava { return fixForJava }
    if size.text.holds("Xmx") {
      return fixForHeaps.adding("Java does not start if -Xms is above -Xmx.")
    }
    if size.isForNode { return fixForNode }
    return size.text.holds("maxmemory") ? fixForRedis : nil
  }

  private static let fixForHeaps: Fix = """
    Check that the nodes have room, and raise the memory limit to about 130% of the heap or cache \
    size. Reduce that size instead only if the application can run with less memory.
    """

  private static let fixForNode: Fix = """
    The option is only an upper bound. If the heap stays well below the limit today, lower the \
    option to about 75% of the limit. Otherwise, check that the nodes have room, and raise the limit \
    to about 130% of the option.
    """

  private static let fixForRedis: Fix = """
    If the data fits, or Redis is only a cache with an eviction policy, lower maxmemory to 75% of \
    the limit. Otherwise, check that the nodes have room, and raise the limit to 130% of maxmemory. \
    A replica needs as much memory as its primary, whatever its own maxmemory.
    """

  // Only for options that Java gets as they are: start scripts would add an -Xmx of their own.
  private static let fixForJava: Fix = """
    If the application needs this heap, raise the limit to about 130% of it, because Java also \
    needs memory outside the heap. Otherwise, replace -Xmx and any -Xms with \
    -XX:MaxRAMPercentage=75, which makes the heap smaller.
    """

  /// What the configuration files of Redis say that the pod mounts.
  private static func redisSizes(_ subject: WorkloadContainer, in cluster: Cluster) -> [MemorySize]
  {
    let image = subject.container.image
    guard ["redis", "valkey"].contains(image?.programOfCollection ?? image?.baseName),
      !subject.container.arguments.contains(where: { $0.text?.holds("-sentinel") == true })
    else { return [] }
    let servers = subject.workload.template.running.count { $0.image?.baseName == image?.baseName }
    let line =
      servers < 2 ? "" : subject.container.arguments.compactMap(\.text).joined(separator: " ")
    return cluster.mountedConfigMaps(of: subject.workload).flatMap { map -> [MemorySize] in
      // The containers of a pod may share the ConfigMap, and each name a file of their own.
      let all = map.node["data"].entries
      let named = all.prefix(32).filter { line.contains($0.key) }
      let own = all.filter { file in
        named.contains { $0.key == file.key || $0.value.text?.contains(file.key) == true }
      }
      return (own.isEmpty || all.count > 32 ? all : own).flatMap {
        MemorySize.ofRedis(in: $0.value)
      }
    }
  }
}

/// The size up to which a program uses memory, as its arguments or variables set it.
struct MemorySize {
  let text: String
  let bytes: Int
  let location: Location
  /// Whether Java gets it from nobody else.
  var isForJava = false
  /// Whether it is `--max-old-space-size`.
  var isForNode: Bool { text.holds("old") }

  /// The size in a configuration file of Redis, of which the last line counts.
  static func ofRedis(in file: Node) -> [MemorySize] {
    let lines = (file.text ?? "").pieces("\n").map { $0.pieces(" ") }
    let sizes = lines.filter { $0.first == "maxmemory" && $0.count == 2 }
    guard let size = sizes.last?.last, let bytes = bytes(size, isRedis: true), bytes > 0 else {
      return []
    }
    let text = "maxmemory \(size)"
    return [MemorySize(text: text, bytes: bytes, location: file.place(of: text))]
  }

  static func all(in container: Container, _ environment: Variables) -> [MemorySize] {
    var found: [MemorySize] = []
    // Without -Xmx, the heap is at least as large as -Xms.
    var initial: [MemorySize] = []
    var isNext = false
    let isJava = container.arguments.first?.text?.pieces("/").last == "java"
    let direct = environment["JAVA_TOOL_OPTIONS"]?.value?.location
    // Java itself reads JAVA_TOOL_OPTIONS, and most start scripts JAVA_OPTS; of JVM_OPTS, only that of
    // Cassandra is known to be read.
    // A ConfigMap in envFrom may also have the options of other programs.
    let written = Set(container.environment.compactMap { $0["name"]?.text })
    let usual = [
      "JAVA_OPTS", "JAVA_TOOL_OPTIONS", "NODE_OPTIONS", "ES_JAVA_OPTS", "KAFKA_HEAP_OPTS",
      "JAVA_OPTS_APPEND",
    ]
    let variables = environment.all.filter {
      (written.contains($0.name) || !$0.isShared && usual.contains($0.name)
        || isJava && $0.name == "JAVA_TOOL_OPTIONS")
        && ($0.name != "JVM_OPTS" || container.image?.baseName.holds("cassandra") == true)
    }
    for node in container.arguments + variables.compactMap({ $0.value }) {
      for word in (node.text ?? "").pieces(atAnyOf: " \n\t\"'") {
        if isNext, let bytes = bytes(word, isRedis: true), bytes > 0 {
          found.append(
            MemorySize(text: "--maxmemory \(word)", bytes: bytes, location: node.location))
        }
        isNext = word == "--maxmemory"
        if word.hasPrefix("-Xms"), let bytes = bytes(word.dropFirst(4), isRedis: false) {
          initial.append(
            MemorySize(
              text: String(word), bytes: bytes, location: node.place(of: String(word))))
        }
        guard let bytes = heap(word) else { continue }
        found.append(
          MemorySize(
            text: String(word), bytes: bytes, location: node.place(of: String(word)),
            isForJava: word.hasPrefix("-Xmx") && (isJava || direct == node.location)))
      }
    }
    return found.isEmpty ? initial : found
  }

  /// The size that an option of Java, Node.js or a database sets.
  private static func heap(_ word: Substring) -> Int? {
    for option in ["-Xmx", "-XX:MaxHeapSize="] where word.hasPrefix(option) {
      return bytes(word.dropFirst(option.count), isRedis: false)
    }
    // The buffers of PostgreSQL and MySQL, where they have a unit.
    for option in [
      "shared_buffers=", "--shared_buffers=", "--innodb-buffer-pool-size=",
      "--innodb_buffer_pool_size=",
    ]
    where word.hasPrefix(option) && word.last?.isLetter == true {
      return bytes(
        word.dropFirst(option.count).dropLast(word.hasSuffix("B") ? 1 : 0), isRedis: false)
    }
    for option in ["--max-old-space-size=", "--max_old_space_size="] where word.hasPrefix(option) {
      return bytes(word.dropFirst(option.count) + "m", isRedis: false)
    }
    return nil
  }

  /// Java counts in powers of 1024; to Redis, `1g` is 1000³ and `1gb` 1024³ bytes (redis.conf).
  static func bytes(_ text: Substring, isRedis: Bool) -> Int? {
    let digits = text.prefix { $0.isASCII && $0.isNumber }
    guard let number = Int(digits) else { return nil }
    let unit = text.dropFirst(digits.count).lowercased()
    let isBinary = !isRedis || unit.count == 2
    guard unit.isEmpty || unit.count == 1 || isRedis && unit.hasSuffix("b"),
      let power = ["", "k", "m", "g", "t"].firstIndex(of: String(unit.prefix(1)))
    else { return nil }
    var bytes = number
    for _ in 0..<power {
      let (product, overflows) = bytes.multipliedReportingOverflow(by: isBinary ? 1024 : 1000)
      if overflows { return nil }
      bytes = product
    }
    return bytes
  }
}
