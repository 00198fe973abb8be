import Flags
import Foundation
import Inventory
import Rules
import Testing

/// Keeps the catalog, the folders and the rule files saying the same thing.
@Suite struct CatalogTests {
  private static let folder = URL(filePath: #filePath)
    .deletingLastPathComponent().deletingLastPathComponent().deletingLastPathComponent()
    .appending(path: "Sources/Rules")

  /// `Sources/Rules/Workloads/ReadinessProbe.swift` must be listed as `workloads/readiness-probe`.
  @Test func everyRuleFileIsListed() throws {
    var files: [String] = []
    for area in Catalog.areas {
      let name = String(describing: area)
      let folder = Self.folder.appending(path: name)
      for file in try FileManager.default.contentsOfDirectory(atPath: folder.path)
      where file.hasSuffix(".swift") && file != "\(name).swift" && !file.hasSuffix("Family.swift") {
        files.append("\(area.id)/\(kebab(String(file.dropLast(6))))")
      }
    }
    #expect(files.sorted() == Catalog.rules.map(\.id).sorted())
  }

  @Test func idsAreUniqueAndInTheirArea() {
    #expect(Set(Catalog.rules.map(\.id)).count == Catalog.rules.count)
    for area in Catalog.areas {
      for rule in area.rules { #expect(rule.area == area.id) }
    }
  }

  @Test(arguments: Catalog.rules) func fixesNameOptionsThatThereAre(of rule: Rule) {
    for option in rule.fix.changes.map(\.option) {
      #expect(Program.allCases.contains { Options.knows(option, of: $0) }, "\(rule.id): \(option)")
    }
  }

  private static let lowerCaseNames = [
    "cert-manager", "cluster-admin", "containerd", "keepalived", "etcd", "gitRepo", "hostAliases",
    "hostPath", "kube-proxy", "kubeadm", "metrics-server",
    "seccomp", "system",
  ]

  @Test(arguments: Catalog.rules) func wordsKeepTheStyle(of rule: Rule) {
    for (text, limit) in [(rule.title, 100), (rule.problem, 60)] {
      #expect(!text.isEmpty && text.count <= limit && !text.hasSuffix("."), "\(text)")
      let isName = Self.lowerCaseNames.contains { text.hasPrefix($0) }
      #expect(text.first?.isUppercase == true || isName, "\(text)")
    }
    #expect(
      !["e.g.", "i.e.", "etc."].contains { rule.why.contains($0) }, "its first sentence ends")
    #expect(rule.fix.text.hasSuffix("."), "fixes are whole sentences")
    #expect(rule.why.hasSuffix("."), "reasons are whole sentences")
  }

  /// `NoTLS10` → `no-tls-10`, `ReadinessProbe` → `readiness-probe`.
  private func kebab(_ name: String) -> String {
    var out = ""
    let letters = Array(name)
    for (index, letter) in letters.enumerated() {
      let previous = index > 0 ? letters[index - 1] : nil
      let next = index + 1 < letters.count ? letters[index + 1] : nil
      let starts =
        letter.isUppercase
        && (previous?.isLowercase == true
          || (previous?.isUppercase == true && next?.isLowercase == true))
      let number = letter.isNumber && previous?.isLetter == true
      if index > 0, starts || number { out += "-" }
      out += letter.lowercased()
    }
    return out
  }
}
