public import Inventory
import YAML

extension Variables {
  /// The variable that turns off the login of Elasticsearch or OpenSearch (elastic.co, "Security settings";
  /// docs.opensearch.org, "Installation quickstart").
  public var disablingSearchSecurity: Variable? {
    [
      ("DISABLE_SECURITY_PLUGIN", "true"), ("plugins.security.disabled", "true"),
      ("xpack.security.enabled", "false"),
    ].compactMap { name, off in self[name]?.value?.text == off ? self[name] : nil }.first
  }
}
