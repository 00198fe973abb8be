import Inventory
import Kubernetes
import Text
import YAML

extension Images {
  static let liveRegistries = Rule(
    "images/live-registries",
    title: "Images come from registries that still have them",
    problem: "Image no longer exists in its registry",
    severity: .high,
    why: """
      If the registry no longer has the image, pods start only on nodes that have it cached. The \
      next eviction or move to a new node causes an outage.
      """,
    fix: Fix(
      byMessage: """
        Use the registry where the project publishes the image today, and check that it has your version.
        """),
    aliases: ["docker-pkg-github-com-registry", "KSV-0032..KSV-0035"],
    needs: [.manifests], traits: [.runningPods],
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
        image: ↓docker.io/bitnami/redis:7.2.4
      # fails, mitigated: it is a Job that Flux does not apply
      apiVersion: batch/v1
      kind: Job
      metadata: {name: setup, annotations: {kustomize.toolkit.fluxcd.io/reconcile: disabled}}
      spec:
        template:
          metadata: {labels: {job: setup}}
          spec: {restartPolicy: Never, containers: [{name: a, image: ↓bitnami/postgresql:11.9.0}]}
      ---
      apiVersion: kustomize.toolkit.fluxcd.io/v1
      kind: Kustomization
      metadata: {name: apps}
      spec: {path: ./apps}
      """,
    further: """
      # fails
      -- Deployment --
      spec.template.spec.containers: [{name: web, image: ↓"minio/minio:RELEASE.2025-09-07T16-13-09Z"}]
      # fails
      apiVersion: minio.min.io/v2
      kind: Tenant
      metadata: {name: files, namespace: shop}
      spec: {image: ↓"quay.io/minio/minio:RELEASE.2025-04-08T15-41-24Z"}
      # fails: the chart runs such an image
      apiVersion: helm.cattle.io/v1
      kind: HelmChart
      metadata: {name: minio, namespace: kube-system}
      spec: {repo: "https://charts.min.io", chart: minio, version: ↓5.4.0}
      # passes
      -- Deployment --
      spec.template.spec.containers: [{name: web, image: "quay.io/minio/minio-operator:v7"}]
      # passes
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        image: gcr.io/my-project/web:1.4
      # fails
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        image: ↓gcr.io/kubebuilder/kube-rbac-proxy:v0.13.1
      # fails: the chart has such an image
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: redis}
      spec:
        source: {repoURL: https://charts.bitnami.com/bitnami, chart: redis, targetRevision: ↓18.1.0}
      # passes: the values name another image
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: redis}
      spec:
        source:
          repoURL: https://charts.bitnami.com/bitnami
          chart: redis
          targetRevision: 18.1.0
          helm: {valuesObject: {image: {repository: bitnamilegacy/redis}}}
      # passes: images/updated-registries covers registries that are only frozen
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        image: k8s.gcr.io/pause:3.1
      # passes: Bitnami still publishes its own projects
      -- Deployment --
      spec.template.spec.containers: [{name: a, image: "bitnami/sealed-secrets-controller:0.32.2"}]
      # passes: since 3.3, the chart has no such CronJobs
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: kyverno}
      spec:
        source:
          repoURL: https://kyverno.github.io/kyverno
          chart: kyverno
          targetRevision: 3.5.2
          helm: {valuesObject: {image: "ghcr.io/kyverno/kyverno:v1.15.2", cleanupJobs: {image: "bitnami/kubectl:1.28.5"}}}
      # passes: the Application installs the chart with another image
      -- charts/cache/Chart.yaml --
      apiVersion: v2
      name: cache
      dependencies: [{name: redis, version: 17.3.2, repository: "https://charts.bitnami.com/bitnami"}]
      -- charts/cache/values.yaml --
      redis: {image: {repository: bitnami/redis, tag: 7.0.5}}
      -- prod/cache.yaml --
      redis: {image: {repository: registry.example/redis}}
      -- application.yaml --
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: cache}
      spec: {source: {path: charts/cache, helm: {valueFiles: [../../prod/cache.yaml]}}}
      # fails: only the Application for development has the other image
      -- charts/cache/Chart.yaml --
      apiVersion: v2
      name: cache
      dependencies: [{name: redis, version: 17.3.2, repository: "https://charts.bitnami.com/bitnami"}]
      -- charts/cache/values.yaml --
      redis: {image: {repository: bitnami/redis, tag: ↓7.0.5}}
      -- overrides/cache-dev.yaml --
      redis: {image: {repository: registry.example/redis}}
      -- application.yaml --
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: cache}
      spec: {source: {path: charts/cache, helm: {valueFiles: [../../overrides/cache-dev.yaml]}}}
      # fails: the range ends before the images moved
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: a}
      spec: {source: {chart: postgresql, repoURL: "https://charts.bitnami.com/bitnami", targetRevision: ↓">=15.2.5 <16.0.0"}}
      # fails
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: a}
      spec: {source: {chart: postgresql-ha, repoURL: "https://charts.bitnami.com/bitnami", targetRevision: ↓12.8.2}}
      # fails
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: a}
      spec: {source: {chart: thanos, repoURL: "https://charts.bitnami.com/bitnami", targetRevision: ↓15.7.0}}
      # fails
      -- Deployment --
      spec.template.spec.containers: [{name: web, image: ↓"jboss/keycloak:16.1.1"}]
      # fails
      -- Deployment --
      spec.template.spec.containers: [{name: web, image: ↓vault}]
      # passes
      -- Deployment --
      spec.template.spec.containers: [{name: web, image: "vault:1.13.3"}]
      # fails, mitigated
      -- Deployment shop-prod/web --
      spec.template.spec.containers: [{name: a, image: "registry.example/web:1.4"}]
      -- Deployment shop-dev/web --
      spec.template.spec.containers: [{name: a, image: ↓"bitnami/redis:7.2"}]
      """,
    judging: \.imageUses
  ) { use, cluster in
    let notice = use.container.image.flatMap {
      RegistryNotice.first(for: $0, among: RegistryNotice.removals, at: cluster.now)
    }
    guard let image = use.container.image,
      let flaw = notice?.clause ?? flaw(of: use, image, at: cluster.now)
    else { return .passing(unlessUnknown: use.container.image?.repository) }
    // An image of such a name may be built locally.
    if image.officialName != nil,
      use.container.node["imagePullPolicy"]?.text == "Never"
        || cluster.isRewritten(image, of: use.workload.object)
    {
      return .notApplicable
    }
    // Other charts may take `latest`, which still exists.
    if use.isOfChart, image.tag == nil, hasLostTags(image),
      !cluster.chartsWithValues.contains(where: {
        $0.object === use.workload.object && $0.isFromBitnami
      })
    {
      return .notAssessed(missing: .other("the rendered chart"))
    }
    let isOfKyverno =
      image.baseName == "kubectl"
      && cluster.releases(ofChart: "kyverno").contains {
        $0.object === use.workload.object && $0.isOlder(than: "3.5.1")
      }
    let fix: Fix? =
      hasLostTags(image)
      ? (isOfKyverno ? fixForKyverno : adviceOnBitnami(for: use))
      : notice?.fix ?? fixForWithdrawn(image)
    return .fails(
      "uses \(image.text), but \(flaw)", at: use.container.imageLocation,
      fix: fix?.adding(
        image.digest == nil
          ? nil : "The image may have another digest in the new registry, so update the digest too."
      )
    ).mitigated(by: doubt(aboutJob: use.workload.object, in: cluster))
      .mitigated(
        by: cluster.isForDevelopment(use.workload.object) ? "it is not in production" : nil)
  }

  private static func doubt(aboutJob job: Object, in cluster: Cluster) -> String? {
    guard job.kind == "Job" else { return nil }
    if cluster.isSkippedByFlux(job) { return "Flux does not apply this Job" }
    // kubectl apply refuses an object without a name. Argo CD and Helm create their hooks.
    let isOnDemand =
      job.metadata["name"] == nil && !job.annotations.pairs.contains { $0.key.hasSuffix("/hook") }
    return isOnDemand ? "this Job is created on demand" : nil
  }

  private static func fixForWithdrawn(_ image: ImageReference) -> Fix? {
    if image.baseName == "kube-rbac-proxy" { return fixForProxies }
    guard let name = image.officialName else { return nil }
    return Fix("Set the tag of the version that runs now.").adding(
      ["vault", "consul"].contains(name)
        ? "In development mode, a new pod has no data, so copy it out first. Newer versions are in hashicorp/\(name)."
        : nil)
  }

  private static let fixForKyverno: Fix = """
    Upgrade to chart 3.5.1 or later, whose cleanup Jobs use another image. Until then, set \
    image.repository to bitnamilegacy/kubectl under policyReportsCleanup, webhooksCleanup and, before \
    chart 3.3, each of the cleanupJobs. That image is no longer patched (see images/updated-registries).
    """

  // kubernetes/k8s.io#6690 copied the images.
  private static let fixForProxies: Fix = """
    Use registry.k8s.io/kubebuilder/kube-rbac-proxy, which has the same versions up to v0.16.0. Newer ones \
    are in quay.io/brancz/kube-rbac-proxy.
    """

  /// Why the registry or project should not be used, as a clause.
  private static func flaw(of use: WorkloadContainer, _ image: ImageReference, at now: Timestamp)
    -> String?
  {
    let project = image.repository.pieces("/").first ?? ""
    switch image.registry {
    case "docker.io" where hasLostTags(image) && image.digest == nil && now.date >= "2025-08-28":
      // bitnami/containers issue 83267: version tags were moved to bitnamilegacy.
      // Charts take the tag of a version where the values have none.
      let tag = image.tag ?? (use.isOfChart ? "a version" : "latest")
      if tag != "latest" { return "Bitnami removed its version tags in 2025" }
      // bitnami/containers issues 86597, 87981 and 89991
      return ["kafka", "rabbitmq", "minio", "zookeeper"].contains(image.baseName)
        && now.date >= "2025-09-29" ? "Bitnami removed all tags of this image in 2025" : nil
    // docker-library/official-images pull 14940; hashicorp/consul issue 17916; elastic/logstash-docker issue 81
    case "docker.io"
    where ["vault", "consul", "elasticsearch", "kibana", "logstash"].contains(image.officialName)
      && image.digest == nil && (image.tag ?? (use.isOfChart ? "" : "latest")) == "latest":
      return "this image has no tag latest"
    case "gcr.io" where project == "kubebuilder" && now.date >= "2025-03-18":
      // The date that kubernetes-sigs/kubebuilder discussion 3907 announced.
      return "gcr.io/kubebuilder no longer hosts images"
    case "docker.pkg.github.com" where now.date >= "2025-02-24":
      // github.blog/changelog/2025-01-23-legacy-docker-registry-closing-down
      return "ghcr.io has replaced this registry"
    default: return nil
    }
  }
}
