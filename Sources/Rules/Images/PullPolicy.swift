import Flags
import Inventory
import Kubernetes
import YAML

extension Images {
  static let pullPolicy = Rule(
    "images/pull-policy",
    title: "The image pull policy matches the tag",
    problem: "Image pull policy does not match the tag",
    severity: .medium, urgency: .other,
    why: """
      With Always, a container cannot restart while the registry is down, even if its node has the \
      image. With Never, pods start only on nodes that already have the image. With IfNotPresent \
      and the tag latest, every node keeps the version that it pulled first.
      """,
    fix: """
      Change the pull policy to IfNotPresent. In a multi-tenant cluster, keep Always for private \
      images, so that pods without the pull secret cannot use the cached copy.
      """,
    aliases: [
      "container-image-pull-policy", "pullPolicyNotAlways", "CKV_K8S_15", "always-pull-images",
      "lifecycle-image-pull-policy",
    ],
    needs: [.manifests],
    examples: """
      # passes
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        image: web:1.4
        imagePullPolicy: IfNotPresent
      # fails
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        image: web:1.4
        imagePullPolicy: ↓Never
      """,
    further: """
      # passes
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        image: web:latest
      # fails
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        image: web:latest
        imagePullPolicy: ↓IfNotPresent
      # fails: replicas that receive requests cannot restart without the registry
      -- Service --
      spec.ports: [{port: 80}]
      -- Deployment --
      spec.replicas: 2
      spec.template.spec.containers:
      - name: web
        image: web:1.4.2
        imagePullPolicy: ↓Always
      # passes: the tag can move to another image
      -- Service --
      spec.ports: [{port: 80}]
      -- Deployment --
      spec.replicas: 2
      spec.template.spec.containers:
      - name: web
        image: web:stable
        imagePullPolicy: Always
      """,
    judging: \.imageUses
  ) { use, cluster in
    let node = use.container.node["imagePullPolicy"]
    guard let policy = node?.text, let image = use.container.image else { return .passes }
    // The values of a chart need no tag.
    let isOpen = use.isOfChart && image.tag == nil && image.digest == nil
    if isOpen || isFilledInLater(image, of: use, in: cluster) { return .notApplicable }
    if policy == "Never" {
      if cluster.isForDevelopment(use.workload.object) { return .notApplicable }
      return .fails(
        "never pulls its image (imagePullPolicy: Never)", at: node?.location,
        fix:
          "First push the image to a registry that all nodes can reach. Then remove imagePullPolicy."
      )
    }
    if policy == "Always" {
      // Without its network agent, a node runs no pods.
      guard image.isRelease,
        NodeAgent.of(use.workload) == .network
          || cluster.keepsSeveral(use.workload) && cluster.traffic.isServed(use.workload)
      else { return .passes }
      return .fails(
        "has imagePullPolicy: Always for a fixed version, so it cannot restart while the registry is down",
        at: node?.location)
    }
    let isPulledBefore = use.workload.template.containers.contains {
      $0.role == .initial && $0.image?.text == image.text
        && $0.node["imagePullPolicy"]?.text == "Always"
    }
    let isMutable = image.digest == nil && image.tag ?? "latest" == "latest" && !isPulledBefore
    return policy == "IfNotPresent" && isMutable
      ? .fails(
        "may run a different build of \(image.text) on each node, because nodes keep their copy",
        at: node?.location,
        fix: hasLostTags(image) ? fixForLostTags(of: image) : fixForLatest)
      : .passing(on: [node])
  }

  private static let fixForLatest: Fix = """
    Pin the image to the version that is currently running; if a kustomization has an images \
    entry for it, set newTag there. To keep following latest, change the \
    pull policy to Always instead; any restart may then pull a new version.
    """
}

extension ImageReference {
  /// Whether it names one image for ever: a digest, or a tag with all three numbers of a version.
  fileprivate var isRelease: Bool {
    digest != nil || tag.flatMap { Version($0) }?.patch != nil
  }
}
