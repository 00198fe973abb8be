import Inventory
import Kubernetes
import Testing
import Text

/// No secret survives the reading, however it is listed and written.
@Suite struct RedactionTests {
  private static let canary = "S1JTRUMtY2FuYXJ5LXRoYXQtaXMtbG9uZy1lbm91Z2g="
  private static let secret =
    "{apiVersion: v1, kind: Secret, metadata: {name: a}, data: {b: \(canary)}}"
  private static let bare = "{metadata: {name: a}, data: {b: \(canary)}}"

  @Test(arguments: [
    secret,
    "apiVersion: v1\nkind: Secret\nmetadata: {name: a}\ndata:\n  b: \(canary)\n",
    "apiVersion: v1\nkind: Secret\nmetadata: {name: a}\nstringData:\n  b: |\n    \(canary)\n",
    "apiVersion: v1\nkind: Secret\nmetadata: {name: a}\nstringData:\n  b: >-\n    \(canary)\n",
    "apiVersion: v1\nkind: Secret\nmetadata: {name: a}\ndata: {\"b\": '\(canary)'}\n",
    "apiVersion: v1\nkind: Secret\nmetadata: {name: a}\nx: &x\n  b: \(canary)\ndata: *x\n",
    "apiVersion: v1\nkind: Secret\nmetadata: {name: a}\nx: &x {b: \(canary)}\ndata: {<<: *x}\n",
    "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\n---\n\(secret)\n",
    "apiVersion: v1\nkind: List\nitems:\n- \(secret)\n",
    "apiVersion: bitnami.com/v1alpha1\nkind: SealedSecret\nmetadata: {name: a}\nspec: {password: \(canary)}\n",
    "apiVersion: v1\nkind: List\nitems:\n- {apiVersion: v1, kind: List, items: [\(secret)]}\n",
    "apiVersion: v1\nkind: SecretList\nitems:\n- \(bare)\n",
    "apiVersion: v1\nkind: SecretList\nitems: [\(bare)]\n",
    "apiVersion: v1\nmetadata: {}\nitems:\n- \(secret)\n",
    "apiVersion: template.openshift.io/v1\nkind: Template\nmetadata: {name: a}\nobjects: [\(secret)]\n",
    "apiVersion: v1\nkind: Pod\nmetadata: {name: a}\nspec: {containers: [{name: a, image: 'robot$1:$9\(canary)@r.example/a:1'}]}\n",
    "[\(secret)]", "- \(secret)\n",
    "{\"apiVersion\": \"v1\", \"kind\": \"SecretList\", \"items\": [{\"data\": {\"b\": \"\(canary)\"}}]}",
  ])
  func secretsAreDropped(_ text: String) throws {
    let cluster = try cluster([("a.yaml", text)])
    let files = cluster.objects.map(\.file) + cluster.inputs.unreadable.map(\.location.file)
    for file in files { #expect(!String(decoding: file.bytes, as: UTF8.self).contains("S1JTRUM")) }
    #expect(cluster.inputs.unreadable.isEmpty)
  }

  /// A quote or a backslash that is overwritten would make the whole file unreadable.
  @Test(arguments: [
    #"A=\"redis --masterauth KRSEC9_x7Qw\"\nif"#, #"password=\"KRSEC9_x7Qw\\\" b"#,
    #"echo -----BEGIN PRIVATE KEY----- > a"#, #"requirepass Zq\u0026KRSEC7xk29Qw\n"#,
    #"-----BEGIN RSA PRIVATE KEY-----\nProc-Type: 4,ENCRYPTED\n\nKRSECvQIBADANBgkqhkiG9w0BAQEF\n"#,
    #"-----BEGIN PRIVATE KEY-----\nKRSECvQIBADANBgkqhkiG9w0BAQEFAASC\n"#,
  ])
  func whatFollowsASecretInAStringStays(_ value: String) throws {
    let text = """
      {"apiVersion": "v1", "kind": "ConfigMap", "data": {"a.sh": "\(value)"},
       "metadata": {"name": "a"}}
      """
    let cluster = try cluster([("a.json", text)])
    #expect(cluster.objects.map(\.name) == ["a"])
    for object in cluster.objects {
      #expect(!String(decoding: object.file.bytes, as: UTF8.self).contains("KRSEC"))
    }
  }

  @Test(arguments: [
    "eyJhbGciOiJSUzI1NiJ9.eyJpc3MiOiJrdWJlcm5ldGVzIn0.c2lnbmF0dXJl", "AKIAIOSFODNN7EXAMPLE",
    "--token=KRSEC-value", "LS0tLS1CRUdJTiBSU0EgUFJJVkFURSBLRVktLS0tLQo=",
  ])
  func bracketsBehindATokenStay(_ token: String) throws {
    let text =
      "apiVersion: v1\nkind: Pod\nmetadata: {name: a, annotations: {b: \(token)}}\nspec: {containers: [{name: a, image: b, args: [\(token)]}]}\n"
    let cluster = try cluster([("a.yaml", text)])
    #expect(cluster.inputs.unreadable.isEmpty && cluster.objects.count == 1)
    let left = cluster.objects.map { String(decoding: $0.file.bytes, as: UTF8.self) }.joined()
    #expect(!left.contains(token))
  }

  @Test(arguments: [
    #""check --password \"KRSEC\"""#, #""check --password \"KRSEC and more\" --user \"$USER\"""#,
    #"'check --password ''KRSEC'''"#, #""check --password 'KRSEC and more'""#,
    #""check --password=KRSEC\\""#, #""check --password=KRSEC\"a\"""#,
    #"check --password "KRSEC and more""#, #""check --password ", "last""#,
    #""mysql -p\"KRSEC\" shop""#, #"'redis-cli -a ''KRSEC'' ping'"#, #"mysql, "-pKRSEC""#,
    #""curl -u shop:KRSEC a""#, #""--dsn=shop:KRSEC@tcp(db)/shop""#,
    #"'check --password ', 'last'"#, #"'check --password "KRSEC', "b""#,
  ])
  func quotesAroundAPasswordStay(_ command: String) throws {
    let text =
      "apiVersion: v1\nkind: Pod\nmetadata: {name: a}\nspec: {containers: [{name: a, image: b, args: [\(command)]}]}\n"
    let cluster = try cluster([("a.yaml", text)])
    #expect(cluster.inputs.unreadable.isEmpty && cluster.objects.count == 1)
    let left = cluster.objects.map { String(decoding: $0.file.bytes, as: UTF8.self) }.joined()
    #expect(!left.contains("KRSEC") && !left.contains("more"))
  }
}
