import Inventory
import Kubernetes
import Text
import YAML

extension RBAC {
  static let mappedNodeRoles = Rule(
    "rbac/mapped-node-roles",
    title: "Node IAM roles are in aws-auth",
    problem: "Nodes use an IAM role that the cluster does not recognize",
    severity: .high, urgency: .broken,
    why: """
      EKS looks up the IAM role of a node in the aws-auth ConfigMap. If the role is not there, the \
      kubelets cannot authenticate: new nodes do not join, and existing ones become NotReady. \
      Deleting the last managed node group with the same role removes its entry.
      """,
    fix: """
      Put the role's ARN, without a path, in mapRoles with the username \
      system:node:{{EC2PrivateDNSName}} and the groups system:bootstrappers and system:nodes, or \
      create an EKS access entry of type EC2_LINUX for it. If such an entry exists outside the \
      input, waive the finding.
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
      # fails, mitigated: a node has joined all the same
      -- ConfigMap kube-system/aws-auth --
      data.mapRoles: "[]"
      -- node.yaml --
      apiVersion: v1
      kind: Node
      metadata: {name: a, labels: {karpenter.k8s.aws/ec2nodeclass: default}}
      status: {conditions: [{type: Ready, status: "True"}]}
      """,
    further: """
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
      # fails: the entry for Fargate has a variable of the authenticator
      -- ConfigMap kube-system/aws-auth --
      data.mapRoles: |
        - rolearn: arn:aws:iam::111122223333:role/fargate
          username: system:node:{{SessionName}}
          groups: [system:bootstrappers, system:nodes, system:node-proxier]
      # fails
      -- no karpenter.yaml --
      -- ConfigMap kube-system/aws-auth --
      data.mapRoles: ↓"- {rolearn: nodes, username: 'system:node:{{EC2PrivateDNSName}}', groups: []}"
      # fails
      -- no karpenter.yaml --
      -- ConfigMap kube-system/aws-auth --
      data.mapRoles: "[]"
      -- cluster.yaml --
      apiVersion: eksctl.io/v1alpha5
      kind: ClusterConfig
      metadata: {name: shop}
      accessConfig: {authenticationMode: CONFIG_MAP}
      nodeGroups: [{name: a, iam: {instanceRoleARN: ↓"arn:aws:iam::111122223333:role/nodes"}}]
      # passes: one of two entries has no path
      -- ConfigMap kube-system/aws-auth --
      data.mapRoles: |
        - {rolearn: "arn:aws:iam::111122223333:role/eks/KarpenterNodeRole-shop", groups: [system:nodes]}
        - {rolearn: "arn:aws:iam::111122223333:role/KarpenterNodeRole-shop", groups: [system:nodes]}
      """,
    judging: \.givenRoles
  ) { given, cluster in
    let (object, written) = (given.object, given.role)
    guard let map = cluster.awsAuth, !cluster.hasAccessEntries, let stream = mappedRoles(in: map)
    else { return .notApplicable }
    if object === map {
      return verdict(onNodesOf: map, stream, hasClasses: !cluster.objects("EC2NodeClass").isEmpty)
    }
    guard let written, let role = written.text, !hasPlaceholder(role) else { return .notApplicable }
    let related = [Related("aws-auth", at: map.location)]
    if !stream.errors.isEmpty {
      return .fails(
        "uses the IAM role \(role), but mapRoles in aws-auth is not valid YAML",
        at: written.location,
        related: related)
    }
    let entries = stream.documents.first.items
    let same = entries.filter { name(ofRole: $0["rolearn"]?.text ?? "") == name(ofRole: role) }
    // A role with a path is often listed twice, with and without it.
    let own = same.first { $0["rolearn"]?.text?.pieces("/").count == 2 } ?? same.first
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
        "gives its nodes the IAM role \(role), which aws-auth maps with a path, so EKS ignores the entry",
        at: written.location, related: related)
    }
    let groups = own["groups"].items.compactMap(\.text)
    // Such an entry is reported at the ConfigMap.
    if own["username"]?.text?.hasPrefix("system:node:") == true, !groups.contains("system:nodes") {
      return .notApplicable
    }
    return groups.contains("system:nodes")
      ? .passes
      : .fails(
        "gives its nodes the IAM role \(role), which aws-auth does not map to system:nodes",
        at: written.location, related: related)
  }

  /// nil if somebody has yet to fill in a part. The authenticator fills in its own variables.
  private static func mappedRoles(in map: Object) -> Stream? {
    let variables = [
      "EC2PrivateDNSName", "SessionName", "SessionNameRaw", "AccountID", "AccessKeyID",
    ]
    let text = variables.reduce(map.node["data"]["mapRoles"]?.text ?? "") {
      $0.replacing("{{\($1)}}", with: $1)
    }
    return hasPlaceholder(text) ? nil : Stream(reading: SourceFile(path: map.file.path, text: text))
  }

  /// The name of the user tells that a role is for nodes, whatever creates them.
  private static func verdict(onNodesOf map: Object, _ stream: Stream, hasClasses: Bool) -> Verdict
  {
    let entries = stream.documents.first.items.filter {
      $0["username"]?.text?.hasPrefix("system:node:") == true
    }
    let arns = entries.compactMap { $0["rolearn"]?.text }
    let plain = Set(arns.filter { $0.pieces("/").count == 2 }.map(name(ofRole:)))
    if let arn = arns.first(where: { $0.pieces("/").count > 2 && !plain.contains(name(ofRole: $0)) }
    ),
      !hasClasses
    {
      return .fails(
        "maps the node role \(name(ofRole: arn)) with a path, so EKS ignores the entry",
        at: map.node["data"]["mapRoles"]?.location,
        fix: "Remove the path from the role's ARN.",
        whateverValue: true)
    }
    let wrong = entries.filter { !$0["groups"].items.contains { $0.text == "system:nodes" } }
      .map { String(name(ofRole: $0["rolearn"]?.text ?? "")) }
    if wrong.isEmpty { return entries.isEmpty ? .notApplicable : .passes }
    return .fails(
      "maps node roles without the group system:nodes: \(wrong.firstNames)",
      at: map.node["data"]["mapRoles"]?.location,
      fix: "Add system:nodes to each role's groups.",
      whateverValue: true)
  }

  /// `node` of `arn:aws:iam::1:role/path/node`.
  private static func name(ofRole role: String) -> Substring {
    role.lastPiece("/")
  }
}

/// What gives nodes an IAM role, or aws-auth itself.
private struct GivenRole: ObjectSubject {
  let object: Object
  var role: Node?
}

extension Cluster {
  fileprivate var awsAuth: Object? {
    objects("ConfigMap", named: "aws-auth").first { $0.namespace ?? "kube-system" == "kube-system" }
  }

  fileprivate var givenRoles: [GivenRole] {
    var found = objects("EC2NodeClass", group: "karpenter.k8s.aws").map {
      GivenRole(object: $0, role: $0.spec["role"])
    }
    // In its other modes, eksctl creates access entries.
    for plan in objects("ClusterConfig") + configurations("ClusterConfig")
    where plan.node["accessConfig"]["authenticationMode"]?.text == "CONFIG_MAP" {
      for group in plan.node["nodeGroups"].items + plan.node["managedNodeGroups"].items {
        found.append(GivenRole(object: plan, role: group["iam"]["instanceRoleARN"]))
      }
    }
    if let map = awsAuth { found.append(GivenRole(object: map)) }
    return found
  }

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
    !objects("AccessEntry").isEmpty || inputs.terraformAdmitsNodes
      || (objects("ClusterConfig") + configurations("ClusterConfig")).contains {
        $0.node["accessConfig"]["accessEntries"] != nil
          || $0.node["accessConfig"]["authenticationMode"]?.text == "API"
      }
  }
}
