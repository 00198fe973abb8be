import Engine
import Text

/// The days on which the releases of some products reach end of life. They are written as text,
/// which compiles faster than tuples.
struct ReleaseEnds: Sendable {
  /// By their product. An audit asks for few of them, so they are not taken apart before.
  private let lines: [Substring: [Substring]]

  /// Each line has a product and some of its releases: `node: 18=2025-04-30 20=2026-04-30`.
  init(_ table: String) {
    lines = Dictionary(grouping: table.pieces("\n")) { $0.pieces(":").first ?? "" }
  }

  /// In the order of the table; nil for a product that it does not have.
  subscript(product: String) -> [(release: String, end: String)]? {
    lines[product[...]]?.flatMap { $0.lastPiece(":").pieces(" ") }.map { pair in
      (String(pair.pieces("=").first ?? ""), String(pair.lastPiece("=")))
    }
  }
}
