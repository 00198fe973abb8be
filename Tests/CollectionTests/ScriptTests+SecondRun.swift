import Foundation
import Testing

@testable import Collection

extension ScriptTests {
  @Test func aSecondRunReplacesOnlyTheKubeletFilesThatItFetched() throws {
    let sandbox = try Sandbox()
    let script = try #require(Script.all.first)
    let path = "/var/lib/kubelet/config.yaml"
    try sandbox.write("secrets\n", "answers/api-resources---verbs=list")
    try sandbox.write("node/a\nnode/b\nnode/gone\n", "answers/get-nodes")
    try sandbox.write(#"{"kubeletconfig":{"maxPods":110}}"#, "answers/raw")
    _ = try sandbox.run(script, "out")
    try sandbox.write("maxPods: 70\n", "out/hosts/b" + path)
    try sandbox.write("node/a\nnode/b\n", "answers/get-nodes")
    try sandbox.write(#"{"kubeletconfig":{"maxPods":50}}"#, "answers/raw")
    _ = try sandbox.run(script, "out")
    let files = try sandbox.files(in: "out/hosts")
    let (fetched, copied) = (files["a" + path] ?? "", files["b" + path] ?? "")
    #expect(files.count == 2)
    #expect(fetched.hasSuffix(":50}\n"))
    #expect(copied == "maxPods: 70\n")
  }

  @Test func aSecondRunRemovesTheObjectsOfADeletedDefinition() throws {
    let sandbox = try Sandbox()
    let script = try #require(Script.all.first)
    let definitions = "customresourcedefinitions.apiextensions.k8s.io"
    try sandbox.write("\(definitions)\ncats.a.io\n", "answers/api-resources---verbs=list")
    try sandbox.write("{\n  \"name\": \"cats.a.io\"\n}\n", "answers/get-\(definitions)")
    try sandbox.write("{}\n", "answers/get-cats.a.io")
    _ = try sandbox.run(script, "out")
    try sandbox.write("{}\n", "out/objects/my.own.json")
    try sandbox.write("\(definitions)\n", "answers/api-resources---verbs=list")
    _ = try sandbox.run(script, "out")
    let names = try sandbox.files(in: "out/objects").keys.sorted()
    #expect(names == ["\(definitions).json", "my.own.json", "not-read.txt"])
  }

  @Test func anEmptyCertificateIsCollectedUntilItIsRepaired() throws {
    let sandbox = try Sandbox()
    let whole = try #require(Script.all.last?.text)
    let start = try #require(whole.components(separatedBy: "\ncollect_host\n").first)
    let end = "\nstart_list\ncopy_named /pki/a.crt answers/a\ncopy_named /pki/a.log answers/a\n"
    for content in ["", "-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n"] {
      try sandbox.write(content, "answers/a")
      _ = try sandbox.run(Script(name: "node", text: start + end), "out", "a")
      let files = try sandbox.files(in: "out/hosts/a/pki")
      #expect(files["a.crt"] == content)
      #expect(files.count == (content.isEmpty ? 1 : 2))
    }
  }

  @Test func aRestartedProgramReplacesItsCommandLine() throws {
    let sandbox = try Sandbox()
    let whole = try #require(Script.all.last?.text)
    let start = try #require(whole.components(separatedBy: "\ncollect_host\n").first)
    let text: String = start.replacingOccurrences(of: "/proc/$pid/", with: "answers/$pid-")
    for pid in [70, 80] {
      try sandbox.write("kubelet\0--max-pods=\(pid)\0", "answers/\(pid)-cmdline")
      let end = "\nprocesses() { echo \(pid) kubelet; }\nstart_list\ncopy_processes\n"
      _ = try sandbox.run(Script(name: "node", text: text + end), "out", "a")
    }
    let files = try sandbox.files(in: "out/hosts/a/processes")
    #expect(files == ["kubelet-1": "kubelet\0--max-pods=80\0"])
  }

  @Test func aPathInPlaceOfTheHostDeletesNothing() throws {
    let sandbox = try Sandbox()
    let script = try #require(Script.all.last)
    for name in ["out/hosts", "out/objects"] {
      try FileManager.default.createDirectory(
        at: sandbox.folder.appending(path: name), withIntermediateDirectories: true)
    }
    try sandbox.write("{}\n", "out/objects/pods.json")
    #expect(try sandbox.run(script, "out", "../objects").code == 2)
    #expect(try sandbox.files(in: "out/objects") == ["pods.json": "{}\n"])
  }

  @Test func aSecondRunKeepsWhatOthersWrote() throws {
    let sandbox = try Sandbox()
    let text = try #require(Script.all.last?.text.components(separatedBy: "\ncollect_host\n").first)
    func collect(_ word: String, _ names: String) throws -> String {
      let loop = "for name in \(names); do echo \(word) | store $root/etc/$name; done"
      let script = Script(name: "node", text: "\(text)\nstart_list\n\(loop)\nfinish\n")
      return try sandbox.run(script, "out", "a").error
    }
    _ = try collect("old", "gone changed same")
    for name in ["changed", "added"] { try sandbox.write("mine", "out/hosts/a/etc/\(name)") }
    for _ in 1...2 {
      #expect(try collect("new", "changed same").contains("etc/added\n"))
      let files = try sandbox.files(in: "out/hosts/a/etc")
      #expect(files == ["changed": "mine", "added": "mine", "same": "new\n"])
    }
  }

  @Test(arguments: ["old", "new"]) func aStaleFileWithoutAListFailsTheRun(_ word: String) throws {
    let sandbox = try Sandbox()
    let text = try #require(Script.all.last?.text.components(separatedBy: "\ncollect_host\n").first)
    try sandbox.write("new\n", "answers/file")
    let before = "mkdir -p out/hosts/a; echo \(word) > out/hosts/a/file"
    let steps = "\n\(before)\nstart_list\ncopy /file answers/file\nfinish\n"
    let result = try sandbox.run(Script(name: "node", text: text + steps), "out", "a")
    #expect((result.code == 0) == (word == "new"))
    #expect(!result.error.contains("Not updated"))
  }

  @Test(arguments: ["etc/fstab", "var/lib/kubelet/config.yaml"])
  func theListOfAHostTellsWhatWasFetched(_ listed: String) throws {
    let sandbox = try Sandbox()
    let script = try #require(Script.all.first)
    try sandbox.write("secrets\n", "answers/api-resources---verbs=list")
    try sandbox.write("node/a\n", "answers/get-nodes")
    for pods in [110, 50] {
      try sandbox.write(#"{"kubeletconfig":{"maxPods":\#(pods)}}"#, "answers/raw")
      _ = try sandbox.run(script, "out")
      try sandbox.write("# 1 1 \(listed)\n", "out/hosts/a/.collected.yaml")
    }
    let stored: String = try sandbox.files(in: "out/hosts/a/var").values.joined()
    #expect(stored.hasSuffix(":50}\n") == (listed == "etc/fstab"))
  }

  @Test func onlyTheScriptForTheControlPlaneReplacesTheStateOfEtcd() throws {
    let sandbox = try Sandbox()
    func collect(_ name: String, _ step: String) throws -> [String: String] {
      let whole: String = Script.all.first(where: { $0.name == name })?.text ?? ""
      let text = try #require(whole.components(separatedBy: "\ncollect_host\n").first)
      _ = try sandbox.run(Script(name: name, text: "\(text)\nstart_list\n\(step)\n"), "out", "a")
      return try sandbox.files(in: "out/hosts/a/etcdctl")
    }
    _ = try collect("control-plane", "echo old | store $root/etcdctl/a")
    #expect(try collect("node", "") == ["a": "old\n"])
    #expect(try collect("control-plane", "echo new | store $root/etcdctl/b") == ["b": "new\n"])
  }
}
