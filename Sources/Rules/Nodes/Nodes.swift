/// Nodes work under load, and kubelets accept requests only from the API server.
enum Nodes: Area {
  static let id = "nodes"
  static let title = "Nodes, kubelets"
  static let rules: [Rule] = [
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
