/// Objects are valid and unique, and the objects that they refer to exist.
enum Objects: Area {
  static let id = "objects"
  static let title = "Objects"
  static let rules: [Rule] = [
    knownKinds, uniqueObjects, validNames, ownSelectors, existingSettings,
    existingPriorityClasses, oneDefaultPriorityClass, existingNamespaces, availableApis,
    mountedVolumes, uniquePodParts,
    uniquePorts, uniqueVariables, definedVariables, finishedDeletions, ownersInNamespace,
    availableWorkloads, healthyPods, noFailedStates, reconciledResources,
    noStuckNamespaces, noDebugContainers, noReservedNamespaces, followedFiles, recommendedLabels,
    acceptedWorkloads, acceptedTraffic, acceptedStorage, acceptedPolicies, acceptedSettings,
    guardedPruning, mountedKeys, fileModes, runnableCommands, noTrailingNewlines,
    resolvedReferences, usableSources, parsableFiles, oneSecretOwner, acceptedExtensions,
    intendedNamespaces, permittedApplications, permittedKinds, enabledSuperusers, fetchedKeys,
    permittedStores, existingKeys, orderedSyncs, mountedSecretProviders, acceptedAddOnValues,
    knownAddOnKinds, sealedValues,
  ]
}
