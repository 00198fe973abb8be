import Flags
import Inventory
import Kubernetes
import Text
import YAML

extension Workloads {
  static let serviceLinks = Rule(
    "workloads/service-links",
    title: "Service environment variables do not override application settings",
    problem: "Service name breaks the application's port setting",
    severity: .high, urgency: .broken,
    why: """
      For each Service in its namespace, a container gets a variable such as \
      KAFKA_PORT=tcp://10.96.0.7:9092. Some applications read that variable as a setting, and \
      exit. A pod that was created before the Service runs until it restarts.
      """,
    fix: """
      Set enableServiceLinks: false in the pod's spec. If a container in the pod uses a variable \
      such as DB_SERVICE_HOST, replace it with the Service's DNS name first.
      """,
    needs: [.manifests],
    examples: """
      -- Service paperless --
      spec.ports: [{port: 8000}]
      # passes
      -- Deployment --
      spec.template.spec:
        enableServiceLinks: false
        containers: [{name: web, image: "ghcr.io/paperless-ngx/paperless-ngx:2.18.4"}]
      # fails
      -- Deployment --
      spec.template.spec.containers: [{name: web, image: ↓"ghcr.io/paperless-ngx/paperless-ngx:2.18.4"}]
      """,
    further: """
      # passes: the container's own value wins
      -- Deployment --
      spec.template.spec.containers:
      - {name: web, image: "ghcr.io/paperless-ngx/paperless-ngx:2.18.4", env: [{name: PAPERLESS_PORT, value: "8000"}]}
      # passes: a headless Service has no variables
      -- Service kafka --
      spec: {clusterIP: None, ports: [{port: 9092}]}
      -- Deployment --
      spec.template.spec.containers: [{name: web, image: "confluentinc/cp-kafka:8.0.0"}]
      # not assessed: a script may unset the variable
      -- Deployment --
      spec.template.spec.containers:
      - {name: web, image: "ghcr.io/paperless-ngx/paperless-ngx:2.18.4", command: [/start.sh]}
      # not applicable: Neo4j 4 only warns of unknown settings
      -- Service neo4j --
      spec.ports: [{port: 7687}]
      -- Deployment --
      spec.template.spec.containers: [{name: web, image: "neo4j:4.4.40"}]
      """,
    judging: \.runningContainers
  ) { subject, cluster in
    let (container, workload) = (subject.container, subject.workload)
    guard let image = container.image, let name = clashingService(of: image) else {
      return .notApplicable
    }
    let links = workload.template.spec["enableServiceLinks"]
    if links.given != nil, links?.bool != true { return .passing(on: [links]) }
    guard let object = cluster.referenced("Service", name, from: workload.object),
      let service = Service(object)
    else { return cluster.isWhole ? .passes : .notApplicable }
    // kubernetes `pkg/kubelet/envvars`
    if service.type == "ExternalName" || object.spec["clusterIP"]?.text == "None" { return .passes }
    let variable = name.uppercased().replacing("-", with: "_") + "_PORT"
    let variables = cluster.variables(of: container, in: workload)
    if variables[variable] != nil || variables["GRANIAN_PORT"] != nil
      || variables.all.contains(where: { $0.name.holds("strict__validation") })
    {
      return .passes
    }
    if variables.isPartial || container.node["command"].given != nil
      || container.arguments.first?.text?.hasPrefix("-") == false && name != "vllm"
      || name == "neo4j" && container.mount(of: "/conf") != nil
      || cluster.mayMutate(["enableServiceLinks"], of: workload) || workload.isPartial
    {
      return .notAssessed(missing: .other("the environment with which the application starts"))
    }
    return .fails(
      "fails at its next start, because Service \(name) sets \(variable) to a URL",
      at: container.imageLocation, related: [Related("the Service", at: object.location)])
  }

  /// The name of the Service whose variables the image takes for its own settings.
  private static func clashingService(of image: ImageReference) -> String? {
    switch image.baseName {
    // The `configure` scripts in confluentinc/kafka-images, schema-registry-images and kafka-rest-images.
    case "cp-kafka", "cp-server": "kafka"
    case "cp-schema-registry": "schema-registry"
    case "cp-kafka-rest": "kafka-rest"
    // helm/charts issue 21130. From version 5 on, an unknown setting is an error.
    case "neo4j" where image.officialName != nil:
      Int(image.tag?.prefix(while: \.isNumber) ?? "") ?? 5 < 5 ? nil : "neo4j"
    // paperless-ngx/paperless-ngx issue 264
    case "paperless-ngx": "paperless"
    // immich-app/immich pull request 9559
    case "immich-server":
      Version(image.tag ?? "").map { $0 < Version(major: 1, minor: 106) } == true ? nil : "immich"
    // jitsi/docker-jitsi-meet, `jvb.conf`
    case "jvb" where image.repository.holds("jitsi/"): "jvb"
    // vllm-project/vllm, `envs.py`
    case "vllm-openai": "vllm"
    // mher/flower issue 948; `config.py` of Phoenix; `docker-entrypoint.sh` of RomM
    case "flower", "phoenix", "romm":
      ["mher/", "arizephoenix/", "rommapp/"].contains(where: image.repository.holds)
        ? image.baseName : nil
    default: nil
    }
  }
}
