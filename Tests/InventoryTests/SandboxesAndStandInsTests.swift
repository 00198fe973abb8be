import Testing
import Text

@testable import Inventory

/// What only stands beside production, or in the place of a credential.
@Suite struct SandboxesAndStandInsTests: ReadsRepository {
  private static let list = "resources: [a.yaml]\n"

  @Test(arguments: [
    ("devbox", "For development only", false), ("devops", "Tools for development", true),
    ("cache", "Debug logs are for development only", true),
  ])
  func aSandboxNeedsNameAndComment(_ folder: String, _ comment: String, _ isJudged: Bool) {
    let application = """
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: shop, namespace: argocd}
      spec:
        source: {repoURL: "https://git.acme.io/shop.git", path: k8s/shop}
        destination: {server: "https://kubernetes.default.svc", namespace: shop}

      """
    let own = "# \(comment)\n\(Self.deployment("db", 1))---\n\(Self.map("extra"))"
    let files: [(String, String)] = [
      ("argo/shop.yaml", application), ("Makefile", "up:\n\tkubectl apply -k k8s/\(folder)\n"),
      ("k8s/shop/kustomization.yaml", Self.list), ("k8s/shop/a.yaml", Self.deployment("web", 2)),
      ("k8s/\(folder)/kustomization.yaml", Self.list), ("k8s/\(folder)/a.yaml", own),
    ]
    let names: [String] = read(files).clusters.values.flatMap { $0 }
    #expect(names.contains("extra") == isJudged)
  }

  @Test func draftsAreNoApplication() {
    #expect(SetAside.folder(in: "k8s/drafts/a.yaml") == "drafts")
    #expect(SetAside.folder(in: "apps/drafts/a.yaml") == nil)
  }

  @Test(arguments: [
    ("LOGIN   = options.login", 0), ("LOGIN = 'k8Rw2xQv'", 1), ("OLD_LOGIN = options.login", 1),
  ])
  func aComputedConstantIsNoPassword(_ line: String, _ count: Int) {
    let bytes = Array("\(line)\nconnect(password=LOGIN, port=1)\n".utf8)
    #expect(NamedValues.found(in: bytes, bytes.indices).count == count)
  }

  @Test(arguments: [("{body}", true), ("%s", true), ("$BODY", true), ("KRAP", false)])
  func aFormatStringIsNoKey(_ body: String, _ isNone: Bool) {
    let text = "-----BEGIN PRIVATE KEY-----\n\(body)\n-----END PRIVATE KEY-----\n"
    #expect(textualSecrets(Array(text.utf8)).isEmpty == isNone)
  }

  @Test(arguments: [
    ("LOGIN_PLACEHOLDER", false), ("smtp_pass", false), ("smtp_pass71", true), ("db_pass", true),
  ])
  func aDescriptionIsNoPassword(_ value: String, _ isOne: Bool) {
    #expect(LiteralCredential.isOne(name: "RELAY_PASSWORD", value: value) == isOne)
  }
}
