import Inventory
import Kubernetes
import Text
import YAML

extension Objects {
  static let existingSettings = Rule(
    "objects/existing-settings",
    title: "ConfigMaps and Secrets that pods use exist",
    problem: "ConfigMap, Secret or key does not exist",
    severity: .high,
    why: """
      A pod does not start if a ConfigMap, Secret or key that it needs is missing. The pod stays \
      in CreateContainerConfigError or ContainerCreating until the object or key is created.
      """,
    fix: """
      Create the object or key, or correct the name. Set optional: true on the reference if the \
      application can run without it.
      """,
    aliases: ["env-value-from", "POP-304", "POP-305", "POP-407", "SEC022"],
    needs: [.manifests],
    examples: """
      # passes
      -- ConfigMap a --
      data: {level: info}
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        envFrom: [{configMapRef: {name: a}}]
      # fails
      -- ConfigMap a --
      data: {level: info}
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        env: [{name: A, valueFrom: {configMapKeyRef: {name: a, key: ↓colour}}}]
      # fails, mitigated: the Secret has nearly this key
      -- Secret db --
      stringData: {username: web}
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        env: [{name: A, valueFrom: {secretKeyRef: {name: db, key: ↓usrename}}}]
      """,
    further: """
      # fails, mitigated
      -- Secret keys --
      -- Deployment --
      spec.template.spec.containers: [{name: web, envFrom: [{configMapRef: {name: ↓keys}}]}]
      # passes
      -- ConfigMap a --
      data: {level: info}
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        env: [{name: A, valueFrom: {configMapKeyRef: {name: a, key: level}}}]
      # fails, complete
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        envFrom: [{configMapRef: {name: ↓b}}]
      # fails, complete
      -- Deployment --
      spec.template.spec.volumes: [{name: v, configMap: {name: ↓b}}]
      spec.template.spec.containers: [{name: web, volumeMounts: [{name: v, mountPath: /etc/web}]}]
      # not assessed
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        envFrom: [{secretRef: {name: b}}]
      # passes, complete
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        envFrom: [{secretRef: {name: b, optional: true}}]
      # passes, complete: Kubernetes creates it in every namespace
      -- Deployment --
      spec.template.spec.volumes: [{name: v, configMap: {name: kube-root-ca.crt}}]
      spec.template.spec.containers: [{name: web, volumeMounts: [{name: v, mountPath: /etc/web}]}]
      # passes, complete: a controller creates the Secret
      -- Secret other --
      -- sealed.yaml --
      apiVersion: bitnami.com/v1alpha1
      kind: SealedSecret
      metadata: {name: b, namespace: shop}
      spec: {encryptedData: {c: AgBy3i4OJSWK}}
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        envFrom: [{secretRef: {name: b}}]
      # passes, complete: the operator of the database makes a Secret that begins with its name
      -- Secret other --
      -- db.yaml --
      apiVersion: postgres.example.org/v1
      kind: Postgres
      metadata: {name: orders-db, namespace: shop}
      spec: {instances: 3}
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        envFrom: [{secretRef: {name: orders-db-app}}]
      # not assessed, complete: a file that may have it could not be read
      -- Secret other --
      -- broken.yaml --
      apiVersion: v1
      kind: Secret
      metadata: {name: gateway, namespace: shop
      stringData: [
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        envFrom: [{secretRef: {name: gateway}}]
      # fails: the keys of an encrypted Secret can be read
      -- sealed.yaml --
      apiVersion: bitnami.com/v1alpha1
      kind: SealedSecret
      metadata: {name: db, namespace: shop}
      spec: {encryptedData: {user: AgBy3i4OJSWK}}
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        env: [{name: A, valueFrom: {secretKeyRef: {name: db, key: ↓login}}}]
      # passes: it only adds keys to a Secret
      -- sealed.yaml --
      apiVersion: bitnami.com/v1alpha1
      kind: SealedSecret
      metadata: {name: db, namespace: shop, annotations: {sealedsecrets.bitnami.com/patch: "true"}}
      spec: {encryptedData: {user: AgBy3i4OJSWK}}
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        env: [{name: A, valueFrom: {secretKeyRef: {name: db, key: login}}}]
      # passes: a Secret in clear may be a placeholder
      -- Secret db --
      stringData: {username: web}
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        env: [{name: A, valueFrom: {secretKeyRef: {name: db, key: token}}}]
      # not applicable
      -- Deployment --
      # fails, complete
      -- Secret --
      stringData: {user: web}
      -- Deployment --
      spec.template.spec.volumes: [{name: conf, secret: {secretName: web, items: [{key: ↓login, path: a}]}}]
      spec.template.spec.containers:
      - name: web
        volumeMounts: [{name: conf, mountPath: /etc/web}]
      # passes, complete: OpenShift and the operator of Infisical create the Secrets
      -- Secret other --
      -- Service --
      metadata.annotations: {service.beta.openshift.io/serving-cert-secret-name: a}
      -- infisical.yaml --
      apiVersion: secrets.infisical.com/v1alpha1
      kind: InfisicalSecret
      metadata: {name: sync, namespace: shop}
      spec: {managedKubeSecretReferences: [{secretName: b, secretNamespace: shop}]}
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        envFrom: [{secretRef: {name: a}}, {secretRef: {name: b}}]
      # passes: Argo CD generates this key
      -- sealed.yaml --
      apiVersion: bitnami.com/v1alpha1
      kind: SealedSecret
      metadata: {name: argocd-secret, namespace: shop}
      spec: {encryptedData: {user: AgBy3i4OJSWK}}
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        env: [{name: A, valueFrom: {secretKeyRef: {name: argocd-secret, key: server.secretkey}}}]
      # fails: the template of the ExternalSecret replaces the fetched keys
      -- Deployment --
      spec.template.spec.containers:
      - {name: web, env: [{name: A, valueFrom: {secretKeyRef: {name: db, key: ↓password}}}]}
      -- secret.yaml --
      apiVersion: external-secrets.io/v1
      kind: ExternalSecret
      metadata: {name: db, namespace: shop}
      spec:
        secretStoreRef: {name: vault, kind: ClusterSecretStore}
        data: [{secretKey: password, remoteRef: {key: db}}]
        target: {template: {data: {url: "{{ .password }}"}}}
      # passes
      -- Deployment --
      spec.template.spec.containers:
      - {name: web, env: [{name: A, valueFrom: {secretKeyRef: {name: db, key: password}}}]}
      -- secret.yaml --
      apiVersion: external-secrets.io/v1
      kind: ExternalSecret
      metadata: {name: db, namespace: shop}
      spec:
        secretStoreRef: {name: vault, kind: ClusterSecretStore}
        data: [{secretKey: password, remoteRef: {key: db}}]
      # passes: k3s adds the key
      -- ConfigMap coredns --
      data: {Corefile: ".:53 {}"}
      -- Deployment --
      spec.template.spec.volumes: [{name: a, configMap: {name: coredns, items: [{key: NodeHosts, path: a}]}}]
      spec.template.spec.containers: [{name: web, volumeMounts: [{name: a, mountPath: /etc/web}]}]
      # passes, complete: Reflector copies the Secret
      -- Secret certificates/shared --
      metadata.annotations:
        reflector.v1.k8s.emberstack.com/reflection-allowed: "true"
        reflector.v1.k8s.emberstack.com/reflection-auto-enabled: "true"
      -- Deployment --
      spec.template.spec.volumes: [{name: tls, secret: {secretName: shared}}]
      spec.template.spec.containers: [{name: web, volumeMounts: [{name: tls, mountPath: /etc/web}]}]
      # fails, complete: it is copied to another namespace
      -- Secret certificates/shared --
      metadata.annotations: {replicator.v1.mittwald.de/replicate-to: blog}
      -- Deployment --
      spec.template.spec.volumes: [{name: tls, secret: {secretName: ↓shared}}]
      spec.template.spec.containers: [{name: web, volumeMounts: [{name: tls, mountPath: /etc/web}]}]
      """,
    judging: \.workloads
  ) { workload, cluster in
    let references = SettingsReference.all(of: workload.template, onlyMounted: true)
    if references.isEmpty { return .notApplicable }
    // Controllers write these into every namespace.
    let published = ["kube-root-ca.crt", "openshift-service-ca.crt", "istio-ca-root-cert"]
    var isUnsure = false
    var unknown: String?
    var doubt: Verdict?
    var first: Verdict?
    var details: [String] = []
    var places: [Location] = []
    for reference in references where !reference.isOptional {
      let name = reference.name.text ?? ""
      if hasPlaceholder(name) { unknown = name }
      if name.isEmpty || isTemplate(name) || published.contains(name) { continue }
      // The Secrets of a whole cluster have their final keys.
      let isShown = cluster.isWhole && !cluster.objects("Secret", named: name).isEmpty
      let wanted: String? = reference.kind == "Secret" && !isShown ? reference.key?.text : nil
      let written = wanted.flatMap { key in
        hasPlaceholder(key) ? nil : cluster.writtenSecret(name, lacking: key, for: workload.object)
      }
      guard
        let object = written?.object
          ?? cluster.referenced(reference.kind, name, from: workload.object)
      else {
        if cluster.makes(reference.kind, name, for: workload.object) { continue }
        if cluster.isWhole && cluster.shows(reference.kind) {
          details.append("\(reference.kind) \(name.withoutGeneratedHash.ifValidName) *")
          places.append(reference.name.location)
          if first != nil { continue }
          let meant = cluster.lookalike(
            for: ObjectReference(
              from: workload.object, to: reference.kind, name, in: workload.namespace,
              node: reference.name))
          let guess = meant.flatMap { $0.name == name ? nil : "; did you mean \($0.name)?" } ?? ""
          first = Verdict.fails(
            "needs \(reference.kind) \(name.unlessSecret), which does not exist\(guess)",
            at: reference.name.location
          ).missing(name)
          continue
        }
        doubt = doubt ?? unlisted(reference.kind, reference.name, for: workload, in: cluster)
        doubt = doubt ?? otherKind(reference.kind, reference.name, for: workload, in: cluster)
        isUnsure = true
        continue
      }
      guard let key = reference.key, let text = key.text,
        let present = written?.keys ?? cluster.keys(of: reference.kind, name, for: workload.object),
        !present.contains(text)
      else { continue }
      // k3s writes this key itself (`pkg/node/controller.go`).
      if name == "coredns", text == "NodeHosts" { continue }
      if written?.isCertain != false {
        details.append("\(reference.kind) \(name.withoutGeneratedHash) \(text.ifValidName)")
        places.append(key.location)
      }
      if first != nil { continue }
      let missing = references.filter {
        !$0.isOptional && $0.kind == reference.kind && $0.name.text == name
      }
      .compactMap { $0.key?.text }.filter { !present.contains($0) }
      let failure = Verdict.fails(
        "needs \(Set(missing).count == 1 ? "key" : "keys") \(missing.map { $0.unlessSecret }.firstNames), which \(reference.kind) \(name) does not have",
        at: key.location, related: [Related(reference.kind, at: object.location)],
        fix: object.spec["target"]["template"]["data"] == nil ? nil : fixForTemplates)
      if written?.isCertain != false { first = failure }
      doubt = doubt ?? failure.mitigated(by: "the Secret in the cluster may have other keys")
    }
    if let first { return first.listing(details).covering(places: places) }
    if let doubt { return doubt }
    return isUnsure ? .notAssessed(missing: .wholeCluster) : .passing(unlessUnknown: unknown)
  }

  private static let fixForTemplates: Fix = """
    Correct the key, or add it to the ExternalSecret's template. Without mergePolicy: Merge, the \
    Secret contains only the keys in the template.
    """
}
