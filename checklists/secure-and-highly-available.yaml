# The requirements of "Production Grade Kubernetes" (2017) for clusters that an installer creates,
# paraphrased.
checklist: secure-and-highly-available
title: Highly available and secure installation
document: 002_ed20c05b13d27faa.txt
items:
  - id: Z-01
    says: etcd has several members, and the control plane runs on several hosts
    decided-by: [etcd/quorum-size, etcd/odd-members, ha/three-control-plane-hosts]
  - id: Z-02
    says: etcd requires clients and peers to present certificates from a trusted CA
    decided-by: [etcd/client-certificates, etcd/own-client-ca, etcd/peer-certificates, etcd/no-auto-tls, etcd/encrypted-clients, etcd/encrypted-peers, etcd/no-plain-loopback]
  - id: Z-03
    says: The API server verifies the certificate of etcd and presents a client certificate
    decided-by: [tls/etcd-connection]
  - id: Z-04
    says: The API server verifies client certificates
    decided-by: [tls/client-ca]
  - id: Z-05
    says: The API server and the kubelets verify each other's certificates
    decided-by: [nodes/kubelet-client-ca, tls/verified-kubelets, tls/verified-node-metrics, tls/kubelet-client-certificate, nodes/kubelet-serving-certificate]
  - id: Z-06
    says: RBAC is enabled
    decided-by: [rbac/rbac-enabled, rbac/authorization-mode]
  - id: Z-07
    says: Privileged containers and hostPath volumes are restricted to known workloads
    proved-by: [pods/namespace-level]
    decided-by: [pods/no-privileged, pods/no-host-paths, pods/no-runtime-socket, rbac/no-escalation-verbs, pods/node-parameters, pods/no-sensitive-host-paths]
  - id: Z-08
    says: etcd rejects unauthenticated connections, even from control-plane hosts
    decided-by: [etcd/encrypted-clients, etcd/client-certificates, etcd/encrypted-peers, etcd/own-client-ca, etcd/peer-certificates, etcd/no-plain-loopback]
  - id: Z-09
    says: The network plugin does not require unauthenticated access to etcd
    decided-by: [etcd/guarded-network-state]
  - id: Z-10
    says: The cluster that the installer created is highly available and encrypts its connections to etcd
    decided-by: [ha/three-control-plane-hosts, etcd/quorum-size, etcd/client-certificates, tls/etcd-connection]
  - id: Z-11
    says: Every control-plane connection is encrypted, and both ends are authenticated
    decided-by: [etcd/encrypted-clients, etcd/encrypted-peers, etcd/client-certificates, etcd/peer-certificates, tls/etcd-connection, tls/client-ca, tls/verified-kubelets, tls/kubelet-client-certificate, tls/verified-kubeconfigs, tls/encrypted-kubeconfigs, tls/authority-in-kubeconfigs, tls/encrypted-components, tls/encrypted-tunnels, tls/verified-webhooks, tls/verified-aggregated-apis, nodes/kubelet-client-ca, tls/minimum-version, tls/strong-ciphers, etcd/own-client-ca, etcd/no-auto-tls, etcd/no-plain-loopback]
