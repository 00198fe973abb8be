import Text
import YAML

/// The configuration file of Kiali.
public enum Kiali {
  /// Whether it turns the login off (kiali.io, "Authentication Strategies").
  public static func isAnonymous(_ text: String) -> Bool {
    guard text.holds("anonymous") else { return false }
    let settings: Node? = Stream(reading: SourceFile(path: "config.yaml", text: text)).documents
      .first
    return settings["auth"]["strategy"]?.text == "anonymous"
  }
}
