import Kustomize
import Text

/// A block at the top of a file of Terraform, with the attributes that stand directly in it.
///
/// It reads the layout of `terraform fmt`, one attribute on each line, and evaluates nothing.
/// github.com/hashicorp/hcl, `hclsyntax/spec.md`.
struct TerraformBlock {
  /// What stands after the `=` of an attribute, without quotes and without `${` and `}` around all of it.
  struct Value {
    let text: Substring
    let location: Location
  }

  /// `resource`, `aws_eks_cluster` and `main`; none for the attributes of a `.tfvars` file.
  let labels: [Substring]
  let file: SourceFile
  private(set) var values: [Substring: Value] = [:]
  /// The words of `lifecycle.ignore_changes`.
  private(set) var ignored: Set<Substring> = []
  /// Whether `support_type = "STANDARD"` stands in it, at any depth.
  private(set) var hasStandardSupport = false

  /// Of a `helm_release`, the lines without comments and texts of several lines.
  private(set) var code: [UInt8] = []

  var isRelease: Bool { labels.starts(with: ["resource", "helm_release"]) }

  /// The module that the block belongs to.
  var folder: String { TreePath.parent(file.path) }

  /// Takes the attributes of a block of the same labels in an override file.
  mutating func override(with other: TerraformBlock) {
    values.merge(other.values) { _, new in new }
    ignored.formUnion(other.ignored)
  }

  /// The blocks of a file; the first one has the attributes outside of all others.
  static func all(in file: SourceFile) -> [TerraformBlock] {
    var blocks = [TerraformBlock(labels: [], file: file)]
    var (depth, lists, isIgnoring, isComment) = (0, 0, false, false)
    var endOfText: Substring?
    let hasMark = file.bytes.starts(with: [0xEF, 0xBB, 0xBF])
    for bytes in file.bytes.dropFirst(hasMark ? 3 : 0).split(separator: UInt8(ascii: "\n")) {
      if let end = endOfText {
        if String(decoding: bytes, as: UTF8.self).pieces(atAnyOf: " \t\r") == [end] {
          endOfText = nil
        }
        continue
      }
      let line = Line(bytes, isComment: &isComment)
      let code = line.code
      let words = String(decoding: code, as: UTF8.self).pieces(atAnyOf: " \t\r=\"${}[],")
      let sign = code.firstIndex(of: UInt8(ascii: "="))
      let brace = code.firstIndex(of: UInt8(ascii: "{"))
      let isHead = depth == 0 && brace.map { $0 < sign ?? .max } == true
      if isHead {
        let head = String(decoding: code[..<(brace ?? 0)], as: UTF8.self)
        blocks.append(TerraformBlock(labels: head.pieces(atAnyOf: " \t\""), file: file))
      }
      let index = depth == 0 && !isHead ? 0 : blocks.count - 1
      if blocks[index].isRelease { blocks[index].code += code.filter { $0 >= 0x20 } + [0x0A] }
      if words.suffix(2) == ["support_type", "STANDARD"] {
        blocks[index].hasStandardSupport = true
      }
      // A block of one line has one attribute: `variable "a" { default = "1" }`.
      let attribute = words.dropFirst(isHead ? blocks[index].labels.count : 0)
      if let sign, let name = attribute.first, depth <= (index == 0 ? 0 : 1),
        code.first(where: { $0 > 0x20 }) != UInt8(ascii: "{")
      {
        let start = code[(sign + 1)...].firstIndex { $0 > 0x20 && $0 != UInt8(ascii: "\"") }
        // Of an expression, it is only known that it is there.
        // The address of a module may end in `?ref=v1`.
        let hasQuery = name == "source" && attribute.dropFirst().first?.holds("?") == true
        let isPlain = attribute.count == 2 && !code[sign...].contains(UInt8(ascii: "["))
        let text = isPlain || hasQuery ? attribute.dropFirst().first ?? "" : ""
        blocks[index].values[name] = Value(
          text: text,
          location: file.location(at: bytes.startIndex + (start ?? sign), length: text.utf8.count))
      }
      isIgnoring = isIgnoring || words.contains("ignore_changes")
      if isIgnoring {
        blocks[index].ignored.formUnion(words)
        lists = max(0, lists + line.brackets)
        isIgnoring = lists > 0
      }
      if line.opensText { endOfText = words.last?.lastPiece("<").drop { $0 == "-" } }
      depth = max(0, depth + line.braces)
    }
    return blocks
  }
}

/// What a line of HCL has outside its comments and quotes.
private struct Line {
  /// The line with spaces in place of its comments.
  private(set) var code: [UInt8]
  /// How many more it opens than it closes.
  private(set) var (braces, brackets) = (0, 0)
  /// Whether a text of several lines follows, after `<<END`.
  private(set) var opensText = false

  init(_ bytes: ArraySlice<UInt8>, isComment: inout Bool) {
    code = Array(bytes)
    // The quotes, and the braces inside them, that are open: `"${f("//")}"`.
    var open: [Unicode.Scalar] = []
    var index = 0
    while index < code.count {
      let sign = Unicode.Scalar(code[index])
      let next = Unicode.Scalar(index + 1 < code.count ? code[index + 1] : 0)
      if isComment {
        code[index] = 0x20
        if sign == "*", next == "/" { (code[index + 1], isComment) = (0x20, false) }
      } else if open.last == "\"" {
        let interpolates = (sign == "$" || sign == "%") && next == "{"
        if interpolates { open.append("{") }
        if interpolates || sign == "\\" || sign == "$" && next == "$" { index += 1 }
        if sign == "\"" { open.removeLast() }
      } else if sign == "\"" || sign == "{" && !open.isEmpty {
        open.append(sign)
      } else if !open.isEmpty {
        if sign == "}" { open.removeLast() }
      } else if sign == "#" || sign == "/" && next == "/" {
        code.removeSubrange(index...)
      } else if sign == "/", next == "*" {
        (code[index], code[index + 1], isComment) = (0x20, 0x20, true)
      } else {
        braces += sign == "{" ? 1 : sign == "}" ? -1 : 0
        brackets += sign == "[" ? 1 : sign == "]" ? -1 : 0
        if sign == "<", next == "<" { opensText = true }
      }
      index += 1
    }
  }
}
