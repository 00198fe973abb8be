import Testing
import Text

/// Keys that are leaked or public, and a namespace that an overlay forgets.
@Suite struct KeysAndOverlaysTests {
  @Test(arguments: cases.pieces(around: "\n\n"))
  func onlyTheSecondVariantFails(_ text: Substring) throws {
    try Variants.expectOnlySecondToFail(text)
  }

  private static let cases = """
    tls/no-keys-in-configurations partial
    -- cluster.yaml --
    apiVersion: controlplane.cluster.x-k8s.io/v1beta1
    kind: KubeadmControlPlane
    metadata: {name: shop}
    spec:
      kubeadmConfigSpec:
        files:
        - path: /srv/keys.yaml
          content: |
            apiVersion: apiserver.config.k8s.io/v1
            kind: EncryptionConfiguration
            resources: [{resources: [secrets], providers: [{secretbox: {keys: [{name: a, secret: "⟨${KEY}¦bm90LWEtcmVhbC1rZXktYnV0LWxvbmctZW5vdWdoISE=⟩"}]}}]}]

    tls/no-keys-in-configurations partial
    -- cluster.yaml --
    apiVersion: kops.k8s.io/v1alpha2
    kind: Cluster
    metadata: {name: shop.example.com}
    spec:
      fileAssets:
        - path: /srv/keys.yaml
          content: |
            apiVersion: apiserver.config.k8s.io/v1
            kind: EncryptionConfiguration
            resources: [{resources: [secrets], providers: [{secretbox: {keys: [{name: a, secret: "⟨REDACTED¦bm90LWEtcmVhbC1rZXktYnV0LWxvbmctZW5vdWdoISE=⟩"}]}}]}]

    tls/no-keys-in-configurations partial
    -- cluster.yml --
    nodes: [{address: 10.0.0.1, role: [controlplane, etcd]}]
    services:
      kube-api:
        secrets_encryption_config:
          enabled: true
          custom_config:
            resources: [{resources: [secrets], providers: [{secretbox: {keys: [{name: a, secret: "⟨REDACTED¦bm90LWEtcmVhbC1rZXktYnV0LWxvbmctZW5vdWdoISE=⟩"}]}}]}]

    pods/no-credentials-in-config-maps
    -- map.yaml --
    apiVersion: v1
    kind: ConfigMap
    metadata: {name: web}
    data:
      PUBLIC_SUPABASE_ANON_KEY: eyJhbGciOiJIUzI1NiJ9.⟨eyJyb2xlIjogImFub24ifQ¦eyJyb2xlIjoic2VydmljZV9yb2xlIn0⟩.bm90LWEtc2lnbmF0dXJl

    pods/no-credentials-in-config-maps
    -- map.yaml --
    apiVersion: v1
    kind: ConfigMap
    metadata: {name: web}
    data:
      SUPABASE_API_KEY: eyJhbGciOiJIUzI1NiJ9.⟨eyJyb2xlIjogImFub24ifQ¦eyJyb2xlIjoic2VydmljZV9yb2xlIn0⟩.bm90LWEtc2lnbmF0dXJl

    pods/no-credentials-in-config-maps
    -- map.yaml --
    apiVersion: v1
    kind: ConfigMap
    metadata: {name: web}
    data:
      form.json: |
        {"api_key": "⟨[%key:common::form::api_key%]¦Zu7kkq9Lm2Rb4Tn1⟩"}

    objects/intended-namespaces partial
    -- flux/flux-system.yaml --
    apiVersion: kustomize.toolkit.fluxcd.io/v1
    kind: Kustomization
    metadata: {name: flux-system, namespace: flux-system}
    spec: {path: ./flux}
    -- flux/apps.yaml --
    apiVersion: kustomize.toolkit.fluxcd.io/v1
    kind: Kustomization
    metadata: {name: apps, namespace: flux-system}
    spec: {path: ./live}
    -- base/kustomization.yaml --
    resources: [web.yaml]
    -- base/web.yaml --
    {apiVersion: v1, kind: Service, metadata: {name: web, namespace: shop}, spec: {ports: [{port: 80}]}}
    -- live/kustomization.yaml --
    {⟨namespace: shop, ¦⟩resources: [../base, route.yaml]}
    -- live/route.yaml --
    apiVersion: networking.k8s.io/v1
    kind: Ingress
    metadata: {name: web}
    spec: {defaultBackend: {service: {name: web, port: {number: 80}}}}
    """
}
