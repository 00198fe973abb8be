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
      # not applicable: the database is only in memory
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        env:
        - {name: SPRING_JPA_HIBERNATE_DDL_AUTO, value: create}
        - {name: SPRING_DATASOURCE_URL, value: "jdbc:h2:mem:shop"}
      """,
    further: """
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
      """,
    judging: \.runningContainers
  ) { subject, cluster in
    guard subject.workload.isLongRunning else { return .notApplicable }
    let settings = cluster.settings(of: subject.container, in: subject.workload)
    let given = settings.filter { schemaSettings.contains($0.name) }
    // An argument overrides a variable.
    guard let setting = given.last(where: { $0.name.holds(".") }) ?? given.last,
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
