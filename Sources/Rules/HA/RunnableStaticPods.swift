import Flags
import Inventory
import Kubernetes
import Text
import YAML

extension HA {
  static let runnableStaticPods = Rule(
    "ha/runnable-static-pods",
    title: "Control-plane static pods can run",
    problem: "Control-plane static pod cannot run",
    severity: .critical, urgency: .broken,
    why: """
      The control plane must start before the pod network and API server exist, and must restart \
      if it stops. Its pods need the host network, and cannot refer to other objects.
      """,
    fix: """
      Restore the field from another host's manifest, on one host at a time.
      """,
    examples: """
      # passes
      -- hosts/cp-1/etc/kubernetes/manifests/kube-scheduler.yaml --
      apiVersion: v1
      kind: Pod
      metadata: {name: kube-scheduler}
      spec:
        hostNetwork: true
        containers:
        - command: [kube-scheduler]
          image: registry.k8s.io/kube-scheduler:v1.34.1
      # fails
      -- hosts/cp-1/etc/kubernetes/manifests/kube-scheduler.yaml --
      apiVersion: v1
      kind: Pod
      metadata: {name: kube-scheduler}
      spec:
        hostNetwork: true
        restartPolicy: ↓Never
        containers:
        - command: [kube-scheduler]
          image: registry.k8s.io/kube-scheduler:v1.34.1
      # fails, mitigated: a scheduler or controller manager has no hostNetwork, and may work while the pod network does
      -- hosts/cp-1/etc/kubernetes/manifests/kube-scheduler.yaml --
      apiVersion: v1
      kind: Pod
      metadata: {name: kube-scheduler}
      spec:
        hostNetwork: ↓false
        containers:
        - command: [kube-scheduler]
          image: registry.k8s.io/kube-scheduler:v1.34.1
      """,
    further: """
      # fails
      -- hosts/cp-1/etc/kubernetes/manifests/kube-scheduler.yaml --
      apiVersion: v1
      kind: Pod
      metadata: {name: kube-scheduler}
      spec:
        hostNetwork: true
        containers:
        - command: [kube-scheduler]
          image: ↓registry.k8s.io/kube-controller-manager:v1.34.1
      # fails: a folder above the hosts does not make it a bootstrap pod
      -- k8s-bootstrap/hosts/cp-1/etc/kubernetes/manifests/kube-scheduler.yaml --
      apiVersion: v1
      kind: Pod
      metadata: {name: kube-scheduler}
      spec:
        hostNetwork: true
        restartPolicy: ↓Never
        containers: [{command: [kube-scheduler], image: "registry.k8s.io/kube-scheduler:v1.34.1"}]
      # fails
      -- hosts/cp-1/etc/kubernetes/manifests/kube-scheduler.yaml --
      apiVersion: v1
      kind: Pod
      metadata: {name: kube-scheduler}
      spec:
        hostNetwork: true
        containers:
        - command: [kube-scheduler]
          image: registry.k8s.io/kube-scheduler:v1.34.1
          resources: {requests: {memory: 2Gi}, limits: {memory: ↓1Gi}}
      # fails: the more severe of two faults is shown
      -- hosts/cp-1/etc/kubernetes/manifests/kube-scheduler.yaml --
      apiVersion: v1
      kind: Pod
      metadata: {name: kube-scheduler}
      spec:
        hostNetwork: false
        restartPolicy: ↓Never
        containers: [{command: [kube-scheduler], image: "registry.k8s.io/kube-scheduler:v1.34.1"}]
      """,
    judging: \.staticComponents
  ) { component, _ in
    guard let pod = component.pod, let container = component.container else {
      return .notApplicable
    }
    // Excerpts and patches have no image.
    guard let image = container.image else { return .notApplicable }
    var faults = Faults()
    if !pod.hostNetwork, !pod.spec["hostNetwork"].isUnknown,
      component.program != .etcd || !container.hasHostPort
    {
      faults.add(
        Verdict.fails(
          "does not use hostNetwork", at: pod.spec["hostNetwork"]?.location ?? pod.spec.location
        ).mitigated(
          by: [.etcd, .kubeAPIServer].contains(component.program)
            ? nil : "it may work while the pod network is up"), as: "hostNetwork")
    }
    if let policy = pod.spec["restartPolicy"], policy.text == "Never" {
      faults.add(
        Verdict.fails("is not restarted when it stops", at: policy.location), as: "restartPolicy")
    }
    for name in ["cpu", "memory"] {
      guard let request = container.request(name), let limit = container.limit(name),
        request > limit
      else { continue }
      faults.add(
        Verdict.fails(
          "requests more \(name.asResourceName) than its limit, so the kubelet rejects its pod",
          at: container.resources["limits"][name]?.location,
          fix: "Raise the limit to at least the request."), as: name)
    }
    if let other = Program(rawValue: image.baseName), other != component.program {
      faults.add(
        Verdict.fails("runs the \(other.rawValue) image", at: container.imageLocation), as: "image")
    }
    return faults.verdict ?? .passing(on: [pod.spec["hostNetwork"], container.resources["limits"]])
  }
}
