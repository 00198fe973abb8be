import Inventory
import Kubernetes
import Text
import YAML

extension Versions {
  static let fixedRemoteBases = Rule(
    "versions/fixed-remote-bases",
    title: "Remote resources in kustomizations are pinned to a tag or commit",
    problem: "Remote resource tracks a branch",
    severity: .medium,
    why: """
      kustomize downloads the resource on every build. Any upstream change, such as a new major \
      version or a moved file, reaches the cluster or breaks the build without a commit on your \
      side.
      """,
    fix: """
      Pin the tag or commit of the running version: use ?ref= for a repository, or replace the \
      branch in a file's URL. For releases/latest/download, write releases/download/TAG. \
      Pinning an older version would cause a downgrade.
      """,
    traits: [.severalInOneFile],
    examples: """
      # passes
      -- kustomization.yaml --
      resources:
      - https://github.com/example/shop/deploy?ref=v1.4.2
      - https://raw.githubusercontent.com/example/shop/v1.4.2/main/install.yaml
      - https://github.com/example/shop/blob/v1.4.2/install.yaml?raw=true
      # fails
      -- kustomization.yaml --
      resources:
      - ↓https://github.com/example/shop/deploy
      """,
    further: """
      # fails
      -- kustomization.yaml --
      resources:
      - ↓https://raw.githubusercontent.com/argoproj/argo-cd/stable/manifests/install.yaml
      # fails
      -- kustomization.yaml --
      resources:
      - ↓https://github.com/example/shop/releases/latest/download/install.yaml
      # not applicable: Flux deploys this repository anyway
      -- kustomization.yaml --
      resources: [source.yaml, "https://github.com/example/shop/deploy?ref=main"]
      -- source.yaml --
      apiVersion: source.toolkit.fluxcd.io/v1
      kind: GitRepository
      metadata: {name: shop}
      spec: {url: "ssh://git@github.com/example/shop.git"}
      """,
    judging: \.remoteResources
  ) { list, _ in
    let moving = list.addresses.filter(\.followsBranch)
    guard let first = moving.first else { return .passes }
    let what = moving.count == 1 ? "a resource" : "\(moving.count) resources"
    let source = moving.allSatisfy(\.isOfRelease) ? "the latest release" : "a branch"
    return .fails(
      "pulls \(what) from \(source) of \(moving.map(\.repository).firstNames)", at: first.location,
      related: moving.dropFirst().prefix(9).map { Related("another", at: $0.location) }
    ).covering(places: moving.map { $0.location })
  }
}

/// The address of a folder or file on GitHub (kustomize, `examples/remoteBuild.md`).
private struct GitHubAddress {
  /// `owner/name`, in lower case.
  let repository: String
  let followsBranch: Bool
  let isOfRelease: Bool
  let location: Location

  init?(_ url: String, at location: Location) {
    let parts = url.lowercased().pieces("?")
    let hosts: [Substring] = ["github.com", "raw.githubusercontent.com"]
    let steps = (parts.first ?? "").pieces(atAnyOf: "/:@").filter { $0 != "22" && $0 != "443" }
    guard let host = steps.firstIndex(where: hosts.contains),
      steps.count > host + 2, !hasPlaceholder(url)
    else { return nil }
    let name = steps[host + 2]
    repository = "\(steps[host + 1])/\(name.dropLast(name.hasSuffix(".git") ? 4 : 0))"
    self.location = location
    var path = steps.dropFirst(host + 3)
    isOfRelease = path.first == "releases"
    if steps[host] != "github.com" || ["raw", "blob", "releases"].contains(path.first) {
      if steps[host] == "github.com" { path = path.dropFirst() }
      followsBranch = Self.isBranch(
        path.first == "refs" ? path.joined(separator: "/")[...] : path.first ?? "")
    } else {
      let settings = parts.dropFirst().flatMap { $0.pieces("&") }
      let ref = settings.first { $0.hasPrefix("ref=") || $0.hasPrefix("version=") }
      followsBranch = ref.map { Self.isBranch($0.lastPiece("=")) } ?? true
    }
  }

  /// Any other name may be that of a tag.
  static func isBranch(_ ref: Substring) -> Bool {
    ref.hasPrefix("refs/heads/")
      || ["main", "master", "head", "trunk", "dev", "develop", "stable", "latest"].contains(ref)
  }
}

/// The remote resources of one kustomization.
private struct RemoteResources: Subject {
  let location: Location
  let addresses: [GitHubAddress]

  var title: String { location.path.shownPath }
}

extension Cluster {
  fileprivate var remoteResources: [RemoteResources] {
    var seen: Set<Location> = []
    // Dashboards change nothing that runs.
    let addresses = inputs.deployment.remoteResources.filter {
      !$0.name.hasSuffix(".json") && seen.insert($0.place).inserted
    }.compactMap { GitHubAddress($0.name, at: $0.place) }
    if addresses.isEmpty { return [] }
    let sources = (objects("Application") + objects("ApplicationSet")).flatMap(\.argoSources)
    let ofArgo = sources.filter {
      GitHubAddress.isBranch(($0["targetRevision"]?.text ?? "head").lowercased()[...])
    }
    let ofFlux = objects("GitRepository").filter {
      $0.spec["ref"].entries.allSatisfy { $0.key == "branch" }
    }
    // A repository whose branch is deployed anyway is the team's own.
    let urls: [Node?] = ofFlux.map { $0.spec["url"] } + ofArgo.map { $0["repoURL"] }
    let own = Set(
      urls.compactMap { $0.flatMap { GitHubAddress($0.text ?? "", at: $0.location)?.repository } })
    let byFile = Dictionary(
      grouping: addresses.filter { !own.contains($0.repository) }, by: \.location.path)
    return byFile.sorted { $0.key < $1.key }.compactMap { _, all in
      all.first.map { RemoteResources(location: $0.location, addresses: all) }
    }
  }
}
