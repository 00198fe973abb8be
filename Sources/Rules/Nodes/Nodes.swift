@_exported public import RuleSupport

/// Nodes work under load, and kubelets accept requests only from the API server.
public enum Nodes: Area {
  public static let id = "nodes"
  public static let title = "Nodes, kubelets"
  public static let rules: [Rule] = [
    kubeletAuthorization, kubeletAnonymousAuth, kubeletClientCA, noReadOnlyPort, ready,
    evictionThresholds, reservedResources, enforcedReservations, podsPerNode, podPidsLimit,
    imageGarbageCollection, swap, cgroupDriver, noAllowedSysctls, staticPodSource,
    kubeletCertificateRotation, serverCertificateRotation, kubeletServingCertificate,
    supportedRuntime, supportedSystems, gracefulNodeShutdown, healthChecks, seccompDefault,
    iptablesChains,
    uniqueMachines, uniqueAddresses, unitsRestart, unitsStartAtBoot, proxyExceptions,
    agreeingKubelets,
    flagsMatchFile, kubeProxyMetrics, noForgottenCordon, schedulableWorkers, alike,
    upstreamResolvers, plannedUpdates, eventRate, logSize, kernelDefaults, streamingTimeout,
    nodeName, singleStaticPods, staticPodPath, allocatableResources, reachableKubelet, uniqueNames,
    ipForwarding, noSwapAtBoot, runtimeConfiguration, uniquePodRanges, ownIdentity, ownAddresses,
    oneStartCommand, noEmptyFiles,
  ]
}
