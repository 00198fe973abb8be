import Text

// Mappings as Kubernetes sees them: of equal keys the last stands, and a merge key is set in
// where it stands in the text, so that it overwrites what is above it and yields to what is below.

extension Tree {
  /// The key and value records that `key` leads to.
  func find(_ key: String, in mapping: Int) -> (key: Int, value: Int)? {
    var key = key
    return key.withUTF8 { find($0, in: mapping) }
  }

  @inline(__always)
  private func find(_ key: UnsafeBufferPointer<UInt8>, in mapping: Int) -> (key: Int, value: Int)? {
    let end = self.end(of: mapping)
    if reader.isText(key), let run = records.run(from: mapping, to: end),
      let place = text.withUnsafeBufferPointer({ Self.place(of: key, amongPlain: run, in: $0) })
    {
      return place == 0 ? nil : (mapping &+ place, mapping &+ place &+ 1)
    }
    return findAmongAnyKeys(key, in: mapping, to: end)
  }

  @inline(never) private func findAmongAnyKeys(
    _ key: UnsafeBufferPointer<UInt8>, in mapping: Int, to end: Int
  ) -> (key: Int, value: Int)? {
    var found: (key: Int, value: Int)?
    var hasMerge = false
    var at = mapping + 1
    while at < end {
      let value = at + 1
      if isMerge(at) {
        hasMerge = true
      } else if isKey(at, equalTo: key) {
        found = (at, value)
      }
      at = after(value)
    }
    return hasMerge ? findMerged(key, in: mapping) : found
  }

  /// Where in the records of a mapping a key stands that only its own bytes can mean: 0 if nowhere, and nil
  /// if the mapping has a key that must be decoded or merged. Rules spend most of their time here.
  @inline(__always) private static func place(
    of key: UnsafeBufferPointer<UInt8>, amongPlain run: UnsafeBufferPointer<Record>,
    in text: UnsafeBufferPointer<UInt8>
  ) -> Int? {
    var (at, found) = (1, 0)
    while at &+ 1 < run.count {
      let (record, value) = (run[at], run[at &+ 1])
      if record.isPlain {
        if record.extent == 2, text[Int(record.start)] == UInt8(ascii: "<") { return nil }
        if record.extent == key.count, record.holds(key, in: text) { found = at }
      } else if record.isOnlyQuoted {
        if record.extent == key.count &+ 2, record.holds(key, in: text, after: 1) { found = at }
      } else {
        return nil
      }
      at &+= 1 &+ (value.isCollection ? value.extent : 1)
    }
    return found
  }

  private func findMerged(
    _ key: UnsafeBufferPointer<UInt8>, in mapping: Int
  ) -> (key: Int, value: Int)? {
    flattened(mapping).last { isKey($0.key, equalTo: key) }
  }

  /// The entries of a mapping with merged ones set in, in the order in which they are written;
  /// equal keys stay in it.
  func flattened(_ mapping: Int) -> [(key: Int, value: Int)] {
    var out: [(key: Int, value: Int)] = []
    out.reserveCapacity(8)
    var pending: [(at: Int, end: Int)] = []
    var own: (at: Int, end: Int)? = (mapping + 1, self.end(of: mapping))
    while let (first, end) = own.take() ?? pending.popLast() {
      var at = first
      while at < end {
        let key = at
        let value = at + 1
        at = after(value)
        guard isMerge(key) else {
          out.append((key, value))
          continue
        }
        pending.append((at, end))
        at = end
        // Put on the stack so that the first source of a list is written last, and so wins.
        for source in sources(value) {
          pending.append((source + 1, self.end(of: source)))
        }
      }
    }
    return out
  }

  /// The mappings that a merge key names.
  func sources(_ value: Int) -> [Int] {
    let value = resolved(value)
    switch records[value].kind {
    case .mapping: return [value]
    case .sequence: return items(value).map(resolved).filter { records[$0].kind == .mapping }
    default: return []
    }
  }

  func items(_ sequence: Int) -> [Int] {
    var out: [Int] = []
    forEachItem(of: sequence) { out.append($0) }
    return out
  }

  @inline(__always) func forEachItem(of sequence: Int, _ visit: (Int) -> Void) {
    var at = sequence + 1
    let end = self.end(of: sequence)
    while at < end {
      visit(at)
      at = after(at)
    }
  }

  /// The entries of a mapping as they stand in the end.
  func entries(_ mapping: Int) -> [(text: String, key: Int, value: Int)] {
    let all = writtenEntries(mapping)
    func isRepeated(_ index: Int) -> Bool {
      (0..<index).contains { all[$0].text == all[index].text }
    }
    if all.count <= 12, !all.indices.contains(where: isRepeated) { return all }
    var last: [String: Int] = [:]
    for (index, entry) in all.enumerated() { last[entry.text] = index }
    if last.count == all.count { return all }
    return all.enumerated().filter { last[$1.text] == $0 }.map(\.element)
  }

  /// As `flattened`, with the texts of the keys. Most mappings merge nothing.
  private func writtenEntries(_ mapping: Int) -> [(text: String, key: Int, value: Int)] {
    var all: [(text: String, key: Int, value: Int)] = []
    all.reserveCapacity(8)
    var at = mapping + 1
    let end = self.end(of: mapping)
    while at < end {
      if isMerge(at) { return flattened(mapping).map { (keyText($0.key), $0.key, $0.value) } }
      all.append((keyText(at), at, at + 1))
      at = after(at + 1)
    }
    return all
  }

  func keyText(_ key: Int) -> String {
    let record = records[key]
    return reader.isWord(record) ? reader.word(record) : reader.key(leaf(resolved(key)))
  }

  func isMerge(_ key: Int) -> Bool {
    let record = records[key]
    return (record.extent == 2 || record.isDetailed) && reader.isMerge(leaf(key))
  }

  private func isKey(_ index: Int, equalTo key: UnsafeBufferPointer<UInt8>) -> Bool {
    let record = records[index]
    if reader.isWord(record) {
      return record.extent == key.count
        && text.withUnsafeBufferPointer { record.holds(key, in: $0) }
    }
    let leaf = leaf(resolved(index))
    if let range = reader.wordRange(leaf) {
      return range.count == key.count && text[range].elementsEqual(key)
    }
    return reader.key(leaf).utf8.elementsEqual(key)
  }
}

extension Record {
  /// Whether the bytes of a scalar of the same length are those of `key`.
  @inline(__always)
  fileprivate func holds(
    _ key: UnsafeBufferPointer<UInt8>, in text: UnsafeBufferPointer<UInt8>, after quote: Int = 0
  ) -> Bool {
    let start = Int(start) &+ quote
    guard start + key.count <= text.count else { return false }
    for index in key.indices where text[start &+ index] != key[index] { return false }
    return true
  }
}
