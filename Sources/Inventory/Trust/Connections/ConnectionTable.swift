import Certificates
import Flags
import Kubernetes
import Text

/// Builds the connection table from the input.
final class ConnectionTable {
  typealias Answer = Connection.Answer

  let draft: Draft
  let components: [Component]
  let kubeconfigsByHost: [String: [Kubeconfig]]
  private let certificatesByName: [String: [CertificateUse]]
  private(set) var rows: [Connection] = []

  /// Every connection of every host, sorted by kind and then by host.
  static func rows(of draft: Draft) -> [Connection] {
    let table = ConnectionTable(draft)
    table.addEtcd()
    table.addAPIServers()
    table.addKubelets()
    table.addKubeconfigs()
    table.addServices()
    let order = Dictionary(
      zip(Connection.Hop.allCases, 0...), uniquingKeysWith: { first, _ in first })
    return table.rows.enumerated().sorted { a, b in
      (order[a.element.hop] ?? 0, a.offset) < (order[b.element.hop] ?? 0, b.offset)
    }.map(\.element)
  }

  private init(_ draft: Draft) {
    self.draft = draft
    components = draft.hosts.flatMap(\.components) + draft.hosted
    // Those in ConfigMaps are of no host.
    kubeconfigsByHost = Dictionary(grouping: draft.kubeconfigs) { kubeconfig in
      let file = kubeconfig.location.file
      return kubeconfig.mounted == nil ? HostPath.key(of: file) : ""
    }
    var byName: [String: [CertificateUse]] = [:]
    for use in draft.certificates where use.source == .file && use.order == 0 {
      let name = use.location.file.path.lastPiece("/")
      byName[HostPath.key(of: use.location.file, name), default: []].append(use)
    }
    certificatesByName = byName
  }

  func add(_ row: Connection) { rows.append(row) }

  func components(_ program: Program) -> [Component] {
    components.filter { $0.program == program }
  }

  /// The certificate in the file at a path on a host.
  func certificate(at path: String?, near file: SourceFile) -> CertificateUse? {
    guard let path, let name = path.pieces("/").last else { return nil }
    let own = certificatesByName[HostPath.key(of: file, name)] ?? []
    if let exact = own.first(where: { $0.location.file.path.hasSuffix(path) }) { return exact }
    // A file of the same name in another folder (`etcd/ca.crt`) is a different file.
    let folder = Self.folder(path)
    let named = own.filter { use in
      let mine = Self.folder(use.location.file.path)
      return mine == folder || mine == use.host
    }
    return named.count == 1 ? named.first : nil
  }

  private static func folder(_ path: String) -> String {
    String(path.pieces("/").dropLast().last ?? "")
  }

  /// `/etc/kubernetes/pki/ca.crt (CN=kubernetes)`, or only the path if the file is missing.
  func described(_ path: String, near file: SourceFile) -> String {
    guard let use = certificate(at: path, near: file) else { return path }
    return "\(path) (\(use.certificate.subject))"
  }

  /// A `yes` with the file in an option.
  func yes(_ words: String, by option: Option, near file: SourceFile) -> Answer {
    let path = option.value ?? ""
    return .yes(
      "\(words) \(described(path, near: file))", short: Self.fileName(path), at: option.location)
  }

  static func fileName(_ path: String) -> String {
    String(path.lastPiece("/"))
  }

  /// `--a is not set`, `--a and --b are not set`
  static func notSet(_ flags: [String]) -> String {
    let names = flags.map { "--\($0)" }.joined(separator: " and ")
    return "\(names) \(flags.count == 1 ? "is" : "are") not set"
  }

  /// The three answers for a connection without TLS.
  static func plain(_ words: String, at location: Location?, isExpected: Bool) -> (
    Answer, Answer, Answer
  ) {
    let rest = Answer.no("not possible without TLS", at: location, isExpected: true)
    return (.no(words, at: location, isExpected: isExpected), rest, rest)
  }
}

extension Component {
  var file: SourceFile { location.file }

  /// Whether the option has a value that is not empty.
  func gives(_ option: String) -> Bool { !(self[option].value ?? "").isEmpty }

  /// Whether its whole command line is known, so that a missing flag is certainly not set.
  ///
  /// An installer's configuration contains only the flags that it adds, and OpenShift's API server
  /// reads its flags from a file.
  public var showsCommandLine: Bool {
    guard source <= .installer, options.argumentsAreRead else { return false }
    return !options.isSet("openshift-config")
      || options.settings.contains { $0.origin == .installer }
  }
}
