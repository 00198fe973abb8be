// Made by .ci/make-installer-fields.py from the sources of the installers; not to be edited by hand.
// swift-format-ignore-file
let installersTable: StaticString = """
= TalosMachineConfiguration	72
= TalosPatch	72
=kops.k8s.io/v1alpha2 Cluster	165
=kops.k8s.io/v1alpha2 InstanceGroup	177
= RancherConfiguration	178
:
certLifetime a
:
configuration a
name a
:
name a
type a
webhook a
:
hostPath a
mountPath a
readonly a
:
limits a
requests a
:
admissionControl [@1]
auditPolicy a
authorizationConfig [@2]
certSANs [a]
disablePodSecurityPolicy a
env a
extraArgs a
extraVolumes [@3]
image a
resources @4
:
endpoint a
localAPIServerPort a
:
env a
extraArgs a
extraVolumes [@3]
image a
resources @4
:
disabled a
image a
:
disabled a
:
disabled a
endpoint a
:
kubernetes @9
service @10
:
enabled a
registries @11
:
advertisedSubnets [a]
ca a
extraArgs a
image a
listenSubnets [a]
subnet a
:
enabled a
manifests [a]
:
contents a
name a
:
extraArgs [a]
kubeNetworkPoliciesEnabled a
:
flannel @16
name a
urls [a]
:
cni @17
dnsDomain a
podSubnets [a]
serviceSubnets [a]
:
disabled a
extraArgs a
image a
mode a
:
config a
env a
extraArgs a
extraVolumes [@3]
image a
resources @4
:
acceptedCAs [a]
adminKubeconfig @0
aescbcEncryptionSecret a
aggregatorCA a
allowSchedulingOnControlPlanes a
allowSchedulingOnMasters a
apiServer @5
ca a
clusterName a
controlPlane @6
controllerManager @7
coreDNS @8
discovery @12
etcd @13
externalCloudProvider @14
extraManifestHeaders {a}
extraManifests [a]
id a
inlineManifests [@15]
network @18
proxy @19
scheduler @20
secret a
secretboxEncryptionSecret a
serviceAccount a
token a
:
controllerManager @9
scheduler @9
:
mountpoint a
size a
:
device a
partitions [@23]
:
enabled a
forwardKubeDNSToHost a
resolveMemberNames a
:
localEnabled a
:
enabled a
port a
:
allowedKubernetesNamespaces [a]
allowedRoles [a]
enabled a
:
apidCheckExtKeyUsage a
diskQuotaSupport a
hostDNS @25
imageCache @26
kubePrism @27
kubernetesTalosAPIAccess @28
nodeAddressSortAlgorithm a
rbac a
stableHostname a
:
content a
op a
path a
permissions a
:
busPath a
modalias a
model a
name a
serial a
size a
type a
uuid a
wwid a
:
image a
:
bootloader a
disk a
diskSelector @31
extensions [@32]
extraKernelArgs [a]
grubUseUKICmdline a
image a
legacyBIOSSupport a
wipe a
:
name a
parameters [a]
:
modules [@34]
:
validSubnets [a]
:
clusterDNS [a]
credentialProviderConfig a
defaultRuntimeSeccompProfileEnabled a
disableManifestsDirectory a
extraArgs a
extraConfig a
extraMounts [a]
image a
nodeIP @36
registerWithFQDN a
skipNodeRegistration a
:
endpoint a
extraTags {a}
format a
:
destinations [@38]
:
aliases [a]
ip a
:
busPath a
driver a
hardwareAddr a
pciID a
permanentAddr a
physical a
:
adActorSysPrio a
adActorSystem a
adSelect a
adUserPortKey a
allSlavesActive a
arpAllTargets a
arpIPTarget [a]
arpInterval a
arpValidate a
deviceSelectors [@41]
downdelay a
failOverMac a
interfaces [a]
lacpRate a
lpInterval a
miimon a
minLinks a
mode a
numPeerNotif a
packetsPerSlave a
peerNotifyDelay a
primary a
primaryReselect a
resendIgmp a
tlbDynamicLb a
updelay a
useCarrier a
xmitHashPolicy a
:
enabled a
:
vlanFiltering a
:
interfaces [a]
stp @43
vlan @44
:
master a
:
duidv6 a
ipv4 a
ipv6 a
routeMetric a
:
gateway a
metric a
mtu a
network a
source a
:
apiToken a
:
equinixMetal @49
hcloud @49
ip a
:
addresses [a]
cidr a
dhcp a
dhcpOptions @47
mtu a
routes [@48]
vip @50
vlanId a
:
allowedIPs [a]
endpoint a
persistentKeepaliveInterval a
publicKey a
:
firewallMark a
listenPort a
peers [@52]
privateKey a
:
addresses [a]
bond @42
bridge @45
bridgePort @46
cidr a
deviceSelector @41
dhcp a
dhcpOptions @47
dummy a
ignore a
interface a
mtu a
routes [@48]
vip @50
vlans [@51]
wireguard @53
:
endpoints [a]
excludeAdvertisedNetworks [a]
:
advertiseKubernetesNetworks a
allowDownPeerBypass a
enabled a
filters @55
harvestExtraEndpoints a
mtu a
:
disableSearchDomain a
extraHostEntries [@40]
hostname a
interfaces [@54]
kubespan @56
nameservers [a]
searchDomains [a]
:
auth a
identityToken a
password a
username a
:
ca a
clientIdentity a
insecureSkipVerify a
:
auth @58
tls @59
:
endpoints [a]
overridePath a
skipFallback a
:
config {@60}
mirrors {@61}
:
name a
value a
:
endpoint a
:
passphrase a
:
kms @64
nodeID a
slot a
static @65
tpm a
:
blockSize a
cipher a
keySize a
keys [@66]
options [a]
provider a
:
ephemeral @67
state @67
:
bootTimeout a
disabled a
servers [a]
:
rules [a]
:
acceptedCAs [a]
baseRuntimeSpecOverrides a
ca a
certSANs [a]
controlPlane @22
disks [@24]
env a
features @29
files [@30]
install @33
kernel @35
kubelet @37
logging @39
network @57
nodeAnnotations {a}
nodeLabels {a}
nodeTaints {a}
pods [a]
registries @62
seccompProfiles [@63]
sysctls {a}
sysfs {a}
systemDiskEncryption @68
time @69
token a
type a
udev @70
:
cluster @21
debug a
machine @71
persist a
version a
:
manifest a
:
bucket a
bucketPrefix a
interval a
:
allocationId a
name a
privateIPv4Address a
:
accessLog @74
additionalSecurityGroups [a]
class a
crossZoneLoadBalancing a
idleTimeoutSeconds a
securityGroupOverride a
sslCertificate a
sslPolicy a
subnets [@75]
type a
useForInternalApi a
:
dns a
loadBalancer @76
:
containerProxy a
containerRegistry a
fileRepository a
:
arn a
groups [a]
username a
:
backendMode a
clusterID a
cpuLimit a
cpuRequest a
identityMappings [@79]
image a
memoryLimit a
memoryRequest a
:
aws @80
kopeio a
:
alwaysAllow a
rbac a
:
cpuLimit a
cpuRequest a
enableShield a
enableWAF a
enableWAFv2 a
enabled a
memoryLimit a
memoryRequest a
version a
:
defaultIssuer a
enabled a
featureGates {a}
hostedZoneIDs [a]
image a
managed a
nameservers [a]
:
enabled a
hostNetwork a
kubeAPIBurst a
kubeAPIQPS a
managed a
podAnnotations {a}
version a
volumeAttachLimit a
:
adminUser a
resourceGroupName a
routeTableName a
storageAccountID a
subscriptionId a
tenantId a
:
defaultStorageClassName a
enabled a
version a
:
bs-version a
clusterName a
createStorageClass a
csiPluginImage a
csiTopologySupport a
ignore-volume-az a
ignore-volume-microversion a
metricsEnabled a
override-volume-az a
:
enableIngressHostname a
flavorID a
floatingNetwork a
floatingNetworkID a
floatingSubnet a
ingressHostnameSuffix a
manageSecurityGroups a
method a
provider a
subnetID a
useOctavia a
:
delay a
maxRetries a
timeout a
:
addressSortOrder a
availabilityZoneHints [a]
internalNetworkNames [a]
ipv6SupportDisabled a
publicNetworkNames [a]
:
availabilityZoneHints [a]
dnsServers a
externalNetwork a
externalSubnet a
:
blockStorage @88
insecureSkipVerify a
loadbalancer @89
metadata a
monitor @90
network @91
router @92
:
awsEBSCSIDriver @85
azure @86
disableSecurityGroupIngress a
elbSecurityGroup a
gceServiceAccount a
gceUseStartupScript a
gcpPDCSIDriver @87
manageStorageClasses a
multizone a
nlbSecurityGroupMode a
nodeIPFamilies [a]
nodeInstancePrefix a
nodeTags a
openstack @93
spotinstOrientation a
spotinstProduct a
useIPBasedNodeNames a
vSphereCoreDNSServer a
vSphereDatacenter a
vSphereDatastore a
vSpherePassword a
vSphereResourcePool a
vSphereServer a
vSphereUsername a
:
leaderElect a
leaderElectLeaseDuration a
leaderElectRenewDeadlineDuration a
leaderElectResourceLock a
leaderElectResourceName a
leaderElectResourceNamespace a
leaderElectRetryPeriod a
:
allocateNodeCIDRs a
allowUntaggedCloud a
azureNodeManagerImage a
cidrAllocatorType a
cloudProvider a
clusterCIDR a
clusterName a
concurrentNodeSyncs a
configureCloudRoutes a
controllers [a]
cpuRequest a
enableLeaderMigration a
image a
leaderElection @95
logLevel a
master a
nodeStatusUpdateFrequency a
useServiceAccountCredentials a
:
awsUseStaticInstanceList a
balanceSimilarNodeGroups a
cordonNodeBeforeTerminating a
cpuRequest a
createPriorityExpanderConfig a
customPriorityExpanderConfig {[a]}
emitPerNodegroupMetrics a
enabled a
expander a
ignoreDaemonSetsUtilization a
image a
maxNodeProvisionTime a
memoryRequest a
newPodScaleUpDelay a
podAnnotations {a}
scaleDownDelayAfterAdd a
scaleDownUnneededTime a
scaleDownUnreadyTime a
scaleDownUtilizationThreshold a
skipNodesWithCustomControllerPods a
skipNodesWithLocalStorage a
skipNodesWithSystemPods a
:
enabled a
platform a
:
enabled a
pluginRegistrationTimeout a
pluginRequestTimeout a
:
dcgmExporter @43
enabled a
image a
package a
:
hashAmd64 a
hashArm64 a
urlAmd64 a
urlArm64 a
:
packages @101
version a
:
address a
configAdditions {a}
configOverride a
gvisor @98
installCriCtl a
installNerdCtl a
logLevel a
nri @99
nvidiaGPU @100
packages @101
registryMirrors {[a]}
root a
runc @102
sandboxImage a
selinuxEnabled a
skipInstall a
state a
useECRCredentialsForMirrors a
version a
:
listen a
protocol a
secondary a
secret a
seed a
:
authorizationPlugins [a]
bridge a
bridgeIP a
dataRoot a
defaultRuntime a
defaultUlimit [a]
dns [a]
execOpt [a]
execRoot a
experimental a
healthCheck a
hosts [a]
insecureRegistries [a]
insecureRegistry a
ipMasq a
ipTables a
liveRestore a
logDriver a
logLevel a
logOpt [a]
maxConcurrentDownloads a
maxConcurrentUploads a
maxDownloadAttempts a
metricsAddress a
mtu a
packages @101
registryMirrors [a]
runtimes [a]
selinuxEnabled a
skipInstall a
storage a
storageOpts [a]
userNamespaceRemap a
version a
:
host a
port a
:
excludes a
httpProxy @106
:
backupStore a
image a
:
encryptedVolume a
instanceGroup a
kmsKeyId a
name a
volumeIops a
volumeSize a
volumeThroughput a
volumeType a
:
backupInterval a
backupRetentionDays a
discoveryPollInterval a
env [@63]
image a
listenClientHTTPURLs [a]
listenMetricsURLs [a]
logLevel a
:
backups @108
cpuRequest a
enableEtcdTLS a
enableTLSAuth a
etcdMembers [@109]
heartbeatInterval a
image a
leaderElectionTimeout a
manager @110
memoryRequest a
name a
provider a
version a
:
disable a
priorityClassName a
provider a
watchIngress a
watchNamespace a
:
content a
isBase64 a
mode a
name a
path a
roles [a]
:
listen a
protocol a
secondary a
secret a
:
command [a]
environment {a}
image a
:
before [a]
disabled a
execContainer @115
manifest a
name a
requires [a]
roles [a]
useRawManifest a
:
inlinePolicy a
policyARNs [a]
:
aws @117
name a
namespace a
:
allowContainerRegistry a
legacy a
permissionsBoundary a
serviceAccountExternalPermissions [@118]
useServiceAccountExternalPermissions a
:
cpuRequest a
enabled a
featureGates a
image a
logEncoding a
logLevel a
memoryLimit a
memoryRequest a
:
name a
value a
valueFrom a
:
additionalServiceAccountIssuers [a]
address a
admissionControl [a]
admissionControlConfigFile a
advertiseAddress a
allowPrivileged a
anonymousAuth a
apiAudiences [a]
apiServerCount a
appendAdmissionPlugins [a]
auditDynamicConfiguration a
auditLogFormat a
auditLogMaxAge a
auditLogMaxBackups a
auditLogMaxSize a
auditLogPath a
auditPolicyFile a
auditWebhookBatchBufferSize a
auditWebhookBatchMaxSize a
auditWebhookBatchMaxWait a
auditWebhookBatchThrottleBurst a
auditWebhookBatchThrottleEnable a
auditWebhookBatchThrottleQps a
auditWebhookConfigFile a
auditWebhookInitialBackoff a
auditWebhookMode a
authenticationConfigFile a
authenticationTokenWebhookCacheTtl a
authenticationTokenWebhookConfigFile a
authorizationMode a
authorizationRbacSuperUser a
authorizationWebhookCacheAuthorizedTtl a
authorizationWebhookCacheUnauthorizedTtl a
authorizationWebhookConfigFile a
basicAuthFile a
bindAddress a
clientCAFile a
cloudProvider a
compactionInterval a
corsAllowedOrigins [a]
cpuLimit a
cpuRequest a
defaultNotReadyTolerationSeconds a
defaultUnreachableTolerationSeconds a
deleteCollectionWorkers a
disableAdmissionPlugins [a]
disableBasicAuth a
enableAdmissionPlugins [a]
enableAggregatorRouting a
enableBootstrapTokenAuth a
enableContentionProfiling a
enableProfiling a
encryptionProviderConfig a
env [@121]
etcdCaFile a
etcdCertFile a
etcdKeyFile a
etcdQuorumRead a
etcdServers [a]
etcdServersOverrides [a]
eventTTL a
experimentalEncryptionProviderConfig a
featureGates {a}
goawayChance a
http2MaxStreamsPerConnection a
image a
insecureBindAddress a
insecurePort a
kubeletCertificateAuthority a
kubeletClientCertificate a
kubeletClientKey a
kubeletPreferredAddressTypes [a]
logFormat a
logLevel a
maxMutatingRequestsInflight a
maxRequestsInflight a
memoryLimit a
memoryRequest a
minRequestTimeout a
oidcCAFile a
oidcClientID a
oidcGroupsClaim a
oidcGroupsPrefix a
oidcIssuerURL a
oidcRequiredClaim [a]
oidcUsernameClaim a
oidcUsernamePrefix a
proxyClientCertFile a
proxyClientKeyFile a
requestTimeout a
requestheaderAllowedNames [a]
requestheaderClientCAFile a
requestheaderExtraHeaderPrefixes [a]
requestheaderGroupHeaders [a]
requestheaderUsernameHeaders [a]
runtimeConfig {a}
securePort a
serviceAccountIssuer a
serviceAccountJWKSURI a
serviceAccountKeyFile [a]
serviceAccountSigningKeyFile a
serviceClusterIPRange a
serviceNodePortRange a
storageBackend a
storageInitializationTimeout a
strictTransportSecurityDirectives [a]
targetRamMb a
tlsCertFile a
tlsCipherSuites [a]
tlsMinVersion a
tlsPrivateKeyFile a
tokenAuthFile a
watchCache a
watchCacheSizes [a]
:
ClusterSigningDuration a
allocateNodeCIDRs a
attachDetachReconcileSyncPeriod a
authenticationKubeconfig a
authorizationAlwaysAllowPaths [a]
authorizationKubeconfig a
cidrAllocatorType a
cloudProvider a
clusterCIDR a
clusterName a
concurrentDeploymentSyncs a
concurrentEndpointSyncs a
concurrentHorizontalPodAustoscalerSyncs a
concurrentJobSyncs a
concurrentNamespaceSyncs a
concurrentRcSyncs a
concurrentReplicasetSyncs a
concurrentResourceQuotaSyncs a
concurrentServiceSyncs a
concurrentServiceaccountTokenSyncs a
configureCloudRoutes a
controllers [a]
cpuLimit a
cpuRequest a
disableAttachDetachReconcileSync a
enableContentionProfiling a
enableLeaderMigration a
enableProfiling a
endpointSliceUpdatesBatchPeriod a
endpointUpdatesBatchPeriod a
experimentalClusterSigningDuration a
externalCloudVolumePlugin a
featureGates {a}
horizontalPodAutoscalerCpuInitializationPeriod a
horizontalPodAutoscalerDownscaleDelay a
horizontalPodAutoscalerDownscaleStabilization a
horizontalPodAutoscalerInitialReadinessDelay a
horizontalPodAutoscalerSyncPeriod a
horizontalPodAutoscalerTolerance a
horizontalPodAutoscalerUpscaleDelay a
horizontalPodAutoscalerUseRestClients a
image a
kubeAPIBurst a
kubeAPIQPS a
leaderElection @95
logFormat a
logLevel a
master a
memoryLimit a
memoryRequest a
minResyncPeriod a
nodeCIDRMaskSize a
nodeMonitorGracePeriod a
nodeMonitorPeriod a
podEvictionTimeout a
rootCAFile a
serviceAccountPrivateKeyFile a
terminatedPodGCThreshold a
tlsCertFile a
tlsCipherSuites [a]
tlsMinVersion a
tlsPrivateKeyFile a
useServiceAccountCredentials a
:
additionalConfig a
cpuRequest a
enabled a
externalCoreFile a
forwardToKubeDNS a
image a
localIP a
memoryRequest a
podAnnotations {a}
:
affinity a
cacheMaxConcurrent a
cacheMaxSize a
coreDNSImage a
cpaImage a
cpuRequest a
domain a
externalCoreFile a
image a
memoryLimit a
memoryRequest a
nodeLocalDNS @124
podAnnotations {a}
provider a
replicas a
serverIP a
stubDomains {[a]}
tolerations a
upstreamNameservers [a]
:
bindAddress a
clusterCIDR a
conntrackMaxPerCore a
conntrackMin a
cpuLimit a
cpuRequest a
enabled a
featureGates {a}
hostnameOverride a
image a
ipvsExcludeCidrs [a]
ipvsMinSyncPeriod a
ipvsScheduler a
ipvsSyncPeriod a
logLevel a
master a
memoryLimit a
memoryRequest a
metricsBindAddress a
proxyMode a
:
authenticationKubeconfig a
authorizationAlwaysAllowPaths [a]
authorizationKubeconfig a
burst a
cpuLimit a
cpuRequest a
enableContentionProfiling a
enableProfiling a
featureGates {a}
image a
kubeAPIBurst a
kubeAPIQPS a
leaderElection @95
logFormat a
logLevel a
master a
maxPersistentVolumes a
memoryLimit a
memoryRequest a
qps a
tlsCertFile a
tlsPrivateKeyFile a
usePolicyConfigMap a
:
allowPrivileged a
allowedUnsafeSysctls [a]
anonymousAuth a
apiServers a
authenticationTokenWebhook a
authenticationTokenWebhookCacheTtl a
authorizationMode a
babysitDaemons a
bootstrapKubeconfig a
cgroupDriver a
cgroupRoot a
clientCaFile a
cloudProvider a
clusterDNS a
clusterDomain a
configureCbr0 a
containerLogMaxFiles a
containerLogMaxSize a
cpuCFSQuota a
cpuCFSQuotaPeriod a
cpuManagerPolicy a
crashLoopBackOffMaxContainerRestartPeriod a
dockerDisableSharedPID a
enableCadvisorJsonEndpoints a
enableCustomMetrics a
enableDebuggingHandlers a
enforceNodeAllocatable a
eventBurst a
eventQPS a
eventRecordQPS a
evictionHard a
evictionMaxPodGracePeriod a
evictionMinimumReclaim a
evictionPressureTransitionPeriod a
evictionSoft a
evictionSoftGracePeriod a
experimentalAllocatableIgnoreEviction a
experimentalAllowedUnsafeSysctls [a]
failSwapOn a
featureGates {a}
hairpinMode a
hostnameOverride a
housekeepingInterval a
imageGCHighThresholdPercent a
imageGCLowThresholdPercent a
imageMaximumGCAge a
imageMinimumGCAge a
imagePullProgressDeadline a
kernelMemcgNotification a
kubeAPIQPS a
kubeReserved {a}
kubeReservedCgroup a
kubeconfigPath a
kubeletCgroups a
logFormat a
logLevel a
maxParallelImagePulls a
maxPods a
memorySwapBehavior a
networkPluginMTU a
networkPluginName a
nodeLabels {a}
nodeLeaseDurationSeconds a
nodeStatusUpdateFrequency a
nonMasqueradeCIDR a
nvidiaGPUs a
podCIDR a
podInfraContainerImage a
podManifestPath a
podPidsLimit a
protectKernelDefaults a
readOnlyPort a
reconcileCIDR a
registerNode a
registerSchedulable a
registryBurst a
registryPullQPS a
requireKubeconfig a
resolvConf a
rootDir a
rotateCertificates a
runtimeCgroups a
runtimeRequestTimeout a
seccompDefault a
seccompProfileRoot a
serializeImagePulls a
shutdownGracePeriod a
shutdownGracePeriodCriticalPods a
streamingConnectionIdleTimeout a
systemCgroups a
systemReserved {a}
systemReservedCgroup a
taints [a]
tlsCertFile a
tlsCipherSuites [a]
tlsMinVersion a
tlsPrivateKeyFile a
topologyManagerPolicy a
volumePluginDirectory a
volumeStatsAggPeriod a
:
enabled a
image a
insecure a
:
env [@63]
imageName a
initImageName a
networkPolicyAgentImage a
:
allowIPForwarding a
awsSrcDstCheck a
bpfEnabled a
bpfExternalServiceMode a
bpfKubeProxyIptablesCleanupEnabled a
bpfLogLevel a
chainInsertMode a
cpuRequest a
crossSubnet a
encapsulationMode a
ipipMode a
iptablesBackend a
ipv4AutoDetectionMethod a
ipv6AutoDetectionMethod a
logSeverityScreen a
majorVersion a
mtu a
nftablesMode a
prometheusGoMetricsEnabled a
prometheusMetricsEnabled a
prometheusMetricsPort a
prometheusProcessMetricsEnabled a
registry a
typhaPrometheusMetricsEnabled a
typhaPrometheusMetricsPort a
typhaReplicas a
version a
vxlanMode a
wireguardEnabled a
:
chainInsertMode a
cpuRequest a
defaultEndpointToHostAction a
disableFlannelForwardRules a
disableTxChecksumOffloading a
iptablesBackend a
logSeveritySys a
mtu a
prometheusGoMetricsEnabled a
prometheusMetricsEnabled a
prometheusMetricsPort a
prometheusProcessMetricsEnabled a
typhaPrometheusMetricsEnabled a
typhaPrometheusMetricsPort a
typhaReplicas a
:
enableSecretsSync a
enabled a
:
enabled a
metrics [a]
:
defaultLoadBalancerMode a
enableSecretsSync a
enabled a
enforceHttps a
loadBalancerAnnotationPrefixes a
sharedLoadBalancerServiceName a
:
IPTablesRulesNoinstall a
accessLog a
agentLabels [a]
agentPodAnnotations {a}
agentPrometheusPort a
allowLocalhost a
autoDirectNodeRoutes a
autoIpv6NodeRoutes a
bpfCTGlobalAnyMax a
bpfCTGlobalTCPMax a
bpfLBAlgorithm a
bpfLBMaglevTableSize a
bpfLBMapMax a
bpfLBSock a
bpfLBSockHostNSOnly a
bpfNATGlobalMax a
bpfNeighGlobalMax a
bpfPolicyMapMax a
bpfRoot a
chainingMode a
clusterID a
clusterName a
cniBinPath a
cniExclusive a
containerRuntime [a]
containerRuntimeEndpoint {a}
containerRuntimeLabels a
cpuRequest a
debug a
debugVerbose [a]
device a
disableCNPStatusUpdates a
disableConntrack a
disableEndpointCRD a
disableIpv4 a
disableK8sServices a
disableMasquerade a
enableBPFMasquerade a
enableEncryption a
enableEndpointHealthChecking a
enableHostFirewall a
enableHostReachableServices a
enableL7Proxy a
enableLocalRedirectPolicy a
enableNodePort a
enablePolicy a
enablePrometheusMetrics a
enableRemoteNodeIdentity a
enableServiceTopology a
enableTracing a
enableUnreachableRoutes a
enableipv4 a
enableipv6 a
encryptionType a
envoyLog a
etcdManaged a
extraConfig {a}
gatewayAPI @133
hubble @134
identityAllocationMode a
identityChangeGracePeriod a
ingress @135
ipam a
ipv4ClusterCidrMaskSize a
ipv4Node a
ipv4Range a
ipv4ServiceRange a
ipv6ClusterAllocCidr a
ipv6Node a
ipv6Range a
ipv6ServiceRange a
k8sApiServer a
k8sKubeconfigPath a
keepBpfTemplates a
keepConfig a
labelPrefixFile a
labels [a]
lb a
libDir a
logDriver [a]
logOpt {a}
logstash a
logstashAgent a
logstashProbeTimer a
memoryRequest a
metrics [a]
monitorAggregation a
nat46Range a
nodeEncryption a
nodeInitBootstrapFile a
operatorPodAnnotations {a}
pprof a
preallocateBPFMaps a
prefilterDevice a
prometheusServeAddr a
reconfigureKubelet a
registry a
removeCbrBridge a
restartPods a
restore a
sidecarIstioProxyImage a
singleClusterRoute a
socketPath a
stateDir a
toFqdnsDnsRejectResponseCode a
toFqdnsEnablePoller a
tracePayloadlen a
tunnel a
version a
:
usesSecondaryIP a
:
backend a
disableTxChecksumOffloading a
iptablesResyncSeconds a
:
enabled a
nonMasqueradeCIDRs [a]
:
adminNetworkPolicies a
baselineAdminNetworkPolicies a
dnsCaching a
fastPathThreshold a
logLevel a
masquerade @139
nat64 a
networkPolicies a
version a
:
subnetTags {a}
:
daemonServiceIP a
etcdServiceIP a
:
connLimit a
cpuLimit a
cpuRequest a
memoryLimit a
memoryRequest a
mtu a
netExtraArgs a
noMasqLocal a
npcCPULimit a
npcCPURequest a
npcExtraArgs a
npcMemoryLimit a
npcMemoryRequest a
version a
:
amazonvpc @130
calico @131
canal @132
cilium @136
classic a
cni @137
external a
flannel @138
gce a
kindnet @140
kopeio a
kubenet a
kuberouter a
lyftvpc @141
romana @142
weave @143
:
authorizer a
features [a]
image a
interval a
nodeURL a
port a
timeout a
tokenTTL a
:
nodeAuthorizer @145
:
cpuLimit a
cpuRequest a
enabled a
image a
memoryLimit a
memoryRequest a
:
cpuRequest a
deleteSQSMsgIfNodeNotFound a
enableOutOfServiceTaint a
enableRebalanceDraining a
enableRebalanceMonitoring a
enableSQSTerminationDraining a
enableScheduledEventDraining a
enableSpotInterruptionDraining a
enabled a
excludeFromLoadBalancers a
managedASGTag a
memoryLimit a
memoryRequest a
podTerminationGracePeriod a
prometheusEnable a
taintNode a
version a
webhookTemplate a
webhookURL a
:
managed a
:
enabled a
replicas a
:
drainAndTerminate a
maxSurge a
maxUnavailable a
:
url a
:
additionalAudiences [a]
discoveryService @152
discoveryStore a
enableAWSOIDCProvider a
:
enabled a
installDefaultClass a
:
cidr a
target a
:
additionalRoutes [@155]
cidr a
egress a
id a
ipv6CIDR a
name a
publicIP a
region a
type a
zone a
:
filesProviderExtraConfig {a}
providerExtraConfig {a}
:
terraform @157
:
additionalSecurityGroups [a]
type a
:
bastionPublicName a
idleTimeoutSeconds a
loadBalancer @159
:
type a
:
bastion @160
dns @161
masters a
nodes a
:
additionalImages [a]
enableLifecycleHook a
lifecycleHookTimeout a
maxSize a
minSize a
:
DisableSubnetTags a
additionalNetworkCIDRs [a]
additionalPolicies {a}
additionalSans [a]
addons [@73]
api @77
assets @78
authentication @81
authorization @82
awsLoadBalancerController @83
certManager @84
channel a
cloudConfig @94
cloudControllerManager @96
cloudLabels {a}
cloudProvider a
clusterAutoscaler @97
clusterDNSDomain a
configBase a
configStore a
containerRuntime a
containerd @103
dnsControllerGossipConfig @104
dnsZone a
docker @105
egressProxy @107
encryptionConfig a
etcdClusters [@111]
externalDns @112
externalPolicies {[a]}
fileAssets [@113]
gossipConfig @114
hooks [@116]
iam @119
isolateMasters a
karpenter @120
keyStore a
kubeAPIServer @122
kubeControllerManager @123
kubeDNS @125
kubeProxy @126
kubeScheduler @127
kubelet @128
kubernetesApiAccess [a]
kubernetesVersion a
masterInternalName a
masterKubelet @128
masterPublicName a
metricsServer @129
networkCIDR a
networkID a
networking @144
nodeAuthorization @146
nodePortAccess [a]
nodeProblemDetector @147
nodeTerminationHandler @148
nonMasqueradeCIDR a
ntp @149
packages [a]
podCIDR a
podIdentityWebhook @150
project a
rollingUpdate @151
secretStore a
serviceAccountIssuerDiscovery @153
serviceClusterIPRange a
snapshotController @154
sshAccess [a]
sshKeyName a
subnets [@156]
sysctlParameters [a]
target @158
topology @162
updatePolicy a
useHostCertificates a
warmPool @163
:
apiVersion a
kind a
metadata a
spec @164
:
content a
name a
type a
:
loadBalancerName a
targetGroupArn a
:
acceleratorCount a
acceleratorType a
:
profile a
:
httpPutResponseHopLimit a
httpTokens a
:
max a
min a
:
cpu @171
excludedInstanceTypes [a]
memory @171
:
instanceRequirements @172
instances [a]
onDemandAboveBase a
onDemandAllocationStrategy a
onDemandBase a
spotAllocationStrategy a
spotInstancePools a
:
device a
filesystem a
formatOptions [a]
mountOptions [a]
path a
:
deleteOnTermination a
device a
encrypted a
iops a
key a
size a
throughput a
type a
:
additionalSecurityGroups [a]
additionalUserData [@166]
associatePublicIp a
autoscale a
autoscalePriority a
capacityRebalance a
cloudLabels {a}
compressUserData a
containerd @103
cpuCredits a
detailedInstanceMonitoring a
externalLoadBalancers [@167]
fileAssets [@113]
gcpProvisioningModel a
guestAccelerators [@168]
hooks [@116]
iam @169
image a
instanceInterruptionBehavior a
instanceMetadata @170
instanceProtection a
kubelet @128
machineType a
manager a
maxInstanceLifetime a
maxPrice a
maxSize a
minSize a
mixedInstancesPolicy @173
nodeLabels {a}
packages [a]
role a
rollingUpdate @151
rootVolumeDeleteOnTermination a
rootVolumeEncryption a
rootVolumeEncryptionKey a
rootVolumeIops a
rootVolumeOptimization a
rootVolumeSize a
rootVolumeThroughput a
rootVolumeType a
securityGroupOverride a
spotDurationInMinutes a
subnets [a]
suspendProcesses [a]
sysctlParameters [a]
taints [a]
tenancy a
updatePolicy a
volumeMounts [@174]
volumes [@175]
warmPool @163
zones [a]
:
apiVersion a
kind a
metadata a
spec @176
:
advertise-address a
advertise-port a
agent-token a
agent-token-file a
airgap-extra-registry a
alsologtostderr a
apiserver-bind-address a
apiserver-port a
audit-policy-file a
bind-address a
cloud-controller-manager-image a
cloud-provider-config a
cloud-provider-name a
cluster-cidr a
cluster-dns a
cluster-domain a
cluster-init a
cluster-reset a
cluster-reset-restore-path a
cluster-secret a
cni a
config a
container-runtime-endpoint a
control-plane-probe-configuration a
control-plane-resource-limits a
control-plane-resource-requests a
data-dir a
datastore-cafile a
datastore-certfile a
datastore-endpoint a
datastore-keyfile a
debug a
default-local-storage-path a
default-runtime a
disable a
disable-agent a
disable-api-server a
disable-apiserver a
disable-apiserver-lb a
disable-cloud-controller a
disable-controller-manager a
disable-default-registry-endpoint a
disable-etcd a
disable-helm-controller a
disable-kube-proxy a
disable-network-policy a
disable-scheduler a
disable-selinux a
docker a
egress-selector-mode a
embedded-registry a
enable-pprof a
enable-servicelb a
etc-image a
etcd-arg a
etcd-disable-snapshots a
etcd-expose-metrics a
etcd-image a
etcd-s3 a
etcd-s3-access-key a
etcd-s3-bucket a
etcd-s3-bucket-lookup-type a
etcd-s3-config-secret a
etcd-s3-endpoint a
etcd-s3-endpoint-ca a
etcd-s3-folder a
etcd-s3-insecure a
etcd-s3-proxy a
etcd-s3-region a
etcd-s3-retention a
etcd-s3-secret-key a
etcd-s3-session-token a
etcd-s3-skip-ssl-verify a
etcd-s3-timeout a
etcd-snapshot-compress a
etcd-snapshot-dir a
etcd-snapshot-name a
etcd-snapshot-reconcile-interval a
etcd-snapshot-retention a
etcd-snapshot-schedule-cron a
flannel-backend a
flannel-cni-conf a
flannel-conf a
flannel-external-ip a
flannel-iface a
flannel-ipv6-masq a
harvester a
helm-controller-arg a
helm-job-image a
https-listen-port a
image-credential-provider-bin-dir a
image-credential-provider-config a
image-service-endpoint a
ingress-controller a
kine-tls a
kube-apiserver-arg a
kube-apiserver-image a
kube-cloud-controller-arg a
kube-cloud-controller-manager-arg a
kube-controller-arg a
kube-controller-manager-arg a
kube-controller-manager-image a
kube-proxy-arg a
kube-proxy-image a
kube-scheduler-arg a
kube-scheduler-image a
kubelet-arg a
kubelet-path a
lb-server-port a
log a
multi-cluster-cidr a
no-deploy a
no-flannel a
node-external-dns a
node-external-ip a
node-internal-dns a
node-ip a
node-label a
node-name a
node-name-from-cloud-provider-metadata a
node-taint a
nonroot-devices a
pause-image a
pod-security-admission-config-file a
prefer-bundled-bin a
prime a
private-registry a
profile a
protect-kernel-defaults a
rancher-vsphere a
resolv-conf a
rootless a
runtime-image a
secrets-encryption a
secrets-encryption-provider a
selinux a
server a
service-cidr a
service-node-port-range a
servicelb-namespace a
snapshotter a
supervisor-metrics a
supervisor-port a
system-default-registry a
tls-san a
tls-san-security a
token a
token-file a
v a
vmodule a
vpn-auth a
vpn-auth-file a
with-node-id a
write-kubeconfig a
write-kubeconfig-group a
write-kubeconfig-mode a
write-kubeconfig-name a
"""
