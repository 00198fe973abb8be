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
  public let location: Location
  /// The value of `--namespace`, as it is written.
  public let namespace: String?
  /// nil if it depends on a file, a variable or a custom resource.
  public let request: Request?

  /// The commands in the arguments and inline scripts of a pod. Empty if anything suggests other
  /// credentials than those of its service account.
  public static func all(in template: PodTemplate) -> [KubectlCall] {
    let calls = template.containers.flatMap(commands).compactMap(KubectlCall.init)
    if calls.isEmpty { return [] }
    let signs: [StaticString] = [
      "kubeconfig", ".kube", "--token", "--server", "--context", "--as", "kubectl config",
      "get-credentials", " login", "ssh ", "alias ", "kubectl()",
    ]
    let texts: [String] = template.containers.flatMap { container -> [Node] in
      container.arguments + container.environment.compactMap { $0["name"] }
        + container.volumeMounts.compactMap { $0["mountPath"] }
    }.compactMap(\.text)
    return texts.contains { signs.contains(where: $0.lowercased().holds) } ? [] : calls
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
    var all = [words]
    if words.first?.text.hasSuffix("sh") == true,
      let script = words.drop(while: { !($0.text.hasPrefix("-") && $0.text.hasSuffix("c")) })
        .dropFirst().first
    {
      all = ShellWords.split(script)
      for word in all.joined() {
        guard let inner = word.text.pieces(around: "$(").dropFirst().first else { continue }
        all += ShellWords.split(Word(text: String(inner), location: word.location))
      }
    }
    let keywords = ["if", "!", "then", "else", "do", "while", "until", "exec"]
    return all.map { Array($0.drop { keywords.contains($0.text) }) }
      .filter { $0.first?.text.lastPiece("/") == "kubectl" }
  }

  /// nil for commands that need no permission.
  private init?(_ words: [Word]) {
    var plain: [String] = []
    var namespace: String?
    var previous = ""
    for word in words.dropFirst().map(\.text).prefix(while: { $0 != "--" }) {
      if word.hasPrefix("--dry-run") || word == "--local" { return nil }
      if previous == "-n" || previous == "--namespace" {
        namespace = word
      } else if word.hasPrefix("--namespace=") || word.hasPrefix("-n") && word.count > 2 {
        namespace = word.holds("=") ? String(word.lastPiece("=")) : String(word.dropFirst(2))
      } else if !word.hasPrefix("-"), !["-l", "-o", "-f", "-p", "-c"].contains(previous) {
        plain.append(word)
      }
      previous = word
    }
    guard let command = plain.first, let first = words.first else { return nil }
    let length = command == "rollout" ? 2 : 1
    name = plain.prefix(length).joined(separator: " ")
    (self.namespace, location) = (namespace, first.location)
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
