@_exported public import RuleSupport

/// Workloads request the resources that they need, and namespaces have quotas.
public enum Quotas: Area {
  public static let id = "quotas"
  public static let title = "Resource quotas"
  public static let rules: [Rule] = [
    everyNamespace, defaultLimits, requests, memoryLimits, requestsWithinLimits, validQuantities,
    validCustomQuantities,
    admittedPods, roomForWorkloads, consistentLimitRanges, withinLimitRanges,
    podsWithinLimitRanges, fitsANode, sumOfQuotas,
    storageQuota, memoryVolumes, extendedResources, clusterSize, ephemeralStorage, equalMemory,
    criticalPriorities, cpuLimits,
    defaultPriority, cpuForRequests,
    fitsPresentNodes, heapWithinLimit,
    plausibleRequests, claimsWithinLimitRanges, lowDefaultPriority, validHeapSizes, spareQuota,
  ]
}
