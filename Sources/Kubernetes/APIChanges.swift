import Text

/// What to change in a manifest, besides its apiVersion, when an API version is removed.
public enum APIChanges {
  /// Empty if no fields change, or if the changes are not known.
  public static func words(_ apiVersion: String, _ kind: String) -> String {
    let group = apiVersion.pieces("/").first.map(String.init) ?? ""
    return exact["\(apiVersion) \(kind)"] ?? any["\(group) \(kind)"] ?? ""
  }

  /// kubernetes.io/docs/reference/using-api/deprecation-guide
  private static let exact: [String: String] = [
    "apps/v1beta1 StatefulSet": selectors + updates,
    "autoscaling/v2beta1 HorizontalPodAutoscaler":
      "replace targetAverageUtilization with target: {type: Utilization, averageUtilization: …}, "
      + "and the other metrics in the same way",
    "autoscaling/v2beta2 HorizontalPodAutoscaler": "the fields do not change",
    "batch/v1beta1 CronJob": "the fields do not change",
    "discovery.k8s.io/v1beta1 EndpointSlice":
      "replace topology in each endpoint with nodeName and zone",
    "flowcontrol.apiserver.k8s.io/v1beta3 PriorityLevelConfiguration":
      "the field nominalConcurrencyShares defaults to 30 only if it is not set, so 0 now stays 0",
    "node.k8s.io/v1alpha1 RuntimeClass": "replace spec.runtimeHandler with handler",
    "policy/v1beta1 PodDisruptionBudget":
      "an empty selector now selects all pods in the namespace, not none",
    "policy/v1beta1 PodSecurityPolicy": podSecurity,
    "rbac.authorization.k8s.io/v1beta1 RoleBinding": "the fields do not change",
  ]

  private static let any: [String: String] = [
    "admissionregistration.k8s.io MutatingWebhookConfiguration": webhooks,
    "admissionregistration.k8s.io ValidatingWebhookConfiguration": webhooks,
    "apiextensions.k8s.io CustomResourceDefinition":
      "replace spec.version with spec.versions: [{name: …, served: true, storage: true, schema: …}]; "
      + "move spec.validation, spec.subresources and spec.additionalPrinterColumns into it, and rename "
      + "JSONPath to jsonPath; give the root and each field of the schema a type; set "
      + "x-kubernetes-preserve-unknown-fields: true in each object without "
      + "additionalProperties, except the top-level metadata, because the "
      + "API server deletes fields that the schema does not have; remove preserveUnknownFields",
    "apps ReplicaSet": selectors, "extensions ReplicaSet": selectors,
    "apps DaemonSet": selectors, "apps Deployment": selectors, "apps StatefulSet": selectors,
    "certificates.k8s.io CertificateSigningRequest":
      "set signerName and usages, which are now required",
    "extensions DaemonSet": selectors + "; remove spec.templateGeneration" + updates,
    "extensions Deployment": selectors + "; remove spec.rollbackTo if it is set; "
      + "a single pod with a ReadWriteOnce volume needs strategy Recreate, because maxUnavailable no longer defaults to 1",
    "extensions Ingress": ingresses, "networking.k8s.io Ingress": ingresses,
    "extensions PodSecurityPolicy": podSecurity,
    "flowcontrol.apiserver.k8s.io PriorityLevelConfiguration":
      "rename limited.assuredConcurrencyShares to limited.nominalConcurrencyShares",
    "kubeadm.k8s.io ClusterConfiguration": arguments,
    "kubeadm.k8s.io InitConfiguration": arguments,
    "kubeadm.k8s.io JoinConfiguration": arguments,
    "storage.k8s.io CSIStorageCapacity": "the fields do not change",
  ]

  private static let podSecurity =
    "label the namespaces with pod-security.kubernetes.io/warn: baseline or restricted (Kubernetes "
    + "1.23 or later), and with enforce when there are no more warnings. These labels set no defaults "
    + "and no user IDs, so set those in the pods. Before 1.25, keep the policy until you have "
    + "disabled the admission plugin PodSecurityPolicy: without a policy, it rejects all pods"
  private static let webhooks =
    "set admissionReviewVersions to those that the program supports, and sideEffects to None or "
    + "NoneOnDryRun; both are now required; "
    + "the defaults are now failurePolicy: Fail, matchPolicy: Equivalent and timeoutSeconds: 10"
  private static let selectors =
    "if spec.selector is missing, set it to the pod template's labels (it is immutable)"
  /// Earlier, the default was OnDelete.
  private static let updates = "; the update strategy now defaults to RollingUpdate"
  private static let ingresses =
    "move serviceName to service.name, and servicePort to service.port.number or service.port.name; "
    + "set any missing pathType to ImplementationSpecific; rename spec.backend to spec.defaultBackend"
  private static let arguments =
    "the extraArgs are now lists of {name, value}, and kubeadm config migrate converts the file"
}
