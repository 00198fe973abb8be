import Kubernetes
import Text

/// What became of some images of a public registry.
struct RegistryNotice {
  /// The registry and the repository; with a slash at the end, all repositories below it.
  let names: [String]
  /// The first day on which it holds.
  let since: String
  /// The end of the sentence "uses IMAGE, but …".
  let clause: String
  let fix: Fix

  static func first(for image: ImageReference, among all: [RegistryNotice], at now: Timestamp)
    -> RegistryNotice?
  {
    let name = image.registry + "/" + image.repository
    return all.first { notice in
      notice.names.contains { $0 == name || $0.hasSuffix("/") && name.hasPrefix($0) }
        && now.date >= notice.since
    }
  }

  /// Images that can no longer be pulled.
  static let removals: [RegistryNotice] = [
    // shellhub-io/shellhub issue 7117. MinIO's README says that it is no longer maintained.
    RegistryNotice(
      names: ["docker.io/minio/minio"], since: "2026-09-11", clause: ofMinIO, fix: fixForMinIO),
    RegistryNotice(
      names: ["docker.io/minio/mc"], since: "2026-09-11", clause: ofMinIO, fix: fixForMinIOClient),
    RegistryNotice(
      names: ["quay.io/minio/minio"], since: "2026-09-24", clause: ofMinIO, fix: fixForMinIO),
    RegistryNotice(
      names: ["quay.io/minio/mc"], since: "2026-09-24", clause: ofMinIO, fix: fixForMinIOClient),
    // kubeflow/community-distribution issue 3270
    RegistryNotice(
      names: ["gcr.io/ml-pipeline/minio"], since: "2025-11-09",
      clause: "this repository was removed", fix: fixForMinIO),
    // bitnami/containers issue 93713
    RegistryNotice(
      names: ["public.ecr.aws/bitnami/"], since: "2026-06-10",
      clause: "Bitnami removed its images from ECR Public in June 2026",
      fix: """
        Copy the image from a node that has it to your own registry, and use that copy. Or use the \
        same tag in docker.io/bitnamilegacy, which has only those from before September 2025. \
        Neither gets security patches, so migrate to a maintained image or operator next.
        """),
    // tektoncd/pipeline issue 8870
    RegistryNotice(
      names: ["gcr.io/tekton-releases/"], since: "2025-07-10",
      clause: "Tekton closed that registry and moved to ghcr.io/tektoncd",
      fix: """
        For Tekton itself, download the manifests of a release that uses ghcr.io, and read its \
        upgrade notes. For a step, take the image from the current version of the catalog Task.
        """),
    // helm/helm issue 10004
    RegistryNotice(
      names: ["gcr.io/kubernetes-helm/tiller"], since: "2021-09-01",
      clause: "this repository was removed",
      fix: "Migrate to a current version of Helm. Until then, use ghcr.io/helm/tiller."),
    // testcontainers/testcontainers-python issue 483
    RegistryNotice(
      names: ["docker.io/jboss/keycloak"], since: "2024-03-12",
      clause: "this repository was removed from Docker Hub",
      fix:
        "Use quay.io/keycloak/keycloak with the version that runs now. From 17 on, its variables and paths differ."
    ),
  ]

  /// Images that can still be pulled, but get no new versions.
  static let freezes: [RegistryNotice] = [
    // istio/istio issue 61467
    RegistryNotice(
      names: ["gcr.io/istio-release/", "registry.istio.io/release/"], since: "2026-09-01",
      clause: "Istio announced the shutdown of this registry for December 2026",
      fix: """
        Use the same name and tag in docker.io/istio. Also set Istio's hub to it, and restart the \
        pods with sidecars.
        """),
    // jaegertracing/jaeger issue 6321
    RegistryNotice(
      names: ["all-in-one", "jaeger-collector", "jaeger-query", "jaeger-ingester", "jaeger-agent"]
        .map { "docker.io/jaegertracing/" + $0 }, since: "2026-01-01",
      clause: "Jaeger 1 reached end of life in December 2025",
      fix: """
        Migrate to Jaeger 2 (jaegertracing/jaeger), following its migration guide. It takes a \
        configuration file instead of flags and variables, so changing only the image is not enough.
        """),
    // GoogleContainerTools/kaniko issue 3348
    RegistryNotice(
      names: ["gcr.io/kaniko-project/"], since: "2025-06-03",
      clause: "kaniko was archived in June 2025",
      fix: "Build the images with a maintained fork of kaniko, or with BuildKit or Buildah."),
    // kubernetes/kube-state-metrics pull request 1409
    RegistryNotice(
      names: ["quay.io/coreos/kube-state-metrics"], since: "2021-04-01",
      clause: "this repository has been frozen since 2021",
      fix: """
        Upgrade to registry.k8s.io/kube-state-metrics/kube-state-metrics with the manifests of that \
        release. Version 2 renamed flags and metrics, so check your alerts.
        """),
  ]

  private static let ofMinIO = "MinIO withdrew its public images in September 2026"

  private static let fixForMinIO: Fix = """
    Do not restart the pod or drain its node yet. First copy the image from a node that has it to \
    your own registry, and use that copy. MinIO's free edition is no longer maintained, so then \
    migrate to a maintained fork or another S3 store, keeping a copy of the data.
    """

  private static let fixForMinIOClient: Fix = """
    Copy the image from a node that has it to your own registry, and use that copy. Or rewrite the \
    commands for another S3 client, such as rclone or the AWS CLI.
    """
}
