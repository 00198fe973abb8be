import Inventory
import Kubernetes
import Text
import YAML

extension Workloads {
  static let productionMode = Rule(
    "workloads/production-mode",
    title: "Servers such as Keycloak and Vault do not run in development mode",
    problem: "Server runs in development mode",
    severity: .high,
    why: """
      In development mode, Vault and Consul keep their data in memory and lose it at each restart. \
      Keycloak accepts any host name and does not share sessions between its pods.
      """,
    fix: """
      Copy the data out first, because the restart deletes it. Then replace -dev with a configuration \
      that has persistent storage. Consul also needs -server and -bootstrap-expect; Vault needs a \
      listener, and has to be initialized and unsealed. Then write the data back.
      """,
    examples: """
      # passes
      -- Deployment --
      spec.template.spec.containers:
      - {name: a, image: "quay.io/keycloak/keycloak:26.4.0", args: [start]}
      # fails
      -- Deployment --
      spec.template.spec.containers:
      - {name: a, image: "quay.io/keycloak/keycloak:26.4.0", args: [↓start-dev]}
      """,
    further: """
      # fails
      -- Deployment --
      spec.template.spec.containers:
      - {name: a, image: "hashicorp/vault:1.20.4", args: [server, ↓-dev]}
      # fails
      -- Deployment --
      spec.template.spec.containers:
      - {name: a, image: "bitnami/keycloak:26.3.3", env: [{name: KEYCLOAK_PRODUCTION, value: ↓"false"}]}
      # not assessed: the image decides how it starts
      -- Deployment --
      spec.template.spec.containers:
      - {name: a, image: "registry.example/vault:1.20.4"}
      # not applicable
      -- Deployment --
      # fails: the official image starts in development mode
      -- Deployment --
      spec.template.spec.containers: [{name: a, image: ↓"hashicorp/vault:1.20.4"}]
      # fails
      -- release.yaml --
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: main}
      spec:
        chart: {spec: {chart: vault}}
        values: {server: {dev: {enabled: ↓true}}}
      # not applicable: the chart installs no server
      -- release.yaml --
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: main}
      spec:
        chart: {spec: {chart: vault}}
        values: {server: {enabled: false, dev: {enabled: true}}}
      # fails
      -- Deployment --
      spec.template.spec.containers: [{name: web, image: "temporalio/temporal:1.5.1", args: [server, ↓start-dev]}]
      """,
    judging: \.startedServers
  ) { server, cluster in
    if let use = server.use { return mode(of: use, in: cluster) }
    guard let release = server.release, !cluster.isForDevelopment(release.object) else {
      return .notApplicable
    }
    return mode(ofChart: release)
  }

  private static func mode(ofChart release: ChartRelease) -> Verdict {
    guard let flag = release.values["server"]["dev"]["enabled"].node, flag.text == "true",
      release.installsVaultServer
    else {
      return .notApplicable
    }
    guard release.showsAllValues else { return .notAssessed(missing: .other("the rendered chart")) }
    return .fails(
      "runs in development mode (server.dev.enabled)", at: flag.location,
      fix: """
        Copy the data out first, because the restart deletes it. Then set server.dev.enabled to false, \
        delete the StatefulSet so that it can be recreated with a volume, initialize and unseal \
        Vault, and write the data back.
        """)
  }

  private static func mode(of subject: WorkloadContainer, in cluster: Cluster) -> Verdict {
    guard let program = subject.container.image?.baseName, let word = developmentArguments[program],
      !cluster.isForDevelopment(subject.workload.object)
    else { return .notApplicable }
    let arguments = subject.container.arguments
    if arguments.isEmpty {
      // bitnami/containers, `keycloak/run.sh`
      if subject.container.image?.repository.holds("bitnami") == true,
        let flag = cluster.variables(of: subject.container, in: subject.workload)[
          "KEYCLOAK_PRODUCTION"]?.value,
        ["true", "false"].contains(flag.text)
      {
        return flag.text == "true"
          ? .passes
          : .fails(
            "runs in development mode (KEYCLOAK_PRODUCTION is false)", at: flag.location,
            fix: fixForBitnami)
      }
      // The CMD of both Dockerfiles.
      guard
        ["hashicorp/vault", "hashicorp/consul"].contains(subject.container.image?.upstream)
          || ["vault", "consul"].contains(subject.container.image?.officialName)
      else {
        return .notAssessed(missing: .other("the image's command"))
      }
      return .fails(
        "runs in development mode, which is the image's default without args",
        at: subject.container.imageLocation,
        fix: fixesForServers[program],
        leading: ["workloads/replicas", "workloads/standby-replicas"])
    }
    guard
      let argument = arguments.first(where: {
        $0.text?.pieces(atAnyOf: " \n").contains(where: [word, "-dev-tls"].contains) == true
      })
    else { return .passes }
    // Two such pods would have different data.
    return .fails(
      "runs in development mode (\(word))", at: argument.location,
      fix: fixesForServers[program],
      leading: ["workloads/replicas", "workloads/standby-replicas"])
  }

  /// keycloak.org/server/configuration, developer.hashicorp.com/vault/docs/concepts/dev-server
  fileprivate static let developmentArguments: [String: Substring] = [
    "keycloak": "start-dev", "vault": "-dev", "openbao": "-dev", "consul": "-dev",
    "temporal": "start-dev",
  ]

  private static let fixesForServers = [
    "keycloak": fixForKeycloak, "temporal": fixForTemporal, "vault": fixForVault,
    "openbao": fixForVault,
  ]

  private static let fixForVault: Fix = """
    Copy the data out before any restart, which deletes it. Then run server -config=FILE instead of \
    -dev, with persistent storage and a listener. Initialize and unseal it, and write the data back.
    """

  private static let fixForBitnami: Fix = """
    Set KC_HOSTNAME, and either a certificate or, behind a proxy, KC_HTTP_ENABLED=true and \
    KC_PROXY_HEADERS=xforwarded. Then set KEYCLOAK_PRODUCTION to true; without these settings, \
    Keycloak does not start.
    """

  private static let fixForTemporal: Fix = """
    Deploy the Temporal server with a database, and start new workflows there. Keep the old server \
    until its workflows have finished: without --db-filename, a restart deletes them.
    """

  private static let fixForKeycloak: Fix = """
    If Keycloak has no external database, copy /opt/keycloak/data/h2 out of the pod before any restart, \
    run kc.sh export on the copy, and import the result into an external database. Set \
    KC_HOSTNAME, and either a certificate or, behind a proxy, KC_HTTP_ENABLED=true and \
    KC_PROXY_HEADERS=xforwarded. Then replace start-dev with start.
    """
}

/// A container, or a release of Vault's chart.
private struct StartedServer: Subject {
  let title: String
  let location: Location
  let apiObject: Object?
  var isPartial = false
  var use: WorkloadContainer?
  var release: ChartRelease?
  var containerName: String? { use?.containerName }
}

extension Cluster {
  fileprivate var startedServers: [StartedServer] {
    let containers: [StartedServer] = runningContainers.compactMap { use in
      guard Workloads.developmentArguments[use.container.image?.baseName ?? ""] != nil else {
        return nil
      }
      return StartedServer(
        title: use.title, location: use.location, apiObject: use.apiObject,
        isPartial: use.isPartial, use: use)
    }
    // A dump of a cluster has the pods themselves.
    let charts: [StartedServer] = releases.filter {
      $0.chart == "vault" && !$0.object.isFromCluster
    }.map {
      StartedServer(
        title: $0.object.title, location: $0.location, apiObject: $0.object, release: $0)
    }
    return containers + charts
  }
}
