// swift-tools-version: 6.3
import PackageDescription

/// The folders of `Sources/Rules` by their module. The optimiser works on a module in one thread, so the
/// areas are in modules of about the same size that compile side by side. What areas share is in
/// `RuleSupport`.
let areasByModule: KeyValuePairs<String, [String]> = [
  "ControlPlaneRules": ["APIServer", "Controllers", "Etcd", "HA", "Nodes", "TLS"],
  "WorkloadRules": ["Backup", "Disruption", "Observability", "Quotas", "Storage", "Workloads"],
  "AccessRules": ["Network", "RBAC"],
  "ManifestRules": ["Images", "Input", "Objects", "Pods", "Versions"],
]
let areaModules: [String] = areasByModule.map(\.key)
let ruleModules: [String] = ["RuleSupport", "Rules"] + areaModules

func rules(_ name: String, in folders: [String], using dependencies: [String]) -> Target {
  let all: [String] = ["Core", "Declined"] + areasByModule.flatMap(\.value)
  return .target(
    name: name, dependencies: dependencies.map { .target(name: $0) }, path: "Sources/Rules",
    exclude: all.filter { !folders.contains($0) })
}

let package = Package(
  name: "kready",
  products: [
    .executable(name: "kready", targets: ["kready"]),
    // For the package in .fuzz.
    .library(name: "YAML", targets: ["YAML", "Text"]),
  ],
  targets: [
    .target(name: "Text"),
    .target(name: "Loops"),
    .target(name: "Archives", dependencies: ["Text"]),
    .target(name: "YAML", dependencies: ["Text"]),
    .target(name: "HCL", dependencies: ["Text"]),
    .target(name: "Kustomize", dependencies: ["YAML", "Text"]),
    .target(name: "Certificates", dependencies: ["Text"]),
    .target(name: "Flags", dependencies: ["Text"]),
    .target(name: "Kubernetes", dependencies: ["YAML", "Text"]),
    .target(name: "Survival", dependencies: ["Kubernetes", "YAML", "Text"]),
    .target(
      name: "Inventory",
      dependencies: [
        "Archives", "Kustomize", "Survival", "Kubernetes", "Certificates", "Flags", "YAML", "Text",
        "HCL", "Loops",
      ]),
    .target(name: "Validation", dependencies: ["Kubernetes", "YAML", "Text"]),
    .target(
      name: "Engine", dependencies: ["Inventory", "Kubernetes", "Flags", "YAML", "Text", "Loops"]),
    .target(
      name: "RuleSupport",
      dependencies: ["Engine", "Validation", "Inventory", "Kubernetes", "Flags", "YAML", "Text"]),
    rules("Rules", in: ["Core", "Declined"], using: areaModules + ["Engine", "Text"]),
    .target(
      name: "Assessment",
      dependencies: [
        "Checklists", "Engine", "Inventory", "Survival", "Kubernetes", "Flags", "YAML", "Text",
      ]),
    .target(name: "Checklists", resources: [.embedInCode("files")]),
    .target(name: "Collection", resources: [.embedInCode("scripts")]),
    .target(
      name: "Reports",
      dependencies: ["Assessment", "Engine", "Inventory", "Kustomize", "YAML", "Text"]),
    .executableTarget(
      name: "kready",
      dependencies: [
        "Collection", "Reports", "Assessment", "Rules", "Inventory", "Kustomize", "Flags", "YAML",
        "Text",
      ],
      linkerSettings: [staticExecutable]),
    .executableTarget(
      name: "kready-dev",
      dependencies: [
        "Rules", "Inventory", "Survival", "Certificates", "Kubernetes", "Flags", "YAML", "Text",
      ],
      linkerSettings: [staticExecutable]),

    .testTarget(name: "TextTests", dependencies: ["Text"]),
    .testTarget(name: "LoopsTests", dependencies: ["Loops"]),
    .testTarget(name: "ArchivesTests", dependencies: ["Archives", "Text"]),
    .testTarget(name: "ChecklistsTests", dependencies: ["Checklists"]),
    .testTarget(
      name: "CollectionTests", dependencies: ["Collection", "Inventory", "Text", "YAML"]),
    .testTarget(name: "YAMLTests", dependencies: ["YAML", "Text"]),
    .testTarget(name: "HCLTests", dependencies: ["HCL", "Text"]),
    .testTarget(name: "CertificatesTests", dependencies: ["Certificates", "Text"]),
    .testTarget(name: "KustomizeTests", dependencies: ["Kustomize", "YAML", "Text"]),
    .testTarget(name: "FlagsTests", dependencies: ["Flags", "Text"]),
    .testTarget(name: "KubernetesTests", dependencies: ["Kubernetes", "YAML", "Text"]),
    .testTarget(name: "SurvivalTests", dependencies: ["Survival", "Kubernetes", "YAML", "Text"]),
    .testTarget(
      name: "ValidationTests", dependencies: ["Validation", "Kubernetes", "YAML", "Text"]),
    .testTarget(
      name: "InventoryTests",
      dependencies: ["Inventory", "Kubernetes", "Certificates", "Flags", "YAML", "Text"]),
    .testTarget(name: "EngineTests", dependencies: ["Engine", "Rules"]),
    .testTarget(name: "RuleSupportTests", dependencies: ["RuleSupport", "Engine"]),
    .testTarget(
      name: "RulesTests",
      dependencies: ["Rules", "Inventory", "Kubernetes", "Flags", "YAML", "Text"]),
    .testTarget(
      name: "AssessmentTests",
      dependencies: ["Assessment", "Rules", "Inventory", "Kustomize", "YAML", "Text"]),
    .testTarget(
      name: "ReportsTests",
      dependencies: ["Reports", "Assessment", "Rules", "Inventory", "YAML", "Text"]),
    .testTarget(
      name: "kreadyTests",
      dependencies: ["kready", "Reports", "Assessment", "Rules", "Inventory", "Flags", "Text"]),
    .testTarget(name: "kready-devTests", dependencies: ["kready-dev", "Inventory", "Text"]),
    .testTarget(
      name: "HouseTests",
      dependencies: ["Reports", "Assessment", "Rules", "Inventory", "Flags", "Text"]),
  ]
)

for (module, areas) in areasByModule {
  let dependencies = [
    "RuleSupport", "Engine", "Validation", "Inventory", "Kubernetes", "Certificates", "Flags",
    "YAML",
    "Text",
  ]
  package.targets.append(rules(module, in: areas, using: dependencies))
}

/// One file that runs anywhere; only Linux has a static C library to link with. Symbols are left
/// out, of functions that are the same one is kept, and texts share their ends.
var staticExecutable: LinkerSetting {
  var options = ["--icf=all", "-s", "-O2"]
  // Nothing asks for the name or age of a Unicode character, and only regular expressions ask for its
  // script or case folding. Their tables fill 590 KB.
  for table in ["ScalarName", "NameAlias", "Age", "Script", "ScriptExtensions", "CaseMapping"] {
    let lookup = "_swift_stdlib_get" + table
    options += ["--wrap=\(lookup)", "--defsym=__wrap_\(lookup)=abort"]
  }
  // Only the report of a crash decodes the names of C++ symbols, which takes 44 KB.
  options += ["--wrap=__cxa_demangle", "--defsym=__wrap___cxa_demangle=abort"]
  #if arch(x86_64)
    // Nothing prints these types. The script discards the code for it, which takes 290 KB.
    let vectors = [2, 3, 4, 8, 16, 32, 64].map { "SIMD\($0)" }.map { "\($0.count)\($0)V" }
    let debugged =
      vectors + ["13EncodingErrorO", "10AnyKeyPathC", "15CollectionOfOneV", "15ContiguousArrayV"]
      + ["10ArraySliceV", "7UnicodeO6ScalarV"]
    let described = [
      "9CodingKeyPsE", "4SIMDPsE", "6MirrorV", "18DiscontiguousSliceV5IndexV",
      "7UnicodeO20_CharacterRecognizerV", "7UnicodeO4UTF8O15ValidationErrorV", "15ContiguousArrayV",
      "18DiscontiguousSliceV", "8RangeSetV", "8RangeSetV6RangesV", "10ArraySliceV",
    ]
    // Buffer pointers, ranges, identifiers, sets, and the views of dictionaries.
    let common = ["R", "r", "W", "w", "N", "n", "O", "h", "D4KeysV", "D6ValuesV"]
    // Nor does anything print sets, dictionaries or the version of the library, use Codable for
    // dictionaries, or convert between floating-point types that it does not name.
    let others = [
      "$sSh11descriptionSSvg", "$sSD11descriptionSSvg", "$sSD6ValuesV11descriptionSSvg",
      "$sSBsE8_convert4fromx5value_Sb5exacttqd___tSBRd__lFZ", "$sSBsE7exactlyxSgqd___tcSBRd__lufC",
      "$sSo19_SwiftStdlibVersionasE11descriptionSSvg",
      "$sSDsSeRzSeR_rlE4fromSDyxq_Gs7Decoder_p_tKcfC", "$sSDsSERzSER_rlE6encode2toys7Encoder_p_tKF",
    ]
    for symbol in others + debugged.map({ "$ss\($0)16debugDescriptionSSvg" })
      + described.map({ "$ss\($0)11descriptionSSvg" })
      + common.map({ "$sS\($0)16debugDescriptionSSvg" })
    {
      options += ["--wrap=\(symbol)", "--defsym=__wrap_\(symbol)=abort"]
    }
    // Nothing needs these 140 KB of libm. Their wrappers stay undefined, so a call fails the link.
    let mathematics = """
      sin cos tan asin acos atan atan2 sinh cosh tanh asinh acosh atanh exp exp2 expm1 log log2 \
      log10 log1p pow cbrt hypot erf erfc tgamma jn yn
      """
    for precision in ["", "f", "l"] {
      options += mathematics.split(separator: " ").map { "--wrap=\($0)\(precision)" }
      options.append("--wrap=lgamma\(precision)_r")
    }
    options += [
      "--no-eh-frame-hdr", "--script=\(Context.packageDirectory)/.ci/no-unwind-tables.ld",
    ]
  #endif
  return .unsafeFlags(
    ["-static-executable", "-use-ld=lld"] + options.flatMap { ["-Xlinker", $0] },
    .when(platforms: [.linux], configuration: .release))
}

/// Shortens the build: the optimiser is slow on functions that inlining has made long, and its passes
/// for loops over numbers find little in code that walks objects.
func fewerOptimisations(in module: String) -> [String] {
  var passes = [
    "loop-invariant-code-motion", "bcopts", "cowarray-opt", "array-property-opt", "loop-unroll",
    "loop-rotate", "dead-store-elimination",
    // These copy code into each branch, which makes the file larger.
    "release-hoisting", "late-release-hoisting", "phi-expansion",
  ]
  var notInlined: [String] = []
  // A copy of a function for each closure pays off only where audits spend their time.
  if !["Kubernetes", "Kustomize", "Engine", "Loops"].contains(module) {
    passes.append("closure-specialize")
    // The same goes for a copy of `String.==` in each comparison.
    notInlined = ["-Xllvm", "-sil-inline-never-function=$sSS2eeoiySbSS_SStFZ"]
  }
  // Objects on the stack and copies of `append` take code, and save little time in these modules.
  if ["Rules", "Validation", "Assessment", "Survival", "HCL", "kready"].contains(module) {
    passes.append("stack-promotion")
    notInlined += ["-Xllvm", "-sil-inline-never-functions=$sSa6append"]
  } else if ["Inventory", "Reports", "Flags"].contains(module) {
    passes.append("stack-promotion")
  }
  return notInlined + [
    "-Xllvm", "-sil-inline-overall-caller-block-limit=20",
    "-Xllvm", "-sil-disable-pass=" + passes.joined(separator: ","),
  ]
}

/// How the optimiser works in releases: with all it can where audits spend their time, else for size.
func optimisation(of module: String) -> [String] {
  switch module {
  case "Flags", "Kubernetes", "Kustomize", "Validation", "Inventory", "Rules", "Assessment",
    "Survival", "Reports", "Engine", "Loops", "HCL", "kready", "kready-dev":
    ["-Osize"] + fewerOptimisations(in: module)
  case "Certificates": ["-Osize"]
  case "Checklists", "Collection", "Archives": []
  default: ["-cross-module-optimization"]
  }
}

/// Compiles each module of a debug build in one process, which takes 40 % less time than file by file.
/// With `KREADY_DEBUG=1`, builds are incremental and a debugger can show variables.
func quickDebugBuild(of module: String) -> [String] {
  if Context.environment["KREADY_DEBUG"] == "1" { return [] }
  // An embedded file is an array literal on one line, for which line tables double the time.
  let embedsFiles = ["Checklists", "Collection"].contains(module)
  return [
    "-whole-module-optimization", "-num-threads", "4", "-disable-batch-mode",
    "-no-emit-module-separately-wmo", "-index-ignore-system-modules",
    "-Xfrontend", embedsFiles ? "-gnone" : "-gline-tables-only",
  ]
}

for target in package.targets {
  target.swiftSettings = [
    .enableUpcomingFeature("ExistentialAny"),
    .enableUpcomingFeature("MemberImportVisibility"),
    .treatAllWarnings(as: .error),
    .unsafeFlags(quickDebugBuild(of: target.name), .when(configuration: .debug)),
  ]
  // Tests read 32 MB of manifests, unpack thousands of archives and verify as many signatures.
  // Overflow and bounds stay checked with -O.
  if ["Text", "Loops", "Archives", "YAML", "Certificates"].contains(target.name) {
    target.swiftSettings?.append(.unsafeFlags(["-O"], .when(configuration: .debug)))
  }
  if target.type != .test {
    let module = ruleModules.contains(target.name) ? "Rules" : target.name
    target.swiftSettings?.append(.enableUpcomingFeature("InternalImportsByDefault"))
    // Regular expressions fill 1.5 MB; `Text` finds words without them.
    target.swiftSettings?.append(
      .unsafeFlags(["-Xfrontend", "-disable-implicit-string-processing-module-import"]))
    // SwiftPM itself asks for debug information, but the frontend hears the last word.
    var release = ["-Xfrontend", "-gnone"] + optimisation(of: module)
    // With one object for each file, each would have its own copies of the compiler's helpers.
    release += ["-Xfrontend", "-enable-single-module-llvm-emission"]
    // Leaves out the names of fields and cases; `Text/Interpolation.swift` keeps texts from needing them.
    release += ["-Xfrontend", "-disable-reflection-metadata"]
    target.swiftSettings?.append(.unsafeFlags(release, .when(configuration: .release)))
    // So that the linker can leave out single functions, also public ones.
    var linux = ["-Xfrontend", "-function-sections", "-Xfrontend", "-internalize-at-link"]
    // The static file has no symbols, so a backtrace would say nothing.
    linux += ["-Xcc", "-Xclang", "-Xcc", "-mframe-pointer=none"]
    // Where size counts, instructions that repeat become a function.
    if optimisation(of: module).contains("-Osize") {
      linux += ["-Xllvm", "-enable-machine-outliner=always"]
      // Without symbols, the address of a failed check says nothing, so checks may share one trap.
      linux += ["-Xfrontend", "-mergeable-traps"]
      // Values that are moved out of loops often end up on the stack, which takes more code.
      linux += ["-Xllvm", "-disable-machine-licm"]
      // Orders the blocks of a function so that it needs few jumps.
      linux += ["-Xllvm", "-apply-ext-tsp-for-size"]
    }
    // The copies of generic functions take part in that only where audits spend little time.
    if !["Text", "YAML", "Loops", "Kubernetes", "Kustomize", "Engine", "Certificates", "Archives"]
      .contains(module)
    {
      linux += ["-Xllvm", "-enable-linkonceodr-outlining"]
    }
    target.swiftSettings?.append(
      .unsafeFlags(linux, .when(platforms: [.linux], configuration: .release)))
  }
}
