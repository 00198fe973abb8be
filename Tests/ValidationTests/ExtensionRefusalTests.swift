import Testing

@testable import Validation

/// What the API server refuses in definitions, API services and admission policies.
@Suite struct ExtensionRefusalTests {
  private func definition(_ schema: String, more: String = "") throws -> [String] {
    try refusals(
      """
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: shops.example.com}
      spec:
        group: example.com
        scope: Cluster
        names: {kind: Shop, plural: shops}
        versions:
        - name: v1
          storage: true
          schema: {openAPIV3Schema: {type: object, properties: {a: \(schema)}}}
          \(more)
      """)
  }

  private func policy(_ expression: String) throws -> [String] {
    try refusals(
      """
      apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingAdmissionPolicy
      metadata: {name: a}
      spec:
        matchConstraints:
          resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
        variables: [{name: known, expression: object}]
        validations:
        - expression: |
            \(expression)
      """)
  }

  @Test(arguments: [
    ("{type: int}", "must be array, boolean"), ("{description: a}", "has no spec.versions[0]"),
    ("{type: array}", "is required for an array"),
    ("{type: array, items: {type: string}, uniqueItems: true}", "may not be true"),
    ("{type: array, items: {type: object}, x-kubernetes-list-type: map}", "list-map-keys"),
    (
      "{type: object, properties: {b: {type: string}}, additionalProperties: false}",
      "with properties"
    ),
    ("{type: string, x-kubernetes-validations: [{rule: 'self =='}]}", "ends too early"),
    ("{type: string, x-kubernetes-validations: [{rule: 'object.a > 0'}]}", "uses object"),
    ("{type: integer, default: '3'}", "of the type integer"),
    ("{type: integer, minimum: 1, default: 0}", "within minimum"),
    ("{type: string, enum: [a, b], default: c}", "values in enum"),
    ("{type: string, pattern: '^(?!kube-).*'}", "look ahead"),
    ("{type: object, oneOf: [{type: object}]}", "below oneOf"),
    (
      "{type: array, x-kubernetes-list-type: map, x-kubernetes-list-map-keys: [b], "
        + "items: {type: object, properties: {b: {type: string}}}}", "required or has a default"
    ),
  ]) func refusesASchema(_ schema: String, _ expected: String) throws {
    let found = try definition(schema)
    #expect(found.count == 1 && found[0].contains(expected), "\(found)")
  }

  @Test(arguments: [
    "{x-kubernetes-int-or-string: true, anyOf: [{type: integer}, {type: string}]}",
    "{x-kubernetes-preserve-unknown-fields: true}",
    "{type: number, enum: [1, 2.5], default: 1.0}", #"{type: string, pattern: '\(?=[(?!]'}"#,
    "{type: object, properties: {metadata: {type: object, description: a}}}",
    "{type: object, properties: {type: {type: string}}}",
  ]) func acceptsASchema(_ schema: String) throws { #expect(try definition(schema) == []) }

  @Test(arguments: [
    (
      "additionalPrinterColumns: [{name: A, type: string, jsonPath: spec.a}]", "must begin with '.'"
    ),
    ("subresources: {scale: {specReplicasPath: .a, statusReplicasPath: .status.a}}", "'.spec.'"),
    ("deprecationWarning: old", "when deprecated is true"),
  ]) func refusesAVersion(_ more: String, _ expected: String) throws {
    let found = try definition("{type: string}", more: more)
    #expect(found.count == 1 && found[0].contains(expected), "\(found)")
  }

  @Test(arguments: [
    ("has(object.a", "is not closed"), ("object.a == 'b", "an unterminated string"),
    ("variables.unknown in [1]", "variables.unknown, which is not defined"), ("web", "uses web"),
    ("object.a = 1", "compare with =="), ("object.a === 1", "compare with =="),
    ("object.a and object.b", "&& in CEL"), ("not has(object.a)", "! in CEL"),
    ("object.a == 1 # one", "comments begin"), (#"object.a.matches('\d')"#, "an escape"),
    ("spec.replicas < 5", "uses spec"), ("object.a < params.most", "without paramKind"),
    ("has(object.a['b'])", "with an index"),
  ]) func refusesAnExpression(_ expression: String, _ expected: String) throws {
    let found = try policy(expression)
    #expect(found.count == 1 && found[0].contains(expected), "\(found)")
  }

  @Test(arguments: [
    "variables.known in [1] // it's one (of two", "object.a == 'variables.b)'",
    "has(object.variables.a)", "object.?variables.orValue(true)",
    #"object.a.matches(r'\d\')"#, "object.a == 'https://a'",
    #"object.a in ['it\'s', """a "b" = c""", b'\x00', R'\d']"#,
    "object.a > 1.5e-3 || object.a == 0xFFu",
    "object.a.all(k, v, k != v && v.exists(x, x in {'a': 1}))", "type(object.a) == string",
    "sets.contains(object.a, [1]) && object.b[?'c'] == optional.none()", "object.a < MAX_SIZE",
  ]) func acceptsAnExpression(_ expression: String) throws { #expect(try policy(expression) == []) }

  @Test(arguments: [("v1.example.com", 0), ("example.com", 1)])
  func anAPIServiceIsNamedAfterItsVersionAndGroup(_ name: String, _ count: Int) throws {
    let found = try refusals(
      """
      {apiVersion: apiregistration.k8s.io/v1, kind: APIService, metadata: {name: \(name)},
        spec: {group: example.com, version: v1, groupPriorityMinimum: 1, versionPriority: 1}}
      """)
    #expect(found.count == count)
  }
}
