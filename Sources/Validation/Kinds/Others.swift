public import Kubernetes
import Text
import YAML

extension Object {
  /// The most bytes that the values of a ConfigMap or Secret may have: `core.MaxSecretSize`.
  public static let dataLimit = 1_048_576

  /// The bytes of the values of a ConfigMap or Secret, after Base64 is decoded. Keys do not count.
  public var dataSize: Int {
    var bytes = 0
    for field in ["data", "stringData", "binaryData"] {
      let isEncoded = field == "binaryData" || (field == "data" && kind == "Secret")
      for entry in node[field].entries {
        let text = entry.value.text?.utf8 ?? "".utf8
        bytes += isEncoded ? text.count { $0 > 0x20 && $0 != 0x3D } * 3 / 4 : text.count
      }
    }
    return bytes
  }
}

extension Review {
  /// kubernetes `pkg/apis/core/validation`, `ValidateConfigMap` and `ValidateSecret`; another rule
  /// tells of the keys that types of Secrets need.
  mutating func settings() {
    let plain = object.node["data"]
    if object.dataSize > Object.dataLimit, object.node["sops"] == nil,
      let data = plain ?? object.node["binaryData"] ?? object.node["stringData"]
    {
      let size = (object.dataSize + 1023) / 1024
      refuse(data, "may have at most 1024 KiB, not \(size)", isSecret: true)
    }
    for key in ["data", "binaryData", "stringData"] {
      guard let data = object.node[key] else { continue }
      for entry in data.entries {
        if let problem = TextForm.settingKey.problem(entry.key) {
          refuseKey(entry.key, of: data, problem)
        } else if key == "binaryData", plain?[entry.key] != nil {
          refuseKey(entry.key, of: data, "may not be in data too")
        } else if key == "binaryData", let text = entry.value.string, !Base64.isPadded(text.utf8),
          !hasCapitalPlaceholder(text)
        {
          refuse(entry.value, "must be base64; plain text belongs in data", isSecret: true)
        } else if object.kind == "Secret", key == "data", let text = entry.value.string,
          !Base64.isPadded(text.utf8), text.contains("^") || text.contains("~")
        {
          // The reader blanks all values, and leaves these marks in those that are not encoded.
          if text.contains("~") {
            refuse(entry.value, "must be base64", isSecret: true, cause: .placeholder)
          } else {
            refuse(
              entry.value, "must be base64; plain text belongs in stringData", isSecret: true,
              cause: .unencodedSecret)
          }
        }
      }
    }
    let account = "kubernetes.io/service-account.name"
    if let type = object.node["type"], type.text == "kubernetes.io/service-account-token",
      object.metadata["annotations"][account]?.isBlank ?? true
    {
      refuse(type, "needs the annotation \(account)")
    }
  }

  /// `ValidateNamespace`.
  mutating func namespace() {
    for finalizer in object.spec["finalizers"].items { self.finalizer(finalizer) }
  }

  /// `pkg/apis/scheduling/validation`, `ValidatePriorityClass`.
  mutating func priorityClass() {
    let name = object.metadata["name"]
    let isOfSystem = ["system-node-critical", "system-cluster-critical"].contains(name?.text)
    notEmpty("preemptionPolicy", in: object.node)
    choose(object.node["preemptionPolicy"], ["PreemptLowerPriority", "Never"])
    if isOfSystem { return }
    if let name, name.text?.hasPrefix("system-") == true {
      refuse(name, "may not begin with system-, which is reserved for Kubernetes")
    }
    if let value = object.node["value"], let number = value.int, number > 1_000_000_000 {
      refuse(value, "must be at most 1000000000")
    }
  }

  /// `pkg/apis/node/validation`, `ValidateRuntimeClass`.
  mutating func runtimeClass() {
    if let handler = require("handler", in: object.node) { form(.label, handler) }
    if let overhead = object.node["overhead"]["podFixed"] { quantities(overhead) }
    let scheduling = object.node["scheduling"]
    labels(scheduling["nodeSelector"])
    tolerations(scheduling["tolerations"])
  }

  /// `pkg/apis/coordination/validation`, `ValidateLeaseSpec`.
  mutating func lease() {
    atLeast(1, object.spec["leaseDurationSeconds"])
    atLeast(0, object.spec["leaseTransitions"])
  }

  /// `pkg/apis/flowcontrol/validation`, `ValidateFlowSchemaSpec`,
  /// `ValidateFlowSchemaPolicyRulesWithSubjects` and
  /// `ValidateFlowSchemaResourcePolicyRule`.
  mutating func flowSchema() {
    guard let spec = object.spec else { return }
    let precedence = spec["matchingPrecedence"]
    within(1...10000, precedence.nonZero)
    if let precedence, precedence.int == 1, object.name != "exempt" {
      refuse(precedence, "may be 1 only in the FlowSchema exempt")
    }
    choose(spec["distinguisherMethod"]["type"], ["ByUser", "ByNamespace"])
    if let level = require("priorityLevelConfiguration", in: spec) {
      form(.subdomain, require("name", in: level))
    }
    for rule in spec["rules"].items {
      if rule["subjects"].items.isEmpty { miss("subjects", in: rule) }
      for subject in rule["subjects"].items { flowSubject(subject) }
      for own in rule["resourceRules"].items + rule["nonResourceRules"].items { flowRule(own) }
      let resources = rule["resourceRules"].items
      if resources.isEmpty, rule["nonResourceRules"].items.isEmpty {
        refuse(rule, "must have resourceRules or nonResourceRules")
      }
      for resource in resources {
        for key in ["verbs", "apiGroups", "resources"] where resource[key].items.isEmpty {
          miss(key, in: resource)
        }
        if resource["namespaces"].items.isEmpty, resource["clusterScope"]?.bool != true {
          miss("namespaces", in: resource, "is required without clusterScope: true")
        }
      }
    }
  }

  /// `ValidateFlowSchemaSubject` and `ValidateServiceAccountSubject`.
  private mutating func flowSubject(_ subject: Node) {
    choose(subject["kind"], ["User", "Group", "ServiceAccount"])
    let members = ["User": "user", "Group": "group", "ServiceAccount": "serviceAccount"]
    guard let kind = subject["kind"]?.text, let key = members[kind] else { return }
    form(.label, require(key, in: subject, "is required when kind is \(kind)")["namespace"])
  }

  /// The lists in `ValidateFlowSchemaResourcePolicyRule` and
  /// `ValidateFlowSchemaNonResourcePolicyRule`, and `ValidateNonResourceURLPath`.
  private mutating func flowRule(_ rule: Node) {
    for entry in rule.entries where entry.value.items.count > 1 {
      guard entry.value.items.contains(where: { $0.text == "*" }) else { continue }
      refuse(entry.value, "may have nothing beside '*'")
    }
    let verbs = [
      "*", "get", "list", "watch", "create", "update", "patch", "delete", "deletecollection",
      "proxy",
    ]
    for verb in rule["verbs"].items { choose(verb, verbs) }
    for name in rule["namespaces"].items where name.text != "*" { form(.label, name) }
    for url in rule["nonResourceURLs"].items {
      guard let text = url.string, text != "*", text.holds("*"), !text.hasSuffix("/*") else {
        continue
      }
      refuse(url, "may have '*' only at the end, after a '/'")
    }
  }

  /// `ValidatePriorityLevelConfigurationSpec`, `ValidateLimitedPriorityLevelConfiguration`,
  /// `ValidateLimitResponse` and `ValidatePriorityLevelQueuingConfiguration`.
  mutating func priorityLevel() {
    guard let spec = object.spec else { return }
    let type = spec["type"]
    choose(type, ["Limited", "Exempt"])
    if let type, (type.text == "Exempt") != (object.name == "exempt") {
      refuse(type, "may be Exempt only in the PriorityLevelConfiguration exempt")
    }
    let limited = spec["limited"]
    if type?.text == "Limited" { require("limited", in: spec, "is required when type is Limited") }
    within(0...100, limited["lendablePercent"])
    atLeast(0, limited["nominalConcurrencyShares"])
    let response = limited["limitResponse"]
    choose(response["type"], ["Queue", "Reject"])
    if let response, response["type"]?.text == "Queue", response.field("queuing") == nil {
      miss("queuing", in: response, "is required when type is Queue")
    }
    guard let queuing = response.field("queuing") else { return }
    if response["type"]?.text == "Reject" {
      refuse(queuing, "may only be set when type is Queue")
      return
    }
    let queues = queuing["queues"].nonZero?.int ?? 64
    atLeast(1, queuing["queues"].nonZero)
    atLeast(1, queuing["queueLengthLimit"].nonZero)
    if let hand = queuing["handSize"], let size = hand.int, size > queues {
      refuse(hand, "must be at most queues, which is \(queues)")
    }
    if queuing.field("handSize") == nil, let node = queuing["queues"],
      (1..<8).contains(node.int ?? 0)
    {
      refuse(node, "must be at least handSize, which is 8 by default")
    }
  }

  /// `pkg/apis/resource/validation`, `validateDeviceRequest`.
  mutating func deviceRequests(_ claim: Node?) {
    var names: Set<String> = []
    for request in claim["devices"]["requests"].items {
      notEmpty("name", in: request)
      form(.label, request["name"])
      beUnique(request["name"], among: &names)
      if let exactly = request.field("exactly") {
        notEmpty("deviceClassName", in: exactly)
        form(.subdomain, exactly["deviceClassName"])
      } else if object.apiVersion == "resource.k8s.io/v1", request["firstAvailable"].items.isEmpty {
        miss("exactly", in: request, "is required without firstAvailable")
      }
    }
  }
}
