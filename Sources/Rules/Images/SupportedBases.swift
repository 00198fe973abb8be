import Inventory
import Kubernetes
import Text

extension Images {
  static let supportedBases = Rule(
    "images/supported-bases",
    title: "Official images contain supported releases",
    problem: "Image contains an end-of-life release",
    severity: .medium,
    why: """
      A release that has reached end of life gets no more security fixes, and its image is no \
      longer rebuilt. Known vulnerabilities stay open.
      """,
    fix: """
      Upgrade to a supported release. For a database, take a backup and follow its upgrade guide: \
      a new major version may not start with the old data, and MongoDB and MySQL cannot skip one.
      """,
    aliases: ["SEC034"],
    needs: [.manifests],
    examples: """
      # passes
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        image: node:24.11.0
      # passes
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        image: python:3.13-slim
      # passes: the tag 3 moves to the newest 3.x
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        image: python:3
      # fails
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        image: ↓python:2.7
      # fails
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        image: ↓node:12-alpine
      # fails: 7.2 ended before 7.0
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        image: ↓mongo:7.2
      # passes
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        image: mongo:7.0
      # fails
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        image: ↓docker.io/library/centos:7
      # fails
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        image: ↓debian:stretch-slim
      # fails
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        image: ↓mirror.example/library/ubuntu:18.04
      # not applicable: this is not the official image
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        image: bitnamilegacy/node:12
      # not applicable
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        image: registry.example/shop/web:1.4
      # fails
      -- Deployment --
      spec.template.spec.containers: [{name: web, image: ↓"wordpress:php7.4-apache"}]
      # fails
      -- Deployment --
      spec.template.spec.containers: [{name: db, image: ↓"mariadb:10.4"}]
      # passes: the tag stands for 10.11
      -- Deployment --
      spec.template.spec.containers: [{name: db, image: "mariadb:10"}]
      """,
    judging: \.imageUses
  ) { use, cluster in
    guard let image = use.container.image, let product = product(image) else {
      return .notApplicable
    }
    // WordPress, Drupal and Joomla have a variant for each release of PHP: `6.1-php7.4-apache`.
    let php = image.tag?.pieces("-").first { $0.hasPrefix("php") }?.dropFirst(3)
    guard let releases = OfficialReleases.ends[php == nil ? product : "php"] else {
      return .notApplicable
    }
    guard let tag = php.map(String.init) ?? image.tag else { return .passes }
    for (release, end) in releases where OfficialReleases.tag(tag, is: release) {
      guard let day = Timestamp(end), day < cluster.now else { continue }
      let what = php == nil ? "which" : "whose PHP"
      return .fails(
        "uses \(image.text), \(what) reached end of life in \(end.prefix(7))",
        at: use.container.imageLocation,
        fix: image.isDatabase || image.isCache ? nil : "Upgrade to a supported release.")
    }
    return .passes
  }

  /// The name of an official image of Docker Hub, or of its copy in a mirror.
  static func product(_ image: ImageReference) -> String? {
    if image.registry == "docker.io" && !image.repository.utf8.contains(UInt8(ascii: "/")) {
      return image.repository
    }
    return image.repository.hasPrefix("library/") || image.repository.holds("/library/")
      ? image.baseName : nil
  }
}
