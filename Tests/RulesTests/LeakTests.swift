import Rules
import Testing
import Text

/// A slip can move a secret to a place about which a message is written.
@Suite struct LeakTests {
  private static func pod(_ field: String) -> String {
    "{apiVersion: v1, kind: Pod, metadata: {name: a}, spec: {containers: [{name: a, image: a, \(field)}]}}"
  }

  @Test(arguments: [
    "{apiVersion: v1, kind: Secret, metadata: {name: a}, stringData: {password:hunter}}",
    "-- a/kustomization.yaml --\nsecretGenerator: [{name: a, literals: [hunter]}]",
    "-- a/kustomization.yaml --\nsecretGenerator: [{name: a, envs: [A=hunter]}]",
    "-- a/kustomization.yaml --\nsecretGenerator: [{name: a, envs: [a.env]}]\n-- a/a.env --\nA: hunter",
    pod("env: [{name: A, value:hunter}]"),
    "{apiVersion: v1, kind: Pod, metadata: {name: a}, spec: {containers: [{name: a, image: hunter2hunter2@a.org/b}]}}",
    pod("env: [{name: A, valueFrom: {secretKeyRef: {name: a, key: hunter==}}}]"),
    pod("livenessProbe: {exec: {command: [curl, 'https://hunter@example.org']}}"),
  ])
  func noMessageHasIt(_ text: String) {
    let cluster = Judged.cluster(text)
    let messages = Catalog.rules.flatMap { $0.judge(cluster).judgements }.compactMap(
      \.failure?.message)
    #expect(!messages.isEmpty)
    #expect(messages.filter { $0.holds("hunter") } == [])
  }

  @Test(arguments: [
    ("https://login.example#ann@example.com", "https://login.example#ann@example.com"),
    ("https://ann:a.b#c@example.com", "https://example.com"),
    ("https://t@a.org/b?token=t&ref=v1", "https://a.org/b?ref=v1"),
    ("https://u:p/q@r@a.org/b", "https://a.org/b"),
    ("oauth2:t@a.org/b", "a.org/b"), ("git@a.org:b/c", "git@a.org:b/c"),
    ("oci://a.org:5000/b@sha256:1", "oci://a.org:5000/b@sha256:1"), ("://@", "://"),
  ])
  func addresses(_ text: String, _ printed: String) {
    #expect(text.withoutCredentials == printed)
  }
}
