import Inventory
import Kubernetes
import Text
import YAML

extension Quotas {
  static let validHeapSizes = Rule(
    "quotas/valid-heap-sizes",
    title: "Java and Go can read their memory settings",
    problem: "Memory setting prevents startup",
    severity: .high,
    why: """
      Java and Go use different units from Kubernetes, and exit immediately if they cannot parse a \
      size. Java also exits if its heap is only a few bytes, or if the initial heap size exceeds \
      the maximum.
      """,
    fix: """
      For Java, write a whole number with k, m or g, such as -Xmx512m, and keep -Xms at or below \
      -Xmx. For GOMEMLIMIT, write a whole number with KiB, MiB or GiB, such as 512MiB.
      """,
    needs: [.manifests],
    examples: """
      # passes
      -- Deployment --
      spec.template.spec.containers:
      - {name: web, env: [{name: JAVA_TOOL_OPTIONS, value: -Xms128m -Xmx1g}]}
      # fails
      -- Deployment --
      spec.template.spec.containers: [{name: web, env: [{name: GOMEMLIMIT, value: ↓512Mi}]}]
      """,
    further: """
      # fails
      -- Deployment --
      spec.template.spec.containers: [{name: web, command: [java, ↓-Xmx512Mi, -jar, web.jar]}]
      # fails: these are 512 bytes
      -- Deployment --
      spec.template.spec.containers: [{name: web, command: [java, ↓-Xmx512, -jar, web.jar]}]
      # fails
      -- Deployment --
      spec.template.spec.containers:
      - {name: web, env: [{name: JAVA_TOOL_OPTIONS, value: ↓-Xms2g -Xmx1g}]}
      # passes
      -- Deployment --
      spec.template.spec.containers: [{name: web, env: [{name: GOMEMLIMIT, value: 512MiB}]}]
      # not applicable: the size is filled in when the container starts
      -- Deployment --
      spec.template.spec.containers: [{name: web, command: [java, -Xmx$(HEAP)m, -jar, web.jar]}]
      """,
    judging: \.runningContainers
  ) { subject, cluster in
    let container = subject.container
    let command = container.plainWords
    let isJava = command.first?.text.lastPiece("/") == "java"
    // What follows the JAR file or the main class is for the program.
    var texts: [(text: String, node: Node)] = []
    var isAfterJar = false
    for word in command where isJava {
      if isAfterJar, !word.text.hasPrefix("-") { break }
      if let before = texts.last?.text, word.text.first?.isLetter == true,
        !["-cp", "-classpath", "-p"].contains(before), !before.hasPrefix("--")
      {
        break
      }
      if word.text == "-jar" { isAfterJar = true }
      texts.append(word)
    }
    let options = texts
    let hasScript = container.arguments.first?.text?.lastPiece("/") != "java"
    var isJudged = false
    for setting in cluster.settings(of: container, in: subject.workload) {
      let (name, node) = (setting.name, setting.node)
      if javaVariables.contains(name) || hasScript && scriptVariables.contains(name) {
        texts.append((node.text ?? "", node))
      }
      guard name == "GOMEMLIMIT", let text = node.text, text.first?.isNumber == true,
        !text.holds("$")
      else { continue }
      isJudged = true
      // Go `runtime.parseByteCount`.
      if ["", "B", "KiB", "MiB", "GiB", "TiB"].contains(text.drop(while: \.isNumber)) { continue }
      return .fails("sets GOMEMLIMIT to \(text), which makes a Go program exit", at: node.location)
    }
    // The last size wins, and a variable may contain one.
    let last = options.last { $0.text.hasPrefix("-Xmx") || $0.text.hasPrefix("$") }
    let maximums: Int = texts.count { $0.text.holds("-Xmx") }
    let isFinal: Bool = maximums == 1 && last?.text.hasPrefix("$") != true
    // -Xms and -Xmx can contradict each other from separate arguments.
    if let last {
      let line: String = options.map { $0.text }.joined(separator: " ")
      texts.append((line, last.node))
    }
    for (text, node) in texts {
      let words = text.pieces(atAnyOf: " \t\r\n\"'").filter {
        ($0.hasPrefix("-Xmx") || $0.hasPrefix("-Xms")) && !$0.holds("$")
          && $0.dropFirst(4).first { $0 != "=" }?.isNumber == true
      }
      isJudged = isJudged || !words.isEmpty
      if let mistake = mistake(inJavaSizes: words, isFinal: isFinal) {
        return .fails("sets \(mistake)", at: node.location)
      }
    }
    return isJudged ? .passes : .notApplicable
  }

  private static let javaVariables: Set<Substring> = [
    "JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS",
  ]
  /// Variables that the start scripts of Elasticsearch and Kafka pass on. Whether a script reads
  /// `JAVA_OPTS`, only its image tells.
  private static let scriptVariables: Set<Substring> = ["ES_JAVA_OPTS", "KAFKA_HEAP_OPTS"]

  private static func mistake(inJavaSizes words: [Substring], isFinal: Bool) -> String? {
    func bytes(_ word: Substring) -> Int? { MemorySize.bytes(word.dropFirst(4), isRedis: false) }
    if let word = words.first(where: { bytes($0) == nil }) {
      return "\(word), which Java cannot parse"
    }
    guard isFinal, let most = words.last(where: { $0.hasPrefix("-Xmx") }), let top = bytes(most)
    else {
      return nil
    }
    if top < 1 << 20 { return "\(most), which is too small for Java to start" }
    guard let least = words.last(where: { $0.hasPrefix("-Xms") }), bytes(least) ?? 0 > top else {
      return nil
    }
    return "\(least) above \(most), which makes Java exit"
  }
}
