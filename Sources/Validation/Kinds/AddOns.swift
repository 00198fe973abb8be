import Kubernetes
import Text
import YAML

// What the CRDs and webhooks of add-ons refuse. Missing fields do not count: patches often add them.

extension Review {
  /// cloudnative-pg `api/v1/cluster_types.go` and `internal/webhook/v1/cluster_webhook.go`.
  mutating func postgresCluster() {
    let spec = object.spec
    atLeast(1, spec["instances"])
    choose(spec["primaryUpdateStrategy"], ["unsupervised", "supervised"])
    choose(spec["primaryUpdateMethod"], ["switchover", "restart"])
    choose(spec["logLevel"], ["error", "warning", "info", "debug", "trace"])
    demand(spec["backup"]["retentionPolicy"], "must be a number with d, w or m, such as 30d") {
      (Int($0.dropLast()) ?? 0) > 0 && "dwm".contains($0.last ?? " ")
    }
    if object.annotations["cnpg.io/validation"] == "disabled" { return }
    choose(spec["affinity"]["podAntiAffinityType"], ["preferred", "required"])
    for key in ["storage", "walStorage"] {
      demand(spec[key]["size"], "must be a quantity, such as 10Gi") { Quantity($0) != nil }
    }
    demand(spec["imageName"], "must have a tag that begins with the PostgreSQL version") {
      ImageReference($0).tag?.first?.isNumber != false
    }
    if let all = spec["instances"]?.int, all > 0 { within(0...all - 1, spec["maxSyncReplicas"]) }
    exclusive(["initdb", "recovery", "pg_basebackup"], in: spec["bootstrap"])
    if let parameters = spec["postgresql"]["parameters"] { postgresParameters(parameters) }
  }

  /// `validateConfiguration`, `validateResources`, and the usual `FixedConfigurationParameters`.
  private mutating func postgresParameters(_ parameters: Node) {
    let libraries = "shared_preload_libraries"
    if parameters[libraries].given?.isUnknown == false {
      refuseKey(libraries, of: parameters, "must be a list directly under spec.postgresql")
    }
    // The webhook accepts a fixed parameter that repeats one of `GlobalDefaultSettings`.
    choose(parameters["log_destination"], ["csvlog"])
    let fixed = [
      "archive_command", "hot_standby", "listen_addresses", "port", "ssl", "ssl_ca_file",
      "ssl_cert_file", "ssl_key_file", "ssl_prefer_server_ciphers",
    ]
    for key in fixed where parameters.field(key) != nil {
      refuseKey(key, of: parameters, "must be left out, because the operator sets it")
    }
    guard let buffers = parameters["shared_buffers"], let text = buffers.string else { return }
    demand(buffers, "must have the unit kB, MB or GB") { Int($0) != nil || $0.hasSuffix("B") }
    let resources = object.spec["resources"]
    let amounts = resources["requests"].entries + resources["limits"].entries
    if text.hasSuffix("B"), let size = Quantity(text.dropLast().uppercased() + "i"),
      let memory = Quantity(resources["requests"]["memory"]), memory > .zero, size > memory,
      !amounts.contains(where: { ResourceName.isHugePages($0.key) })
    {
      refuse(buffers, "must not be more than the memory request of \(memory.description)")
    }
  }

  /// metallb `internal/config/config.go`, `ParseCIDR`.
  mutating func addressPool() {
    for range in object.spec["addresses"].items {
      demand(range, "must be a CIDR with its /length, or two full addresses as LOW-HIGH") { text in
        let ends = text.pieces(atAnyOf: "- \t\n").compactMap { IPAddress($0)?.unmapped.bytes }
        return CIDR(text) != nil
          || text.holds("-") && ends.count == 2 && !ends[1].lexicographicallyPrecedes(ends[0])
      }
    }
  }

  /// cert-manager `internal/apis/certmanager/validation`, `ValidateCertificateSpec`.
  mutating func managedCertificate() {
    let key = object.spec["privateKey"]
    choose(key["algorithm"], ["RSA", "ECDSA", "Ed25519"])
    choose(key["rotationPolicy"], ["Never", "Always"])
    guard let size = key["size"], let bits = size.int, bits > 0 else { return }
    let algorithm = key["algorithm"]?.text ?? "RSA"
    if algorithm == "RSA", bits < 2048 || bits > 8192 {
      refuse(size, "must be between 2048 and 8192 for RSA")
    } else if algorithm == "ECDSA", ![256, 384, 521].contains(bits) {
      refuse(size, "must be 256, 384 or 521 for ECDSA")
    }
  }

  /// `ValidateIssuerConfig` and `ValidateACMEIssuerChallengeSolverConfig`.
  mutating func certificateIssuer() {
    exclusive(["acme", "ca", "selfSigned", "vault", "venafi"], in: object.spec)
    for solver in object.spec["acme"]["solvers"].items {
      exclusive(["http01", "dns01"], in: solver)
      exclusive(["ingressClassName", "class"], in: solver["http01"]["ingress"])
    }
  }

  /// external-secrets `apis/externalsecrets/v1`, `ExternalSecretTarget`.
  mutating func externalSecret() {
    let target = object.spec["target"]
    choose(target["creationPolicy"], ["Owner", "Orphan", "Merge", "None", "CreateOrMerge"])
    choose(target["deletionPolicy"], ["Delete", "Merge", "Retain"])
  }

  /// fluxcd/helm-controller `api/v2`. Misspelled kinds are left to the rule for references.
  mutating func helmRelease() {
    let spec = object.spec
    // The beta versions have not always had these two fields.
    if object.apiVersion.hasSuffix("/v2") {
      exclusive(["chart", "chartRef"], in: spec)
      choose(spec["driftDetection"]["mode"], ["enabled", "warn", "disabled"])
    }
    demand(spec["chart"]["spec"]["sourceRef"]["kind"], "needs spec.chartRef instead of spec.chart")
    { $0 != "OCIRepository" }
    demand(spec["chartRef"]["kind"], "needs spec.chart instead of spec.chartRef") {
      $0 != "HelmRepository" && $0 != "GitRepository"
    }
    let policies = ["Skip", "Create", "CreateReplace"]
    for key in ["install", "upgrade"] { choose(spec[key]["crds"], policies) }
  }

  private mutating func demand(_ node: Node?, _ reason: String, _ isValid: (String) -> Bool) {
    guard let node = node.given, let text = node.string else { return }
    if !isValid(text), !hasCapitalPlaceholder(text) { refuse(node, reason) }
  }

  private mutating func exclusive(_ keys: [String], in parent: Node?) {
    guard let parent, let first = keys.first(where: { parent.field($0) != nil }) else { return }
    if !parent[first].isUnknown { onlyOne(of: keys, in: parent, "may not be set with \(first)") }
  }
}
