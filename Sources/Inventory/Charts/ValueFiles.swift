import Kubernetes
public import Text
public import YAML

/// The files of the inputs that releases can name for their values.
struct ValueFiles {
  private let files: [SourceFile]
  private let byName = Once<[Substring: [(path: String, file: SourceFile)]]>()

  init(_ files: [SourceFile]) { self.files = files }

  /// The values in the file at a path, without their secrets.
  func values(at path: String) -> Node? {
    values(in: candidates(path[...]).filter { $0.path == "/" + path })
  }

  /// The same for a path from the root of a repository, which begins with a slash.
  func values(endingIn path: Substring) -> Node? {
    values(in: candidates(path).filter { $0.path.hasSuffix(path) })
  }

  private func candidates(_ path: Substring) -> [(path: String, file: SourceFile)] {
    byName.value {
      let plain = files.filter { $0.origins == nil }
      return Dictionary(grouping: plain.map { ("/" + Fragment.joined("", $0.path), $0) }) {
        $0.path.lastPiece("/")
      }
    }[path.lastPiece("/"), default: []]
  }

  private func values(in found: [(path: String, file: SourceFile)]) -> Node? {
    guard found.count == 1, let file = found.first?.file else { return nil }
    let stream = Redaction.cleanedValues(file)
    return stream.errors.isEmpty ? stream.documents.first : nil
  }
}

extension ChartRelease {
  /// What is set for this installation. The values beside a `Chart.yaml` are only its defaults.
  public var settings: [Node] {
    if isDependency { return [] }
    guard let spec = object.spec else { return values }
    return [spec]
      + values.filter {
        $0.location.file.path != object.file.path && $0.location.file.enclosing == nil
      }
  }

  /// The places of the keys whose values are replaced or switched off by later ones.
  public var replacedKeys: Set<Location> {
    var replaced: Set<Location> = []
    var pending = values.indices.flatMap { index in
      values[(index + 1)...].map { (values[index], $0) }
    }
    var steps = 0
    while let (earlier, later) = pending.popLast(), steps < 20_000 {
      steps += 1
      let isOff = later["enabled"]?.bool == false || later["existingSecret"]?.text?.isEmpty == false
      for entry in earlier.entries {
        let other = later[entry.key]
        if !isOff, let other, other.isMapping {
          pending.append((entry.value, other))
        } else if isOff || other != nil {
          replaced.insert(entry.keyLocation)
        }
      }
    }
    return replaced
  }
}
