import Engine
import Testing

@Suite struct PermittedCommandsTests {
  private func messages(_ script: String, rules: String = "", pod: String = "") throws -> [String] {
    let text = """
      apiVersion: batch/v1
      kind: Job
      metadata: {name: task, namespace: shop}
      spec:
        template:
          spec:
            serviceAccountName: task
            \(pod)
            containers:
            - name: a
              command: [/bin/sh, -ec]
              args:
              - |
                \(script)
      ---
      {apiVersion: v1, kind: ServiceAccount, metadata: {name: task, namespace: shop}}
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: Role
      metadata: {name: task, namespace: shop}
      rules: [{apiGroups: [""], resources: [pods], verbs: [get, list]}, \(rules)]
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding
      metadata: {name: task, namespace: shop}
      roleRef: {kind: Role, name: task}
      subjects: [{kind: ServiceAccount, name: task, namespace: shop}]
      """
    return try Judged.failures("rbac/permitted-commands", text).map(\.message)
  }

  @Test(arguments: [
    ("kubectl exec db-0 -- pg_dump", "create pods/exec"),
    ("if ! kubectl logs web; then exit 1; fi", "get pods/log"),
    ("key=$(kubectl get secret a -o json | jq .data)", "get secrets"),
    ("kubectl -n mail get po", "get pods in namespace mail"),
    ("kubectl get pods && kubectl rollout restart deploy/web", "patch deployments"),
    ("kubectl delete -l app.kubernetes.io/name=web pod", "delete pods"),
    ("for a in $(kubectl get pods -A); do echo; done", "get pods in all namespaces"),
  ])
  func namesWhatIsMissing(script: String, request: String) throws {
    let found = try messages(script)
    #expect(found.count == 1 && found.allSatisfy { $0.hasSuffix("may not \(request)") }, "\(found)")
  }

  @Test(arguments: [
    "kubectl get pods -n $NS", "echo kubectl delete pod a", "# kubectl delete pod a",
    "kubectl create secret generic a --dry-run=client -o yaml", "kubectl get certificates",
    "kubectl --kubeconfig /etc/admin delete pod a", "kubectl version",
    "kubectl label pod a --list", "kubectl apply -f /manifests",
    "a=$(kubectl create secret $(cat /k) --dry-run=client)", "echo '$(kubectl get secret a)'",
    "kubectl patch deploy web --subresource=scale", "kubectl get --raw /readyz",
    "cat <<EOF\n          kubectl delete pod a\n          EOF",
    "kubectl delete pod a -s localhost:8001",
  ])
  func leavesAloneWhatMayWork(script: String) throws {
    #expect(try messages(script) == [])
  }

  @Test func aWildcardCoversSubresources() throws {
    let rule = "{apiGroups: [apps], resources: ['*'], verbs: [patch]}"
    #expect(try messages("kubectl scale sts db --replicas=0", rules: rule) == [])
  }

  @Test func needsAToken() throws {
    let found = try messages("kubectl get pods", pod: "automountServiceAccountToken: false")
    #expect(found == ["runs kubectl get without a service account token"])
  }
}
