import Text

/// A place in a file, as code hosts need it to find the line.
struct Place {
  /// From the working directory, if the file is below it.
  let path: String
  let start: Position
  /// The end on the same line, exclusive: hosts show only what lies within a change.
  let end: Position

  init(_ location: Location, _ style: Style) {
    let place = location.outermost
    path = place.file.path.shownPath.path(below: style.workingDirectory)
    start = place.position
    let from = min(max(place.offset, 0), place.file.bytes.count)
    let length = min(max(place.length, 0), place.file.bytes.count - from)
    let line = place.file.bytes[from..<(from + length)].prefix { $0 != 0x0A && $0 != 0x0D }
    end = line.isEmpty ? start : place.file.position(at: from + line.count)
  }
}

extension String {
  /// The path from a folder, if it is below, without a leading `./`.
  func path(below folder: String?) -> String {
    var path = self[...]
    if let folder {
      let start = folder.hasSuffix("/") ? folder : folder + "/"
      if path.hasPrefix(start) { path = path.dropFirst(start.count) }
    }
    while path.hasPrefix("./") { path = path.dropFirst(2).drop { $0 == "/" } }
    return String(path)
  }
}
