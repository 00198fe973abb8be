/// The configuration of kube-apiserver: ports, audit log, encryption, admission and limits.
enum APIServer: Area {
  static let id = "apiserver"
  static let title = "API server"
  static let rules: [Rule] = [
    noInsecurePort, securePort, limitedAccess, auditLog, auditPolicy, auditSecrets, auditRetention,
    encryptionAtRest, encryptionProviderOrder, validEncryptionConfiguration, kmsProvider,
    kmsPluginOnEveryHost,
    kmsTimeout,
    encryptionStrength, encryptedConfigMaps, admissionPlugins, nodeRestriction, noAlwaysAdmit,
    imagePolicyWebhook, denyServiceExternalIps, imagePullCredentials, eventRateLimit,
    serviceAccountKeys, tokenIssuer, shortLivedTokens, mountedFiles, noAlphaApis, requestLimits,
    priorityAndFairness,
    noExemptFlows,
    requestTimeout, eventTtl, failoverTime, profiling,
    nodeLocalWatches, enabledApis, enoughConcurrency, privilegedAgents, matchingRules,
  ]
}
