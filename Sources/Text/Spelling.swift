/// The candidate nearest to a mistyped word, when one is near enough to be worth offering.
public func nearest(to word: String, among candidates: some Sequence<String>) -> String? {
  let wanted = Array(word.lowercased().utf8)
  let limit = max(1, min(3, wanted.count / 3))
  var best: (distance: Int, candidate: String)?
  for candidate in candidates {
    let other = Array(candidate.lowercased().utf8)
    if abs(other.count - wanted.count) > limit { continue }
    let distance = editDistance(wanted, other)
    if distance <= limit, distance < best?.distance ?? Int.max { best = (distance, candidate) }
  }
  return best?.candidate
}

/// Whether `editDistance` is 1, in linear time and without allocating.
public func areOneEditApart(_ a: Substring, _ b: Substring) -> Bool {
  var (x, y) = (a.utf8, b.utf8)
  guard abs(x.count - y.count) < 2 else { return false }
  while !x.isEmpty, x.first == y.first { (x, y) = (x.dropFirst(), y.dropFirst()) }
  while !x.isEmpty, x.last == y.last { (x, y) = (x.dropLast(), y.dropLast()) }
  if x.count == 2, y.count == 2 { return x.first == y.last && x.last == y.first }
  return max(x.count, y.count) == 1
}

/// Optimal string alignment distance: insertions, deletions, substitutions, swaps of neighbours.
public func editDistance(_ a: [UInt8], _ b: [UInt8]) -> Int {
  if a.isEmpty || b.isEmpty { return max(a.count, b.count) }
  var before = [Int](repeating: 0, count: b.count + 1)
  var previous = Array(0...b.count)
  var current = previous
  for i in 1...a.count {
    current[0] = i
    for j in 1...b.count {
      let cost = a[i - 1] == b[j - 1] ? 0 : 1
      var least = min(previous[j] + 1, current[j - 1] + 1, previous[j - 1] + cost)
      if i > 1, j > 1, a[i - 1] == b[j - 2], a[i - 2] == b[j - 1] {
        least = min(least, before[j - 2] + 1)
      }
      current[j] = least
    }
    (before, previous, current) = (previous, current, before)
  }
  return previous[b.count]
}
