import Kubernetes
import Text
import YAML

/// The images that charts and operators run, as far as their values and versions tell, in the form of pods: the
/// rules that judge images need no more than that.
enum ChartPods {
  /// One for each image.
  static func find(for releases: [ChartRelease]) -> [Workload] { releases.flatMap(pods) }

  /// Those of `helmCharts`, unless values are missing, or another file may replace the image.
  static func kustomized(in draft: Draft) -> [Workload] {
    let charts = draft.kustomizedCharts.filter { !$0.hasUnknownValues && !$0.lacksValuesFile }
    return find(for: charts).filter { pod in
      guard let container = pod.template.containers.first, let image = container.image else {
        return false
      }
      let place = container.imageLocation
      // The values that name the image do not replace it.
      let isInValues =
        place.file.bytes.holds("repository:") || place.path != pod.object.location.path
      return !draft.inputs.deployment.mayReplace(
        image: image.repository, besides: isInValues ? place.path : nil)
    }
  }

  /// The image in `spec.image` of resources whose operator runs it as it is written.
  static func ofOperators(among objects: [Object]) -> [Workload] {
    let groups = [
      "Tenant": "minio.min.io", "RabbitmqCluster": "rabbitmq.com", "MariaDB": "k8s.mariadb.com",
      "PostgresCluster": "postgres-operator.crunchydata.com", "Keycloak": "k8s.keycloak.org",
    ]
    return objects.flatMap { object -> [Workload] in
      guard object.isCustomResource, groups[object.kind] == object.group,
        let node = object.spec["image"], node.string?.isEmpty == false
      else { return [] }
      let image = ValueImage(text: node.string ?? "", place: node.location)
      return containers(for: [image], in: object.file).map {
        Workload(object, template: .ofChart($0), part: "")
      }
    }
  }

  private static func pods(of release: ChartRelease) -> [Workload] {
    // Parameters of Argo CD may replace any image.
    let isReplaced = release.hasUnknownValues && release.object.group == "argoproj.io"
    var images = isReplaced ? [] : ValueImage.find(in: release.values)
    images.removeAll { KnownChart.ignores($0.path, in: release) }
    if let known = KnownChart.of(release), let text = known.image(of: release) {
      let place = release.version?.location ?? release.location
      if let index = images.firstIndex(where: known.isMain) {
        if ImageReference(images[index].text).tag == nil, ImageReference(text).tag != nil {
          (images[index].text, images[index].place) = (text, place)
        }
      } else {
        images.insert(ValueImage(text: text, place: place), at: 0)
      }
    }
    if let image = KnownChart.cleanupImage(of: release) { images.append(image) }
    if images.isEmpty { return [] }
    let names = images.count == 1 ? [""] : images.map(\.path)
    return zip(containers(for: images, in: release.object.file), names).map { container, name in
      Workload(release.object, template: .ofChart(container), part: name)
    }
  }

  /// Containers with nothing but an image, each of which is where the values have it.
  private static func containers(for images: [ValueImage], in file: SourceFile) -> [Container] {
    var text = ""
    var origins = Origins()
    for image in images {
      origins.append(text.utf8.count, image.place)
      text += "- {image: \"\(image.text)\""
      if let policy = image.policy {
        origins.append(text.utf8.count, policy.location)
        text += ", imagePullPolicy: \"\(policy.text ?? "")\""
      }
      text += "}\n"
    }
    let source = SourceFile(path: file.path, bytes: Array(text.utf8), origins: origins)
    let items = Stream(reading: source).documents.first?.items ?? []
    return items.map { Container($0, role: .main) }
  }
}
