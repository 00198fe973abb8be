import Inventory
import Kubernetes
import Text

extension Backup {
  static let recordedInstallation = Rule(
    "backup/recorded-installation",
    title: "The cluster is installed from a saved configuration",
    problem: "No installation configuration",
    severity: .medium,
    why: """
      A control plane that was set up by hand takes too long to rebuild in an emergency, because \
      no one knows all the steps.
      """,
    fix: """
      Keep the systemd units and the host configuration in version control. Then build a new \
      cluster with kubeadm, kops, Kubespray, Talos or Cluster API, and move the workloads to it. \
      Do not run an installer on the existing hosts.
      """,
    needs: [.controlPlane],
    examples: """
      # passes
      cp-1$ kube-apiserver --proxy-client-cert-file=/etc/kubernetes/pki/front-proxy-client.crt
      -- ClusterConfiguration --
      kubernetesVersion: v1.35.2
      # fails
      -- hosts/cp-1/etc/systemd/system/kube-apiserver.service --
      [Service]
      ExecStart=↓/usr/local/bin/kube-apiserver --v=2
      """,
    further: """
      # passes: Argo CD applies the configuration from a repository
      cp-1$ kube-apiserver --v=2
      -- application.yaml --
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: platform, namespace: argocd}
      spec: {source: {repoURL: https://git.example/platform, path: clusters/prod}}
      # not assessed: installed with kubeadm, but its configuration is missing
      cp-1$ kube-apiserver --proxy-client-cert-file=/etc/kubernetes/pki/front-proxy-client.crt
      """,
    judging: \.installation
  ) { _, cluster in
    if cluster.hasInstallerConfiguration || cluster.isAppliedFromGit { return .passes }
    guard cluster.installers.map(\.installer) == [.systemd], let sign = cluster.installers.first
    else {
      return .notAssessed(
        missing: .other(
          "the installer configuration (kubeadm-config.yaml, a kops Cluster, …)"))
    }
    return .fails(
      "has no installer configuration, only \(sign.evidence)", at: sign.location)
  }
}

extension Cluster {
  fileprivate var installation: [WholeCluster] {
    asWhole("the installation", at: controlPlaneHosts.first?.location)
  }

  /// Whether the configuration of an installer is among the inputs.
  fileprivate var hasInstallerConfiguration: Bool {
    configurations.contains { configuration in
      let group = configuration.group
      if group == "kubeadm.k8s.io" { return configuration.kind.hasSuffix("ClusterConfiguration") }
      return group == "kops.k8s.io" || group.isEmpty && configuration.apiVersion.isEmpty
    }
      || objects.contains {
        $0.group.hasSuffix("cluster.x-k8s.io") || $0.group == "machineconfiguration.openshift.io"
      }
  }

  /// Whether Argo CD or Flux applies the cluster's objects from a repository.
  fileprivate var isAppliedFromGit: Bool {
    !objects("Application", group: "argoproj.io").isEmpty
      || !objects("ApplicationSet", group: "argoproj.io").isEmpty
      || !objects("Kustomization", group: "kustomize.toolkit.fluxcd.io").isEmpty
  }
}
