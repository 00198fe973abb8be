import Kubernetes
import Text
import YAML

extension Review {
  /// An expression of CEL: `validateCELCondition` in kubernetes
  /// `pkg/apis/admissionregistration/validation`, and its like for definitions and configurations.
  /// Only what is wrong whatever it is about is told: types are not checked.
  mutating func expression(_ node: Node?, isCondition: Bool = false) {
    guard let node, let text = node.string, !text.isEmpty else { return }
    let source = ExpressionCode(text)
    let code = source.code
    let problem =
      source.problem ?? Self.bracketProblem(code)
      ?? Self.problem(code.filter { $0 != " " }, isCondition: isCondition)
      ?? source.syntaxProblem ?? source.undeclaredName(among: roots)
    if let problem = problem ?? undefinedVariable(in: code) { refuse(node, problem) }
  }

  /// The variables that the server declares for the expressions of this kind.
  private var roots: Set<String> {
    let admission: Set = ["object", "oldObject", "request", "namespaceObject", "authorizer"]
    switch object.kind {
    case "CustomResourceDefinition": return ["self", "oldSelf"]
    case "ValidatingWebhookConfiguration", "MutatingWebhookConfiguration": return admission
    case "ValidatingAdmissionPolicy":
      // Without matchConstraints it is a patch.
      let hasNone = object.spec["paramKind"] == nil && object.spec["matchConstraints"] != nil
      return admission.union(hasNone ? ["variables"] : ["variables", "params"])
    default: return ["claims", "user", "request"]
    }
  }

  private static func bracketProblem(_ code: String) -> String? {
    var open: [Character] = []
    for character in code where "([{}])".contains(character) {
      if "([{".contains(character) {
        open.append(character)
      } else if !["()", "[]", "{}"].contains("\(open.popLast() ?? " ")\(character)") {
        return "has a '\(character)' too many"
      }
    }
    return open.last.map { "has a '\($0)' that is not closed" }
  }

  private static func problem(_ code: String, isCondition: Bool) -> String? {
    if isCondition, code == "'" || Int(code) != nil {
      return "must be true or false, not a constant"
    }
    if let last = code.last, "<>=!&|+-*/%.,?:".contains(last) { return "ends too early" }
    return nil
  }

  /// A name after `variables.` in an admission policy that nothing defines.
  private func undefinedVariable(in code: String) -> String? {
    // `a.?b` is the field b of a, and a path may go on in the next line.
    let joined = code.pieces(".", keepingEmpty: true).map { $0.drop { $0 == "?" || $0 == " " } }
      .joined(separator: ".")
    let paths = joined.pieces { !$0.isLetter && !$0.isNumber && $0 != "_" && $0 != "." }
    // A macro may give the name to its items.
    guard let names = variables, !code.holds("(variables,"), !code.holds(",variables,") else {
      return nil
    }
    let unknown = paths.map { $0.pieces(".", keepingEmpty: true) }.first {
      $0.count > 1 && $0[0] == "variables" && !$0[1].isEmpty && !names.contains(String($0[1]))
    }
    return unknown.map { "uses variables.\($0[1]), which is not defined at this point" }
  }
}
