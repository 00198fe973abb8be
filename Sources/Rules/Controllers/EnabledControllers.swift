import Flags
import Inventory
import Text

extension Controllers {
  static let enabledControllers = Rule(
    "controllers/enabled-controllers",
    title: "All essential controllers run",
    problem: "Essential controller is disabled",
    severity: .high, urgency: .broken,
    why: """
      When a controller is disabled, its work stops: pods on failed nodes are not replaced, \
      deleted objects are not cleaned up, or Services have no endpoints.
      """,
    fix: Fix(
      "Begin --controllers with *, and keep bootstrapsigner and tokencleaner if they are listed, because * "
        + "does not include them. Add -NAME only for controllers that another component replaces.",
      .set("controllers", to: "*,bootstrapsigner,tokencleaner")),
    needs: [.controllerManager],
    examples: """
      # passes
      cp-1$ kube-controller-manager --controllers=*,bootstrapsigner,tokencleaner
      # fails
      cp-1$ kube-controller-manager ↓--controllers=*,-nodelifecycle
      # fails, mitigated: the token controller needs a key
      cp-1$ ↓kube-controller-manager --root-ca-file=/pki/ca.crt
      """,
    further: """
      # fails
      cp-1$ kube-controller-manager ↓--controllers=*,-garbage-collector-controller
      # fails: nothing evicts the pods of a failed node
      cp-1$ kube-controller-manager ↓--controllers=*,-taint-eviction-controller
      # fails
      cp-1$ kube-controller-manager ↓--controllers=deployment,replicaset,endpoint
      # passes: a cloud controller manager or the network plugin replaces these controllers
      cp-1$ kube-controller-manager --controllers=*,-service-lb-controller,-nodeipam,-node-route
      # not applicable
      cp-1$ kube-controller-manager --leader-elect=true
      # not applicable: Karmada runs no pods
      -- Deployment karmada-system/karmada-kube-controller-manager --
      spec.template.spec.containers:
      - name: kube-controller-manager
        image: registry.k8s.io/kube-controller-manager:v1.35.7
        command: [kube-controller-manager, --controllers=namespace]
      # passes
      cp-1$ kube-controller-manager --controllers=* --root-ca-file=/pki/ca.crt \
      --service-account-private-key-file=/pki/sa.key
      # fails
      cp-1$ kube-controller-manager ↓--enable-garbage-collector=false
      """,
    judging: \.controllerManagers
  ) { manager, cluster in
    let option = manager["controllers"]
    // The API server of Karmada only stores workloads for other clusters.
    let isOfKarmada = manager.source == .workload && manager.host.holds("karmada")
    if isOfKarmada { return .notApplicable }
    // cmd/kube-controller-manager/app, `newGarbageCollectorController`.
    let collector = manager["enable-garbage-collector"]
    if collector.bool == false {
      return .fails(
        "does not run garbage-collector-controller", at: collector.location,
        fix: Fix(
          """
          Check that no object you need has a deleted owner, because it will be deleted too. Then \
          remove --enable-garbage-collector from the controller managers and API servers.
          """, .remove("enable-garbage-collector")))
    }
    guard option.isSet else { return withoutKey(manager, in: cluster) ?? .notApplicable }
    let names = option.list
    let all = names.contains("*")
    // KEP-3902: since 1.29, node-lifecycle-controller only sets the taints.
    let isSeparate =
      manager.version?.minor ?? cluster.servedMinor >= 29
      && manager.options.gate("SeparateTaintEvictionController") != false
    let needed = essential + (isSeparate ? [("taint-eviction-controller", [])] : [])
    let missing = needed.filter { name, aliases in
      let spellings = [name] + aliases
      if spellings.contains(where: { names.contains("-" + $0) }) { return true }
      return !all && !spellings.contains(where: names.contains)
    }
    if missing.isEmpty { return withoutKey(manager, in: cluster) ?? .passes }
    return .fails(
      "does not run \(missing.map(\.name).shortList(3))", at: option.location)
  }

  /// cmd/kube-controller-manager/app: the token controller is disabled if there is no private key.
  private static func withoutKey(_ manager: Component, in cluster: Cluster) -> Verdict? {
    // tls/root-ca-file reports one that has neither, and ha/agreeing-controllers a single host.
    guard manager.showsCommandLine, manager.has("root-ca-file"),
      !manager["controllers"].list.contains(where: { $0.hasPrefix("-serviceaccount-token") }),
      !cluster.controllerManagers.contains(where: { $0.has("service-account-private-key-file") })
    else { return nil }
    return Verdict.fails(
      "has no --service-account-private-key-file, so service account Secrets get no token",
      fix: Fix(
        "Set --service-account-private-key-file to the key that the API servers sign with (sa.key).",
        .set("service-account-private-key-file"))
    ).mitigated(
      by: cluster.servedMinor >= 22 ? "pods get their tokens from the API server" : nil)
  }

  /// cmd/kube-controller-manager/names: the names since 1.28, and the older names, which still work.
  private static let essential: [(name: String, aliases: [String])] = [
    ("node-lifecycle-controller", ["nodelifecycle"]),
    ("garbage-collector-controller", ["garbagecollector"]),
    ("pod-garbage-collector-controller", ["podgc"]),
    ("namespace-controller", ["namespace"]),
    ("serviceaccount-controller", ["serviceaccount"]),
    ("endpointslice-controller", ["endpointslice"]),
    ("deployment-controller", ["deployment"]),
    ("replicaset-controller", ["replicaset"]),
    ("statefulset-controller", ["statefulset"]),
    ("daemonset-controller", ["daemonset"]),
    ("job-controller", ["job"]),
    ("cronjob-controller", ["cronjob"]),
    ("disruption-controller", ["disruption"]),
    ("resourcequota-controller", ["resourcequota"]),
    ("horizontal-pod-autoscaler-controller", ["horizontalpodautoscaling"]),
    ("persistentvolume-binder-controller", ["persistentvolume-binder"]),
    ("persistentvolume-attach-detach-controller", ["attachdetach"]),
    ("ttl-after-finished-controller", ["ttl-after-finished"]),
    ("root-ca-certificate-publisher-controller", ["root-ca-cert-publisher"]),
  ]
}
