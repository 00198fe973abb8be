import Kubernetes
import Text
import YAML

// apiserver `pkg/apis/apiserver/validation/validation.go`

extension Review {
  /// `ValidateAuthenticationConfiguration`.
  mutating func authentication(_ node: Node) {
    version(of: node, among: versions(stableSince: 34))
    if let conditions = node["anonymous"]["conditions"], !conditions.items.isEmpty,
      node["anonymous"]["enabled"]?.bool != true, !node["anonymous"]["enabled"].isUnknown
    {
      refuse(conditions, "may only be set when enabled is true")
    }
    var urls: Set<String> = []
    for authenticator in node["jwt"].items where authenticator.isMapping {
      if let issuer = require("issuer", in: authenticator) { self.issuer(issuer, among: &urls) }
      if let mappings = require("claimMappings", in: authenticator) { claimMappings(mappings) }
      if !server.isBefore(30) { verifiedEmail(authenticator) }
      var claims: Set<String> = []
      for rule in authenticator["claimValidationRules"].items {
        beUnique(rule["claim"], among: &claims)
        claimOrExpression(rule, isNeeded: true)
        let (stray, with) =
          rule["claim"]?.isBlank == false ? ("message", "claim") : ("requiredValue", "expression")
        if let field = rule[stray], !field.isBlank { refuse(field, "may not be set with \(with)") }
      }
      for rule in authenticator["userValidationRules"].items {
        expression(require("expression", in: rule), isCondition: true)
      }
    }
  }

  /// The versions of a file whose `v1` came with this minor version of Kubernetes.
  private func versions(stableSince minor: Int) -> [String] {
    ["v1alpha1", "v1beta1"] + (server.isBefore(minor) && server.newestMinor < minor ? [] : ["v1"])
  }

  /// `validateClaimMappings`. A rule with `claim: email_verified` does not count.
  private mutating func verifiedEmail(_ authenticator: Node) {
    let mappings = authenticator["claimMappings"]
    guard let name = mappings["username"]["expression"], let text = name.string else { return }
    let words = text.split { !($0.isLetter || $0.isNumber || $0 == "." || $0 == "_") }
    guard words.contains(where: { $0 == "claims.email" || $0.hasPrefix("claims.email.") })
    else { return }
    var uses: [Node] = [name]
    uses += mappings["extra"].items.compactMap { $0["valueExpression"] }
    uses += authenticator["claimValidationRules"].items.compactMap { $0["expression"] }
    if uses.contains(where: { $0.isUnknown || $0.text?.holds("email_verified") == true }) { return }
    refuse(name, "needs an expression in claimValidationRules that checks claims.email_verified")
  }

  /// `validateIssuer`.
  private mutating func issuer(_ node: Node, among urls: inout Set<String>) {
    let url = require("url", in: node)
    beUnique(url, among: &urls)
    for field in [url, node["discoveryURL"]].compactMap(\.self) {
      guard let text = field.string, !text.isEmpty, !hasCapitalPlaceholder(text) else { continue }
      if !text.lowercased().hasPrefix("https://") || text.holds("?") || text.holds("#") {
        refuse(field, "must be a URL with https, and without a query or a fragment", isSecret: true)
      }
    }
    if let other = node["discoveryURL"], !other.isBlank, other.text == url?.text {
      refuse(other, "must differ from url")
    }
    if let authority = node["certificateAuthority"], authority.string?.hasPrefix("/") == true {
      refuse(authority, "must be the certificate itself in PEM, not a path")
    }
    let audiences = require("audiences", in: node).items
    notEmpty("audiences", in: node)
    var seen: Set<String> = []
    for audience in audiences { beUnique(audience, among: &seen) }
    if audiences.count > 1 {
      require("audienceMatchPolicy", in: node, "must be MatchAny for several audiences")
    }
    choose(node["audienceMatchPolicy"], ["MatchAny"])
  }

  /// `validateClaimMappings` and `validatePrefixClaimOrExpression`.
  private mutating func claimMappings(_ node: Node) {
    require("username", in: node)
    for key in ["username", "groups"] {
      guard let mapping = node[key], !mapping.isBlank else { continue }
      claimOrExpression(mapping, isNeeded: key == "username")
      if mapping["expression"]?.isBlank == false {
        if let prefix = mapping.field("prefix") { refuse(prefix, "may not be set with expression") }
      } else if mapping["claim"]?.isBlank == false, mapping.field("prefix") == nil {
        miss("prefix", in: mapping, "is required with claim; \"\" stands for none")
      }
    }
    if let uid = node.field("uid") { claimOrExpression(uid, isNeeded: false) }
    var keys: Set<String> = []
    for extra in node["extra"].items {
      let key = require("key", in: extra)
      form(.domainPath, key)
      beUnique(key, among: &keys)
      if let key, let text = key.string, text != text.lowercased() {
        refuse(key, "must be lowercase")
      }
      expression(require("valueExpression", in: extra))
    }
  }

  /// What `validateClaimValidationRules`, `validateClaimMappings` and
  /// `validatePrefixClaimOrExpression` have in common.
  private mutating func claimOrExpression(_ node: Node, isNeeded: Bool) {
    let hasClaim = node["claim"]?.isBlank == false
    guard let code = node["expression"], !code.isBlank else {
      if isNeeded, !hasClaim { miss("claim", in: node, "is required without expression") }
      return
    }
    if hasClaim { refuse(code, "may not be set with claim") } else { expression(code) }
  }

  /// `ValidateAuthorizationConfiguration`, and kubernetes `pkg/kubeapiserver/authorizer`, `LoadAndValidateData`.
  mutating func authorization(_ node: Node) {
    version(of: node, among: versions(stableSince: 32))
    var names: Set<String> = []
    for authorizer in require("authorizers", in: node).items where authorizer.isMapping {
      let (type, name) = (require("type", in: authorizer), require("name", in: authorizer))
      let builtIn = ["Node", "RBAC", "ABAC", "AlwaysAllow", "AlwaysDeny"]
      choose(type, builtIn + ["Webhook"])
      beUnique(name, among: &names)
      if type?.text == "Webhook" {
        form(.subdomain, name)
        if let webhook = require("webhook", in: authorizer) { authorizationWebhook(webhook) }
      } else if let text = type?.text, builtIn.contains(text) {
        if let name, name.text != text.lowercased() { refuse(name, "must be \(text.lowercased())") }
        if let webhook = authorizer.field("webhook") {
          refuse(webhook, "may only be set when type is Webhook")
        }
      }
    }
  }

  /// `ValidateWebhookConfiguration`.
  private mutating func authorizationWebhook(_ node: Node) {
    durations(["timeout", "authorizedTTL", "unauthorizedTTL"], in: node)
    if let timeout = require("timeout", in: node),
      let length = timeout.string.flatMap({ GoDuration.nanoseconds($0) }),
      length <= 0 || length > 30_000_000_000
    {
      refuse(timeout, "must be above 0 and at most 30s")
    }
    choose(require("subjectAccessReviewVersion", in: node), ["v1", "v1beta1"])
    choose(require("failurePolicy", in: node), ["NoOpinion", "Deny"])
    let conditions = node["matchConditions"].items
    if !conditions.isEmpty {
      require(
        "matchConditionSubjectAccessReviewVersion", in: node, "is required with matchConditions")
    }
    choose(node["matchConditionSubjectAccessReviewVersion"], ["v1"])
    for condition in conditions {
      expression(require("expression", in: condition), isCondition: true)
    }
    guard let connection = require("connectionInfo", in: node) else { return }
    let type = require("type", in: connection)
    choose(type, ["InClusterConfig", "KubeConfigFile"])
    if type?.text == "KubeConfigFile" {
      absolutePath(require("kubeConfigFile", in: connection))
    } else if type?.text == "InClusterConfig", let file = connection.field("kubeConfigFile") {
      refuse(file, "may only be set when type is KubeConfigFile")
    }
  }
}
