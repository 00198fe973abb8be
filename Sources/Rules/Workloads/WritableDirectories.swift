import Inventory
import Kubernetes
import Text
import YAML

extension Workloads {
  static let writableDirectories = Rule(
    "workloads/writable-directories",
    title: "Containers with a read-only root filesystem have the writable directories they need",
    problem: "Application cannot start with a read-only root",
    severity: .high, urgency: .broken,
    why: """
      These images create a PID file, a socket or temporary files when they start, and exit if \
      they cannot.
      """,
    fix: """
      Mount an emptyDir at each directory, and keep readOnlyRootFilesystem.
      """,
    needs: [.manifests],
    examples: """
      # passes
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        image: nginxinc/nginx-unprivileged:1.29
        securityContext: {readOnlyRootFilesystem: true}
        volumeMounts: [{name: tmp, mountPath: /tmp}]
      # fails
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        image: nginxinc/nginx-unprivileged:1.29
        securityContext: {readOnlyRootFilesystem: ↓true}
      # fails: it also writes a PID file
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        image: nginx:1.29
        securityContext: {readOnlyRootFilesystem: ↓true}
        volumeMounts: [{name: cache, mountPath: /var/cache/nginx}]
      # fails: a token does not make /run writable
      -- Deployment --
      spec.template.spec.containers:
      - name: web
        image: nginx:1.29
        securityContext: {readOnlyRootFilesystem: ↓true}
        volumeMounts:
        - {name: cache, mountPath: /var/cache/nginx}
        - {name: token, mountPath: /var/run/secrets/kubernetes.io/serviceaccount}
      """,
    judging: \.runningContainers
  ) { subject, _ in
    let container = subject.container
    guard let flag = container.securityContext["readOnlyRootFilesystem"], flag.bool == true,
      let image = container.image,
      container.arguments.isEmpty, container.mount(of: "/etc/nginx/nginx.conf") == nil
    else { return .notApplicable }
    // The documentation of the images on Docker Hub.
    let folders: [String] =
      switch image.baseName {
      case "nginx-unprivileged": ["/tmp"]
      case "nginx" where image.officialName == "nginx": ["/var/cache/nginx", "/run"]
      case "postgres" where image.officialName == "postgres":
        ["/run/postgresql"]
      default: []
      }
    if folders.isEmpty { return .notApplicable }
    let paths = container.volumeMounts.compactMap {
      $0["mountPath"]?.text?.replacing("/var/run", with: "/run")
    }.filter { !$0.isInside("/run/secrets") }
    let missing = folders.filter { folder in
      !paths.contains { folder.isInside($0) || $0.isInside(folder) }
    }
    return missing.isEmpty
      ? .passes
      : .fails("has no volume at \(missing.joined(separator: " and "))", at: flag.location)
  }
}
