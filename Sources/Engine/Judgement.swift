public import Flags
public import Kubernetes
public import Text

/// What a rule says of one subject, with what a report tells of that subject.
public final class Judgement: Sendable {
  public let subject: String
  public let object: Object?
  public let host: String?
  private let container: String?
  /// The program whose options decide the subject.
  public let configured: Program?
  /// The failure's own place when it has one, else the subject's.
  public let location: Location
  public let verdict: Verdict

  init(_ subject: some Subject, _ verdict: Verdict, at cause: Location? = nil) {
    self.subject = subject.title
    object = subject.apiObject
    host = subject.hostName
    container = subject.containerName
    configured = subject.configured
    if case .fails(let failure) = verdict, failure.details.isEmpty {
      self.verdict = verdict.listing(subject.faultDetails)
    } else {
      self.verdict = verdict
    }
    if let cause {
      location = cause
    } else if case .fails(let failure) = verdict, let place = failure.location {
      location = place
    } else {
      location = subject.location
    }
  }

  /// The same subject, not assessed.
  init(_ other: Judgement, missing: Need) {
    (subject, object, host) = (other.subject, other.object, other.host)
    (container, configured, location) = (other.container, other.configured, other.location)
    verdict = .notAssessed(missing: missing)
  }

  public var failure: Failure? {
    if case .fails(let failure) = verdict { failure } else { nil }
  }

  /// What has to be waived: the parts of the failure, or else its place.
  public var parts: [Failure.Part] {
    let listed: [Failure.Part] = failure?.parts ?? []
    if listed.isEmpty { return [Failure.Part(at: location, container: container)] }
    return listed.map { Failure.Part(at: $0.location, container: $0.container ?? container) }
  }
}
