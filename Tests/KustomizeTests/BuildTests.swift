import Foundation
import Kustomize
import Testing
import Text
import YAML

/// Builds of small trees. The outputs in fixtures/kustomize were printed by kubectl.
struct BuildTests {
  @Test(arguments: Fixture.all)
  func buildsWhatKubectlBuilds(_ fixture: Fixture) throws {
    let build = try Builder(fixture.tree).build(fixture.root)
    #expect(objects(Array(build.text)) == objects(Array(fixture.output.utf8)))
  }

  /// The objects as canonical JSON, in their order.
  private func objects(_ text: [UInt8]) -> [String] {
    Stream(reading: SourceFile(path: "text", bytes: text)).documents.map {
      String(decoding: Canonical.text($0), as: UTF8.self)
    }
  }

  @Test func eachValueKnowsWhereItWasWritten() throws {
    let fixture = try #require(Fixture.all.first { $0.name == "overlay" })
    let build = try Builder(fixture.tree).build(fixture.root)
    let file = SourceFile(
      path: "overlays/prod/kustomization.yaml", bytes: build.text, origins: build.origins)
    let objects = Stream(reading: file).documents
    let web = try #require(objects.first { $0["kind"]?.string == "Deployment" })
    let container = try #require(web["spec"]["template"]["spec"]["containers"].items.first)
    #expect(
      web["spec"]["replicas"]?.location.description == "overlays/prod/kustomization.yaml:12:22")
    #expect(web["metadata"]["name"]?.location.description == "base/web.yaml:4:9")
    #expect(web["metadata"]["namespace"]?.location.path == "overlays/prod/kustomization.yaml")
    #expect(container["image"]?.location.description == "overlays/prod/kustomization.yaml:9:44")
    #expect(
      container["resources"]["limits"]["memory"]?.location.description
        == "overlays/prod/limits.yaml:9:38")
    #expect(container["ports"]?.location.path == "base/web.yaml")
  }

  @Test(arguments: [
    ("resource: [a.yaml]", "has the unknown field \"resource\", which kustomize refuses"),
    ("resources: [nope.yaml]", "refers to nope.yaml, which does not exist"),
    ("resources: [a.yaml, a.yaml]", "has ConfigMap/a twice"),
    (
      "resources: [../b.yaml]",
      "refers to ../b.yaml, which is outside its folder; kustomize reads only files in or below the kustomization's folder"
    ),
    (
      "resources: [../c.yaml]",
      "refers to ../c.yaml, which does not exist; kustomize reads only files in or below the kustomization's folder"
    ),
    ("resources: [.]", "refers to top, which creates a cycle"),
    (
      "resources: [a.yaml]\nnameSuffix: 2",
      "has a value for nameSuffix that is not a string; quote it"
    ),
    (
      "resources: [a.yaml]\nreplicas: [{name: x, count: 2}]",
      "sets the replicas of x, which is not a workload here"
    ),
    ("resources: [../bsae]", "refers to ../bsae, which does not exist"),
    ("configMapGenerator: [{name: a, literals: [x]}]", "has a literal that is not KEY=VALUE"),
    (
      "resources: [a.yaml]\npatches: [{patch: '{apiVersion: v1, kind: Secret, metadata: {name: a}}'}]",
      "patches Secret/a, which is not among the resources (the only object of that name is of kind ConfigMap)"
    ),
    (
      "resources: [a.yaml]\npatches: [{target: {name: '*'}, patch: '[]'}]",
      "has the target name *, which is not a valid regular expression"
    ),
    ("", "is empty"),
  ])
  func namesTheMistakeThatKustomizeRefuses(_ text: String, _ message: String) {
    let tree = TextTree([
      "kustomization.yaml": text, "/b.yaml": "",
      "a.yaml": "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\n",
    ])
    let error = #expect(throws: BuildError.self) { try Builder(tree).build("/top") }
    #expect(error?.message == message)
  }

  @Test(arguments: [("annotations", true), ("labels", false)])
  func onlyAnnotationsMayStandTwice(key: String, isBuilt: Bool) {
    let tree = TextTree([
      "kustomization.yaml": "resources: [a.yaml]",
      "a.yaml":
        "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a, \(key): {a: b}, \(key): {c: d}}\n",
    ])
    #expect(((try? Builder(tree).build("/top")) != nil) == isBuilt)
  }

  /// As kustomize 5.5.0 does.
  @Test(arguments: [("annotations", true), ("labels", nil)])
  func onlyTheKeyOfAnAnnotationMayRepeat(field: String, hasLast: Bool?) {
    let tree = TextTree([
      "kustomization.yaml": "resources: [a.yaml]",
      "a.yaml": "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a, \(field): {a: b, a: c}}\n",
    ])
    let build = try? Builder(tree).build("/top")
    #expect(build.map { String(decoding: $0.text, as: UTF8.self).contains("a: c") } == hasLast)
  }

  /// As kustomize 5.5.0 does.
  @Test(arguments: ["patches: [{path: p.yaml}]", "patchesStrategicMerge: [p.yaml]"])
  func ofPatchesWithoutASeparatorTheFirstCounts(_ list: String) throws {
    let head = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\n"
    let tree = TextTree([
      "kustomization.yaml": "resources: [a.yaml]\n" + list, "a.yaml": head,
      "p.yaml": ["one", "two", "three"].map { head + "data: {a: \($0)}\n" }.joined() + "---\n"
        + head,
    ])
    let build = try Builder(tree).build("/top")
    #expect(String(decoding: build.text, as: UTF8.self).contains("one"))
    #expect(build.remarks.map(\.place.description) == ["p.yaml:6:1", "p.yaml:10:1"])
  }

  @Test func tellsWhatAMergeDrops() throws {
    let tree = TextTree([
      "kustomization.yaml": "resources: [a.yaml]\npatches:\n- path: p.yaml\n",
      "a.yaml": """
      apiVersion: v1
      kind: Service
      metadata: {name: a}
      spec:
        ports:
        - {name: http, port: 80, targetPort: 8080}
        - {name: https, port: 80, targetPort: 8443}
      """,
      "p.yaml": "apiVersion: v1\nkind: Service\nmetadata: {name: a}\nspec: {type: NodePort}\n",
    ])
    let build = try Builder(tree).build("/top")
    #expect(build.remarks.map(\.message) == ["patches Service/a, which loses http of ports"])
    #expect(build.remarks.first?.place.description == "p.yaml:1:1")
  }

  @Test func whatIsElsewhereIsAGap() throws {
    let tree = TextTree([
      "kustomization.yaml": """
      resources:
      - https://github.com/example/base?ref=v1
      helmCharts: [{name: redis}]
      patches:
      - patch: '{apiVersion: v1, kind: Secret, metadata: {name: theirs}}'
      """
    ])
    let build = try Builder(tree).build("/top")
    #expect(build.gaps.map(\.name) == ["https://github.com/example/base?ref=v1", "redis"])
  }

  @Test(arguments: [
    ("Deployment", "/spec/template/spec/hostPID", false), ("Service", "/spec/type", true),
    ("Deployment", "/metadata/labels/team", true),
  ])
  func aPatchForARemoteObjectStaysUnlessALaterOneMayUndoIt(
    kind: String, path: String, stays: Bool
  ) throws {
    let tree = TextTree([
      "kustomization.yaml": """
      resources: ["https://github.com/example/base?ref=v1"]
      patches:
      - patch: '{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {template: {spec: {hostPID: true}}}}'
      - target: {kind: \(kind), name: web}
        patch: '[{"op": "remove", "path": "\(path)"}]'
      """
    ])
    #expect(try (Builder(tree).build("/top").strayPatches != nil) == stays)
  }

  /// Mappings, lists and folders that lead to each other.
  @Test func endlessTreesEnd() {
    var files = ["kustomization.yaml": "resources: [f0, f0]"]
    for level in 0..<40 {
      files["f\(level)/kustomization.yaml"] =
        "resources: [../f\(level + 1)/a, ../f\(level + 1)/b]\nnamePrefix: x"
      for side in ["a", "b"] {
        files["f\(level)/\(side)/kustomization.yaml"] =
          "resources: [../../f\(level)]\nnamePrefix: \(side)"
      }
    }
    #expect(throws: BuildError.self) { try Builder(TextTree(files)).build("/top") }
  }
}

/// Files below `/top`.
struct TextTree: FileTree {
  private var files: [String: SourceFile] = [:]
  private var folders: Set<String> = ["/top"]

  init(_ texts: [String: String]) {
    for (path, text) in texts {
      files[path.hasPrefix("/") ? path : "/top/\(path)"] = SourceFile(path: path, text: text)
      var parts = path.split(separator: "/").dropLast()
      while !parts.isEmpty {
        folders.insert("/top/" + parts.joined(separator: "/"))
        parts.removeLast()
      }
    }
  }

  func item(at path: String) -> FileTreeItem? {
    files[path].map { .file($0) } ?? (folders.contains(path) ? .folder : nil)
  }
}

/// A text of fixtures/kustomize: files, and what kubectl builds of them.
struct Fixture: CustomTestStringConvertible, Sendable {
  let name: String
  let root: String
  let tree: TextTree
  let output: String
  var testDescription: String { name }

  static let all: [Fixture] = {
    let folder = URL(filePath: #filePath).appending(path: "../../../fixtures/kustomize")
      .standardized
    let names = (try? FileManager.default.contentsOfDirectory(atPath: folder.path)) ?? []
    return names.sorted().compactMap { name in
      guard let text = try? String(contentsOf: folder.appending(path: name), encoding: .utf8) else {
        return nil
      }
      return Fixture(name: String(name.dropLast(4)), text)
    }
  }()

  private init(name: String, _ text: String) {
    self.name = name
    var files: [String: String] = [:]
    var path = ""
    for line in text.split(separator: "\n", omittingEmptySubsequences: false) {
      if line.hasPrefix("-- "), line.hasSuffix(" --") {
        path = String(line.dropFirst(3).dropLast(3))
      } else {
        files[path, default: ""] += line + "\n"
      }
    }
    let folder = files[""]?.split(separator: " ").last.map { $0.filter { $0 != "\n" } } ?? "."
    root = folder == "." ? "/top" : "/top/\(folder)"
    output = files.removeValue(forKey: "output") ?? ""
    files[""] = nil
    tree = TextTree(files)
  }
}
