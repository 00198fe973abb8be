import Foundation
import Testing

/// Objects are judged in their own environment, and the report opens on the one that matters.
extension CommandTests {
  private func writePod(_ name: String, in folder: String, isPrivileged: Bool = false) throws {
    let text = """
      apiVersion: v1
      kind: Pod
      metadata: {name: \(name), namespace: shop}
      spec:
        containers:
        - {name: a, image: "\(name):1", securityContext: {privileged: \(isPrivileged)}}

      """
    try write(text, "\(folder)/\(name).yaml")
  }

  private func writeSync(of name: String, in environment: String, to namespace: String) throws {
    let text = """
      apiVersion: kustomize.toolkit.fluxcd.io/v1
      kind: Kustomization
      metadata: {name: \(name), namespace: \(namespace)}
      spec:
        interval: 1m
        prune: true
        sourceRef: {kind: GitRepository, name: team}
        path: ./parts/\(name)
        targetNamespace: \(namespace)

      """
    try write(text, "team/sites/\(environment)/\(name).yaml")
  }

  @Test(arguments: [("shop-dev", false), ("shop-prod", true), ("tools", true)])
  func aBuildFollowsItsFluxObject(_ namespace: String, _ isInProduction: Bool) throws {
    for name in ["web", "prober"] {
      try writePod(name, in: "team/parts/\(name)", isPrivileged: name == "prober")
      try write("resources: [\(name).yaml]\n", "team/parts/\(name)/kustomization.yaml")
    }
    for site in ["dev", "prod"] {
      try writeSync(of: "web", in: site, to: "shop-\(site)")
      for name in ["fees", "taxes"] {
        try write(
          "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: \(name), namespace: shop-\(site)}\n",
          "team/sites/\(site)/\(name).yaml")
      }
    }
    try writeSync(of: "prober", in: "dev", to: namespace)
    let production = try run("audit", "team", "--cluster", "prod").out
    #expect(production.contains("Pod/prober") == isInProduction)
    if !isInProduction {
      #expect(try run("audit", "team", "--cluster", "dev").out.contains("Pod/prober"))
    }
  }

  @Test(arguments: [("web", true), ("mail", false)])
  func aRepeatedWorkloadShowsASmallCluster(_ name: String, _ isApart: Bool) throws {
    for name in ["web", "cart", "search"] { try writePod(name, in: "team/clusters/oslo") }
    try writePod(name, in: "team/clusters/bergen")
    #expect(try run("audit", "team").out.contains("CLUSTERS") == isApart)
  }

  @Test(arguments: [
    ("shop-main", 2, 1, "shop-main"), ("shop-main", 2, 0, "shop-edge"),
    ("shop-oslo", 2, 1, "shop-edge"), ("shop-oslo", 1, 1, "shop-oslo"),
  ])
  func theClusterThatLeads(_ large: String, _ ofSmall: Int, _ ofLarge: Int, _ first: String) throws
  {
    for (index, name) in ["web", "cart", "search", "mail", "billing"].enumerated() {
      try writePod(name, in: "team/clusters/\(large)", isPrivileged: index < ofLarge)
      if index < 3 {
        try writePod(name, in: "team/clusters/shop-edge", isPrivileged: index < ofSmall)
      }
    }
    #expect(try run("audit", "team").out.contains("for the first\n   \(first)"))
  }
}
