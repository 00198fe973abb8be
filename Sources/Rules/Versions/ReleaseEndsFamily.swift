import Text

/// The days on which the releases of some products reach end of life. They are written as text,
/// which compiles faster than tuples.
struct ReleaseEnds: Sendable {
  private var ends: [String: [(release: String, end: String)]] = [:]

  /// Each line has a product and some of its releases: `node: 18=2025-04-30 20=2026-04-30`.
  init(_ table: String) {
    for line in table.pieces("\n") {
      let product = line.prefix { $0 != ":" }
      for pair in line.dropFirst(product.count + 1).pieces(" ") {
        let release = String(pair.prefix { $0 != "=" })
        ends[String(product), default: []].append((release, String(pair.lastPiece("="))))
      }
    }
  }

  /// In the order of the table; nil for a product that it does not have.
  subscript(product: String) -> [(release: String, end: String)]? { ends[product] }
}
