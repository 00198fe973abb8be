import Inventory
import Kubernetes
import Text

extension Images {
  static let updatedRegistries = Rule(
    "images/updated-registries",
    title: "Images come from registries that get new releases",
    problem: "Image is from a frozen registry",
    severity: .medium, urgency: .dated,
    why: """
      A frozen registry still serves its old images, but they are no longer patched. If the \
      registry is shut down, pods can start only on nodes that still have the image.
      """,
    fix: """
      Use the registry where the project publishes the image today, such as registry.k8s.io \
      instead of k8s.gcr.io. Check that it has your version.
      """,
    aliases: ["restrict-deprecated-registry", "C-0253"],
    needs: [.manifests],
    examples: """
      # passes
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        image: registry.k8s.io/pause:3.10
      # fails
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        image: ↓k8s.gcr.io/pause:3.1
      """,
    further: """
      # fails
      -- Deployment --
      spec.template.spec.containers: [{name: web, image: ↓"jaegertracing/all-in-one:1.76.0"}]
      # passes
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        image: gcr.io/my-project/web:1.4
      # fails
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        image: ↓gcr.io/google_containers/nginx:1.0
      # fails
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        image: ↓gcr.io/k8s-prow/hook:v20240731-a5d9345e59
      # fails
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        image: ↓bitnamilegacy/redis:7.2.4
      """,
    judging: \.imageUses
  ) { use, cluster in
    if let image = use.container.image,
      let notice = RegistryNotice.first(for: image, among: RegistryNotice.freezes, at: cluster.now)
    {
      return .fails(
        "uses \(image.text), but \(notice.clause)", at: use.container.imageLocation, fix: notice.fix
      )
    }
    guard let image = use.container.image, let flaw = flaw(of: image) else {
      return .passing(unlessUnknown: use.container.image?.repository)
    }
    return .fails(
      "uses \(image.text), but \(flaw)", at: use.container.imageLocation,
      fix: flaw.hasPrefix("bitnami")
        ? adviceOnBitnami(for: use)
        : flaw.hasPrefix("k8s-prow")
          ? Fix(
            "Use the image of the same name in us-docker.pkg.dev/k8s-infra-prow/images. "
              + "If it does not have your version, upgrade all Prow components together, "
              + "including the utility_images in its configuration. Read the breaking changes first "
              + "(docs.prow.k8s.io/docs/announcements)."
          )
          : Fix(
            image.registry == "k8s.gcr.io"
              ? "Replace k8s.gcr.io with registry.k8s.io."
              : "Replace the registry and the project name with registry.k8s.io."
          ).adding("Check that it has your version."))
  }

  /// Why there are no new images, as a clause.
  private static func flaw(of image: ImageReference) -> String? {
    let project = image.repository.pieces("/").first ?? ""
    switch image.registry {
    case "docker.io" where project == "bitnamilegacy":
      return "bitnamilegacy has had no fixes since August 2025"
    case "k8s.gcr.io": return "k8s.gcr.io has been frozen since April 2023"
    case "gcr.io" where project == "k8s-prow":
      // kubernetes/test-infra#33210
      return "k8s-prow is frozen: us-docker.pkg.dev/k8s-infra-prow/images has replaced it"
    case "gcr.io", "us.gcr.io", "eu.gcr.io", "asia.gcr.io":
      return project == "google_containers" || project == "google-containers"
        ? "\(project) is frozen: registry.k8s.io has replaced it" : nil
    default: return nil
    }
  }
}
