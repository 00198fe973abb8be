import Testing
import Text

/// Rare faults in the network, each beside its harmless variant.
@Suite struct RareNetworkFaultTests {
  @Test(arguments: cases.pieces(around: "\n\n"))
  func onlyTheSecondVariantFails(_ text: Substring) throws {
    try Variants.expectOnlySecondToFail(text)
  }

  private static let cases = """
    network/agreeing-mesh-tls
    -- Service --
    spec.ports: [{port: 80}]
    -- Namespace --
    metadata.labels: {istio-injection: ⟨disabled¦enabled⟩}
    -- input.yaml --
    apiVersion: security.istio.io/v1
    kind: PeerAuthentication
    metadata: {name: default, namespace: istio-system}
    spec: {mtls: {mode: STRICT}}
    -- input.yaml --
    apiVersion: networking.istio.io/v1
    kind: DestinationRule
    metadata: {name: web, namespace: shop}
    spec: {host: web.shop.svc.cluster.local, trafficPolicy: {tls: {mode: DISABLE}}}

    network/announced-addresses
    -- input.yaml --
    apiVersion: metallb.io/v1beta1
    kind: IPAddressPool
    metadata: {name: a, namespace: shop, labels: {zone: a}}
    spec: {addresses: [192.0.2.0/28]}
    -- input.yaml --
    apiVersion: metallb.io/v1beta1
    kind: L2Advertisement
    metadata: {name: a, namespace: shop}
    spec: {ipAddressPoolSelectors: [{matchLabels: {zone: ⟨a¦b⟩}}]}

    network/called-ports
    -- Deployment --
    spec.template.spec.containers:
    - {name: a, image: "a:1", env: [{name: ORDERS_URL, value: "http://orders:8080"}]}
    -- Deployment orders --
    spec.template.spec.containers:
    - {name: a, image: "b:1", ports: [{containerPort: 8080}]}
    -- Service orders --
    spec.ports: [{port: ⟨8080¦80⟩}]

    network/called-services partial
    -- Deployment --
    spec.template.spec.containers:
    - {name: a, image: "a:1", env: [{name: ORDERS_URL, value: "http://⟨payments¦paymnets⟩.shop.svc:8080"}]}
    -- Deployment payments --
    -- Service payments --
    spec.ports: [{port: 8080}]

    network/dns-allowed
    -- Deployment --
    -- input.yaml --
    apiVersion: cilium.io/v2
    kind: CiliumNetworkPolicy
    metadata: {name: web, namespace: shop}
    spec:
      endpointSelector: {}
      egress:
      - toEndpoints: [{matchLabels: {io.kubernetes.pod.namespace: ⟨kube-system¦blog⟩}}]

    network/dns-allowed
    -- Deployment --
    -- input.yaml --
    apiVersion: cilium.io/v2
    kind: CiliumNetworkPolicy
    metadata: {name: web, namespace: shop}
    spec:
      endpointSelector: {}
      egress:
      - toEndpoints: [{matchLabels: {io.kubernetes.pod.namespace: kube-system}}]
        toPorts: [{ports: [{port: "53", protocol: ⟨ANY¦TCP⟩}]}]

    network/dns-allowed
    -- Deployment --
    -- NetworkPolicy --
    spec.podSelector: {}
    spec.policyTypes: [Egress]
    spec.egress: [{to: [⟨ipBlock: {cidr: 169.254.20.10/32}¦namespaceSelector: {}⟩], ports: [{port: 53, protocol: UDP}]}]
    -- DaemonSet kube-system/node-local-dns --
    spec.template.spec.hostNetwork: true
    spec.template.spec.containers:
    - {name: a, image: "registry.k8s.io/dns/k8s-dns-node-cache:1.23.1"}
    -- KubeletConfiguration --
    clusterDNS: [169.254.20.10]

    network/dns-allowed
    -- Deployment --
    spec.template.spec.dnsConfig: {options: [{name: ⟨use-vc¦edns0⟩}]}
    -- NetworkPolicy --
    spec.podSelector: {}
    spec.policyTypes: [Egress]
    spec.egress: [{ports: [{port: 53}]}]

    network/enforcing-plugin
    -- Deployment --
    -- NetworkPolicy --
    spec.podSelector: {}
    spec.policyTypes: [Egress]
    spec.egress: []
    -- DaemonSet kube-system/aws-node --
    spec.template.spec.containers:
    - {name: a, image: "ecr.example/amazon-k8s-cni:v1.19.0"}
    - {name: b, image: "amazon/aws-network-policy-agent:v1.1.5", args: [--enable-network-policy=⟨true¦false⟩]}

    network/listening-addresses
    -- Deployment --
    spec.template.spec.containers:
    - {name: a, image: "a:1", args: ["--listen-addr=127.0.0.1:80"]}
    -- Service --
    spec.ports: [{port: 80}]
    -- input.yaml --
    apiVersion: networking.istio.io/v1
    kind: Sidecar
    metadata: {name: a, namespace: shop}
    spec: {⟨ingress: [{port: {number: 80}, defaultEndpoint: "127.0.0.1:80"}]¦⟩}

    network/named-ports mitigated
    -- Deployment --
    spec.replicas: ⟨0¦2⟩
    -- Service --
    spec.ports: [{port: 80, targetPort: http}]

    network/narrow-webhooks
    -- Deployment --
    spec.replicas: ⟨1¦2⟩
    -- Service --
    spec.ports: [{port: 80}]
    -- ValidatingWebhookConfiguration --
    webhooks:
    - name: a.example.org
      clientConfig: {service: {name: web, namespace: shop}}
      rules: [{apiGroups: [""], operations: [CREATE], resources: [pods/binding]}]

    network/no-dns-loop
    -- ConfigMap kube-system/coredns --
    data.Corefile: |
      .:53 {
        forward . 127.0.0.1:⟨5301¦53⟩
      }

    network/no-injected-faults mitigated
    -- input.yaml --
    apiVersion: networking.istio.io/v1
    kind: VirtualService
    metadata: {name: web, namespace: shop}
    spec: {http: [{fault: {delay: {fixedDelay: 5s, percentage: {value: ⟨0.1¦50⟩}}}}]}

    network/no-injected-faults
    -- input.yaml --
    apiVersion: networking.istio.io/v1
    kind: VirtualService
    metadata: {name: web, namespace: shop}
    spec: {http: [{fault: {abort: {httpStatus: ⟨403¦503⟩, percentage: {value: 100}}}}]}

    network/one-workload-per-service
    -- Service --
    spec.selector: {⟨app: web¦tier: front⟩}
    spec.ports: [{port: 80}]
    -- Service blog --
    -- Deployment web --
    spec.template.metadata.labels: {app: web, tier: front}
    spec.template.spec.containers:
    - {name: a, image: "web:1", ports: [{containerPort: 80}]}
    -- Deployment blog --
    spec.template.metadata.labels: {app: blog, tier: front}
    spec.template.spec.containers:
    - {name: a, image: "blog:1", ports: [{containerPort: 80}]}

    network/reachable-webhooks
    -- Deployment --
    -- Service --
    spec.ports: [{port: 443}]
    -- Deployment kube-system/konnectivity-agent --
    -- ValidatingWebhookConfiguration --
    webhooks: [{name: a.example.org, clientConfig: {service: {name: web, namespace: shop}}}]
    -- NetworkPolicy --
    spec.podSelector: {}
    spec.ingress: [{from: [{namespaceSelector: {}, podSelector: {matchLabels: {app: ⟨konnectivity-agent¦blog⟩}}}]}]

    network/services-match
    -- Service --
    spec.selector: {deploymentconfig: ⟨web¦shop⟩}
    -- input.yaml --
    apiVersion: apps.openshift.io/v1
    kind: DeploymentConfig
    metadata: {name: web, namespace: shop}
    spec:
      template:
        metadata: {labels: {deploymentconfig: shop}}
        spec: {containers: [{name: a, image: "a:1"}]}

    network/valid-corefile
    -- ConfigMap kube-system/coredns --
    data.Corefile: |
      .:53 {
        kubernetes cluster.local {
          upstream
        }
      }
    -- Deployment kube-system/coredns --
    spec.template.spec.containers:
    - {name: a, image: "coredns/coredns:⟨1.6.7¦1.11.1⟩"}
    """
}
