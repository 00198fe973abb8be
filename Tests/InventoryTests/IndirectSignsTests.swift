import Flags
import Kubernetes
import Testing
import Text
import YAML

@testable import Inventory

/// What only another file, or the place of a file, makes known.
@Suite struct IndirectSignsTests: ReadsRepository {
  private static let web = ("web.yaml", deployment("web", 2))

  @Test(arguments: [("talos-prod", "prod"), ("staging", "staging")])
  func machinesBelongToOneCluster(_ name: String, _ owner: String) {
    let template = """
      kind: Cluster
      name: \(name)
      kubernetes: {version: v1.33.0}
      talos: {version: v1.10.0}
      ---
      kind: ControlPlane
      machines: [a]

      """
    let files = [SourceFile(path: "omni/template.yaml", text: template)]
    let names: [String] = ["prod", "staging"]
    let all: [(name: String?, roots: [Root])] = names.map { (name: $0, roots: []) }
    let loose = LooseFiles(files, for: all, in: InputTree(files, named: ["."], outside: nil))
    let owners: [String] = names.indices.filter { !loose.files(of: $0).isEmpty }.map { names[$0] }
    #expect(owners == [owner])
  }

  @Test func aScriptTakesItsVersionFromAnother() throws {
    let command = "./bin/helm install db acme/mongodb --version ${V} -f db/acme.yml"
    let files: [(String, String)] = [
      ("deploy.sh", "source config.sh\n\(command)\n"), ("config.sh", "V=\"1.2.3\"\n"),
      ("db/acme.yml", "size: 3\n"), Self.web,
    ]
    let cluster = try #require(clusters(files)[""])
    let versions: [String] = cluster.releases.compactMap { $0.version?.text }
    #expect(versions == ["1.2.3"])
  }

  @Test func jsonnetWithoutPodsIsNamed() {
    let found = clusters([
      ("role.jsonnet", "{apiVersion: 'v1', kind: 'Service', metadata: {name: 'a'}}"),
      ("sources.jsonnet", "{apiVersion: 1, datasources: []}"), Self.web,
    ])
    #expect(found[""]?.inputs.deployment.missing.map(\.name) == ["role.jsonnet"])
  }

  @Test func theNamedFolderMarksNoCluster() {
    let files = [SourceFile(path: "/home/dev/agent.yaml", text: Self.pod("agent"))]
    let all: [(name: String?, roots: [Root])] = ["prod", "dev"].map {
      ($0, [Root(title: "overlays/\($0 ?? "")")])
    }
    let loose = LooseFiles(
      files, for: all, in: InputTree(files, named: ["/home/dev"], outside: nil))
    #expect(loose.files(of: 0).count == 1)
  }

  @Test func stagingHasTheVersionOfItsOwnTerraform() {
    let files = [("prod", "1.30"), ("stage", "1.31")].flatMap { name, version in
      [
        (
          "terraform/\(name)/eks.tf",
          "resource \"aws_eks_cluster\" \"a\" {\n  version = \"\(version)\"\n}\n"
        ),
        ("overlays/\(name)/kustomization.yaml", "resources: [web.yaml]\n"),
        ("overlays/\(name)/web.yaml", Self.web.1),
      ]
    }
    let versions = clusters(files).mapValues {
      $0.inputs.terraformVersions.map(\.version.description)
    }
    #expect(versions == ["prod": ["1.30"], "stage": ["1.31"]])
  }
}
