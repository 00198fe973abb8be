import Inventory
import Kubernetes
import Text
import YAML

extension Input {
  // fluxcd.io/flux/installation/configuration/optional-components
  static let installedFluxControllers = Rule(
    "input/installed-flux-controllers",
    title: "Flux is installed with the controllers for its image automation objects",
    problem: "Flux has no controller for image automation",
    severity: .medium,
    why: """
      flux bootstrap leaves out the image controllers and their CRDs by default. If a \
      Kustomization contains an unknown kind, none of its objects are applied. If the controllers \
      were added by hand, the problem appears when the cluster is rebuilt.
      """,
    fix: """
      Run flux bootstrap again with the same Flux version and options, and add \
      --components-extra=image-reflector-controller,image-automation-controller. An \
      ImageUpdateAutomation then starts to commit new tags, and needs write access. If you do not \
      want that, remove the objects instead.
      """,
    examples: """
      -- gotk-components.yaml --
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: kustomizations.kustomize.toolkit.fluxcd.io}
      spec: {group: kustomize.toolkit.fluxcd.io, names: {kind: Kustomization}}
      # fails
      -- images.yaml --
      {apiVersion: image.toolkit.fluxcd.io/v1, kind: ↓ImageRepository, metadata: {name: web}}
      # passes
      -- images.yaml --
      {apiVersion: image.toolkit.fluxcd.io/v1, kind: ImageRepository, metadata: {name: web}}
      ---
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: imagerepositories.image.toolkit.fluxcd.io}
      spec: {group: image.toolkit.fluxcd.io, names: {kind: ImageRepository}}
      """,
    further: """
      # not assessed: the Flux Operator may have taken over
      -- images.yaml --
      {apiVersion: image.toolkit.fluxcd.io/v1, kind: ImageRepository, metadata: {name: web}}
      ---
      {apiVersion: fluxcd.controlplane.io/v1, kind: FluxInstance, metadata: {name: flux}}
      # not assessed: the object may go to another cluster
      -- edge/images.yaml --
      {apiVersion: image.toolkit.fluxcd.io/v1, kind: ImageRepository, metadata: {name: web}}
      ---
      apiVersion: kustomize.toolkit.fluxcd.io/v1
      kind: Kustomization
      metadata: {name: edge}
      spec: {kubeConfig: {secretRef: {name: edge}}, sourceRef: {kind: Bucket, name: edge}, path: edge}
      """,
    judging: firstImageObjects
  ) { object, cluster in
    let definitions = cluster.objects("CustomResourceDefinition")
    guard
      let bundle = definitions.first(where: {
        $0.spec["group"]?.text == "kustomize.toolkit.fluxcd.io"
          && $0.location.path.hasSuffix("gotk-components.yaml")
      })
    else { return .notApplicable }
    if definitions.contains(where: { $0.spec["group"]?.text == object.group }) { return .passes }
    let hasOtherSource =
      !cluster.objects("FluxInstance").isEmpty
      || cluster.releases.contains {
        $0.chart?.holds("flux") == true && $0.chart?.holds("influx") != true
      }
      || cluster.inputs.deployment.missing.contains { $0.name.holds("fluxcd/") }
    // With kubeConfig, Flux applies the objects to another cluster.
    let hasOtherTarget = cluster.objects("Kustomization").contains { sync in
      let folders = (sync.spec["path"]?.text ?? "").pieces("/").filter { $0 != "." }
      return sync.spec["kubeConfig"] != nil && !folders.isEmpty
        && ("/" + object.location.path).contains("/\(folders.joined(separator: "/"))/")
    }
    if hasOtherSource || hasOtherTarget { return .notAssessed(missing: .wholeCluster) }
    return .fails(
      "has no CRD in gotk-components.yaml", at: object.node["kind"]?.location,
      related: [Related("the installed definitions", at: bundle.location)])
  }

  /// One object stands for all, because they have the same fix.
  private static func firstImageObjects(_ cluster: Cluster) -> [Object] {
    let all = ["ImageRepository", "ImagePolicy", "ImageUpdateAutomation"].flatMap {
      cluster.objects($0, group: "image.toolkit.fluxcd.io")
    }
    return Array(all.filter { !$0.isFromCluster }.prefix(1))
  }
}
