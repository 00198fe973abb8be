@_exported public import RuleSupport

/// Every connection is encrypted, and both sides are authenticated.
public enum TLS: Area {
  public static let id = "tls"
  public static let title = "TLS, certificates"
  public static let rules: [Rule] = [
    etcdConnection, clientCA, servingCertificate, kubeletClientCertificate, verifiedKubelets,
    minimumVersion, strongCiphers, separateFrontProxyCA, separateEtcdCA, certificatesValid,
    currentBundles, noUnusedCertificates,
    certificatesRenewed, certificatesExpiring, authoritiesValid, endpointInCertificate,
    etcdNames, certificateUsage, signedByItsCA, authoritiesMaySign, authoritiesNotShown,
    kubeconfigAuthority, tokenKeysMatch, matchingKeys, noAuthorityKeys, versionThree, strongKeys,
    strongSignatures, verifiedKubeconfigs, authorityInKubeconfigs, encryptedKubeconfigs,
    encryptedComponents, encryptedTunnels, verifiedWebhooks, verifyingClients,
    verifiedAggregatedAPIs, encryptedVault,
    noEmbeddedPasswords, encryptedIngresses, ingressCertificateNames, shortLivedLeaves,
    frontProxyNames, rootCAFile, signingDuration, readableBundles, readableSecrets,
    renewableCertificates, mountedRenewals,
    noKeysInConfigurations, suitableIssuers, matchingSecretKeys,
    verifiedNodeMetrics, trustedSigner,
    noCommittedKeys, noCommittedKeyFiles, pairedKeys, allowedPeers, issuerSecrets,
    acmeAccounts,
  ]
}
