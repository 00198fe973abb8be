# The requirements of the page "Production environment" of the Kubernetes documentation, paraphrased.
checklist: kubernetes-production-environment
title: Production environment (Kubernetes documentation)
document: 001_3d4c00e8ea238beb.txt
items:
  - id: P-01
    says: Control-plane nodes are separate from worker nodes
    decided-by: [ha/dedicated-control-plane]
  - id: P-02
    says: The control-plane components run on at least three hosts
    decided-by: [ha/three-control-plane-hosts, ha/odd-control-plane-hosts, ha/scheduler-and-controllers-on-two-hosts]
  - id: P-03
    says: A load balancer distributes traffic to the API servers
    decided-by: [ha/balanced-endpoint, tls/endpoint-in-certificate]
  - id: P-04
    says: The cluster has enough worker nodes for the failure of one, or can add nodes quickly
    decided-by: [ha/spare-worker]
  - id: P-05
    says: Resource requests, limits and quotas restrict what containers can use
    proved-by: [quotas/every-namespace]
    decided-by: [quotas/default-limits, quotas/requests, quotas/memory-limits, quotas/cpu-limits, quotas/requests-within-limits]
  - id: P-06
    says: A deployment tool installs the cluster, and the container runtime is supported
    decided-by: [nodes/supported-runtime, nodes/supported-systems, backup/recorded-installation]
    stated-by: operator
  - id: P-07
    says: Certificates are managed and renewed before they expire
    decided-by: [tls/certificates-valid, tls/current-bundles, tls/no-unused-certificates, tls/certificates-renewed, tls/certificates-expiring, tls/authorities-valid, nodes/kubelet-certificate-rotation, nodes/kubelet-serving-certificate]
  - id: P-08
    says: etcd members run on different hosts, and etcd is backed up regularly
    decided-by: [etcd/distinct-hosts, etcd/quorum-size, etcd/synced-writes, etcd/durable-data, etcd/corruption-checks, backup/etcd-snapshots]
  - id: P-09
    says: The control plane has at least three hosts, and the scheduler runs as several instances that use leader election
    decided-by: [ha/leader-election, ha/leader-election-timings, ha/valid-leader-election, ha/scheduler-and-controllers-on-two-hosts, ha/three-control-plane-hosts]
  - id: P-10
    says: The control plane and the worker nodes span several zones
    decided-by: [ha/control-plane-across-zones, ha/workers-across-zones, ha/zone-labels]
  - id: P-11
    says: Versions are supported, and no removed APIs or flags are used
    proved-by: [versions/supported]
    decided-by: [versions/no-pre-releases, versions/supported-patch, versions/skew, versions/served-apis, versions/deprecated-apis, versions/known-flags, versions/valid-options, versions/valid-kubeadm-configuration, versions/loadable-configurations]
  - id: P-12
    says: Cluster DNS has several replicas
    decided-by: [ha/cluster-dns-replicated, ha/local-dns-cache]
  - id: P-13
    says: Nodes have enough resources for their workloads
    decided-by: [quotas/fits-a-node, quotas/fits-present-nodes, ha/spare-worker]
  - id: P-14
    says: The health of nodes is monitored
    decided-by: [nodes/health-checks, nodes/ready]
  - id: P-15
    says: All users authenticate with strong credentials, and anonymous requests can reach health checks only
    decided-by: [rbac/anonymous-auth, rbac/no-static-tokens, rbac/no-anonymous-bindings, apiserver/no-insecure-port, tls/client-ca, tls/no-embedded-passwords, tls/no-committed-keys, tls/no-committed-key-files]
  - id: P-16
    says: RBAC and the Node authorizer authorize requests
    decided-by: [rbac/authorization-mode, rbac/rbac-enabled, rbac/node-authorizer]
  - id: P-17
    says: Every user has their own credentials and role bindings, and no user bypasses authorization
    decided-by: [rbac/no-system-masters, rbac/no-admins-on-workers, rbac/no-cluster-admin-bindings, rbac/guarded-system-namespace, rbac/no-broad-groups, rbac/no-widened-view]
    stated-by: operator
  - id: P-18
    says: Admission controllers are enabled
    decided-by: [apiserver/admission-plugins, apiserver/node-restriction, apiserver/no-always-admit, network/webhook-failure-policy, network/restartable-webhooks]
  - id: P-19
    says: Each namespace has quotas and default limits for memory and CPU
    decided-by: [quotas/every-namespace, quotas/default-limits]
  - id: P-20
    says: Cluster DNS scales with its load
    decided-by: [ha/cluster-dns-replicated, ha/local-dns-cache]
    stated-by: operator
  - id: P-21
    says: Applications have their own service accounts and roles, and no unnecessary tokens
    decided-by: [rbac/own-service-account, rbac/no-needless-tokens, rbac/no-long-lived-tokens, rbac/no-token-requests, rbac/controller-credentials]
