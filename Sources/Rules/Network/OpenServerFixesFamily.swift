extension Network {
  /// By the name of the image.
  static let fixesForServers: [String: Fix] = [
    "prometheus": """
    Give each client outside the cluster a password, then require it in front of Prometheus. Or \
    remove --web.enable-admin-api, --web.enable-lifecycle and the receiver flags if no tool, agent \
    or configuration reloader needs them.
    """,
    "solr": """
    Solr is not designed for untrusted clients. Find out who uses this address. Then remove it, or \
    admit only known networks. Before you require a login in security.json, give its clients passwords.
    """,
    "eclipse-mosquitto": """
    Create a password for each client with mosquitto_passwd, also for those that already send a user \
    name. Mount the file from a Secret, and set password_file. Once all clients send their password, \
    set allow_anonymous false. With per_listener_settings true, set both under every listener.
    """,
    "code-server":
      "Set --auth=password with HASHED_PASSWORD from a Secret, or require a login on the route.",
    "headlamp":
      "Remove -unsafe-use-service-account-token so that users log in, or require a login on the route.",
    "redis": """
    If only pods use Redis, point them to the Service name, and make its Service ClusterIP without nodePort. Otherwise, check that \
    every client can send a password. Then set --requirepass from a Secret (the image ignores \
    REDIS_PASSWORD), and give the password to all clients and probes at the same time.
    """,
    "argocli":
      """
    Remove any --auth-mode=server, and set --auth-mode=client, or --auth-mode=sso after you \
    configure sso in workflow-controller-configmap. Until then, remove the server from \
    Ingresses and routes.
    """,
  ]

  static let fixForSearch: Fix = """
    Find out who uses this route. Then remove it, or require authentication there. Before you \
    enable the server's own security, give its nodes certificates and its clients passwords.
    """
}
