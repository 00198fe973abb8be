import Inventory

extension Component {
  /// What to do if a file lists the authorizers, because the API server does not start with both
  /// --authorization-config and --authorization-mode; nil if there is no such file.
  var authorizersFix: Fix? {
    guard has("authorization-config") else { return nil }
    return """
      Create roles and bindings for all users and programs that use the API. Then add Node and \
      RBAC to the authorizers in the --authorization-config file, and remove AlwaysAllow and ABAC.
      """
  }
}

extension Authorizers.Input {
  var need: Need {
    switch self {
    case .flags: .apiServer
    case .configurationFile: .other("the AuthorizationConfiguration file of kube-apiserver")
    }
  }
}
