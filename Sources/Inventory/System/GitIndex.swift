import Text

/// The files that Git tracks in one repository. `.gitignore` says nothing about them.
///
/// git `Documentation/gitformat-index.adoc`, versions 2 to 4.
final class GitIndex: Sendable {
  private let folder: [UInt8]
  private let paths = Once<[ArraySlice<UInt8>]>()

  /// The index of the repository in a folder; it is read when it is first asked.
  init(of folder: [UInt8]) { self.folder = folder }

  /// Whether the path below the repository's folder is a tracked file, or a folder with some in it.
  func tracks(_ path: [UInt8], isFolder: Bool) -> Bool {
    let known = paths.value { Self.read(folder) }
    let wanted = isFolder ? path + "/".utf8 : path
    var low = 0
    var high = known.count
    while low < high {
      let middle = (low + high) / 2
      if known[middle].lexicographicallyPrecedes(wanted) { low = middle + 1 } else { high = middle }
    }
    guard low < known.count else { return false }
    return isFolder ? known[low].starts(with: wanted) : known[low].elementsEqual(wanted)
  }

  private static func read(_ folder: [UInt8]) -> [ArraySlice<UInt8>] {
    let git = GitCheckout(folder)
    return entries(in: git.index, hash: git.configuration.holds("sha256") ? 32 : 20)
  }

  /// The paths in the order of their bytes, as far as the file can be read.
  static func entries(in bytes: [UInt8], hash: Int) -> [ArraySlice<UInt8>] {
    func number(_ offset: Int) -> Int { bytes[offset..<offset + 4].reduce(0) { $0 << 8 | Int($1) } }
    guard bytes.count > 12, bytes.starts(with: "DIRC".utf8) else { return [] }
    let version = number(4)
    let count = number(8)
    var paths: [ArraySlice<UInt8>] = []
    var offset = 12
    while paths.count < count {
      // Ten numbers about the file, its hash and the flags.
      var start = offset + 40 + hash + 2
      guard start + 2 < bytes.count else { break }
      if bytes[start - 2] & 0x40 != 0 { start += 2 }
      var lead: ArraySlice<UInt8> = []
      if version == 4 {
        guard let dropped = prefix(bytes, &start) else { break }
        lead = paths.last?.dropLast(dropped) ?? []
      }
      // No system has longer paths, and version 4 repeats the beginning of the path before.
      guard start < bytes.count, let end = bytes[start...].firstIndex(of: 0),
        lead.count + end - start <= 4096
      else { break }
      paths.append(lead.isEmpty ? bytes[start..<end] : (lead + bytes[start..<end])[...])
      offset = version == 4 ? end + 1 : offset + (end - offset + 8) & ~7
    }
    return paths
  }

  /// How many bytes of the path before do not belong to the next one.
  private static func prefix(_ bytes: [UInt8], _ offset: inout Int) -> Int? {
    var value = 0
    while offset < bytes.count, value < 1 << 20 {
      let byte = bytes[offset]
      offset += 1
      value |= Int(byte & 0x7F)
      if byte & 0x80 == 0 { return value }
      value = (value + 1) << 7
    }
    return nil
  }
}
