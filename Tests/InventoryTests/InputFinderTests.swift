import Foundation
import Inventory
import Kubernetes
import Testing
import Text

@Suite struct InputFinderTests {
  /// Writes the files into a new folder, and runs the body with its path.
  private func inFolder(_ files: [String: String], _ body: (String) throws -> Void) throws {
    let folder = FileManager.default.temporaryDirectory.appending(path: "kready-\(UUID())")
    defer { try? FileManager.default.removeItem(at: folder) }
    for (path, text) in files {
      let file = folder.appending(path: path)
      try FileManager.default.createDirectory(
        at: file.deletingLastPathComponent(), withIntermediateDirectories: true)
      try Data(text.utf8).write(to: file)
    }
    try body(folder.path)
  }

  private func read(_ path: String, excluding patterns: [String] = []) -> (FoundInputs, [String]) {
    let found = InputFinder.find(paths: [path], excluding: patterns)
    return (found, found.files.map { String($0.path.dropFirst(path.count + 1)) })
  }

  private func cluster(of bytes: [UInt8]) throws -> Cluster {
    let file = FileManager.default.temporaryDirectory.appending(path: "kready-\(UUID())")
    defer { try? FileManager.default.removeItem(at: file) }
    try Data(bytes).write(to: file)
    return ClusterReader.read(
      InputFinder.find(paths: [file.path]),
      options: ReadingOptions(now: Timestamp(seconds: 1_795_000_000)))
  }

  @Test(arguments: [
    "Warning: old\nJSON(a)Warning: old\nJSON(b)",
    "JSON(a)==== START logs for a ====\n{\nend==== END logs for a ====\nJSON(b)",
    "Pulled: example.com/a:1\nDigest: sha256:0\n---\nYAML(a)---\nYAML(b)",
    "install.go:214: [debug] chart\n\n---\nYAML(a)---\nYAML(b)",
    "Release \"a\" is new\nNAME: a\nHOOKS:\n---\nYAML(a)MANIFEST:\n---\nYAML(b)NOTES:\nRun it\n",
    "NAME: a\nMANIFEST:\n---\nYAML(a)NOTES:\nRun it\n---\nYAML(b)",
    "\u{FEFF}---\nYAML(a)---\nYAML(b)",
  ])
  func outputOfCommandsIsReadWhole(_ output: String) throws {
    var text = output
    for name in ["a", "b"] {
      let json = #"{"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "\#(name)"}}"#
      let yaml = "apiVersion: v1\nkind: Namespace\nmetadata: {name: \(name)}\n"
      text = text.replacingOccurrences(of: "JSON(\(name))", with: json + "\n")
      text = text.replacingOccurrences(of: "YAML(\(name))", with: yaml)
    }
    let found = try cluster(of: Array(text.utf8))
    #expect(found.objects.map(\.name).sorted() == ["a", "b"])
    #expect(found.inputs.unreadable.isEmpty && found.inputs.unrecognised.isEmpty)
  }

  @Test(arguments: [
    ("git@example.com:Shop/deploy.git", "main", "", 1),
    ("https://token@example.com/shop/deploy", "main", "", 1),
    ("https://example.com/shop/deploy", "topic", "", 1),
    ("https://example.com/other/deploy", "main", "", 0),
    ("https://example.com/shop/deploy", "master", "", 0),
    ("https://example.com/shop/deploy", "main", "/argo\n/web\n", 0),
  ])
  func theRemoteTellsWhichPathsAreLost(url: String, branch: String, sparse: String, lost: Int)
    throws
  {
    var files = [
      ".git/HEAD": "ref: refs/heads/\(branch)\n",
      ".git/config": "[remote \"origin\"]\n\turl = \(url)\n",
      "web/shop.yaml": "{apiVersion: v1, kind: Namespace, metadata: {name: shop}}",
    ]
    if !sparse.isEmpty { files[".git/info/sparse-checkout"] = sparse }
    for name in ["web", "db"] {
      files["argo/\(name).yaml"] = """
        apiVersion: argoproj.io/v1alpha1
        kind: Application
        metadata: {name: \(name)}
        spec:
          source: {repoURL: "https://example.com/shop/deploy.git", targetRevision: main, path: \(name)}
        """
    }
    try inFolder(files) { folder in
      let options = ReadingOptions(now: Timestamp(seconds: 0))
      let clusters = ClusterReader.clusters(in: read(folder).0, options: options)
      #expect(clusters.flatMap(\.found.deployment.undeployable).count == lost)
    }
  }

  @Test(arguments: [
    ("homelab_gitops", "", true), ("k3s-home-lab", "# Cluster\n", true),
    ("homelab-dashboard", "", false), ("gitops", "", false),
    ("homelab", "It runs the shop in production.\n", false),
  ])
  func theRemoteNamesAHomeLab(name: String, readme: String, isHomeLab: Bool) throws {
    let files = [
      ".git/config": "[remote \"origin\"]\n\turl = https://example.com/ann/\(name).git\n",
      "README.md": readme, "a.yaml": "{apiVersion: v1, kind: Namespace, metadata: {name: shop}}",
    ]
    try inFolder(files) { folder in
      let options = ReadingOptions(now: Timestamp(seconds: 0))
      let cluster = ClusterReader.read(read(folder).0, options: options)
      #expect((cluster.inputs.signOfHomeLab != nil) == isHomeLab)
    }
  }

  @Test func secretsInUTF16AreRemoved() throws {
    let text = "apiVersion: v1\nkind: Secret\nmetadata: {name: a}\ndata: {password: aHVudGVyMg==}\n"
    let units = text.utf8.flatMap { byte -> [UInt8] in [byte, 0] }
    let object = try #require(try cluster(of: [0xFF, 0xFE] + units).objects.first)
    #expect(object.name == "a" && !object.file.bytes.holds("aHVudGVyMg"))
  }

  @Test(arguments: [
    (#"[{"apiVersion": "v1", "kind": "Namespace"}]"#, "an array;"),
    (#"{"kubeletconfig": {}}"#, "a kubelet's"), ("\u{1B}[1m{}", "has color codes;"),
    ("apiVersion: v1\nitems: []\nkind: List\n", "an empty list;"),
  ])
  func otherOutputGetsAdvice(text: String, advice: String) throws {
    let found = try cluster(of: Array(text.utf8))
    #expect(found.inputs.unrecognised.first?.reason.hasPrefix(advice) == true)
  }

  @Test func aTalosConfigurationNeedsNoName() throws {
    let text = "version: v1alpha1\nmachine: {type: worker}\ncluster: {clusterName: a}\n"
    #expect(try cluster(of: Array(text.utf8)).inputs.unrecognised.isEmpty)
  }

  @Test func gitignoreHoldsInRepositories() throws {
    let files = [
      ".git/HEAD": "x", ".gitignore": "build/\n*.tmp", ".github/ci.yaml": "a", "build/a.yaml": "a",
      "b.tmp": "b", "sub/.gitignore": "!keep.tmp\n/c.yaml", "sub/keep.tmp": "k", "sub/c.yaml": "c",
      "sub/d/c.yaml": "c",
    ]
    try inFolder(files) { folder in
      let (found, paths) = read(folder)
      #expect(
        paths == [
          ".github/ci.yaml", ".gitignore", "sub/.gitignore", "sub/d/c.yaml", "sub/keep.tmp",
        ])
      #expect(found.ignoredByGit == 3 && found.excluded == 0)
      #expect(read("\(folder)/build").1 == ["a.yaml"], "the user named it")
      #expect(read("\(folder)/sub").1 == [".gitignore", "d/c.yaml", "keep.tmp"])
    }
    try inFolder(files.filter { $0.key != ".git/HEAD" }) { folder in
      #expect(read(folder).1.count == 8, "no repository")
    }
  }

  @Test func trackedFilesAreReadInAnyCase() throws {
    let index =
      "DIRC\0\0\0\u{2}\0\0\0\u{1}" + String(repeating: "\0", count: 62) + "build/a.yaml\0\0\0\0\0\0"
    let files = [
      ".git/index": index, ".gitignore": "build/", "build/a.yaml": "a", "build/b.yaml": "b",
      "build/c/a.yaml": "a",
    ]
    try inFolder(files) { folder in
      let (found, paths) = read(folder)
      #expect(paths == [".gitignore", "build/a.yaml"] && found.ignoredByGit == 2)
    }
  }

  @Test func whatUsersExcludeIsCounted() throws {
    let files = [
      ".git/HEAD": "x", ".kreadyignore": "/apps/dev/\nold.yaml", "apps/dev/a.yaml": "a",
      "apps/dev/b/b.yaml": "b", "apps/prod/a.yaml": "a", "apps/prod/old.yaml": "o",
    ]
    try inFolder(files) { folder in
      let (found, paths) = read(folder)
      #expect(paths == [".kreadyignore", "apps/prod/a.yaml"])
      #expect(found.excluded == 3)
      #expect(read("\(folder)/apps").1 == ["prod/a.yaml"], "the file above holds, too")
      #expect(read("\(folder)/apps/dev").1 == ["a.yaml", "b/b.yaml"], "the user named it")
      let (less, left) = read(folder, excluding: ["apps/prod", "*ignore"])
      #expect(left.isEmpty && less.excluded == 5)
    }
  }
}
