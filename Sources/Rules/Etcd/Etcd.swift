@_exported public import RuleSupport

/// etcd keeps its quorum and its data, and accepts only authenticated clients and peers.
public enum Etcd: Area {
  public static let id = "etcd"
  public static let title = "etcd"
  public static let rules: [Rule] = [
    agreedLeader, answeringMembers, startedMembers, caughtUpMembers, promotedLearners, noAlarms,
    databaseSpace, defragmentedDatabase, restorableSnapshots, quorumSize, oddMembers,
    atMostSevenMembers, agreeingMembers, agreeingTimings, distinctIdentities, distinctHosts,
    distinctZones, reachableAddresses, encryptedClients, clientCertificates, ownClientCA,
    encryptedPeers, peerCertificates, noAutoTLS, noPlainLoopback, privateMetrics, durableData,
    syncedWrites, noForcedNewCluster, guardedReconfiguration, corruptionChecks, backendQuota,
    compactedHistory, boundedRequests, electionTiming, supervisedPod, knownGoodVersion,
    supportedVersion, oneVersion, separateEvents, guardedNetworkState, sizedHosts, listeners,
  ]
}
