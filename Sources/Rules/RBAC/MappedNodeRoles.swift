import Inventory
import Kubernetes
import Text
import YAML

extension RBAC {
  static let mappedNodeRoles = Rule(
    "rbac/mapped-node-roles",
    title: "The IAM roles of Karpenter's nodes are in aws-auth",
    problem: "Nodes use an IAM role that the cluster does not know",
    severity: .high,
    why: """
      EKS looks up the IAM role of a node in the ConfigMap aws-auth. If the role is not there, the \
      kubelets cannot authenticate: new nodes do not join, and existing ones become NotReady. \
      Deleting the last managed node group with the same role removes its entry.
      """,
    fix: """
      Add the role to mapRoles with the username system:node:{{EC2PrivateDNSName}} and the groups \
      system:bootstrappers and system:nodes, or create an EKS access entry of type EC2_LINUX for it. \
      If such an entry exists outside the input, waive the finding (see kready explain \
      rbac/mapped-node-roles).
      """,
    examples: """
      -- karpenter.yaml --
      apiVersion: karpenter.k8s.aws/v1
      kind: EC2NodeClass
      metadata: {name: default}
      spec: {role: ↓KarpenterNodeRole-shop}
      # passes
      -- ConfigMap kube-system/aws-auth --
      data.mapRoles: |
        - rolearn: arn:aws:iam::111122223333:role/KarpenterNodeRole-shop
          username: system:node:{{EC2PrivateDNSName}}
          groups: [system:bootstrappers, system:nodes]
      # fails
      -- ConfigMap kube-system/aws-auth --
      data.mapRoles: |
        - rolearn: arn:aws:iam::111122223333:role/admin
          username: admin
          groups: [system:masters]
      # fails: the role is not one of nodes
      -- ConfigMap kube-system/aws-auth --
      data.mapRoles: |
        - rolearn: arn:aws:iam::111122223333:role/KarpenterNodeRole-shop
          username: karpenter
          groups: [viewers]
      # fails: EKS never finds an ARN with a path
      -- ConfigMap kube-system/aws-auth --
      data.mapRoles: |
        - rolearn: arn:aws:iam::111122223333:role/nodes/KarpenterNodeRole-shop
          username: system:node:{{EC2PrivateDNSName}}
          groups: [system:bootstrappers, system:nodes]
      # not applicable: access entries map the roles
      -- input.yaml --
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: other, namespace: kube-system}
      # fails, mitigated: a node has joined all the same
      -- ConfigMap kube-system/aws-auth --
      data.mapRoles: "[]"
      -- node.yaml --
      apiVersion: v1
      kind: Node
      metadata: {name: a, labels: {karpenter.k8s.aws/ec2nodeclass: default}}
      status: {conditions: [{type: Ready, status: "True"}]}
      """,
    judging: \.nodeClasses
  ) { object, cluster in
    let map = cluster.objects("ConfigMap", group: "").first {
      $0.name == "aws-auth" && $0.namespace ?? "kube-system" == "kube-system"
    }
    guard let map, let written = object.spec["role"], let role = written.text,
      !hasPlaceholder(role), !cluster.hasAccessEntries
    else { return .notApplicable }
    let related = [Related("aws-auth", at: map.location)]
    let roles = map.node["data"]["mapRoles"]
    let text = roles?.text ?? ""
    if hasPlaceholder(text.replacing("{{EC2PrivateDNSName}}", with: "")) { return .notApplicable }
    let stream = Stream(reading: SourceFile(path: map.file.path, text: text))
    if !stream.errors.isEmpty {
      return .fails(
        "uses the IAM role \(role), but mapRoles in aws-auth is not valid YAML",
        at: written.location,
        related: related)
    }
    let entries = stream.documents.first.items
    let own = entries.first { name(ofRole: $0["rolearn"]?.text ?? "") == name(ofRole: role) }
    guard let own else {
      return .fails(
        "gives its nodes the IAM role \(role), which aws-auth does not map", at: written.location,
        related: related
      ).mitigated(
        by: cluster.hasReadyNode(of: object)
          ? "a node of this class is ready, so an access entry may exist" : nil)
    }
    // AWS documentation, "Add IAM principals to your Amazon EKS cluster": an ARN with a path is
    // never found.
    if let arn = own["rolearn"]?.text, arn.pieces("/").count > 2 {
      return .fails(
        "gives its nodes the IAM role \(role), which aws-auth maps with a path that EKS ignores",
        at: written.location, related: related)
    }
    let groups = own["groups"].items.compactMap(\.text)
    return groups.contains("system:nodes")
      ? .passes
      : .fails(
        "gives its nodes the IAM role \(role), which aws-auth does not map to system:nodes",
        at: written.location, related: related)
  }

  /// `node` of `arn:aws:iam::1:role/path/node`.
  private static func name(ofRole role: String) -> Substring {
    role.lastPiece("/")
  }
}

extension Cluster {
  fileprivate var nodeClasses: [Object] { objects("EC2NodeClass", group: "karpenter.k8s.aws") }

  fileprivate func hasReadyNode(of nodeClass: Object) -> Bool {
    objects("Node", group: "").contains { machine in
      machine.labels["karpenter.k8s.aws/ec2nodeclass"] == nodeClass.name
        && machine.node["status"]["conditions"].items.contains {
          $0["type"]?.text == "Ready" && $0["status"]?.text == "True"
        }
    }
  }

  /// Whether something in the input makes EKS access entries, which replace aws-auth.
  fileprivate var hasAccessEntries: Bool {
    !objects("AccessEntry").isEmpty
      || (objects("ClusterConfig") + configurations("ClusterConfig")).contains {
        $0.node["accessConfig"]["accessEntries"] != nil
          || $0.node["accessConfig"]["authenticationMode"]?.text == "API"
      }
  }
}
