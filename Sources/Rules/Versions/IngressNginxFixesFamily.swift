import Flags

// How to get from each release of ingress-nginx to one with the fix for CVE-2025-1974.
extension Versions {
  /// nil for the fix of the rule.
  static func fix(forNginx version: Version, isChart: Bool, hasTagOfChart: Bool) -> Fix? {
    let usual: Fix =
      isChart
      ? fixForNginxCharts.adding(
        hasTagOfChart ? nil : "When you upgrade, remove the image's tag and digest from the values."
      )
      : fixForNginxManifests
    // The changes of earlier releases are no news.
    if isChart, hasTagOfChart, version >= Version(major: 1, minor: 12, patch: 0) {
      return Fix(upgradeOfCharts)
    }
    // An older controller suggests a cluster that is too old for the latest one.
    if version >= Version(major: 1, minor: 4, patch: 0) { return isChart ? usual : nil }
    return Fix("First check that the new release supports your Kubernetes version.").adding(
      version.major == 0
        ? "Since 1.0, Ingresses without a class are ignored, so set ingressClassName in each, or --watch-ingress-without-class=true."
        : nil
    ).adding(usual.text)
  }

  static let fixForNginxManifests: Fix = """
    Upgrade to the latest release (the fix is in 1.11.5 and 1.12.1), then plan a replacement: \
    ingress-nginx was retired in March 2026. If you do not use Helm, delete the two admission \
    Jobs, and update the whole manifest or remote base, because the new image needs more \
    permissions. Keep your own changes to it. Since 1.9, snippets \
    are off by default. Version 1.12 also requires annotations-risk-level: Critical for them, \
    rejects regular expressions in paths unless pathType is ImplementationSpecific, and disables \
    metrics by default. Until the upgrade, set \
    controller.admissionWebhooks.enabled to false in the chart, or delete the \
    ValidatingWebhookConfiguration, the admission Jobs with their roles, and then the argument \
    --validating-webhook.
    """

  private static let upgradeOfCharts = """
    Upgrade to the latest chart (the fix is in 4.11.5 and 4.12.1), then plan a replacement: \
    ingress-nginx was retired in March 2026. Until the upgrade, set \
    controller.admissionWebhooks.enabled to false.
    """

  private static let fixForNginxCharts = Fix(upgradeOfCharts).adding(
    """
    Since chart 4.8, snippets are off by default. Chart 4.12 also requires annotations-risk-level: \
    Critical for them, rejects regular expressions in paths unless pathType is \
    ImplementationSpecific, and disables metrics by default.
    """)
}
