import Kubernetes
import Text
public import YAML

/// The address of a Git or Helm repository, or of a registry, in an object of Flux or Argo CD.
public struct RepositoryURL {
  private let node: Node?
  private let text: String
  /// The scheme with its colon, the host, and the names in the path.
  private let parts: [Substring]

  public init(_ node: Node?) {
    self.node = node
    text = node?.text ?? ""
    parts = text.pieces("/")
  }

  public var isHTTPS: Bool { text.hasPrefix("https://") }

  /// Whether it is plainly that of a Git repository. Longer paths on GitHub lead to files.
  public var isOfGit: Bool {
    text.hasPrefix("git@")
      || isHTTPS && (text.hasSuffix(".git") || parts.count == 4 && parts[1] == "github.com")
  }

  /// Whether it is plainly that of a Helm repository.
  public var isOfHelm: Bool {
    isHTTPS && !isOfGit && parts.count > 1
      && (parts[1].hasSuffix(".github.io") || parts[1].hasPrefix("charts."))
  }

  /// The failure if it has more than the address of a repository.
  public var wrongForm: Verdict? {
    guard parts.count > 2, let last = parts.last else { return nil }
    // An IPv6 address has colons in its brackets.
    let end = parts[1].hasSuffix("]") ? "" : parts[1].lastPiece("@").lastPiece("]")
    let mistake: (String, Fix)
    if parts[0] == "oci:", last.holds(":") {
      // source-controller: "URL must not contain a tag".
      mistake = ("has a tag or digest in its URL", "Move it to the field for the version or ref.")
    } else if parts[0] == "ssh:", end.holds(":"), !end.hasSuffix(":"),
      Int(end.lastPiece(":")) == nil
    {
      mistake = ("has a colon after the host of an ssh:// URL", "Replace the colon with a slash.")
    } else if last == "index.yaml" {
      mistake = ("has index.yaml in its URL, but Helm adds that itself", "Remove /index.yaml.")
    } else if parts[1] == "github.com", parts.count > 5, parts[4] == "tree" {
      mistake = (
        "has the URL of a page on GitHub, not that of the repository",
        "Remove /tree/ and what follows. Give the branch and the folder in their own fields."
      )
    } else {
      return nil
    }
    return .fails(mistake.0, at: node?.location, fix: mistake.1)
  }
}
