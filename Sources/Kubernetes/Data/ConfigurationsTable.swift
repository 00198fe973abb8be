// Made by .ci/make-configurations.py from the Go sources of the components; not to be edited by hand.
// swift-format-ignore-file
let configurationsTable: StaticString = """
=apiserver.config.k8s.io/v1 AdmissionConfiguration	0
=apiserver.config.k8s.io/v1 AuthenticationConfiguration	2	34-
=apiserver.config.k8s.io/v1 AuthorizationConfiguration	13	32-
=apiserver.config.k8s.io/v1 EncryptionConfiguration	19
=apiserver.config.k8s.io/v1 TracingConfiguration	27	34-
=apiserver.config.k8s.io/v1alpha1 AdmissionConfiguration	28
=apiserver.config.k8s.io/v1alpha1 AuthenticationConfiguration	30	29-
=apiserver.config.k8s.io/v1alpha1 AuthorizationConfiguration	41	29-
=apiserver.config.k8s.io/v1alpha1 EgressSelectorConfiguration	46
=apiserver.config.k8s.io/v1alpha1 TracingConfiguration	53
=apiserver.config.k8s.io/v1beta1 AuthenticationConfiguration	54	30-
=apiserver.config.k8s.io/v1beta1 AuthorizationConfiguration	65	30-
=apiserver.config.k8s.io/v1beta1 EgressSelectorConfiguration	70
=apiserver.config.k8s.io/v1beta1 TracingConfiguration	77	27-
=audit.k8s.io/v1 Policy	78
=kubeadm.k8s.io/v1beta3 ClusterConfiguration	81
=kubeadm.k8s.io/v1beta3 InitConfiguration	90
=kubeadm.k8s.io/v1beta3 JoinConfiguration	95
=kubeadm.k8s.io/v1beta4 ClusterConfiguration	100
=kubeadm.k8s.io/v1beta4 InitConfiguration	112
=kubeadm.k8s.io/v1beta4 JoinConfiguration	118
=kubelet.config.k8s.io/v1 CredentialProviderConfig	164	26-
=kubelet.config.k8s.io/v1beta1 CredentialProviderConfig	168
=kubelet.config.k8s.io/v1beta1 KubeletConfiguration	171
=kubeproxy.config.k8s.io/v1alpha1 KubeProxyConfiguration	123
=kubescheduler.config.k8s.io/v1 KubeSchedulerConfiguration	136	25-
=kubescheduler.config.k8s.io/v1beta2 KubeSchedulerConfiguration	146	-27
=kubescheduler.config.k8s.io/v1beta3 KubeSchedulerConfiguration	155	-28
=pod-security.admission.config.k8s.io/v1 PodSecurityConfiguration	184	25-
=pod-security.admission.config.k8s.io/v1alpha1 PodSecurityConfiguration	187
=pod-security.admission.config.k8s.io/v1beta1 PodSecurityConfiguration	190
:AdmissionConfiguration
apiVersion s
kind s
plugins [@1]
:AdmissionPluginConfiguration
configuration a
name s
path s
:AuthenticationConfiguration
anonymous @11 34-
apiVersion s 34-
jwt [@3] 34-
kind s 34-
:JWTAuthenticator
claimMappings @7 34-
claimValidationRules [@6] 34-
issuer @5 34-
userValidationRules [@4] 34-
:UserValidationRule
expression s 34-
message s 34-
:Issuer
audienceMatchPolicy s 34-
audiences [s] 34-
certificateAuthority s 34-
discoveryURL s 34-
egressSelectorType s 34-
url s 34-
:ClaimValidationRule
claim s 34-
expression s 34-
message s 34-
requiredValue s 34-
:ClaimMappings
extra [@10] 34-
groups @8 34-
uid @9 34-
username @8 34-
:PrefixedClaimOrExpression
claim s 34-
expression s 34-
prefix s 34-
:ClaimOrExpression
claim s 34-
expression s 34-
:ExtraMapping
key s 34-
valueExpression s 34-
:AnonymousAuthConfig
conditions [@12] 34-
enabled b 34-
:AnonymousAuthCondition
path s 34-
:AuthorizationConfiguration
apiVersion s 32-
authorizers [@14] 32-
kind s 32-
:AuthorizerConfiguration
name s 32-
type s 32-
webhook @15 32-
:WebhookConfiguration
authorizedTTL s 32-
cacheAuthorizedRequests b 34-
cacheUnauthorizedRequests b 34-
conditionsReview @18 38-
connectionInfo @17 32-
failurePolicy s 32-
matchConditionSubjectAccessReviewVersion s 32-
matchConditions [@16] 32-
subjectAccessReviewVersion s 32-
timeout s 32-
unauthorizedTTL s 32-
:WebhookMatchCondition
expression s 32-
:WebhookConnectionInfo
kubeConfigFile s 32-
type s 32-
:ConditionsReviewConfiguration
kubeConfigContextName s 38-
version s 38-
:EncryptionConfiguration
apiVersion s
kind s
resources [@20]
:ResourceConfiguration
providers [@21]
resources [s]
:ProviderConfiguration
aescbc @26
aesgcm @26
identity @25
kms @24
secretbox @22
:SecretboxConfiguration
keys [@23]
:Key
name s
secret s
:KMSConfiguration
apiVersion s 25-
cachesize i
endpoint s
name s
timeout s
:IdentityConfiguration
:AESConfiguration
keys [@23]
:TracingConfiguration
apiVersion s 34-
endpoint s 34-
kind s 34-
samplingRatePerMillion i 34-
:AdmissionConfiguration
apiVersion s
kind s
plugins [@29]
:AdmissionPluginConfiguration
configuration a
name s
path s
:AuthenticationConfiguration
anonymous @39 31-
apiVersion s 29-
jwt [@31] 29-
kind s 29-
:JWTAuthenticator
claimMappings @35 29-
claimValidationRules [@34] 29-
issuer @33 29-
userValidationRules [@32] 29-
:UserValidationRule
expression s 29-
message s 29-
:Issuer
audienceMatchPolicy s 30-
audiences [s] 29-
certificateAuthority s 29-
discoveryURL s 30-
egressSelectorType s 34-
url s 29-
:ClaimValidationRule
claim s 29-
expression s 29-
message s 29-
requiredValue s 29-
:ClaimMappings
extra [@38] 29-
groups @36 29-
uid @37 29-
username @36 29-
:PrefixedClaimOrExpression
claim s 29-
expression s 29-
prefix s 29-
:ClaimOrExpression
claim s 29-
expression s 29-
:ExtraMapping
key s 29-
valueExpression s 29-
:AnonymousAuthConfig
conditions [@40] 31-
enabled b 31-
:AnonymousAuthCondition
path s 31-
:AuthorizationConfiguration
apiVersion s 29-
authorizers [@42] 29-
kind s 29-
:AuthorizerConfiguration
name s 29-
type s 29-
webhook @43 29-
:WebhookConfiguration
authorizedTTL s 29-
cacheAuthorizedRequests b 34-
cacheUnauthorizedRequests b 34-
connectionInfo @45 29-
failurePolicy s 29-
matchConditionSubjectAccessReviewVersion s 29-
matchConditions [@44] 29-
subjectAccessReviewVersion s 29-
timeout s 29-
unauthorizedTTL s 29-
:WebhookMatchCondition
expression s 29-
:WebhookConnectionInfo
kubeConfigFile s 29-
type s 29-
:EgressSelectorConfiguration
apiVersion s
egressSelections [@47]
kind s
:EgressSelection
connection @48
name s
:Connection
proxyProtocol s
transport @49
:Transport
tcp @51
uds @50
:UDSTransport
udsName s
:TCPTransport
tlsConfig @52
url s
:TLSConfig
caBundle s
clientCert s
clientKey s
tlsServerName s 36-
:TracingConfiguration
apiVersion s
endpoint s
kind s
samplingRatePerMillion i
:AuthenticationConfiguration
anonymous @63 31-
apiVersion s 30-
jwt [@55] 30-
kind s 30-
:JWTAuthenticator
claimMappings @59 30-
claimValidationRules [@58] 30-
issuer @57 30-
userValidationRules [@56] 30-
:UserValidationRule
expression s 30-
message s 30-
:Issuer
audienceMatchPolicy s 30-
audiences [s] 30-
certificateAuthority s 30-
discoveryURL s 30-
egressSelectorType s 34-
url s 30-
:ClaimValidationRule
claim s 30-
expression s 30-
message s 30-
requiredValue s 30-
:ClaimMappings
extra [@62] 30-
groups @60 30-
uid @61 30-
username @60 30-
:PrefixedClaimOrExpression
claim s 30-
expression s 30-
prefix s 30-
:ClaimOrExpression
claim s 30-
expression s 30-
:ExtraMapping
key s 30-
valueExpression s 30-
:AnonymousAuthConfig
conditions [@64] 31-
enabled b 31-
:AnonymousAuthCondition
path s 31-
:AuthorizationConfiguration
apiVersion s 30-
authorizers [@66] 30-
kind s 30-
:AuthorizerConfiguration
name s 30-
type s 30-
webhook @67 30-
:WebhookConfiguration
authorizedTTL s 30-
cacheAuthorizedRequests b 34-
cacheUnauthorizedRequests b 34-
connectionInfo @69 30-
failurePolicy s 30-
matchConditionSubjectAccessReviewVersion s 30-
matchConditions [@68] 30-
subjectAccessReviewVersion s 30-
timeout s 30-
unauthorizedTTL s 30-
:WebhookMatchCondition
expression s 30-
:WebhookConnectionInfo
kubeConfigFile s 30-
type s 30-
:EgressSelectorConfiguration
apiVersion s
egressSelections [@71]
kind s
:EgressSelection
connection @72
name s
:Connection
proxyProtocol s
transport @73
:Transport
tcp @75
uds @74
:UDSTransport
udsName s
:TCPTransport
tlsConfig @76
url s
:TLSConfig
caBundle s
clientCert s
clientKey s
tlsServerName s 36-
:TracingConfiguration
apiVersion s 27-
endpoint s 27-
kind s 27-
samplingRatePerMillion i 27-
:Policy
apiVersion s
kind s
metadata a
omitManagedFields b
omitStages [s]
rules [@79]
:PolicyRule
level s
namespaces [s]
nonResourceURLs [s]
omitManagedFields b
omitStages [s]
resources [@80]
userGroups [s]
users [s]
verbs [s]
:GroupResources
group s
resourceNames [s]
resources [s]
:ClusterConfiguration
apiServer @89
apiVersion s
certificatesDir s
clusterName s
controlPlaneEndpoint s
controllerManager @82
dns @88
etcd @85
featureGates {b}
imageRepository s
kind s
kubernetesVersion s
networking @84
scheduler @82
:ControlPlaneComponent
extraArgs {s}
extraVolumes [@83]
:HostPathMount
hostPath s
mountPath s
name s
pathType s
readOnly b
:Networking
dnsDomain s
podSubnet s
serviceSubnet s
:Etcd
external @87
local @86
:LocalEtcd
dataDir s
extraArgs {s}
imageRepository s
imageTag s
peerCertSANs [s]
serverCertSANs [s]
:ExternalEtcd
caFile s
certFile s
endpoints [s]
keyFile s
:DNS
imageRepository s
imageTag s
:APIServer
certSANs [s]
extraArgs {s}
extraVolumes [@83]
timeoutForControlPlane s
:InitConfiguration
apiVersion s
bootstrapTokens [@94]
certificateKey s
kind s
localAPIEndpoint @93
nodeRegistration @92
patches @91
skipPhases [s]
:Patches
directory s
:NodeRegistrationOptions
criSocket s
ignorePreflightErrors [s]
imagePullPolicy s
kubeletExtraArgs {s}
name s
taints [a]
:APIEndpoint
advertiseAddress s
bindPort i
:BootstrapToken
description s
expires s
groups [s]
token s
ttl s
usages [s]
:JoinConfiguration
apiVersion s
caCertPath s
controlPlane @99
discovery @96
kind s
nodeRegistration @92
patches @91
skipPhases [s]
:Discovery
bootstrapToken @98
file @97
timeout s
tlsBootstrapToken s
:FileDiscovery
kubeConfigPath s
:BootstrapTokenDiscovery
apiServerEndpoint s
caCertHashes [s]
token s
unsafeSkipCAVerification b
:JoinControlPlane
certificateKey s
localAPIEndpoint @93
:ClusterConfiguration
apiServer @111
apiVersion s
caCertificateValidityPeriod s
certificateValidityPeriod s
certificatesDir s
clusterName s
controlPlaneEndpoint s
controllerManager @101
dns @110
encryptionAlgorithm s
etcd @107
featureGates {b}
imageRepository s
kind s
kubernetesVersion s
networking @106
proxy @105
scheduler @101
:ControlPlaneComponent
extraArgs [@104]
extraEnvs [@103]
extraVolumes [@102]
:HostPathMount
hostPath s
mountPath s
name s
pathType s
readOnly b
:EnvVar
name s
value s
valueFrom a
:Arg
name s
value s
:Proxy
disabled b
:Networking
dnsDomain s
podSubnet s
serviceSubnet s
:Etcd
external @109
local @108
:LocalEtcd
dataDir s
extraArgs [@104]
extraEnvs [@103]
imageRepository s
imageTag s
peerCertSANs [s]
serverCertSANs [s]
:ExternalEtcd
caFile s
certFile s
endpoints [s]
keyFile s
:DNS
disabled b
imageRepository s
imageTag s
:APIServer
certSANs [s]
extraArgs [@104]
extraEnvs [@103]
extraVolumes [@102]
:InitConfiguration
apiVersion s
bootstrapTokens [@117]
certificateKey s
dryRun b
kind s
localAPIEndpoint @116
nodeRegistration @115
patches @114
skipPhases [s]
timeouts @113
:Timeouts
controlPlaneComponentHealthCheck s
discovery s
etcdAPICall s
kubeletHealthCheck s
kubernetesAPICall s
tlsBootstrap s
upgradeManifests s
:Patches
directory s
:NodeRegistrationOptions
criSocket s
ignorePreflightErrors [s]
imagePullPolicy s
imagePullSerial b
kubeletExtraArgs [@104]
name s
taints [a]
:APIEndpoint
advertiseAddress s
bindPort i
:BootstrapToken
description s
expires s
groups [s]
token s
ttl s
usages [s]
:JoinConfiguration
apiVersion s
caCertPath s
controlPlane @122
discovery @119
dryRun b
kind s
nodeRegistration @115
patches @114
skipPhases [s]
timeouts @113
:Discovery
bootstrapToken @121
file @120
tlsBootstrapToken s
:FileDiscovery
kubeConfigPath s
:BootstrapTokenDiscovery
apiServerEndpoint s
caCertHashes [s]
token s
unsafeSkipCAVerification b
:JoinControlPlane
certificateKey s
localAPIEndpoint @116
:KubeProxyConfiguration
apiVersion s
bindAddress s
bindAddressHardFail b
clientConnection @135
clusterCIDR s
configSyncPeriod s
conntrack @134
detectLocal @133
detectLocalMode s
enableProfiling b
featureGates {b}
healthzBindAddress s
hostnameOverride s
iptables @132
ipvs @131
kind s
logging @126 28-
metricsBindAddress s
mode s
nftables @125 29-
nodePortAddresses [s]
oomScoreAdj i
portRange s
showHiddenMetricsForVersion s
udpIdleTimeout s -25
windowsRunAsService b 31-
winkernel @124
:KubeProxyWinkernelConfiguration
enableDSR b
forwardHealthCheckVip b
networkName s
rootHnsEndpointName s
sourceVip s
:KubeProxyNFTablesConfiguration
masqueradeAll b 29-
masqueradeBit i 29-
minSyncPeriod s 29-
syncPeriod s 29-
:LoggingConfiguration
flushFrequency a 25-
format s 25-
options @128 25-
verbosity i 25-
vmodule [@127] 25-
:VModuleItem
filePattern s 25-
verbosity i 25-
:FormatOptions
json @130 25-
text @129 30-
:TextOptions
infoBufferSize q 30-
splitStream b 30-
:JSONOptions
infoBufferSize q 25-
splitStream b 25-
:KubeProxyIPVSConfiguration
excludeCIDRs [s]
minSyncPeriod s
scheduler s
strictARP b
syncPeriod s
tcpFinTimeout s
tcpTimeout s
udpTimeout s
:KubeProxyIPTablesConfiguration
localhostNodePorts b 26-
masqueradeAll b
masqueradeBit i
minSyncPeriod s
syncPeriod s
:DetectLocalConfiguration
bridgeInterface s
interfaceNamePrefix s
:KubeProxyConntrackConfiguration
maxPerCore i
min i
tcpBeLiberal b 29-
tcpCloseWaitTimeout s
tcpEstablishedTimeout s
udpStreamTimeout s 29-
udpTimeout s 29-
:ClientConnectionConfiguration
acceptContentTypes s
burst i
contentType s
kubeconfig s
qps n
:KubeSchedulerConfiguration
apiVersion s 25-
clientConnection @135 25-
delayCacheUntilActive b 28-
enableContentionProfiling b 25-
enableProfiling b 25-
extenders [@143] 25-
kind s 25-
leaderElection @142 25-
parallelism i 25-
percentageOfNodesToScore i 25-
percentageOfPlacementsToScore i 38-
podInitialBackoffSeconds l 25-
podMaxBackoffSeconds l 25-
profiles [@137] 25-
:KubeSchedulerProfile
percentageOfNodesToScore i 26-
percentageOfPlacementsToScore i 38-
pluginConfig [@141] 25-
plugins @138 25-
schedulerName s 25-
:Plugins
bind @139 25-
filter @139 25-
multiPoint @139 25-
permit @139 25-
placementFeasible @139 38-
placementGenerate @139 36-
placementScore @139 36-
podGroupPostFilter @139 37-
postBind @139 25-
postFilter @139 25-
preBind @139 25-
preEnqueue @139 26-
preFilter @139 25-
preScore @139 25-
queueSort @139 25-
reserve @139 25-
score @139 25-
:PluginSet
disabled [@140] 25-
enabled [@140] 25-
:Plugin
name s 25-
weight i 25-
:PluginConfig
args a 25-
name s 25-
:LeaderElectionConfiguration
leaderElect b
leaseDuration s
renewDeadline s
resourceLock s
resourceName s
resourceNamespace s
retryPeriod s
:Extender
bindVerb s 25-
enableHTTPS b 25-
filterVerb s 25-
httpTimeout s 25-
ignorable b 25-
managedResources [@145] 25-
nodeCacheCapable b 25-
preemptVerb s 25-
prioritizeVerb s 25-
tlsConfig @144 25-
urlPrefix s 25-
weight l 25-
:ExtenderTLSConfig
caData s 25-
caFile s 25-
certData s 25-
certFile s 25-
insecure b 25-
keyData s 25-
keyFile s 25-
serverName s 25-
:ExtenderManagedResource
ignoredByScheduler b 25-
name s 25-
:KubeSchedulerConfiguration
apiVersion s -27
clientConnection @135 -27
enableContentionProfiling b -27
enableProfiling b -27
extenders [@152] -27
healthzBindAddress s -27
kind s -27
leaderElection @142 -27
metricsBindAddress s -27
parallelism i -27
percentageOfNodesToScore i -27
podInitialBackoffSeconds l -27
podMaxBackoffSeconds l -27
profiles [@147] -27
:KubeSchedulerProfile
pluginConfig [@151] -27
plugins @148 -27
schedulerName s -27
:Plugins
bind @149 -27
filter @149 -27
multiPoint @149 -27
permit @149 -27
postBind @149 -27
postFilter @149 -27
preBind @149 -27
preEnqueue @149 26-27
preFilter @149 -27
preScore @149 -27
queueSort @149 -27
reserve @149 -27
score @149 -27
:PluginSet
disabled [@150] -27
enabled [@150] -27
:Plugin
name s -27
weight i -27
:PluginConfig
args a -27
name s -27
:Extender
bindVerb s -27
enableHTTPS b -27
filterVerb s -27
httpTimeout s -27
ignorable b -27
managedResources [@154] -27
nodeCacheCapable b -27
preemptVerb s -27
prioritizeVerb s -27
tlsConfig @153 -27
urlPrefix s -27
weight l -27
:ExtenderTLSConfig
caData s -27
caFile s -27
certData s -27
certFile s -27
insecure b -27
keyData s -27
keyFile s -27
serverName s -27
:ExtenderManagedResource
ignoredByScheduler b -27
name s -27
:KubeSchedulerConfiguration
apiVersion s -28
clientConnection @135 -28
enableContentionProfiling b -28
enableProfiling b -28
extenders [@161] -28
kind s -28
leaderElection @142 -28
parallelism i -28
percentageOfNodesToScore i -28
podInitialBackoffSeconds l -28
podMaxBackoffSeconds l -28
profiles [@156] -28
:KubeSchedulerProfile
pluginConfig [@160] -28
plugins @157 -28
schedulerName s -28
:Plugins
bind @158 -28
filter @158 -28
multiPoint @158 -28
permit @158 -28
postBind @158 -28
postFilter @158 -28
preBind @158 -28
preEnqueue @158 26-28
preFilter @158 -28
preScore @158 -28
queueSort @158 -28
reserve @158 -28
score @158 -28
:PluginSet
disabled [@159] -28
enabled [@159] -28
:Plugin
name s -28
weight i -28
:PluginConfig
args a -28
name s -28
:Extender
bindVerb s -28
enableHTTPS b -28
filterVerb s -28
httpTimeout s -28
ignorable b -28
managedResources [@163] -28
nodeCacheCapable b -28
preemptVerb s -28
prioritizeVerb s -28
tlsConfig @162 -28
urlPrefix s -28
weight l -28
:ExtenderTLSConfig
caData s -28
caFile s -28
certData s -28
certFile s -28
insecure b -28
keyData s -28
keyFile s -28
serverName s -28
:ExtenderManagedResource
ignoredByScheduler b -28
name s -28
:CredentialProviderConfig
apiVersion s 26-
kind s 26-
providers [@165] 26-
:CredentialProvider
apiVersion s 26-
args [s] 26-
defaultCacheDuration s 26-
env [@167] 26-
matchImages [s] 26-
name s 26-
tokenAttributes @166 33-
:ServiceAccountTokenAttributes
cacheType s 34-
optionalServiceAccountAnnotationKeys [s] 33-
requireServiceAccount b 33-
requiredServiceAccountAnnotationKeys [s] 33-
serviceAccountTokenAudience s 33-
:ExecEnvVar
name s 26-
value s 26-
:CredentialProviderConfig
apiVersion s
kind s
providers [@169]
:CredentialProvider
apiVersion s
args [s]
defaultCacheDuration s
env [@170]
matchImages [s]
name s
:ExecEnvVar
name s
value s
:KubeletConfiguration
address s
allowedUnsafeSysctls [s]
apiVersion s
authentication @180
authorization @178
cgroupDriver s
cgroupRoot s
cgroupsPerQOS b
clientCertificateKeyAlgorithm s 38-
clusterDNS [s]
clusterDomain s
configMapAndSecretChangeDetectionStrategy s
containerLogMaxFiles i
containerLogMaxSize s
containerLogMaxWorkers i 30-
containerLogMonitorInterval s 30-
containerRuntimeEndpoint s 27-
contentType s
cpuCFSQuota b
cpuCFSQuotaPeriod s
cpuManagerPolicy s
cpuManagerPolicyOptions {s}
cpuManagerReconcilePeriod s
crashLoopBackOff @177 32-
defaultPodSysctls {s} 37-
enableContentionProfiling b
enableControllerAttachDetach b
enableDebugFlagsHandler b
enableDebuggingHandlers b
enableProfilingHandler b
enableServer b
enableSystemLogHandler b
enableSystemLogQuery b 27-
enforceNodeAllocatable [s]
eventBurst i
eventRecordQPS i
evictionHard {s}
evictionMaxPodGracePeriod i
evictionMinimumReclaim {s}
evictionPressureTransitionPeriod s
evictionSoft {s}
evictionSoftGracePeriod {s}
failCgroupV1 b 31-
failSwapOn b
featureGates {b}
fileCheckFrequency s
hairpinMode s
healthzBindAddress s
healthzPort i
httpCheckFrequency s
imageGCHighThresholdPercent i
imageGCLowThresholdPercent i
imageMaximumGCAge s 29-
imageMinimumGCAge s
imagePullCredentialsVerificationPolicy s 33-
imageServiceEndpoint s 27-
iptablesDropBit i
iptablesMasqueradeBit i
kernelMemcgNotification b
kind s
kubeAPIBurst i
kubeAPIQPS i
kubeReserved {s}
kubeReservedCgroup s
kubeletCgroups s
localStorageCapacityIsolation b 25-
logging @126
makeIPTablesUtilChains b
maxOpenFiles l
maxParallelImagePulls i 27-
maxPods i
memoryManagerPolicy s
memoryReservationPolicy s 36-
memorySwap @176
memoryThrottlingFactor n
mergeDefaultEvictionSettings b 33-
nodeLeaseDurationSeconds i
nodeStatusMaxImages i
nodeStatusReportFrequency s
nodeStatusUpdateFrequency s
oomScoreAdj i
podCIDR s
podLogsDir s 30-
podPidsLimit l
podsPerCore i
port i
preloadedImagesVerificationAllowlist [s] 33-
protectKernelDefaults b
providerID s
qosReserved {s}
readOnlyPort i
registerNode b
registerWithTaints [a]
registryBurst i
registryPullQPS i
reservedMemory [@175]
reservedSystemCPUs s
resolvConf s
rotateCertificates b
runOnce b
runtimeRequestTimeout s
seccompDefault b
serializeImagePulls b
serverCertificateKeyAlgorithm s 38-
serverTLSBootstrap b
showHiddenMetricsForVersion s
shutdownGracePeriod s
shutdownGracePeriodByPodPriority [@174]
shutdownGracePeriodCriticalPods s
singleProcessOOMKill b 32-
staticPodPath s
staticPodURL s
staticPodURLHeader {[s]}
streamingConnectionIdleTimeout s
syncFrequency s
systemCgroups s
systemReserved {s}
systemReservedCgroup s
tlsCertFile s
tlsCipherSuites [s]
tlsCurvePreferences [i] 36-
tlsMinVersion s
tlsPrivateKeyFile s
topologyManagerPolicy s
topologyManagerPolicyOptions {s} 26-
topologyManagerScope s
tracing @173 25-
userNamespaces @172 33-
volumePluginDir s
volumeStatsAggPeriod s
:UserNamespaces
idsPerPod l 33-
:TracingConfiguration
endpoint s 25-
samplingRatePerMillion i 25-
:ShutdownGracePeriodByPodPriority
priority i
shutdownGracePeriodSeconds l
:MemoryReservation
limits {q}
numaNode i
:MemorySwapConfiguration
swapBehavior s
:CrashLoopBackOffConfig
maxContainerRestartPeriod s 32-
:KubeletAuthorization
mode s
webhook @179
:KubeletWebhookAuthorization
cacheAuthorizedTTL s
cacheUnauthorizedTTL s
:KubeletAuthentication
anonymous @183
webhook @182
x509 @181
:KubeletX509Authentication
clientCAFile s
:KubeletWebhookAuthentication
cacheTTL s
enabled b
:KubeletAnonymousAuthentication
enabled b
:PodSecurityConfiguration
apiVersion s 25-
defaults @186 25-
exemptions @185 25-
kind s 25-
:PodSecurityExemptions
namespaces [s] 25-
runtimeClasses [s] 25-
usernames [s] 25-
:PodSecurityDefaults
audit s 25-
audit-version s 25-
enforce s 25-
enforce-version s 25-
warn s 25-
warn-version s 25-
:PodSecurityConfiguration
apiVersion s
defaults @189
exemptions @188
kind s
:PodSecurityExemptions
namespaces [s]
runtimeClasses [s]
usernames [s]
:PodSecurityDefaults
audit s
audit-version s
enforce s
enforce-version s
warn s
warn-version s
:PodSecurityConfiguration
apiVersion s
defaults @192
exemptions @191
kind s
:PodSecurityExemptions
namespaces [s]
runtimeClasses [s]
usernames [s]
:PodSecurityDefaults
audit s
audit-version s
enforce s
enforce-version s
warn s
warn-version s
"""
