import Foundation
import Testing

extension CommandTests {
  @Test(arguments: ["route-test", "shop"])
  func aRoutedWelcomePageIsAuxiliaryOnlyAsASample(_ name: String) throws {
    for app in [name, "a", "b", "c", "d", "e"] {
      try write(
        """
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: \(app), namespace: shop}
        spec:
          selector: {matchLabels: {app: \(app)}}
          template:
            metadata: {labels: {app: \(app)}}
            spec: {containers: [{name: web, image: "nginx:1.29"}]}
        """, "in/\(app)-pods.yaml")
    }
    try write(
      """
      apiVersion: v1
      kind: Service
      metadata: {name: web, namespace: shop}
      spec: {selector: {app: \(name)}, ports: [{port: 80}]}
      ---
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: {name: web, namespace: shop}
      spec: {defaultBackend: {service: {name: web, port: {number: 80}}}}
      """, "in/traffic.yaml")
    let report = try run("audit", "in", "--now", "2027-01-01", "-o", "json").out
    #expect(report.contains("an auxiliary service") == (name != "shop"))
  }
}
