import Text

/// What the README in the folder that was named says about the cluster.
struct Readme {
  private static let homeLabs: [StaticString] = [
    "homelab", "home lab", "home-lab", "home-ops", "homeops", "home cluster", "home-cluster",
    "home kubernetes", "home-kubernetes",
  ]
  fileprivate static let distributions: Set<Substring> = [
    "k3s", "k0s", "rke2", "talos", "microk8s", "kubeadm", "kubernetes", "k8s", "cluster",
  ]

  /// Both are in lower case.
  private let head: String
  private let text: String

  init?(in found: FoundInputs) {
    guard found.named.count == 1, let top = found.named.first else { return nil }
    let folder = top.hasSuffix("/") ? top : top + "/"
    let paths = ["README.md", "README.MD", "Readme.md", "readme.md"].map { folder + $0 }
    guard
      let file = found.files.first(where: {
        paths.contains($0.path) || paths.contains("./" + $0.path)
      })
    else { return nil }
    let bytes = file.bytes.prefix(30_000).map { (65...90).contains($0) ? $0 | 0x20 : $0 }
    text = String(decoding: bytes, as: UTF8.self)
    // Logos and badges can fill the first screen.
    let lines = Self.withPlainTitle(text).pieces("\n").drop { line in
      let start = line.drop(while: \.isWhitespace)
      return ["<br", "<p align", "<div", "<a ", "<pic", "<source", "<img", "</", "[![", "!["]
        .contains(
          where: start.hasPrefix) && !line.holds("<h1") && !line.holds("production")
        && !line.holds("customer")
    }
    head = String(decoding: lines.joined(separator: "\n").utf8.prefix(1_500), as: UTF8.self)
  }

  /// The text with an `<h1>` of several lines as one of Markdown, without the tags.
  private static func withPlainTitle(_ text: String) -> String {
    guard let start = text.firstRange(of: "<h1"),
      let end = text[start.upperBound...].firstRange(of: "</h1>"),
      case let title = text[start.lowerBound..<end.upperBound], title.holds("\n")
    else { return text }
    let words = title.pieces("<").flatMap { $0.drop { $0 != ">" }.dropFirst().pieces("\n") }
    return
      "\(text[..<start.lowerBound])\n# \(words.joined(separator: " "))\(text[end.upperBound...])"
  }

  /// Whether it says in its title that the cluster is at home, or begins with "for my home lab". One
  /// that recommends a program for home labs does neither, and none counts that speaks of customers.
  var describesHomeLab: Bool {
    if head.holds("customer") { return false }
    let lines = head.pieces("\n")
    let title = lines.prefix(8).prefix { !$0.hasPrefix("```") }.first {
      $0.hasPrefix("#") || ["<h1", "<h2", "<h3"].contains(where: $0.holds)
    }
    // Below such a title, "production" is only the name of an environment.
    if let title, Self.homeLabs.contains(where: title.holds) || Self.isAtHome(title),
      !title.holds(" for ")
    {
      return !title.holds("production") && !head.holds("in production")
        && !lines.contains { $0.hasPrefix("production") }
    }
    let owned: [StaticString] = [
      " for my ", "welcome to my ", " is my home", " is my personal home",
    ]
    if speaksOfProduction { return false }
    let first = lines.first { $0.first?.isLetter == true }?.pieces(around: ". ").first
    let opening: String = (first ?? "").pieces(" ").prefix(4).joined(separator: " ")
    if opening.hasPrefix("my "), Self.homeLabs.contains(where: opening.holds) { return true }
    return Self.introducesHomeLab(first ?? "") || head.holds("welcome to my personal kubernetes")
      || first?.holds(" personal k3s cluster") == true
      || lines.contains { line in
        owned.contains(where: line.holds) && Self.homeLabs.contains(where: line.holds)
          || line.holds("repository for") && line.holds(" home infrastructure")
            && !line.holds("smart")
      }
  }

  /// "GitOps repo for a k3s homelab cluster", but not "A dashboard for a homelab".
  private static func introducesHomeLab(_ sentence: Substring) -> Bool {
    let parts = sentence.pieces(around: " for ")
    guard parts.count == 2, case let rest = parts[1].pieces(" "),
      homeLabs.contains(where: rest.prefix(rest.first == "a" ? 4 : 1).joined(separator: " ").holds)
    else { return false }
    let subjects: Set<Substring> = [
      "manifests", "configuration", "repo", "repository", "gitops", "flux", "fluxcd", "and",
    ]
    return subjects.union(distributions).isSuperset(of: words(of: parts[0]))
  }

  var speaksOfProduction: Bool { head.holds("production") || head.holds("customer") }

  /// "Personal K3s Cluster with Flux". "K3s Home Operations" and "Kubernetes at Home", but no such title with
  /// other words.
  private static func isAtHome(_ title: Substring) -> Bool {
    let others: Set<Substring> = ["my", "at", "home", "operations", "infrastructure", "repository"]
    let words = title.pieces { !$0.isLetter && !$0.isNumber }
    let start = words.drop { $0 == "my" }.prefix(3)
    if start.first == "personal", start.contains("cluster"),
      start.dropFirst().first.map(distributions.contains) == true
    {
      return true
    }
    return words.contains("home") && words.count > 1
      && others.union(distributions).isSuperset(of: words)
  }

  /// Whether it begins with k3s, and names neither a managed cluster nor a storage driver.
  var describesPlainK3s: Bool {
    let others: Set<Substring> = [
      "eks", "gke", "aks", "doks", "longhorn", "ceph", "rook", "csi", "openebs", "iscsi",
    ]
    return Self.words(of: head[...]).contains("k3s")
      && others.isDisjoint(with: Self.words(of: text[...]))
  }

  /// Whether it describes a cluster of one machine, and nowhere more nodes or a managed cluster.
  var describesOneNode: Bool {
    let hasOneMachine =
      text.holds("kubeadm init") && text.holds("taint nodes --all")
      || head.pieces("\n").contains(where: Self.namesOneMachine)
    return hasOneMachine && !tellsOfMoreNodes
  }

  /// Whether it speaks of several nodes or of a managed cluster.
  var tellsOfMoreNodes: Bool {
    // "Allow the single node to be a worker node" explains the taint.
    if text.pieces("\n").contains(where: {
      $0.holds("worker node") && !($0.holds("single") && $0.holds("be a worker"))
    }) {
      return true
    }
    let phrases: [StaticString] = [
      "multi-node", "multi node", "agent node", "kubeadm join", "control planes",
    ]
    let more: Set<Substring> = ["eks", "gke", "aks", "multinode", "masters", "workers"]
    // In such a list, they are processes.
    let words = Self.words(of: text.replacing("backend, workers, ", with: "")[...])
    // Not `-days 365 -nodes` of openssl.
    let hasCount = zip(words, words.dropFirst()).contains { count, noun in
      ((2..<100).contains(Int(count) ?? 0)
        || ["two", "three", "four", "five", "six", "more"].contains(count))
        && ["node", "nodes", "servers", "machines", "bare"].contains(noun)
    }
    return hasCount || !more.isDisjoint(with: words) || phrases.contains(where: text.holds)
      || words.contains("ha") && meansHighAvailability
  }

  /// HA is also short for Home Assistant.
  private var meansHighAvailability: Bool {
    guard text.holds("home assistant") || text.holds("home-assistant") else { return true }
    let signs = Self.distributions.union(["etcd", "control", "node", "nodes", "mode", "setup"])
    return text.pieces("\n").contains {
      let words = Self.words(of: $0)
      return words.contains("ha") && !signs.isDisjoint(with: words)
    }
  }

  /// "A single-node k3s cluster" or "on a VPS", unless the line may be about another machine or time.
  private static func namesOneMachine(_ line: Substring) -> Bool {
    let words = words(of: line)
    let doubts: Set<Substring> = [
      "minikube", "kind", "k3d", "desktop", "local", "locally", "dev", "development", "staging",
      "test", "testing", "not", "never", "from", "replaced", "each", "also", "can", "gateway",
      "proxy", "tunnel",
    ]
    guard doubts.isDisjoint(with: words) else { return false }
    // "A single EC2 server runs k3s", unless others join it.
    if let verb = words.firstIndex(of: "runs"), (3...5).contains(verb),
      words.starts(with: ["a", "single"]), words.dropFirst(verb + 1).first == "k3s",
      !["agent", "nodes", "control", "master"].contains(where: line.holds)
    {
      return true
    }
    return zip(words, words.indices.dropFirst()).contains { word, next in
      words[next] == "vps" && ["a", "one", "single"].contains(word)
        || words[next] == "node" && ["one", "single"].contains(word)
          && words.dropFirst(next + 1).first.map(distributions.contains) == true
    }
  }

  private static func words(of text: Substring) -> [Substring] {
    text.pieces(atAnyOf: " \t\r\n-*_`.,;:()[]/|")
  }
}

extension FoundInputs {
  /// Whether the folder is the clone of a repository with a name such as `homelab-gitops`. One with
  /// other words, such as `homelab-dashboard`, may be a program for home labs.
  var isNamedAsHomeLab: Bool {
    guard named.count == 1, let top = named.first,
      let name = GitCheckout(Array(top.utf8)).origin?.last
    else { return false }
    let words = name.replacing("home-lab", with: "homelab").pieces(atAnyOf: "-_.")
    let others: Set<Substring> = [
      "homelab", "my", "gitops", "ops", "infra", "infrastructure", "config", "manifests", "flux",
      "argocd",
    ]
    return words.contains("homelab") && others.union(Readme.distributions).isSuperset(of: words)
  }
}
