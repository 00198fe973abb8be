import Flags
import Inventory

extension TLS {
  static let rootCAFile = Rule(
    "tls/root-ca-file",
    title: "Pods receive the API server's CA",
    problem: "Pods do not receive the API server's CA",
    severity: .medium,
    why: """
      Without --root-ca-file, pods may receive a wrong or empty CA (kube-root-ca.crt) and be \
      unable to verify the API server. The controller manager falls back to the CA data in its own \
      kubeconfig, if any.
      """,
    fix: Fix(
      """
      Set --root-ca-file on kube-controller-manager to the cluster CA certificate (ca.crt).
      """,
      .set("root-ca-file")),
    aliases: ["CIS 1.3.5", "C-0148", "KCV-0037", "CKV_K8S_111", "controller_service_account_ca"],
    needs: [.controllerManager],
    examples: """
      # passes
      cp-1$ kube-controller-manager --root-ca-file=/etc/kubernetes/pki/ca.crt
      # fails
      cp-1$ ↓kube-controller-manager --leader-elect=true
      """,
    judging: \.controllerManagers
  ) { manager, _ in
    manager.has("root-ca-file")
      ? .passes : manager.verdictOnAbsence(.fails("has no --root-ca-file"))
  }
}
