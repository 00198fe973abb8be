import Inventory
import Kubernetes
import Text
import YAML

extension APIServer {
  static let limitedAccess = Rule(
    "apiserver/limited-access",
    title: "Only selected networks can reach the API server and SSH",
    problem: "API server or SSH is open to the internet",
    severity: .medium,
    why: """
      If the API server or SSH is open to the internet, an attacker anywhere needs only one \
      unpatched vulnerability or leaked kubeconfig to get in.
      """,
    fix: """
      Allow only the networks of your users and pipelines. With kops, set spec.kubernetesApiAccess \
      and spec.sshAccess; with Cluster API on AWS, set controlPlaneLoadBalancer.ingressRules.
      """,
    aliases: [
      "C-0227", "C-0228", "C-0247", "C-0252", "check_endpoint_public_access",
      "Limit control plane endpoint access",
    ],
    examples: """
      # passes
      apiVersion: kops.k8s.io/v1alpha2
      kind: Cluster
      metadata: {name: prod.example.com}
      spec:
        kubernetesApiAccess: [203.0.113.0/24]
      # fails
      apiVersion: kops.k8s.io/v1alpha2
      kind: Cluster
      metadata: {name: prod.example.com}
      spec:
        kubernetesApiAccess: [↓0.0.0.0/0]
      # fails, mitigated: the hosts have no public addresses
      apiVersion: kops.k8s.io/v1alpha2
      kind: Cluster
      metadata: {name: prod.example.com}
      spec:
        sshAccess: [↓0.0.0.0/0]
        subnets: [{name: a, type: Private}, {name: b, type: Utility}]
      """,
    further: """
      # passes: an internal load balancer is not reachable from the internet
      apiVersion: kops.k8s.io/v1alpha2
      kind: Cluster
      metadata: {name: prod.example.com}
      spec:
        kubernetesApiAccess: [0.0.0.0/0]
        api: {loadBalancer: {type: Internal}}
      # fails
      apiVersion: kops.k8s.io/v1alpha2
      kind: Cluster
      metadata: {name: prod.example.com}
      spec:
        kubernetesApiAccess: [↓0.0.0.0/0]
        sshAccess: [0.0.0.0/0]
      # fails
      apiVersion: kops.k8s.io/v1alpha2
      kind: Cluster
      metadata: {name: prod.example.com}
      spec:
        kubernetesApiAccess: [203.0.113.0/24]
        sshAccess: [↓"::/0"]
      """,
    judging: \.kopsClusters
  ) { cluster, inputs in
    let spec = cluster.spec
    let balancer = spec["api"]["loadBalancer"] ?? spec["topology"]["api"]
    let isInternal = balancer["type"]?.text == "Internal"
    // In v1alpha3, the list is spec.api.access.
    let access = spec["kubernetesApiAccess"].items + spec["api"]["access"].items
    let open = access.first { !isInternal && $0.text?.hasSuffix("/0") == true }
    let ssh = spec["sshAccess"].items.first { $0.text?.hasSuffix("/0") == true }
    switch (open, ssh) {
    case (let open?, let ssh?):
      return .fails(
        "exposes the API server and SSH to the internet", at: open.location,
        related: [Related("the SSH setting", at: ssh.location)])
    case (let open?, nil):
      return .fails("exposes the API server to the internet", at: open.location)
    case (nil, let ssh?):
      let types = spec["subnets"].items.map { $0["type"]?.text ?? "" }
      let hasBastion =
        spec["topology"]["bastion"] != nil
        || inputs.configurations("InstanceGroup").contains { $0.spec["role"]?.text == "Bastion" }
      let isPrivate = types.contains("Private") && Set(types).isSubset(of: ["Private", "Utility"])
      return .fails("exposes SSH to the internet", at: ssh.location)
        .mitigated(by: isPrivate && !hasBastion ? "its subnets are private, with no bastion" : nil)
    case (nil, nil): return .passes
    }
  }
}
