import Flags
import Inventory
import Text

extension APIServer {
  static let auditLog = Rule(
    "apiserver/audit-log",
    title: "The API server writes an audit log",
    problem: "No audit log",
    severity: .high, urgency: .other,
    why: """
      Without an audit log, you cannot find out who deleted a namespace, read a Secret or ran a \
      command in a pod. The API server needs both a policy and a destination: with only one of \
      them, it records nothing. Mounts are needed only if it runs in a pod. If it does not run as \
      root, its user must own the log directory.
      """,
    fix: Fix(
      """
      Write an audit policy; one rule with level: Metadata is a start. Mount it and a writable log \
      directory (kubeadm: apiServer.extraVolumes), or the API server will not start. Then set \
      --audit-policy-file and --audit-log-path (kubeadm: apiServer.extraArgs). Unless the log is \
      limited already, set --audit-log-maxage=30, --audit-log-maxbackup=10 and \
      --audit-log-maxsize=100 in the same place.
      """,
      .set("audit-policy-file"),
      .set("audit-log-path"),
      with: [
        // Without roles the file is on all nodes: since kops 1.26, fileAssets lose the role Master, and
        // before they know no ControlPlane (kops pkg/apis/kops/v1alpha2/conversion.go, issue 15264).
        // Every release mounts this directory (docs/cluster_spec.md, "Audit Logging").
        .kops: """
        Add an audit policy to the Cluster's spec.fileAssets. Omit the roles field, and set path: \
        /srv/kubernetes/kube-apiserver/audit/policy-config.yaml. In spec.kubeAPIServer, set \
        auditPolicyFile to that path, auditLogPath to /var/log/kube-apiserver-audit.log, \
        auditLogMaxAge: 30, auditLogMaxBackups: 10 and auditLogMaxSize: 100. To use a webhook \
        instead of a log file, set auditWebhookConfigFile to a file in the policy's directory. \
        Then run kops update cluster --yes and kops rolling-update cluster --yes. nodeup mounts \
        both directories.
        """,
        // kubespray roles/kubernetes/control-plane/defaults/main/main.yml.
        .kubespray: """
        Set kubernetes_audit: true and audit_log_maxbackups: 10 in group_vars. Kubespray writes a \
        policy and mounts it along with the log directory. To use your own rules, set \
        audit_policy_custom_rules. Then run ansible-playbook upgrade-cluster.yml with the current \
        kube_version.
        """,
        // k3s runs the API server in its own process, so there is nothing to mount.
        .k3s: """
        Write an audit policy to /var/lib/rancher/k3s/server/audit.yaml on each server; one rule \
        with level: Metadata is a start. In kube-apiserver-arg of /etc/rancher/k3s/config.yaml, set \
        audit-policy-file to that path, and set audit-log-path, audit-log-maxage=30, \
        audit-log-maxbackup=10 and audit-log-maxsize=100. Then run systemctl restart k3s on one \
        host at a time.
        """,
        // rke2 pkg/executor/staticpod/staticpod.go.
        .rke2: """
        Write an audit policy to /etc/rancher/rke2/audit-policy.yaml and set audit-policy-file to \
        that path in /etc/rancher/rke2/config.yaml. Then run systemctl restart rke2-server on one \
        host at a time. RKE2 mounts the policy and writes the log to server/logs/audit.log.
        """,
      ]),
    aliases: [
      "CIS 1.2.16", "CIS 3.2.1", "C-0067", "C-0130", "C-0160", "KCV-0019", "CKV_K8S_91",
      "api_server_audit_log_path", "audit_logging_enabled",
    ],
    needs: [.apiServer],
    examples: """
      # passes
      cp-1$ kube-apiserver --audit-policy-file=/etc/kubernetes/audit.yaml \
      --audit-log-path=/var/log/kubernetes/audit.log
      # fails
      cp-1$ ↓kube-apiserver --secure-port=6443
      """,
    further: """
      # passes
      cp-1$ kube-apiserver --audit-policy-file=/etc/kubernetes/audit.yaml \
      --audit-webhook-config-file=/etc/kubernetes/audit-webhook.conf
      # fails
      cp-1$ ↓kube-apiserver --audit-log-path=/var/log/kubernetes/audit.log
      # fails
      cp-1$ ↓kube-apiserver --audit-policy-file=/etc/kubernetes/audit.yaml
      # not assessed: the flags are in the file of --openshift-config
      -- Deployment hosted/kube-apiserver --
      spec.template.spec.containers:
      - name: kube-apiserver
        image: registry.example/hyperkube:4.20
        command: [hyperkube, kube-apiserver, --openshift-config=/etc/config.json]
      # not assessed: the policy of the profile records nothing until someone changes it
      -- hosts/s1/etc/rancher/rke2/config.yaml --
      profile: cis
      # not assessed: Ansible fills in the switch
      -- inventory/prod/group_vars/k8s_cluster/k8s-cluster.yml --
      kube_network_plugin: calico
      kube_service_addresses: 10.233.0.0/18
      kube_pods_subnet: 10.233.64.0/18
      kubernetes_audit: "{{ audit }}"
      """,
    judging: \.apiServers
  ) { server, cluster in
    let policy = server["audit-policy-file"]
    let sinks = ["audit-log-path", "audit-webhook-config-file"].filter {
      server.has($0) && server[$0].value != "/dev/null"
    }
    switch (server.has("audit-policy-file"), sinks.first) {
    case (true, .some):
      // The policy that RKE2 writes for its CIS profile records nothing (pkg/podtemplate/utils.go).
      if cluster.installer == .rke2, server.source == .installer, cluster.auditPolicies.isEmpty,
        policy.location.offset == server.location.offset
      {
        return .notAssessed(missing: .other("the RKE2 audit policy"))
      }
      return .passes
    case (true, nil) where server.has("audit-log-path"):
      return .fails(
        "writes its audit log to /dev/null", at: server["audit-log-path"].location,
        fix:
          "Mount a writable log directory, and then set --audit-log-path to a file in it. Limit its size with --audit-log-maxsize and --audit-log-maxbackup."
      )
    case (true, nil):
      return server.verdictOnAbsence(
        .fails(
          "has an audit policy but no destination for the log, so it records nothing",
          related: [Related("the audit policy", at: policy.location)]))
    case (false, .some(let sink)):
      return server.verdictOnAbsence(
        .fails(
          "has --\(sink) but no --audit-policy-file, so it records nothing",
          related: [Related("the destination", at: server[sink].location)]))
    case (false, nil):
      return server.verdictOnAbsence(
        .fails("writes no audit log: --audit-policy-file and --audit-log-path are not set"))
    }
  }
}
