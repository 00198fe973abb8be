import Inventory
import Kubernetes
import Rules
import Testing
import Text

/// What the messages and titles of findings name.
@Suite struct NamesInMessagesTests {
  @Test func messagesNameWhatTheFileNames() throws {
    let version =
      "{apiVersion: config.openshift.io/v1, kind: ClusterVersion, metadata: {name: version}, "
      + "spec: {desiredUpdate: {version: 4.9.21}}}"
    let old = try #require(Judged.failures("versions/supported", version).first)
    #expect(old.message.contains("OpenShift 4.9"))
    let pod =
      "{apiVersion: v1, kind: Pod, metadata: {name: a}, spec: {containers: "
      + "[{name: a, image: a, args: ['--ice-server=turn://shop:Zu7kkq9Lm@turn.example']}]}}"
    let leak = try #require(Judged.failures("pods/no-literal-credentials", pod).first)
    #expect(leak.message.hasSuffix("--ice-server"))
  }

  @Test func noKindOfVolumeIsProposedForAnother() throws {
    let text =
      "{apiVersion: v1, kind: PersistentVolume, metadata: {name: a}, "
      + "spec: {storageos: {secretName: b}}}"
    #expect(
      try Judged.failures("input/known-fields", text).map(\.message) == [
        "has the unknown field spec.storageos.secretName"
      ])
  }

  @Test func podsWaitForTheirKubelet() throws {
    let text =
      "{apiVersion: v1, kind: Pod, metadata: {name: a, deletionTimestamp: 2026-11-01T08:00:00Z}, "
      + "spec: {nodeName: w-1, containers: [{name: a, image: a}]}}"
    #expect(
      try Judged.failures("objects/finished-deletions", text).first?.message.hasSuffix(
        "the kubelet on w-1 has not stopped it") == true)
  }

  @Test func whatHasNoNamespaceIsTitledWithoutOne() throws {
    let text =
      "{apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRoleBinding, "
      + "metadata: {name: a, namespace: shop}}"
    let cluster = Judged.cluster(text)
    #expect(cluster.objects.map(\.title) == ["ClusterRoleBinding/a"])
  }
}
