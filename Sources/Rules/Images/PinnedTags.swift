import Inventory
import Kubernetes
import Text
import YAML

extension Images {
  static let pinnedTags = Rule(
    "images/pinned-tags",
    title: "Images have a version tag",
    problem: "Image without a version tag",
    severity: .medium, urgency: .other,
    why: """
      Without a version tag, pods of the same workload may run different code, a restart may \
      install an update, and a rollback may change nothing.
      """,
    fix: """
      Pin the image to the tag or digest of the version that is currently running: see imageID in \
      kubectl get pod -o yaml.
      """,
    aliases: [
      "container-image-tag", "latest-tag", "tagNotSpecified", "C-0075", "KSV-0013", "CKV_K8S_14",
      "POP-100", "POP-101", "disallow-latest-tag", "POD007", "containers-image-tag",
      "kubeaudit:image",
    ],
    needs: [.manifests],
    traits: [.design],
    examples: """
      # passes
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        image: registry.example:5000/web:1.4
      # fails
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        image: ↓web
      # fails, mitigated
      -- Deployment web --
      spec.template.spec.containers: [{name: app, image: ↓"registry.example/web:latest"}]
      -- deploy.sh --
      kubectl set image -n "$NAMESPACE" deployment/web app="registry.example/web:$SHA"
      """,
    further: """
      # passes
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        image: web@sha256:e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855
      # fails: each build of the branch has this tag
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        image: ↓registry.example/web:main
      # fails
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        image: ↓registry.example/web:latest-alpine
      # passes: one build of the branch
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        image: registry.example/web:main-3f9c2d1
      # fails: the values of a chart
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: web}
      spec:
        values:
          image: {repository: registry.example/web, tag: ↓latest}
      # not applicable
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        image: ko://example.com/web
      # not applicable: OpenShift sets the image when the image stream changes
      -- Deployment --
      metadata.annotations:
        image.openshift.io/triggers: >-
          [{"from": {"kind": "ImageStreamTag", "name": "web:1"},
          "fieldPath": "spec.template.spec.containers[?(@.name==\\"web\\")].image"}]
      spec.template.spec.containers:
      - name: web
        image: web
      # not applicable: Kustomize sets the tag
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        image: web
      -- input.yaml --
      apiVersion: kustomize.config.k8s.io/v1beta1
      kind: Kustomization
      images: [{name: web, newTag: "1.4"}]
      # not applicable: Skaffold builds the image and sets the tag
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        image: web
      -- skaffold.yaml --
      apiVersion: skaffold/v4beta11
      kind: Config
      build: {artifacts: [{image: web}]}
      # fails: each release to production has this tag
      -- Deployment --
      spec.template.spec.containers: [{name: web, image: ↓"registry.example/web:prod"}]
      # fails
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        image: ↓registry.example:5000/web
      # fails
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        image: ↓registry.example/web:latest
      # not applicable: the chart has a tag of its own
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: web}
      spec:
        values:
          image: {repository: registry.example/web}
      # not applicable
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        image: $(WEB_IMAGE)
      # fails: the script is for another workload
      -- Deployment web --
      spec.template.spec.containers: [{name: app, image: ↓"registry.example/web:latest"}]
      -- deploy.sh --
      kubectl set image deployment/api app="registry.example/api:$SHA"
      # fails: web is the namespace, and the other tag moves too
      -- Deployment web --
      spec.template.spec.containers: [{name: app, image: ↓"registry.example/web:latest"}]
      -- deploy.sh --
      kubectl set image -n web deployment/api app="registry.example/api:$SHA"
      kubectl set image deployment web app="$REGISTRY/web:latest"
      # not applicable: it follows the release of the cluster
      -- Deployment --
      spec.template.spec.containers: [{name: a, image: "image-registry.openshift-image-registry.svc:5000/openshift/cli:latest"}]
      # passes: one numbered build
      -- Deployment --
      spec.template.spec.containers: [{name: web, image: "registry.example/web:latest-build-954"}]
      # passes: the ImageStream takes the tag from a version
      -- Deployment --
      spec.template.spec.containers: [{name: a, image: "image-registry.openshift-image-registry.svc:5000/shop/web:latest"}]
      -- stream.yaml --
      apiVersion: image.openshift.io/v1
      kind: ImageStream
      metadata: {name: web}
      spec: {tags: [{name: latest, from: {kind: DockerImage, name: "quay.io/example/web:v1.4.2"}}]}
      # passes: an ImageStream of OpenShift has the version
      -- Deployment --
      spec.template.spec.containers:
      - {name: web, image: web}
      -- stream.yaml --
      apiVersion: image.openshift.io/v1
      kind: ImageStream
      metadata: {name: web, namespace: shop}
      spec:
        lookupPolicy: {local: true}
        tags: [{name: latest, from: {kind: ImageStreamTag, name: v1.2.3}}]
      """,
    judging: \.imageUses
  ) { use, cluster in
    guard let image = use.container.image, !isFilledInLater(image, of: use, in: cluster) else {
      return .notApplicable
    }
    if image.digest != nil { return .passes }
    if image.registry.hasPrefix("image-registry.openshift-image-registry.svc") {
      // OpenShift keeps these at the release of the cluster.
      let own = [
        "openshift/cli", "openshift/tools", "openshift/must-gather", "openshift/oauth-proxy",
      ]
      if own.contains(image.repository) { return .notApplicable }
      if isPinnedByStream(image, in: cluster) { return .passes }
    }
    if cluster.namesLocalStream(image, in: use.workload), isPinnedByStream(image, in: cluster) {
      return .passes
    }
    let isAlways = use.container.node["imagePullPolicy"]?.text == "Always"
    if image.tag == nil, use.isOfChart { return .notApplicable }
    if let tag = image.tag, !moves(tag) { return .passes }
    if cluster.isSetByPipeline(use.container, of: use.workload, beforeApply: true) {
      return .notApplicable
    }
    let isSet = cluster.isSetByPipeline(use.container, of: use.workload)
    var fix = image.baseName == "actions-runner" ? fixForRunners : isAlways ? fixForAlways : nil
    if hasLostTags(image) { fix = fixForLostTags(of: image) }
    return .fails(
      "uses \(image.text) \(image.tag == nil ? "without a tag" : "instead of a specific version")",
      at: use.container.imageLocation, fix: isSet ? fixForPipelines : fix
    ).mitigated(by: isSet ? "a pipeline replaces it with kubectl set image" : nil)
  }

  static func fixForLostTags(of image: ImageReference) -> Fix {
    if image.baseName == "minio" { return "Pin the digest of the image that runs now." }
    return Fix(
      "Bitnami no longer publishes version tags, so pin the digest or migrate to the official image."
    ).adding(image.baseName == "kubectl" ? "Note that registry.k8s.io/kubectl has no shell." : nil)
  }

  private static let fixForPipelines: Fix = """
    kubectl apply reverts to this image until the pipeline overrides it. Have the pipeline write \
    the image into the manifest before applying it, for example with kustomize edit set image.
    """

  /// Whether each ImageStream of that name takes the tag from a fixed version.
  private static func isPinnedByStream(_ image: ImageReference, in cluster: Cluster) -> Bool {
    let streams = cluster.objects("ImageStream", named: image.baseName).filter {
      $0.namespace == nil || !image.text.holds("/")
        || image.repository.hasPrefix("\($0.namespace ?? "")/")
    }
    let tag = image.tag ?? "latest"
    let areFixed = streams.allSatisfy { stream in
      let own = stream.spec["tags"].items.first { $0["name"]?.text == tag }
      let name: String = own["from"]["name"]?.text ?? ""
      // Without a colon, an ImageStreamTag is another tag of the same stream.
      if own["from"]["kind"]?.text == "ImageStreamTag", !name.holds(":") { return !moves(name) }
      let source = ImageReference(name)
      return source.digest != nil || source.tag.map(moves) == false
    }
    guard !streams.isEmpty, areFixed else { return false }
    // Each build moves the tag.
    let output = "\(image.baseName):\(tag)"
    return !cluster.objects("BuildConfig").contains {
      $0.spec["output"]["to"]["name"]?.text == output
    }
  }

  private static let fixForAlways: Fix = """
    Pin the image to the version that is currently running (imageID in the pod's status). If you release by \
    moving the tag, have your pipeline set a new tag instead. Then remove imagePullPolicy: Always. \
    If a script looks for this tag to replace it, change nothing and audit the script's output instead.
    """

  /// actions/actions-runner-controller, issue 4242.
  private static let fixForRunners: Fix = """
    GitHub stops sending jobs to a runner about 30 days after a newer release. Pin the version \
    only if a tool such as Renovate updates it. Otherwise, waive the finding.
    """

  /// Whether builds take the tag over: `main`, `latest-alpine`, `jdk21-latest`. After the name of a
  /// branch, digits are those of one build: `main-3f9c2d1`.
  static func moves(_ tag: String) -> Bool {
    let words = tag.lowercased().pieces(atAnyOf: "-.").map(String.init)
    guard let first = words.first, let last = words.last else { return false }
    // `latest-20240501` and `latest-build-954` are one build each.
    let isDated = words.contains { $0.utf8.count >= 6 && $0.allSatisfy(\.isNumber) }
    let isNumbered = words.dropLast().last == "build" && Int(last) != nil
    if first == "latest" || last == "latest" { return !isDated && !isNumbered }
    // Each release to an environment takes over its name.
    if words.count == 1, ["prod", "production", "staging"].contains(first) { return true }
    return ImageReference.movingTags.contains(first)
      && words.dropFirst().allSatisfy { $0.utf8.allSatisfy { $0 >= 97 && $0 <= 122 } }
  }

  /// Whether a tool replaces the text with the name of an image when it renders the manifest.
  static func isFilledInLater(
    _ image: ImageReference, of use: WorkloadContainer, in cluster: Cluster
  ) -> Bool {
    let text = image.text
    // images/valid-references reports a blank.
    if text.utf8.allSatisfy({ $0 == UInt8(ascii: " ") }) { return true }
    if text.holds("://") || hasPlaceholder(text) || hasCapitalPlaceholder(image.repository) {
      return true
    }
    // Lighthouse replaces such a step with those of another file.
    if text.hasPrefix("uses:") { return true }
    // A virtual kubelet runs an image that is unpacked on CernVM-FS.
    if text.hasPrefix("/cvmfs/") { return true }
    // Istio's injector replaces the word "auto".
    if text == "auto" || text == "Auto" { return true }
    return cluster.isRewritten(image, of: use.workload.object)
      || cluster.isReplacedByScript(use.container.imageLocation)
  }
}
