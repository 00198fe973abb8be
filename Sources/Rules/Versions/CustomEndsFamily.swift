import Kubernetes
import Text

/// The removal of an API version of a well-known extension, or of some of its kinds.
struct CustomEnds {
  /// The release that removed it.
  let since: String
  /// The version that the kind moved to, or the kinds that replaced it.
  let replacement: String
  /// The kinds that were removed; all when empty.
  var kinds: Set<String> = []
  var isSameKind = true
  /// What else to change, beginning with a verb; for a removed kind, a sentence on what to do first.
  var changes = ""
  /// The name of the extension's chart, and the version of it that installs that release.
  var firstChart: (name: String, version: String)?

  static let groups = Set(
    (Array(table.keys) + ofOperators.keys).map { String($0.prefix { $0 != "/" }) })

  static func end(of object: Object) -> CustomEnds? {
    (table[object.apiVersion] ?? ofOperators[object.apiVersion])?.first {
      $0.kinds.isEmpty || $0.kinds.contains(object.kind)
    }
  }

  /// From the definitions and changelogs that each project had at its tags.
  private static let table: [String: [CustomEnds]] = [
    "certmanager.k8s.io/v1alpha1": firstCertManager,
    "cert-manager.io/v1alpha2": certManager, "cert-manager.io/v1alpha3": certManager,
    "cert-manager.io/v1beta1": certManager,
    "acme.cert-manager.io/v1alpha2": acme, "acme.cert-manager.io/v1alpha3": acme,
    "acme.cert-manager.io/v1beta1": acme,
    "authentication.istio.io/v1alpha1": istioAuthentication, "rbac.istio.io/v1alpha1": istioRBAC,
    "config.istio.io/v1alpha2": mixer,
    "gateway.networking.k8s.io/v1alpha2": gateway, "networking.x-k8s.io/v1alpha1": firstGateway,
    "snapshot.storage.k8s.io/v1alpha1": [
      snapshots(
        since: "2.0",
        changes:
          "rename snapshotClassName to volumeSnapshotClassName and adapt source"
      )
    ],
    "snapshot.storage.k8s.io/v1beta1": [snapshots(since: "6.0")],
    "keda.k8s.io/v1alpha1": keda, "traefik.containo.us/v1alpha1": traefik,
    "source.toolkit.fluxcd.io/v1beta1": flux("2.7", "source", "v1", changes: ofSources),
    "source.toolkit.fluxcd.io/v1beta2": flux("2.8", "source", "v1", changes: ofSources),
    "kustomize.toolkit.fluxcd.io/v1beta1": flux(
      "2.7", "kustomize", "v1", changes: ofKustomizations),
    "kustomize.toolkit.fluxcd.io/v1beta2": flux(
      "2.8", "kustomize", "v1", changes: ofKustomizations),
    "helm.toolkit.fluxcd.io/v2beta1": flux("2.7", "helm", "v2", changes: ofReleases),
    "helm.toolkit.fluxcd.io/v2beta2": flux("2.8", "helm", "v2", changes: ofReleases),
    "image.toolkit.fluxcd.io/v1beta1": flux("2.7", "image", "v1", changes: ofImages),
    "image.toolkit.fluxcd.io/v1beta2": flux("2.9", "image", "v1", changes: ofImages),
    "notification.toolkit.fluxcd.io/v1beta1": notifications("2.7"),
    "notification.toolkit.fluxcd.io/v1beta2": notifications("2.9"),
    "helm.fluxcd.io/v1": firstFlux, "flux.weave.works/v1beta1": firstFlux,
  ]

  /// fluxcd.io/blog, "Upgrade Procedure" in the announcements of Flux 2.7, 2.8 and 2.9.
  private static func flux(
    _ release: String, _ group: String, _ version: String, changes: String = ""
  ) -> [CustomEnds] {
    let replacement = "\(group).toolkit.fluxcd.io/\(version)"
    return [CustomEnds(since: "Flux \(release)", replacement: replacement, changes: changes)]
  }

  /// fluxcd.io/flux/migration/timetable and `helm-operator-migration`.
  private static let firstFlux = [
    CustomEnds(
      since: "Flux 2 (Flux v1 is end-of-life since 2022-11-01)",
      replacement: "HelmRelease of helm.toolkit.fluxcd.io/v2", isSameKind: false)
  ]

  private static let ofSources = "remove gitImplementation, if it is set"
  private static let ofKustomizations =
    "remove any validation field. Move any patchesStrategicMerge or patchesJson6902 entries to patches"
  private static let ofReleases =
    "move valuesFile to valuesFiles, and patchesStrategicMerge and patchesJson6902 to patches, if these are set"
  private static let ofImages =
    "replace .Updated.Images with .Changed.Changes, if a messageTemplate uses it"

  private static func notifications(_ release: String) -> [CustomEnds] {
    var ends = flux(release, "notification", "v1")
    ends[0].kinds = ["Receiver"]
    return ends + flux(release, "notification", "v1beta3")
  }

  /// cert-manager.io/docs `releases/upgrading/upgrading-0.10-0.11`.
  private static let firstCertManager = [
    CustomEnds(
      since: "cert-manager 0.11", replacement: "acme.cert-manager.io/v1",
      kinds: ["Challenge", "Order"]),
    CustomEnds(since: "cert-manager 0.11", replacement: "cert-manager.io/v1"),
  ]

  /// cert-manager.io/docs `releases/upgrading/remove-deprecated-apis`; `deploy/crds` of 1.6.0.
  private static let certManager = [
    CustomEnds(since: "cert-manager 1.6", replacement: "cert-manager.io/v1")
  ]
  private static let acme = [
    CustomEnds(since: "cert-manager 1.6", replacement: "acme.cert-manager.io/v1")
  ]

  /// istio/istio `manifests/charts/base/crds` of 1.6.0, 1.7.0 and 1.8.0, the first ones
  /// without the group; istio.io `blog/2021/migrate-alpha-policy`, `announcing-1.8/upgrade-notes`.
  private static let istioAuthentication = [
    CustomEnds(
      since: "Istio 1.6",
      replacement: "PeerAuthentication or RequestAuthentication of security.istio.io/v1",
      isSameKind: false)
  ]
  private static let istioRBAC = [
    CustomEnds(
      since: "Istio 1.7", replacement: "AuthorizationPolicy of security.istio.io/v1",
      isSameKind: false)
  ]
  private static let mixer = [
    CustomEnds(since: "Istio 1.8", replacement: "an Envoy extension", isSameKind: false)
  ]

  /// kubernetes-sigs/gateway-api `config/crd` of both channels, `CHANGELOG/0.x-CHANGELOG.md` (0.6,
  /// 0.8), `1.1-CHANGELOG.md` and `1.2-CHANGELOG.md`.
  private static let gateway = [
    CustomEnds(
      since: "Gateway API 0.8", replacement: "gateway.networking.k8s.io/v1",
      kinds: ["Gateway", "GatewayClass", "HTTPRoute"]),
    CustomEnds(
      since: "Gateway API 1.2", replacement: "gateway.networking.k8s.io/v1", kinds: ["GRPCRoute"]),
    CustomEnds(
      since: "Gateway API 1.2", replacement: "gateway.networking.k8s.io/v1beta1",
      kinds: ["ReferenceGrant"]),
    CustomEnds(
      since: "Gateway API 0.6", replacement: "ReferenceGrant of gateway.networking.k8s.io/v1beta1",
      kinds: ["ReferencePolicy"], isSameKind: false),
    CustomEnds(
      since: "Gateway API 1.1", replacement: "gateway.networking.k8s.io/v1",
      kinds: ["BackendTLSPolicy"], changes: "rename targetRef to targetRefs and tls to validation"),
  ]

  /// kubernetes-sigs/gateway-api `CHANGELOG/0.x-CHANGELOG.md` (0.5, and 0.4 for BackendPolicy).
  private static let firstGateway = [
    CustomEnds(
      since: "Gateway API 0.5", replacement: "a policy of gateway.networking.k8s.io",
      kinds: ["BackendPolicy"], isSameKind: false),
    CustomEnds(
      since: "Gateway API 0.5", replacement: "gateway.networking.k8s.io/v1",
      changes: "adapt its fields, which changed as well"),
  ]

  /// kubernetes-csi/external-snapshotter `CHANGELOG-2.0.md` and `CHANGELOG-6.0.md`.
  private static func snapshots(since release: String, changes: String = "") -> CustomEnds {
    CustomEnds(
      since: "external-snapshotter \(release)", replacement: "snapshot.storage.k8s.io/v1",
      kinds: ["VolumeSnapshot", "VolumeSnapshotClass", "VolumeSnapshotContent"], changes: changes)
  }

  /// kedacore/keda `CHANGELOG.md`, 2.0.0.
  private static let keda = [
    CustomEnds(
      since: "KEDA 2.0", replacement: "keda.sh/v1alpha1",
      changes: "rename scaleTargetRef.deploymentName to name, or use a ScaledJob for jobs")
  ]

  /// traefik/traefik `docs/content/migration/v2-to-v3.md`; changelog of traefik/traefik-helm-chart.
  private static let traefik = [
    CustomEnds(
      since: "Traefik 3.0", replacement: "traefik.io/v1alpha1", firstChart: ("traefik", "28"))
  ]
}
