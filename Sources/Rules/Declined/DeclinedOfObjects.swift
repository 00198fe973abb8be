extension Catalog {
  /// Checks of API objects.
  static let objects = [
    DeclinedCheck(
      ["POP-500", "scale-deployment-zero"],
      asks: "No workload is scaled to zero",
      reason: "The workload may have been scaled to zero on purpose."),
    DeclinedCheck(
      ["K8S003"],
      asks: "Deployments set minReadySeconds",
      reason: """
        A readiness probe with thresholds has the same effect, and few Deployments set this field.
        """),
    DeclinedCheck(
      ["access-control-ipc-lock-capability-check"],
      asks: "Containers do not add the IPC_LOCK capability",
      reason: """
        IPC_LOCK allows a process to lock memory up to its container's limit, but not to escape \
        the container. If the namespace enforces a Pod Security level, pods/within-namespace-level \
        reports it.
        """),
    DeclinedCheck(
      ["limit-containers-per-pod"],
      asks: "Pods have only a few containers",
      reason: """
        There is no right number: service meshes and telemetry add containers that are not in the \
        manifest.
        """),
    DeclinedCheck(
      ["POP-109..POP-112", "POP-503..POP-506", "PROM007"],
      asks: "Pods use about as much as they request",
      reason: "This check requires usage measurements over time, which are not in any file."),
    DeclinedCheck(
      ["C-0083..C-0085", "require-vulnerability-scan"],
      asks: "Images have no known vulnerabilities",
      reason: """
        This check requires the images and a current vulnerability database. Use an image scanner.
        """),
    DeclinedCheck(
      ["CKV_K8S_159"],
      asks: "No git-sync sidecar downloads what a pod runs",
      reason: """
        A Git repository can be trusted as much as a registry. The sidecar is checked like any \
        other container.
        """),
    DeclinedCheck(
      ["C-0031", "rbac_logging_del"],
      asks: "Only a few subjects can delete events",
      reason: """
        The API server deletes events after an hour anyway. What matters is the audit log, and the \
        rule apiserver/audit-log checks it.
        """),
    DeclinedCheck(
      ["subjects-with-many-roles", "namespaces-with-many-subjects"],
      asks: "Subjects have few roles, and namespaces have few subjects",
      reason: """
        The number of roles does not indicate risk. Other rules check what the roles allow together.
        """),
    DeclinedCheck(
      [
        "POP-400", "POP-401", "CFG001", "SEC001", "RBAC003", "RBAC004", "unused-config-map",
        "unused-secret",
      ],
      asks: "Every ConfigMap, Secret, service account and role is used",
      reason: """
        The inputs do not show who reads these objects through the API, so such findings would \
        often be wrong.
        """),
    DeclinedCheck(
      ["volumeclaimtemplates"],
      asks: "Volume claim templates have a specific annotation",
      reason: "Each organization uses different annotations."),
    DeclinedCheck(
      ["sorted-keys", "forbidden-annotation", "restrict-annotations"],
      asks: "Keys are sorted, and names and annotations follow a pattern",
      reason: """
        The order of keys makes no difference to a cluster, and each organization has its own \
        patterns.
        """),
    DeclinedCheck(
      ["expiration-for-policyexceptions"],
      asks: "Policy engine exceptions expire",
      reason: """
        The engine's cleanup policies can do this, and no tool can know which exceptions should \
        expire.
        """),
  ]
}
