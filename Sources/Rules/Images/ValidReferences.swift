import Inventory
import Kubernetes
import Text

extension Images {
  static let validReferences = Rule(
    "images/valid-references",
    title: "Image references are valid",
    problem: "Invalid image reference",
    severity: .high,
    why: """
      The kubelet cannot pull an invalid image reference, so the pod stays in InvalidImageName. \
      With whitespace around the reference, the pod is not even created. Anyone can own a \
      misspelled registry.
      """,
    fix: """
      Use the form registry/repository:tag, with a lowercase repository, no spaces and no scheme \
      such as https://.
      """,
    needs: [.manifests],
    examples: """
      # passes
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        image: registry.example:5000/shop/web_ui--x:1.4-RC1
      # fails
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        image: ↓registry.example/Shop/web:1.4
      """,
    further: """
      # passes
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        image: web@sha256:e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855
      # fails
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        image: ↓https://registry.example/web:1.4
      # fails
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        image: ↓'web:'
      # fails
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        image: ↓web@sha256:abc
      # fails
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        image: ↓' '
      # fails
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        image: ↓'web:1.4 '
      # not applicable: OpenShift sets the image when the image stream changes
      -- input.yaml --
      apiVersion: apps.openshift.io/v1
      kind: DeploymentConfig
      metadata: {name: web}
      spec:
        triggers:
        - type: ImageChange
          imageChangeParams: {containerNames: [web], from: {kind: ImageStreamTag, name: web:1}}
        template: {spec: {containers: [{name: web, image: ' '}]}}
      # not applicable: a person sets the project
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        image: registry.example/PROJECT_ID/web:1.4
      # not applicable
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        image: ko://example.com/web
      # not applicable: Lighthouse includes the steps of another file
      -- Deployment --
      spec.template.spec.containers: [{name: a, image: "uses:shop/catalog/clone.yaml@versionStream"}]
      # fails: a password of a robot account
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        image: ↓robot$1:$9Xk29qwLp7@registry.example/web:1.4
      # fails: a password
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        image: ↓bob:Xk29qwLp7@registry.example/web:1.4
      # not applicable: a script fills in the tag
      -- Deployment --
      spec.template.spec.containers: [{name: a, image: "registry.example/web:{IMAGEID:web}"}]
      # fails
      -- Deployment --
      spec.template.spec.containers: [{name: web, image: ↓"dokcer.io/shop/web:1.4"}]
      # fails
      -- Deployment --
      spec.template.spec.containers: [{name: web, image: ↓"gchr.io/shop/web:1.4"}]
      # passes: other registries
      -- Deployment --
      spec.template.spec.containers: [{name: a, image: "gcr.io/a/b:1"}, {name: b, image: "rocker.io/a/b:1"}]
      """,
    judging: \.imageUses
  ) { use, cluster in
    guard let image = use.container.image else { return .notApplicable }
    let text = image.text
    if text.hasPrefix("http://") || text.hasPrefix("https://") {
      return .fails("uses a URL as its image", at: use.container.imageLocation)
    }
    if image.digest?.holds("/") == true, image.tag != nil, !hasPlaceholder(image.repository),
      !text.holds("@/"), !text.holds("/@")
    {
      return .fails(
        "has a username and password in its image reference", at: use.container.imageLocation,
        fix: "Remove them, and use imagePullSecrets. Change the password.")
    }
    if text.utf8.allSatisfy({ $0 == UInt8(ascii: " ") }) {
      return .fails(
        "has a blank image field, and no image trigger sets it",
        at: use.container.imageLocation)
    }
    if isFilledInLater(image, of: use, in: cluster) || hasCapitalPlaceholder(text) {
      return .notApplicable
    }
    // kubernetes `pkg/apis/core/validation`, `validateContainerOnlyForPod`.
    if text.first?.isWhitespace == true || text.last?.isWhitespace == true {
      return .fails(
        "has whitespace around its image, so the pod cannot be created",
        at: use.container.imageLocation, fix: "Remove the spaces or the line break.")
    }
    guard let flaw = flaw(of: image) else {
      if let gap = text.pieces("/").dropLast().first(where: asksForName) {
        return .fails(
          "has the placeholder \(gap) in its image", at: use.container.imageLocation,
          fix:
            "Replace it with the name of your registry or account. If a pipeline does that, audit its output instead."
        ).mitigated(by: "a pipeline may replace it")
      }
      guard let meant = intendedRegistry(image.registry) else { return .passes }
      return .fails(
        "uses the registry \(image.registry); did you mean \(meant)?",
        at: use.container.imageLocation,
        fix:
          "Correct the name of the registry. If you run this registry yourself, waive the finding.")
    }
    let isOfList =
      use.container.imageLocation.path.lastPiece("/").hasPrefix("kustomization")
    return .fails(
      "uses \(text), which has an invalid \(flaw)", at: use.container.imageLocation,
      fix: isOfList && flaw.hasPrefix("name") ? fixForKustomizations : nil)
  }

  /// `your-registry.com`, `yourusername` and `your-gcp-project-id`, but not `your-spotify`.
  private static func asksForName(_ part: Substring) -> Bool {
    let nouns: [Substring] = [
      "org", "organization", "registry", "username", "user", "account", "project", "repo",
      "company", "dockerhub", "domain",
    ]
    let words = part.prefix { $0 != "." }.pieces(atAnyOf: "-_")
    return words.first == "your"
      ? words.contains(where: nouns.contains)
      : part.hasPrefix("your") && nouns.contains(words[0].dropFirst(4))
  }

  /// Real registries can be one letter apart, as gcr.io and ghcr.io are. So only swapped or
  /// doubled letters count.
  private static func intendedRegistry(_ host: String) -> String? {
    ["docker.io", "registry.k8s.io", "ghcr.io", "quay.io"].first { (known: String) in
      areOneEditApart(known[...], host[...]) && host.hasSuffix(".io")
        && Set(known.utf8) == Set(host.utf8)
    }
  }

  /// With the old name, the entry of `images` would no longer match, and its tag would be lost.
  private static let fixForKustomizations: Fix = """
    Write the repository in lower case and without spaces, both in the kustomization's images and \
    in the manifest.
    """

  /// The invalid part, by the grammar of github.com/distribution/reference, `regexp.go`.
  private static func flaw(of image: ImageReference) -> String? {
    if let tag = image.tag, !isTag(tag) { return "tag" }
    if let digest = image.digest, !isDigest(digest) { return "digest" }
    let host = image.registry
    if host.holds(":"), !host.hasSuffix("]"), host.lastPiece(":").contains(where: \.isLowercase) {
      // `web:feature/login` reads as a host with a port.
      return image.tag == nil ? "registry port, or a slash in its tag" : "registry port"
    }
    let parts = image.repository.pieces("/", keepingEmpty: true)
    if parts.allSatisfy({ isPathComponent(Array($0.utf8)) }) { return nil }
    return image.repository.contains(where: \.isUppercase)
      ? "name (it must be in lower case)" : "name"
  }

  private static func isLowerOrDigit(_ byte: UInt8) -> Bool {
    (48...57).contains(byte) || (97...122).contains(byte)
  }

  private static func isTag(_ tag: String) -> Bool {
    let bytes = Array(tag.utf8)
    guard let first = bytes.first, bytes.count <= 128, first != 0x2D, first != 0x2E else {
      return false
    }
    return bytes.allSatisfy {
      isLowerOrDigit($0) || (65...90).contains($0) || $0 == 0x2D || $0 == 0x2E || $0 == 0x5F
    }
  }

  private static func isDigest(_ digest: String) -> Bool {
    let parts = digest.pieces(":", keepingEmpty: true)
    guard parts.count == 2, !parts[0].isEmpty, parts[1].utf8.count >= 32 else { return false }
    if parts[0] == "sha256", parts[1].utf8.count != 64 { return false }
    // opencontainers/go-digest, `algorithm.go`, rejects capital letters.
    return parts[1].utf8.allSatisfy { (48...57).contains($0) || (97...102).contains($0) }
  }

  /// Lowercase letters and digits, separated by a dot, one or two underscores, or dashes.
  private static func isPathComponent(_ bytes: [UInt8]) -> Bool {
    guard let first = bytes.first, let last = bytes.last, isLowerOrDigit(first),
      isLowerOrDigit(last)
    else { return false }
    var separator: [UInt8] = []
    for byte in bytes {
      if isLowerOrDigit(byte) {
        separator = []
        continue
      }
      guard byte == 0x2D || byte == 0x2E || byte == 0x5F else { return false }
      separator.append(byte)
      let isFine =
        separator == [0x2E] || separator == [0x5F] || separator == [0x5F, 0x5F]
        || separator.allSatisfy { $0 == 0x2D }
      if !isFine { return false }
    }
    return true
  }
}
