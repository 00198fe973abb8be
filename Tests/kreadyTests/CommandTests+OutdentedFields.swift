import Foundation
import Testing

extension CommandTests {
  @Test(arguments: [true, false])
  func anOutdentedFieldIsNotAlsoMissing(_ hasSchedule: Bool) throws {
    let text = """
      apiVersion: batch/v1
      kind: CronJob
      metadata: {name: report, namespace: shop}
      spec:
        \(hasSchedule ? "schedule: '@daily'" : "suspend: false")
        jobTemplate:
          spec:
            template:
              spec:
                restartPolicy: Never
                containers: [{name: a, image: "a:1"}]
                volumes:
                - name: scratch
                  ephemeral:
                    volumeClaimTemplate:
                      metadata: {labels: {app: report}}
                    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
      """
    try write(text, "shop/report.yaml")
    let lines = try run("audit", "shop", "-o", "lines").out
    #expect(lines.contains("indent it under volumeClaimTemplate"))
    #expect(lines.contains("[input/required-fields]") == !hasSchedule)
  }
}
