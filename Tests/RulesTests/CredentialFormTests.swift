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

  @Test(arguments: [
    ("run.py", "username, password = credentials"), ("run.py", "def load(password: t.Any = None):"),
    ("run.js", "const password = await prompt.secret()"), ("main.go", #""token": signedToken,"#),
    ("run.ps1", "$token = Invoke-RestMethod -Method Post"),
    ("run.py", #"print(f"password={password!r}")"#),
    ("run.py", #"log(f"cannot write the Secret: {type(error).__name__}")"#),
    ("run", "#!/usr/bin/env python3\n    user, password = credentials"),
    ("run.sh", "$token = [Environment]::GetEnvironmentVariable('TOKEN')"),
    ("run.sh", #"sed -i "s/^API_KEY=.*/API_KEY=$API_KEY/" .env"#),
    ("run.sh", #"kubectl create secret generic a --from-file=password="$work/password""#),
    ("run.py", "# don't\n    text = 'a\\'b'; token = Name.Function"),
    ("run.py", "def load():\n      \"\"\"\n      :type token: RequestToken\n      \"\"\""),
    ("run.js", "run(`\n    a\n    `, {token: signedToken})"),
    ("run.sh", "grep -E 'password=|token=' log"), ("run.sh", #"echo "Token: (encrypted)""#),
    ("run.sh", #"echo "root:$PASSWORD" | chpasswd"#), ("run.sh", "echo (secret: shop-login)"),
    ("run.sh", #"echo "ssh:start"; cat /secret/users | chpasswd"#),
    ("run.sh", "jq '{allowPassword: (.allowPassword // false)}'"),
    ("app.env", "ENDPOINT_FORGOTPASSWORD=forgotPasswordDetails"),
    ("app.conf", "uri=postgres://app:PLACEHOLDER_PASSWORD@db/shop"),
  ])
  func codeIsNoCredential(_ key: String, _ line: String) throws {
    #expect(try !isReported(key, line))
  }

  @Test(arguments: [
    ("run.py", #"password = "Xk29!plain""#), ("run.js", "connect({password: 'Xk29!plain'})"),
    ("run.py", #"connect("host=db password=Xk29!plain user=app")"#),
    ("run.js", "text = `\n    password: Xk29fLq7vB3mZp8wQ4t6\n    `"),
    ("run.sh", "PASSWORD=Xk29!plain"), ("run.sh", #"echo "root:Xk29!plain" | chpasswd"#),
    ("app.conf", "password=$Xk29/7plain"),
    ("run.pl", #"$dsn = $ENV{DSN} // "host=db password=Xk29!plain";"#),
    ("run.sh", "echo start && echo -n 'root:Xk29!plain'|sudo chpasswd"),
    ("dag.py", "run(command=\"\"\"\n    export PGPASSWORD=Xk29!plain\n    \"\"\")"),
    ("run.py", "files = {'env':\n      \"\"\"\n      PASSWORD=Xk29!plain\n      \"\"\"}"),
    ("gitlab.rb", "# don't\n    ldap = YAML.load <<-'EOS'\n    password: Xk29!plain\n    EOS"),
    ("run.py", "connect('" + String(repeating: "a=b;", count: 80) + "password=Xk29!plain')"),
  ])
  func aCredentialInCode(_ key: String, _ line: String) throws {
    #expect(try isReported(key, line))
  }

  @Test func theKeyOfAFirebaseWebApplication() throws {
    let key = #""apiKey": "AIzaSy"# + String(repeating: "Xk29fLq7vB3", count: 3) + #"""#
    #expect(try !isReported("app.json", #"{\#(key), "messagingSenderId": "4711"}"#))
    #expect(try isReported("app.json", #"{\#(key), "model": "large"}"#))
    #expect(try isReported("app.json", #"{"ai": {\#(key)}, "login": {"authDomain": "a"}}"#))
    #expect(
      try isReported(
        "app.json", #"{"apiKey": "Xk29fLq7vB3mZp8wQ4t6", "messagingSenderId": "4711"}"#))
  }

  @Test func aTranslation() throws {
    #expect(try !isReported("de.properties", "login.password=Passwort"))
    #expect(try isReported("db.properties", "login.password=Passwort"))
    #expect(try isReported("nl.env", "DB_PASSWORD=correcthorse"))
    #expect(try isReported("de.properties", "login.password=Xk29fLq7vB3mZp8w"))
  }
}
