import Testing
import Text

/// Rare faults of access and certificates are found.
@Suite struct RareClusterAccessTests {
  @Test(arguments: cases.pieces(around: "\n\n"))
  func onlyTheSecondVariantFails(_ text: Substring) throws {
    try Variants.expectOnlySecondToFail(text)
  }

  private static let cases = """
    rbac/anonymous-auth
    cp-1$ kube-apiserver --authorization-mode=RBAC --authentication-config=/etc/auth.yaml
    -- hosts/cp-1/etc/auth.yaml --
    apiVersion: apiserver.config.k8s.io/v1
    kind: AuthenticationConfiguration
    ⟨anonymous: {enabled: false}¦jwt: []⟩

    rbac/anonymous-auth
    cp-1$ kube-apiserver --authorization-mode=RBAC --authentication-config=/etc/auth.yaml
    -- hosts/cp-1/etc/auth.yaml --
    apiVersion: apiserver.config.k8s.io/v1
    kind: AuthenticationConfiguration
    anonymous: {⟨¦enabled: true⟩}

    rbac/existing-service-accounts
    -- eks.yaml --
    apiVersion: eksctl.io/v1alpha5
    kind: ClusterConfig
    metadata: {name: shop}
    iam: {serviceAccounts: [{metadata: {name: web, namespace: shop}, roleOnly: ⟨false¦true⟩}]}
    -- ServiceAccount default --
    -- Deployment --
    spec.template.spec.serviceAccountName: web

    rbac/mapped-node-roles
    -- ConfigMap kube-system/aws-auth --
    data.mapRoles: |
      - rolearn: arn:aws:iam::111122223333:role/⟨¦eks/⟩nodes
        username: system:node:{{EC2PrivateDNSName}}
        groups: [system:bootstrappers, system:nodes]

    rbac/mapped-node-roles
    apiVersion: karpenter.k8s.aws/v1
    kind: EC2NodeClass
    metadata: {name: default}
    spec: {role: nodes}
    -- ConfigMap kube-system/aws-auth --
    data.mapRoles: |
      - rolearn: arn:aws:iam::111122223333:role/nodes
        username: system:node:{{EC2PrivateDNSName}}
        groups: [system:bootstrappers, system:nodes⟨]¦⟩

    rbac/no-anonymous-bindings
    -- ClusterRole system:public-info-viewer --
    rules: [{nonResourceURLs: [⟨/healthz¦"*"⟩], verbs: [get]}]
    -- ClusterRoleBinding --
    roleRef: {kind: ClusterRole, name: "system:public-info-viewer"}
    subjects: [{kind: Group, name: "system:unauthenticated"}]

    rbac/no-broad-groups
    -- ClusterRole --
    rules: [{apiGroups: ["", authorization.k8s.io], resources: [⟨selfsubjectrulesreviews¦pods⟩], verbs: [create]}]
    -- ClusterRoleBinding --
    subjects: [{kind: Group, name: "system:authenticated"}]

    rbac/no-cluster-admin-bindings mitigated
    -- ClusterRoleBinding --
    roleRef: {kind: ClusterRole, name: cluster-admin}
    subjects: [{kind: ServiceAccount, name: ⟨longhorn-support-bundle¦web⟩, namespace: longhorn-system}]

    tls/certificates-valid partial
    -- ValidatingWebhookConfiguration --
    webhooks: [{name: a.shop.io, clientConfig: {caBundle: <expired.crt>}}]
    -- ClusterRole --
    rules:
    - apiGroups: [admissionregistration.k8s.io]
      resources: [validatingwebhookconfigurations]
      verbs: [⟨patch¦get⟩]

    tls/certificates-valid
    -- hosts/cp-1/var/lib/kubelet/pki/kubelet.crt --
    <⟨server¦expired⟩.crt>

    tls/certificates-valid
    -- Secret --
    type: kubernetes.io/tls
    data: {tls.crt: <⟨server¦expired⟩.crt>}

    tls/encrypted-tunnels
    cp-1$ kube-apiserver --egress-selector-config-file=/etc/egress.yaml
    -- hosts/cp-1/etc/egress.yaml --
    apiVersion: apiserver.k8s.io/v1beta1
    kind: EgressSelectorConfiguration
    egressSelections:
    - name: cluster
      connection:
        proxyProtocol: HTTPConnect
        transport:
          tcp: {url: "https://a:8131", tlsConfig: {⟨caBundle: /a, ¦⟩clientCert: /b, clientKey: /c}}

    tls/ingress-certificate-names
    apiVersion: projectcontour.io/v1
    kind: HTTPProxy
    metadata: {name: web, namespace: shop}
    spec: {virtualhost: {fqdn: a.shop.io, tls: {secretName: web}}}
    -- Certificate shop/web --
    spec: {secretName: web, dnsNames: [⟨a¦b⟩.shop.io]}

    tls/ingress-certificate-names
    apiVersion: networking.istio.io/v1
    kind: Gateway
    metadata: {name: web, namespace: istio-system}
    spec: {servers: [{hosts: [a.shop.io], tls: {mode: SIMPLE, credentialName: web}}]}
    -- Certificate istio-system/web --
    spec: {secretName: web, dnsNames: [⟨a¦b⟩.shop.io]}

    tls/no-keys-in-configurations mitigated
    apiVersion: kubeadm.k8s.io/v1beta4
    kind: InitConfiguration
    bootstrapTokens: [{token: 7k2m9x.q4v8r1t6z3b5n0wd, ttl: ⟨24h0m0s¦0s⟩}]

    tls/readable-bundles
    -- ValidatingWebhookConfiguration --
    webhooks: [{name: a.shop.io, clientConfig: {caBundle: ⟨eHh4eHh4eHh4eHh4¦"-----BEGIN CERTIFICATE-----"⟩}}]

    tls/suitable-issuers partial
    -- cluster/flux-system/gotk-sync.yaml --
    apiVersion: source.toolkit.fluxcd.io/v1
    kind: GitRepository
    metadata: {name: flux-system, namespace: flux-system}
    spec: {url: "https://git.shop.io/cluster"}
    ---
    apiVersion: kustomize.toolkit.fluxcd.io/v1
    kind: Kustomization
    metadata: {name: flux-system, namespace: flux-system}
    spec: {sourceRef: {kind: GitRepository, name: flux-system}, path: ./cluster}
    -- cluster/tls.yaml --
    apiVersion: cert-manager.io/v1
    kind: ClusterIssuer
    metadata: {name: company}
    spec: {ca: {secretName: ca}}
    ---
    apiVersion: cert-manager.io/v1
    kind: Certificate
    metadata: {name: web, namespace: shop}
    spec: {secretName: web, issuerRef: {kind: ClusterIssuer, name: ⟨company¦vault⟩}}
    """
}
