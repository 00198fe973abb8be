import Kubernetes
import Testing
import Text

@testable import Inventory

/// How many clusters and nodes the files of a repository tell of.
@Suite struct SizeOfClusterTests: ReadsRepository {
  private static func kubeadm(_ subnet: String) -> String {
    "apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\nnetworking: {podSubnet: \(subnet)}\n"
  }

  @Test(arguments: [
    ("# NOTE: single-node k3s, so both land on it", 3, true),
    ("# Single-node cluster: no affinity", 3, true),
    ("# NOTE: single-node k3s, so both land on it", 2, false),
    ("# A single-node k3s for local testing", 3, false),
    ("# We moved from the single-node k3s", 3, false),
    ("# Redpanda runs as a single-node cluster", 3, false),
  ])
  func severalFilesSayOneNode(_ remark: String, _ count: Int, _ isOne: Bool) {
    let files = (0..<count).map { ("apps/a\($0).yaml", remark + "\n" + Self.map("a\($0)")) }
    #expect((clusters(files)[""]?.limitOfOneNode != nil) == isOne)
  }

  @Test(arguments: [("we run a single machine", true), ("if you run a single machine", false)])
  func kubeadmSaysOneNode(_ remark: String, _ isOne: Bool) {
    let text = """
      apiVersion: kubeadm.k8s.io/v1beta4
      kind: InitConfiguration
      nodeRegistration:
        # \(remark)
        taints: []
      """
    #expect((clusters([("kubeadm.yaml", text)])[""]?.limitOfOneNode != nil) == isOne)
  }

  @Test func eachTemplateOfOmniIsACluster() {
    let files = ["red", "blue"].flatMap { name in
      let template =
        "kind: Cluster\nname: \(name)\nkubernetes: {version: v1.35.0}\ntalos: {version: v1.13.0}\n"
        + "---\nkind: ControlPlane\nmachines: [a]\n"
      return [("\(name)/template.yaml", template), ("\(name)/app.yaml", Self.map(name))]
    }
    #expect(read(files).clusters == ["red": ["red"], "blue": ["blue"]])
  }

  @Test func whatIsDeployedGoesToTheClusterThatItsFoldersName() {
    let files: [(String, String)] = [
      ("init/red/kubeadm.yaml", Self.kubeadm("10.1.0.0/16")),
      ("init/blue/kubeadm.yaml", Self.kubeadm("10.2.0.0/16")),
      ("argocd/web.yaml", Self.application("web", "apps/web/red")),
      ("apps/web/red/kustomization.yaml", "resources: [a.yaml]"),
      ("apps/web/red/a.yaml", Self.map("a")),
    ]
    #expect(read(files).clusters == ["red": ["a"], "blue": []])
  }

  @Test func theBaseForAnotherCloudIsNoCluster() {
    let files: [(String, String)] =
      [("base/kustomization.yaml", "resources: [a.yaml]"), ("base/a.yaml", Self.map("a"))]
      + [("aws", "../../base"), ("gke", "../../base"), ("prod", "../gke"), ("staging", "../gke")]
      .map { ("overlays/\($0)/kustomization.yaml", "resources: [\($1)]") }
    #expect(Set(read(files).clusters.keys) == ["prod", "staging"])
  }

  @Test(arguments: [("common/cni/b.yaml", ["a", "b"]), ("deploy/b.yaml", ["a"])])
  func talosFetchesManifests(_ path: String, _ names: [String]) {
    let url = "https://raw.githubusercontent.com/me/infra/refs/heads/main/" + path
    let files: [(String, String)] = [
      ("argocd/web.yaml", Self.application("web", "web")), ("web/a.yaml", Self.map("a")),
      ("talos/patch.yaml", "cluster:\n  extraManifests: [\(url)]\n"), (path, Self.map("b")),
    ]
    #expect(read(files).clusters == ["": names])
  }
}
