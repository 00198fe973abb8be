import Kubernetes
import Text
import YAML

extension Review {
  /// apiserver `pkg/apis/audit/validation`, `ValidatePolicy`, and `pkg/audit/policy`,
  /// `LoadPolicyFromBytes`.
  mutating func auditPolicy(_ node: Node) {
    let isStrict = server.readsPolicy && server.minor ?? 0 >= 24
    version(of: node, among: isStrict ? ["v1"] : ["v1alpha1", "v1beta1", "v1"])
    stages(node)
    for rule in require("rules", in: node).items where rule.isMapping {
      choose(require("level", in: rule), ["None", "Metadata", "Request", "RequestResponse"])
      stages(rule)
      for resource in rule["resources"].items {
        // The wildcard came after 1.34 (kubernetes/kubernetes#135262).
        if resource["group"]?.text != "*"
          || isStrict && server.isBefore(35) && server.newestMinor < 35
        {
          form(.subdomain, resource["group"])
        }
        if !resource["resourceNames"].items.isEmpty {
          require("resources", in: resource, "is required with resourceNames")
        }
      }
      guard let urls = rule["nonResourceURLs"], !urls.items.isEmpty else { continue }
      if !rule["resources"].items.isEmpty || !rule["namespaces"].items.isEmpty {
        refuse(urls, "may not be set with resources or namespaces in one rule")
      }
      for url in urls.items {
        guard let text = url.string, text != "*", !text.hasPrefix("/") || text.dropLast().holds("*")
        else { continue }
        refuse(url, "must begin with '/', and may have '*' only at the end")
      }
    }
  }

  /// `validateOmitStages`.
  private mutating func stages(_ parent: Node) {
    for stage in parent["omitStages"].items {
      choose(stage, ["RequestReceived", "ResponseStarted", "ResponseComplete", "Panic"])
    }
  }

  /// The configurations that stand inside an AdmissionConfiguration. The first one of a plugin
  /// counts (apiserver `pkg/admission`, `ReadAdmissionConfiguration` and `ConfigFor`).
  mutating func admission(_ node: Node) {
    version(of: node, among: ["v1alpha1", "v1"])
    var seen: Set<String?> = []
    for plugin in node["plugins"].items where seen.insert(plugin["name"]?.text).inserted {
      guard let inner = plugin.field("configuration"), inner.isMapping else { continue }
      switch plugin["name"]?.text {
      case "PodSecurity":
        choose(require("kind", in: inner), ["PodSecurityConfiguration"])
        require("apiVersion", in: inner)
        podSecurityDefaults(inner)
      case "EventRateLimit" where server.limitsEvents: eventLimits(inner)
      default: break
      }
    }
  }

  /// pod-security-admission `admission/api/validation`, `ValidatePodSecurityConfiguration`.
  mutating func podSecurityDefaults(_ node: Node) {
    version(of: node, among: ["v1alpha1", "v1beta1", "v1"])
    let modes = ["enforce", "audit", "warn"]
    let defaults = node["defaults"]
    let exemptions = node["exemptions"]
    if node.location != object.node.location {
      onlyKeys(["apiVersion", "kind", "defaults", "exemptions"], in: node)
      onlyKeys(modes + modes.map { $0 + "-version" }, in: defaults)
      onlyKeys(["usernames", "namespaces", "runtimeClasses"], in: exemptions)
      for list in exemptions.entries {
        guard let text = list.value.string, !hasCapitalPlaceholder(text) else { continue }
        refuse(list.value, "must be a list")
      }
    }
    for mode in modes {
      if let level = defaults[mode], !level.isBlank,
        !["privileged", "baseline", "restricted"].contains(level.text)
      {
        refuse(level, "must be privileged, baseline or restricted")
      }
      guard let version = defaults[mode + "-version"], !version.isBlank, let text = version.text,
        text != "latest", !text.hasPrefix("v1.") || UInt(text.dropFirst(3)) == nil
      else { continue }
      refuse(version, "must be latest or a minor version, such as v1.34")
    }
    for list in exemptions.entries {
      notEmpty(list.key, in: exemptions)
      var names: Set<String> = []
      for name in list.value.items {
        beUnique(name, among: &names)
        if list.key != "usernames" { form(list.key == "namespaces" ? .label : .subdomain, name) }
      }
    }
  }

  /// kubernetes `plugin/pkg/admission/eventratelimit/apis/eventratelimit/validation`,
  /// `ValidateConfiguration`.
  private mutating func eventLimits(_ node: Node) {
    version(of: node, among: ["v1alpha1"])
    choose(node["kind"], ["Configuration"])
    for limit in require("limits", in: node).items {
      choose(require("type", in: limit), ["Server", "Namespace", "User", "SourceAndObject"])
      for key in ["qps", "burst"] {
        guard let value = require(key, in: limit), value.kind != .integer || value.int ?? 0 < 1
        else { continue }
        refuse(value, "must be a whole number above 0, without quotes")
      }
      if limit["type"]?.text != "Server" { atLeast(0, limit["cacheSize"]) }
    }
  }
}
