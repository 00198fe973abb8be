import Inventory
import Kubernetes
import Text
import YAML

extension Objects {
  static let runnableCommands = Rule(
    "objects/runnable-commands",
    title: "Commands are split into a program and its arguments",
    problem: "Command cannot run as written",
    severity: .high,
    why: """
      The command is not parsed by a shell: its whole first item, spaces included, is the \
      executable name. After sh -c, only the next item is the script. A command also replaces the \
      image's entrypoint.
      """,
    fix: """
      Write each word as a separate list item, or use [sh, -c, "the whole command line"].
      """,
    needs: [.manifests],
    examples: """
      # passes
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        command: [npm, start]
      # fails
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        command: [↓npm start]
      # fails, mitigated: the program gets an option with a space in its name
      -- Deployment --
      spec.template.spec.containers: [{name: web, args: [↓--team shop, --port=80, --provider=github]}]
      # fails, mitigated
      -- Deployment --
      spec.template.spec.containers: [{name: web, command: [sh, -ec], args: [web migrate, ↓web serve]}]
      """,
    further: """
      # fails
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        command: [sh, -c, npm, ↓start]
      # fails
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        readinessProbe: {exec: {command: [↓pg_isready -U app]}}
      # passes: the script has arguments
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        command: [sh, -c, 'exec "$0" "$@"', npm, start]
      # fails
      -- Deployment --
      spec.template.spec.containers: [{name: a, image: "postgres:17", command: [↓postgres, -c, ssl=on]}]
      # passes
      -- Deployment --
      spec.template.spec.securityContext: {runAsUser: 999}
      spec.template.spec.containers: [{name: a, image: "postgres:17", command: [postgres, -c, ssl=on]}]
      # fails
      -- Deployment --
      spec.template.spec.containers: [{name: a, livenessProbe: {exec: {command: [ps, aux, ↓"|", grep, web]}}}]
      # passes
      -- Deployment --
      spec.template.spec.containers: [{name: a, command: [python, a.py, --delimiter, "|", a.csv]}]
      """,
    judging: containersWithCommands
  ) { subject, cluster in
    let container = subject.container
    let commands = commands(of: container)
    let option = unsplitOption(of: container)
    if commands.isEmpty && option == nil || subject.workload.isForWindows { return .notApplicable }
    if let program = postgresAsRoot(subject), !cluster.isMadeForOpenShift {
      return .fails(
        "replaces the image's entrypoint with postgres, which refuses to run as root",
        at: program.location,
        fix:
          "Move the items of command to args. The entrypoint then creates the database if there is none, and switches to the user postgres."
      )
    }
    for words in commands {
      guard let program = words[0].text, !program.holds("\\"), !program.holds(".exe") else {
        continue
      }
      if program.hasPrefix("-") {
        return .fails(
          "uses an option as the executable name", at: words[0].location,
          fix:
            "Put the program before its options. In a container, args passes options to the image's entrypoint."
        )
      }
      if program.holds(" ") {
        return .fails(
          "uses a whole command line as the executable name", at: words[0].location)
      }
      if ShellCall.isShell(program), words.count > 1, let line = words[1].text,
        line.holds(" "), !hasPlaceholder(line)
      {
        return .fails(
          "passes a command line to the shell without -c as a separate item", at: words[1].location)
      }
      if plainPrograms.contains(program.lastPiece("/")),
        let sign = words.first(where: { $0.text == "&&" }) ?? pipe(in: words)
      {
        return .fails(
          "uses \(sign.text ?? "") without a shell, so the second command does not run",
          at: sign.location,
          fix: "Use [sh, -c, \"the whole command line\"], if the image has a shell.")
      }
      guard let call = ShellCall(words[...]), let script = call.script.text,
        let next = call.parameters.first,
        !call.parameters.allSatisfy({ $0.text == "" || $0.text == "--" })
      else { continue }
      if !script.holds("$"), !script.holds(" "), !script.holds("\n") {
        return .fails(
          "passes only \(script) to sh -c, which ignores the items after it",
          at: next.location, fix: "Write the whole command line as one item after -c.")
      }
      if next.text?.holds(" ") == true, !readsArguments(script) {
        return .fails(
          "passes a second command line to sh -c, which runs only the first", at: next.location,
          fix: "Join the commands with && in one item after -c, or remove the second."
        ).mitigated(by: "the first one may be all that is needed")
      }
    }
    guard let option else { return .passes }
    return .fails(
      "has an option and its value in one argument", at: option.location,
      fix: "Join the option and its value with =, like the other options."
    ).mitigated(by: "a script in the image may split it")
  }

  /// The words of a container's command, and of those of its probes and hooks; none is empty.
  static func commands(of container: Container) -> [[Node]] {
    let own = container.node["command"].items.isEmpty ? [] : container.arguments
    let hooks = container.node["lifecycle"]
    let handlers = [
      container.readinessProbe, container.livenessProbe, container.startupProbe, hooks["postStart"],
      hooks["preStop"],
    ]
    return ([own] + handlers.map { $0["exec"]["command"].items }).filter { !$0.isEmpty }
  }

  /// The official image starts as root (docker-library/postgres, `docker-entrypoint.sh`).
  private static func postgresAsRoot(_ subject: WorkloadContainer) -> Node? {
    let contexts = [subject.container.node, subject.workload.template.spec].map {
      $0["securityContext"]
    }
    guard subject.container.image?.officialName == "postgres", !subject.isPartial,
      contexts.allSatisfy({ $0["runAsUser"] == nil && $0["runAsNonRoot"] == nil }),
      let program = subject.container.node["command"].items.first, program.text == "postgres",
      !subject.container.arguments.contains(where: { $0.text == "--version" })
    else { return nil }
    return program
  }

  /// A bar between two commands. After an option, it may be a separator.
  private static func pipe(in words: [Node]) -> Node? {
    guard let index = words.dropLast().firstIndex(where: { $0.text == "|" }) else { return nil }
    return ["grep", "tee", "wc", "gzip", "jq", "awk"].contains(words[index + 1].text)
      ? words[index] : nil
  }

  /// Programs that do not pass their arguments to a shell.
  private static let plainPrograms: Set<Substring> = [
    "python", "python3", "node", "java", "cp", "chown", "chmod", "mkdir", "sleep", "ps", "cat",
    "ls",
  ]

  /// All containers, and those of the control plane with a flag in the name of their program.
  private static func containersWithCommands(_ cluster: Cluster) -> [WorkloadContainer] {
    let pods = cluster.objects("Pod").filter { $0.file.path.holds("kubernetes/manifests/") }
      .compactMap { Workload($0) }
    return cluster.allContainers
      + pods.flatMap(\.ownContainers).filter { use in
        use.container.node["command"].items.first?.text?.holds("--") == true
          && !cluster.allContainers.contains { $0.workload.object === use.workload.object }
      }
  }

  private static func readsArguments(_ script: String) -> Bool {
    ("x" + script).pieces("$").dropFirst().contains { rest in
      rest.drop { $0 == "{" }.first.map { $0.isNumber || "@*#".contains($0) } ?? false
    }
  }

  /// `--name value` in one item, among others that are written `--name=value`.
  private static func unsplitOption(of container: Container) -> Node? {
    // The Compose files of its makers use this form (redpanda-labs, `single-broker`).
    if container.image?.baseName == "redpanda", container.node["command"] == nil { return nil }
    let words = container.arguments
    let options = words.filter { $0.text?.hasPrefix("--") == true }
    func name(_ option: Node) -> Substring { (option.text ?? "").prefix { $0 != "=" } }
    guard options.count(where: { name($0) != $0.text?[...] && !name($0).holds(" ") }) > 1,
      !words.contains(where: { $0.text == "-c" || $0.text?.hasSuffix("sh") == true })
    else { return nil }
    // After an option without a value, it may be that value.
    return zip([nil] + words, words).first { (before: Node?, word: Node) in
      let isValue = before?.text.map { $0.hasPrefix("-") && !$0.holds("=") } ?? false
      return !isValue && name(word).hasPrefix("--")
        && name(word).dropFirst(2).first?.isLetter == true
        && name(word).pieces(" ").count > 1
    }?.1
  }
}
