import Kubernetes
import Text
import YAML

/// Folders that by convention hold nothing that runs: data of tests, examples, tools, archives.
enum SetAside {
  private static let names: Set<String> = [
    "testdata", "test", "tests", "testing", "e2e", "integ", "e2etests", "test-tools",
    "testing-tools", "conformance", "snippets",
    "demo_apps", "demo-apps", "fake", "fakes", "mock", "mocks", "fixtures",
    "__fixtures__", "__tests__", "example",
    "snapshots", ".snapshots", "__snapshots__",
    "examples", "sample", "samples", "hack", "scripts",
    "boilerplate", ".taskfiles", "kuttl", ".chainsaw-test", "chainsaw",
    "_draft", "_drafts",
    ".archive", "_archive", "archived", "_archived", ".archived", ".github", ".ci", ".local",
    ".devcontainer", "node_modules", "site-packages", "vendor", "godeps", "_vendir", "tutorial",
    "tutorials",
    "dev-env", "devenv", "k8s-local", "local-k8s", "local-gitops",
    "recipe", "recipes", "benchmark", "benchmarks", "quickstart", "quickstarts", "quick-start",
    "quick-starts", "sampleconfig", ".jx", ".lighthouse", ".tekton", "local-setup", "trash",
    "trashbox", "versionstream",
    // The instructions and templates of coding assistants.
    ".agents", ".claude", ".codex", ".cursor", ".gemini", ".kiro", ".opencode", ".windsurf",
  ]

  /// Folders with texts, whose manifests illustrate them.
  private static let texts: Set<String> = [
    "docs", "doc", "documentation", "design", "designs", "proposals", "proposal", "enhancements",
    "rfcs", "poc", "pocs", "incubator",
  ]

  /// `clusters/test`
  private static func isCluster(_ name: String, below parent: Substring?) -> Bool {
    name == "test" && ["clusters", "environments", "envs"].contains(parent ?? "")
  }

  /// Folders whose own folders are called after namespaces, applications or environments.
  private static let parents: Set<Substring> = [
    "overlays", "environments", "envs", "env", "clusters", "config", "apps", "namespaces",
    "applications", "charts", "releases", "services", "microservices",
  ]

  /// `demo/shop` and `sample-applications`.
  private static func isDemo(_ name: String) -> Bool {
    ["sample-", "example-", "example_"].contains(where: name.hasPrefix) || name == "demo"
      || name == "demos"
  }

  /// Whether the comment at the head of a file says that production does not use it, it is a
  /// `test-pod.yaml`, or the ingress-nginx for kind, which selects a label of kind's guide.
  static func isForTests(_ file: SourceFile) -> Bool {
    if file.path.lastPiece("/").hasPrefix("kind-"), file.bytes.holds(" ingress-ready: "),
      file.bytes.holds("ingress-nginx")
    {
      return true
    }
    if isTestPod(file) { return true }
    guard file.bytes.first == UInt8(ascii: "#") else { return false }
    let head = Array(file.bytes.prefix(1_500))
    let signs: [StaticString] = [
      "not be used in production", "not for production use", "not use in production",
      "not use this in production", "for testing purposes only",
    ]
    guard let place = signs.lazy.compactMap({ head.firstPlace(of: $0, in: head.indices) }).first
    else { return false }
    let comment = head.split(separator: UInt8(ascii: "\n")).prefix { $0.first == UInt8(ascii: "#") }
    return place < comment.last?.endIndex ?? 0
  }

  /// Whether a file such as `test-pod.yaml` has only bare Pods, which somebody wrote to try something.
  static func isTestPod(_ file: SourceFile) -> Bool {
    let names = ["/test-pod.yaml", "-test-pod.yaml", "_test_pod.yaml", "_test_pods.yaml"]
    return names.contains(where: file.path.hasSuffix) && file.names(kind: "Pod")
      && !file.bytes.holds("template:") && !file.bytes.holds("uid:")
  }

  /// Whether it is the configuration of a kind cluster, in a folder for developers.
  static func configuresKind(_ file: SourceFile) -> Bool {
    (file.path.holds("dev/") || file.path.holds("local/")) && file.path.hasSuffix("ml")
      && ["dev", "local"].contains(file.path.folder.lastPiece("/"))
      && (file.bytes.holds("\napiVersion: kind.x-k8s.io/")
        || file.bytes.starts(with: "apiVersion: kind.x-k8s.io/".utf8))
  }

  /// Whether a path says that the keys in its file protect nothing.
  static func isForTrials(_ path: Substring) -> Bool {
    let trials: Set<Substring> = [
      "localhost", "local", "dev", "development", "test", "dummy", "fake", "example", "sample",
      "demo", "snakeoil", "spec",
    ]
    // `.dev` and `.local` are also the ends of host names.
    let programs = ["local-path", "local-storage", "local-volume", "local.hub", "dev-portal"]
    let names = path.lowercased().pieces("/").filter { !programs.contains(where: $0.hasPrefix) }
      .map { $0.prefix { $0 != "." } }
    // Below `prod`, a folder `local-path` or `dev-portal` is an application.
    let split = names.contains(where: \.isCalledProduction) ? names.suffix(1) : names[...]
    return !trials.isDisjoint(with: names + split.flatMap { $0.pieces(atAnyOf: "-_") })
  }

  /// Whether a folder of this name runs after all if a script applies it.
  static func mayBeApplied(_ folder: String) -> Bool {
    ["archive", "debug", "dependencies", "trash", "legacy", "contrib"].contains(folder)
  }

  /// By its name alone; see `Deployment.spareFolders`.
  static func isInOldCopy(_ path: String) -> Bool { path.holds("-old/") || path.holds("_old/") }

  static func isOfTexts(_ folder: String) -> Bool { texts.contains(folder.lowercased()) }

  /// Whether the folder shows how to use something, and is not for tests or tools.
  static func showsUse(_ folder: String) -> Bool {
    let name = folder.lowercased()
    return [
      "example", "sample", "demo", "tutorial", "recipe", "quickstart", "quick-start",
    ].contains(where: name.holds)
  }

  /// Whether the only folder that was named is one of examples, such as a repository `fleet-examples`.
  static func isOfExamples(_ named: [String]) -> Bool {
    guard named.count == 1, let name = named.first?.pieces("/").last else { return false }
    let last = name.lowercased().pieces(atAnyOf: "-_+").last ?? ""
    let names: Set<Substring> = [
      "example", "examples", "sample", "samples", "tutorial", "tutorials", "quickstart",
      "quickstarts", "recipes",
    ]
    return names.contains(last)
  }

  private static let sampleEndings =
    [
      ".sample", ".example", ".dist", "sample.ini",
      "example.ini",
    ]
    + [".example", "-example", "_example", ".sample", "-sample"].flatMap {
      [$0 + ".yaml", $0 + ".yml"]
    }

  /// Parts of longer names: `config-samples`, `configsamples`.
  private static let endings = [
    ".bak", ".old", ".disabled", ".example", ".sample", "samples", "examples", "testdata",
    "testresources", "-testing", "expected-test-output",
    "integration-tests", "integration_tests",
  ]

  /// Whether a test compares its result with the file, as that of `a.yaml` with `a-expected.yaml`.
  static func isExpected(_ path: String) -> Bool { path.hasSuffix("-expected.yaml") }

  /// The name of such a folder between the path that the user named and the file.
  static func folder(of file: SourceFile, named: [String]) -> String? {
    folder(in: part(of: file.path, below: named))
      ?? (isBlankSecret(file) || isSkeleton(file) ? "sample" : nil)
  }

  /// The path without the folder that the user has named: where the input lies says nothing.
  static func part(of path: String, below named: [String]) -> Substring {
    // `.archive/a.yaml` does not begin with the folder `.`.
    let roots = named.map { $0.hasSuffix("/") ? $0 : $0 + "/" }
    let root = roots.filter(path.hasPrefix).max { $0.utf8.count < $1.utf8.count } ?? ""
    return path.dropFirst(root.count)
  }

  /// The first such folder in the path of a file.
  static func folder(in path: Substring) -> String? {
    // What a program in Java reads.
    if path.holds("src/main/resources/") { return "resources" }
    // What an operator in Go completes.
    if path.holds("internal/controller/") { return "internal/controller" }
    // Quarkus and JKube complete these when they build.
    if path.holds("src/main/jkube/") || path.holds("src/main/kubernetes/kubernetes.y") {
      return "src/main"
    }
    // Kubespray's inventory for the machine in front of somebody.
    if path.hasPrefix("inventory/local/") || path.holds("/inventory/local/") { return "local" }
    let parts = path.pieces("/")
    let folder = zip(parts.dropLast(), [nil] + parts.map { $0 }).first { folder, parent in
      let name = folder.lowercased()
      // A host may have any name.
      if parent == "hosts" { return false }
      // The name of a tenant, or of an application in production, may end in anything.
      if name.hasSuffix("-testing"),
        ["instances", "tenants", "customers"].contains(parent) || path.contains(folder + "/prod/")
      {
        return false
      }
      // These are names of applications too.
      if ["recipe", "recipes", "snippets", "vendor"].contains(name),
        ["apps", "applications", "namespaces"].contains(parent)
          || name == "snippets" && parent?.holds("nginx") == true
      {
        return false
      }
      // Helm installs all templates of a chart.
      if parent == "templates", isDemo(name) { return false }
      // A/B testing is a way to release.
      return names.contains(name) && !isCluster(name, below: parent)
        || !(parent.map(parents.contains) ?? false)
          && (texts.contains(name) || isDemo(name) || isRetired(name) || isOfKindOfTests(name))
        || endings.contains(where: name.hasSuffix) && name != "ab-testing"
        || isScaffold(name) || isOfEndToEndTests(name)
        || parent == nil && ["playground", "archive", "debug"].contains(name)
        || parent == "kind" && name.hasSuffix("-test") || parent == "config" && name == "kind"
    }
    if let name = folder?.0 {
      // Beside the texts may lie evidence, but not in `docs/old`.
      let retired = isOfTexts(String(name)) ? parts.dropLast().first(where: isOfPast) : nil
      return String(retired ?? name)
    }
    guard let name = parts.last else { return nil }
    // `app.yaml.sample` is copied before it is used.
    if sampleEndings.contains(where: name.hasSuffix)
      || name.hasPrefix("sample.") && name.pieces(".").count > 2 || name.hasPrefix("example.secret")
    {
      return "sample"
    }
    if name == "example" || name == "sample" { return "sample" }
    // `kops update cluster --target=terraform` writes its add-ons there, and replaces them each time.
    if name.hasSuffix("_content"), name.holds("-addons-") || name.holds("_manifests-static-"),
      parts.dropLast().last == "data"
    {
      return "generated"
    }
    if name.hasPrefix("quick-start-") { return "quick-start" }
    // `sed -ie` leaves the last two.
    if ["-old.yaml", ".old.yaml", "-old.yml", ".yaml.original", ".yamle", ".yaml-e"].contains(
      where: name.hasSuffix)
    {
      return "old"
    }
    // chart-testing installs a chart with these.
    if parts.dropLast().last == "ci", name.holds("values") { return "ci" }
    return isOfTest(name) || holdsKeys(name) && isForTests(parts.dropLast()) ? "test" : nil
  }

  /// `smoketests`, `load-test` and `acceptance_tests`, but not the environment `shop-test`.
  private static func isOfKindOfTests(_ name: String) -> Bool {
    guard name.hasSuffix("test") || name.hasSuffix("tests") else { return false }
    let start = name.dropLast(name.hasSuffix("s") ? 5 : 4)
    // Whatever is tested so, it serves nobody.
    if ["stress", "smoke"].contains(start.pieces(atAnyOf: "-_").last) { return true }
    return [
      "smoke", "load", "stress", "perf", "performance", "scale", "acceptance", "functional",
      "integration", "regression", "system", "unit", "upgrade", "manual", "chaos", "kind",
    ].contains(start.filter(\.isLetter))
  }

  /// `_template` and `0_template`, which people copy for a new application.
  private static func isScaffold(_ name: String) -> Bool {
    name.hasSuffix("template") && name != "template"
      && name.dropLast("template".count).allSatisfy { "0_.-".contains($0) }
  }

  /// `_deprecated` and `superseded--nginx`, but not `deprecated-api-exporter`.
  private static func isRetired(_ name: String) -> Bool {
    name.hasPrefix("superseded") || retired.contains(name.drop { $0 == "_" || $0 == "." })
  }

  private static func isOfPast(_ folder: Substring) -> Bool {
    isRetired(folder.lowercased()) || ["archive", "archived", "historical"].contains(folder)
  }

  private static let retired: Set<Substring> = [
    "deprecated", "obsolete", "retired", "unused", "graveyard", "decommissioned", "old", "legacy",
    "old_templates", "drafts", "not_used", "not-used",
  ]

  /// `kind-e2e` and `e2e-tests-nightly`, but not the namespace `payments-api-e2e`.
  private static func isOfEndToEndTests(_ name: String) -> Bool {
    guard name.holds("e2e") else { return false }
    let words = name.pieces("-")
    return name.hasPrefix("e2e_test") || words.first == "e2e"
      || words.count < 3 && words.contains("e2e")
  }

  /// Whether the folders are those of tests, of a pipeline or of the machine in front of somebody, or
  /// are built into a Java program.
  ///
  /// Manifests there may run; the certificates and keys are no part of a cluster.
  private static func isForTests(_ folders: ArraySlice<Substring>) -> Bool {
    // A host or cluster may have any name.
    let ofCluster: Set<Substring> = ["hosts", "clusters", "kubernetes", "pki", "etcd"]
    if folders.contains(where: ofCluster.contains) { return false }
    // `pkg/client/kubeconfig` stands beside the tests in Go that read it.
    let signs: Set<Substring> = ["test", "tests", "qa", "ci", "local", "pkg", "internal", "cmd"]
    return folders.contains {
      $0.lowercased().pieces("-").contains(where: signs.contains)
    }
      || zip(folders, folders.dropFirst()).contains { $0 == "main" && $1 == "resources" }
  }

  private static func holdsKeys(_ name: Substring) -> Bool {
    let endings = [".pem", ".crt", ".cer", ".der", ".key", "kubeconfig"]
    return endings.contains(where: name.lowercased().hasSuffix)
  }

  /// Whether the name is that of a file for unit tests, such as `test-cert.pem` and, for those of Python,
  /// `test_release.yaml`.
  private static func isOfTest(_ name: Substring) -> Bool {
    ["for-test", "for_test", "test-only", "tests-only"].contains(where: name.holds)
      || name.hasPrefix("test_") && name.isYAMLFile || name.hasSuffix("-e2e.yaml")
      || name.hasPrefix("test-") && holdsKeys(name)
  }
}
