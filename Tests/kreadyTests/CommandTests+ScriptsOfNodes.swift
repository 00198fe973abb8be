import Testing

extension CommandTests {
  @Test func aMountedScriptShowsThatAJobMaintainsItsNode() throws {
    try expectPhraseInSecondVariant(
      """
      a scheduled job that maintains the nodes
      -- trim.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: trim, namespace: nodes}
      data: {run: "⟨ls¦chroot⟩ /host /sbin/fstrim -a", unused: chroot /host sh}
      ---
      apiVersion: batch/v1
      kind: CronJob
      metadata: {name: trim, namespace: nodes}
      spec:
        schedule: 0 3 * * *
        jobTemplate:
          spec:
            template:
              spec:
                restartPolicy: Never
                containers:
                - name: trim
                  image: busybox:1.36
                  command: [sh, /trim/run]
                  securityContext: {privileged: true}
                  volumeMounts: [{name: host, mountPath: /host}, {name: trim, mountPath: /trim}]
                volumes: [{name: host, hostPath: {path: /}}, {name: trim, configMap: {name: trim}}]
      """, "--all")
  }
}
