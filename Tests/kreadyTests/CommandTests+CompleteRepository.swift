import Foundation
import Testing

/// `--complete` on a repository whose charts are not rendered.
extension CommandTests {
  @Test func aCompleteRepositoryKeepsItsTyposAndNeedsNoEtcd() throws {
    _ = try writeFiles(
      """
      Flux
      -- clusters/main/sync.yaml
      apiVersion: kustomize.toolkit.fluxcd.io/v1
      kind: Kustomization
      metadata: {name: flux-system, namespace: flux-system}
      spec: {path: ./clusters/main, interval: 1m, prune: true, sourceRef: {kind: GitRepository, name: flux-system}}
      -- clusters/main/shop.yaml
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: wiki, namespace: shop}
      spec: {interval: 1m, chart: {spec: {chart: wiki, sourceRef: {kind: HelmRepository, name: wiki}}}}
      ---
      {apiVersion: v1, kind: Service, metadata: {name: checkout, namespace: shop}, spec: {ports: [{port: 80}]}}
      ---
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: {name: shop, namespace: shop}
      spec: {defaultBackend: {service: {name: chekout, port: {number: 80}}}}
      """, to: "repository")
    let report = try run("audit", "repository", "--complete").out
    let words = report.split(whereSeparator: \.isWhitespace).joined(separator: " ")
    #expect(words.contains("chekout") && words.contains("count as missing"))
    #expect(!words.contains("backup/etcd-snapshots"))
  }
}
