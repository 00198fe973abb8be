import Inventory
import Kubernetes

extension Workloads {
  static let replicas = Rule(
    "workloads/replicas",
    title: "Workloads behind a Service have at least two replicas",
    problem: "Only one replica",
    severity: .high,
    why: """
      With a single pod, every drain, crash or node failure is an outage until a new pod is ready. \
      After a node failure this takes about 6 minutes, because Kubernetes waits for the node to return.
      """,
    fix: fixForStateless(hasBudget: false),
    aliases: [
      "deployment-replicas", "minimum-three-replicas", "deploymentMissingReplicas", "K8S002",
      "WRK017", "run_multiple_replicas", "require-deployments-have-multiple-replicas",
      "pod-high-availability", "POP-1109",
    ],
    needs: [.manifests, .controllers],
    traits: [.availability, .replicas],
    examples: """
      -- Service --
      spec.ports: [{port: 80}]
      # passes
      -- Deployment --
      spec.replicas: 2
      # fails
      -- Deployment --
      spec.replicas: ↓1
      # fails, mitigated: with Recreate, two pods may not be meant to run at the same time
      -- Deployment --
      spec.replicas: ↓1
      spec.strategy: {type: Recreate}
      -- Ingress --
      spec.defaultBackend.service: {name: web, port: {number: 80}}
      # fails, mitigated: the workload is a worker, a helper, or a tool for staff
      -- Deployment mail-worker --
      spec.replicas: ↓1
      spec.template.metadata.labels: {app: web}
      # fails, mitigated: it stores data, but is not a database
      -- Deployment --
      spec.replicas: ↓1
      spec.template.spec.containers: [{name: web, env: [{name: DB, value: "sqlite:///web.db"}]}]
      # fails, mitigated: it writes to a folder of its node
      -- Deployment --
      spec.replicas: ↓1
      spec.template.spec:
        containers: [{name: web, volumeMounts: [{name: data, mountPath: /data}]}]
        volumes: [{name: data, hostPath: {path: /srv/web}}]
      """,
    further: """
      # fails: the default is one replica
      -- StatefulSet ↓web --
      # not assessed: only its controller tells how many pods there are
      -- Pod --
      metadata.ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: web, uid: "1"}]
      # not applicable: no Service sends requests to it
      -- no Service --
      -- Deployment --
      spec.replicas: 1
      # not applicable: the Service is only for metrics
      -- Deployment --
      spec.replicas: 1
      -- Service --
      spec.ports: [{name: metrics, port: 9100}]
      # fails: an Ingress leads users to the port
      -- Deployment --
      spec.replicas: ↓1
      -- Service --
      spec.ports: [{name: metrics, port: 80, targetPort: 8080}]
      -- Ingress --
      spec.defaultBackend.service: {name: web, port: {number: 80}}
      # fails: the API server needs its webhook
      -- Deployment --
      spec.replicas: ↓1
      spec.template.spec.containers: [{name: a, args: [--leader-elect]}]
      -- ValidatingWebhookConfiguration guard --
      webhooks:
      - name: guard.example.com
        clientConfig: {service: {name: web, namespace: shop}}
      # not applicable: the Service is only for health checks and profiling
      -- Deployment --
      spec.replicas: 1
      -- Service --
      spec.ports: [{name: probes, port: 8080}, {name: http-profiling, port: 8008}]
      # not applicable: kubebuilder's Service for metrics
      -- no Service --
      -- Deployment --
      spec.replicas: 1
      -- Service web-metrics-service --
      spec.selector: {app: web}
      spec.ports: [{name: https, port: 8443, targetPort: https}]
      # not applicable: Prometheus is the only client of a controller
      -- Deployment --
      spec.replicas: 1
      spec.template.spec.serviceAccountName: updater
      -- Service --
      metadata.annotations: {prometheus.io/scrape: "true", prometheus.io/port: "8080"}
      spec.ports: [{port: 80, targetPort: 8080}]
      -- ClusterRole updater --
      rules: [{apiGroups: [""], resources: [nodes], verbs: [list, watch]}]
      -- ClusterRoleBinding updater --
      subjects: [{kind: ServiceAccount, name: updater, namespace: shop}]
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: updater}
      # fails: an application has its metrics on the port for its users
      -- Deployment --
      spec.replicas: ↓1
      -- Service --
      metadata.annotations: {prometheus.io/scrape: "true", prometheus.io/port: "8080"}
      spec.ports: [{port: 80, targetPort: 8080}]
      # not applicable: the Service of a controller is there for its ServiceMonitor
      -- Deployment --
      spec.replicas: 1
      spec.template.spec.serviceAccountName: updater
      -- Service --
      metadata.labels: {app: web}
      spec.ports: [{name: http, port: 8080}]
      -- ServiceMonitor --
      spec: {selector: {matchLabels: {app: web}}, endpoints: [{port: http}]}
      -- ClusterRole updater --
      rules: [{apiGroups: [""], resources: [nodes], verbs: [list, watch]}]
      -- ClusterRoleBinding updater --
      subjects: [{kind: ServiceAccount, name: updater, namespace: shop}]
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: updater}
      # not applicable: a comment says that there must be only one
      -- Deployment --
      spec:
        replicas: 1  # Do not scale up.
      # fails: the comment does not forbid more
      -- Deployment --
      spec:
        replicas: ↓1  # This must be 2 in production.
      # not applicable: a controller with Recreate, to which no route leads
      -- Deployment --
      spec.template.spec.serviceAccountName: controller
      spec.strategy: {type: Recreate}
      # not applicable: workloads/cache-replicas covers caches
      -- Deployment --
      spec.replicas: 1
      spec.template.spec.containers: [{name: a, image: "docker.io/library/memcached:1.6.39"}]
      # not applicable: the Service only gives the pods their names
      -- StatefulSet --
      spec.replicas: 1
      spec.serviceName: web
      -- Service --
      spec.clusterIP: None
      # fails: the clients of a database use these names
      -- StatefulSet --
      spec.replicas: ↓1
      spec.serviceName: web
      spec.template.spec.containers: [{name: db, image: "docker.io/library/mongo:8.0"}]
      -- Service --
      spec.clusterIP: None
      # not applicable: it is scaled to zero
      -- Deployment --
      spec.replicas: 0
      # not applicable: it has no leader election, so two replicas would conflict
      -- Deployment --
      spec.replicas: 1
      spec.template.spec.containers: [{name: a, image: "prometheus-operator/prometheus-operator:v0.86.1"}]
      # not applicable: two replicas would export every metric twice
      -- Deployment --
      spec.replicas: 1
      spec.template.spec.containers:
      - {name: a, image: "registry.k8s.io/kube-state-metrics/kube-state-metrics:v2.17.0"}
      # not applicable: only the leader of Flux's source-controller becomes ready
      -- Deployment --
      spec.replicas: 1
      spec.template.spec.containers: [{name: a, image: "ghcr.io/fluxcd/source-controller:v1.7.0"}]
      # not applicable: two would renew their keys without each other
      -- Deployment --
      spec.replicas: 1
      spec.template.spec.containers: [{name: a, image: "bitnami/sealed-secrets-controller:0.32.2"}]
      # not applicable: each Vaultwarden tells only its own clients of changes
      -- Deployment --
      spec.replicas: 1
      spec.template.spec.containers: [{name: a, image: "docker.io/vaultwarden/server:1.34.3"}]
      # not applicable: Dex in Argo CD keeps its data in memory
      -- Deployment --
      spec.replicas: 1
      spec.template.spec.containers:
      - name: a
        image: ghcr.io/dexidp/dex:v2.44.0
        command: [/shared/argocd-dex, rundex]
      # fails
      -- Deployment --
      spec.replicas: ↓1
      spec.template.spec.containers: [{name: a, image: "ghcr.io/dexidp/dex:v2.44.0"}]
      # not applicable: a second exporter, with a sidecar that reloads its settings
      -- Deployment --
      spec.replicas: 1
      spec.template.spec.containers:
      - {name: blackbox-exporter, image: "quay.io/prometheus/blackbox-exporter:v0.27.0"}
      - {name: reload, image: "ghcr.io/jimmidyson/configmap-reload:v0.15.0"}
      # not applicable: workloads/shared-data covers programs with data for one pod
      -- Deployment --
      spec.replicas: 1
      spec.strategy: {type: Recreate}
      spec.template.spec.volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
      # fails: a database has a replication of its own
      -- Deployment --
      spec.replicas: ↓1
      spec.strategy: {type: Recreate}
      spec.template.spec:
        containers: [{name: db, image: "docker.io/library/mysql:8.4"}]
        volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
      # not applicable: observability/replicated-monitoring covers Prometheus
      -- Deployment --
      spec.replicas: 1
      spec.template.spec.containers: [{name: a, image: "quay.io/prometheus/prometheus:v3.5.0"}]
      # not applicable: a controller without leader election can run only once
      -- Deployment --
      spec.replicas: 1
      spec.template.spec.serviceAccountName: controller
      -- Service --
      spec.ports: [{port: 443}]
      -- ValidatingWebhookConfiguration guard --
      webhooks:
      - name: guard.example.com
        clientConfig: {service: {name: web, namespace: shop}}
      -- ClusterRole controller --
      rules: [{apiGroups: [""], resources: [services], verbs: [get, update]}]
      -- ClusterRoleBinding controller --
      subjects: [{kind: ServiceAccount, name: controller, namespace: shop}]
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: controller}
      # not applicable: workloads/standby-replicas covers tools of the operators
      -- Deployment --
      spec.replicas: 1
      spec.template.spec.containers: [{name: a, image: "grafana/grafana:12.2.0"}]
      # not applicable: the autoscaler sets the number of replicas
      -- Deployment --
      spec.replicas: 1
      -- HorizontalPodAutoscaler --
      spec.minReplicas: 2
      spec.maxReplicas: 5
      # not applicable: workloads/standby-replicas covers the numbered members of one system
      -- Service --
      spec.selector: {app: member-1}
      spec.ports: [{port: 80}]
      -- Deployment member-1 --
      spec.template.spec.containers: [{name: a, image: "registry.example/member:1.0"}]
      spec.replicas: 1
      spec.template.metadata.labels: {app: member-1}
      -- Deployment member-2 --
      spec.template.spec.containers: [{name: a, image: "registry.example/member:1.0"}]
      spec.replicas: 1
      -- Deployment member-3 --
      spec.template.spec.containers: [{name: a, image: "registry.example/member:1.0"}]
      spec.replicas: 1
      # not applicable: the API server skips its only webhook while it is down
      -- Deployment --
      spec.replicas: 1
      -- ValidatingWebhookConfiguration guard --
      webhooks:
      - name: guard.example.com
        failurePolicy: Ignore
        clientConfig: {service: {name: web, namespace: shop}}
      # not applicable: an operator whose Service nothing calls
      -- Service --
      spec.ports: [{port: 443}]
      -- Deployment --
      spec.replicas: 1
      spec.template.spec.serviceAccountName: web
      -- ClusterRole backups --
      rules: [{apiGroups: [example.com], resources: [backups, backups/status], verbs: [watch, update]}]
      -- ClusterRoleBinding backups --
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: backups}
      subjects: [{kind: ServiceAccount, name: web, namespace: shop}]
      # fails: another program calls the operator
      -- Service --
      spec.ports: [{port: 443}]
      -- Deployment --
      spec.replicas: ↓1
      spec.template.spec.serviceAccountName: web
      -- ClusterRole backups --
      rules: [{apiGroups: [example.com], resources: [backups, backups/status], verbs: [watch, update]}]
      -- ClusterRoleBinding backups --
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: backups}
      subjects: [{kind: ServiceAccount, name: web, namespace: shop}]
      -- ConfigMap client --
      data: {url: "http://web.shop"}
      # passes: the other Deployment serves too
      -- Service --
      spec.ports: [{port: 80}]
      -- Deployment --
      spec.replicas: 3
      -- Deployment web-canary --
      spec.replicas: 1
      spec.template.metadata.labels: {app: web}
      spec.template.spec.containers: [{name: web, image: "registry.example/web:1.5"}]
      # passes: the Rollout runs the pods
      -- Deployment --
      -- Rollout --
      spec: {replicas: 3, workloadRef: {apiVersion: apps/v1, kind: Deployment, name: web}}
      # fails: it only reads the folder
      -- Deployment --
      spec.replicas: ↓1
      spec.template.spec:
        containers: [{name: web, volumeMounts: [{name: data, mountPath: /data, readOnly: true}]}]
        volumes: [{name: data, hostPath: {path: /srv/web}}]
      # fails: the right to start pods does not make an operator of a web site
      -- Deployment ↓web --
      spec.template.spec.serviceAccountName: web
      -- Ingress --
      spec.defaultBackend.service: {name: web, port: {number: 80}}
      -- Role builds --
      rules: [{apiGroups: [""], resources: [pods], verbs: [create, get, list, watch]}]
      -- RoleBinding builds --
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: builds}
      subjects: [{kind: ServiceAccount, name: web, namespace: shop}]
      """,
    judging: \.workloads, where: mustBeReplicated
  ) { workload, cluster in
    twoReplicas(workload, cluster).mitigated(
      by: cluster.traffic.sideRole(of: workload)?.reason ?? doubtAboutReplicas(workload, cluster)
        ?? cluster.limitOfOneNode)
  }
}
