import Kubernetes
import Text

/// Lines such as `DATE_LABEL`, in whose place a script puts fields before it applies a manifest.
enum ScriptMarkers {
  /// The word, if it is all that the line of a syntax error has. `DB_HOST db` only lacks its colon.
  static func marker(at place: Location) -> Substring? {
    let bytes = place.file.bytes
    let line = ExcerptMaker.line(around: max(0, min(place.offset, bytes.count)), in: bytes)
    let words = String(decoding: bytes[line].prefix(200), as: UTF8.self).pieces(atAnyOf: " \t\r")
    guard let word = words.first?.prefix(while: { $0 != "|" }),
      words.count == 1 || words[0].holds("|"), hasCapitalPlaceholder(word),
      word.allSatisfy({ $0.isUppercase || $0.isNumber || "_$-".contains($0) })
    else { return nil }
    return word.drop { $0 == "$" }
  }

  /// Counts a file as a template if it is unreadable only for markers that a script names, or whose first
  /// word several files share. `NET_ADMIN` without its dash remains a mistake.
  static func findTemplates(among files: [SourceFile], in draft: inout Draft) {
    if draft.markers.isEmpty { return }
    func start(_ marker: Substring) -> Substring { marker.prefix { $0 != "_" } }
    var uses: [Substring: Int] = [:]
    for markers in draft.markers.values {
      for word in Set(markers.map(start)) { uses[word, default: 0] += 1 }
    }
    let scripts = files.filter { $0.path.hasSuffix(".sh") || $0.path.hasSuffix("Makefile") }
    let named = Set(
      scripts.flatMap { script in
        String(decoding: script.bytes, as: UTF8.self).pieces { !$0.isUppercase && $0 != "_" }
          .filter { uses[start($0)] != nil }
      })
    let templates = draft.markers.filter { _, markers in
      markers.allSatisfy { named.contains($0) || uses[start($0), default: 0] > 4 }
    }
    draft.inputs.unreadable.removeAll { templates[$0.location.file.path] != nil }
    draft.inputs.templates += templates.keys.sorted()
  }
}
