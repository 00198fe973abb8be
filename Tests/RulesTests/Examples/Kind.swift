/// A kind of object that examples write in short: what is filled in where it is not written.
struct Kind {
  let version: String
  /// The name of the object; nil for configuration files, which have none.
  var name: String? = "web"
  /// nil for what has no namespace.
  var namespace: String? = "shop"
  /// Fields by their paths; `NAME` is the object's own name.
  var fields: [(path: String, value: String)] = []
  /// Where the containers are whose images are filled in.
  var containers: String?
  var path = "input.yaml"

  static let known: [String: Kind] = [
    "Deployment": Kind(
      version: "apps/v1", fields: workload, containers: "spec.template.spec.containers"),
    "StatefulSet": Kind(
      version: "apps/v1", fields: workload, containers: "spec.template.spec.containers"),
    "DaemonSet": Kind(
      version: "apps/v1", fields: workload, containers: "spec.template.spec.containers"),
    "Pod": Kind(
      version: "v1",
      fields: [
        ("spec.containers", "[{name: NAME, image: registry.example/NAME:1.4}]")
      ], containers: "spec.containers"),
    "CronJob": Kind(
      version: "batch/v1", name: "report",
      fields: [
        ("spec.schedule", "0 3 * * *"),
        ("spec.jobTemplate.spec.template.spec.restartPolicy", "OnFailure"),
        (
          "spec.jobTemplate.spec.template.spec.containers",
          "[{name: NAME, image: registry.example/NAME:1.4}]"
        ),
      ], containers: "spec.jobTemplate.spec.template.spec.containers"),
    "Job": Kind(
      version: "batch/v1", name: "report",
      fields: [
        ("spec.template.spec.restartPolicy", "OnFailure"),
        ("spec.template.spec.containers", "[{name: NAME, image: registry.example/NAME:1.4}]"),
      ], containers: "spec.template.spec.containers"),
    "Service": Kind(
      version: "v1",
      fields: [
        ("spec.selector", "{app: NAME}")
      ]),
    "PodDisruptionBudget": Kind(
      version: "policy/v1",
      fields: [
        ("spec.selector", "{matchLabels: {app: web}}")
      ]),
    "HorizontalPodAutoscaler": Kind(
      version: "autoscaling/v2",
      fields: [
        ("spec.scaleTargetRef", "{apiVersion: apps/v1, kind: Deployment, name: web}")
      ]),
    "Ingress": Kind(version: "networking.k8s.io/v1"),
    "NetworkPolicy": Kind(version: "networking.k8s.io/v1"),
    "ConfigMap": Kind(version: "v1"),
    "Secret": Kind(version: "v1"),
    "ServiceAccount": Kind(version: "v1"),
    "PersistentVolumeClaim": Kind(version: "v1"),
    "ResourceQuota": Kind(version: "v1"),
    "LimitRange": Kind(version: "v1"),
    "ServiceMonitor": Kind(version: "monitoring.coreos.com/v1"),
    "Rollout": Kind(version: "argoproj.io/v1alpha1"),
    "Alertmanager": Kind(version: "monitoring.coreos.com/v1"),
    "Prometheus": Kind(version: "monitoring.coreos.com/v1"),
    "PrometheusRule": Kind(version: "monitoring.coreos.com/v1"),
    "Certificate": Kind(version: "cert-manager.io/v1"),
    "HTTPRoute": Kind(version: "gateway.networking.k8s.io/v1"),
    "Gateway": Kind(version: "gateway.networking.k8s.io/v1"),
    "VerticalPodAutoscaler": Kind(version: "autoscaling.k8s.io/v1"),
    "Schedule": Kind(version: "velero.io/v1", name: "daily", namespace: "velero"),
    "BackupStorageLocation": Kind(version: "velero.io/v1", name: "default", namespace: "velero"),
    "Node": Kind(version: "v1", name: "w-1", namespace: nil),
    "Namespace": Kind(version: "v1", name: "shop", namespace: nil),
    "StorageClass": Kind(version: "storage.k8s.io/v1", name: "standard", namespace: nil),
    "PersistentVolume": Kind(version: "v1", name: "data", namespace: nil),
    "PriorityClass": Kind(version: "scheduling.k8s.io/v1", namespace: nil),
    "IngressClass": Kind(version: "networking.k8s.io/v1", name: "nginx", namespace: nil),
    "ClusterRole": Kind(version: "rbac.authorization.k8s.io/v1", name: "watcher", namespace: nil),
    "Role": Kind(version: "rbac.authorization.k8s.io/v1", name: "watcher"),
    "ClusterRoleBinding": Kind(
      version: "rbac.authorization.k8s.io/v1", name: "watcher", namespace: nil,
      fields: [
        ("roleRef", "{apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: watcher}"),
        ("subjects", "[{kind: ServiceAccount, name: watcher, namespace: shop}]"),
      ]),
    "RoleBinding": Kind(
      version: "rbac.authorization.k8s.io/v1", name: "watcher",
      fields: [
        ("roleRef", "{apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: watcher}"),
        ("subjects", "[{kind: ServiceAccount, name: watcher, namespace: shop}]"),
      ]),
    "ValidatingWebhookConfiguration": Kind(
      version: "admissionregistration.k8s.io/v1", name: "checks", namespace: nil),
    "MutatingWebhookConfiguration": Kind(
      version: "admissionregistration.k8s.io/v1", name: "checks", namespace: nil),
    "ValidatingAdmissionPolicy": Kind(
      version: "admissionregistration.k8s.io/v1", name: "checks", namespace: nil),
    "ValidatingAdmissionPolicyBinding": Kind(
      version: "admissionregistration.k8s.io/v1", name: "checks", namespace: nil),
    "APIService": Kind(
      version: "apiregistration.k8s.io/v1", name: "v1beta1.metrics.k8s.io", namespace: nil),
    "CustomResourceDefinition": Kind(
      version: "apiextensions.k8s.io/v1", name: "things.example.org", namespace: nil),
    "KubeletConfiguration": Kind(
      version: "kubelet.config.k8s.io/v1beta1", name: nil, namespace: nil,
      path: "hosts/w-1/var/lib/kubelet/config.yaml"),
    "ClusterConfiguration": Kind(
      version: "kubeadm.k8s.io/v1beta4", name: nil, namespace: nil, path: "kubeadm.yaml"),
    "EncryptionConfiguration": Kind(
      version: "apiserver.config.k8s.io/v1", name: nil, namespace: nil,
      path: "hosts/cp-1/etc/kubernetes/encryption.yaml"),
    "KubeSchedulerConfiguration": Kind(
      version: "kubescheduler.config.k8s.io/v1", name: nil, namespace: nil,
      path: "hosts/cp-1/etc/kubernetes/scheduler.yaml"),
    "Policy": Kind(
      version: "audit.k8s.io/v1", name: nil, namespace: nil,
      path: "hosts/cp-1/etc/kubernetes/audit.yaml"),
  ]

  private static let workload = [
    ("spec.selector", "{matchLabels: {app: NAME}}"),
    ("spec.template.metadata.labels", "{app: NAME}"),
    ("spec.template.spec.containers", "[{name: NAME, image: registry.example/NAME:1.4}]"),
  ]
}
