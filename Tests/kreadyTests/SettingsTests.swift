import Assessment
import Flags
import Foundation
import Inventory
import Reports
import Rules
import Testing
import Text

@testable import kready

@Suite final class SettingsTests: Sendable {
  private let folder: URL

  deinit { try? FileManager.default.removeItem(at: folder) }

  init() throws {
    folder = FileManager.default.temporaryDirectory.appending(path: "kready-\(UUID().uuidString)")
    try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
  }

  private func configured(_ text: String, _ line: String = "") throws -> Request {
    let file = folder.appending(path: "config.yaml")
    try text.write(to: file, atomically: true, encoding: .utf8)
    var request = try ArgumentReader.read(
      line.split(separator: " ").map(String.init) + ["-c", file.path], for: .audit)
    try request.configure()
    return request
  }

  private func problem(_ text: String, _ line: String = "") -> String {
    do {
      _ = try configured("kind: Config\n\(text)\n", line)
      return "none"
    } catch let error as UsageError {
      return error.message.replacing(folder.path + "/", with: "")
    } catch {
      return "\(error)"
    }
  }

  @Test func theCommandLineReplacesTheFile() throws {
    let text = """
      kind: Config
      exclude: [images, pods/*]
      fail-on: critical
      min-score: 80
      waivers: [a.yaml, /etc/b.yaml]
      owners: .github/CODEOWNERS
      no-inline-waivers: true
      """
    let request = try configured(text, "--exclude tls,etcd/odd-members --fail-on=none")
    #expect(request.selection.excluded == ["tls", "etcd/odd-members"])
    #expect(request.gate.failOn == nil && request.gate.minScore == 80)
    #expect(request.waivers == ["\(folder.path)/a.yaml", "/etc/b.yaml"])
    #expect(request.owners == "\(folder.path)/.github/CODEOWNERS")
    #expect(!request.readsInlineWaivers)
    #expect(try configured("kind: Config\nowners: team\n").owners == "team")
    let outside = try configured("kind: Config\nbaseline: ../baseline.yaml\n")
    #expect(outside.baseline == folder.deletingLastPathComponent().path + "/baseline.yaml")
  }

  @Test(arguments: [
    ("exclude: [etdc]", "config.yaml:2:11: unknown rule or area etdc; did you mean etcd?"),
    ("fail-on: hihg", "did you mean high?"), ("min-score: 101", "config.yaml:2:12: 101 is not"),
    ("kubernetes-version: 1.99", "there is no Kubernetes 1.99"),
    ("min-scor: 80", "config.yaml:2:1: unknown key min-scor; did you mean min-score?"),
  ])
  func mistakesHaveTheirPlace(_ text: String, _ expected: String) {
    #expect(problem(text).contains(expected), "\(problem(text))")
    #expect(problem(text, "--fail-on high --min-score 5").contains(expected))
  }

  /// The lines that are keys or items of YAML behind their comment mark.
  private func uncommented(_ text: String) -> String {
    text.split(separator: "\n", omittingEmptySubsequences: false).map { line in
      let isYAML = line.firstMatch(of: /^# +(- )?[a-z\/-]+: ?/) != nil
      return isYAML ? String(line.dropFirst(2)) : String(line)
    }.joined(separator: "\n")
  }

  @Test func theConfigurationIsValidWithAndWithoutItsComments() throws {
    #expect(try configured(Request.template).changes.isEmpty)
    let whole = uncommented(Request.template)
    let request = try configured(whole)
    #expect(request.changes.map(\.rule) == ["pods/no-host-paths", "images/pinned-tags"])
    for key in Request.settings { #expect(whole.contains("\n\(key.name): "), "\(key.name)") }
    #expect(request.version?.minor == 34 && request.gate.minCoverage == 50 && request.isWhole)
  }

  @Test func theOtherTemplatesAreValidWithAndWithoutTheirComments() throws {
    func file(_ text: String) -> SourceFile { SourceFile(path: "own.yaml", text: text) }
    #expect(try WaiversReader.read(file(DocumentTemplate.waivers), rules: Catalog.rules).isEmpty)
    let waivers = try WaiversReader.read(
      file(uncommented(DocumentTemplate.waivers)), rules: Catalog.rules)
    #expect(waivers.map(\.rule) == ["pods/no-privileged", "etcd/odd-members"])
    #expect(try ChecklistReader.read(file(DocumentTemplate.checklist)).items.count == 1)
    let list = try ChecklistReader.read(file(uncommented(DocumentTemplate.checklist)))
    #expect(list.items.map(\.id) == ["O-1", "O-2", "O-3", "O-4"])
    #expect(list.items[1].evidence?.maxAge == 365)
    let options = ReadingOptions(now: Timestamp(seconds: 0))
    let empty = ClusterReader.read([file(DocumentTemplate.topology)], options: options)
    #expect(empty.placement.failureDomains.isEmpty && empty.inputs.unreadable.isEmpty)
    let cluster = ClusterReader.read(
      [file(uncommented(DocumentTemplate.topology))], options: options)
    #expect(cluster.inputs.unreadable.isEmpty)
    #expect(
      cluster.placement.failureDomains.last?.members == ["cp-1", "worker-1", "cp-2", "cp-3"])
  }
}
