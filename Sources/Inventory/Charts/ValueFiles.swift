import Kubernetes
import Text
public import YAML

/// The files of the inputs that releases can name for their values.
final class ValueFiles {
  private let files: [SourceFile]
  private let byName = Once<[Substring: [Candidate]]>()

  /// The first syntax error of each file that a release has asked for, unless it is a template.
  private(set) var errors: [SyntaxError] = []

  private struct Candidate {
    let path: String
    let file: SourceFile
    /// Many releases may name one file.
    let values = Once<[Node]?>()
  }

  init(_ files: [SourceFile]) { self.files = files }

  /// The values in the file at a path, without their secrets.
  func values(at path: String) -> Node? { documents(in: candidates(at: path))?.first }

  /// All documents of that file, which may be none; nil if it is missing, unreadable or encrypted.
  func plainDocuments(at path: String) -> [Node]? {
    documents(in: candidates(at: path)).flatMap { all in
      all.allSatisfy(Self.arePlain) ? all : nil
    }
  }

  /// Whether Helm can use the values without decrypting them.
  static func arePlain(_ values: Node) -> Bool {
    values["sops"] == nil && (values.isMapping || values.isNull)
  }

  func hasFile(at path: String) -> Bool { !candidates(at: path).isEmpty }

  /// The values at a path from the root of a repository, which begins with a slash.
  func values(endingIn path: Substring) -> Node? {
    documents(in: candidates(path).filter { $0.path.hasSuffix(path) })?.first
  }

  private func candidates(at path: String) -> [Candidate] {
    let whole = "/" + Fragment.joined("", path)
    return candidates(path[...]).filter { $0.path == whole }
  }

  private func candidates(_ path: Substring) -> [Candidate] {
    byName.value {
      let plain = files.filter { $0.origins == nil }.map {
        Candidate(path: "/" + Fragment.joined("", $0.path), file: $0)
      }
      return Dictionary(grouping: plain) { $0.path.lastPiece("/") }
    }[path.lastPiece("/"), default: []]
  }

  private func documents(in found: [Candidate]) -> [Node]? {
    guard found.count == 1, let only = found.first else { return nil }
    return only.values.value {
      let stream = Redaction.cleanedValues(only.file)
      let signs: [StaticString] = ["{{", "${", "{%", "<%"]
      if !stream.errors.isEmpty, !signs.contains(where: only.file.bytes.holds),
        !Encryption.isLikely(in: only.file.bytes)
      {
        errors += Stream(reading: only.file).errors.prefix(1)
      }
      return stream.errors.isEmpty ? stream.documents : nil
    }
  }
}

extension ChartRelease {
  /// What is set for this installation.
  public var settings: [Node] {
    guard let spec = object.spec else { return documents }
    return [spec]
      + documents.filter {
        $0.location.file.path != object.file.path && $0.location.file.enclosing == nil
      }
  }
}
