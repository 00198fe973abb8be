import Flags
import Kubernetes
import Text
import YAML

/// What objects that an API server gave out have in common.
enum DumpedObjects {
  /// Keeps one of each object that a dump holds several times: the Operator Lifecycle Manager copies a
  /// ClusterServiceVersion into every namespace, and `oc adm must-gather` has every pod in a list and in a
  /// file of its own.
  static func removeCopies(from objects: inout [Object]) {
    objects.removeAll { $0.kind == "ClusterServiceVersion" && $0.labels["olm.copiedFrom"] != nil }
    // Exported manifests keep their uid when people copy and edit them, so only pods count.
    func key(_ object: Object) -> String? {
      guard object.kind == "Pod", let uid = object.metadata["uid"]?.text, !uid.isEmpty else {
        return nil
      }
      return uid + object.title
    }
    func version(_ object: Object) -> Int {
      Int(object.metadata["resourceVersion"]?.text ?? "") ?? 0
    }
    var newest: [String: Object] = [:]
    var hasCopies = false
    for object in objects {
      guard let key = key(object) else { continue }
      if let other = newest[key] {
        hasCopies = true
        if version(other) >= version(object) { continue }
      }
      newest[key] = object
    }
    if hasCopies {
      objects.removeAll { object in key(object).map { newest[$0] !== object } ?? false }
    }
  }

  /// The kinds that a dump has left out, such as some Nodes of running pods, or all objects of a kind that
  /// they mount. Secrets do not count, because dumps leave them out on purpose.
  static func omittedKinds(in objects: [Object]) -> Set<String> {
    var (kinds, nodes, omitted): (Set<String>, Set<String>, Set<String>) = ([], [], [])
    for object in objects where object.group.isEmpty {
      kinds.insert(object.kind)
      if object.kind == "Node" { nodes.insert(object.name) }
    }
    // `kubectl get nodes` prints a List even of one Node, so this one was fetched by its name.
    if nodes.count == 1, !kinds.contains("Pod"),
      let node = objects.first(where: { $0.kind == "Node" && $0.group.isEmpty }), node.wasStored,
      !node.file.bytes.holds("items")
    {
      omitted.insert("Node")
    }
    // The API server creates default ones at each start (kubernetes.io, "Using RBAC Authorization").
    if !nodes.isEmpty, objects.contains(where: { $0.kind == "Namespace" && $0.wasStored }),
      !objects.contains(where: { $0.kind == "ClusterRoleBinding" })
    {
      omitted.insert("ClusterRoleBinding")
    }
    for pod in objects where pod.kind == "Pod" && pod.wasStored {
      guard pod.node["status"]["phase"]?.text == "Running", pod.metadata["deletionTimestamp"] == nil
      else { continue }
      if let name = pod.spec["nodeName"]?.text, !nodes.contains(name) { omitted.insert("Node") }
      for volume in pod.spec["volumes"].items {
        let isClaim: Bool = volume["persistentVolumeClaim"] != nil
        let kind = isClaim ? "PersistentVolumeClaim" : "ConfigMap"
        if isClaim || volume["configMap"] != nil, !kinds.contains(kind) { omitted.insert(kind) }
      }
    }
    return omitted
  }

  /// `kready collect` lists all Nodes, but one can join before it lists the Pods.
  static func isPartial(_ draft: Draft) -> Bool {
    if draft.omittedKinds != ["Node"] { return !draft.omittedKinds.isEmpty }
    return !draft.objects.contains { $0.file.path.hasSuffix("objects/nodes.json") }
  }

  /// Notes the objects that the provider of the cluster puts there, and restores when they are changed.
  static func findManaged(in draft: inout Draft) {
    let dumped = draft.objects.filter { $0.metadata["uid"] != nil }
    let isHosted =
      !draft.hosts.contains { $0.component(.kubeAPIServer) != nil }
      && !dumped.contains { ClusterNode($0)?.isControlPlane == true }
    let managed = dumped.filter { isOfOpenShift($0) || isOfK3s($0) || isHosted && isOfCloud($0) }
    if managed.isEmpty { return }
    draft.inputs.managedObjects = Set(managed.map(ObjectIdentifier.init))
    draft.inputs.notices.append(
      "the provider manages \(counted(managed.count, "object")), such as \(managed[0].title); their privileges, probes and requests are not reported (--all-files)"
    )
  }

  /// The load balancer pods and Helm jobs that k3s and RKE2 generate.
  private static func isOfK3s(_ object: Object) -> Bool {
    guard let containers = object.template?.containers, !containers.isEmpty else { return false }
    return ["svclb-", "helm-"].contains(where: object.name.hasPrefix)
      && containers.allSatisfy { ["klipper-lb", "klipper-helm"].contains($0.image?.baseName) }
  }

  /// The parts of a release, unlike the operators that people install beside them.
  private static func isOfOpenShift(_ object: Object) -> Bool {
    guard object.namespace?.hasPrefix("openshift-") ?? true else { return false }
    guard let template = object.template else {
      return object.kind.hasSuffix("Role")
        && object.annotations.pairs.contains { $0.key.hasPrefix("include.release.openshift.io/") }
    }
    // `oc debug` runs an image of the release too.
    if object.namespace?.hasPrefix("openshift-debug") != false
      || object.annotations.pairs.contains(where: { $0.key.hasPrefix("debug.openshift.io/") })
    {
      return false
    }
    return template.containers.allSatisfy { container in
      ["quay.io/openshift-release-dev/", "registry.ci.openshift.org/ocp/"].contains(
        where: (container.image?.text ?? "").hasPrefix)
    }
  }

  /// The add-ons of GKE, AKS, EKS and OKE.
  private static func isOfCloud(_ object: Object) -> Bool {
    guard isOfAddOns(object.namespace) else { return false }
    let images = object.template?.containers.map { $0.image?.text ?? "" } ?? []
    if !images.isEmpty, images.allSatisfy({ $0.holds(".ocir.io/") && $0.holds("/oke-public-") }) {
      return true
    }
    let labels = object.labels
    let isReconciled = labels["addonmanager.kubernetes.io/mode"] == "Reconcile"
    let isOfEKS = labels["app.kubernetes.io/managed-by"] == "EKS"
    let isMarked =
      isOfEKS || labels["kubernetes.azure.com/managedby"] == "aks"
      || object.annotations.pairs.contains { $0.key.hasPrefix("components.gke.io/") }
    guard isReconciled || isMarked else { return false }
    // People and other installers copy the labels, but not the images.
    if let template = object.template {
      return template.containers.allSatisfy { container in
        let image = container.image?.text ?? ""
        return registries.contains(where: image.holds) || isOfEKS && image.holds(".dkr.ecr.")
      }
    }
    if object.node["roleRef"]["name"]?.text == "cluster-admin" {
      // AKS puts the groups that people choose into one of its bindings.
      let users = ["clusterAdmin", "clusterUser", "aks-support", "system:storageversionmigrator"]
      return isMarked
        && object.node["subjects"].items.allSatisfy {
          $0["namespace"]?.text == "kube-system" || users.contains($0["name"]?.text ?? "")
        }
    }
    guard object.kind.hasSuffix("WebhookConfiguration") else { return isMarked }
    return object.node["webhooks"].items.allSatisfy {
      isOfAddOns($0["clientConfig"]["service"]["namespace"]?.text)
    }
  }

  private static func isOfAddOns(_ namespace: String?) -> Bool {
    guard let namespace else { return true }
    return ["kube-system", "gmp-system", "amazon-guardduty"].contains(namespace)
      || namespace.hasPrefix("gke-managed-")
  }

  private static let registries: [StaticString] = [
    "gke.gcr.io/", "/gke-release/", "cos-nvidia-installer:", "aksrepos.azurecr.io/",
    "mcr.microsoft.com/oss/", "mcr.microsoft.com/aks/", "mcr.microsoft.com/k8s/",
    "mcr.microsoft.com/azuremonitor/", "mcr.microsoft.com/azuredefender/",
    "mcr.microsoft.com/azure-policy/", "mcr.microsoft.com/containernetworking/",
    "public.ecr.aws/eks/",
  ]
}
