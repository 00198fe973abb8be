import Kubernetes
import Testing
import Text
import YAML

@testable import Inventory

/// The values with which commands, Terraform and helmfiles install charts.
@Suite struct ScriptedReleasesTests: ReadsRepository {
  private static let values = ("db/values.yaml", "auth: {enabled: false, password: a}\nsize: 1\n")

  private static func terraform(_ lines: String) -> String {
    "resource \"helm_release\" \"a\" {\n  chart = \"mongodb\"\n  \(lines)\n}\n"
  }

  private static func task(_ more: String) -> String {
    "kubernetes.core.helm: {name: db, release_namespace: shop, chart_ref: acme/mongodb, chart_version: 1.2.3, \(more)}\n"
  }

  @Test(arguments: [
    (task("values: {size: 1}"), 1), (task("values: {size: 1}") + "  when: wanted", 0),
    (task("values: {size: 1}") + "- " + task("values: {size: 3}"), 0),
    ("hosts: staging\n  tasks:\n  - " + task("values: {size: 1}"), 0),
    (task("values: {size: 1}, state: absent"), 0), (task("values: '{{ chosen }}'"), 0),
    (task("values: \"{{ lookup('file', 'db/values.yaml') | from_yaml | combine(more) }}\""), 0),
  ])
  func onlyCertainTasksAreJudged(_ task: String, _ count: Int) throws {
    #expect(try releases(("roles/db/tasks/main.yml", "- " + task)).count == count)
  }

  @Test(arguments: [
    ("roles: [{role: db, when: wanted}, {name: db}]", 1),
    ("roles: [{role: db, when: wanted | default(true) | bool}]", 1),
    ("roles: [{role: db, when: inventory_hostname == groups.masters.0}]", 1),
    ("tasks: [{include_tasks: chart.yml, when: wanted}]", 1), ("roles: [db]", 1),
    ("roles: [{role: db, when: wanted}]", 0),
    ("roles: [{role: db, when: wanted}, {role: db}]", 1), ("roles: [{role: d, when: wanted}]", 1),
    ("tasks: [{when: wanted, block: [{include_role: {name: db}}]}]", 0),
    ("tasks: [{include_tasks: roles/db/tasks/chart.yml, when: wanted}]", 0),
  ])
  func aConditionOnARoleCounts(_ play: String, _ count: Int) throws {
    let task = ("roles/db/tasks/chart.yml", "- " + Self.task("values: {size: 1}"))
    #expect(try releases(task, ("site.yml", "- hosts: all\n  \(play)")).count == count)
  }

  @Test(arguments: [
    ("definition: {kind: Deployment, spec: {selector: {}}}", 1),
    ("definition: {kind: Deployment, spec: {selector: {}}}, state: absent", 0),
    ("definition: {kind: Deployment, spec: {replicas: 0}}", 0), ("definition: {kind: Service}", 0),
  ])
  func workloadsInTasksAreNamed(_ module: String, _ count: Int) throws {
    let task = ("roles/db/tasks/main.yml", "- kubernetes.core.k8s: {\(module)}")
    let cluster = try #require(clusters([task, ("web.yaml", Self.deployment("web", 2))])[""])
    #expect(cluster.inputs.deployment.missing.count { $0.kind == .tasks } == count)
  }

  private func releases(_ files: (String, String)...) throws -> [ChartRelease] {
    try #require(clusters(files + [Self.values, ("web.yaml", Self.deployment("web", 2))])[""])
      .releases
  }

  @Test(arguments: [
    ("db/install.sh", "helm upgrade -i db bitnami/mongodb -n shop -f values.yaml --version 1.2.3"),
    (
      "deploy.sh",
      "helm -n shop install db acme/mongodb \\\n --values=$DIR/db/values.yaml --version=1.2.3"
    ),
    (
      "db/README.md",
      "Run `helm install --name db --namespace shop --version 1.2.3 -f values.yaml stable/mongodb`."
    ),
    (
      "db/main.tf",
      """
      resource "helm_release" "a" {
        name      = "db"
        namespace = "shop"
        chart     = "mongodb"
        version   = "1.2.3"
        values    = [file("${path.module}/values.yaml")]
      }
      """
    ),
    (
      "helmfile.yaml",
      """
      repositories: [{name: acme, url: "https://charts.example"}]
      releases:
      - {name: db, namespace: shop, chart: acme/mongodb, version: 1.2.3, values: [db/values.yaml]}
      """
    ),
    ("db/playbook.yml", "- tasks:\n  - " + task("values_files: [values.yaml]")),
    (
      "db/playbook.yml",
      "- block:\n  - " + task("values: \"{{ lookup('file', 'values.yaml') | from_yaml }}\"")
    ),
  ])
  func aReleaseIsRead(_ path: String, _ text: String) throws {
    let found = try releases((path, text))
    #expect(found.map(\.object.title) == ["shop/Release/db"])
    let release = try #require(found.first)
    #expect(release.chart == "mongodb")
    #expect(release.version?.text == (path.hasSuffix(".md") ? nil : "1.2.3"))
    #expect(release.values["auth"]["enabled"].node?.bool == false && release.showsAllValues)
    #expect(release.location.path == "db/values.yaml")
  }

  @Test(arguments: [
    ("install.sh", "helm install db acme/mongodb -f db/values.yaml -f private.yaml"),
    ("install.sh", "helm install db acme/mongodb -f db/values.yaml $FLAGS"),
    ("install.sh", "helm diff upgrade db acme/mongodb -f db/values.yaml"),
    ("install.sh", "helm install db ./mongodb -f db/values.yaml"),
    ("install-staging.sh", "helm install db acme/mongodb -f db/values.yaml"),
    ("db/cache/install.sh", "helm install cache acme/redis -f values.yaml"),
    ("README.md", "helm install db bitnami/mongodb"),
    ("README.md", "## Local development\nhelm install db acme/mongodb -f db/values.yaml"),
    ("Makefile", "db:\n\thelm install db acme/mongodb -n dev -f db/values.yaml"),
    ("db/install.sh", "cd prod\nhelm install db acme/mongodb -f values.yaml"),
    ("install.sh", "helm install cache acme/redis; cat -f db/values.yaml"),
    ("install.sh", "helm install db acme/mongodb -f db/values.yaml --verify -f private.yaml"),
    ("README.md", "## Testing\n### Database\nhelm install db acme/mongodb -f db/values.yaml"),
    (
      ".github/workflows/a.yml",
      "run: >\n  helm upgrade db acme/mongodb -f db/values.yaml\n  -f b.yaml"
    ),
    (
      ".github/workflows/a.yml",
      "  staging:\n    run: helm upgrade db acme/mongodb -f db/values.yaml"
    ),
    ("db/a.tf", terraform("values = [file(var.a ? \"values.yaml\" : \"b.yaml\")]")),
    ("db/a.tf", terraform("values = [file(\"values.yaml\"), var.more]")),
    ("db/a.tf", terraform("values = [file(\"values.yaml\")]\n  dynamic \"set\" {\n  }")),
  ])
  func otherCommandsShowNoValues(_ path: String, _ text: String) throws {
    #expect(try releases((path, text)).isEmpty)
  }

  @Test func settingsWinOverFilesAndKeepNoSecret() throws {
    let command = "helm install db acme/mongodb --set auth.enabled=true,auth.password=s3cret"
    let values = try #require(releases(("a.sh", command + " -f db/values.yaml")).first).values
    #expect(values["auth"]["enabled"].node?.bool == true)
    #expect(values["auth"]["password"].node.isUnknown)
    #expect(values["size"].node?.int == 1)
  }

  @Test func aFileOfValuesCountsOnce() throws {
    let command = "db acme/mongodb -f db/values.yaml"
    let found = try releases(
      ("README.md", "helm install \(command) --version 1.0.0"),
      ("deploy.sh", "helm upgrade \(command) --version 2.0.0"))
    #expect(found.map(\.version?.text) == ["2.0.0"])
  }

  @Test func aFurtherFileIsForProduction() throws {
    let command = "helm install db acme/mongodb -f db/values.yaml"
    let found = try releases(
      ("README.md", "\(command)\n\(command) -f prod.yaml\nhelm install a acme/redis -f prod.yaml"),
      ("prod.yaml", "size: 3"))
    #expect(found.map(\.chart) == ["mongodb", "redis"])
    #expect(found.map { $0.values["size"].node?.int } == [3, 3])
  }

  @Test(arguments: ["--password s3cret", "--set 'a=b s3cret'", "--set a=$(cat s3cret | tr a b)"])
  func theValueOfAFlagIsNoName(_ flag: String) throws {
    let found = try releases(("a.sh", "helm install \(flag) acme/mongodb -g -f db/values.yaml"))
    #expect(found.map(\.object.name) == ["mongodb"])
  }

  @Test(arguments: [
    "set = [{ name = \"size\", value = 3 }]", "set {\n    name = \"size\"\n    value = 3\n  }",
  ])
  func settingsOfTerraformWin(_ setting: String) throws {
    let text = Self.terraform("values = [\"${file(\"values.yaml\")}\"]\n  " + setting)
    #expect(try #require(releases(("db/a.tf", text)).first).values["size"].node?.int == 3)
    let open = text.replacing("value = 3", with: "value = var.size")
    #expect(try #require(releases(("db/a.tf", open)).first).values["size"].node.isUnknown)
  }

  @Test(arguments: [
    ("V=\"1.2.3\" # pinned", "1.2.3"), ("# V=1.0.0\nexport V=1.2.3", "1.2.3"),
    ("V=1.2.3\nV=$1", nil), ("V=${V:-1.2.3}", nil), ("OTHER_V=1.2.3", nil),
    ("echo Usage: V=1.2.3 ./a.sh", nil), ("V=1.2.3\nsource a.env", nil),
  ])
  func aVersionIsTakenFromItsOnlyAssignment(_ lines: String, _ version: String?) throws {
    let action = "if helm status db; then DO=upgrade; else DO=install; fi"
    let command = "helm \"$DO\" db acme/mongodb -f db/values.yaml --version \"${V}\""
    let found = try releases(("a.sh", "\(lines)\n\(action)\n\(command)"))
    #expect(found.map(\.version?.text) == [version])
  }

  @Test(arguments: [("$SITE.yaml", 1), ("dev/$SITE.yaml", 0), ("missing.yaml", 0)])
  func aPinnedVersionIsJudgedIfAVariableChoosesTheValues(_ file: String, _ count: Int) throws {
    let found = try releases(("a.sh", "helm install db acme/mongodb -f \(file) --version 1.2.3"))
    #expect(found.count == count && found.allSatisfy { !$0.showsAllValues })
  }

  @Test func commandsThatDisagreeProveNeitherValue() throws {
    let command = "db acme/mongodb -f db/values.yaml --version"
    let found = try releases(
      ("install.sh", "helm install \(command) 1.0.0"),
      ("upgrade.sh", "helm upgrade \(command) 2.0.0 --set auth.enabled=true"))
    #expect(found.map(\.version?.text) == [nil])
    #expect(found.map(\.values["auth"]["enabled"].node.isUnknown) == [true])
  }
}
