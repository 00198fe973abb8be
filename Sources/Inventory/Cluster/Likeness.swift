import Text

/// How two names differ that are nearly the same.
public enum Likeness: Sendable {
  case typo, oneMoreWord, otherWord

  /// nil if they differ more.
  public init?(_ a: String, _ b: String) {
    guard a.utf8.count < 254, b.utf8.count < 254 else { return nil }
    let (x, y) = (a.pieces(atAnyOf: "-."), b.pieces(atAnyOf: "-."))
    let (own, other) = (Self.words(x, notIn: y), Self.words(y, notIn: x))
    let dash = UInt8(ascii: "-")
    if a.utf8.lazy.filter({ $0 != dash }).elementsEqual(b.utf8.lazy.filter { $0 != dash }) {
      self = .typo
    } else if own.count + other.count <= 1 {
      self = .oneMoreWord
    } else {
      // Numbers count members and versions.
      guard own.count == 1, other.count == 1, let one = own.first, let two = other.first,
        one.filter(\.isLetter) != two.filter(\.isLetter)
      else { return nil }
      let isTypo =
        one.count > 3 && nearest(to: String(one), among: [String(two)]) != nil
        || Self.synonyms.contains { $0.contains(one) && $0.contains(two) }
      guard isTypo || Self.words(x, notIn: []).count > 2 else { return nil }
      self = isTypo ? .typo : .otherWord
    }
  }

  private static let synonyms: [[Substring]] = [
    ["svc", "service"], ["cm", "config", "configmap"], ["pvc", "claim"],
  ]

  /// Each only once. For the few words of a name, sets take longer.
  private static func words(_ words: [Substring], notIn others: [Substring]) -> [Substring] {
    var found: [Substring] = []
    for word in words where !others.contains(word) && !found.contains(word) { found.append(word) }
    return found
  }

  /// Whether one letter is wrong, missing or out of place: `github-token` is not `gitlab-token`.
  public static func isSlip(_ a: String, _ b: String) -> Bool {
    // Another last letter tells tenants apart.
    areOneEditApart(a[...], b[...]) && a.dropLast() != b.dropLast() && Likeness(a, b) == .typo
  }

  /// `shop-env-uat` and `shop-env-prod`.
  static func differInEnvironment(_ a: String, _ b: String) -> Bool {
    let (x, y) = (a.pieces("-"), b.pieces("-"))
    guard x.count == y.count else { return false }
    let words = Set(x).symmetricDifference(y)
    return words.count == 2 && words.allSatisfy { EnvironmentRank(String($0)) != .unknown }
  }

  /// `shop-dev-env` and `shop-env`.
  static func addsEnvironment(_ a: String, _ b: String) -> Bool {
    let words = Set(a.pieces("-")).symmetricDifference(b.pieces("-"))
    return words.count == 1 && words.allSatisfy { EnvironmentRank(String($0)) != .unknown }
  }

  /// Whether they share at least two words, and half of the words of each.
  static func haveMostWords(_ a: String, _ b: String) -> Bool {
    let (x, y) = (Set(a.pieces("-")), Set(b.pieces("-")))
    let common = x.intersection(y).count
    return common > 1 && common * 2 >= max(x.count, y.count)
  }
}
