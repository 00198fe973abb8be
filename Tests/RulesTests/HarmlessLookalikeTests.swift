import Testing
import Text

/// What only resembles a fault is told from the fault.
@Suite struct HarmlessLookalikeTests {
  @Test(arguments: cases.pieces(around: "\n\n"))
  func onlyTheSecondVariantFails(_ text: Substring) throws {
    try Variants.expectOnlySecondToFail(text)
  }

  private static let cases = """
    pods/no-credentials-in-config-maps
    -- map.yaml --
    apiVersion: v1
    kind: ConfigMap
    metadata: {name: web, namespace: shop}
    data:
      run.sh: |
        set -e
        ⟨# ¦⟩echo -e "\\n# Migrating" && migrate --password=k8Rw2xQv71Lp

    quotas/requests
    -- Deployment --
    spec.template.spec.resources: {requests: {cpu: 100m, memory: 128Mi}}
    -- kubeadm.yaml --
    apiVersion: kubeadm.k8s.io/v1beta4
    kind: ClusterConfiguration
    kubernetesVersion: v1.⟨34¦33⟩.0

    pods/no-credentials-in-config-maps
    -- map.yaml --
    apiVersion: v1
    kind: ConfigMap
    metadata: {name: web, namespace: shop}
    data:
      a.conf: "a=1\\r\\n# login\\r\\n⟨# ¦⟩password=k8Rw2xQv71Lp\\r\\n"

    objects/unique-objects
    -- roles.yaml --
    apiVersion: rbac.authorization.k8s.io/v1
    kind: ClusterRole
    metadata: {name: reader}
    rules: [{apiGroups: [""], resources: [pods], verbs: [get, watch]}]
    ---
    apiVersion: rbac.authorization.k8s.io/v1
    kind: ClusterRole
    metadata: {name: reader}
    rules: [{apiGroups: [""], resources: [pods], verbs: [watch, get, ⟨watch¦list⟩]}]

    images/live-registries mitigated
    -- job.yaml --
    apiVersion: batch/v1
    kind: Job
    metadata: {generateName: reset-, annotations: {⟨note¦argocd.argoproj.io/hook⟩: PreSync}}
    spec: {template: {spec: {containers: [{name: a, image: "bitnami/mariadb:10.5"}]}}}

    pods/root-user
    -- Deployment --
    spec.template.spec.containers: [{name: a, image: "redis:8", securityContext: {runAsNonRoot: true}}]
    status: {replicas: 2, readyReplicas: 1, updatedReplicas: ⟨2¦1⟩}

    pods/root-user mitigated
    -- Deployment --
    spec.template.spec.containers: [{name: a, image: "redis:8", securityContext: {runAsNonRoot: true}}]
    -- assign.yaml --
    apiVersion: mutations.gatekeeper.sh/v1
    kind: Assign
    metadata: {name: user}
    spec: {location: spec.⟨securityContext.runAsUser¦priority⟩, parameters: {assign: {value: 999}}}

    pods/root-user mitigated
    -- Deployment --
    spec.template.spec.containers: [{name: a, image: "redis:8", securityContext: {runAsNonRoot: true}}]
    -- Namespace shop --
    metadata.annotations: {⟨openshift.io/sa.scc.uid-range¦range⟩: 1000650000/10000}

    pods/root-user
    -- Deployment --
    spec.template.spec.containers: [{name: a, image: "redis:8", securityContext: {runAsNonRoot: true}}]
    -- kyverno.yaml --
    apiVersion: kyverno.io/v1
    kind: Policy
    metadata: {name: user, namespace: ⟨shop¦blog⟩}
    spec:
      rules:
      - match: {resources: {kinds: [Pod]}}
        mutate: {patchStrategicMerge: {spec: {securityContext: {runAsUser: 999}}}}

    images/existing-pull-secrets mitigated
    -- Secret other --
    -- ServiceAccount default --
    imagePullSecrets: [{name: old}]
    -- Deployment --
    spec.template.spec.imagePullSecrets: [⟨¦{name: old}⟩]

    pods/no-debuggers
    -- Deployment --
    spec.template.spec.containers: [{name: a, command: [dlv, exec, "--listen=⟨127.0.0.1¦⟩:2345", /a, "--", "--listen=:80"]}]

    storage/no-local-state
    -- Deployment --
    spec.template.spec.containers: [{name: a, image: "acme/⟨teleport¦store⟩-distroless:2", ports: [{containerPort: 5432}]}]

    storage/no-local-state
    -- Deployment --
    spec.template.spec.containers: [{name: a, image: "acme/cube⟨¦-db⟩:2", ports: [{containerPort: 5432}]}]

    storage/no-local-state
    -- Deployment --
    spec.template.spec.containers: [{name: a, image: "acme/ferretdb⟨¦-eval⟩:2", ports: [{containerPort: 5432}]}]

    storage/no-local-state
    -- Deployment --
    spec.template.spec.containers: [{name: a, image: "postgres:17", command: [sh, -c, "⟨¦postgres & ⟩while true; do psql -U postgres; sleep 60; done"]}]

    storage/no-local-state
    -- Deployment --
    spec.template.spec.containers: [{name: a, image: "quay.io/coreos/etcd:v3.5.16", command: [etcd⟨, grpc-proxy, start¦⟩]}]

    network/narrow-load-balancers
    -- Service --
    metadata.annotations: {service.beta.kubernetes.io/do-loadbalancer-allow-rules: "cidr:⟨20.1.1.0/24¦0.0.0.0/0⟩"}
    spec.type: LoadBalancer
    spec.ports: [{port: 5432}]

    pods/no-literal-credentials
    -- Deployment --
    spec.template.spec.containers: [{name: a, env: [{name: API_TOKEN, value: "gcp:⟨secretmanager¦x7Kq2⟩:projects/p1/secrets/a"}]}]

    objects/existing-settings
    -- Deployment --
    spec.template.spec.containers: [{name: a, volumeMounts: [⟨¦{name: a, mountPath: /a}⟩]}]
    spec.template.spec.volumes: [{name: a, configMap: {name: old}}]

    etcd/agreeing-members mitigated
    a$ etcd --name=a --initial-cluster=a=https://10.0.0.1:2380,b=https://10.0.0.2:2380
    b$ etcd --name=b --initial-cluster=a=https://10.0.0.1:2380,b=https://10.0.0.9:2380 --initial-cluster-state=⟨existing¦new⟩

    network/dns-allowed mitigated
    -- NetworkPolicy --
    spec.egress: [{to: [{ipBlock: {cidr: ⟨10¦20⟩.0.0.0/16}}]}, {ports: [{port: 443}]}]
    """
}
