/// Data outlives pods and moves with them.
enum Storage: Area {
  static let id = "storage"
  static let title = "Storage"
  static let rules: [Rule] = [
    sharedVolumes, existingClasses, existingClaims, noLocalState, persistentRegistry,
    durableChartDatabases,
    durableBrokers,
    mountedDataDirectories, emptyDataDirectories,
    topologyAwareBinding,
    defaultClass, expandableClasses, encryptedClasses, retainedVolumes,
    keptClaims, csiProvisioners, possibleAccessModes, noLocalDefault, claimSizes, claimModes,
    boundClaims,
    usedClaims, mountedClaims, noReleasedVolumes, matchingVolumes, plausibleSizes, existingNodes,
    matchingTopologies, usableClaims, oneClaimPerVolume, retainedDatabases, redundantCeph,
    noCephCleanup,
    redundantLonghorn,
  ]
}
