import Flags
public import Kubernetes
public import Survival
import Text

extension PlacementFacts {
  /// What stands where, to try what fails and what can be drained.
  public var state: ClusterState { cluster.cache.state.value { ClusterState(cluster.objects) } }

  /// The same, ready to be tried on a copy.
  public var simulation: Simulation { cluster.cache.simulation.value { Simulation(state) } }

  /// Whether the inputs show pods on their nodes.
  public var hasRunningPods: Bool { state.pods.contains { $0.node != nil } }

  /// Whether the pods of nodes that fail together are replaced, as far as the node controller decides.
  public func keepsEvicting(without nodes: [ClusterNode]) -> Bool {
    let names = Set(nodes.map(\.name))
    let lost = state.nodes.indices.filter { names.contains(state.nodes[$0].name) }
    return state.nodesWithoutEvictions(losing: lost) == 0
  }

  /// When the cluster acts on nodes that fail, by its flags or else its version.
  public var failureClock: FailureClock {
    var clock = FailureClock()
    func seconds(_ program: Program, _ flag: String) -> Int? {
      cluster.components(program).first?[flag].seconds.map { Int(max(0, min($0, 1e9))) }
    }
    if let version = cluster.version, version < Version(major: 1, minor: 32) { clock.grace = 40 }
    clock.grace = seconds(.kubeControllerManager, "node-monitor-grace-period") ?? clock.grace
    clock.patience =
      cluster.components(.kubeAPIServer).first?["default-unreachable-toleration-seconds"].value
      .flatMap { Int($0) }.map { max(0, min($0, 1_000_000_000)) } ?? clock.patience
    return clock
  }
}
