public import Kubernetes
import Text
import YAML

/// Tells what runs for developers beside production, such as the namespace `shop-dev` beside `shop`.
struct DevelopmentCopies: Sendable {
  /// How many folders all objects have in common: where the input lies says nothing.
  private var common = 0
  /// The rest of the path of each folder.
  private var folders: [Substring: [Substring]] = [:]
  /// What `contains` says of the objects that it was made from.
  private var answers: [ObjectIdentifier: Bool] = [:]
  /// The kinds and names of the unmarked workloads.
  private var originals: Set<String> = []
  /// The words of the names, namespaces and folders of the unmarked workloads, without `prod`.
  private var known: Set<[Substring]> = []
  /// The images of the workloads that nothing marks.
  private var images: Set<String> = []
  /// What stands before `production` in names: `shop` of `shop-production-web`.
  private var stems: Set<[Substring]> = []
  /// What stands before `-prod` in the paths of files: `web/deployment` of `web/deployment-prod.yaml`.
  private var fileStems: Set<Substring> = []
  private var namesProduction = false
  private var isMostlyProduction = false
  private let atStageHosts: Set<ObjectIdentifier>
  private let disk = DiskTree()

  private static let certain: Set<Substring> = [
    "dev", "development", "staging", "stg", "uat", "preprod", "preproduction", "testnet", "devnet",
    "previewnet", "sepolia", "holesky", "hoodi",
  ]
  /// `link-preview` and `speed-test` are applications, unless `link` and `speed` are there too.
  private static let possible: Set<Substring> = [
    "test", "testing", "preview", "demo", "sandbox", "stage", "qa", "debug",
  ]

  private static let channels = ["-alpha", "-next"]

  init(_ objects: [Object], atStageHosts: Set<ObjectIdentifier>) {
    self.atStageHosts = atStageHosts
    for folder in Set(objects.map(\.folder)) { folders[folder] = parts(of: folder) }
    if let first = folders.values.first {
      common = folders.values.map { zip($0, first).prefix { $0 == $1 }.count }.min() ?? 0
    }
    folders = folders.mapValues { [common] in Array($0.dropFirst(common)) }
    namesProduction = objects.contains { places(of: $0).contains(where: Self.isProduction) }
    let unmarked = objects.filter { !isMarked($0) }
    known = Set(
      unmarked.flatMap { [$0.name[...]] + places(of: $0) }.map { name in
        Self.withoutProduction(name.pieces("-"))
      })
    images = Set(
      unmarked.filter { !Self.hasStage($0) && !Self.channels.contains(where: $0.name.hasSuffix) }
        .compactMap(Self.image))
    stems = Set(objects.compactMap { Self.stem(of: $0, before: ["prod", "production"]) })
    fileStems = Set(objects.compactMap { Self.fileStem(of: $0, before: ["prod", "production"]) })
    // Beside `planet` and `planet-dev`, `seattle-dev` is for developers too.
    isMostlyProduction =
      unmarked.count * 2 > objects.count
      || folders.values.joined().filter { $0.holds("-") }.contains(where: hasTwin)
    originals = Set(unmarked.map(Self.source))
    for object in plainTwins(among: objects) + copiesForTilt(among: unmarked) {
      answers[ObjectIdentifier(object)] = true
    }
    for object in objects { answers[ObjectIdentifier(object)] = contains(object) }
  }

  /// `shop-db` in `shop.yaml` beside `shop-db-prod` in `shop-prod.yaml`, if there are several such pairs.
  private func plainTwins(among objects: [Object]) -> [Object] {
    var keys: Set<String> = []
    for object in objects where object.name.holds("-prod") && object.spec["replicas"]?.int != 0 {
      guard let stem = Self.fileStem(of: object, before: ["prod", "production"]) else { continue }
      let name = object.name.pieces("-").filter { !$0.isCalledProduction }.joined(separator: "-")
      keys.insert("\(stem.dropLast()) \(object.namespace ?? "") \(name)")
    }
    if keys.count < 2 { return [] }
    let twins = objects.filter { object in
      let stem = object.file.path.dropLast(object.file.path.lastPiece(".").count + 1)
      return keys.contains("\(stem) \(object.namespace ?? "") \(object.name)")
        && !object.isMarkedForProduction
        && !object.labels.pairs.contains { $0.value.isCalledProduction }
    }
    return twins.count > 1 ? twins : []
  }

  /// The workloads in a folder `tilt` that another folder has too. Any other may be an application
  /// of that name.
  private func copiesForTilt(among objects: [Object]) -> [Object] {
    func isInFolder(_ object: Object) -> Bool { folders[object.folder]?.contains("tilt") == true }
    let copies: [Object] = objects.filter { isInFolder($0) && !$0.isMarkedForProduction }
    if copies.isEmpty { return [] }
    let others: Set<String> = Set(objects.filter { !isInFolder($0) }.map { $0.title })
    return copies.filter { others.contains($0.title) }
  }

  func contains(_ object: Object) -> Bool {
    if let answer = answers[ObjectIdentifier(object)] { return answer }
    if Self.isOfPullRequest(object.name) || Self.isOfPullRequest(object.namespace ?? "") {
      return true
    }
    if Self.isProduction(object.name[...]) || Self.isProduction((object.namespace ?? "")[...]) {
      return false
    }
    if atStageHosts.contains(ObjectIdentifier(object)) { return true }
    // Without manifests of its own, production may be the copy for the main branch.
    if namesProduction, ["BRANCH", "PR_NUM", "REF_SLUG"].contains(where: object.name.holds),
      !places(of: object).contains(where: Self.isProduction)
    {
      return true
    }
    if isMostlyProduction, object.namespace?.holds("smoke-test") == true { return true }
    // Who audits a staging environment by itself wants it judged like production.
    return (isMostlyProduction || namesProduction || originals.contains(Self.source(of: object)))
      && isMarked(object)
      || places(of: object).contains(where: hasTwin)
      // `shop-sandbox` in the namespace `shop` may be the part that runs the code of its users.
      || object.name != "\(object.namespace ?? "")-sandbox" && hasTwin(object.name[...])
      || hasJoinedTwin(object.name) || isChannel(object)
      || Self.hasStage(object) && Self.image(of: object).map(images.contains) == true
      || Self.stem(of: object, before: ["staging", "uat", "preprod"]).map(stems.contains) == true
      || Self.fileStem(of: object, before: ["staging", "dev"]).map(fileStems.contains) == true
      // `login-staging-db` in `login-staging.yaml`, where other files are named for production.
      || !fileStems.isEmpty && object.name.holds("-staging")
        && Self.fileStem(of: object, before: ["staging"]) != nil
  }

  /// What the copies of an object in several namespaces have in common.
  private static func source(of object: Object) -> String { "\(object.kind)/\(object.name)" }

  /// Whether the name has the number of a pull request, or Argo CD's generator fills one in.
  private static func isOfPullRequest(_ name: String) -> Bool {
    if name.holds("deploy-preview-"), Int(name.lastPiece("-")) != nil { return true }
    return name.holds("{{")
      && ["{{number}}", "{{.number}}"].contains(where: name.replacing(" ", with: "").holds)
  }

  /// `shop` of `shop-prod` and of `shop-prod-blue`.
  private static func withoutProduction(_ words: [Substring]) -> [Substring] {
    let rest = words.filter { !isProduction($0) }
    return rest.count < words.count ? rest.filter { $0 != "blue" && $0 != "green" } : rest
  }

  /// The path of its file before the last word of the name, if that is one of the marks.
  private static func fileStem(of object: Object, before marks: [Substring]) -> Substring? {
    let path = object.file.path
    let name = path.lastPiece("/").prefix { $0 != "." }
    let mark = name.lastPiece("-")
    guard marks.contains(mark), mark.count < name.count else { return nil }
    return path.dropLast(path.lastPiece("/").count - name.count + mark.count)
  }

  /// The words of the name before one of the marks; nil if there are none.
  private static func stem(of object: Object, before marks: [Substring]) -> [Substring]? {
    let words = object.name.pieces("-")
    guard let index = words.firstIndex(where: marks.contains), index > 0 else { return nil }
    return Array(words[..<index])
  }

  /// `shop-next` in the folder `deploy-next` is a release channel, if `deploy` is there too and its image
  /// is in use. Otherwise, it may be written in Next.js.
  private func isChannel(_ object: Object) -> Bool {
    guard let end = Self.channels.first(where: object.name.hasSuffix), object.kind == "Deployment",
      Self.image(of: object).map(images.contains) == true
    else { return false }
    return (folders[object.folder] ?? []).contains {
      $0.hasSuffix(end) && $0 != object.name && known.contains($0.dropLast(end.count).pieces("-"))
    }
  }

  /// `shop-beta-2` is a copy if `shop-public` runs the same image.
  private static func hasStage(_ object: Object) -> Bool {
    object.name.pieces("-").dropFirst().contains {
      ["staging", "uat", "preprod", "beta"].contains($0)
    }
  }

  /// nil for images such as `nginx`, which many programs use.
  private static func image(of object: Object) -> String? {
    guard let repository = object.template?.running.first?.image?.repository, repository.holds("/"),
      !repository.hasPrefix("library/"), !repository.holds("nginx")
    else { return nil }
    return repository
  }

  /// The namespace and the folders.
  private func places(of object: Object) -> [Substring] {
    let own = folders[object.folder] ?? parts(of: object.folder)
    return object.namespace.map { [$0[...]] + own } ?? own
  }

  private func parts(of folder: Substring) -> [Substring] {
    Array(disk.path(of: String(folder)).pieces("/").dropFirst(common))
  }

  private static func isProduction(_ name: Substring) -> Bool {
    ["prod", "production", "mainnet"].contains(name.lastPiece("-"))
  }

  private func isMarked(_ object: Object) -> Bool {
    let places = places(of: object)
    // `web-dev` can be the site web.dev.
    let isNamed = ["-staging", "-uat", "-preprod"].contains(where: object.name.hasSuffix)
    // Beside `media` and `home`, `development` holds tools for developers.
    let isPlaced = places.filter { $0 != "development" || namesProduction }.contains {
      Self.certain.contains($0.lastPiece("-")) || Self.possible.contains($0)
        || $0.holds("smoke-test")
    }
    return (isNamed || isPlaced || Self.isLabelled(object))
      && !places.contains(where: Self.isProduction)
  }

  /// `environment: staging`. Examples have `env: dev` and `env: test`, and people copy them, so
  /// `test` counts only in a namespace that ends in `-test`.
  private static func isLabelled(_ object: Object) -> Bool {
    object.labels.pairs.contains {
      if $0.key.lastPiece("/") == "instance" { return $0.value == "staging" }
      return ["env", "environment"].contains($0.key.lastPiece("/"))
        && (["staging", "uat", "preprod", "lab", "sandbox"].contains($0.value)
          || $0.value == "test" && object.namespace?.hasSuffix("-test") == true)
    }
  }

  /// Whether the same name is there without its mark, or with that of production.
  private func hasTwin(_ name: Substring) -> Bool {
    let words = name.pieces("-")
    let rest = words.filter { !Self.certain.contains($0) && !Self.possible.contains($0) }
    return rest.count < words.count && known.contains(rest)
  }

  /// Whether the same name is there without a mark that ends a word: `storedev-web` beside `store-web`.
  private func hasJoinedTwin(_ name: String) -> Bool {
    ["dev", "staging"].contains { (mark: String) in
      guard name.contains(mark) else { return false }
      let words = name.pieces("-")
      // `webdev` and `netdev` are words of their own.
      let rest = words.map {
        $0.hasSuffix(mark) && $0.count > mark.count + 4 ? $0.dropLast(mark.count) : $0
      }
      return rest != words && rest.count > 1 && known.contains(rest)
    }
  }
}

extension Cluster {
  /// Whether the name, host, namespace or folder of an object says that only developers miss it when
  /// it is down, while other workloads of the input are for production. It says nothing about security.
  public func isForDevelopment(_ object: Object) -> Bool {
    let built = inputs.deployment.imagesOfTilt
    if !built.isEmpty, let image = object.template?.running.first?.image,
      built.contains(image.text), object.file.origins == nil, !object.isMarkedForProduction
    {
      return true
    }
    return inputs.deployment.isForDevelopment
      || cache.development.value {
        DevelopmentCopies(
          workloads.map(\.object) + postgresClusters + objects("Kafka", group: "kafka.strimzi.io"),
          atStageHosts: traffic.workloadsAtStageHosts)
      }.contains(object)
  }

  /// The databases of CloudNativePG and of Zalando's operator.
  public var postgresClusters: [Object] {
    objects("Cluster", group: "postgresql.cnpg.io") + objects("postgresql", group: "acid.zalan.do")
  }
}

extension Object {
  /// Whether its name, its namespace or its folder names production. It only decides which of several
  /// copies a report names.
  public var isMarkedForProduction: Bool {
    [name[...], (namespace ?? "")[...], folder].contains {
      $0.pieces(atAnyOf: "-_/").contains(where: \.isCalledProduction)
        && EnvironmentRank(String($0)) == .production
    }
  }

  /// Whether its name ends as those of copies for tests do. It only decides which of several copies a
  /// report names.
  public var isNamedAsTrial: Bool {
    ["dev", "test", "preview", "demo", "canary"].contains(name.lastPiece("-"))
  }

  /// Whether its namespace ends as those of tests do. Without a counterpart in production that proves
  /// nothing, so it only decides which objects a report names first.
  public var isInTestNamespace: Bool {
    ["test", "testing", "dev", "staging"].contains(namespace?.lastPiece("-"))
  }
}
