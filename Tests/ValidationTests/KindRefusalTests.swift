import Testing

@testable import Validation

/// What the API server refuses in other kinds.
@Suite struct KindRefusalTests {
  @Test(arguments: [
    ("v1, kind: Service", "spec: {ports: [{port: 80}, {port: 81}]}", "has no spec.ports[0].name"),
    ("v1, kind: Service", "spec: {ports: [{port: 80}], externalIPs: [127.0.0.1]}", "loopback"),
    ("v1, kind: Service", "spec: {type: NodePort, clusterIP: None}", "may not be None"),
    ("v1, kind: Service", "spec: {type: ExternalName, clusterIP: None}", "clusterIP to None"),
    ("v1, kind: Service", "spec: {ports: [{port: 80}], ipFamilyPolicy: ''}", "must have a value"),
    (
      "resource.k8s.io/v1, kind: ResourceClaim", "spec: {devices: {requests: [{name: a}]}}",
      "exactly"
    ),
    (
      "resource.k8s.io/v1, kind: ResourceClaimTemplate",
      "spec: {spec: {devices: {requests: [{name: a, exactly: {deviceClassName: my_gpu}}]}}}",
      "my_gpu"
    ),
    (
      "v1, kind: PersistentVolume",
      "spec: {csi: {nodePublishSecretRef: {name: my_key, namespace: a}}}", "my_key"
    ),
    ("v1, kind: Pod", "spec: {serviceAccount: my_web}", "sets spec.serviceAccount to my_web"),
    ("apps/v1, kind: Deployment", "spec: {selector: {}, minReadySeconds: 600}", "600 by default"),
    (
      "v1, kind: Pod",
      "spec: {volumes: [{name: a, projected: {sources: [{configMap: {name: a, items: [{key: a, "
        + "path: a}]}}, {configMap: {name: b, items: [{key: b, path: a}]}}]}}]}", "must be unique"
    ),
    (
      "v1, kind: PodTemplate",
      "template: {metadata: {labels: {a: b}}, spec: {topologySpreadConstraints: [{matchLabelKeys: [a], labelSelector: {matchLabels: {a: b}}}]}}",
      "no pod can be created"
    ),
    (
      "v1, kind: ReplicationController",
      "spec: {selector: {a: b}, template: {metadata: {labels: {a: c}}}}", "must match the labels"
    ),
    (
      "apps/v1, kind: StatefulSet", "spec: {selector: {}, volumeClaimTemplates: [{}]}",
      "[0].metadata.name"
    ),
    (
      "batch/v1, kind: Job", "spec: {template: {metadata: {labels: {job-name: b}}}}",
      "name of the Job"
    ),
    ("batch/v1, kind: CronJob", "spec: {schedule: '@daily '}", "white space"),
    (
      "batch/v1, kind: CronJob", "spec: {jobTemplate: {spec: {completionMode: Indexed}}}",
      "spec.completions"
    ),
    (
      "v1, kind: Pod",
      "spec: {hostNetwork: true, containers: [{ports: [{containerPort: 80}, {containerPort: 80}]}]}",
      "must be unique in the pod"
    ),
    (
      "v1, kind: Pod", "spec: {resources: {requests: {cpu: 2}, limits: {cpu: 1}}}",
      "at most the limit"
    ),
    ("v1, kind: Pod", "spec: {serviceAccount: your_account}", "looks like a placeholder"),
    ("v1, kind: Service", "spec: {ipFamilies: [IPv4, IPv6]}", "has no spec.ipFamilyPolicy"),
    ("v1, kind: Service", "spec: {clusterIP: 10.96.0.5, ipFamilies: [IPv6]}", "an IPv6 address"),
    (
      "v1, kind: PersistentVolume", "spec: {csi: {nodePublishSecretRef: {name: a}}}",
      "Ref.namespace"
    ),
    (
      "v1, kind: ResourceQuota", "spec: {hard: {ephemeral-storage: 1Gi}, scopes: [Terminating]}",
      "does not fit"
    ),
    ("networking.k8s.io/v1, kind: IngressClass", "spec: {parameters: {apiGroup: ''}}", "left out"),
    ("discovery.k8s.io/v1, kind: EndpointSlice", "ports: [{port: 1}, {port: 2}]", "ports[1].name"),
    (
      "flowcontrol.apiserver.k8s.io/v1, kind: FlowSchema",
      "spec: {rules: [{subjects: [{kind: Group}]}]}", "when kind is Group"
    ),
    (
      "flowcontrol.apiserver.k8s.io/v1, kind: PriorityLevelConfiguration",
      "spec: {type: Limited, limited: {limitResponse: {type: Queue}}}", "when type is Queue"
    ),
    ("v1, kind: ConfigMap", "binaryData: {a: web}", "must be base64"),
    ("networking.k8s.io/v1, kind: Ingress", "spec: {ingressClassName: ''}", "must have a value"),
    (
      "networking.k8s.io/v1, kind: Ingress",
      "spec: {rules: [{http: {paths: [{pathType: Prefix}]}}]}", "when pathType is Prefix"
    ),
    ("v1, kind: ConfigMap", "data: {a b: c}", "has the key \"a b\""),
    ("v1, kind: Namespace", "spec: {finalizers: [keep]}", "must have a domain prefix"),
    ("v1, kind: LimitRange", "spec: {limits: [{type: Pod, min: {cpu: 2}, max: {cpu: 1}}]}", "max"),
    ("v1, kind: ResourceQuota", "spec: {hard: {pods: 500m}}", "must be a whole number"),
    ("batch/v1, kind: CronJob", "spec: {schedule: '@daily', timeZone: CEST}", "IANA"),
    ("policy/v1, kind: PodDisruptionBudget", "spec: {unhealthyPodEvictionPolicy: a}", "IfHealthy"),
    ("rbac.authorization.k8s.io/v1, kind: Role", "rules: [{verbs: [get]}]", "has no rules[0]"),
    ("scheduling.k8s.io/v1, kind: PriorityClass", "value: 2000000000", "at most 1000000000"),
    ("storage.k8s.io/v1, kind: StorageClass", "reclaimPolicy: Recycle", "Delete or Retain"),
    (
      "networking.k8s.io/v1, kind: NetworkPolicy",
      "spec: {podSelector: {}, egress: [{to: [{ipBlock: {cidr: 10.0.0.0/8, except: [11.0.0.0/8]}}]}]}",
      "must be a part of 10.0.0.0/8"
    ),
    (
      "networking.k8s.io/v1, kind: Ingress", "spec: {rules: [{host: 'a.example.com:443'}]}",
      "must consist of lower-case letters"
    ),
    (
      "admissionregistration.k8s.io/v1, kind: ValidatingWebhookConfiguration",
      "webhooks: [{name: a.b.c, sideEffects: None, admissionReviewVersions: [v1], "
        + "clientConfig: {url: 'https://me:secret@a'}}]", "may not have a user or a password"
    ),
  ]) func refuses(_ kind: String, _ fields: String, _ expected: String) throws {
    let found = try refusals("{apiVersion: \(kind), metadata: {name: a}, \(fields)}")
    #expect(found.contains { $0.contains(expected) }, "\(found)")
    #expect(!found.contains { $0.contains("secret") })
  }

  @Test(arguments: [
    ("v1, kind: Service", "spec: {ports: [{port: 80}], externalIPs: [10.0.050.1]}", 36),
    (
      "autoscaling/v2, kind: HorizontalPodAutoscaler",
      "spec: {scaleTargetRef: {kind: Deployment, name: a}}", 34
    ),
  ]) func refusesFromAVersionOn(_ kind: String, _ fields: String, _ minor: Int) throws {
    let text = "{apiVersion: \(kind), metadata: {name: a}, \(fields)}"
    #expect(try refusals(text, minor: minor - 1) == [])
    #expect(try refusals(text, minor: minor).count == 1)
  }

  @Test(arguments: [
    ("v1, kind: Service", "spec: {clusterIP: None}"),
    ("v1, kind: PersistentVolumeClaim", "spec: {dataSource: {apiGroup: a.b, kind: Backup}}"),
    (
      "discovery.k8s.io/v1, kind: EndpointSlice",
      "addressType: FQDN, endpoints: [{addresses: [a.example.com.]}]"
    ),
    (
      "networking.k8s.io/v1, kind: Ingress",
      "spec: {defaultBackend: {service: {name: a, port: {name: http, number: 0}}}}"
    ),
    (
      "batch/v1, kind: Job",
      "spec: {selector: {matchLabels: {job-name: a}}, template: {spec: {containers: [{name: a, image: a}]}}}"
    ),
    (
      "apps/v1, kind: StatefulSet",
      "spec: {selector: {}, volumeClaimTemplates: [{metadata: {name: b}}], template: {spec: {containers: [{name: a, image: a}], volumes: [{name: b, persistentVolumeClaim: {}}]}}}"
    ),
    (
      "v1, kind: Pod",
      "spec: {hostNetwork: true, dnsConfig: {searches: [_tcp.example.com]}, containers: [{name: a, image: a}], initContainers: [{name: b, image: a, ports: [{containerPort: 80, hostPort: 81}]}]}"
    ),
    ("v1, kind: Service", "spec: {clusterIP: None, ipFamilies: [IPv4, IPv6]}"),
    ("v1, kind: PersistentVolumeClaim", "spec: {dataSourceRef: {kind: A, name: a, namespace: b}}"),
    (
      "networking.k8s.io/v1, kind: Ingress",
      "spec: {rules: [{host: a}], tls: [{hosts: [10.1.2.3]}]}"
    ),
    ("v1, kind: Service", "spec: {type: ExternalName, externalName: a.example.com.}"),
    ("v1, kind: Namespace", "spec: {finalizers: [kubernetes]}"),
    ("v1, kind: ResourceQuota", "spec: {hard: {requests.nvidia.com/gpu: 4, count/pods: 1}}"),
    ("rbac.authorization.k8s.io/v1, kind: ClusterRole", "rules: []"),
    ("policy/v1, kind: PodDisruptionBudget", "spec: {maxUnavailable: 0}"),
    ("networking.k8s.io/v1, kind: NetworkPolicy", "spec: {podSelector: {}, ingress: [{}]}"),
    ("example.com/v1, kind: Service", "spec: {ports: none}"),
  ]) func accepts(_ kind: String, _ fields: String) throws {
    let found = try refusals("{apiVersion: \(kind), metadata: {name: a}, \(fields)}")
    #expect(found.isEmpty)
  }

  @Test(arguments: [
    (
      "networking.k8s.io/v1, kind: NetworkPolicy",
      "spec: {ingress: [{from: [{ipBlock: {cidr: 10.1.2.3/24}}]}]}"
    ),
    (
      "v1, kind: Service",
      "spec: {type: LoadBalancer, ports: [{port: 80}], loadBalancerSourceRanges: [10.1.2.3/24]}"
    ),
  ]) func refusesHostBitsFrom136(_ kind: String, _ fields: String) throws {
    let manifest = "{apiVersion: \(kind), metadata: {name: a}, \(fields)}"
    #expect(try refusals(manifest, minor: 35).isEmpty)
    #expect(try refusals(manifest, minor: 36).first?.hasSuffix("10.1.2.0/24") == true)
  }

  @Test func aWildcardCanFollowTheResourcesThatItCovers() throws {
    let found = try refusals(
      """
      {apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingWebhookConfiguration,
      metadata: {name: a}, webhooks: [{name: a.example.com, sideEffects: None,
      admissionReviewVersions: [v1], clientConfig: {url: "https://a.example.com"},
      rules: [{operations: [CREATE], apiGroups: [""], apiVersions: [v1],
      resources: [pods, "*", pods/exec, "pods/*"]}]}]}
      """)
    #expect(found.isEmpty)
  }

  @Test func valuesMayFillOneMebibyte() throws {
    let start = "{apiVersion: v1, kind: ConfigMap, metadata: {name: a}, data: {a: "
    let full = start + String(repeating: "x", count: 1_048_576)
    #expect(try refusals(full + "}}") == [])
    #expect(
      try refusals(full + ", b: x}}") == ["sets data, but it may have at most 1024 KiB, not 1025"])
  }

  @Test func whatAServerGaveOutWasAccepted() throws {
    let found = try refusals(
      "{apiVersion: v1, kind: Service, metadata: {name: a, uid: '1'}, spec: {type: Wrong}}")
    #expect(found.isEmpty)
  }

  @Test func aServiceOfAnUnknownTypeIsRefusedOnlyForWhatNoTypeAllows() throws {
    let start = "{apiVersion: v1, kind: Service, metadata: {name: a}, spec: {type: '${TYPE}', "
    #expect(try refusals(start + "externalTrafficPolicy: Local, ports: [{port: 80}]}}") == [])
    #expect(try refusals(start + "ports: [{port: 70000}]}}").contains { $0.contains("65535") })
  }
}
