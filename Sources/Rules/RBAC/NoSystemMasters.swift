import Certificates
import Inventory
import Kubernetes
import Text
import YAML

extension RBAC {
  static let noSystemMasters = Rule(
    "rbac/no-system-masters",
    title: "The system:masters group is not used",
    problem: "system:masters is in use",
    severity: .medium,
    why: """
      Members of system:masters bypass authorization, so no change to roles or bindings can limit \
      their access. A client certificate with this group cannot be revoked before it expires.
      """,
    fix: """
      Issue administrator certificates with a group that has its own ClusterRoleBinding, such as \
      kubeadm:cluster-admins. Keep super-admin.conf in a safe place off the cluster's hosts, for \
      emergencies only.
      """,
    aliases: ["CIS 5.1.7", "KSV-0123", "C-0246"],
    examples: """
      # fails
      -- ClusterRoleBinding team --
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: tenant-admin}
      subjects:
      - kind: Group
        name: ↓system:masters
      # passes
      -- ClusterRoleBinding team --
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}
      subjects: [{kind: Group, name: administrators}]
      """,
    further: """
      # passes: Kubernetes creates this binding
      -- ClusterRoleBinding cluster-admin --
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}
      subjects: [{kind: Group, name: system:masters}]
      # fails
      -- ConfigMap kube-system/aws-auth --
      data:
        mapUsers: |
          - userarn: arn:aws:iam::111122223333:user/ana
            groups: [↓system:masters]
      # fails
      -- ConfigMap kube-system/aws-auth --
      data.mapRoles: ↓"- {rolearn: developers, username: '{{SessionName}}', groups: [system:masters]}"
      """,
    judging: \.mastersGrants
  ) { grant, _ in
    guard let place = grant.place else { return .passes }
    // The list in aws-auth has variables of its own, such as {{SessionName}}.
    return .fails(grant.message, at: place, fix: grant.fix, whateverValue: true)
  }
}

extension Cluster {
  /// All bindings, and all kubeconfig users that have a client certificate.
  fileprivate var mastersGrants: [MastersGrant] {
    let users = kubeconfigs.flatMap { kubeconfig in
      kubeconfig.users.compactMap { user in
        let certificate = user.certificates.first ?? certificate(of: user, in: kubeconfig)
        return certificate.map { MastersGrant(user: user, certificate: $0, of: kubeconfig) }
      }
    }
    let ofEKS = objects("ConfigMap", named: "aws-auth").map(MastersGrant.init(mapping:))
    return bindings.map(MastersGrant.init(binding:)) + users + ofEKS
  }

  /// The certificate in the file that a kubeconfig user refers to.
  private func certificate(of user: Kubeconfig.User, in kubeconfig: Kubeconfig) -> Certificate? {
    guard user.certificateFile != nil else { return nil }
    let name = "user \(user.name) of \(kubeconfig.fileName)"
    return certificateRoles.first { $0.kubeconfig == kubeconfig.key && $0.purpose == name }?
      .use.certificate
  }
}

/// A binding, a client certificate or a mapping that may contain the group system:masters.
private struct MastersGrant: Subject {
  let title: String
  let location: Location
  let apiObject: Object?
  let hostName: String?
  /// Where the group is; nil if it is not there or is there by default.
  let place: Location?
  let message: String
  var fix: Fix?

  /// The ConfigMap in which EKS looks up the groups of IAM users and roles.
  init(mapping: Object) {
    (title, location, apiObject, hostName) = (mapping.title, mapping.location, mapping, nil)
    place =
      mapping.node["data"].entries.map(\.value).first { list in
        (list.text ?? "").pieces("\n").contains { $0.prefix { $0 != "#" }.holds("system:masters") }
      }?.location.narrowed(toLineWith: ["system:masters"])
    message = "maps IAM users or roles to system:masters, whose members bypass authorization"
    fix = """
      First bind your own group to the role that these users need, and add that group to the \
      mapping. Or create EKS access entries with an access policy. An entry overrides aws-auth \
      immediately, so change your own access last. Check that the users still have access, then \
      remove system:masters.
      """
  }

  init(binding: Binding) {
    title = binding.object.title
    location = binding.object.location
    apiObject = binding.object
    hostName = nil
    let isDefault = binding.object.name == "cluster-admin" && binding.roleName == "cluster-admin"
    place =
      isDefault ? nil : binding.subjects.first { $0.group == "system:masters" }?.location
    message = "refers to system:masters, whose members bypass authorization"
    fix = "Remove system:masters from the subjects. Its members have full access without a binding."
  }

  init(user: Kubeconfig.User, certificate: Certificate, of kubeconfig: Kubeconfig) {
    title = "user \(user.name) of \(kubeconfig.fileName)"
    location = user.location
    apiObject = nil
    hostName = kubeconfig.host
    let isMaster = certificate.subject.organizations.contains("system:masters")
    place = isMaster ? user.certificateLocation ?? user.location : nil
    message = "has a client certificate with the group system:masters"
  }
}
