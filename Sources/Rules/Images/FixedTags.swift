import Inventory
import Kubernetes
import YAML

extension Images {
  static let fixedTags = Rule(
    "images/fixed-tags",
    title: "Image tags always refer to the same image",
    problem: "Mutable image tag",
    severity: .low, urgency: .other,
    why: """
      Pods of the same workload can run different code when a tag such as stable or postgres:16 \
      moves to a new image. A node that has cached the tag does not pull it again.
      """,
    fix: """
      Use an exact version tag or a digest. A tool such as Renovate can keep it up to date.
      """,
    needs: [.manifests],
    examples: """
      # passes
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        image: registry.example/web:1.4.2
      # fails
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        image: ↓registry.example/web:stable
      """,
    further: """
      # passes
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        image: registry.example/web:main-3f2a91c
      # passes
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        image: registry.example/web:42
      # passes
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        image: web:stable@sha256:e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855
      # fails
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        image: ↓postgres:16
      # fails
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        image: ↓postgres:16-alpine
      # fails
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        image: ↓nginx:alpine
      # passes: every start pulls the current image
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        image: registry.example/web:stable
        imagePullPolicy: Always
      # not applicable: images/pinned-tags reports it
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        image: registry.example/web:latest
      """,
    judging: \.imageUses
  ) { use, cluster in
    guard let image = use.container.image, !isFilledInLater(image, of: use, in: cluster) else {
      return .notApplicable
    }
    if image.digest != nil { return .passes }
    guard let tag = image.tag, !moves(tag) else { return .notApplicable }
    let alwaysPulls = use.container.node["imagePullPolicy"]?.text == "Always"
    guard isMutable(tag, of: image), !alwaysPulls else { return .passes }
    return .fails(
      "uses \(image.text), whose tag can move to another image", at: use.container.imageLocation)
  }

  private static func isMutable(_ tag: String, of image: ImageReference) -> Bool {
    if mutableTags.contains(tag.lowercased()) { return true }
    guard image.officialName != nil,
      let version = tag.utf8.split(separator: UInt8(ascii: "-")).first
    else {
      return false
    }
    // A variant without a version: `alpine`, `lts-slim`.
    if ["alpine", "slim", "dind", "dind-rootless"].contains(where: tag.hasSuffix),
      !tag.contains(where: \.isNumber)
    {
      return true
    }
    return version.count < 4 && version.allSatisfy { $0 >= 0x30 && $0 <= 0x39 }
  }

  private static let mutableTags: Set<String> = [
    "stable", "release", "current", "lts", "mainline", "rolling", "next", "testing", "preview",
  ]
}
