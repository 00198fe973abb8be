// Made by .ci/make-add-ons.py from published CustomResourceDefinitions; not to be edited by hand.
// swift-format-ignore-file
let addOnsTable: StaticString = """
=argoproj.io/v1alpha1 AppProject	16
=argoproj.io/v1alpha1 Application	42
=argoproj.io/v1alpha1 ApplicationSet	89
=autoscaling.k8s.io/v1 VerticalPodAutoscaler	98
=autoscaling.k8s.io/v1beta2 VerticalPodAutoscaler	103
=barmancloud.cnpg.io/v1 ObjectStore	121
=bitnami.com/v1alpha1 SealedSecret	124
=cert-manager.io/v1 Certificate	139
=cert-manager.io/v1 ClusterIssuer	192
=cert-manager.io/v1 Issuer	192
=external-secrets.io/v1 ClusterExternalSecret	215
=external-secrets.io/v1 ExternalSecret	216
=external-secrets.io/v1alpha1 PushSecret	226
=external-secrets.io/v1beta1 ClusterExternalSecret	236
=external-secrets.io/v1beta1 ExternalSecret	237
=gateway.networking.k8s.io/v1 BackendTLSPolicy	243
=gateway.networking.k8s.io/v1 GRPCRoute	258
=gateway.networking.k8s.io/v1 Gateway	276
=gateway.networking.k8s.io/v1 HTTPRoute	292
=gateway.networking.k8s.io/v1 ReferenceGrant	295
=gateway.networking.k8s.io/v1 TCPRoute	299
=gateway.networking.k8s.io/v1 TLSRoute	301
=gateway.networking.k8s.io/v1alpha2 TCPRoute	299
=gateway.networking.k8s.io/v1alpha2 TLSRoute	303
=gateway.networking.k8s.io/v1alpha3 BackendTLSPolicy	243
=gateway.networking.k8s.io/v1alpha3 TLSRoute	301
=gateway.networking.k8s.io/v1beta1 Gateway	276
=gateway.networking.k8s.io/v1beta1 HTTPRoute	292
=gateway.networking.k8s.io/v1beta1 ReferenceGrant	295
=helm.toolkit.fluxcd.io/v2 HelmRelease	328
=helm.toolkit.fluxcd.io/v2beta1 HelmRelease	343
=helm.toolkit.fluxcd.io/v2beta2 HelmRelease	347
=image.toolkit.fluxcd.io/v1 ImagePolicy	353
=image.toolkit.fluxcd.io/v1 ImageRepository	357
=image.toolkit.fluxcd.io/v1 ImageUpdateAutomation	368
=image.toolkit.fluxcd.io/v1beta2 ImagePolicy	353
=image.toolkit.fluxcd.io/v1beta2 ImageRepository	357
=image.toolkit.fluxcd.io/v1beta2 ImageUpdateAutomation	373
=karpenter.sh/v1 NodePool	381
=keda.sh/v1alpha1 ScaledObject	393
=keda.sh/v1alpha1 TriggerAuthentication	416
=kustomize.toolkit.fluxcd.io/v1 Kustomization	421
=kustomize.toolkit.fluxcd.io/v1beta2 Kustomization	425
=longhorn.io/v1beta2 RecurringJob	427
=metallb.io/v1beta1 BGPAdvertisement	429
=metallb.io/v1beta1 IPAddressPool	432
=metallb.io/v1beta1 L2Advertisement	434
=monitoring.coreos.com/v1 PodMonitor	445
=monitoring.coreos.com/v1 Probe	452
=monitoring.coreos.com/v1 PrometheusRule	456
=monitoring.coreos.com/v1 ServiceMonitor	460
=networking.istio.io/v1 DestinationRule	488
=networking.istio.io/v1 Gateway	494
=networking.istio.io/v1 ServiceEntry	499
=networking.istio.io/v1 VirtualService	526
=networking.istio.io/v1alpha3 DestinationRule	488
=networking.istio.io/v1alpha3 Gateway	494
=networking.istio.io/v1alpha3 ServiceEntry	499
=networking.istio.io/v1alpha3 VirtualService	526
=networking.istio.io/v1beta1 DestinationRule	488
=networking.istio.io/v1beta1 Gateway	494
=networking.istio.io/v1beta1 ServiceEntry	499
=networking.istio.io/v1beta1 VirtualService	526
=notification.toolkit.fluxcd.io/v1 Receiver	532
=notification.toolkit.fluxcd.io/v1beta2 Alert	535
=notification.toolkit.fluxcd.io/v1beta2 Provider	537
=notification.toolkit.fluxcd.io/v1beta2 Receiver	539
=notification.toolkit.fluxcd.io/v1beta3 Alert	535
=notification.toolkit.fluxcd.io/v1beta3 Provider	541
=operators.coreos.com/v1 OperatorGroup	543
=operators.coreos.com/v1alpha1 Subscription	592
=operators.coreos.com/v1alpha2 OperatorGroup	594
=postgresql.cnpg.io/v1 Cluster	655
=postgresql.cnpg.io/v1 Database	663
=postgresql.cnpg.io/v1 Pooler	693
=postgresql.cnpg.io/v1 ScheduledBackup	696
=route.openshift.io/v1 Route	706
=security.istio.io/v1 AuthorizationPolicy	715
=security.istio.io/v1 PeerAuthentication	718
=security.istio.io/v1beta1 AuthorizationPolicy	715
=security.istio.io/v1beta1 PeerAuthentication	718
=source.toolkit.fluxcd.io/v1 Bucket	721
=source.toolkit.fluxcd.io/v1 GitRepository	725
=source.toolkit.fluxcd.io/v1 HelmChart	729
=source.toolkit.fluxcd.io/v1 HelmRepository	731
=source.toolkit.fluxcd.io/v1 OCIRepository	736
=source.toolkit.fluxcd.io/v1beta2 Bucket	738
=source.toolkit.fluxcd.io/v1beta2 GitRepository	741
=source.toolkit.fluxcd.io/v1beta2 HelmChart	743
=source.toolkit.fluxcd.io/v1beta2 HelmRepository	731
=source.toolkit.fluxcd.io/v1beta2 OCIRepository	745
=traefik.io/v1alpha1 IngressRoute	757
=traefik.io/v1alpha1 IngressRouteTCP	763
=traefik.io/v1alpha1 IngressRouteUDP	767
=traefik.io/v1alpha1 Middleware	801
=traefik.io/v1alpha1 ServersTransport	806
=traefik.io/v1alpha1 TLSOption	809
=traefik.io/v1alpha1 TLSStore	813
=velero.io/v1 BackupStorageLocation	816
=velero.io/v1 Schedule	824
=volsync.backube/v1alpha1 ReplicationDestination	835
=volsync.backube/v1alpha1 ReplicationSource	844
:
group* s
kind* s
name s
:
defaultServiceAccount* s
namespace s
server* s
:
name s
namespace s
server s
:
group* s
kind* s
:
group s
kind s
name s
:
ignore [@4]
warn b
:
exp l
iat* l
id s
:
description s
groups [s]
jwtTokens [@6]
name* s
policies [s]
:
keyID* s
:
keys* [s]
mode* s
:
url* s
:
gpg* @9
repos* [@10]
:
policies* [@11]
:
git* @12
:
andOperator b
applications [s]
clusters [s]
description s
duration s
kind s
manualSync b
namespaces [s]
schedule s
syncOverrun b
timeZone s
:
clusterResourceBlacklist [@0]
clusterResourceWhitelist [@0]
description s
destinationServiceAccounts [@1]
destinations [@2]
namespaceResourceBlacklist [@3]
namespaceResourceWhitelist [@3]
orphanedResources @5
permitOnlyProjectScopedClusters b
roles [@7]
signatureKeys [@8]
sourceIntegrity @13
sourceNamespaces [s]
sourceRepos [s]
syncWindows [@14]
:
apiVersion a
kind a
metadata a
operation a
spec @15
status a
:
group s
jqPathExpressions [s]
jsonPointers [s]
kind* s
managedFieldsManagers [s]
name s
namespace s
:
name* s
value* s
:
code b
name* s
value* s
:
extVars [@19]
libs [s]
tlas [@19]
:
disableExtensionFilter b
exclude s
include s
jsonnet @20
recurse b
:
name s
path s
:
forceString b
name s
value s
:
apiVersions [s]
fileParameters [@22]
ignoreMissingValueFiles b
kubeVersion s
namespace s
parameters [@23]
passCredentials b
releaseName s
skipCrds b
skipSchemaValidation b
skipTests b
valueFiles [s]
values s
valuesObject a
version s
:
annotationSelector s
group s
kind s
labelSelector s
name s
namespace s
version s
:
options {b}
patch s
path s
target @25
:
count* a
name* s
:
apiVersions [s]
commonAnnotations {s}
commonAnnotationsEnvsubst b
commonLabels {s}
components [s]
forceCommonAnnotations b
forceCommonLabels b
ignoreMissingComponents b
images [s]
kubeVersion s
labelIncludeTemplates b
labelWithoutSelector b
namePrefix s
nameSuffix s
namespace s
patches [@26]
replicas [@27]
version s
:
array [s]
map {s}
name s
string s
:
env [@18]
name s
parameters [@29]
:
chart s
directory @21
helm @24
kustomize @28
name s
path s
plugin @30
ref s
repoURL* s
tagPrefix s
targetRevision s
:
directory @21
helm @24
kustomize @28
path* s
plugin @30
repoURL* s
targetRevision* s
:
targetBranch* s
:
path* s
repoURL s
targetBranch* s
:
drySource* @32
hydrateTo @33
syncSource* @34
:
allowEmpty b
enabled b
prune b
selfHeal b
:
annotations {s}
labels {s}
:
duration s
factor l
maxDuration s
:
backoff @38
limit l
refresh b
:
automated @36
managedNamespaceMetadata @37
retry @39
syncOptions [s]
:
destination* @2
ignoreDifferences [@17]
info [@18]
project* s
revisionHistoryLimit l
source @31
sourceHydrator @35
sources [@31]
syncPolicy @40
:
apiVersion a
kind a
metadata a
operation a
spec @41
status a
:
key* s
operator* s
values [s]
:
matchExpressions [@43]
matchLabels {s}
:
annotations {s}
finalizers [s]
labels {s}
name s
namespace s
:
metadata* @45
spec* @41
:
configMapRef* s
labelSelector @44
name s
requeueAfterSeconds l
template @46
values {s}
:
flatList b
selector @44
template @46
values {s}
:
exclude b
path* s
:
directories [@49]
files [@49]
pathParamPrefix s
repoURL* s
requeueAfterSeconds l
revision* s
template @46
values {s}
:
elements [a]
elementsYaml s
template @46
:
name* s
:
parameters {a}
:
configMapRef* @52
input @53
requeueAfterSeconds l
template @46
values {s}
:
key* s
secretName* s
:
api s
labels [s]
organization* s
project* s
repo* s
tokenRef @55
:
passwordRef* @55
username* s
:
tokenRef* @55
:
api s
basicAuth @57
bearerToken @58
owner* s
repo* s
:
configMapName* s
key* s
:
api* s
basicAuth @57
bearerToken @58
caRef @60
insecure b
project* s
repo* s
:
branchMatch s
targetBranchMatch s
titleMatch s
:
api* s
insecure b
labels [s]
owner* s
repo* s
tokenRef @55
:
api s
appSecretName s
labels [s]
owner* s
repo* s
tokenRef @55
:
api s
caRef @60
insecure b
labels [s]
project* s
pullRequestState s
tokenRef @55
:
azuredevops @56
bitbucket @59
bitbucketServer @61
continueOnRepoNotFoundError b
filters [@62]
gitea @63
github @64
gitlab @65
requeueAfterSeconds l
template @46
values {s}
:
key* s
value s
:
allBranches b
region s
role s
tagFilters [@67]
:
accessTokenRef* @55
allBranches b
api s
organization* s
teamProject* s
:
allBranches b
appPasswordRef* @55
owner* s
user* s
:
allBranches b
api* s
basicAuth @57
bearerToken @58
caRef @60
insecure b
project* s
:
branchMatch s
labelMatch s
pathsDoNotExist [s]
pathsExist [s]
repositoryMatch s
:
allBranches b
api* s
excludeArchivedRepos b
insecure b
owner* s
tokenRef @55
:
allBranches b
api s
appSecretName s
excludeArchivedRepos b
organization* s
tokenRef @55
:
allBranches b
api s
caRef @60
group* s
includeArchivedRepos b
includeSharedProjects b
includeSubgroups b
insecure b
tokenRef @55
topic s
:
awsCodeCommit @68
azureDevOps @69
bitbucket @70
bitbucketServer @71
cloneProtocol s
filters [@72]
gitea @73
github @74
gitlab @75
requeueAfterSeconds l
template @46
values {s}
:
clusterDecisionResource @47
clusters @48
git @50
list @51
matrix a
merge a
plugin @54
pullRequest @66
scmProvider @76
selector @44
:
generators* [@77]
template @46
:
generators* [@77]
mergeKeys* [s]
template @46
:
clusterDecisionResource @47
clusters @48
git @50
list @51
matrix @78
merge @79
plugin @54
pullRequest @66
scmProvider @76
selector @44
:
jqPathExpressions [s]
jsonPointers [s]
name s
:
annotations [s]
labels [s]
:
key s
operator s
values [s]
:
matchExpressions [@83]
maxUpdate a
:
steps [@84]
:
deletionOrder s
rollingSync @85
type s
:
applicationsSync s
preserveResourcesOnDeletion b
:
applyNestedSelectors b
generators* [@80]
goTemplate b
goTemplateOptions [s]
ignoreApplicationDifferences [@81]
preservedFields @82
strategy @86
syncPolicy @87
template* @46
templatePatch s
:
apiVersion a
kind a
metadata a
operation a
spec @88
status a
:
durationSeconds l
factor l
quantity a
type* s
:
cpu @90
:
containerName s
controlledResources [s]
controlledValues s
maxAllowed {a}
memoryAggregationIntervalCount l
memoryAggregationIntervalSeconds l
minAllowed {a}
mode s
oomBumpUpRatio a
oomMinBumpUp a
startupBoost @91
:
containerPolicies [@92]
:
apiVersion s
kind* s
name* s
:
changeRequirement* s
resources* [s]
:
evictAfterOOMSeconds l
evictionRequirements [@95]
minReplicas l
updateMode s
:
recommenders [@52]
resourcePolicy @93
startupBoost @91
targetRef* @94
updatePolicy @96
:
apiVersion a
kind a
metadata a
operation a
spec @97
status a
:
containerName s
maxAllowed {a}
minAllowed {a}
mode s
:
containerPolicies [@99]
:
updateMode s
:
resourcePolicy @100
targetRef* @94
updatePolicy @101
:
apiVersion a
kind a
metadata a
operation a
spec @102
status a
:
key* s
name* s
:
connectionString @104
inheritFromAzureAD b
storageAccount @104
storageKey @104
storageSasToken @104
useDefaultAzureCredentials b
:
additionalCommandArgs [s]
compression s
encryption s
immediateCheckpoint b
jobs l
restoreAdditionalCommandArgs [s]
:
applicationCredentials @104
gkeEnvironment b
:
accessKeyId @104
inheritFromIAMRole b
region @104
secretAccessKey @104
sessionToken @104
:
archiveAdditionalCommandArgs [s]
compression s
encryption s
maxParallel l
restoreAdditionalCommandArgs [s]
:
azureCredentials @105
data @106
destinationPath* s
endpointCA @104
endpointURL s
googleCredentials @107
historyTags {s}
s3Credentials @108
serverName s
tags {s}
wal @109
:
key* s
name s
optional b
:
apiVersion s
fieldPath* s
:
key* s
optional b
path* s
volumeName* s
:
containerName s
divisor a
resource* s
:
configMapKeyRef @111
fieldRef @112
fileKeyRef @113
resourceFieldRef @114
secretKeyRef @111
:
name* s
value s
valueFrom @115
:
name* s
request s
:
claims [@117]
limits {a}
requests {a}
:
additionalContainerArgs [s]
env [@116]
logLevel s
resources @118
retentionPolicyIntervalSeconds l
:
configuration* @110
instanceSidecarConfiguration @119
retentionPolicy s
:
apiVersion a
kind a
metadata a
operation a
spec @120
status a
:
data {s}
immutable b
metadata a
type s
:
data s
encryptedData* a
template @122
:
apiVersion a
kind a
metadata a
operation a
spec @123
status a
:
type* s
:
group s
kind s
name* s
:
key s
name* s
:
alias s
create* b
password s
passwordSecretRef @127
:
create* b
password s
passwordSecretRef @127
profile s
:
jks @128
pkcs12 @129
:
dnsDomains [s]
emailAddresses [s]
ipRanges [s]
uriDomains [s]
:
critical b
excluded @131
permitted @131
:
oid s
utf8Value s
:
algorithm s
encoding s
rotationPolicy s
size l
:
cron* s
timezone s
windowDuration* s
:
policy s
windows [@135]
:
countries [s]
localities [s]
organizationalUnits [s]
organizations [s]
postalCodes [s]
provinces [s]
serialNumber s
streetAddresses [s]
:
additionalOutputFormats [@125]
commonName s
dnsNames [s]
duration s
emailAddresses [s]
encodeUsagesInRequest b
ipAddresses [s]
isCA b
issuerRef* @126
keystores @130
literalSubject s
nameConstraints @132
otherNames [@133]
privateKey @134
renewBefore s
renewBeforePercentage l
renewal @136
revisionHistoryLimit l
secretName* s
secretTemplate @37
signatureAlgorithm s
subject @137
uris [s]
usages [s]
:
apiVersion a
kind a
metadata a
operation a
spec @138
status a
:
keyAlgorithm s
keyID* s
keySecretRef* @127
:
accountSecretRef* @127
host* s
:
accessTokenSecretRef* @127
clientSecretSecretRef* @127
clientTokenSecretRef* @127
serviceConsumerDomain* s
:
clientID s
resourceID s
tenantID s
:
clientID s
clientSecretSecretRef @127
environment s
hostedZoneName s
managedIdentity @143
resourceGroupName* s
subscriptionID* s
tenantID s
zoneType s
:
hostedZoneName s
project* s
serviceAccountSecretRef @127
:
apiKeySecretRef @127
apiTokenSecretRef @127
email s
:
tokenSecretRef* @127
:
nameserver* s
protocol s
tsigAlgorithm s
tsigKeyName s
tsigSecretSecretRef @127
:
audiences [s]
name* s
:
serviceAccountRef* @149
:
kubernetes* @150
:
accessKeyID s
accessKeyIDSecretRef @127
auth @151
hostedZoneID s
region s
role s
secretAccessKeySecretRef @127
:
config a
groupName* s
solverName* s
:
acmeDNS @141
akamai @142
azureDNS @144
cloudDNS @145
cloudflare @146
cnameStrategy s
digitalocean @147
nameservers [s]
rfc2136 @148
route53 @152
webhook @153
:
group s
kind s
name* s
namespace s
port l
sectionName s
:
matchExpressions [@43]
matchFields [@43]
:
preference* @156
weight* l
:
nodeSelectorTerms* [@156]
:
preferredDuringSchedulingIgnoredDuringExecution [@157]
requiredDuringSchedulingIgnoredDuringExecution @158
:
labelSelector @44
matchLabelKeys [s]
mismatchLabelKeys [s]
namespaceSelector @44
namespaces [s]
topologyKey* s
:
podAffinityTerm* @160
weight* l
:
preferredDuringSchedulingIgnoredDuringExecution [@161]
requiredDuringSchedulingIgnoredDuringExecution [@160]
:
nodeAffinity @159
podAffinity @162
podAntiAffinity @162
:
name s
:
limits {a}
requests {a}
:
level s
role s
type s
user s
:
localhostProfile s
type* s
:
fsGroup l
fsGroupChangePolicy s
runAsGroup l
runAsNonRoot b
runAsUser l
seLinuxOptions @166
seccompProfile @167
supplementalGroups [l]
sysctls [@18]
:
effect s
key s
operator s
tolerationSeconds l
value s
:
affinity @163
imagePullSecrets [@164]
nodeSelector {s}
priorityClassName s
resources @165
securityContext @168
serviceAccountName s
tolerations [@169]
:
metadata @37
spec @170
:
labels {s}
parentRefs [@155]
podTemplate @171
serviceType s
:
metadata @37
:
class s
ingressClassName s
ingressTemplate @173
name s
podTemplate @171
serviceType s
:
gatewayHTTPRoute @172
ingress @174
:
dnsNames [s]
dnsZones [s]
matchLabels {s}
:
dns01 @154
http01 @175
selector @176
waitInsteadOfSelfCheck s
:
caBundle s
disableAccountKeyGeneration b
email s
enableDurationFeature b
externalAccountBinding @140
preferredChain s
privateKeySecretRef* @127
profile s
renewalInformationSource s
server* s
skipTLSVerify b
solvers [@177]
:
crlDistributionPoints [s]
issuingCertificateURLs [s]
ocspServers [s]
secretName* s
:
crlDistributionPoints [s]
:
path* s
roleId* s
secretRef* @127
:
iamRoleArn s
mountPath s
region s
role* s
serviceAccountRef @149
vaultHeaderValue s
:
mountPath s
name s
secretName s
:
mountPath s
role* s
secretRef @127
serviceAccountRef @149
:
appRole @181
aws @182
clientCertificate @183
kubernetes @184
tokenSecretRef @127
:
auth* @185
caBundle s
caBundleSecretRef @127
clientCertSecretRef @127
clientKeySecretRef @127
namespace s
path* s
server* s
serverName s
:
apiTokenSecretRef* @127
url s
:
credentialsRef* @52
tokenEndpoint s
tsgID* s
url s
:
caBundle s
caBundleSecretRef @127
credentialsRef* @52
url* s
:
cloud @187
ngts @188
tpp @189
zone* s
:
acme @178
ca @179
selfSigned @180
vault @186
venafi @190
:
apiVersion a
kind a
metadata a
operation a
spec @191
status a
:
conversionStrategy s
decodingStrategy s
key* s
metadataPolicy s
nullBytePolicy s
property s
version s
:
kind s
name s
:
generatorRef @94
storeRef @194
:
remoteRef* @193
secretKey* s
sourceRef @195
:
regexp s
:
conversionStrategy s
decodingStrategy s
name @197
nullBytePolicy s
path s
tags {s}
:
conflictPolicy s
into s
priority [s]
priorityPolicy s
strategy s
:
source* s
target* s
:
template* s
:
merge @199
regexp @200
transform @201
:
extract @193
find @198
rewrite [@202]
sourceRef @195
:
duration* s
schedule* s
:
kind* s
windows* [@204]
:
apiVersion* s
kind* s
:
annotations {s}
finalizers [s]
labels {s}
:
key* s
templateAs s
:
items* [@208]
name* s
:
configMap @209
literal s
secret @209
target s
valuesDecodingStrategy s
:
data {s}
engineVersion s
mergePolicy s
metadata @207
templateFrom [@210]
type s
:
creationPolicy s
deletionPolicy s
immutable b
manifest @206
name s
template @211
:
data [@196]
dataFrom [@203]
refreshInterval s
refreshPolicy s
secretStoreRef @194
syncWindows @205
target @212
:
externalSecretMetadata @37
externalSecretName s
externalSecretSpec* @213
namespaceSelector @44
namespaceSelectors [@44]
namespaces [s]
refreshTime s
:
apiVersion a
kind a
metadata a
operation a
spec @214
status a
:
apiVersion a
kind a
metadata a
operation a
spec @213
status a
:
property s
remoteKey* s
:
remoteRef* @217
secretKey s
:
conversionStrategy s
match* @218
metadata a
:
regexp @200
transform @201
:
kind s
labelSelector @44
name s
:
conversionStrategy s
match @197
metadata a
remoteKey s
rewrite [@220]
storeRef @221
:
name s
selector @44
:
generatorRef @94
secret @223
:
data [@219]
dataTo [@222]
deletionPolicy s
refreshInterval s
secretStoreRefs* [@221]
selector* @224
template @211
updatePolicy s
:
apiVersion a
kind a
metadata a
operation a
spec @225
status a
:
conversionStrategy s
decodingStrategy s
key* s
metadataPolicy s
property s
version s
:
remoteRef* @227
secretKey* s
sourceRef @195
:
conversionStrategy s
decodingStrategy s
name @197
path s
tags {s}
:
extract @227
find @229
rewrite [@220]
sourceRef @195
:
configMap @209
literal s
secret @209
target s
:
data {s}
engineVersion s
mergePolicy s
metadata @37
templateFrom [@231]
type s
:
creationPolicy s
deletionPolicy s
immutable b
name s
template @232
:
data [@228]
dataFrom [@230]
refreshInterval s
refreshPolicy s
secretStoreRef @194
target @233
:
externalSecretMetadata @37
externalSecretName s
externalSecretSpec* @234
namespaceSelector @44
namespaceSelectors [@44]
namespaces [s]
refreshTime s
:
apiVersion a
kind a
metadata a
operation a
spec @235
status a
:
apiVersion a
kind a
metadata a
operation a
spec @234
status a
:
group* s
kind* s
name* s
sectionName s
:
group* s
kind* s
name* s
:
hostname s
type* s
uri s
:
caCertificateRefs [@239]
hostname* s
subjectAltNames [@240]
wellKnownCACertificates s
:
options {s}
targetRefs* [@238]
validation* @241
:
apiVersion a
kind a
metadata a
operation a
spec @242
status a
:
add [@18]
remove [s]
set [@18]
:
group s
kind s
name* s
namespace s
port l
:
denominator l
numerator* l
:
backendRef* @245
fraction @246
percent l
:
extensionRef @239
requestHeaderModifier @244
requestMirror @247
responseHeaderModifier @244
type* s
:
filters [@248]
group s
kind s
name* s
namespace s
port l
weight l
:
name* s
type s
value* s
:
method s
service s
type s
:
headers [@250]
method @251
:
lifetimeType s
name s
path s
:
lifetimeType s
:
absoluteTimeout s
cookie @253
cookieConfig @254
header @52
sessionName s
type s
:
backendRefs [@249]
filters [@248]
matches [@252]
name s
sessionPersistence @255
:
hostnames [s]
parentRefs [@155]
rules [@256]
useDefaultGateways s
:
apiVersion a
kind a
metadata a
operation a
spec @257
status a
:
type s
value s
:
from s
selector @44
:
namespaces @260
:
annotations {s}
labels {s}
parametersRef @239
:
group s
kind* s
:
kinds [@263]
namespaces @260
:
group s
kind s
name* s
namespace s
:
certificateRefs [@265]
mode s
options {s}
:
allowedRoutes @264
hostname s
name* s
port* l
protocol* s
tls @266
:
clientCertificateRef @265
:
group* s
kind* s
name* s
namespace s
:
caCertificateRefs* [@269]
mode s
:
validation @270
:
port* l
tls* @271
:
default* @271
perPort [@272]
:
backend @268
frontend @273
:
addresses [@259]
allowedListeners @261
defaultScope s
gatewayClassName* s
infrastructure @262
listeners* [@267]
tls @274
:
apiVersion a
kind a
metadata a
operation a
spec @275
status a
:
allowCredentials b
allowHeaders [s]
allowMethods [s]
allowOrigins [s]
exposeHeaders [s]
maxAge l
:
maxSize l
:
allowedHeaders [s]
:
allowedHeaders [s]
allowedResponseHeaders [s]
path s
:
backendRef* @245
forwardBody @278
grpc @279
http @280
protocol* s
:
replaceFullPath s
replacePrefixMatch s
type* s
:
hostname s
path @282
port l
scheme s
statusCode l
:
hostname s
path @282
:
cors @277
extensionRef @239
externalAuth @281
requestHeaderModifier @244
requestMirror @247
requestRedirect @283
responseHeaderModifier @244
type* s
urlRewrite @284
:
filters [@285]
group s
kind s
name* s
namespace s
port l
weight l
:
headers [@250]
method s
path @259
queryParams [@250]
:
attempts l
backoff s
codes [l]
:
backendRequest s
request s
:
backendRefs [@286]
filters [@285]
matches [@287]
name s
retry @288
sessionPersistence @255
timeouts @289
:
hostnames [s]
parentRefs [@155]
rules [@290]
useDefaultGateways s
:
apiVersion a
kind a
metadata a
operation a
spec @291
status a
:
group* s
kind* s
namespace* s
:
from* [@293]
to* [@0]
:
apiVersion a
kind a
metadata a
operation a
spec @294
status a
:
group s
kind s
name* s
namespace s
port l
weight l
:
backendRefs* [@296]
name s
:
parentRefs [@155]
rules* [@297]
useDefaultGateways s
:
apiVersion a
kind a
metadata a
operation a
spec @298
status a
:
hostnames* [s]
parentRefs [@155]
rules* [@297]
useDefaultGateways s
:
apiVersion a
kind a
metadata a
operation a
spec @300
status a
:
hostnames [s]
parentRefs [@155]
rules* [@297]
useDefaultGateways s
:
apiVersion a
kind a
metadata a
operation a
spec @302
status a
:
apiVersion s
kind* s
name* s
namespace s
:
provider s
secretRef @52
:
chart* s
ignoreMissingValuesFiles b
interval s
reconcileStrategy s
sourceRef* @304
valuesFiles [s]
verify @305
version s
:
metadata @37
spec* @306
:
name* s
namespace s
readyExpr s
:
paths* [s]
target @25
:
ignore [@309]
mode s
:
apiVersion* s
current* s
failed s
inProgress s
kind s
:
ignoreTestFailures b
remediateLastFailure b
retries l
:
name* s
retryInterval s
:
crds s
createNamespace b
disableHooks b
disableOpenAPIValidation b
disableSchemaValidation b
disableTakeOwnership b
disableWait b
disableWaitForJobs b
remediation @312
replace b
serverSideApply b
skipCRDs b
strategy @313
timeout s
:
configMapRef @52
secretRef @127
:
digest s
name* s
newName s
newTag s
:
patch* s
target @25
:
images [@316]
patches [@317]
:
kustomize @318
:
cleanupOnFail b
disableHooks b
disableWait b
disableWaitForJobs b
force b
recreate b
serverSideApply s
timeout s
:
exclude b
name* s
:
enable b
filters [@321]
ignoreFailures b
timeout s
:
deletionPropagation s
disableHooks b
disableWait b
keepHistory b
timeout s
:
ignoreTestFailures b
remediateLastFailure b
retries l
strategy s
:
chartNameChangeStrategy s
cleanupOnFail b
crds s
disableHooks b
disableOpenAPIValidation b
disableSchemaValidation b
disableTakeOwnership b
disableWait b
disableWaitForJobs b
force b
preserveValues b
remediation @324
serverSideApply s
strategy @313
timeout s
:
kind* s
literal b
name* s
optional b
targetPath s
valuesKey s
:
chart @307
chartRef @304
commonMetadata @37
dependsOn [@308]
driftDetection @310
healthCheckExprs [@311]
install @314
interval s
kubeConfig @315
maxHistory l
persistentClient b
postRenderStrategy s
postRenderers [@319]
releaseName s
rollback @320
serviceAccountName s
storageNamespace s
suspend b
targetNamespace s
test @322
timeout s
uninstall @323
upgrade @325
values a
valuesFrom [@326]
waitStrategy @52
:
apiVersion a
kind a
metadata a
operation a
spec @327
status a
:
chart* s
interval s
reconcileStrategy s
sourceRef* @304
valuesFile s
valuesFiles [s]
verify @305
version s
:
metadata @37
spec* @329
:
name* s
namespace s
:
crds s
createNamespace b
disableHooks b
disableOpenAPIValidation b
disableWait b
disableWaitForJobs b
remediation @312
replace b
skipCRDs b
timeout s
:
secretRef* @127
:
from s
op* s
path* s
value a
:
patch* [@334]
target* @25
:
images [@316]
patches [@317]
patchesJson6902 [@335]
patchesStrategicMerge [a]
:
kustomize @336
:
cleanupOnFail b
disableHooks b
disableWait b
disableWaitForJobs b
force b
recreate b
timeout s
:
enable b
ignoreFailures b
timeout s
:
cleanupOnFail b
crds s
disableHooks b
disableOpenAPIValidation b
disableWait b
disableWaitForJobs b
force b
preserveValues b
remediation @324
timeout s
:
kind* s
name* s
optional b
targetPath s
valuesKey s
:
chart* @330
chartRef @304
dependsOn [@331]
driftDetection @310
install @332
interval s
kubeConfig @333
maxHistory l
persistentClient b
postRenderers [@337]
releaseName s
rollback @338
serviceAccountName s
storageNamespace s
suspend b
targetNamespace s
test @339
timeout s
uninstall @323
upgrade @340
values a
valuesFrom [@341]
:
apiVersion a
kind a
metadata a
operation a
spec @342
status a
:
chart* s
ignoreMissingValuesFiles b
interval s
reconcileStrategy s
sourceRef* @304
valuesFile s
valuesFiles [s]
verify @305
version s
:
metadata @37
spec* @344
:
chart @345
chartRef @304
dependsOn [@331]
driftDetection @310
install @332
interval s
kubeConfig @333
maxHistory l
persistentClient b
postRenderers [@337]
releaseName s
rollback @338
serviceAccountName s
storageNamespace s
suspend b
targetNamespace s
test @322
timeout s
uninstall @323
upgrade @340
values a
valuesFrom [@341]
:
apiVersion a
kind a
metadata a
operation a
spec @346
status a
:
extract s
pattern s
:
order s
:
range* s
:
alphabetical @349
numerical @349
semver @350
:
digestReflectionPolicy s
filterTags @348
imageRepositoryRef* @331
interval s
policy* @351
suspend b
:
apiVersion a
kind a
metadata a
operation a
spec @352
status a
:
matchLabels {s}
:
namespaceSelectors* [@354]
:
accessFrom @355
certSecretRef @52
exclusionList [s]
image* s
insecure b
interval s
provider s
proxySecretRef @52
secretRef @52
serviceAccountName s
suspend b
timeout s
:
apiVersion a
kind a
metadata a
operation a
spec @356
status a
:
branch s
commit s
name s
semver s
tag s
:
ref* @358
:
email* s
name s
:
secretRef* @52
type s
:
author* @360
messageTemplate s
messageTemplateValues {s}
signingKey @361
:
branch s
options {s}
refspec s
:
checkout @359
commit* @362
push @363
:
apiVersion s
kind s
name* s
namespace s
:
path s
strategy s
:
git @364
interval s
policySelector @44
sourceRef* @365
suspend b
update @366
:
apiVersion a
kind a
metadata a
operation a
spec @367
status a
:
secretRef* @52
:
author* @360
messageTemplate s
messageTemplateValues {s}
signingKey @369
:
checkout @359
commit* @370
push @363
:
git @371
interval s
policySelector @44
sourceRef* @365
suspend b
update @366
:
apiVersion a
kind a
metadata a
operation a
spec @372
status a
:
duration s
nodes s
reasons [s]
schedule s
:
budgets [@374]
consolidateAfter* s
consolidationPolicy s
:
key* s
minValues l
operator* s
values [s]
:
effect* s
key* s
timeAdded s
value s
:
expireAfter s
nodeClassRef* @239
requirements* [@376]
startupTaints [@377]
taints [@377]
terminationGracePeriod s
:
metadata @37
spec* @378
:
disruption @375
limits {a}
replicas l
template* @379
weight l
:
apiVersion a
kind a
metadata a
operation a
spec @380
status a
:
periodSeconds* l
type* s
value* l
:
policies [@382]
selectPolicy s
stabilizationWindowSeconds l
tolerance a
:
scaleDown @383
scaleUp @383
:
behavior @384
name s
:
activationTarget s
formula s
metricType s
target s
:
horizontalPodAutoscalerConfig @385
restoreToOriginalReplicaCount b
scalingModifiers @386
:
behavior s
failureThreshold* l
replicas* l
:
apiVersion s
envSourceContainerName s
kind s
name* s
:
kind s
name* s
:
authenticationRef @390
metadata* {s}
metricType s
name s
type* s
useCachedMetrics b
:
advanced @387
cooldownPeriod l
fallback @388
idleReplicaCount l
initialCooldownPeriod l
maxReplicaCount l
minReplicaCount l
pollingInterval l
scaleTargetRef* @389
triggers* [@391]
:
apiVersion a
kind a
metadata a
operation a
spec @392
status a
:
secretKeyRef* @104
:
valueFrom* @394
:
accessKey* @395
accessSecretKey* @395
accessToken @395
:
externalID s
identityAuthorityHost s
identityId s
identityOwner s
identityTenantId s
provider* s
roleArn s
:
name* s
parameter* s
secretKey s
versionId s
versionStage s
:
credentials @396
podIdentity @397
region s
secrets* [@398]
:
activeDirectoryEndpoint s
keyVaultResourceURL s
type* s
:
clientId* s
clientSecret* @395
tenantId* s
:
name* s
parameter* s
version s
:
cloud @400
credentials @401
podIdentity @397
secrets* [@402]
vaultUri* s
:
parameter* s
serviceAccountName* s
:
key* s
name* s
parameter* s
:
containerName s
name* s
parameter* s
:
clientSecret* @395
:
id* s
parameter* s
version s
:
credentials @407
podIdentity @397
secrets* [@408]
:
serviceAccount s
serviceAccountName s
token s
:
altNames s
commonName s
format s
ipSans s
otherSans s
ttl s
uriSans s
:
key* s
parameter* s
path* s
pkiData @411
type s
:
address* s
authentication* s
credential @410
mount s
namespace s
role s
secrets* [@412]
:
clientId* s
clientSecret @395
scopes [s]
tokenUrl* s
tokenUrlParams {s}
type s
:
awsSecretManager @399
azureKeyVault @403
boundServiceAccountToken [@404]
configMapTargetRef [@405]
env [@406]
filePath s
gcpSecretManager @409
hashiCorpVault @413
oauth2 @414
podIdentity @397
secretTargetRef [@405]
:
apiVersion a
kind a
metadata a
operation a
spec @415
status a
:
provider* s
secretRef @52
serviceAccountName s
:
kind* s
name* s
optional b
:
substitute {s}
substituteFrom [@418]
substituteStrategy s
:
buildMetadata [s]
commonMetadata @37
components [s]
decryption @417
deletionPolicy s
dependsOn [@308]
force b
healthCheckExprs [@311]
healthChecks [@304]
ignore [@309]
ignoreMissingComponents b
images [@316]
interval s
kubeConfig @315
namePrefix s
nameSuffix s
patches [@317]
path s
postBuild @419
prune b
retryInterval s
serviceAccountName s
sourceRef* @304
suspend b
targetNamespace s
timeout s
wait b
:
apiVersion a
kind a
metadata a
operation a
spec @420
status a
:
provider* s
secretRef @52
:
substitute {s}
substituteFrom [@418]
:
commonMetadata @37
components [s]
decryption @422
dependsOn [@331]
force b
healthChecks [@304]
images [@316]
interval s
kubeConfig @315
patches [@317]
patchesJson6902 [@335]
patchesStrategicMerge [a]
path s
postBuild @423
prune b
retryInterval s
serviceAccountName s
sourceRef* @304
suspend b
targetNamespace s
timeout s
validation s
wait b
:
apiVersion a
kind a
metadata a
operation a
spec @424
status a
:
concurrency l
cron s
groups [s]
labels {s}
name s
parameters {s}
retain l
task s
:
apiVersion a
kind a
metadata a
operation a
spec @426
status a
:
aggregationLength l
aggregationLengthV6 l
communities [s]
ipAddressPoolSelectors [@44]
ipAddressPools [s]
localPref l
nodeSelectors [@44]
peers [s]
serviceSelectors [@44]
:
apiVersion a
kind a
metadata a
operation a
spec @428
status a
:
namespaceSelectors [@44]
namespaces [s]
priority l
serviceSelectors [@44]
:
addresses* [s]
autoAssign b
avoidBuggyIPs b
serviceAllocation @430
:
apiVersion a
kind a
metadata a
operation a
spec @431
status a
:
interfaces [s]
ipAddressPoolSelectors [@44]
ipAddressPools [s]
nodeSelectors [@44]
serviceSelectors [@44]
:
apiVersion a
kind a
metadata a
operation a
spec @433
status a
:
node b
:
any b
matchNames [s]
:
credentials @111
type s
:
password @111
username @111
:
action s
modulus l
regex s
replacement s
separator s
sourceLabels [s]
targetLabel s
:
configMap @111
secret @111
:
ca @440
cert @440
insecureSkipVerify b
keySecret @111
maxVersion s
minVersion s
serverName s
:
clientId* @440
clientSecret* @111
endpointParams {s}
noProxy s
proxyConnectHeader {[@111]}
proxyFromEnvironment b
proxyUrl s
scopes [s]
tlsConfig @441
tokenUrl* s
:
authorization @437
basicAuth @438
bearerTokenSecret @111
enableHttp2 b
filterRunning b
followRedirects b
honorLabels b
honorTimestamps b
interval s
metricRelabelings [@439]
noProxy s
oauth2 @442
params {[s]}
path s
port s
portNumber l
proxyConnectHeader {[@111]}
proxyFromEnvironment b
proxyUrl s
relabelings [@439]
scheme s
scrapeTimeout s
targetPort a
tlsConfig @441
trackTimestampsStaleness b
:
attachMetadata @435
bodySizeLimit s
convertClassicHistogramsToNHCB b
fallbackScrapeProtocol s
jobLabel s
keepDroppedTargets l
labelLimit l
labelNameLengthLimit l
labelValueLengthLimit l
namespaceSelector @436
nativeHistogramBucketLimit l
nativeHistogramMinBucketFactor a
podMetricsEndpoints [@443]
podTargetLabels [s]
sampleLimit l
scrapeClass s
scrapeClassicHistograms b
scrapeNativeHistograms b
scrapeProtocols [s]
selector* @44
selectorMechanism s
targetLimit l
:
apiVersion a
kind a
metadata a
operation a
spec @444
status a
:
name* s
values [s]
:
noProxy s
path s
proxyConnectHeader {[@111]}
proxyFromEnvironment b
proxyUrl s
scheme s
url* s
:
namespaceSelector @436
relabelingConfigs [@439]
selector @44
:
labels {s}
relabelingConfigs [@439]
static [s]
:
ingress @448
staticConfig @449
:
authorization @437
basicAuth @438
bearerTokenSecret @111
convertClassicHistogramsToNHCB b
enableHttp2 b
fallbackScrapeProtocol s
followRedirects b
interval s
jobName s
keepDroppedTargets l
labelLimit l
labelNameLengthLimit l
labelValueLengthLimit l
metricRelabelings [@439]
module s
nativeHistogramBucketLimit l
nativeHistogramMinBucketFactor a
oauth2 @442
params [@446]
prober @447
sampleLimit l
scrapeClass s
scrapeClassicHistograms b
scrapeNativeHistograms b
scrapeProtocols [s]
scrapeTimeout s
targetLimit l
targets @450
tlsConfig @441
:
apiVersion a
kind a
metadata a
operation a
spec @451
status a
:
alert s
annotations {s}
expr* a
for s
keep_firing_for s
labels {s}
record s
:
interval s
labels {s}
limit l
name* s
partial_response_strategy s
query_offset s
rules [@453]
:
groups [@454]
:
apiVersion a
kind a
metadata a
operation a
spec @455
status a
:
ca @440
caFile s
cert @440
certFile s
insecureSkipVerify b
keyFile s
keySecret @111
maxVersion s
minVersion s
serverName s
:
authorization @437
basicAuth @438
bearerTokenFile s
bearerTokenSecret @111
enableHttp2 b
filterRunning b
followRedirects b
honorLabels b
honorTimestamps b
interval s
metricRelabelings [@439]
noProxy s
oauth2 @442
params {[s]}
path s
port s
proxyConnectHeader {[@111]}
proxyFromEnvironment b
proxyUrl s
relabelings [@439]
scheme s
scrapeTimeout s
targetPort a
tlsConfig @457
trackTimestampsStaleness b
:
attachMetadata @435
bodySizeLimit s
convertClassicHistogramsToNHCB b
endpoints* [@458]
fallbackScrapeProtocol s
jobLabel s
keepDroppedTargets l
labelLimit l
labelNameLengthLimit l
labelValueLengthLimit l
namespaceSelector @436
nativeHistogramBucketLimit l
nativeHistogramMinBucketFactor a
podTargetLabels [s]
sampleLimit l
scrapeClass s
scrapeClassicHistograms b
scrapeNativeHistograms b
scrapeProtocols [s]
selector* @44
selectorMechanism s
serviceDiscoveryRole s
targetLabels [s]
targetLimit l
:
apiVersion a
kind a
metadata a
operation a
spec @459
status a
:
interval s
timeout s
:
h2UpgradePolicy s
http1MaxPendingRequests l
http2KeepAlive @461
http2MaxRequests l
idleTimeout s
maxConcurrentStreams l
maxRequestsPerConnection l
maxRetries l
useClientProtocol b
:
interval s
probes l
time s
:
connectTimeout s
idleTimeout s
maxConnectionDuration s
maxConnections l
tcpKeepalive @463
:
http @462
tcp @464
:
errorUtilizationPenaltyPercent l
metricNamesForComputingUtilization [s]
weightExpirationPeriod s
weightStabilizationPeriod s
weightUpdatePeriod s
:
name* s
value s
:
attributes [@467]
name* s
path s
ttl s
:
tableSize l
:
minimumRingSize l
:
httpCookie @468
httpHeaderName s
httpQueryParameterName s
maglev @469
minimumRingSize l
ringHash @470
useSourceIp b
:
from s
to {l}
:
from s
to s
:
distribute [@472]
enabled b
failover [@473]
failoverPriority [s]
:
aggression n
duration* s
minimumPercent n
:
enabled b
failover [@473]
failoverPriority [s]
minClusterSize l
:
backendUtilization @466
consistentHash @471
localityLbSetting @474
simple s
warmup @475
warmupDurationSecs s
zoneAwareLbSetting @476
:
baseEjectionTime s
consecutive5xxErrors l
consecutiveErrors l
consecutiveGatewayErrors l
consecutiveLocalOriginFailures l
interval s
maxEjectionPercent l
minHealthPercent l
outlierDetectionHttpErrorCodes [l]
splitExternalLocalOriginErrors b
:
number l
:
caCertificates s
caCrl s
clientCertificate s
credentialName s
insecureSkipVerify b
mode s
privateKey s
sni s
subjectAltNames [s]
:
connectionPool @465
loadBalancer @477
outlierDetection @478
port @479
tls @480
:
version s
:
budgetInterval s
minRetryConcurrency l
percent n
:
protocol s
targetHost* s
targetPort* l
:
connectionPool @465
loadBalancer @477
outlierDetection @478
portLevelSettings [@481]
proxyProtocol @482
retryBudget @483
tls @480
tunnel @484
:
labels {s}
name* s
trafficPolicy @485
:
exportTo [s]
host* s
subsets [@486]
trafficPolicy @485
workloadSelector @354
:
apiVersion a
kind a
metadata a
operation a
spec @487
status a
:
name* s
number* l
protocol* s
targetPort l
:
caCertificates s
privateKey s
serverCertificate s
:
caCertCredentialName s
caCertificates s
caCrl s
cipherSuites [s]
credentialName s
credentialNames [s]
ecdhCurves [s]
httpsRedirect b
insecureSkipVerify b
maxProtocolVersion s
minProtocolVersion s
mode s
privateKey s
serverCertificate s
subjectAltNames [s]
tlsCertificates [@490]
verifyCertificateHash [s]
verifyCertificateSpki [s]
:
bind s
defaultEndpoint s
hosts* [s]
name s
port* @489
tls @491
:
selector {s}
servers [@492]
:
apiVersion a
kind a
metadata a
operation a
spec @493
status a
:
address s
labels {s}
locality s
network s
ports {l}
serviceAccount s
weight l
:
name* s
number* l
protocol s
targetPort l
:
labels {s}
:
addresses [s]
endpoints [@495]
exportTo [s]
hosts* [s]
location s
ports [@496]
resolution s
subjectAltNames [s]
workloadSelector @497
:
apiVersion a
kind a
metadata a
operation a
spec @498
status a
:
exact s
prefix s
regex s
:
allowCredentials b
allowHeaders [s]
allowMethods [s]
allowOrigin [s]
allowOrigins [@500]
exposeHeaders [s]
maxAge s
unmatchedPreflights s
:
name s
namespace s
:
bytes s
string s
:
body @503
status* l
:
value n
:
grpcStatus s
http2Error s
httpStatus l
percentage @505
:
exponentialDelay s
fixedDelay s
percent l
percentage @505
:
abort @506
delay @507
:
add {s}
remove [s]
set {s}
:
request @509
response @509
:
authority @500
gateways [s]
headers {@500}
ignoreUriCase b
method @500
name s
port l
queryParams {@500}
scheme @500
sourceLabels {s}
sourceNamespace s
statPrefix s
uri @500
withoutHeaders {@500}
:
host* s
port @479
subset s
:
destination* @512
percentage @505
:
authority s
derivePort s
port l
prefixRewrite s
redirectCode l
scheme s
uri s
:
attempts l
backoff s
perTryTimeout s
retryIgnorePreviousHosts b
retryOn s
retryRemoteLocalities b
:
match s
rewrite s
:
authority s
uri s
uriRegexRewrite @516
:
destination* @512
headers @510
weight l
:
corsPolicy @501
delegate @502
directResponse @504
fault @508
headers @510
match [@511]
mirror @512
mirrorPercent l
mirrorPercentage @505
mirror_percent l
mirrors [@513]
name s
redirect @514
retries @515
rewrite @517
route [@518]
timeout s
:
destinationSubnets [s]
gateways [s]
port l
sourceLabels {s}
sourceNamespace s
sourceSubnet s
:
destination* @512
weight l
:
match [@520]
route [@521]
:
destinationSubnets [s]
gateways [s]
port l
sniHosts* [s]
sourceLabels {s}
sourceNamespace s
:
match* [@523]
route [@521]
:
exportTo [s]
gateways [s]
hosts [s]
http [@519]
tcp [@522]
tls [@524]
:
apiVersion a
kind a
metadata a
operation a
spec @525
status a
:
expression* s
message* s
:
expression* s
name* s
:
audience s
issuerURL* s
validations* [@527]
variables [@528]
:
apiVersion s
filter s
kind* s
matchLabels {s}
name* s
namespace s
:
events [s]
interval s
oidcProviders [@529]
resourceFilter s
resources* [@530]
secretRef @52
suspend b
type* s
:
apiVersion a
kind a
metadata a
operation a
spec @531
status a
:
apiVersion s
kind* s
matchLabels {s}
name* s
namespace s
:
eventMetadata {s}
eventSeverity s
eventSources* [@533]
exclusionList [s]
inclusionList [s]
providerRef* @52
summary s
suspend b
:
apiVersion a
kind a
metadata a
operation a
spec @534
status a
:
address s
certSecretRef @52
channel s
interval s
proxy s
secretRef @52
suspend b
timeout s
type* s
username s
:
apiVersion a
kind a
metadata a
operation a
spec @536
status a
:
events [s]
interval s
resources* [@533]
secretRef* @52
suspend b
type* s
:
apiVersion a
kind a
metadata a
operation a
spec @538
status a
:
address s
certSecretRef @52
channel s
commitStatusExpr s
interval s
proxy s
proxySecretRef @52
secretRef @52
serviceAccountName s
suspend b
timeout s
type* s
username s
:
apiVersion a
kind a
metadata a
operation a
spec @540
status a
:
selector @44
serviceAccountName s
staticProvidedAPIs b
targetNamespaces [s]
upgradeStrategy s
:
apiVersion a
kind a
metadata a
operation a
spec @542
status a
:
name s
optional b
:
configMapRef @544
prefix s
secretRef @544
:
mountPath* s
mountPropagation s
name* s
readOnly b
recursiveReadOnly s
subPath s
subPathExpr s
:
fsType s
partition l
readOnly b
volumeID* s
:
cachingMode s
diskName* s
diskURI* s
fsType s
kind s
readOnly b
:
readOnly b
secretName* s
shareName* s
:
monitors* [s]
path s
readOnly b
secretFile s
secretRef @164
user s
:
fsType s
readOnly b
secretRef @164
volumeID* s
:
key* s
mode l
path* s
:
defaultMode l
items [@552]
name s
optional b
:
driver* s
fsType s
nodePublishSecretRef @164
readOnly b
volumeAttributes {s}
:
fieldRef @112
mode l
path* s
resourceFieldRef @114
:
defaultMode l
items [@555]
:
medium s
sizeLimit a
:
apiGroup s
kind* s
name* s
:
apiGroup s
kind* s
name* s
namespace s
:
accessModes [s]
dataSource @558
dataSourceRef @559
resources @165
selector @44
storageClassName s
volumeAttributesClassName s
volumeMode s
volumeName s
:
metadata a
spec* @560
:
volumeClaimTemplate @561
:
fsType s
lun l
readOnly b
targetWWNs [s]
wwids [s]
:
driver* s
fsType s
options {s}
readOnly b
secretRef @164
:
datasetName s
datasetUUID s
:
fsType s
partition l
pdName* s
readOnly b
:
directory s
repository* s
revision s
:
endpoints* s
path* s
readOnly b
:
path* s
type s
:
pullPolicy s
reference s
:
chapAuthDiscovery b
chapAuthSession b
fsType s
initiatorName s
iqn* s
iscsiInterface s
lun* l
portals [s]
readOnly b
secretRef @164
targetPortal* s
:
path* s
readOnly b
server* s
:
claimName* s
readOnly b
:
fsType s
pdID* s
:
fsType s
readOnly b
volumeID* s
:
labelSelector @44
name s
optional b
path* s
signerName s
:
items [@552]
name s
optional b
:
items [@555]
:
certificateChainPath s
credentialBundlePath s
keyPath s
keyType* s
maxExpirationSeconds l
signerName* s
userAnnotations {s}
:
audience s
expirationSeconds l
path* s
:
clusterTrustBundle @576
configMap @577
downwardAPI @578
podCertificate @579
secret @577
serviceAccountToken @580
:
defaultMode l
sources [@581]
:
group s
readOnly b
registry* s
tenant s
user s
volume* s
:
fsType s
image* s
keyring s
monitors* [s]
pool s
readOnly b
secretRef @164
user s
:
fsType s
gateway* s
protectionDomain s
readOnly b
secretRef* @164
sslEnabled b
storageMode s
storagePool s
system* s
volumeName s
:
defaultMode l
items [@552]
optional b
secretName s
:
fsType s
readOnly b
secretRef @164
volumeName s
volumeNamespace s
:
fsType s
storagePolicyID s
storagePolicyName s
volumePath* s
:
awsElasticBlockStore @547
azureDisk @548
azureFile @549
cephfs @550
cinder @551
configMap @553
csi @554
downwardAPI @556
emptyDir @557
ephemeral @562
fc @563
flexVolume @564
flocker @565
gcePersistentDisk @566
gitRepo @567
glusterfs @568
hostPath @569
image @570
iscsi @571
name* s
nfs @572
persistentVolumeClaim @573
photonPersistentDisk @574
portworxVolume @575
projected @582
quobyte @583
rbd @584
scaleIO @585
secret @586
storageos @587
vsphereVolume @588
:
affinity @163
annotations {s}
env [@116]
envFrom [@545]
nodeSelector {s}
resources @118
selector @44
tolerations [@169]
volumeMounts [@546]
volumes [@589]
:
channel s
config @590
installPlanApproval s
name* s
source* s
sourceNamespace* s
startingCSV s
:
apiVersion a
kind a
metadata a
operation a
spec @591
status a
:
selector @44
serviceAccountName s
staticProvidedAPIs b
targetNamespaces [s]
:
apiVersion a
kind a
metadata a
operation a
spec @593
status a
:
additionalPodAffinity @162
additionalPodAntiAffinity @162
enablePodAntiAffinity b
nodeAffinity @159
nodeSelector {s}
podAntiAffinityType s
tolerations [@169]
topologyKey s
:
additionalCommandArgs [s]
compression s
encryption s
immediateCheckpoint b
jobs l
:
azureCredentials @105
data @596
destinationPath* s
endpointCA @104
endpointURL s
googleCredentials @107
historyTags {s}
s3Credentials @108
serverName s
tags {s}
wal @109
:
immediateCheckpoint b
waitForArchive b
:
annotations {s}
className s
labels {s}
online b
onlineConfiguration @598
snapshotOwnerReference s
tablespaceClassName {s}
walClassName s
:
barmanObjectStore @597
retentionPolicy s
target s
volumeSnapshot @599
:
externalCluster* s
:
databases* [s]
pgDumpExtraOptions [s]
pgRestoreDataOptions [s]
pgRestoreExtraOptions [s]
pgRestorePostdataOptions [s]
pgRestorePredataOptions [s]
postImportApplicationSQL [s]
roles [s]
schemaOnly b
source* @601
type* s
:
configMapRefs [@104]
secretRefs [@104]
:
builtinLocale s
dataChecksums b
database s
encoding s
icuLocale s
icuRules s
import @602
locale s
localeCType s
localeCollate s
localeProvider s
options [s]
owner s
postInitApplicationSQL [s]
postInitApplicationSQLRefs @603
postInitSQL [s]
postInitSQLRefs @603
postInitTemplateSQL [s]
postInitTemplateSQLRefs @603
secret @52
walSegmentSize l
:
database s
owner s
secret @52
source* s
:
endpointCA @104
name* s
:
backupID s
exclusive b
targetImmediate b
targetLSN s
targetName s
targetTLI s
targetTime s
targetXID s
:
storage* @558
tablespaceStorage {@558}
walStorage @558
:
backup @606
database s
owner s
recoveryTarget @607
secret @52
source s
volumeSnapshots @608
:
initdb @604
pg_basebackup @605
recovery @609
:
clientCASecret s
replicationTLSSecret s
serverAltDNSNames [s]
serverCASecret s
serverTLSSecret s
:
shm a
temporaryData a
:
enabled b
isWALArchiver b
name* s
parameters {s}
:
barmanObjectStore @597
connectionParameters {s}
name* s
password @111
plugin @613
sslCert @111
sslKey @111
sslRootCert @111
:
apiGroup s
kind* s
major* l
name* s
:
bypassrls b
comment s
connectionLimit l
createdb b
createrole b
disablePassword b
ensure s
inRoles [s]
inherit b
login b
name* s
passwordSecret @52
replication b
superuser b
validUntil s
:
annotations {s}
labels {s}
name s
:
appProtocol s
name s
nodePort l
port* l
protocol s
targetPort a
:
timeoutSeconds l
:
clientIP @619
:
allocateLoadBalancerNodePorts b
clusterIP s
clusterIPs [s]
externalIPs [s]
externalName s
externalTrafficPolicy s
healthCheckNodePort l
internalTrafficPolicy s
ipFamilies [s]
ipFamilyPolicy s
loadBalancerClass s
loadBalancerIP s
loadBalancerSourceRanges [s]
ports [@618]
publishNotReadyAddresses b
selector {s}
sessionAffinity s
sessionAffinityConfig @620
trafficDistribution s
type s
:
metadata @617
spec @621
:
selectorType* s
serviceTemplate* @622
updateStrategy s
:
additional [@623]
disabledDefaultServices [s]
:
roles [@616]
services @624
:
enabled b
:
customQueriesConfigMap [@104]
customQueriesSecret [@104]
disableDefaultQueries b
enablePodMonitor b
metricsQueriesTTL s
podMonitorMetricRelabelings [@439]
podMonitorRelabelings [@439]
tls @626
:
inProgress b
reusePVC b
:
gmsaCredentialSpec s
gmsaCredentialSpecName s
hostProcess b
runAsUserName s
:
appArmorProfile @167
fsGroup l
fsGroupChangePolicy s
runAsGroup l
runAsNonRoot b
runAsUser l
seLinuxChangePolicy s
seLinuxOptions @166
seccompProfile @167
supplementalGroups [l]
supplementalGroupsPolicy s
sysctls [@18]
windowsOptions @629
:
name* s
selector* @44
:
bin_path [s]
dynamic_library_path [s]
env [@18]
extension_control_path [s]
image @570
ld_library_path [s]
name* s
:
prefix s
suffix s
:
baseDN s
bindDN s
bindPassword @111
searchAttribute s
searchFilter s
:
bindAsAuth @633
bindSearchAuth @634
port l
scheme s
server s
tls b
:
enabled* b
nodeLabelsAntiAffinity [s]
:
dataDurability s
failoverQuorum b
maxStandbyNamesFromCluster l
method* s
number* l
standbyNamesPost [s]
standbyNamesPre [s]
:
enableAlterSystem b
extensions [@632]
ldap @635
parameters {s}
pg_hba [s]
pg_ident [s]
promotionTimeout l
shared_preload_libraries [s]
syncReplicaElectionConstraint @636
synchronous @637
:
leaseDurationSeconds l
releasedLeaseDurationSeconds l
renewDeadlineSeconds l
retryPeriodSeconds l
:
connectionTimeout l
enabled b
requestTimeout l
:
failureThreshold l
initialDelaySeconds l
isolationCheck @640
periodSeconds l
successThreshold l
terminationGracePeriodSeconds l
timeoutSeconds l
:
failureThreshold l
initialDelaySeconds l
maximumLag a
periodSeconds l
successThreshold l
terminationGracePeriodSeconds l
timeoutSeconds l
type s
:
liveness @641
readiness @642
startup @642
:
enabled b
minApplyDelay s
primary s
promotionToken s
self s
source* s
:
enabled b
slotPrefix s
synchronizeLogicalDecoding b
:
enabled b
excludePatterns [s]
:
highAvailability @645
synchronizeReplicas @646
updateInterval l
:
add [s]
drop [s]
:
allowPrivilegeEscalation b
appArmorProfile @167
capabilities @648
privileged b
procMount s
readOnlyRootFilesystem b
runAsGroup l
runAsNonRoot b
runAsUser l
seLinuxOptions @166
seccompProfile @167
windowsOptions @629
:
metadata* @617
:
pvcTemplate @560
resizeInUseVolumes b
size s
storageClass s
:
name* s
owner @164
storage* @651
temporary b
:
labelSelector @44
matchLabelKeys [s]
maxSkew* l
minDomains l
nodeAffinityPolicy s
nodeTaintsPolicy s
topologyKey* s
whenUnsatisfiable* s
:
affinity @595
backup @600
bootstrap @610
certificates @611
description s
enablePDB b
enableSuperuserAccess b
env [@116]
envFrom [@545]
ephemeralVolumeSource @562
ephemeralVolumesSizeLimit @612
externalClusters [@614]
failoverDelay l
imageCatalogRef @615
imageName s
imagePullPolicy s
imagePullSecrets [@52]
inheritedMetadata @37
instances l
livenessProbeTimeout l
logLevel s
managed @625
maxSyncReplicas l
minSyncReplicas l
monitoring @627
nodeMaintenanceWindow @628
plugins [@613]
podSecurityContext @630
podSelectorRefs [@631]
postgresGID l
postgresUID l
postgresql @638
primaryLease @639
primaryUpdateMethod s
primaryUpdateStrategy s
priorityClassName s
probes @643
projectedVolumeTemplate @582
replica @644
replicationSlots @647
resources @118
schedulerName s
seccompProfile @167
securityContext @649
serviceAccountName s
serviceAccountTemplate @650
smartShutdownTimeout l
startDelay l
stopDelay l
storage @651
superuserSecret @52
switchoverDelay l
tablespaces [@652]
topologySpreadConstraints [@653]
walStorage @651
:
apiVersion a
kind a
metadata a
operation a
spec @654
status a
:
ensure s
name* s
schema s
version s
:
ensure s
name* s
value* s
:
name* s
type s
:
ensure s
handler s
name* s
options [@657]
owner s
usage [@658]
validator s
:
ensure s
name* s
owner s
:
ensure s
fdw* s
name* s
options [@657]
usage [@658]
:
allowConnections b
builtinLocale s
cluster* @164
collationVersion s
connectionLimit l
databaseReclaimPolicy s
encoding s
ensure s
extensions [@656]
fdws [@659]
icuLocale s
icuRules s
isTemplate b
locale s
localeCType s
localeCollate s
localeProvider s
name* s
owner* s
schemas [@660]
servers [@661]
tablespace s
template s
:
apiVersion a
kind a
metadata a
operation a
spec @662
status a
:
maxSurge a
maxUnavailable a
:
rollingUpdate @664
type s
:
enablePodMonitor b
podMonitorMetricRelabelings [@439]
podMonitorRelabelings [@439]
tls @626
:
apiGroup s
key* s
kind* s
name* s
:
authQuery s
authQuerySecret @52
clientCASecret @52
clientTLSSecret @52
image s
imageCatalogRef @667
parameters {s}
paused b
pg_hba [s]
poolMode s
serverCASecret @52
serverTLSSecret @52
:
command [s]
:
host s
httpHeaders [@18]
path s
port* a
scheme s
:
seconds* l
:
host s
port* a
:
exec @669
httpGet @670
sleep @671
tcpSocket @672
:
postStart @673
preStop @673
stopSignal s
:
port* l
service s
:
exec @669
failureThreshold l
grpc @675
httpGet @670
initialDelaySeconds l
periodSeconds l
successThreshold l
tcpSocket @672
terminationGracePeriodSeconds l
timeoutSeconds l
:
containerPort* l
hostIP s
hostPort l
name s
protocol s
:
resourceName* s
restartPolicy* s
:
operator* s
values [l]
:
action* s
exitCodes @679
:
devicePath* s
name* s
:
args [s]
command [s]
env [@116]
envFrom [@545]
image s
imagePullPolicy s
lifecycle @674
livenessProbe @676
name* s
ports [@677]
readinessProbe @676
resizePolicy [@678]
resources @118
restartPolicy s
restartPolicyRules [@680]
securityContext @649
startupProbe @676
stdin b
stdinOnce b
terminationMessagePath s
terminationMessagePolicy s
tty b
volumeDevices [@681]
volumeMounts [@546]
workingDir s
:
name s
value s
:
nameservers [s]
options [@683]
searches [s]
:
args [s]
command [s]
env [@116]
envFrom [@545]
image s
imagePullPolicy s
lifecycle @674
livenessProbe @676
name* s
ports [@677]
readinessProbe @676
resizePolicy [@678]
resources @118
restartPolicy s
restartPolicyRules [@680]
securityContext @649
startupProbe @676
stdin b
stdinOnce b
targetContainerName s
terminationMessagePath s
terminationMessagePolicy s
tty b
volumeDevices [@681]
volumeMounts [@546]
workingDir s
:
hostnames [s]
ip* s
:
conditionType* s
:
name* s
resourceClaimName s
resourceClaimTemplateName s
:
podGroupName s
:
activeDeadlineSeconds l
affinity @163
automountServiceAccountToken b
containers* [@682]
dnsConfig @684
dnsPolicy s
enableServiceLinks b
ephemeralContainers [@685]
hostAliases [@686]
hostIPC b
hostNetwork b
hostPID b
hostUsers b
hostname s
hostnameOverride s
imagePullSecrets [@164]
initContainers [@682]
nodeName s
nodeSelector {s}
os @52
overhead {a}
preemptionPolicy s
priority l
priorityClassName s
readinessGates [@687]
resourceClaims [@688]
resources @118
restartPolicy s
runtimeClassName s
schedulerName s
schedulingGates [@52]
schedulingGroup @689
securityContext @630
serviceAccount s
serviceAccountName s
setHostnameAsFQDN b
shareProcessNamespace b
subdomain s
terminationGracePeriodSeconds l
tolerations [@169]
topologySpreadConstraints [@653]
volumes [@589]
:
metadata @617
spec @690
:
cluster* @52
deploymentStrategy @665
instances l
monitoring @666
pgbouncer* @668
serviceAccountName s
serviceTemplate @622
template @691
type s
:
apiVersion a
kind a
metadata a
operation a
spec @692
status a
:
name* s
parameters {s}
:
backupOwnerReference s
cluster* @52
immediate b
method s
online b
onlineConfiguration @598
pluginConfiguration @694
schedule* s
suspend b
target s
:
apiVersion a
kind a
metadata a
operation a
spec @695
status a
:
kind s
name* s
weight l
:
value* s
:
set @698
type* s
:
action* @699
name* s
:
request [@700]
response [@700]
:
actions @701
:
targetPort* a
:
caCertificate s
certificate s
destinationCACertificate s
externalCertificate @164
insecureEdgeTerminationPolicy s
key s
termination* s
:
alternateBackends [@697]
host s
httpHeaders @702
path s
port @703
subdomain s
tls @704
to* @697
wildcardPolicy s
:
apiVersion a
kind a
metadata a
operation a
spec @705
status a
:
ipBlocks [s]
namespaces [s]
notIpBlocks [s]
notNamespaces [s]
notPrincipals [s]
notRemoteIpBlocks [s]
notRequestPrincipals [s]
notServiceAccounts [s]
notTrustDomains [s]
principals [s]
remoteIpBlocks [s]
requestPrincipals [s]
serviceAccounts [s]
trustDomains [s]
:
source @707
:
hosts [s]
methods [s]
notHosts [s]
notMethods [s]
notPaths [s]
notPorts [s]
paths [s]
ports [s]
:
operation @709
:
key* s
notValues [s]
values [s]
:
from [@708]
to [@710]
when [@711]
:
group s
kind* s
name* s
namespace s
:
action s
provider @164
rules [@712]
selector @354
targetRef @713
targetRefs [@713]
:
apiVersion a
kind a
metadata a
operation a
spec @714
status a
:
mode s
:
mtls @716
portLevelMtls {@716}
selector @354
:
apiVersion a
kind a
metadata a
operation a
spec @717
status a
:
certSecretRef @52
endpoint* s
provider* s
secretRef @52
:
bucketName* s
certSecretRef @52
endpoint* s
ignore s
insecure b
interval s
prefix s
provider s
proxySecretRef @52
region s
secretRef @52
serviceAccountName s
sts @719
suspend b
timeout s
:
apiVersion a
kind a
metadata a
operation a
spec @720
status a
:
fromPath s
repository* @52
toPath s
:
mode s
secretRef* @52
:
ignore s
include [@722]
interval s
provider s
proxySecretRef @52
recurseSubmodules b
ref @358
secretRef @52
serviceAccountName s
sparseCheckout [s]
suspend b
timeout s
url* s
verify @723
:
apiVersion a
kind a
metadata a
operation a
spec @724
status a
:
issuer* s
subject* s
:
matchOIDCIdentity [@726]
provider s
secretRef @52
:
chart* s
ignoreMissingValuesFiles b
interval s
reconcileStrategy s
sourceRef* @94
suspend b
valuesFiles [s]
verify @727
version s
:
apiVersion a
kind a
metadata a
operation a
spec @728
status a
:
accessFrom @355
certSecretRef @52
insecure b
interval s
passCredentials b
provider s
secretRef @52
suspend b
timeout s
type s
url* s
:
apiVersion a
kind a
metadata a
operation a
spec @730
status a
:
mediaType s
operation s
:
digest s
semver s
semverFilter s
tag s
:
matchOIDCIdentity [@726]
provider s
secretRef @52
trustedRootSecretRef @52
:
certSecretRef @52
ignore s
insecure b
interval s
layerSelector @732
provider s
proxySecretRef @52
ref @733
secretRef @52
serviceAccountName s
suspend b
timeout s
url* s
verify @734
:
apiVersion a
kind a
metadata a
operation a
spec @735
status a
:
accessFrom @355
bucketName* s
certSecretRef @52
endpoint* s
ignore s
insecure b
interval s
prefix s
provider s
proxySecretRef @52
region s
secretRef @52
sts @719
suspend b
timeout s
:
apiVersion a
kind a
metadata a
operation a
spec @737
status a
:
mode* s
secretRef* @52
:
accessFrom @355
gitImplementation s
ignore s
include [@722]
interval s
recurseSubmodules b
ref @358
secretRef @52
suspend b
timeout s
url* s
verify @739
:
apiVersion a
kind a
metadata a
operation a
spec @740
status a
:
accessFrom @355
chart* s
ignoreMissingValuesFiles b
interval s
reconcileStrategy s
sourceRef* @94
suspend b
valuesFile s
valuesFiles [s]
verify @727
version s
:
apiVersion a
kind a
metadata a
operation a
spec @742
status a
:
certSecretRef @52
ignore s
insecure b
interval s
layerSelector @732
provider s
proxySecretRef @52
ref @733
secretRef @52
serviceAccountName s
suspend b
timeout s
url* s
verify @727
:
apiVersion a
kind a
metadata a
operation a
spec @744
status a
:
accessLogs b
metrics b
traceVerbosity s
tracing b
:
followRedirects b
headers {s}
hostname s
interval a
method s
mode s
path s
port l
scheme s
status l
timeout a
unhealthyInterval a
:
failureWindow a
maxFailedAttempts l
:
flushInterval s
:
domain s
httpOnly b
maxAge l
name s
path s
sameSite s
secure b
:
cookie @750
:
healthCheck @747
kind s
middlewares [@331]
name* s
namespace s
nativeLB b
nodePortLB b
passHostHeader b
passiveHealthCheck @748
port a
responseForwarding @749
scheme s
serversTransport s
sticky @751
strategy s
weight l
:
kind s
match* s
middlewares [@331]
observability @746
priority l
services [@752]
syntax s
:
main s
sans [s]
:
certResolver s
domains [@754]
options @331
secretName s
store @331
:
entryPoints [s]
ingressClassName s
parentRefs [@331]
routes* [@753]
tls @755
:
apiVersion a
kind a
metadata a
operation a
spec @756
status a
:
version l
:
name* s
namespace s
nativeLB b
nodePortLB b
port* a
proxyProtocol @758
serversTransport s
terminationDelay l
tls b
weight l
:
match* s
middlewares [@331]
priority l
services [@759]
syntax s
:
certResolver s
domains [@754]
options @331
passthrough b
secretName s
store @331
:
entryPoints [s]
ingressClassName s
routes* [@760]
tls @761
:
apiVersion a
kind a
metadata a
operation a
spec @762
status a
:
name* s
namespace s
nativeLB b
nodePortLB b
port* a
weight l
:
services [@764]
:
entryPoints [s]
ingressClassName s
routes* [@765]
:
apiVersion a
kind a
metadata a
operation a
spec @766
status a
:
prefix s
:
headerField s
realm s
removeHeader b
secret s
:
maxRequestBodyBytes l
maxResponseBodyBytes l
memRequestBodyBytes l
memResponseBodyBytes l
retryExpression s
:
middlewares [@331]
:
checkPeriod a
expression s
fallbackDuration a
recoveryDuration a
responseCode l
:
defaultEncoding s
encodings [s]
excludedContentTypes [s]
includedContentTypes [s]
minResponseBodyBytes l
:
autoDetect b
:
allowEncodedBackSlash b
allowEncodedHash b
allowEncodedNullCharacter b
allowEncodedPercent b
allowEncodedQuestionMark b
allowEncodedSemicolon b
allowEncodedSlash b
:
errorRequestHeaders [s]
query s
service @752
status [s]
statusRewrites {l}
:
caOptional b
caSecret s
certSecret s
insecureSkipVerify b
:
addAuthCookiesToResponse [s]
address s
authRequestHeaders [s]
authResponseHeaders [s]
authResponseHeadersRegex s
authSigninURL s
forwardBody b
headerField s
maxBodySize l
maxResponseBodySize l
preserveLocationHeader b
preserveRequestMethod b
tls @777
trustForwardHeader b
:
allowOrigins [s]
:
accessControlAllowCredentials b
accessControlAllowHeaders [s]
accessControlAllowMethods [s]
accessControlAllowOriginList [s]
accessControlAllowOriginListRegex [s]
accessControlExposeHeaders [s]
accessControlMaxAge l
addVaryHeader b
allowedHosts [s]
browserXssFilter b
contentSecurityPolicy s
contentSecurityPolicyReportOnly s
contentTypeNosniff b
customBrowserXSSValue s
customFrameOptionsValue s
customRequestHeaders {s}
customResponseHeaders {s}
featurePolicy s
forceSTSHeader b
frameDeny b
hostsProxyHeaders [s]
isDevelopment b
permissionsPolicy s
publicKey s
referrerPolicy s
sslForceHost b
sslHost s
sslProxyHeaders {s}
sslRedirect b
sslTemporaryRedirect b
stsIncludeSubdomains b
stsPreload b
stsSeconds l
:
depth l
excludedIPs [s]
ipv6Subnet l
:
ipStrategy @781
requestHeaderName s
requestHost b
:
amount l
sourceCriterion @782
:
ipStrategy @781
rejectStatusCode l
sourceRange [s]
:
ipStrategy @781
sourceRange [s]
:
commonName b
country b
domainComponent b
locality b
organization b
province b
serialNumber b
:
commonName b
country b
domainComponent b
locality b
organization b
organizationalUnit b
province b
serialNumber b
:
issuer @786
notAfter b
notBefore b
sans b
serialNumber b
subject @787
:
info @788
pem b
:
caSecret s
certSecret s
insecureSkipVerify b
:
db l
dialTimeout a
endpoints [s]
maxActiveConns l
minIdleConns l
poolSize l
readTimeout a
secret s
tls @790
writeTimeout a
:
average l
burst l
period a
redis @791
sourceCriterion @782
:
permanent b
regex s
replacement s
:
permanent b
port s
scheme s
:
path s
:
regex s
replacement s
:
attempts l
disableRetryOnNetworkError b
initialInterval a
maxRequestBodyBytes l
retryNonIdempotentMethod b
status [s]
timeout a
:
forceSlash b
prefixes [s]
:
regex [s]
:
addPrefix @768
basicAuth @769
buffering @770
chain @771
circuitBreaker @772
compress @773
contentType @774
digestAuth @769
encodedCharacters @775
errors @776
forwardAuth @778
grpcWeb @779
headers @780
inFlightReq @783
ipAllowList @784
ipWhiteList @785
passTLSClientCert @789
plugin {a}
rateLimit @792
redirectRegex @793
redirectScheme @794
replacePath @795
replacePathRegex @796
retry @797
stripPrefix @798
stripPrefixRegex @799
:
apiVersion a
kind a
metadata a
operation a
spec @800
status a
:
dialTimeout a
idleConnTimeout a
pingTimeout a
readIdleTimeout a
responseHeaderTimeout a
:
configMap s
secret s
:
ids [s]
trustDomain s
:
certificatesSecrets [s]
cipherSuites [s]
disableHTTP2 b
forwardingTimeouts @802
insecureSkipVerify b
maxIdleConnsPerHost l
maxVersion s
minVersion s
peerCertURI s
rootCAs [@803]
rootCAsSecrets [s]
serverName s
spiffe @804
:
apiVersion a
kind a
metadata a
operation a
spec @805
status a
:
clientAuthType s
secretNames [s]
:
alpnProtocols [s]
cipherSuites [s]
clientAuth @807
curvePreferences [s]
disableSessionTickets b
maxVersion s
minVersion s
preferServerCipherSuites b
sniStrict b
:
apiVersion a
kind a
metadata a
operation a
spec @808
status a
:
secretName* s
:
domain @754
resolver s
:
certificates [@810]
defaultCertificate @810
defaultGeneratedCert @811
:
apiVersion a
kind a
metadata a
operation a
spec @812
status a
:
bucket* s
caCert s
caCertRef @111
prefix s
:
accessMode s
backupSyncPeriod s
config {s}
credential @111
default b
objectStorage* @814
provider* s
validationFrequency s
:
apiVersion a
kind a
metadata a
operation a
spec @815
status a
:
command* [s]
container s
onError s
timeout s
:
exec* @817
:
excludedNamespaces [s]
excludedResources [s]
includedNamespaces [s]
includedResources [s]
labelSelector @44
name* s
post [@818]
pre [@818]
:
resources [@819]
:
parallelFilesUpload l
:
csiSnapshotTimeout s
datamover s
defaultVolumesToFsBackup b
defaultVolumesToRestic b
excludedClusterScopedResources [s]
excludedNamespaceScopedResources [s]
excludedNamespaces [s]
excludedResources [s]
hooks @820
includeClusterResources b
includedClusterScopedResources [s]
includedNamespaceScopedResources [s]
includedNamespaces [s]
includedResources [s]
itemOperationTimeout s
labelSelector @44
metadata @497
orLabelSelectors [@44]
orderedResources {s}
resourcePolicy @558
snapshotMoveData b
snapshotVolumes b
storageLocation s
ttl s
uploaderConfig @821
volumeGroupSnapshotLabelKey s
volumeSnapshotLocations [s]
:
paused b
schedule* s
skipImmediately b
template* @822
useOwnerReferencesInBackup b
:
apiVersion a
kind a
metadata a
operation a
spec @823
status a
:
parameters {s}
provider s
:
configMapName s
key s
secretName s
:
nfs @572
persistentVolumeClaim @573
secret @586
:
mountPath* s
volumeSource* @827
:
accessModes [s]
capacity a
cleanupTempPVC b
copyMethod s
customCA @826
destinationPVC s
moverAffinity @163
moverPodLabels {s}
moverResources @118
moverSecurityContext @630
moverServiceAccount s
moverVolumes [@828]
rcloneConfig s
rcloneConfigSection s
rcloneDestPath s
storageClassName s
volumeSnapshotClassName s
:
accessModes [s]
cacheAccessModes [s]
cacheCapacity a
cacheStorageClassName s
capacity a
cleanupCachePVC b
cleanupTempPVC b
copyMethod s
customCA @826
destinationPVC s
enableFileDeletion b
moverAffinity @163
moverPodLabels {s}
moverResources @118
moverSecurityContext @630
moverServiceAccount s
moverVolumes [@828]
previous l
repository s
restoreAsOf s
storageClassName s
volumeSnapshotClassName s
:
accessModes [s]
address s
capacity a
cleanupTempPVC b
copyMethod s
destinationPVC s
moverPodLabels {s}
moverResources @118
moverServiceAccount s
path s
port l
serviceAnnotations {s}
serviceType s
sshKeys s
sshUser s
storageClassName s
volumeMode s
volumeSnapshotClassName s
:
accessModes [s]
capacity a
cleanupTempPVC b
copyMethod s
destinationPVC s
keySecret s
moverAffinity @163
moverPodLabels {s}
moverResources @118
moverSecurityContext @630
moverServiceAccount s
moverVolumes [@828]
serviceAnnotations {s}
serviceType s
storageClassName s
volumeMode s
volumeSnapshotClassName s
:
manual s
schedule s
:
external @825
paused b
rclone @829
restic @830
rsync @831
rsyncTLS @832
trigger @833
:
apiVersion a
kind a
metadata a
operation a
spec @834
status a
:
accessModes [s]
capacity a
copyMethod s
customCA @826
moverAffinity @163
moverPodLabels {s}
moverResources @118
moverSecurityContext @630
moverServiceAccount s
moverVolumes [@828]
rcloneConfig s
rcloneConfigSection s
rcloneDestPath s
storageClassName s
volumeSnapshotClassName s
:
daily l
hourly l
last s
monthly l
weekly l
within s
yearly l
:
accessModes [s]
cacheAccessModes [s]
cacheCapacity a
cacheStorageClassName s
capacity a
copyMethod s
customCA @826
moverAffinity @163
moverPodLabels {s}
moverResources @118
moverSecurityContext @630
moverServiceAccount s
moverVolumes [@828]
pruneIntervalDays l
repository s
retain @837
storageClassName s
unlock s
volumeSnapshotClassName s
:
accessModes [s]
address s
capacity a
copyMethod s
moverPodLabels {s}
moverResources @118
moverServiceAccount s
path s
port l
serviceType s
sshKeys s
sshUser s
storageClassName s
volumeSnapshotClassName s
:
accessModes [s]
address s
capacity a
copyMethod s
keySecret s
moverAffinity @163
moverPodLabels {s}
moverResources @118
moverSecurityContext @630
moverServiceAccount s
moverVolumes [@828]
port l
storageClassName s
volumeSnapshotClassName s
:
ID* s
address* s
introducer* b
:
configAccessModes [s]
configCapacity a
configStorageClassName s
moverAffinity @163
moverPodLabels {s}
moverResources @118
moverSecurityContext @630
moverServiceAccount s
moverVolumes [@828]
peers [@841]
serviceType s
:
external @825
paused b
rclone @836
restic @838
rsync @839
rsyncTLS @840
sourcePVC s
syncthing @842
trigger @833
:
apiVersion a
kind a
metadata a
operation a
spec @843
status a

"""
