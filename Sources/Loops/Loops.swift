// The standard library's versions of these methods are compiled anew for each closure that calls them.
// Inventory and the modules above it get these instead, which exist once and keep the program under its
// limit of size. They cost a few hundred instructions for each element, so write `for` where it is hot.
// `isEmpty` would go through a protocol here, which takes longer than most of these calls.
extension Array {
  /// The same as `Collection.map(_:)`.
  public func map<Mapped, Failure>(
    _ transform: (Element) throws(Failure) -> Mapped
  ) throws(Failure) -> [Mapped] {
    if count == 0 { return [] }
    var mapped: [Mapped] = []
    mapped.reserveCapacity(count)
    for index in 0..<count { mapped.append(try transform(self[index])) }
    return mapped
  }

  /// The same as `Sequence.compactMap(_:)`.
  public func compactMap<Mapped>(_ transform: (Element) throws -> Mapped?) rethrows -> [Mapped] {
    if count == 0 { return [] }
    var mapped: [Mapped] = []
    for index in 0..<count { if let one = try transform(self[index]) { mapped.append(one) } }
    return mapped
  }

  /// The same as `Sequence.filter(_:)`.
  public func filter(_ isIncluded: (Element) throws -> Bool) rethrows -> [Element] {
    // Most often all elements stay or none, and neither needs a new array.
    var kept = 0
    while kept < count, try isIncluded(self[kept]) { kept += 1 }
    if kept == count { return self }
    var included: [Element] = []
    for index in 0..<count where try index < kept || index > kept && isIncluded(self[index]) {
      included.append(self[index])
    }
    return included
  }

  /// The same as `RangeReplaceableCollection.removeAll(where:)`.
  public mutating func removeAll(where isRemoved: (Element) throws -> Bool) rethrows {
    self = try filter { try !isRemoved($0) }
  }
}
