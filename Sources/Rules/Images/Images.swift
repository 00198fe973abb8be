@_exported public import RuleSupport

/// Pods run the intended images, and every node can pull them.
public enum Images: Area {
  public static let id = "images"
  public static let title = "Images"
  public static let rules: [Rule] = [
    liveRegistries, fittingMarkers, sortableTags, permittedInstalls, pinnedTags, validReferences,
    repositoryPrefixes,
    digests,
    pullPolicy,
    existingPullSecrets, supportedBases, sameContent, outsideRegistry, fixedTags, qualifiedNames,
    verifiedImages, updatedRegistries, releasedBuilds, noInstallsAtStart, pinnedDatabases,
  ]
}
