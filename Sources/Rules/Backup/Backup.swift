/// Lost data can be restored, and restores are tested.
enum Backup: Area {
  static let id = "backup"
  static let title = "Backup"
  static let rules: [Rule] = [
    etcdSnapshots, snapshotOffHost, snapshotSchedule, snapshotCredentials, apiObjects,
    storageLocation, scheduleActive, volumesCovered, scheduleMeetsRPO, recentBackups, nodeAgent,
    offClusterLocation, encryptedTransfer, immutableBackups, keysSaved, verifiedSnapshots,
    sturdyJobs, snapshotRetention, retainedSnapshots, encryptedSnapshots, recordedInstallation,
    reachableEtcd, failingDumps, keptDumps, matchingAnnotations, snapshotDrivers, roomForSnapshots,
    workingSnapshots, validSchedules, databaseBackups, databaseSchedules, sixFieldSchedules,
    separateArchives,
  ]
}
