import Testing

/// Imports go down only.
@Suite struct ArrowTests {
  /// What each target may import.
  private static let arrows: [String: Set<String>] = [
    "Text": [],
    "Loops": [],
    "Archives": ["Text"],
    "YAML": ["Text"],
    "HCL": ["Text"],
    "Certificates": ["Text"],
    "Flags": ["Text"],
    "Kubernetes": ["YAML", "Text"],
    "Kustomize": ["YAML", "Text"],
    "Survival": ["Kubernetes", "YAML", "Text"],
    "Inventory": [
      "Archives", "Survival", "Kubernetes", "Kustomize", "Certificates", "Flags", "YAML", "Text",
      "HCL", "Loops",
    ],
    "Validation": ["Kubernetes", "YAML", "Text"],
    "Engine": ["Inventory", "Kubernetes", "Flags", "YAML", "Text", "Loops"],
    "RuleSupport": ["Engine", "Validation", "Inventory", "Kubernetes", "Flags", "YAML", "Text"],
    "Rules": [
      "RuleSupport", "Engine", "Validation", "Inventory", "Kubernetes", "Certificates", "Flags",
      "YAML", "Text",
    ],
    "Checklists": [],
    "Collection": [],
    "Assessment": [
      "Checklists", "Engine", "Inventory", "Survival", "Kubernetes", "Flags", "YAML", "Text",
    ],
    "Reports": ["Assessment", "Engine", "Inventory", "Kustomize", "YAML", "Text"],
    "kready": [
      "Collection", "Reports", "Assessment", "Rules", "Inventory", "Kustomize", "Flags", "YAML",
      "Text",
    ],
    "kready-dev": [
      "Rules", "Inventory", "Survival", "Certificates", "Kubernetes", "Flags", "YAML", "Text",
    ],
  ]

  /// Parts of the toolchain that every target may use.
  private static let runtime: Set<String> = ["Synchronization", "Dispatch"]
  private static let system: Set<String> = ["Glibc", "Musl", "Darwin"]

  @Test func everyTargetHasItsArrows() throws {
    #expect(try House.folders(in: "Sources") == Self.arrows.keys.sorted())
  }

  @Test(arguments: arrows.keys.sorted()) func importsFollowTheArrows(_ target: String) throws {
    let files = House.swiftFiles(in: "Sources/\(target)")
    #expect(!files.isEmpty)
    for file in files {
      let isSystem =
        file.hasPrefix("Sources/Inventory/System/")
        || ["Sources/kready/ProcessStart.swift", "Sources/Text/Concurrently.swift"].contains(file)
      for module in try House.imports(file) where !Self.runtime.contains(module) {
        // In a table of fields, one is called `import`.
        if module.hasPrefix("@") { continue }
        // The catalog joins the modules of the areas, which do not import each other.
        if file == "Sources/Rules/Core/Catalog.swift", module.hasSuffix("Rules") { continue }
        if isSystem, Self.system.contains(module) { continue }
        #expect(Self.arrows[target]?.contains(module) == true, "\(file) imports \(module)")
      }
    }
  }

  @Test func everyTargetHasItsTests() throws {
    for target in Self.arrows.keys where target != "kready-dev" {
      #expect(!House.swiftFiles(in: "Tests/\(target)Tests").isEmpty, "\(target)")
    }
  }
}
