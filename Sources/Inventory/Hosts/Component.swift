public import Flags
public import Kubernetes
public import Text

/// A control-plane or node component on one host, with its effective options.
public struct Component: Sendable {
  /// The kind of input that the component is from, best first.
  public enum Source: Int, Sendable, Comparable {
    case staticPod, unit, process, workload, installer, environment, configuration

    public static func < (a: Source, b: Source) -> Bool { a.rawValue < b.rawValue }
  }

  public let program: Program
  public internal(set) var host: String
  public let options: Options
  public let version: Version?
  /// Whether only the cluster's version is known, which proves nothing about version skew.
  var hasVersionOfCluster = false
  public let source: Source
  /// The word that names the program, or the document that configures it.
  public let location: Location
  /// Mistakes in the command line that keep the component from starting.
  public let problems: [Problem]
  /// The pod that runs it, when it is one.
  public let pod: PodTemplate?
  /// Its container in that pod, which may have sidecars and init containers too.
  public var container: Container? {
    let all = pod?.containers.filter { $0.role == .main } ?? []
    // One pod can run a program twice, so only the place of the command tells.
    let place = location.outermost
    return all.last {
      let start = $0.location.outermost
      return start.path == place.path && start.offset <= place.offset
    } ?? all.first
  }

  /// Whether the command line is all that the component is started with.
  public let isComplete: Bool
  /// What the input shows of the running process, in addition to the file that starts it.
  public let accounts: [Account]
  /// Whether an installer describes it for control-plane hosts that it does not name.
  public internal(set) var isForControlPlane = false
  /// What this kubelet has on top of the settings for all nodes.
  public internal(set) var overrides: KubeletOverrides?
  /// The configurations that its installer writes for it.
  var files: [Object] = []

  /// A mistake in a command line or file, with its place.
  public typealias Problem = CommandLine.Problem

  /// What another input shows of the same component.
  public struct Account: Sendable {
    public let source: Source
    /// Its options, with those of the same configuration file.
    public let options: Options
    public let version: Version?
    /// Whether it lacks options only because its end was cut off.
    public let isCut: Bool
    /// Whether words may have lost their quotes.
    public let isExact: Bool
    /// Whether the variables of the process are known too.
    public let hasEnvironment: Bool
    public let location: Location
  }

  public init(
    program: Program, host: String, options: Options, version: Version?, source: Source,
    location: Location, problems: [Problem] = [], pod: PodTemplate? = nil,
    accounts: [Account] = [], isComplete: Bool = false
  ) {
    self.program = program
    self.host = host
    self.options = options
    self.version = version
    self.source = source
    self.location = location
    self.problems = problems
    self.pod = pod
    self.accounts = accounts
    self.isComplete = isComplete
  }

  /// The effective option, whether set or default.
  public subscript(option: String) -> Option { options[option] }

  /// `kube-apiserver on cp-1`
  public var title: String { "\(program.rawValue) on \(host)" }
}
