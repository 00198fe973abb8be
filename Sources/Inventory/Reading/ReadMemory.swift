import Synchronization
import Text
import YAML

/// What was read of files that several clusters share, so that each is read once.
final class ReadMemory: Sendable {
  /// Each with its file, so that no other file can get the same identifier.
  private let kinds = Mutex<[ObjectIdentifier: (kind: InputKind, file: SourceFile)]>([:])
  private let streams = Mutex<[ObjectIdentifier: Stream]>([:])

  func kind(of file: SourceFile) -> InputKind {
    let key = ObjectIdentifier(file)
    if let known = kinds.withLock({ $0[key] }) { return known.kind }
    let kind = InputKind(of: file)
    kinds.withLock { $0[key] = (kind, file) }
    return kind
  }

  /// Remembers that no reader knows the file, for the reason that was given.
  func remember(foreign file: SourceFile, _ reason: String) {
    kinds.withLock { $0[ObjectIdentifier(file)] = (.foreign(reason), file) }
  }

  /// The documents of a file from which nothing had to be removed.
  subscript(_ file: SourceFile) -> Stream? {
    get { streams.withLock { $0[ObjectIdentifier(file)] } }
    set { streams.withLock { $0[ObjectIdentifier(file)] = newValue } }
  }
}
