import Inventory
import Kubernetes
import Text
import YAML

extension Network {
  static let pluginOnHostNetwork = Rule(
    "network/plugin-on-host-network",
    title: "The network plugin and kube-proxy run on the host network",
    problem: "Network plugin or kube-proxy cannot set up its node",
    severity: .high, urgency: .broken,
    why: """
      These components set up the node's network. Without hostNetwork, the plugin waits for the \
      network it should create, and kube-proxy's rules apply only inside its own pod. With a wrong \
      node name, kube-proxy does not find its local endpoints.
      """,
    fix: "Set hostNetwork: true in the pod spec.",
    needs: [.manifests],
    examples: """
      # passes
      -- DaemonSet kube-proxy --
      spec.template.spec.hostNetwork: true
      spec.template.spec.containers:
      - name: kube-proxy
        image: registry.k8s.io/kube-proxy:v1.34.1
        command: [kube-proxy, --hostname-override=$(NODE_NAME)]
        env: [{name: NODE_NAME, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}]
      # fails
      -- DaemonSet kube-proxy --
      spec.template.spec.hostNetwork: ↓false
      spec.template.spec.containers:
      - name: kube-proxy
        image: registry.k8s.io/kube-proxy:v1.34.1
        command: [kube-proxy, --hostname-override=$(NODE_NAME)]
        env: [{name: NODE_NAME, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}]
      """,
    further: """
      # fails: this is the name of the pod
      -- DaemonSet kube-proxy --
      spec.template.spec.hostNetwork: true
      spec.template.spec.containers:
      - name: kube-proxy
        image: registry.k8s.io/kube-proxy:v1.34.1
        command: [kube-proxy, --hostname-override=$(NODE_NAME)]
        env: [{name: NODE_NAME, valueFrom: {fieldRef: {fieldPath: ↓metadata.name}}}]
      # not applicable: without capabilities, it is a tool from the same image
      -- DaemonSet flows --
      spec.template.spec.containers:
      - {name: a, image: "quay.io/cilium/cilium:v1.18.0", securityContext: {capabilities: {drop: [ALL]}}}
      """,
    judging: \.networkDaemons
  ) { daemon, _ in
    let template = daemon.template
    if daemon.isPartial || template.running.allSatisfy(\.rests) || daemon.isForWindows
      || template.spec["hostNetwork"].isUnknown
    {
      return .notApplicable
    }
    if !template.hostNetwork {
      return .fails("does not use hostNetwork", at: template.spec["hostNetwork"]?.location)
    }
    for container in template.running {
      guard let name = container.settings.first(where: { $0.name == "hostname-override" })?.value
      else { continue }
      let source = container.environment.first { "$(\($0["name"]?.text ?? ""))" == name }?[
        "valueFrom"]["fieldRef"]["fieldPath"]
      if source?.text == "metadata.name" {
        return .fails(
          "uses its pod name as its node name", at: source?.location,
          fix: "Set the variable from the spec.nodeName field.")
      }
    }
    return .passes
  }
}
