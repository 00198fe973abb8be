import Kubernetes
import Text
import YAML

extension Cluster {
  /// The cluster with the objects of invalid documents too, without the lines that cannot be parsed;
  /// nil if there are none. These objects are guesses and may contain secrets, so they must not be
  /// reported: they only show which findings are caused by a syntax error elsewhere.
  public var withRecoveredObjects: Cluster? {
    cache.recovered.value {
      // Only errors that fail the audit may hide other findings.
      let notes = (inputs.deployment.refused + inputs.deployment.undeployable).filter {
        $0.doubt == nil
      }
      var paths: Set<String> = []
      let errors = (inputs.unreadable.map(\.location) + notes.map(\.place)).map(\.outermost.file)
        .filter { $0.bytes.count < Self.largestFile && paths.insert($0.path).inserted }
        .prefix(Self.mostErrors).flatMap { Stream(reading: $0).errors }
      let objects = errors.prefix(Self.mostErrors).flatMap { recover(around: $0.location) }
      if objects.isEmpty { return nil }
      var draft = read
      draft.objects += objects
      draft.releases += ChartRelease.find(in: objects, with: ValueFiles([]))
      return Cluster(draft)
    }
  }

  // A document is parsed once for each line that is removed.
  private static let (largestFile, mostErrors, mostAttempts) = (1 << 20, 200, 12)

  private func recover(around error: Location) -> [Object] {
    let lineFeed = UInt8(ascii: "\n")
    var bytes = Array(ManifestSigns.document(around: error.offset, in: error.file.bytes))
    for attempt in 1...Self.mostAttempts {
      let file = error.file.holding(bytes)
      let stream = Stream(reading: file)
      guard let offset = stream.errors.first?.location.offset else {
        var draft = Draft(now: now)
        let reader = DocumentReader(file: file, host: nil, patches: [])
        for document in stream.documents { _ = reader.read(document, into: &draft) }
        return draft.objects
      }
      let lines = bytes.split(separator: lineFeed)
      guard let line = lines.last(where: { $0.startIndex <= offset })?.indices else { break }
      // After a wrongly indented line, all others can be errors too.
      let isLate = attempt > Self.mostAttempts - 3
      bytes.removeSubrange(line.lowerBound..<(isLate ? bytes.count : line.upperBound))
    }
    return []
  }
}
