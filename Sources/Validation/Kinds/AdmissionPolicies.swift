import Kubernetes
import Text
import YAML

// kubernetes `pkg/apis/admissionregistration/validation/validation.go`

extension Review {
  /// `validateValidatingAdmissionPolicySpec`, `validateVariable` and `validateAuditAnnotation`.
  mutating func admissionPolicy() {
    guard let spec = require("spec", in: object.node) else { return }
    // Conditions see no variables, and a variable sees those before it.
    if spec["variables"]?.holdsUnknown != true { variables = [] }
    notEmpty("failurePolicy", in: spec)
    choose(spec["failurePolicy"], ["Fail", "Ignore"])
    if let parameters = spec.field("paramKind") { parameterKind(parameters) }
    if let constraints = require("matchConstraints", in: spec) {
      require("resourceRules", in: constraints)
      matchedResources(constraints)
    }
    conditions(spec)
    for variable in spec["variables"].items {
      if let name = require("name", in: variable), let text = name.string,
        text.first?.isNumber == true
          || !text.allSatisfy({ $0.isASCII && ($0.isLetter || $0.isNumber || $0 == "_") })
      {
        refuse(name, "must consist of letters, digits and '_', and not begin with a digit")
      }
      if let name = variable["name"],
        ["namespace", "package", "function", "import"].contains(name.text)
      {
        refuse(name, "is a reserved word in CEL")
      }
      expression(require("expression", in: variable))
      variables?.insert(variable["name"]?.text ?? "")
    }
    if spec["auditAnnotations"].items.isEmpty {
      require("validations", in: spec, "is required without auditAnnotations")
    }
    for validation in spec["validations"].items { self.validation(validation) }
    var keys: Set<String> = []
    for annotation in spec["auditAnnotations"].items {
      let key = require("key", in: annotation)
      form(.labelValue, key)
      beUnique(key, among: &keys)
      expression(require("valueExpression", in: annotation))
    }
  }

  /// `validateValidation`.
  private mutating func validation(_ node: Node) {
    expression(require("expression", in: node), isCondition: true)
    expression(node["messageExpression"])
    notEmpty("reason", in: node)
    choose(node["reason"], ["Forbidden", "Invalid", "RequestEntityTooLarge"])
    oneLine(node["message"])
  }

  /// `hasNewlines`, for a message without the white space around it.
  mutating func oneLine(_ message: Node?) {
    if let message, let text = message.string,
      text.pieces(where: { $0.isNewline && $0.isASCII }).count(where: {
        !$0.allSatisfy(\.isWhitespace)
      }) > 1
    {
      refuse(message, "may not have line breaks")
    }
  }

  /// `validateParamKind`.
  private mutating func parameterKind(_ node: Node) {
    if let version = require("apiVersion", in: node), let text = version.string {
      let parts = text.pieces("/", keepingEmpty: true).map(String.init)
      let group = parts.count == 2 && parts[0] != "" ? TextForm.subdomain.problem(parts[0]) : nil
      if parts.count > 2 || group != nil || TextForm.word.problem(parts.last ?? "") != nil {
        refuse(version, "must be an API version, such as v1 or example.com/v1")
      }
    }
    form(.kind, require("kind", in: node))
  }

  /// `validateMatchResources` and `validateNamedRuleWithOperations`.
  private mutating func matchedResources(_ node: Node) {
    notEmpty("matchPolicy", in: node)
    choose(node["matchPolicy"], ["Exact", "Equivalent"])
    selector(node["namespaceSelector"])
    selector(node["objectSelector"])
    for rule in node["resourceRules"].items + node["excludeResourceRules"].items {
      webhookRule(rule)
      var names: Set<String> = []
      for name in rule["resourceNames"].items {
        form(.segment, name)
        beUnique(name, among: &names)
      }
    }
  }

  /// `validateValidatingAdmissionPolicyBindingSpec`, `validateParamRef` and `validateValidationActions`.
  mutating func policyBinding() {
    guard let spec = require("spec", in: object.node) else { return }
    form(.subdomain, require("policyName", in: spec))
    if let resources = spec.field("matchResources") { matchedResources(resources) }
    if let reference = spec.field("paramRef") {
      let name = reference["name"]?.isBlank == false ? reference["name"] : nil
      form(.segment, name)
      selector(reference["selector"])
      if reference.field("selector") == nil {
        require("name", in: reference, "is required without selector")
      } else if let name {
        refuse(name, "may not be set with selector")
      }
      if !object.apiVersion.hasSuffix("alpha1") {
        require("parameterNotFoundAction", in: reference)
      }
      choose(reference["parameterNotFoundAction"], ["Allow", "Deny"])
    }
    guard let list = require("validationActions", in: spec) else { return }
    notEmpty("validationActions", in: spec)
    var actions: Set<String> = []
    for action in list.items {
      choose(action, ["Audit", "Deny", "Warn"])
      beUnique(action, among: &actions)
    }
    if actions.isSuperset(of: ["Deny", "Warn"]) { refuse(list, "may not have both Deny and Warn") }
  }
}
