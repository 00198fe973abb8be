import Foundation
import Testing

@testable import Collection

@Suite struct ScriptTests {
  @Test(arguments: Script.all.map(\.name)) func aScriptIsOneFile(_ name: String) throws {
    let script = try #require(Script.all.first { $0.name == name })
    #expect(script.text.hasPrefix("#!/bin/sh\n"))
    #expect(script.text.hasSuffix("\n"))
    #expect(!script.text.contains("\n. ./"), "every part is in it")
    let ended = try Sandbox().run(script)
    #expect(ended.code == 2)
    #expect(ended.error.hasPrefix("usage: "))
  }

  /// Whatever is after the last line that a broken connection lets through, nothing has run.
  @Test(arguments: Script.all.map(\.name)) func nothingRunsBeforeTheEnd(_ name: String) throws {
    let script = try #require(Script.all.first { $0.name == name })
    let calls = script.text.split(separator: "\n").suffix(4).filter { $0.hasPrefix("collect_") }
    let first = try #require(calls.first)
    let start = try #require(script.text.range(of: "\n\(first)\n"))
    let sandbox = try Sandbox()
    try sandbox.write("pods\n", "answers/api-resources---verbs=list")
    let part = Script(name: name, text: String(script.text[..<start.lowerBound]))
    #expect(try sandbox.run(part, "out").error.isEmpty)
    #expect(!FileManager.default.fileExists(atPath: sandbox.folder.appending(path: "out").path))
  }

  @Test func ofSystemFilesOnlyWhatRulesReadIsCollected() throws {
    let sandbox = try Sandbox()
    let files = [
      "keepalived.conf":
        "vrrp_script up {\n script \"curl -u a:canary b\"\n weight -2\n}\nnotify \"n canary\"\nscript \"P=canary a\"\n",
      "config.toml": "auth = \"canary\"\nSystemdCgroup = false\n",
      "crontab":
        "0 * * * * root P=canary /opt/etcd-backup.sh canary >> /log/etcd.log\n1 * * * * root curl canary\n",
      "fstab": "//a /b cifs pw=canary 0 0\n/swap none swap sw 0 0\n"
        + "tmpfs\t/var/lib/etcd tmpfs size=1g\n//a /b pw=canary\ntmpfs /c tmpfs noauto\n",
    ]
    for (name, text) in files { try sandbox.write(text, "answers/\(name)") }
    var text = try #require(Script.all.last?.text.components(separatedBy: "\ncollect_host\n").first)
    for folder in [" /etc/keepalived/", " /etc/containerd/", " /etc/", " /var/"] {
      text = text.replacingOccurrences(of: folder, with: " answers/")
    }
    #expect(
      try sandbox.run(Script(name: "node", text: text + "\ncopy_system_settings\n"), "out").code
        == 0)
    #expect(
      Set(try sandbox.files(in: "out").values) == [
        "vrrp_script up {\nscript curl\nweight -2\n}\n\nscript other\n",
        "\nSystemdCgroup = false\n", "/opt/etcd-backup.sh\n\n",
        "none /b cifs\n/swap none swap sw 0 0\nnone /var/lib/etcd tmpfs\n\n\n",
      ])
  }

  /// The installer of k3s writes each word in quotes, on a line of its own.
  @Test(arguments: ["'--token'", "'-t'", "'--etcd-s3-secret-key'", "--agent-token"])
  func aSecretBelowItsFlagIsRemoved(_ flag: String) throws {
    let sandbox = try Sandbox()
    let unit = "ExecStart=/bin/k3s \\\n\t\(flag) \\\n\t'Canary1a9Xb7' \\\n\t'--debug' \\\n"
    try sandbox.write(unit, "answers/unit")
    let text = try #require(Script.all.last?.text.components(separatedBy: "\ncollect_host\n").first)
    _ = try sandbox.run(Script(name: "node", text: text + "\ncopy /unit answers/unit\n"), "out")
    #expect(
      try Array(sandbox.files(in: "out").values) == [
        unit.replacing("Canary1a9Xb7", with: "REMOVEDBYKRE")
      ])
  }

  /// What is stored of a file of a host.
  func copied(_ file: String) throws -> String {
    let sandbox = try Sandbox()
    try sandbox.write(file + "\n", "answers/file")
    let text = try #require(Script.all.last?.text.components(separatedBy: "\ncollect_host\n").first)
    _ = try sandbox.run(
      Script(name: "node", text: text + "\nmkdir out\ncopy /file answers/file\n"), "out")
    return try sandbox.files(in: "out").values.joined()
  }

  @Test(arguments: [
    #"k3s server --token "canary" '--agent-token' 'canary'"#, "k3s agent -t canary",
    "rke2\nagent\n-t\ncanary", "etcd-s3-secret-key: canarycanary", #"K3S_TOKEN=a\!canary"#,
    "CLUSTER_TOKEN=canary", "RESTIC_PASSWORD=a canary", "[Global]\npassword=\"a\\\"canary\"",
    "datastore-endpoint: mysql://k3s:a/canary@tcp(db:3306)/k3s", "postgres://a:b@canary@db/k3s",
    "etcdctl --user root:canary snapshot save", "token: >-\n  a\n  canary", "  auth = \"canary1A\"",
    "- name: bgp_peers\n  value: 10.0.0.1:65000:canary:false", "kind: Secret\ndata:\n  a: canary",
    "TOKEN=https://a/b?token=canary", "password: ${A:canary}", "password:  |\n  canary",
    "credentials: |\n  dsn app:b@db/x api canary", "secret: &Zq7canary",
    "DB_DSN=user:canary@db/x", "DSN=a:b/canary@db", "a --store=b:canary@db:3306",
    "DATA_SOURCE_NAME=a:canary@(db:3306)/", "a: b:canary@unix(/run/db)/c", "- token: |\n   canary",
    "- --password\n- |\n  canary", "a: |\n  LS0tLS1CRUdJTiBQUklWQVRFIEtFWS0tLS0t\n  canary\nb: c",
    "a: |\n  Ci0tLS0tQkVHSU4gUFJJ\n  VkFURSBLRVktLS0tLQ\n  canary",
    "-----BEGIN OpenVPN Static key V1-----\ncanary\n-----END OpenVPN Static key V1-----",
  ]) func aSecretInAFileIsRemoved(_ file: String) throws {
    #expect(try !copied(file).contains("canary"))
  }

  /// The members of an object, as kubectl prints them.
  @Test(arguments: [
    #""objectset.rio.cattle.io/applied": "H4sIAAAAAAAA/canary""#,
    #""a": "--password=a\u0026canary""#,
    #""a": "env:\n- name: DB_PASSWORD\n  value: canary\n""#, #""a": "token: |\n  a\n  canary""#,
    #""a": "[OUTPUT]\n    HTTP_Passwd canary\nbindPW: canary\nrequirepass \"canary\"\n""#,
    #""a": "[\"--etcd-s3-session-token\",\"canary\"]""#, #""SECRET_KEY_BASE": "canary""#,
    #""a": "curl -H \"Authorization: Bearer canary1\" b""#, "\"a\": [\n\"--token\",\n1234\n]",
    #""a": "https://discord.com/api/webhooks/1/canary""#, #""password": 123456"#,
    "\"a\": [\n\"mysqladmin\",\n\"-pcanary\"\n]", "\"a\": [\n\"--no-token\"\n]",
    #""a": "A=amqp://u:p@mq\nDB_PASSWORD=ab@canary""#, "\"a\": \"-token\",\n\"b\": \"30s\"",
    #""a": "Ci0tLS0tQkVHSU4gUFJJVkFURSBLRVktLS0tLQcanary""#, #""a": "b:c\u0026canary@db/x""#,
    #""a": "LS0tLS1CRUdJTiBQUklWQVRFIEtFWS0tLS0t\ncanary\n""#, #""a": "MIIEvgIBADANBgkqcanary""#,
    #"        "a": "token: |\n  canary\n""#,
  ]) func anObjectStaysJSONWithoutItsSecrets(_ members: String) throws {
    let text = try copied("{\n\(members)\n}")
    #expect(!text.contains("canary"))
    _ = try JSONSerialization.jsonObject(with: Data(text.utf8))
  }

  @Test(arguments: [
    "kube-controller-manager --use-service-account-credentials --leader-elect=true",
    "  - --use-service-account-credentials\n  image: kube-controller-manager:v1.33.1",
    "- name: DB_PASSWORD\n  value: ''", "mysql --password=${PASSWORD}",
    "password: $(A)${B}", "token: {{ .Values.token }}", "curl -u admin:${PASSWORD} a",
    "url: postgres://a:$(PASSWORD)@db/a", "a:${PASSWORD}@tcp(db)/a", "psql --no-password --host db",
    #"a: ["--use-service-account-credentials", "--leader-elect"]"#,
    "basic_auth: &a\n  username: b\nc:\n  basic_auth: *a",
    #"{"pass":12,"salt":[],"a_pw":false,"b":2}"#,
    #"{"a": "--token", "b": "password:"}"#,
    #"{"a":"--token","b_pw":{}}"#, #""a": "b://c:\u003cpassword\u003e@db/d""#,
    "{\n  \"remoteRef\": {\n    \"key\": \"a\"\n  },\n  \"secretKey\": \"REDIS_PASSWORD\"\n}",
    "a:\n  token: |\n  b: c\n  d: e", "- name: A_TOKEN\n  value: |\n  b: c", "- token: |\n  b: c",
    #"{"a": "b:\n  token: |\n  c: d\n"}"#, "image: a:1.2@sha256:0123abcd",
    "credentials: &s3Creds\n  user: a",
    "name: oidc:a@example.com", "a: git::git@github.com/org/repo",
    "DB_DSN=a:${PASSWORD}@db/x", "a: https://b:8080/@c/d", "a: jdbc:oracle:thin:@db:1521/b",
  ]) func whatIsNoSecretStays(_ file: String) throws {
    #expect(try copied(file) == file + "\n")
  }

  /// Only a value that is wholly a reference stays.
  @Test(arguments: [
    "${canary", "$(canary", "$(A)canary", "${A}canary", "%{canary", "{{a}}canary", "--canary",
  ])
  func aPasswordThatStartsLikeSomethingElseIsRemoved(_ password: String) throws {
    let files = [
      "- name: DB_PASSWORD\n  value: \(password)", "password: \(password)",
      "a --password=\(password)",
      "a --password \(password)", "- --password\n- \(password)", "curl -u a:\(password) b",
      "a:\(password)@tcp(db)/a",
    ]
    for file in files { #expect(try !copied(file).contains("canary"), "\(file)") }
  }

  @Test(arguments: [
    ("secretKey: MY_OWN_SECRET", "secretKey: <removed>"),
    ("- name: SECRET\n  value: MY_OWN_1", "- name: SECRET\n  value: <removed>"),
    ("url: postgres://a:${b@db/a", "url: postgres://user:<removed>@db/a"),
    ("[\n\"--password\",\n\"'a'\"\n]", "[\n\"--password\",\n\"REMOVED_BY_KREADY\"\n]"),
    (#"["--password", "'a'"]"#, #"["--password", "REMOVED_BY_KREADY"]"#),
    (#"{"db_pw":12345678,"b":2}"#, #"{"db_pw":"REMOVED_BY_KREADY","b":2}"#),
    (#"{"password":1234,"b":2}"#, #"{"password":"REMOVED_BY_KREADY","b":2}"#),
    (#"{"a":"{\"password\":1234}"}"#, #"{"a":"{\"password\":\"REMOVED_BY_KREADY\"}"}"#),
    (#"{"a":"b://c:d@e","f":"H4sIAAA","#, #"{"a":"b://user:REMOVED_BY_KREADY@e","f":"REMOVED","#),
    ("password: &a b\nc: *a", "password: &a REMOVED_BY_KREADY\nc: *a"),
    ("- name: A_PASSWORD\n  value: &a b", "- name: A_PASSWORD\n  value: &a REMOVED_BY_KREADY"),
    ("basic_auth: # a b\n  username: c", "basic_auth: # <removed>\n  username: c"),
  ]) func onlyTheSecretIsReplaced(_ file: String, _ stored: String) throws {
    #expect(try copied(file) == stored + "\n")
  }

  @Test(arguments: ["", "\n", "\n\n"])
  func theCertificateBesideAKeyStays(_ gap: String) throws {
    let certificate = "-----BEGIN CERTIFICATE-----\nkeep\n-----END CERTIFICATE-----\n"
    let key = "-----BEGIN EC PRIVATE KEY-----\ncanary\n-----END EC PRIVATE KEY-----\n"
    let stored = try copied(
      "tls.crt: " + Data((certificate + gap + key).utf8).base64EncodedString())
    let bytes = try #require(Data(base64Encoded: String(stored.dropFirst(9).dropLast())))
    let text = String(decoding: bytes, as: UTF8.self)
    #expect(text.hasPrefix(certificate))
    #expect(!text.contains("canary"))
  }

  @Test(arguments: 0..<9) func aKeyInTwoLayersOfBase64IsRemoved(_ offsets: Int) throws {
    func encoded(_ text: String, after blanks: Int) -> String {
      Data((String(repeating: " ", count: blanks) + text).utf8).base64EncodedString()
    }
    let key = "-----BEGIN EC PRIVATE KEY-----\n" + String(repeating: "canary", count: 20)
    let value = encoded(encoded(key, after: offsets / 3), after: offsets % 3)
    #expect(try copied("a: \(value)") == "a: LS0tLS1CRUdJTiBQUklWQVRFIEtFWS0tLS0t\n")
  }

  @Test(arguments: [0, 20, 25, 30, 35]) func aKeyInWrappedBase64IsRemoved(_ blanks: Int) throws {
    let key = "-----BEGIN EC PRIVATE KEY-----\n" + String(repeating: "canary", count: 20)
    let file = String(repeating: " ", count: blanks) + Data(key.utf8).base64EncodedString()
    let value = Data(file.utf8)
      .base64EncodedString(options: [.lineLength76Characters, .endLineWithLineFeed])
      .replacingOccurrences(of: "\n", with: "\\n")
    let text = try copied("{\n  \"a\": \"\(value)\"\n}")
    #expect(text == "{\n  \"a\": \"LS0tLS1CRUdJTiBQUklWQVRFIEtFWS0tLS0t\"\n}\n")
  }

  /// kubectl 1.24 fails for each API that is down, and 1.34 for none.
  @Test(
    arguments: ["metrics.k8s.io", "external.metrics.k8s.io", "projectcalico.org"], [true, false])
  func onlyAMetricsAPIMayBeDown(_ group: String, _ fails: Bool) throws {
    let sandbox = try Sandbox()
    var answers = [
      "api-resources---verbs=list": "secrets\n", "get-secrets": Answers.secrets, "get-nodes": "",
      "config-view": Answers.kubeconfig,
    ]
    if fails {
      answers["api-resources---verbs=list.fails"] = ""
      answers["api-resources-"] = ""
      answers["api-resources-.error"] = """
        error: unable to retrieve the complete list of server APIs: \(group)/v1beta1: the server is \
        currently unable to handle the request
        """
    } else {
      answers["get-apiservices"] = "v1beta1.\(group)   a/b   False (ServiceNotFound)   68s\n"
    }
    for (name, text) in answers { try sandbox.write(text, "answers/\(name)") }
    let ended = try sandbox.run(try #require(Script.all.first), "out")
    let isWhole = group.hasSuffix("metrics.k8s.io")
    #expect(ended.error.hasSuffix("kready audit --complete out/\n") == isWhole)
    #expect(try (sandbox.files(in: "out/objects")["not-read.txt"] == nil) == isWhole)
  }

  /// After an error, kubectl prints what it has: an empty list, or the first pages.
  @Test func aKindThatKubectlFailsToListIsNamed() throws {
    let sandbox = try Sandbox()
    let script = try #require(Script.all.first)
    try sandbox.write("pods\nservices\n", "answers/api-resources---verbs=list")
    try sandbox.write(Answers.pods, "answers/get-pods")
    try sandbox.write("{\n    \"items\": [],\n    \"kind\": \"List\"\n}\n", "answers/get-services")
    try sandbox.write(Answers.secrets, "answers/get-secrets")
    try sandbox.write("", "answers/get-nodes")
    try sandbox.write(Answers.kubeconfig, "answers/config-view")
    #expect(try sandbox.run(script, "out").error.hasSuffix("kready audit --complete out/\n"))
    #expect(try sandbox.files(in: "out/objects").keys.sorted() == ["pods.json", "secrets.yaml"])

    for kind in ["pods", "services", "secrets"] {
      try sandbox.write("", "answers/get-\(kind).fails")
    }
    let ended = try sandbox.run(script, "out")
    #expect(ended.error.hasPrefix("not read: pods\nnot read: services\nnot read: secrets\n"))
    #expect(ended.error.hasSuffix("kready audit out/\n"))
    let list = "These kinds could not be read from the cluster.\npods\nservices\nsecrets\n"
    #expect(try sandbox.files(in: "out/objects") == ["not-read.txt": list])
  }

  @Test func aClusterIsCollectedWithoutItsSecrets() throws {
    let sandbox = try Sandbox()
    try sandbox.write(
      "events\npods\nsecrets\nconfigmaps\nservices\ndeployments.apps\n",
      "answers/api-resources---verbs=list")
    try sandbox.write(Answers.pods, "answers/get-pods")
    try sandbox.write(Answers.configMaps, "answers/get-configmaps")
    try sandbox.write("{\n    \"items\": [],\n    \"kind\": \"List\"\n}\n", "answers/get-services")
    try sandbox.write(Answers.secrets, "answers/get-secrets")
    try sandbox.write("node/w-1\n", "answers/get-nodes")
    try sandbox.write(#"{"kubeletconfig":{"maxPods":110,"tlsMinVersion":""}}"#, "answers/raw")
    try sandbox.write(Answers.kubeconfig, "answers/config-view")

    let ended = try sandbox.run(try #require(Script.all.first), "out/")
    #expect(ended.code == 0)
    #expect(ended.error.contains("Keep the folder confidential"))
    #expect(ended.error.contains("not read: deployments.apps\n"))
    #expect(
      ended.error.hasSuffix("Not all of the cluster could be read. Then: kready audit out/\n"))
    let files = try sandbox.files(in: "out")
    #expect(
      files.keys.sorted() == [
        "hosts/w-1/var/lib/kubelet/config.yaml", "kubeconfig.json", "objects/configmaps.json",
        "objects/not-read.txt", "objects/pods.json", "objects/secrets.yaml",
      ])
    for (name, text) in files {
      #expect(!text.contains("canary"), "\(name): \(text)")
      if name.hasSuffix(".json") {
        #expect(throws: Never.self, "\(name)") {
          try JSONSerialization.jsonObject(with: Data(text.utf8))
        }
      }
    }
    let all = files.values.joined()
    for number in 1...15 { #expect(all.contains("keep-\(number)."), "keep-\(number)") }
    #expect(
      files["hosts/w-1/var/lib/kubelet/config.yaml"]
        == #"{"apiVersion":"kubelet.config.k8s.io/v1beta1","kind":"KubeletConfiguration","#
        + "\"maxPods\":110,\"tlsMinVersion\":\"\"}\n")
    let again = try sandbox.run(try #require(Script.all.first), "out")
    #expect(again.code == 0)
    #expect(try sandbox.files(in: "out") == files)
  }

  /// It runs on any Linux host and finds little on one without Kubernetes.
  @Test(.enabled(if: FileManager.default.fileExists(atPath: "/proc/self/cmdline")))
  func aHostIsCollectedBelowItsName() throws {
    let sandbox = try Sandbox()
    let script = try #require(Script.all.first { $0.name == "node" })
    let ended = try sandbox.run(script, "out", "w-1")
    #expect(ended.code == 0, "\(ended.error)")
    #expect(ended.error.hasSuffix("Then: kready audit --complete FOLDER\n"))
    let files = try sandbox.files(in: "out")
    #expect(files.keys.allSatisfy { $0.hasPrefix("hosts/w-1/") })
    #expect(files.values.allSatisfy { !$0.contains("PRIVATE KEY-----\nM") })
  }
}
