import Inventory
import Kubernetes
import Text
import YAML

// The advice for Bitnami's images, which several rules give.
extension Images {
  static func adviceOnBitnami(for use: WorkloadContainer) -> Fix {
    // The next rendering would undo a change to the manifest. Bitnami's charts set this variable.
    let isRendered =
      use.workload.object.location.template != nil
      && use.container.node["env"].items.contains { $0["name"]?.text == "BITNAMI_DEBUG" }
    if use.isOfChart || isRendered {
      if use.container.image?.repository == "bitnamilegacy/kubectl" { return fixForTasks }
      return use.container.image?.repository.hasPrefix("bitnamilegacy") == true
        ? fixForLegacyCharts : fixForCharts
    }
    if use.container.image?.baseName == "nginx-ingress-controller" { return fixForIngressNginx }
    if isTask(use) { return fixForTasks }
    if use.container.image?.baseName == "minio" { return fixForMinIO }
    let hasData = use.workload.keepsData || use.workload.hasPersistentVolumes
    return fixForBitnami.adding(hasData ? "Test the migration with a copy of the data first." : nil)
  }

  private static let fixForLegacyCharts: Fix = """
    Migrate to a chart or operator whose images are still patched. Its values and volumes differ, \
    so test the migration with a copy of the data first, and keep the old volumes until it is done. \
    For a database, set up a replica and backups.
    """

  /// bitnami/charts issues 35164 and 36530.
  private static let fixForCharts: Fix = """
    In the chart values, set image.repository to bitnamilegacy/NAME; if image.registry ends in \
    /bitnami, change that instead. Do the same for the images \
    of enabled components, such as metrics, volumePermissions and a bundled postgresql. Keep the tags, check that they exist there, and set \
    global.security.allowInsecureImages to true. These images are no longer patched (see \
    images/updated-registries), so migrate to a maintained chart or operator next. If you edit \
    rendered manifests by hand, change their images in the same way instead.
    """

  /// Whether Bitnami has removed its version tags. Two images keep theirs (bitnami/sealed-secrets issue
  /// 1785).
  static func hasLostTags(_ image: ImageReference) -> Bool {
    image.registry == "docker.io" && image.repository.hasPrefix("bitnami/")
      && !image.baseName.hasPrefix("sealed-secrets") && image.baseName != "minideb"
  }

  /// Whether the container only runs a client for a while, and keeps no data.
  private static func isTask(_ use: WorkloadContainer) -> Bool {
    ["Job", "CronJob"].contains(use.workload.kind)
      || use.container.image?.baseName == "kubectl"
      || !use.workload.template.running.contains { $0.name == use.container.name }
  }

  private static let fixForTasks: Fix = """
    Use another image that contains the program. Check that it has the shell and tools that the \
    container's command needs.
    """

  private static let fixForBitnami: Fix = """
    Migrate to the application's official image. It has different variables, paths and users, so \
    changing only the image name breaks the container. If a bitnami/ image cannot be pulled, use \
    the same tag in bitnamilegacy/ until then, although it gets no security patches.
    """

  private static let fixForMinIO: Fix = """
    MinIO's free edition is no longer maintained, so back up the data, and migrate to a maintained fork \
    or another S3 store. If a bitnami/ image cannot be pulled, use the same tag in bitnamilegacy/ until then.
    """

  private static let fixForIngressNginx: Fix = """
    Move to another ingress controller. If a bitnami/ image cannot be pulled, use the same tag in \
    bitnamilegacy/ until then. That does not fix vulnerabilities such as CVE-2025-1974.
    """
}
