import Inventory
import Kubernetes
import Text
import YAML

extension Images {
  static let repositoryPrefixes = Rule(
    "images/repository-prefixes",
    title: "Allowed registry prefixes end with a slash",
    problem: "Registry prefix can be spoofed",
    severity: .high,
    why: """
      Gatekeeper compares only the start of the image name, so registry.example also allows \
      registry.example.attacker.org, which anyone can register.
      """,
    fix: """
      In parameters.repos, end each registry or organization with a slash, such as \
      registry.example/. For a single image, first check that all pods reference it by tag. Then \
      end its name with a colon, in quotes: "busybox:".
      """,
    aliases: ["KSV-0124"],
    examples: """
      # passes
      apiVersion: constraints.gatekeeper.sh/v1beta1
      kind: K8sAllowedRepos
      metadata: {name: repos}
      spec:
        parameters: {repos: [registry.example/]}
      # fails
      apiVersion: constraints.gatekeeper.sh/v1beta1
      kind: K8sAllowedRepos
      metadata: {name: repos}
      spec:
        parameters:
          repos: [↓registry.example]
      """,
    further: """
      # passes: a slash ends the name of the registry
      apiVersion: constraints.gatekeeper.sh/v1beta1
      kind: K8sAllowedRepos
      metadata: {name: repos}
      spec:
        parameters: {repos: [registry.example/team/, "busybox:"]}
      # fails: ghcr.io/shop-evil is allowed too
      apiVersion: constraints.gatekeeper.sh/v1beta1
      kind: K8sAllowedRepos
      metadata: {name: repos}
      spec:
        parameters: {repos: [↓ghcr.io/shop]}
      # passes: a digest follows
      apiVersion: constraints.gatekeeper.sh/v1beta1
      kind: K8sAllowedRepos
      metadata: {name: repos}
      spec: {parameters: {repos: ["busybox@"]}}
      """,
    judging: \.allowedRepositories
  ) { constraint, _ in
    let repos = constraint.spec["parameters"]["repos"].items
    let open: [Node] = repos.filter { repo in
      guard let text = repo.text, !text.isEmpty else { return false }
      let parts = text.pieces("/", keepingEmpty: true)
      if parts.count == 1 { return !text.hasSuffix(":") && !text.holds("@") }
      // Anyone can register an organization with a longer name in these registries.
      return parts.count == 2 && !parts[1].isEmpty && !parts[1].holds(":") && !parts[1].holds("@")
        && ["docker.io", "ghcr.io", "quay.io", "gcr.io"].contains(String(parts[0]))
    }
    var faults = Faults()
    for repo in open {
      let start: String = repo.text ?? ""
      faults.add(
        Verdict.fails("allows \(start), and so also \(start)-evil", at: repo.location), as: start)
    }
    return faults.verdict ?? .passes
  }
}

extension Cluster {
  fileprivate var allowedRepositories: [Object] {
    objects("K8sAllowedRepos")
  }
}
