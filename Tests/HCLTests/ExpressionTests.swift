import HCL
import Testing
import Text

@Suite struct ExpressionTests {
  /// The attributes of a file are its local values, and `a.tpl` is the only other file.
  private struct Locals: Surroundings {
    let block: Block
    let budget = Budget(steps: 100_000)
    var scope: Scope { Scope(self, budget: budget) }

    func value(for names: [String]) -> (value: HCL.Expression, count: Int)? {
      guard names.count > 1, names[0] == "local" else { return nil }
      return block[names[1]].map { (scope.value(of: $0), 2) }
    }

    func file(at path: String) -> SourceFile? {
      path == "a.tpl" ? SourceFile(path: path, text: "size: ${size}\nhost: a.${zone}\n") : nil
    }
  }

  private func document(_ text: String) -> SourceFile? {
    let locals = Locals(block: .read(SourceFile(path: "a.tf", text: text)))
    return locals.block["a"].flatMap { locals.scope.value(of: $0).document }
  }

  /// The value as JSON without blanks and quotes, with `?` for what is not known.
  private func value(_ expression: String, _ more: String = "") -> String? {
    document("\(more)\na = yamlencode(\(expression))").map {
      String(decoding: $0.bytes, as: UTF8.self).filter { !" \n\"".contains($0) }
        .replacing(HCL.Expression.placeholder, with: "?")
    }
  }

  @Test(arguments: [
    ("[1, -2.5, true, null, \"a\",]", "[1,-2.5,true,null,a]"),
    ("{ a = 1, \"b.c\" : 2\n (local.k) = 3 # x\n for = 4 }", "{a:1,b.c:2,key:3,for:4}"),
    ("\"${local.k}-${local.n}-${var.x}\"", "key-2-?"), (#""$${a} \u0041""#, "${a}A"),
    ("local.m.list[1]", "y"), ("local.m[\"list\"].0", "x"), ("local.m.absent", "?"),
    ("local.n > 1 && !false ? \"many\" : \"one\"", "many"), ("var.x || true", "true"),
    ("var.x && true ? 1 : 2", "?"), ("local.k != null", "true"), ("local.n == \"2\"", "?"),
    ("true || false && false", "true"), ("local.n + 1", "?"), ("local.m.list[*].id", "?"),
    ("merge({a = 1, b = 1}, null, {a = 2})", "{a:2,b:1}"), ("merge({a = 1}, var.x)", "?"),
    ("merge([{a = 1}]...)", "?"), ("{(var.x) = 1}", "?"), ("concat([1], [var.x])", "[1,?]"),
    ("lookup(local.m, \"b\", 3)", "3"), ("lookup(var.x, \"b\", 3)", "?"),
    ("coalesce(null, \"\", var.x, 1)", "?"), ("try(var.x.y, 1)", "?"),
    ("toset([\"a\", \"a\"])", "[a]"), ("length(local.m.list)", "2"),
    ("[for v in local.m.list : v if v != \"x\"]", "[y]"), ("[for v in [1] : v if var.x]", "?"),
    ("{for i, v in local.m.list : v => i}", "{x:0,y:1}"), ("{for v in [1] : v => v...}", "?"),
    ("\"%{ if var.x }a%{ else }b%{ endif }\"", "?"), ("provider::a::b(1)", "?"),
    ("\"%{~ for k, v in var.x ~}a%{ endfor }\"", "?"), ("file(\"absent\")", "?"),
  ]) func anExpressionHasItsValue(_ expression: String, _ expected: String) {
    let locals = "k = \"key\"\nn = 2\nm = { list = [\"x\", \"y\"] }"
    #expect(value(expression, locals) == expected)
  }

  @Test(arguments: [
    ("b = 7\na = yamlencode({\n  size = local.b\n})", "a.tf:1:5"),
    ("a = <<-END\r\n  x: ${var.x} END\r\n  size: 7\r\n  END\r\n", "a.tf:3:9"),
    ("a = templatefile(\"a.tpl\", {\n  size = 7\n})", "a.tf:2:10"),
  ]) func placesLeadToWhereAValueIsWritten(_ text: String, _ place: String) throws {
    let file = try #require(document(text))
    let offset = try #require(file.bytes.firstIndex(of: UInt8(ascii: "7")))
    #expect("\(file.location(at: offset))" == place)
  }

  @Test func aBlockWithAMistakeIsLeftOutWhole() {
    let text = "a \"b\" {\n  x = 1\n  y = = 2\n  z = 3\n}\nc d { e = 1 }\nf {\n  g = \"\n"
    let top = Block.read(SourceFile(path: "a.tf", text: text))
    #expect(top.blocks.map(\.labels) == [["c", "d"]] && top.attributes.parts.isEmpty)
  }

  @Test(arguments: ["(", "[", "{a=", "\"${", "!", "1+", "1?1:", "f(", "<<A\n${", "[for a in "])
  func deepNestingIsAMistake(_ part: String) {
    #expect(document("a = " + String(repeating: part, count: 50_000) + "1") == nil)
  }

  @Test func everyBeginningOfAFileCanBeRead() {
    let text =
      "a \"b\" {\n c = [\"\\u0041${d.e[0]}\", <<F\n%{if g}\nF\n, {for h in i : h => 1}] /* */\n}"
    for count in 0..<text.count {
      #expect(Block.read(SourceFile(path: "a.tf", text: String(text.prefix(count)))).blocks.isEmpty)
    }
    #expect(Block.read(SourceFile(path: "a.tf", text: text)).blocks.count == 1)
  }

  @Test func valuesThatGrowWithoutEndAreUnknown() {
    #expect(value("local.b", "b = local.b") == "?")
    #expect(value("local.b", "b = \"${local.b}${local.b}${local.b}\"") == "?")
    // Loops share a value without evaluating it again.
    var shared = "[1]"
    for _ in 0..<12 { shared = "[for v in [\(shared)] : [v, v, v, v, v, v, v, v]]" }
    #expect(value(shared) == nil)
  }
}
