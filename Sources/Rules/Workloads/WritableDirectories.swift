import Inventory
import Kubernetes
import Text
import YAML

extension Workloads {
  static let writableDirectories = Rule(
    "workloads/writable-directories",
    title: "Containers can write to the directories that their image needs",
    problem: "Application has no writable directory",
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
      """,
    further: """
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
      # fails: only root can write there
      -- Deployment --
      spec.template.spec.containers: [{name: web, image: "nginx:1.29.1", securityContext: {runAsUser: ↓101}}]
      """,
    judging: \.runningContainers
  ) { subject, _ in
    let container = subject.container
    let readOnly = container.securityContext["readOnlyRootFilesystem"]
    let user = subject.workload.template.effectiveSecurity("runAsUser", of: container)
    // In the image of nginx, these directories belong to root.
    let isLockedOut = user?.int ?? 0 > 0 && container.image?.officialName == "nginx"
    guard let flag = readOnly?.bool == true ? readOnly : isLockedOut ? user : nil,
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
    if missing.isEmpty { return .passes }
    let places = missing.joined(separator: " and ")
    return readOnly?.bool == true
      ? .fails("has no volume at \(places)", at: flag.location)
      : .fails(
        "runs as user \(flag.text ?? ""), who cannot write to \(places)", at: flag.location,
        fix: """
          Use nginxinc/nginx-unprivileged, which listens on port 8080, and change the ports and probes \
          to match. Or mount an emptyDir at each directory.
          """)
  }
}
