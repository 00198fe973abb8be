import Inventory
import Kubernetes
import Rules
import Testing
import Text

/// Credentials in headers and addresses, and texts that only look like them.
@Suite struct CredentialFormTests {
  private func isReported(_ key: String, _ line: String) throws -> Bool {
    let rule = try #require(Catalog.rules(named: "pods/no-credentials-in-config-maps").first)
    let text =
      "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndata:\n  \(key): |\n    \(line)\n"
    let options = ReadingOptions(now: Timestamp(seconds: 0))
    let cluster = ClusterReader.read([SourceFile(path: "a.yaml", text: text)], options: options)
    #expect(cluster.objects.count == 1)
    let left = cluster.objects.map { String(decoding: $0.file.bytes, as: UTF8.self) }.joined()
    let isFound = rule.judge(cluster).judgements.contains { $0.failure != nil }
    #expect(!isFound || !left.holds("Xk29"))
    return isFound
  }

  @Test(arguments: [
    #"curl -H "Authorization: Bearer Xk29fLq7vB3mZp8wQ4" https://shop.example"#,
    #"{"authorization": "Basic Xk29fLq7vB3mZp8wQ4=="}"#,
    "HEADERS=Authorization=Basic%20Xk29fLq7vB3mZp8wQ4%3D%3D,Scope=shop",
    "dsn: tcp://${env:DB_USER}:Xk29fLq7vB3mZp8w@db:9000/logs",
    "headers: {Authorization: Bearer Xk29fLq7vB3mZp8wQ4}",
    "url=jdbc:oracle:thin:app/Xk29fLq7vB3mZp8w@db.example:1521/shop",
  ])
  func aCredential(_ line: String) throws { #expect(try isReported("app.conf", line)) }

  @Test(arguments: [
    #"curl -H "Authorization: Bearer $TOKEN_FOR_SHOP_2026" https://shop.example"#,
    "Authorization: Bearer YOUR_PERSONAL_ACCESS_TOKEN", "Authorization: Bearer",
    "Authorization: Bearer xxxxxxxxxxxxxxxxxx", "Authorization",
    "# Authorization: Bearer Xk29fLq7vB3mZp8wQ4", "url=jdbc:oracle:thin:@//db.example:1521/shop",
    "url=jdbc:oracle:thin:app/${PASSWORD}@db.example:1521/shop", "password: password_hash",
    "Authorization: Basic BASE64_ENCODED_CREDENTIALS", "PROXY_PASS_PROD=backend:80",
    "TOKEN_1=0x6B175474E89094C44Da98b954EedeAC495271d0F", "SECRET_PROD=prod/shop/db",
    "url=jdbc:oracle:thin:scott/xxxxx@db.example:1521/shop",
    "dsn: tcp://${env:DB_USER}:${env:DB_PASSWORD}@${env:DB_HOST}:9000/logs",
    "url=postgres://${DB_USER:app}:${DB_PASSWORD}@db/shop",
    #"URL = "amqp://app:{password}@{host}/".format(password=secret)"#,
    "password=xxxx", #"api_key: "xxxxxxxx""#, "url=postgres://app:xxxx@db/shop",
  ])
  func noCredential(_ line: String) throws { #expect(try !isReported("app.conf", line)) }

  @Test(arguments: ["DB_PASSWORD_PROD", "ADMIN_PASSWORD_2", "DB_PW", "REDIS_AUTH", "JWT_KEY"])
  func aNameOfACredential(_ name: String) throws {
    #expect(try isReported("app.env", "\(name)=Xk29fLq7vB3mZp8w"))
    #expect(try !isReported("app.env", "\(name)=true"))
  }

  @Test func onlyTheAppKeyOfLaravelIsSecret() throws {
    #expect(
      try isReported("app.env", "APP_KEY=base64:Xk29fLq7vB3mZp8wQ4Xk29fLq7vB3mZp8wQ4Xk29fLq="))
    #expect(try !isReported("app.env", "APP_KEY=Xk29fLq7vB3mZp8w"))
  }

  @Test func aTranslation() throws {
    #expect(try !isReported("de.properties", "login.password=Passwort"))
    #expect(try isReported("db.properties", "login.password=Passwort"))
    #expect(try isReported("nl.env", "DB_PASSWORD=correcthorse"))
    #expect(try isReported("de.properties", "login.password=Xk29fLq7vB3mZp8w"))
  }
}
