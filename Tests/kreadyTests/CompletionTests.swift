import Foundation
import Testing

@testable import kready

@Suite struct CompletionTests {
  private func words(_ line: String) throws -> (list: [String], areFiles: Bool) {
    let arguments = line.split(separator: " ", omittingEmptySubsequences: false).map(String.init)
    let words = try Completer(arguments).words
    return (words.list.map(\.word), words.areFiles)
  }

  @Test(arguments: [
    ("au", ["audit"]), ("audit --fail-on h", ["high"]), ("audit --fail-on n", ["none"]),
    ("audit --fail-on=hi", ["high"]), ("audit --fail-on = hi", ["high"]),
    ("audit -qo js", ["json"]), ("audit x --show c", ["certificates", "connections"]),
    ("check --kubernetes-v", ["--kubernetes-version"]), ("audit --color n", ["never"]),
    ("rules -o j", ["json"]), ("rules -o te", []), ("version -o ", ["json"]),
    ("explain etcd/odd", ["etcd/odd-members"]),
    ("rules etcd images etcd/odd", ["etcd/odd-members"]),
    ("audit --include backu", ["backup"]), ("checklist out", ["outages"]),
    ("init ev", ["evidence"]), ("init evidence out", ["outages"]), ("init evidence outages o", []),
    ("collect no", ["node"]), ("completion z", ["zsh"]), ("help ma", ["man"]),
    ("diff -o ht", []), ("fleet -o c", ["csv"]),
    ("audit --include tls,etcd/odd", ["tls,etcd/odd-members"]),
    ("audit -- --fail", []), ("audit --cluster-name ", []), ("unknown ", []),
  ])
  func wordsAreThoseThatFit(_ line: String, _ expected: [String]) throws {
    let found = try words(line).list
    #expect(expected.allSatisfy(found.contains), "\(found)")
    #expect(found.count { !$0.contains("/") || $0 == expected.first } == expected.count, "\(found)")
  }

  @Test(arguments: [
    ("audit ", true), ("audit a b", true), ("audit --evidence ", true), ("audit -o json=", true),
    ("audit -o json = re", true), ("audit --output=json=re", true), ("audit --fail-on=", false),
    ("checklist production ", true), ("survive --lose zone=", false),
    ("audit --fail-on ", false), ("audit -o js", false), ("explain ", false), ("au", false),
  ])
  func filesFitWhereTheHelpSaysSo(_ line: String, _ areFiles: Bool) throws {
    #expect(try words(line).areFiles == areFiles)
  }

  /// A new flag or argument needs to be known to the completion.
  @Test func everyPlaceholderOfTheHelpIsKnown() throws {
    for flag in Flag.all {
      if let value = flag.value { #expect(try Placeholder.words(value) != nil, "\(value)") }
    }
    for command in Command.all {
      for argument in command.arguments {
        let name = argument.replacingOccurrences(of: "…", with: "")
        #expect(try Placeholder.words(name) != nil, "\(command.name): \(name)")
      }
    }
  }

  /// Asks the shells themselves; those that are not installed are left out.
  @Test(arguments: [
    (
      "bash",
      "COMP_WORDS=(kready audit --fail-on = hi) COMP_CWORD=4; _kready; echo ${COMPREPLY[@]}",
      "high\n"
    ),
    (
      "fish", "complete -C 'kready audit --fail-on=hi'; complete -C 'kready audit -o json=man'",
      "--fail-on=high\njson=manifest.yaml\n"
    ),
  ])
  func shellsComplete(_ shell: String, _ command: String, _ expected: String) throws {
    let folder = FileManager.default.temporaryDirectory.appending(path: UUID().uuidString)
    try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
    defer { try? FileManager.default.removeItem(at: folder) }
    try Data().write(to: folder.appending(path: "manifest.yaml"))
    let path = ProcessInfo.processInfo.environment["PATH"] ?? "/usr/bin:/bin"
    let isInstalled = path.split(separator: ":")
      .contains { FileManager.default.isExecutableFile(atPath: "\($0)/\(shell)") }
    guard isInstalled else { return }
    let process = Process()
    process.executableURL = URL(filePath: "/usr/bin/env")
    process.arguments = [
      shell, "-c", "kready completion \(shell) > script; . ./script; \(command)",
    ]
    process.currentDirectoryURL = folder
    let build = URL(filePath: CommandLine.arguments[0]).deletingLastPathComponent().path
    process.environment = ["PATH": "\(build):\(path)", "HOME": folder.path, "LC_ALL": "C.UTF-8"]
    let out = Pipe()
    (process.standardOutput, process.standardError) = (out, out)
    try process.run()
    let told = out.fileHandleForReading.readDataToEndOfFile()
    process.waitUntilExit()
    #expect(String(decoding: told, as: UTF8.self) == expected)
  }
}
