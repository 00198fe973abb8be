/// A read-only shell script that fills the folder that `kready audit` reads.
public struct Script: Sendable {
  public let name: String
  /// The script as one file, which needs no others.
  public let text: String

  /// One for each kind of place.
  public static let all = [
    Script("cluster", PackageResources.cluster_sh),
    Script("control-plane", PackageResources.control_plane_sh),
    Script("node", PackageResources.node_sh),
  ]

  /// What several scripts share; they include it by a line of their own.
  private static let parts = [
    (line: ". ./values.sh", bytes: PackageResources.values_sh),
    (line: ". ./tokens.sh", bytes: PackageResources.tokens_sh),
    (line: ". ./hints.sh", bytes: PackageResources.hints_sh),
    (line: ". ./common.sh", bytes: PackageResources.common_sh),
    (line: ". ./host.sh", bytes: PackageResources.host_sh),
  ]

  /// A script that is whole already.
  init(name: String, text: String) {
    self.name = name
    self.text = text
  }

  private init(_ name: String, _ bytes: [UInt8]) {
    self.name = name
    let lines = String(decoding: bytes, as: UTF8.self).split(
      separator: "\n", omittingEmptySubsequences: false)
    text = lines.map { line in
      guard let part = Self.parts.first(where: { $0.line == line }) else { return String(line) }
      return String(decoding: part.bytes.dropLast(), as: UTF8.self)
    }.joined(separator: "\n")
  }
}
