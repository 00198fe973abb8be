import Inventory
import Kubernetes
import Text
import YAML

extension Workloads {
  static let keptSchemas = Rule(
    "workloads/kept-schemas",
    title: "Applications do not drop their database tables when they start",
    problem: "Application drops its tables at each start",
    severity: .high, urgency: .volatile,
    why: """
      With create or create-drop, Hibernate drops all tables before it creates them. Each rollout, \
      restart or additional replica deletes the data.
      """,
    fix: """
      Stop all writes, and back up the database. Then set the value to validate or none, and manage \
      the schema with Flyway or Liquibase. With create-drop, the old pod drops the tables when it \
      stops, so restore the backup afterwards.
      """,
    needs: [.manifests],
    examples: """
      # passes
      -- Deployment --
      spec.template.spec.containers:
      - {name: web, env: [{name: SPRING_JPA_HIBERNATE_DDL_AUTO, value: validate}]}
      # fails
      -- Deployment --
      spec.template.spec.containers:
      - {name: web, env: [{name: SPRING_JPA_HIBERNATE_DDL_AUTO, value: ↓create-drop}]}
      """,
    further: """
      # not applicable: the database is only in memory
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        env:
        - {name: SPRING_JPA_HIBERNATE_DDL_AUTO, value: create}
        - {name: SPRING_DATASOURCE_URL, value: "jdbc:h2:mem:shop"}
      # passes
      -- Deployment --
      spec.template.spec.containers:
      - {name: web, env: [{name: QUARKUS_HIBERNATE_ORM_DATABASE_GENERATION, value: create}]}
      # passes
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        args: [--spring.jpa.hibernate.ddl-auto=validate]
        env: [{name: SPRING_JPA_HIBERNATE_DDL_AUTO, value: create}]
      # fails
      -- Deployment --
      spec.template.spec.containers: [{name: web, env: [{name: TIER, value: middleware}], volumeMounts: [{name: a, mountPath: /config}]}]
      spec.template.spec.volumes: [{name: a, configMap: {name: web}}]
      -- map.yaml --
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: web, namespace: shop}
      data:
        application.yaml: |
          spring: {jpa: {hibernate: {ddl-auto: ↓create-drop}}}
      # fails
      -- Deployment --
      spec.template.spec.containers: [{name: web, volumeMounts: [{name: a, mountPath: /config}]}]
      spec.template.spec.volumes: [{name: a, configMap: {name: web}}]
      -- map.yaml --
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: web, namespace: shop}
      data:
        application.properties: ↓spring.jpa.hibernate.ddl-auto = create
      # passes
      -- Deployment --
      spec.template.spec.containers: [{name: web, env: [{name: SPRING_JPA_HIBERNATE_DDL_AUTO, value: none}], volumeMounts: [{name: a, mountPath: /config}]}]
      spec.template.spec.volumes: [{name: a, configMap: {name: web}}]
      -- map.yaml --
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: web, namespace: shop}
      data:
        application.properties: spring.jpa.hibernate.ddl-auto=create
      # not applicable: an option of Java overrides it
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        env: [{name: JAVA_TOOL_OPTIONS, value: -Dspring.jpa.hibernate.ddl-auto=none}]
        volumeMounts: [{name: a, mountPath: /config}]
      spec.template.spec.volumes: [{name: a, configMap: {name: web}}]
      -- ConfigMap web --
      data: {application.properties: spring.jpa.hibernate.ddl-auto=create}
      # not applicable: the file of a profile may override it
      -- Deployment --
      spec.template.spec.containers: [{name: web, volumeMounts: [{name: a, mountPath: /config}]}]
      spec.template.spec.volumes: [{name: a, configMap: {name: web}}]
      -- map.yaml --
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: web, namespace: shop}
      data:
        application.properties: spring.jpa.hibernate.ddl-auto=create
        application-prod.properties: spring.jpa.hibernate.ddl-auto=none
      """,
    judging: \.runningContainers
  ) { subject, cluster in
    guard subject.workload.isLongRunning else { return .notApplicable }
    let settings = cluster.settings(of: subject.container, in: subject.workload)
    let given = settings.filter { schemaSettings.contains($0.name) }
    // An argument overrides a variable, and a variable the file.
    guard
      let setting = given.last(where: { $0.name.holds(".") }) ?? given.last
        ?? settingInFile(of: subject, besides: settings, cluster),
      !settings.contains(where: { isInMemory($0.value) }),
      !cluster.isForDevelopment(subject.workload.object)
    else { return .notApplicable }
    if setting.value.hasPrefix("$") { return .notAssessed(missing: .finalValues) }
    // In Quarkus, create is the action of JPA, which drops nothing.
    let drops =
      setting.name.hasPrefix("QUARKUS")
      ? setting.value == "drop-and-create" : ["create", "create-drop"].contains(setting.value)
    return drops
      ? .fails("sets \(setting.name) to \(setting.value)", at: setting.node.location) : .passes
  }

  /// The setting in an application.yaml or application.properties that Spring Boot finds in a folder named
  /// config; nil if a profile or an option may override it, or the database may be in memory.
  private static func settingInFile(
    of subject: WorkloadContainer, besides settings: [Container.Setting], _ cluster: Cluster
  ) -> Container.Setting? {
    let files = cluster.mountedEntries(of: subject.container, in: subject.workload).filter {
      $0.path.lastPiece("/").hasPrefix("application")
    }
    let doubts: [StaticString] = ["profile", ":mem"]
    guard files.count == 1, let (path, node) = files.first, let text = node.text,
      text.holds("ddl-auto"), !doubts.contains(where: text.holds),
      subject.container.name == subject.workload.mainContainer?.name,
      !settings.contains(where: { namesSchemaSetting($0.value) })
    else { return nil }
    let name = "spring.jpa.hibernate.ddl-auto"
    if path.hasSuffix("/config/application.properties") {
      let lines = text.pieces(atAnyOf: "\r\n").map { $0.pieces(atAnyOf: " \t=:") }
      return lines.last { $0.count > 1 && $0[0] == name }.map {
        Container.Setting(name: $0[0], value: $0[1], node: node)
      }
    }
    guard path.hasSuffix("/config/application.yaml") || path.hasSuffix("/config/application.yml")
    else { return nil }
    return node.embeddedDocuments.compactMap { $0.at(name) ?? $0[name] }.last.map {
      Container.Setting(name: name[...], value: $0.text?[...] ?? "", node: $0)
    }
  }

  /// Spring Boot accepts ddl-auto, ddl_auto and ddlAuto; Hibernate's own name is hbm2ddl.auto.
  private static func namesSchemaSetting(_ value: Substring) -> Bool {
    value.lowercased().filter(\.isLetter).holds("ddlauto")
  }

  private static func isInMemory(_ url: Substring) -> Bool {
    url.hasPrefix("jdbc:") && (url.holds(":mem:") || url.holds(":memory:"))
  }

  /// Those of Spring Boot ("Database Initialization") and Quarkus ("Using Hibernate ORM").
  private static let schemaSettings: [Substring] = [
    "SPRING_JPA_HIBERNATE_DDL_AUTO", "SPRING_JPA_HIBERNATE_DDLAUTO",
    "spring.jpa.hibernate.ddl-auto",
    "QUARKUS_HIBERNATE_ORM_DATABASE_GENERATION", "QUARKUS_HIBERNATE_ORM_SCHEMA_MANAGEMENT_STRATEGY",
  ]
}
