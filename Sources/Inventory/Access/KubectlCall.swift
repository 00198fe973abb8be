import Flags
public import Kubernetes
public import Text
import YAML

/// A kubectl command that a container runs against its own cluster.
///
/// The requests are those of kubernetes/kubectl, `pkg/cmd`. Most commands make further ones, so a role that
/// allows the named request may still be too narrow.
public struct KubectlCall: Sendable {
  /// A request without which the command fails.
  public struct Request: Sendable {
    /// Any of these will do.
    public let verbs: [String]
    /// With its subresource, such as `pods/exec`.
    public let resource: String
    public let group: String
  }

  /// `scale`, `rollout restart`.
  public let name: String
  private let words: [Word]
  /// The place of the first word, or of the whole script.
  private let start: Location
  /// The value of `--namespace`, as it is written; `*` for all, and `$` where it is not known.
  public let namespace: String?
  /// Whether its script ignores that it fails.
  public private(set) var mayFail = false
  /// nil if it depends on a file, a variable or a custom resource.
  public let request: Request?
  /// The name of the object that it works on; nil unless that is written out, as in `deployment/web`.
  public private(set) var objectName: String?
  /// Whether `request` is only the first, as in `get pods,secrets`.
  private let hasMoreTypes: Bool

  public var location: Location { start.narrowed(toLineWith: words.prefix(5).map(\.text)) }

  /// The commands in the arguments and inline scripts of a pod. Empty if anything suggests other
  /// credentials than those of its service account.
  public static func all(of workload: Workload, in cluster: Cluster) -> [KubectlCall] {
    let containers = workload.template.containers
    let commands = containers.flatMap(commands)
    if commands.isEmpty { return [] }
    let variables = cluster.variables(of: workload)
    let nodes: [Node] =
      containers.flatMap { $0.arguments + $0.volumeMounts.compactMap { $0["mountPath"] } }
      + workload.template.volumes.compactMap { $0["secret"]["secretName"] }
    let texts: [String] = (nodes.compactMap(\.text) + variables.map(\.name)).map { $0.lowercased() }
    let signs: [StaticString] = [
      "kubeconfig", "/.kube", ".kube/", "kubectl config", "get-credentials", " login", "ssh ",
      "alias ", "kubectl()", "can-i",
    ]
    let flags: [Substring] = ["--token", "--server", "-s", "--context", "--as"]
    if texts.contains(where: { signs.contains(where: $0.holds) })
      || commands.joined().contains(where: { flags.contains($0.text.prefix { $0 != "=" }) })
    {
      return []
    }
    // client-go takes this variable for the pod's namespace.
    let moved = variables.first { $0.name == "POD_NAMESPACE" }?.value?.text
    let usual = moved.map { containers.count == 1 ? $0 : "$" }
    let lenient = texts.flatMap { $0.replacing("\\\n", with: " ").pieces("\n") }.filter {
      $0.holds("|| true")
        && ($0.holds("kubectl") || ["done", "fi", ")", "}"].contains($0.pieces(" ").first))
    }
    return commands.prefix(200).compactMap { words -> KubectlCall? in
      guard var call = KubectlCall(words, namespace: usual) else { return nil }
      call.mayFail = lenient.contains { $0.contains(call.name) || !$0.holds("kubectl") }
      return call
    }
  }

  /// Whether the calls tell of every request that the arguments of the pod name.
  public static func areAll(_ calls: [KubectlCall], of workload: Workload) -> Bool {
    let texts = workload.template.containers.flatMap(\.arguments).compactMap(\.text)
    let mentions = texts.reduce(0) { $0 + ($1 + " ").pieces(around: "kubectl ").count - 1 }
    return mentions <= calls.count && calls.allSatisfy { $0.request != nil && !$0.hasMoreTypes }
  }

  /// The commands that begin with kubectl.
  private static func commands(of container: Container) -> [[Word]] {
    let arguments = container.arguments
    let isEntrypoint = container.node["command"] == nil && container.image?.baseName == "kubectl"
    guard isEntrypoint || arguments.contains(where: { $0.text?.holds("kubectl") == true }) else {
      return []
    }
    var words = arguments.map { Word(text: $0.text ?? "", location: $0.location) }
    if isEntrypoint, let first = words.first {
      words.insert(Word(text: "kubectl", location: first.location), at: 0)
    }
    let keywords = ["if", "!", "then", "else", "do", "while", "until", "exec", "export", "local"]
    func split(_ text: Substring, at location: Location) -> [[Word]] {
      ShellWords.split(Word(text: String(text), location: location)).map {
        Array($0.drop { keywords.contains($0.text) })
      }
    }
    var all = [words]
    if !isEntrypoint, let script = ShellCall(arguments[...])?.script {
      // A here-document may be the script of another pod.
      all = split(ShellWords.withoutHereDocuments(script.text ?? "")[...], at: script.location)
      // Other words with `$(…)` may have been in quotes.
      for command in all {
        guard let word = command.first?.text == "for" ? command.last : command.first,
          word.text.hasSuffix(")"), word.text.hasPrefix("$(") || word.text.holds("=$(")
        else { continue }
        all += split(word.text.drop { $0 != "(" }.dropFirst().dropLast(), at: word.location)
      }
    }
    return all.filter { $0.first?.text.lastPiece("/") == "kubectl" }
  }

  /// nil for commands that need no permission, or one that their flags decide.
  private init?(_ words: [Word], namespace usual: String?) {
    var plain: [String] = []
    var namespace: String?
    var previous = ""
    for word in words.dropFirst().map(\.text).prefix(while: { $0 != "--" }) {
      if ["--dry-run", "--local", "--raw", "--subresource"].contains(where: word.hasPrefix) {
        return nil
      }
      if previous == "-n" || previous == "--namespace" {
        namespace = word
      } else if word.hasPrefix("--namespace=") || word.hasPrefix("-n") && word.count > 2 {
        namespace = word.holds("=") ? String(word.lastPiece("=")) : String(word.dropFirst(2))
      } else if word == "-A" || word == "--all-namespaces" {
        namespace = "*"
      } else if !word.hasPrefix("-"), !["-l", "-o", "-f", "-p", "-c"].contains(previous) {
        plain.append(word)
      }
      previous = word
    }
    // A variable may hold the flag, and `kubectl cp` takes `namespace/pod:path`.
    let mayBeElsewhere = plain.first == "cp" || plain.contains { $0.hasPrefix("$") }
    namespace = namespace ?? (mayBeElsewhere ? "$" : usual)
    guard let command = plain.first, let first = words.first else { return nil }
    (self.words, start) = (words, first.location)
    let length = command == "rollout" ? 2 : 1
    name = plain.prefix(length).joined(separator: " ")
    self.namespace = namespace
    hasMoreTypes = plain.dropFirst(length).first?.holds(",") == true
    let type = plain.dropFirst(length).first?.prefix { $0 != "/" && $0 != "," }.lowercased()
    func request(_ verbs: [String], _ part: String = "", on type: String?) -> Request? {
      Self.resource(type ?? "").map {
        Request(verbs: verbs, resource: $0.name + part, group: $0.group)
      }
    }
    switch name {
    // Before 1.35, `get` was enough for a session over WebSockets.
    case "exec", "cp": self.request = request(["create", "get"], "/exec", on: "pod")
    case "logs": self.request = request(["get"], "/log", on: "pod")
    case "scale": self.request = request(["patch", "update"], "/scale", on: type)
    case "rollout restart", "patch": self.request = request(["patch"], on: type)
    // With `--list`, these only read.
    case "label", "annotate", "rollout status", "get", "wait":
      let writes =
        ["label", "annotate"].contains(name) && !words.contains { $0.text.hasPrefix("--list") }
      self.request = request(writes ? ["patch"] : ["get", "list"], on: type)
    case "create", "delete": self.request = request([name], on: type)
    case "cordon", "uncordon", "drain": self.request = request(["patch"], on: "node")
    case "apply", "replace": self.request = nil
    default: return nil
    }
    // For these, `deployment/web` stands for one of its pods, or is no object that exists.
    if ["exec", "cp", "logs", "create"].contains(name) { return }
    let target = plain.dropFirst(length).first?.pieces("/") ?? []
    if target.count == 2,
      target[1].allSatisfy({ $0.isLowercase || $0.isNumber || "-.".contains($0) })
    {
      objectName = String(target[1])
    }
  }

  /// The resource that a singular, plural or short name stands for.
  private static func resource(_ type: String) -> (name: String, group: String)? {
    let table = """
      pods po,secrets secrets,configmaps cm,services svc,nodes no,namespaces ns,persistentvolumes pv,\
      persistentvolumeclaims pvc,deployments deploy apps,statefulsets sts apps,daemonsets ds apps,\
      replicasets rs apps,jobs jobs batch,cronjobs cj batch
      """
    for row in table.pieces(",").map({ $0.pieces(" ") })
    where row.prefix(2).contains(type[...]) || row[0] == type + "s" {
      return (String(row[0]), row.count > 2 ? String(row[2]) : "")
    }
    return nil
  }
}
