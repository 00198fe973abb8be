import Flags
import Inventory
import Kubernetes
import Text
import YAML

/// When the releases of add-ons reached end of life.
///
/// From endoflife.date (its repository, `products`), and the documentation of CloudNativePG, External
/// Secrets and Envoy Gateway, in January 2027. Rook maintains its two newest minor versions.
enum AddOnReleases {
  typealias AddOn = (name: String, image: String)

  static func of(_ container: Container) -> AddOn? {
    guard let image = container.image else { return nil }
    if let known = all.first(where: { RuleSupport.AddOn.isName($0.image, of: image) }) {
      // Others build their themes into an image of this name, with versions of their own.
      let isOwn =
        known.name == "Keycloak" && (image.tag.flatMap { Version($0) }?.major ?? 10) < 10
        && image.registry != "quay.io"
      return isOwn ? nil : known
    }
    // A mirror may drop the folder. Own builds count from 0 or 1.0, which Argo CD left in 2019.
    if image.baseName == "argocd", let tag = image.tag, tag.hasPrefix("v"),
      tag.pieces(".").count == 3,
      Version(tag) ?? Version(major: 0, minor: 0) >= Version(major: 1, minor: 5)
    {
      return all.first { $0.name == "Argo CD" }
    }
    guard rebuilt(image) != nil else { return nil }
    // Where one image has all parts, the command tells which one runs.
    let command: String = container.arguments.first?.text ?? ""
    let names: [String] = [image.baseName, "\(image.baseName)-\(command)"]
    return all.first { addOn in
      let name = String(addOn.image.lastPiece("/"))
      // Without their folders, `node` and `pilot` name no project.
      let project: String = addOn.name.lowercased().replacing(" ", with: "")
      // Many build their dashboards or themes into an image with versions of their own.
      return names.contains(name) && name.hasPrefix(project) && name != "grafana"
        && name != "keycloak"
    }
  }

  /// The version in the tag of a rebuild, which adds its own number: `1.8.3.3`.
  static func rebuilt(_ image: ImageReference) -> Version? {
    let parts = (image.tag ?? "").pieces(".")
    guard parts.count == 4, Int(parts[3]) != nil else { return nil }
    return Version(parts.prefix(3).joined(separator: "."))
  }

  /// The add-on that the manifests at a URL of GitHub install.
  static func installed(by url: String) -> AddOn? {
    let repositories = [
      "cert-manager/cert-manager": "cert-manager", "jetstack/cert-manager": "cert-manager",
      "argoproj/argo-cd": "Argo CD", "argoproj/argo-workflows": "Argo Workflows",
      "kedacore/keda": "KEDA", "kyverno/kyverno": "Kyverno", "longhorn/longhorn": "Longhorn",
      "fluxcd/flux2": "Flux", "open-policy-agent/gatekeeper": "Gatekeeper",
      "projectcalico/calico": "Calico",
    ]
    let paths: [StaticString] = [
      "releases/download/", "manifests/install", "manifests/ha/", "cluster-install",
      "namespace-install", "core-install",
      "deploy/longhorn.yaml",
      "deploy/gatekeeper.yaml", "manifests/calico.yaml", "base/workflow-controller",
    ]
    guard paths.contains(where: url.holds), !url.holds("crd"), !url.holds("rbac") else {
      return nil
    }
    let steps = url.replacing(".git/", with: "/").pieces("/").drop { !$0.holds("github") }
    let name = repositories[steps.dropFirst().prefix(2).joined(separator: "/")]
    return all.first { $0.name == name }
  }

  private static let all: [AddOn] = [
    ("cert-manager", "cert-manager-controller"),
    ("Istio", "istio/pilot"),
    ("Argo CD", "argoproj/argocd"),
    ("Cilium", "cilium/cilium"),
    ("Longhorn", "longhornio/longhorn-manager"),
    ("KEDA", "kedacore/keda"),
    ("Kyverno", "kyverno/kyverno"),
    ("Flux", "fluxcd/kustomize-controller"),
    ("Gatekeeper", "openpolicyagent/gatekeeper"),
    ("Argo Workflows", "argoproj/workflow-controller"),
    ("Calico", "calico/node"),
    ("Traefik", "traefik"),
    ("Harbor", "goharbor/harbor-core"),
    ("Rancher", "rancher/rancher"),
    ("CloudNativePG", "cloudnative-pg/cloudnative-pg"),
    ("External Secrets", "external-secrets/external-secrets"),
    ("Envoy Gateway", "envoyproxy/gateway"),
    ("Contour", "projectcontour/contour"),
    ("Rook", "rook/ceph"),
    ("Grafana", "grafana/grafana"),
    ("Keycloak", "keycloak/keycloak"),
  ]

  static let ends = ReleaseEnds(
    """
    cert-manager: 1.10=2023-05-19 1.11=2023-09-12 1.12=2025-05-19 1.13=2024-06-05
    cert-manager: 1.14=2024-10-03 1.15=2025-02-03 1.16=2025-06-10 1.17=2025-10-07
    cert-manager: 1.18=2026-03-10 1.19=2026-07-08 1.20=2026-12-17
    Istio: 1.7=2021-02-25 1.8=2021-05-12 1.9=2021-10-08 1.10=2022-01-07 1.11=2022-03-25
    Istio: 1.12=2022-07-12 1.13=2022-10-12 1.14=2022-12-27 1.15=2023-04-04 1.16=2023-07-25
    Istio: 1.17=2023-10-27 1.18=2024-01-04 1.19=2024-04-24 1.20=2024-06-25 1.21=2024-09-27
    Istio: 1.22=2025-01-22 1.23=2025-04-16 1.24=2025-06-24 1.25=2025-09-30 1.26=2025-12-22
    Istio: 1.27=2026-04-07 1.28=2026-07-01 1.29=2026-10-15 1.30=2026-12-16
    Argo CD: 1.0=2019-11-13 1.1=2020-01-18 1.2=2020-01-18 1.3=2020-06-17 1.4=2020-08-26
    Argo CD: 1.5=2020-12-10 1.6=2021-12-15 1.7=2021-08-20 1.8=2021-12-15 2.0=2022-03-06
    Argo CD: 2.1=2022-06-11 2.2=2022-10-26 2.3=2023-02-07 2.4=2023-05-02 2.5=2023-08-07
    Argo CD: 2.6=2023-11-05 2.7=2024-02-05 2.8=2024-05-07 2.9=2024-08-05 2.10=2024-11-04
    Argo CD: 2.11=2025-02-03 2.12=2025-05-06 2.13=2025-08-13 2.14=2025-11-04 3.0=2026-02-02
    Argo CD: 3.1=2026-05-05 3.2=2026-08-04 3.3=2026-11-03
    Cilium: 1.13=2024-07-24 1.14=2025-02-04 1.15=2025-07-29 1.16=2026-02-03 1.17=2026-07-29
    Longhorn: 1.1=2022-04-23 1.2=2022-10-06 1.3=2023-08-11 1.4=2024-03-13 1.5=2024-07-19
    Longhorn: 1.6=2025-03-29 1.7=2025-09-04 1.8=2026-07-22 1.9=2026-11-27 1.10=2027-03-25
    Longhorn: 1.11=2027-07-29 1.12=2027-12-02
    KEDA: 2.0=2021-03-18 2.1=2021-05-27 2.2=2021-08-06 2.3=2021-11-25 2.4=2022-01-31
    KEDA: 2.5=2022-05-05 2.6=2022-08-10 2.7=2022-12-09 2.8=2023-03-09 2.9=2023-06-22
    KEDA: 2.10=2023-09-28 2.11=2024-01-18 2.12=2024-04-25 2.13=2024-08-01 2.14=2024-11-07
    KEDA: 2.15=2025-04-07 2.16=2025-10-08 2.17=2026-02-02 2.18=2026-06-01 2.19=2026-09-23
    Kyverno: 1.8=2023-11-10 1.9=2024-04-26 1.10=2024-10-29 1.11=2025-04-25 1.12=2025-07-31
    Kyverno: 1.13=2025-11-10 1.14=2026-02-02 1.15=2026-04-29 1.16=2026-04-29 1.17=2026-04-29
    Kyverno: 1.18=2026-08-20 1.19=2026-11-11
    Flux: 2.0=2024-05-13 2.1=2024-09-30 2.2=2025-02-20 2.3=2025-05-29 2.4=2025-09-30
    Flux: 2.5=2026-02-24 2.6=2026-06-30 2.7=2026-10-26
    Gatekeeper: 3.11=2023-08-08 3.12=2023-11-01 3.13=2024-02-05 3.14=2024-05-09 3.15=2024-08-21
    Gatekeeper: 3.16=2024-12-12 3.17=2025-04-09 3.18=2025-07-24 3.19=2025-11-19 3.20=2026-03-09
    Gatekeeper: 3.21=2026-07-09 3.22=2026-12-09
    Argo Workflows: 3.3=2023-10-13 3.4=2024-11-14 3.5=2025-07-23 3.6=2026-02-04 3.7=2026-08-14
    Calico: 3.25=2023-12-15 3.26=2024-05-11 3.27=2024-10-29 3.28=2025-05-05 3.29=2025-10-21
    Calico: 3.30=2026-04-30 3.31=2026-10-01
    Traefik: 1.7=2021-12-31 2.0=2019-12-11 2.1=2020-03-25 2.2=2020-09-23 2.3=2021-01-19
    Traefik: 2.4=2021-08-17 2.5=2022-01-24 2.6=2022-05-24 2.7=2022-06-29 2.8=2022-10-03
    Traefik: 2.9=2023-04-24 2.10=2024-02-12 2.11=2026-09-07 3.0=2024-07-15 3.1=2024-10-28
    Traefik: 3.2=2025-01-06 3.3=2025-05-05 3.4=2025-07-23 3.5=2025-11-07 3.6=2026-08-16
    Harbor: 1.9=2020-09-18 1.10=2021-02-23 2.0=2021-06-17 2.1=2021-10-25 2.2=2022-04-07
    Harbor: 2.3=2022-08-28 2.4=2022-12-16 2.5=2023-04-13 2.6=2023-08-31 2.7=2023-12-14
    Harbor: 2.8=2024-06-04 2.9=2024-11-08 2.10=2025-04-09 2.11=2025-09-17 2.12=2026-03-20
    Harbor: 2.13=2026-11-10
    Rancher: 2.0=2019-11-01 2.1=2020-04-19 2.2=2020-10-15 2.3=2021-04-07 2.4=2022-03-31
    Rancher: 2.5=2023-01-31 2.6=2024-04-30 2.7=2024-11-18 2.8=2025-07-22 2.9=2026-02-26
    Rancher: 2.10=2026-06-19 2.11=2026-10-24 2.12=2027-02-28 2.13=2027-06-17 2.14=2027-10-10
    CloudNativePG: 1.15=2022-10-06 1.16=2022-12-21 1.17=2023-03-20 1.18=2023-06-12
    CloudNativePG: 1.19=2023-11-03 1.20=2024-01-21 1.21=2024-06-12 1.22=2024-07-24
    CloudNativePG: 1.23=2024-11-24 1.24=2025-05-23 1.25=2025-08-22 1.26=2025-11-12
    CloudNativePG: 1.27=2026-03-09 1.28=2026-06-30 1.29=2026-09-29
    External Secrets: 0.3=2022-04-06 0.4=2022-10-09 0.5=2022-12-11 0.6=2023-03-16
    External Secrets: 0.7=2023-06-22 0.8=2024-08-03 0.9=2024-12-02 0.10=2024-12-24
    External Secrets: 0.11=2024-12-24 0.12=2025-01-21 0.13=2025-02-04 0.14=2025-03-19
    External Secrets: 0.15=2025-04-14 0.16=2025-05-14 0.17=2025-07-17 0.18=2025-08-02
    External Secrets: 0.19=2025-09-22 0.20=2025-11-07 1.0=2025-11-21 1.1=2025-12-19
    External Secrets: 1.2=2026-01-23 1.3=2026-02-06 2.0=2026-03-06 2.1=2026-03-20
    External Secrets: 2.2=2026-04-10 2.3=2026-04-24 2.4=2026-05-15 2.5=2026-06-05
    External Secrets: 2.6=2026-06-26 2.7=2026-07-18 2.8=2026-08-07
    Envoy Gateway: 0.2=2023-04-20 0.3=2023-08-09 0.4=2023-10-24 0.5=2024-01-02
    Envoy Gateway: 0.6=2024-05-02 1.0=2024-09-13 1.1=2025-01-22 1.2=2025-05-06
    Envoy Gateway: 1.3=2025-07-30 1.4=2025-11-13 1.5=2026-02-13 1.6=2026-05-13
    Envoy Gateway: 1.7=2026-08-05 1.8=2026-11-08 1.9=2027-02-14
    Contour: 1.24=2023-10-30 1.25=2024-02-12 1.26=2024-05-07 1.27=2024-07-31 1.28=2025-05-06
    Contour: 1.29=2025-05-15 1.30=2025-09-08 1.31=2026-05-29 1.32=2026-05-29 1.33=2026-12-20
    Rook: 1.10=2023-07-18 1.11=2023-12-13 1.12=2024-04-03 1.13=2024-08-20 1.14=2024-12-17
    Rook: 1.15=2025-04-16 1.16=2025-08-20 1.17=2026-01-20 1.18=2026-06-02
    Grafana: 9.4=2023-06-09 9.5=2024-05-14 10.0=2023-10-24 10.1=2024-01-23 10.2=2024-07-24
    Grafana: 10.3=2024-10-23 10.4=2025-06-05 11.0=2025-02-14 11.1=2025-04-23 11.2=2025-05-27
    Grafana: 11.3=2025-07-22 11.4=2025-09-05 11.5=2025-10-28 11.6=2026-06-25 12.0=2026-02-05
    Grafana: 12.1=2026-04-22 12.2=2026-06-23 12.3=2026-08-19
    Keycloak: 20.0=2023-02-23 21.0=2023-04-19 21.1=2023-07-11 22.0=2023-11-23 23.0=2024-03-04
    Keycloak: 24.0=2024-06-10 25.0=2024-10-04 26.0=2025-01-15 26.1=2025-04-11 26.2=2025-07-02
    Keycloak: 26.3=2025-09-30 26.4=2026-01-06 26.5=2026-04-08 26.6=2026-07-09 26.7=2026-10-01
    """)
}
