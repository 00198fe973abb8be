import Assessment
import Inventory
import Reports
import Rules
import Text

extension Command {
  static let audit = Command(
    name: .audit, aliases: ["check"], synopsis: "PATH… [flags]",
    summary: "Audit the files of a cluster and report problems and their fixes.",
    examples: [
      ("kready audit cluster/", "audit all files in a folder"),
      ("kready audit cluster/ --complete", "the folder contains all objects of the cluster"),
      ("kready audit must-gather.tar.gz", "audit the files in an archive: tar, gzip or zip"),
      ("kubectl get all -A -o yaml | kready audit -", "audit standard input"),
      ("kready audit . -o text -o json=report.json", "write two reports"),
      ("kready audit . --include etcd --fail-on critical", "run the rules of one area"),
    ]
  ) { request in
    var request = request
    request.paths = request.words + request.paths
    return try Auditing.run(request)
  }
}

/// Runs an audit; shared by the commands `audit` and `checklist`.
enum Auditing {
  static func run(_ request: Request) throws -> ExitCode {
    let output = try ReportOutput(request)
    let audit = try audit(request, showsChecklists: output.showsChecklists).audit
    keepForEver(audit)
    return try output.write(audit)
  }

  /// The audit of what the request names.
  static func audit(_ request: Request, showsChecklists: Bool = false) throws -> (
    audit: Audit, input: AuditedInput
  ) {
    var options = try options(request)
    let baseline = try baseline(request)
    let input = try AuditedInput(request, since: baseline)
    let clusters = input.clusters
    if let reason = input.obstacle(since: baseline) { warnOfDeletions(because: reason) }
    if request.readsInlineWaivers {
      options.waivers += InlineWaivers.comments(in: input.found.files)
    }
    keepForEver(input)
    // Records of evidence belong to items of checklists.
    if showsChecklists || clusters.contains(where: { !$0.cluster.evidence.isEmpty }) {
      try addChecklists(to: &options)
    }
    let audits = audits(clusters, options)
    if let owners = request.owners {
      let findings = audits.flatMap(\.audit.findings)
      if !findings.isEmpty, !findings.contains(where: { $0.owner != nil }) {
        Output.complain("--owners \(visible(owners)): no finding has an owner")
      }
    }
    return (theWorst(of: try since(baseline, audits, of: input, request)), input)
  }

  static func warnOfDeletions(because reason: String) {
    Output.complain("deleted objects may go unnoticed, because \(reason)")
  }

  private static func options(_ request: Request) throws -> AuditOptions {
    var options = AuditOptions()
    options.clusterName = request.clusterName
    options.root = request.root
    options.selection = request.selection
    options.changes = request.changes
    options.gate = request.gate
    options.waivers = try waivers(request)
    options.readsAnnotations = request.readsInlineWaivers
    options.owners = try owners(request)
    if !request.checklists.isEmpty {
      let library = try Checklists.library()
      for name in request.checklists {
        options.checklists.append(try Checklists.named(name, in: library))
      }
      let asked = options.checklists.flatMap(\.items).flatMap(\.rules)
      let always = Catalog.rules.filter { $0.area == "input" }.map(\.id)
      options.onlyRules = Set(asked + always)
    }
    return options
  }

  /// Adds the built-in checklists, unless others were chosen, and the items that need each rule.
  private static func addChecklists(to options: inout AuditOptions) throws {
    let library = try Checklists.library()
    options.itemsByRule = library.itemsByRule
    options.knownItems = library.checklists.flatMap(\.items)
    if options.checklists.isEmpty { options.checklists = library.checklists }
  }

  /// The process ends soon, and freeing all objects would take longer than the report.
  private static func keepForEver<Value>(_ value: Value) {
    UnsafeMutablePointer<Value>.allocate(capacity: 1).initialize(to: value)
  }

  private static func audits(
    _ clusters: [(inputs: ClusterInputs, cluster: Cluster)], _ options: AuditOptions
  ) -> [ClusterAudit] {
    var options = options
    return clusters.map { inputs, cluster in
      options.environment = inputs.name
      // Who asks for staging by its name wants it judged in full.
      options.isBesideProduction = clusters.count > 1 && inputs.isBesideProduction
      let audit = Auditor.audit(cluster, in: Catalog.areas, options)
      if clusters.count > 1, inputs.isDecisive { options.reported.add(audit) }
      return ClusterAudit(isDecisive: inputs.isDecisive, audit: audit)
    }
  }

  /// The audit of the worst cluster of those that decide, with those of the others.
  private static func theWorst(of audits: [ClusterAudit]) -> Audit {
    var audits = audits
    let first = audits.indices.min { one, other in
      let (a, b) = (audits[one], audits[other])
      if a.isDecisive != b.isDecisive { return a.isDecisive }
      if a.audit.exitCode != b.audit.exitCode { return a.audit.exitCode == .gateFailed }
      // A baseline opens the gate, but makes no cluster ready.
      let isBlocked: Bool = a.audit.readiness == .notReady
      if isBlocked != (b.audit.readiness == .notReady) { return isBlocked }
      let isNamed = EnvironmentRank.soundsLikeProduction(a.audit.context.environment ?? "")
      let isOtherNamed = EnvironmentRank.soundsLikeProduction(b.audit.context.environment ?? "")
      // A small cluster can have a low score, and a large one most of what is wrong.
      for severity in [Severity.critical, .high, .medium] {
        if severity == .medium, isNamed || isOtherNamed || a.audit.readiness != b.audit.readiness {
          break
        }
        let (one, other) = (a.audit.openCounts[severity] ?? 0, b.audit.openCounts[severity] ?? 0)
        // Where both are blocked, people want to read about production.
        if severity == .high, one > 0, other > 0, isNamed != isOtherNamed { return isNamed }
        if one != other { return one > other }
      }
      // `production` comes before `production-eu`.
      return one < other
    }
    var audit = audits.remove(at: first ?? 0).audit
    audit.others = audits.map(\.audit)
    return audit
  }

  /// The error for a path that does not exist, with the most similar name in the same folder.
  static func missingFile(_ path: String) -> UsageError {
    let parts = path.pieces("/", keepingEmpty: true)
    guard let name = parts.last(where: { !$0.isEmpty }) else { return UsageError("no such file") }
    var folder = parts[..<(parts.lastIndex(of: name) ?? 0)].joined(separator: "/")
    if path.hasPrefix("/"), folder.isEmpty { folder = "/" }
    let names = FileSystem.names(in: folder.isEmpty ? "." : folder)
    let guess = nearest(to: String(name), among: names)
    let prefix = folder.isEmpty ? "" : folder.hasSuffix("/") ? folder : folder + "/"
    return UsageError(
      "\(visible(path)) does not exist",
      hint: guess.map { "did you mean \(visible(prefix + $0))?" })
  }
}
