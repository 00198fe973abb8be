/// Where the parts of a text come from that was put together from other files.
public struct Origins: Sendable {
  private var offsets: [Int] = []
  private var places: [Location] = []
  /// Whether a part is the same text as at its place, so that each character has its own.
  private var verbatim: [Bool] = []

  public init() {}

  /// Says that what begins at `offset` was written at `place`. Offsets may not fall.
  public mutating func append(_ offset: Int, _ place: Location, isVerbatim: Bool = false) {
    if offsets.last == offset { return }
    verbatim.append(isVerbatim)
    offsets.append(offset)
    places.append(place)
  }

  /// The paths of the files in which its parts were written.
  public var paths: Set<String> {
    var paths: Set<String> = []
    for index in places.indices where index == 0 || places[index].file !== places[index - 1].file {
      paths.insert(places[index].file.path)
    }
    return paths
  }

  /// Where the part was written that a place in the text is in; nil for an empty list.
  func place(of location: Location) -> Location? {
    var low = 0
    var high = offsets.count
    while low < high {
      let middle = (low + high) / 2
      if offsets[middle] <= location.absoluteOffset { low = middle + 1 } else { high = middle }
    }
    let index = max(low - 1, 0)
    guard places.indices.contains(index) else { return nil }
    let place = places[index]
    guard verbatim[index] else { return place }
    let distance = min(max(location.absoluteOffset - offsets[index], 0), place.length)
    return Location(
      file: place.file, offset: place.offset + distance,
      length: min(location.length, place.length - distance))
  }
}
