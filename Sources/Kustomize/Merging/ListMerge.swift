import Text

// Lists that join. In the patch's order come the elements that it names, then the others. What
// kustomize does where keys are missing or repeated is kept to the letter: overlays lose ports so.

/// An element of a list while it is merged.
private struct Element {
  var value: Value
  /// Its number in the object and in the patch.
  var old: Int?
  var patch: Int?
}

extension StrategicMerge {
  /// Lists with more elements are merged only where their keys are in order.
  private static let longestDisorder = 2000

  mutating func walkList(
    _ old: Value?, _ patch: Value?, _ rule: MergeSchema.Rule?, name: String, isSame: Bool
  ) throws(BuildError) -> Merged? {
    guard let keys = rule?.keys else {
      guard let patch else { return old.map { Merged(value: $0) } }
      return patch.isNull ? nil : Merged(value: patch, isNew: true)
    }
    var patch = patch
    guard var result = old.flatMap({ $0.isNull ? nil : $0 }) ?? patch else { return nil }
    var isNew = old?.isNull ?? true
    if !isNew {
      if patch?.isNull == true { return nil }
      switch try patch?.takeListDirective() ?? .merge {
      case .delete: return nil
      case .replace:
        guard let patch else { return nil }
        result = patch
        isNew = true
      case .merge: if isSame, let patch { result = patch }
      }
    }
    let isSame = isSame || isNew
    let (olds, patches) = (result.items, patch?.items ?? [])
    if keys.isEmpty {
      var seen: Set<String> = []
      result.content = .list((patches + olds).filter { seen.insert($0.text ?? "").inserted })
      return Merged(value: result, isNew: isNew)
    }
    if let merged = try joinInOrder(olds, patches, keys, rule?.type, list: name, isSame: isSame) {
      result.content = .list(merged)
      return Merged(value: result, isNew: isNew)
    }
    guard olds.count + patches.count <= Self.longestDisorder else {
      throw BuildError("has too many elements without distinct keys in \(name)", at: result.place)
    }
    var join = DisorderlyJoin(keys: keys, type: rule?.type, list: name)
    join.olds = olds.enumerated().map { Element(value: $1, old: $0) }
    join.patches = patches.enumerated().map { Element(value: $1, patch: $0) }
    join.isShared = isSame
    result.content = .list(try join.run(&self).map(\.value))
    return Merged(value: result, isNew: isNew)
  }

  /// The usual case: one key, which every element has, and none twice.
  private mutating func joinInOrder(
    _ olds: [Value], _ patches: [Value], _ keys: [String], _ type: String?, list: String,
    isSame: Bool
  ) throws(BuildError) -> [Value]? {
    guard keys.count == 1, let key = keys.first, let oldPlaces = Self.places(of: key, in: olds),
      let patchPlaces = Self.places(of: key, in: patches)
    else { return nil }
    let rule = MergeSchema.Rule(type: type)
    var merged: [Value] = []
    merged.reserveCapacity(olds.count + patches.count)
    for patch in patches {
      let old = oldPlaces[patch[key]?.text ?? ""].map { olds[$0] }
      let element = try walk(old, patch, rule, name: list, isSame: isSame)
      guard let element, !element.value.isEmpty else { continue }
      // `$patch: replace` inside an element does nothing.
      if element.isNew, let old {
        note(Loss(element: patch, list: list, isOfPatch: true))
        merged.append(old)
      } else {
        merged.append(element.value)
      }
    }
    for old in olds where patchPlaces[old[key]?.text ?? ""] == nil {
      if let element = try walk(old, nil, rule, name: list), !element.value.isEmpty {
        merged.append(element.value)
      }
    }
    return merged
  }

  private static func places(of key: String, in list: [Value]) -> [String: Int]? {
    var places: [String: Int] = [:]
    for (index, element) in list.enumerated() {
      guard let text = element[key]?.text, !text.isEmpty, places[text] == nil else { return nil }
      places[text] = index
    }
    return places
  }
}

/// Joins lists in which keys are missing or repeated, or that have two keys.
private struct DisorderlyJoin {
  let keys: [String]
  let type: String?
  let list: String
  var olds: [Element] = []
  var patches: [Element] = []
  /// Whether the patch's list is also the object's.
  var isShared = false

  mutating func run(_ merge: inout StrategicMerge) throws(BuildError) -> [Element] {
    let (allOlds, allPatches) = (olds, patches)
    var wanted = distinct(patches.map { keyTexts($0.value) } + olds.map { keyTexts($0.value) })
    if keys.count > 1 { takeForSame(&wanted) }
    var used = keys.indices.filter { index in wanted.contains { !$0[index].isEmpty } }
    if used.isEmpty { used = Array(keys.indices) }
    var made: [Element] = []
    var deleted: (olds: Set<Int>, patches: Set<Int>) = ([], [])
    for texts in wanted {
      let place = (find(texts, used, in: olds), find(texts, used, in: isShared ? olds : patches))
      guard var element = try join(place.0, place.1, &merge) else {
        if let index = place.0 { deleted.olds.insert(olds[index].old ?? -1) }
        if let index = place.1 {
          deleted.patches.insert((isShared ? olds : patches)[index].patch ?? -1)
        }
        put(nil, used.map { texts[$0] }, used, into: &olds)
        continue
      }
      for index in used where !texts[index].isEmpty && element.value[keys[index]] == nil {
        element.value.set(
          keys[index],
          Value(.scalar(Scalar(text: texts[index], form: .plain)), at: element.value.place))
      }
      keep(element, place)
      put(element, used.map { texts[$0] }, used, into: &made)
    }
    for element in olds {
      let texts = used.compactMap { element.value[keys[$0]].map(text) }
      made += repeatElement(element, count: used.count - texts.count)
      if used.count > 1 { put(nil, texts, used, into: &made) }
      put(element, texts, used, into: &made)
    }
    if !isShared {
      let keptOlds = Set(made.compactMap(\.old)).union(deleted.olds)
      let keptPatches = Set(made.compactMap(\.patch)).union(deleted.patches)
      // Of equal elements one is left, which is no loss.
      func isKept(_ value: Value) -> Bool { made.contains { $0.value.isEqual(value) } }
      let deletions = allPatches.map(\.value).filter { $0["$patch"]?.text == "delete" }
      func isDeleted(_ value: Value) -> Bool {
        deletions.contains { $0["name"] != nil && $0["name"]?.text == value["name"]?.text }
      }
      func isMeant(_ value: Value) -> Bool {
        isKept(value) || isDeleted(value) && !made.contains { isDeleted($0.value) }
      }
      for (index, element) in allOlds.enumerated()
      where !keptOlds.contains(index) && !isMeant(element.value) {
        // Of two variables with one name, only the later counted.
        let name = list == "env" ? element.value["name"]?.text : nil
        if name != nil,
          keptOlds.contains(where: { $0 > index && allOlds[$0].value["name"]?.text == name })
        {
          continue
        }
        merge.note(.init(element: element.value, list: list, isOfPatch: false))
      }
      for (index, element) in allPatches.enumerated()
      where !keptPatches.contains(index) && !isMeant(element.value) {
        merge.note(.init(element: element.value, list: list, isOfPatch: true))
      }
    }
    return made
  }

  /// Two elements merged; nil where nothing is left.
  private mutating func join(
    _ old: Int?, _ patch: Int?, _ merge: inout StrategicMerge
  ) throws(BuildError) -> Element? {
    let other = isShared ? olds : patches
    let merged = try merge.walk(
      old.map { olds[$0].value }, patch.map { other[$0].value }, .init(type: type), name: list,
      isSame: isShared && old == patch)
    // A directive is used up, also by what it deletes.
    if let patch {
      if isShared {
        olds[patch].value.remove("$patch")
      } else {
        patches[patch].value.remove("$patch")
      }
    }
    guard let merged, !merged.value.isEmpty else { return nil }
    return Element(
      value: merged.value, old: merged.isNew ? nil : old.flatMap { olds[$0].old },
      patch: patch.flatMap { other[$0].patch })
  }

  /// What was merged changes the element in the list that it came from.
  private mutating func keep(_ element: Element, _ place: (old: Int?, patch: Int?)) {
    if element.old != nil || isShared, let old = place.old {
      olds[old] = element
    } else if let patch = place.patch, !isShared {
      patches[patch] = element
    }
  }

  private func text(_ value: Value) -> String {
    guard case .scalar(let scalar) = value.content else { return "" }
    return scalar.text
  }

  private func keyTexts(_ element: Value) -> [String] {
    keys.map { element[$0].map(text) ?? "" }
  }

  private func distinct(_ all: [[String]]) -> [[String]] {
    var seen: Set<[String]> = []
    return all.filter { seen.insert($0).inserted }
  }

  /// Elements of which one lacks a key that the other has are taken for the same.
  private func takeForSame(_ wanted: inout [[String]]) {
    for first in wanted.indices {
      let texts = wanted[first]
      for second in wanted.indices {
        let other = wanted[second]
        let pairs = zip(texts, other)
        guard pairs.contains(where: { $0 == $1 }),
          pairs.allSatisfy({ $0 == $1 || $0.isEmpty || $1.isEmpty })
        else { continue }
        let joined = pairs.map { $0.isEmpty ? $1 : $0 }
        wanted[first] = joined
        wanted[second] = joined
      }
    }
  }

  private func find(_ texts: [String], _ used: [Int], in list: [Element]) -> Int? {
    let filled = used.filter { !texts[$0].isEmpty }
    let looked = filled.isEmpty ? used : filled
    return list.firstIndex { element in
      looked.allSatisfy { index in
        element.value[keys[index]].map { text($0) == texts[index] } ?? false
      }
    }
  }

  /// Puts an element over all that fit, or at the end; nil removes those that fit. Without any text
  /// all others leave.
  private func put(
    _ element: Element?, _ texts: [String], _ used: [Int], into list: inout [Element]
  ) {
    var out: [Element] = []
    var isPut = false
    for other in list where !other.value.isEmpty {
      if texts.isEmpty { continue }
      let fits = zip(used, texts).allSatisfy { index, wanted in
        guard let value = other.value[keys[index]] else { return false }
        return wanted.isEmpty || text(value) == wanted
      }
      if !fits {
        out.append(other)
      } else {
        isPut = true
        if let element { out.append(element) }
      }
    }
    if !isPut, let element { out.append(element) }
    list = out
  }
}

extension Value {
  /// Removes the elements of a list that hold nothing but a directive, and returns it.
  fileprivate mutating func takeListDirective() throws(BuildError) -> MergeDirective {
    guard case .list(var items) = content,
      let directive = items.first(where: { $0["$patch"] != nil }), directive.fields.count == 1
    else { return .merge }
    let word = directive["$patch"]?.text ?? ""
    guard let known = MergeDirective(rawValue: word) else {
      throw BuildError("has the unknown directive $patch: \(word)", at: directive.place)
    }
    items.removeAll { $0["$patch"]?.text == word }
    content = .list(items)
    return known
  }
}
