import Inventory
import Kubernetes
import Text
import YAML

extension Images {
  static let existingPullSecrets = Rule(
    "images/existing-pull-secrets",
    title: "Image pull Secrets exist and have the right type",
    problem: "Missing or invalid image pull Secret",
    severity: .high,
    why: """
      Pods start without the pull Secret only on nodes that already have the image. On all other \
      nodes they stay in ImagePullBackOff.
      """,
    fix: """
      Create the Secret in the pods' namespace with kubectl create secret docker-registry. If it \
      exists with the wrong type, delete it first: the type is immutable.
      """,
    aliases: ["POP-305", "require-imagepullsecrets", "SEC028", "imagePullSecret"],
    needs: [.manifests],
    examples: """
      # passes
      -- Secret regcred --
      type: kubernetes.io/dockerconfigjson
      -- Deployment --
      spec.template.spec.imagePullSecrets: [{name: regcred}]
      # fails
      -- Secret regcred --
      type: Opaque
      -- Deployment --
      spec.template.spec.imagePullSecrets: [{name: ↓regcred}]
      # fails, mitigated: another Secret is valid
      -- Secret old --
      type: Opaque
      -- Secret regcred --
      type: kubernetes.io/dockerconfigjson
      -- Deployment --
      spec.template.spec.imagePullSecrets: [{name: ↓old}, {name: regcred}]
      """,
    further: """
      # passes, complete: the operator creates the Secret
      apiVersion: external-secrets.io/v1
      kind: ExternalSecret
      metadata: {name: regcred, namespace: shop}
      spec: {}
      -- Deployment --
      spec.template.spec.imagePullSecrets: [{name: regcred}]
      # not applicable: everybody can pull from this registry
      -- Secret regcred --
      type: Opaque
      -- Deployment --
      spec.template.spec:
        containers: [{name: web, image: "registry.k8s.io/e2e-test-images/agnhost:2.53"}]
        imagePullSecrets: [{name: regcred}]
      # passes: a Secret of the program, without which the kubelet pulls the images
      -- Secret cloud --
      stringData: {username: kready, password: kready}
      -- Deployment --
      spec.template.spec:
        containers:
        - name: web
          env: [{name: USER, valueFrom: {secretKeyRef: {name: cloud, key: username}}}]
        imagePullSecrets: [{name: cloud}]
      # not assessed, complete: a tool may add the type and the data
      -- Secret regcred --
      -- Deployment --
      spec.template.spec.imagePullSecrets: [{name: regcred}]
      # fails, complete
      -- Secret other --
      type: Opaque
      -- Deployment --
      spec.template.spec.imagePullSecrets: [{name: ↓regcred}]
      # not assessed, complete: exports often contain no Secrets
      -- Deployment --
      spec.template.spec.imagePullSecrets: [{name: regcred}]
      # not assessed
      -- Secret other --
      type: Opaque
      -- Deployment --
      spec.template.spec.imagePullSecrets: [{name: regcred}]
      # not applicable
      -- Deployment --
      """,
    judging: \.workloads
  ) { workload, cluster in
    var listed = workload.template.spec["imagePullSecrets"].items
    let inherits = listed.isEmpty
    // Pods without their own get those of their service account. OpenShift generates some.
    if inherits,
      let account = cluster.referenced(
        "ServiceAccount", workload.template.serviceAccountName, from: workload.object)
    {
      listed = account.node["imagePullSecrets"].items.filter {
        $0["name"]?.text?.holds("-dockercfg-") == false
      }
    }
    let references = listed.compactMap { $0["name"] }
    let images = workload.template.containers.compactMap(\.image)
    if references.isEmpty || !images.isEmpty && images.allSatisfy(isPublic) {
      return .notApplicable
    }
    let hasValid = references.contains {
      let secret = cluster.referenced("Secret", $0.text ?? "", from: workload.object)
      return types.contains(secret?.node["type"]?.text ?? "")
    }
    var doubt = hasValid ? "the kubelet falls back to another of its pull Secrets" : nil
    if inherits {
      doubt = doubt ?? "only its service account lists it, so its images may not need it"
    }
    var isOpen = false
    var faults = Faults()
    for reference in references {
      guard let name = reference.text, !name.isEmpty else { continue }
      if let secret = cluster.referenced("Secret", name, from: workload.object) {
        let type = secret.node["type"].given?.text ?? "Opaque"
        let isStub = secret.node["data"] == nil && secret.node["stringData"] == nil
        if isStub && secret.node["type"] == nil {
          isOpen = true
          continue
        }
        if types.contains(type) || isOfProgram(name, workload) { continue }
        faults.add(
          Verdict.fails(
            "uses the image pull Secret \(name), whose type is \(type)", at: reference.location,
            related: [Related("Secret \(name)", at: secret.location)]
          ).relying(on: [secret.node["type"]]).mitigated(by: doubt),
          as: "Secret \(name.asSecretName)")
        continue
      }
      if cluster.makes("Secret", name, for: workload.object) { continue }
      guard cluster.isWhole, !cluster.objects("Secret", group: "").isEmpty else {
        isOpen = true
        continue
      }
      faults.add(
        Verdict.fails(
          "uses the image pull Secret \(name), which does not exist", at: reference.location
        ).missing(name).mitigated(by: doubt), as: "Secret \(name.asSecretName)")
    }
    if let found = faults.verdict { return found }
    return isOpen ? .notAssessed(missing: .objects("Secret")) : .passes
  }

  /// Whether the registry asks nobody for credentials. The kubelet passes over a pull Secret that is
  /// missing or invalid, and tries without it.
  private static func isPublic(_ image: ImageReference) -> Bool {
    let registries = ["registry.k8s.io", "k8s.gcr.io", "public.ecr.aws", "mcr.microsoft.com"]
    return registries.contains(image.registry)
  }

  /// Whether the containers use the Secret themselves, so that it holds no credentials of a registry.
  private static func isOfProgram(_ name: String, _ workload: Workload) -> Bool {
    workload.template.containers.contains { container in
      container.environment.contains { $0["valueFrom"]["secretKeyRef"]["name"]?.text == name }
        || container.node["envFrom"].items.contains { $0["secretRef"]["name"]?.text == name }
    }
  }

  private static let types = ["kubernetes.io/dockerconfigjson", "kubernetes.io/dockercfg"]
}
