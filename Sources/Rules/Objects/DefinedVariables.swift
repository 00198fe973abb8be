import Inventory
import Kubernetes
import Text
import YAML

extension Objects {
  static let definedVariables = Rule(
    "objects/defined-variables",
    title: "Environment variables and arguments refer to variables defined before them",
    problem: "Reference to an undefined variable",
    severity: .medium,
    why: """
      Kubernetes replaces only $(NAME), only in env, command and args, and only if NAME is already \
      defined. Otherwise the application receives the literal text.
      """,
    fix: "Move the variable above any variables that refer to it.",
    needs: [.manifests],
    examples: """
      # passes
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        env: [{name: HOST, value: a}, {name: URL, value: http://$(HOST)/}]
      # fails
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        env: [{name: URL, value: ↓http://$(HOST)/}, {name: HOST, value: a}]
      # fails, mitigated
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        env:
        - {name: PASSWORD, valueFrom: {secretKeyRef: {name: db, key: password}}}
        - {name: DB_URL, value: ↓"postgres://web:${PASSWORD}@db/shop"}
      """,
    further: """
      # fails
      -- Deployment --
      spec.template.spec.containers:
      - {name: web, command: [web, --port, ↓$PORT], env: [{name: PORT, value: "80"}]}
      # fails
      -- ConfigMap --
      data: {HOST: db, URL: ↓"http://$(HOST)/"}
      -- Deployment --
      spec.template.spec.containers: [{name: web, envFrom: [{configMapRef: {name: web}}]}]
      # passes: env may use what envFrom defines
      -- ConfigMap --
      data: {HOST: db}
      -- Deployment --
      spec.template.spec.containers:
      - {name: web, envFrom: [{configMapRef: {name: web}}], env: [{name: URL, value: "http://$(HOST)/"}]}
      # passes: $(HOST) may be meant for a shell
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        env: [{name: URL, value: http://$(HOST)/}]
      # passes: $$ is an escaped $
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        env: [{name: URL, value: http://$$(HOST)/}, {name: HOST, value: a}]
      # not applicable
      -- Deployment --
      # fails: the variable has another name
      -- Deployment --
      spec.template.spec.containers:
      - {name: web, image: "web:1", args: [↓--host=$(DB_HOSTNAME)], env: [{name: DB_HOST, value: a}]}
      # fails, complete: no pipeline replaces it any more
      -- Deployment --
      spec.template.spec.containers: [{name: web, image: "web:1", args: [↓--host=$(DB_HOST)]}]
      # passes: an overlay or a pipeline may replace it
      -- Deployment --
      spec.template.spec.containers:
      - {name: web, image: "web:1", args: [--domain=$(DOMAIN)], env: [{name: DB_HOST, value: a}]}
      # passes, complete: the kubelet sets variables for Services
      -- Deployment --
      spec.template.spec.containers:
      - {name: web, image: "web:1", args: [--host=$(DB_SERVICE_HOST)], env: [{name: DB, value: a}]}
      # passes, complete: a shell reads it
      -- Deployment --
      spec.template.spec.containers:
      - {name: web, image: "web:1", command: [sh, -c, $(START)], env: [{name: DB, value: a}]}
      # passes: a pipeline may replace it, and the variable is another one
      -- Deployment --
      spec.template.spec.containers:
      - {name: web, image: "web:1", args: [--db=$(DB_HOST)], env: [{name: DB_PORT, value: "5432"}]}
      # passes, complete: it is part of a password
      -- Deployment --
      spec.template.spec.containers:
      - {name: web, image: "web:1", args: [--requirepass, xK9$(Q7ZP2M)v], env: [{name: A, value: a}]}
      # fails
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        env: [{name: POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}, {name: BIND, value: ↓$(PODIP)}]
      """,
    judging: \.allContainers
  ) { subject, cluster in
    if let failure = usedTooEarly(in: subject.container) { return failure }
    if let (name, argument) = undefinedArgument(of: subject, in: cluster) {
      return .fails(
        "receives the literal $(\(name)) as an argument, because env does not define \(name)",
        at: argument.location, fix: "Define the variable in env, or correct its name.",
        whateverValue: true)
    }
    if let failure = shellVariable(in: subject.container) ?? shellPassword(in: subject.container) {
      return failure
    }
    if let failure = referenceInConfigMap(of: subject, in: cluster) { return failure }
    return subject.container.environment.isEmpty ? .notApplicable : .passes
  }

  /// The kubelet expands only the values that are written in `env` (`makeEnvironmentVariables`).
  private static func referenceInConfigMap(of subject: WorkloadContainer, in cluster: Cluster)
    -> Verdict?
  {
    let container = subject.container
    if container.node["envFrom"].items.isEmpty { return nil }
    let variables = cluster.variables(of: container, in: subject.workload)
    for variable in variables.all {
      guard let node = variable.value, let text = node.text, text.holds("$("), !text.holds(" "),
        !container.environment.contains(where: { $0["value"]?.location == node.location }),
        let name = text.variableReferences.first, name != variable.name, variables[name] != nil
      else { continue }
      return .fails(
        "gets $(\(name)) in \(variable.name) from a ConfigMap, where Kubernetes does not expand it",
        at: node.location,
        fix: "Move this variable to the end of env in each container that uses it.",
        whateverValue: true)
    }
    return nil
  }

  /// The failure for `--option=$NAME` or `$NAME` where no shell reads the arguments.
  private static func shellVariable(in container: Container) -> Verdict? {
    let arguments = container.arguments
    guard let first = arguments.first?.text,
      arguments.contains(where: { $0.text?.holds("$") == true }),
      !first.holds(" "),
      !arguments.contains(where: { $0.text?.hasSuffix("sh") == true || $0.text == "-c" })
    else { return nil }
    for argument in arguments {
      let parts = (argument.text ?? "").pieces("$", keepingEmpty: true)
      guard parts.count == 2, !parts[0].holds(" "),
        parts[0].isEmpty || parts[0].hasPrefix("--") && parts[0].hasSuffix("="),
        container.environment.contains(where: { $0["name"]?.text?[...] == parts[1] })
      else { continue }
      return Verdict.fails(
        "passes $\(parts[1]) as an argument, which Kubernetes does not expand",
        at: argument.location, fix: Fix("Write $(\(parts[1])), which Kubernetes replaces."),
        whateverValue: true
      ).mitigated(
        by: container.node["command"].given == nil ? "the image's entrypoint may expand it" : nil)
    }
    return nil
  }

  /// The failure for `${NAME}` as the password of a URL, where NAME comes from a Secret. Spring and
  /// Quarkus expand it themselves.
  private static func shellPassword(in container: Container) -> Verdict? {
    let variables = container.environment
    let secrets = Set(
      variables.filter { $0["valueFrom"]["secretKeyRef"] != nil }.map { $0["name"]?.text })
    for variable in variables where !secrets.isEmpty {
      guard let node = variable["value"], let text = node.text, text.holds("}@"),
        let name = text.pieces(around: ":${").dropFirst().first?.prefix(while: { $0 != "}" }),
        !["SPRING", "QUARKUS"].contains(where: (variable["name"]?.text ?? "").hasPrefix),
        secrets.contains(String(name))
      else { continue }
      return Verdict.fails(
        "uses ${\(name)} in a URL, which Kubernetes does not expand", at: node.location,
        fix: Fix("Write $(\(name)), and define \(name) above this variable."), whateverValue: true
      ).mitigated(by: "the application may expand it")
    }
    return nil
  }

  /// The failure for the first variable that uses a later one, or a misspelled one.
  private static func usedTooEarly(in container: Container) -> Verdict? {
    let variables = container.environment
    let names = variables.map { $0["name"]?.text ?? "" }
    for (index, variable) in variables.enumerated() {
      guard let node = variable["value"], let text = node.string, text.holds("$(") else { continue }
      for name in text.variableReferences {
        if !names.contains(name), isOwnVariable(name), container.node["envFrom"].items.isEmpty,
          let meant = names.first(where: {
            // `DB1_HOST` and `DB_A_HOST` are one of several.
            $0 != names[index]
              && Likeness.isSlip($0.replacing("_", with: "-"), name.replacing("_", with: "-"))
          })
        {
          return .fails(
            "uses $(\(name)) in \(names[index]), but only \(meant) is defined", at: node.location,
            fix: Fix("Define \(name) above this variable, or write $(\(meant)) if that is meant."),
            whateverValue: true)
        }
        guard let place = names.firstIndex(of: name), place > index else { continue }
        return .fails(
          "uses $(\(name)) in \(names[index]) before \(name) is defined", at: node.location,
          related: [Related(name, at: variables[place].location)]
        ).mitigated(by: container.node["envFrom"].items.isEmpty ? nil : "envFrom may define it too")
      }
    }
    return nil
  }

  /// The first reference in `command` or `args` that nothing replaces.
  private static func undefinedArgument(of subject: WorkloadContainer, in cluster: Cluster)
    -> (String, Node)?
  {
    let (container, workload) = (subject.container, subject.workload)
    let words: [String] = container.arguments.map { $0.text ?? "" }
    // Operators complete the pods of custom resources, and for a shell, $(…) is a command.
    guard words.contains(where: { $0.holds("$(") }), container.node["envFrom"].items.isEmpty,
      !workload.template.isPartial, !workload.isForWindows,
      ["", "apps", "batch"].contains(workload.object.group)
        || cluster.isFinalRollout(workload.object),
      !words.contains(where: { ["sh", "bash", "ash", "dash"].contains($0.lastPiece("/")) }),
      !workload.template.annotations.pairs.contains(where: { $0.key.holds("inject") }),
      !cluster.mayMutate(["env", "envFrom"], of: workload),
      cluster.objects("ServiceBinding").isEmpty
    else { return nil }
    let defined: [String] = container.environment.compactMap { $0["name"]?.text }
    if defined.contains(where: { hasPlaceholder($0) }) { return nil }
    let used: [[String]] = words.map { $0.variableReferences }
    let unused: [String] = Set(defined).subtracting(used.joined()).sorted()
    // Elsewhere, the vars of an overlay or a pipeline may replace it, so only a slip counts.
    let isBuilt =
      cluster.inputs.deployment.isGitOps && workload.object.file.origins != nil
      && !cluster.inputs.deployment.missing.contains { $0.kind == .remote }
    for index in words.indices where !words[index].holds(" ") && !words[index].holds("\n") {
      for name in used[index] where !defined.contains(name) && isOwnVariable(name) {
        // In the middle of a word, it may be part of a password.
        let before = words[index].pieces(around: "$(\(name))").first?.last
        if !words[index].hasPrefix("$("), before?.isLetter == true || before?.isNumber == true {
          continue
        }
        let isSlip = unused.contains { isMisspelt(name, for: $0) }
        if cluster.isWhole || isBuilt || isSlip { return (name, container.arguments[index]) }
      }
    }
    return nil
  }

  /// `DB_HOTS` or `DB_HOSTNAME` for `DB_HOST`, but not `DB_PORT` or `DB_HOST_2`.
  private static func isMisspelt(_ name: String, for other: String) -> Bool {
    if name.hasPrefix(other) || other.hasPrefix(name) {
      return name.pieces("_").count == other.pieces("_").count
    }
    return areOneEditApart(name[...], other[...])
  }

  /// Whether it is the name of a variable that neither the kubelet adds for a Service, nor a well-known
  /// webhook.
  private static func isOwnVariable(_ name: String) -> Bool {
    let injected: [String] = ["AWS_", "AZURE_", "OTEL_", "DD_", "DAPR_"]
    return !name.isEmpty && name.allSatisfy { $0.isUppercase || $0.isNumber || $0 == "_" }
      && !name.holds("_SERVICE_HOST") && !name.holds("_PORT")
      && !injected.contains { name.hasPrefix($0) }
  }
}
