extension Catalog {
  /// Checks of the control plane and of cluster operations.
  static let controlPlane = [
    DeclinedCheck(
      [
        "check_any_cluster_autoscaler_exists",
        "ensure_cluster_autoscaler_and_cluster_versions_match", "autoscaling",
      ],
      asks: "A cluster autoscaler runs, in the same minor version as the cluster",
      reason: """
        Not every cluster needs an autoscaler, and an autoscaler works with several minor versions \
        of Kubernetes.
        """),
    DeclinedCheck(
      ["api_server_api_priority_flowschema_catch_all"],
      asks: "The catch-all FlowSchema exists",
      reason: "The API server restores its mandatory FlowSchemas automatically."),
    DeclinedCheck(
      ["host_filesystem_performance"],
      asks: "The etcd disk is fast enough",
      reason: """
        etcd's latency metrics cover the whole time since it started, not the current state. This \
        check requires a query over a time range, or a benchmark on the host.
        """),
    DeclinedCheck(
      ["CIS 5.4.2", "C-0208", "C-0234", "secrets_consider_external_storage"],
      asks: "Secrets come from an external secret store",
      reason: """
        This is one option among several, and nothing breaks without it. The rule \
        apiserver/encryption-at-rest checks that Secrets are encrypted.
        """),
    DeclinedCheck(
      ["gitops_operator_exists"],
      asks: "A GitOps operator runs, and the cluster matches its source",
      reason: """
        GitOps is just one way to work, and drift is visible only in a running cluster.
        """),
    DeclinedCheck(
      ["EKS005"],
      asks: "The versions of the provider's add-ons support the cluster version",
      reason: """
        The provider changes its compatibility table every week, so an offline tool would give \
        wrong answers.
        """),
    DeclinedCheck(
      ["AWS001", "AWS002", "control_plane_access", "IPAM sizing"],
      asks: "Cloud subnets have free addresses, and the API endpoint is not public",
      reason: "This is the state of the cloud account, which is not in a cluster's files."),
  ]
}
