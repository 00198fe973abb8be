@_exported public import RuleSupport

/// The configuration of kube-apiserver: ports, audit log, encryption, admission and limits.
public enum APIServer: Area {
  public static let id = "apiserver"
  public static let title = "API server"
  public static let rules: [Rule] = [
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
