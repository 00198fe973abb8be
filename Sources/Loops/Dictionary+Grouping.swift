extension Dictionary {
  /// The same as `init(grouping:by:)` of the standard library, but compiled only once.
  public init<Member>(grouping members: [Member], by key: (Member) throws -> Key) rethrows
  where Value == [Member] {
    self.init()
    for index in 0..<members.count {
      let member = members[index]
      self[try key(member), default: []].append(member)
    }
  }
}
