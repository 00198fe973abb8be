import Inventory
import Kubernetes
import YAML

extension Images {
  static let qualifiedNames = Rule(
    "images/qualified-names",
    title: "Image names include the registry",
    problem: "Image name without a registry",
    severity: .info,
    why: """
      If an image name has no registry, most nodes pull from Docker Hub, but some container \
      runtimes search other registries. Docker Hub limits anonymous pulls per IP address, so a \
      cluster behind one address may be unable to pull images.
      """,
    fix: "Prefix the name with its registry, such as docker.io/, or pull through your own mirror.",
    aliases: [
      "C-0001", "C-0078", "KSV-0032", "KSV-0033", "KSV-0034", "KSV-0035", "KSV-0125", "POP-113",
      "fully-qualified-image", "restrict-image-registries", "SEC014",
    ],
    needs: [.manifests],
    traits: [.ignoresComments],
    examples: """
      # passes
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        image: docker.io/library/nginx:1.29.1
      # fails
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        image: ↓nginx:1.29.1
      """,
    further: """
      # passes
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        image: localhost:5000/web:1.4
      # fails
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        image: ↓grafana/grafana:12.1.0
      # not applicable
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        image: $(IMAGE)
      # not applicable: it names an ImageStream of OpenShift
      -- Deployment --
      spec.template.spec.containers:
      - {name: web, image: web}
      -- stream.yaml --
      apiVersion: image.openshift.io/v1
      kind: ImageStream
      metadata: {name: web, namespace: shop}
      spec: {lookupPolicy: {local: true}}
      """,
    judging: \.imageUses
  ) { use, cluster in
    guard let image = use.container.image, !isFilledInLater(image, of: use, in: cluster) else {
      return .notApplicable
    }
    // Many charts have a value of its own for the registry.
    if use.isOfChart || cluster.namesLocalStream(image, in: use.workload) {
      return .notApplicable
    }
    if image.namesRegistry { return .passes }
    return .fails(
      "uses \(image.text), which does not specify a registry", at: use.container.imageLocation)
  }
}
