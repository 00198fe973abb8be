import Foundation
import Testing

extension CommandTests {
  @Test(arguments: [
    "for each in ⟨other¦apps⟩/*/; do",
    "ALL=$(find apps -type d ⟨| grep -v web¦| sort⟩)\nfor each in $ALL; do",
    "for each in apps/*; do\n⟨[ $each = apps/web ] && continue¦⟩",
    "for each in apps/*; do\n[ ⟨-f $each/enabled¦-d $each⟩ ] &&",
  ])
  func whatALoopAppliesIsJudgedBesideAnApplication(_ loop: String) throws {
    try expectPhraseInSecondVariant(
      """
      in privileged mode
      -- install
      #!/bin/sh
      \(loop)
        kubectl apply -k "${each}"
      done
      -- argo/blog.yaml
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: blog, namespace: argocd}
      spec: {source: {path: apps/blog}, destination: {name: in-cluster}}
      -- apps/blog/kustomization.yaml
      configMapGenerator: [{name: blog, literals: [a=b]}]
      -- apps/web/kustomization.yaml
      resources: [pod.yaml]
      -- apps/web/pod.yaml
      apiVersion: v1
      kind: Pod
      metadata: {name: web, namespace: shop}
      spec: {containers: [{name: web, image: "web:1", securityContext: {privileged: true}}]}
      """)
  }
}
