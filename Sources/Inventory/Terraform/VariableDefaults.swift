public import Text

/// Where root modules of Terraform declare variables. A pipeline, or a `.tfvars` file that is not
/// committed, may replace a value that is written there.
public struct VariableDefaults: Sendable {
  private var ranges: [String: [Range<Int>]] = [:]

  mutating func add(_ place: Location) {
    ranges[place.file.path, default: []].append(place.offset..<place.offset + place.length)
  }

  /// Whether what is at the place was written in such a declaration.
  public func contain(_ location: Location) -> Bool {
    if ranges.isEmpty { return false }
    let place = location.outermost
    return ranges[place.file.path, default: []].contains { $0.contains(place.offset) }
  }
}
