import Inventory
import Kubernetes
import Text
import YAML

extension HA {
  static let replicatedAddOns = Rule(
    "ha/replicated-add-ons",
    title: "Ingress controllers, webhooks and other critical add-ons have two replicas",
    problem: "Critical add-on with one replica",
    severity: .high,
    why: """
      If an ingress controller or an admission webhook has only one replica, a single node failure \
      affects all applications. Incoming requests or changes to objects then fail.
      """,
    fix: fixForAddOns,
    needs: [.manifests],
    traits: [.availability],
    examples: """
      # passes
      -- Deployment front --
      spec.replicas: 2
      spec.template.spec:
        containers: [{name: front, image: "registry.k8s.io/ingress-nginx/controller:v1.12.1"}]
      # fails
      -- Deployment front --
      spec.replicas: ↓1
      spec.template.spec:
        containers: [{name: front, image: "registry.k8s.io/ingress-nginx/controller:v1.12.1"}]
      """,
    further: """
      # fails: the default is 1
      -- Deployment ↓front --
      spec.template.spec:
        containers: [{name: front, image: "ghcr.io/kyverno/kyverno:v1.12.1"}]
      # passes: a DaemonSet runs a pod on every node
      -- DaemonSet front --
      spec.template.spec:
        containers: [{name: front, image: "registry.k8s.io/ingress-nginx/controller:v1.12.1"}]
      # not applicable: turned off
      -- Deployment front --
      spec.replicas: 0
      spec.template.spec:
        containers: [{name: front, image: "registry.k8s.io/ingress-nginx/controller:v1.12.1"}]
      # not applicable: the only control-plane node cannot run two replicas
      -- Node cp-1 --
      metadata.labels: {node-role.kubernetes.io/control-plane: ""}
      -- Deployment front --
      spec.replicas: 1
      spec.template.spec:
        nodeSelector: {node-role.kubernetes.io/control-plane: ''}
        containers: [{name: front, image: "registry.k8s.io/ingress-nginx/controller:v1.12.1"}]
      # fails
      -- Node cp-1 --
      -- Deployment front --
      spec.replicas: ↓1
      spec.template.spec:
        containers: [{name: front, image: "registry.k8s.io/ingress-nginx/controller:v1.12.1"}]
      # not applicable: not a known add-on
      -- Deployment front --
      spec.replicas: 1
      spec.template.spec:
        containers: [{name: front, image: "registry.example/controller:v1.12.1"}]
      # not applicable: no request goes through Contour's provisioner
      -- Deployment front --
      spec.replicas: 1
      spec.template.spec.containers:
      - name: front
        image: ghcr.io/projectcontour/contour:v1.33.0
        command: [contour]
        args: [gateway-provisioner, --enable-leader-election]
      # not applicable: applications run without metrics
      -- Deployment front --
      spec.replicas: 1
      spec.template.spec:
        containers: [{name: front, image: "registry.k8s.io/metrics-server/metrics-server:v1.12.1"}]
      # not applicable: Gatekeeper's audit serves no webhook
      -- Deployment front --
      spec.replicas: 1
      spec.template.spec.containers:
      - {name: a, image: "openpolicyagent/gatekeeper:v3.20.0", args: [--operation=audit]}
      # fails: it also serves the webhook
      -- Deployment front --
      spec.replicas: ↓1
      spec.template.spec.containers:
      - name: a
        image: openpolicyagent/gatekeeper:v3.20.0
        args: [--operation=audit, --operation=webhook]
      # fails: the DaemonSet selects one node
      -- DaemonSet front --
      spec.template.spec:
        nodeSelector: {kubernetes.io/hostname: ↓w-1}
        containers: [{name: front, image: "traefik:v3.5.0"}]
      """,
    judging: \.workloads, where: concerns
  ) { workload, cluster in
    replication(of: workload, as: workload.criticalAddOn, in: cluster)
  }

  private static func concerns(_ workload: Workload, in _: Cluster) -> Bool {
    workload.criticalAddOn != nil && !workload.onlyDelaysChanges
  }
}

extension Workload {
  /// Whether its pods can run only on control-plane nodes.
  var asksForControlPlane: Bool {
    let selection = NodeSelection(template)
    let common = ["kubernetes.io/os": "linux"]
    if selection.wants(name: "", labels: common) { return false }
    return ["", "true"].contains { value in
      let roles = [
        "node-role.kubernetes.io/control-plane": value, "node-role.kubernetes.io/master": value,
      ]
      return selection.wants(name: "", labels: common.merging(roles) { a, _ in a })
    }
  }

  /// Whether it is an add-on without which running pods keep serving, and most new ones start.
  var onlyDelaysChanges: Bool {
    [Self.storage, Self.cloud, Self.certificates].contains(criticalAddOn)
  }
}
