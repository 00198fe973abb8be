public import Inventory
public import Kubernetes
import Text
import YAML

extension Cluster {
  /// Whether kustomize builds the Secret with credentials that ask to be replaced. One that is applied by
  /// hand is filled in first.
  public func isBuiltTemplate(_ secret: Object) -> Bool {
    secret.file.origins != nil
      && (secret.node["data"].entries + secret.node["stringData"].entries).contains {
        inputs.secrets.asksForChange($0.value) && !$0.key.opensNothing
      }
  }
}

extension String {
  /// Whether the value under the key says where a service is or who uses it, and opens nothing.
  public var opensNothing: Bool {
    if mentionsCredential { return false }
    let name = lowercased().pieces(atAnyOf: "_-. ").last ?? ""
    let plain = lowercased().filter(\.isLetter)
    if [
      "clientid", "userid", "adminid", "tenantid", "subscriptionid", "dbname", "databasename",
      "mountoptions", "knownhosts", "bucketname", "forcepathstyle", "retrymode",
      "concurrentrequests", "loglevel", "projectid",
    ]
    .contains(
      where: plain.hasSuffix)
    {
      return true
    }
    return [
      "ca", "type", "group", "image", "enabled", "user", "username", "host", "hostname", "port",
      "database", "dbname", "db", "region",
      "bucket", "email", "schema",
    ].contains(name)
  }

  public var mentionsCredential: Bool {
    ["pass", "secret", "token", "key"].contains(where: lowercased().holds)
  }
}

extension Object {
  /// Whether it is output of `helm template` on standard input. Charts create passwords and keys with
  /// `randAlphaNum` and `genCA` when they are rendered, and these are in no repository.
  public var isFromHelm: Bool {
    location.path == "<stdin>" && location.template != nil
  }
}
