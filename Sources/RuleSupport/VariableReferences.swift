import Inventory
import Kubernetes
import Text
import YAML

extension String {
  /// The names in `$(NAME)`; `$$` is an escaped `$`.
  public var variableReferences: [String] {
    let text = Array(utf8)
    var names: [String] = []
    var at = 0
    while at + 1 < text.count {
      guard text[at] == UInt8(ascii: "$") else {
        at += 1
        continue
      }
      guard text[at + 1] == UInt8(ascii: "("),
        let end = text[(at + 2)...].firstIndex(of: UInt8(ascii: ")"))
      else {
        at += 2
        continue
      }
      names.append(String(decoding: text[(at + 2)..<end], as: UTF8.self))
      at = end + 1
    }
    return names
  }
}
