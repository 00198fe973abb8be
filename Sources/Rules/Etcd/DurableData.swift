import Flags
import Inventory
import Kubernetes
import Text
import YAML

extension Etcd {
  static let durableData = Rule(
    "etcd/durable-data",
    title: "The etcd data directory is persistent",
    problem: "etcd data is lost on restart",
    severity: .critical, urgency: .volatile,
    why: """
      etcd data in an emptyDir, in the container's file system or in /tmp is lost when the pod is \
      recreated or the host restarts. If that happens to more than half of the members, the \
      cluster's data is lost. The usual directory is /var/lib/etcd, which a pod mounts from a \
      hostPath or a PersistentVolumeClaim.
      """,
    fix: Fix(
      """
      First take a snapshot: stopping a pod can delete its data. Then put --data-dir on a \
      persistent disk, replacing one member at a time (etcdctl member remove, member add). Restore \
      the snapshot only if etcd has just one member. With kubeadm, do not apply a new \
      etcd.local.dataDir while that directory is empty: etcd would start without data.
      """),
    needs: [.etcd], traits: [.flagsOnly],
    examples: """
      # passes
      etcd-1$ etcd --name=etcd-1 --data-dir=/var/lib/etcd
      # fails
      etcd-1$ etcd --name=etcd-1 ↓--data-dir=/tmp/etcd
      """,
    further: """
      # passes
      -- Pod kube-system/etcd --
      spec.containers:
      - name: etcd
        image: registry.k8s.io/etcd:3.6.14-0
        command: [etcd, --name=a, --initial-cluster=a=https://a:2380, --data-dir=/var/lib/etcd/a]
        volumeMounts: [{name: data, mountPath: /var/lib/etcd}]
      spec.volumes: [{name: data, hostPath: {path: /var/lib/etcd}}]
      # fails
      -- Pod kube-system/etcd --
      spec.containers:
      - name: etcd
        image: registry.k8s.io/etcd:3.6.14-0
        command: [etcd, --name=a, --initial-cluster=a=https://a:2380, ↓--data-dir=/var/lib/etcd/a]
        volumeMounts: [{name: data, mountPath: /var/lib/etcd}]
      spec.volumes: [{name: data, emptyDir: {}}]
      # fails: /dev/shm is in memory
      -- Pod kube-system/etcd --
      spec.containers:
      - name: etcd
        image: registry.k8s.io/etcd:3.6.14-0
        command: [etcd, --name=a, --initial-cluster=a=https://a:2380, ↓--data-dir=/var/lib/etcd/a]
        volumeMounts: [{name: data, mountPath: /var/lib/etcd}]
      spec.volumes: [{name: data, hostPath: {path: /dev/shm/etcd}}]
      # fails: the volume is mounted elsewhere
      -- Pod kube-system/etcd --
      spec.containers:
      - name: etcd
        image: registry.k8s.io/etcd:3.6.14-0
        command: [etcd, --name=a, --initial-cluster=a=https://a:2380, ↓--data-dir=/var/lib/etcd/a]
        volumeMounts: [{name: data, mountPath: /data}]
      spec.volumes: [{name: data, hostPath: {path: /var/lib/etcd}}]
      # fails
      etcd-1$ etcd --name=etcd-1 ↓--data-dir=/var/lib/etcd
      -- hosts/etcd-1/etc/fstab --
      tmpfs /var/lib/etcd tmpfs size=2G 0 0
      # passes: a disk is mounted below the tmpfs
      etcd-1$ etcd --name=etcd-1 --data-dir=/mnt/etcd/data
      -- hosts/etcd-1/etc/fstab --
      tmpfs /mnt tmpfs size=1M 0 0
      UUID=0b6c3f0e /mnt/etcd ext4 defaults 0 2
      # fails
      -- hosts/etcd-1/etc/systemd/system/etcd.service --
      [Service]
      ExecStart=/usr/bin/docker run --rm quay.io/coreos/etcd:v3.6.5 etcd --name=a ↓--data-dir=/data
      # passes
      -- hosts/etcd-1/etc/systemd/system/etcd.service --
      [Service]
      ExecStart=/usr/bin/docker run --rm -v /data:/data quay.io/coreos/etcd:v3.6.5 etcd --name=a --data-dir=/data
      # passes: only the health check runs in a container
      -- hosts/etcd-1/etc/systemd/system/etcd.service --
      [Service]
      ExecStart=/usr/bin/etcd --name=a --data-dir=/data
      ExecStartPost=/usr/bin/docker run --rm quay.io/coreos/etcd:v3.6.5 etcdctl endpoint health
      # not applicable: the directory is not known
      etcd-1$ etcd --name=etcd-1
      # passes: each of two members in one pod has its own volume
      -- hosts/cp-1/etc/kubernetes/manifests/etcd.yaml --
      apiVersion: v1
      kind: Pod
      metadata: {name: etcd}
      spec:
        containers:
        - image: registry.k8s.io/etcd:3.6.14-0
          command: [etcd, --name=main, --initial-cluster=main=https://a:2380, --data-dir=/main]
          volumeMounts: [{name: main, mountPath: /main}]
        - image: registry.k8s.io/etcd:3.6.14-0
          command: [etcd, --name=events, --initial-cluster=events=https://a:2381, --data-dir=/events]
          volumeMounts: [{name: events, mountPath: /events}]
        volumes: [{name: main, hostPath: {path: /srv/main}}, {name: events, hostPath: {path: /srv/events}}]
      """,
    judging: \.etcd.configured
  ) { member, cluster in
    judge(member) { process in
      if process.isSeed { return .notApplicable }
      let log = judge(directory: "wal-dir", of: process, cluster)
      if case .fails = log { return log.advising(fixForLog) }
      // The default is NAME.etcd in the working directory, which is / in the images that Kubernetes
      // built, and /var/lib/etcd in etcd's own. The registry has both (etcd#19798).
      if !process["data-dir"].isSet, process.showsAllSettings, let container = process.container,
        container.node["workingDir"] == nil, container.image?.registry == "registry.k8s.io",
        !container.volumeMounts.contains(where: { $0["mountPath"]?.text?.holds(".etcd") == true })
      {
        if container.mount(of: "/var/lib/etcd") != nil {
          return .notAssessed(missing: .other("the working directory of the etcd image"))
        }
        return .fails(
          "has no --data-dir, so it stores its data in the container",
          at: process["data-dir"].location)
      }
      return judge(directory: "data-dir", of: process, cluster)
    }
  }

  private static let fixForLog: Fix = """
    First take a snapshot: a member that loses its write-ahead log cannot restart. Then remove \
    --wal-dir or put it on a persistent disk, replacing one member at a time (etcdctl member remove, \
    member add). Restore the snapshot only if etcd has just one member.
    """

  private static func judge(directory name: String, of process: Component, _ cluster: Cluster)
    -> Verdict
  {
    let option = process[name]
    guard option.isSet, let path = option.value, path.hasPrefix("/"), !path.contains("$") else {
      return .notApplicable
    }
    let mounts = cluster.systemFile(at: "/etc/fstab", on: process.host)?.lines ?? []
    guard let pod = process.pod else {
      return runsWithoutVolumes(process)
        ? .fails(
          "stores its data in \(path), inside a container without volumes", at: option.location)
        : judge(path, among: mounts, at: option.location)
    }
    guard let mount = process.container?.mount(of: path)["name"]?.text else {
      return .fails("stores its data in \(path), which is not on a volume", at: option.location)
    }
    guard let volume = pod.volume(named: mount)
    else { return .passes }
    if volume.isEmptyDir {
      return .fails(
        "stores its data in \(path), which is on an emptyDir volume", at: option.location)
    }
    guard volume["hostPath"]["path"]?.text != nil else { return .passes }
    return judge(process.hostPath(of: path), among: mounts, at: option.location)
  }

  /// Whether a unit starts it in a new container each time, and mounts nothing there.
  private static func runsWithoutVolumes(_ process: Component) -> Bool {
    let file = process.location.file
    guard process.source == .unit else { return false }
    let before = String(decoding: file.bytes.prefix(process.location.offset), as: UTF8.self)
    let command = before.pieces(around: "ExecStart=").last ?? ""
    return ["docker run", "podman run"].contains(where: command.holds)
      && [" --rm", "docker rm", "podman rm"].contains(where: file.holdsUncommented)
      && !["-v", "--mount", "$"].contains(where: file.holdsUncommented)
  }

  /// `mounts` are the lines of the host's fstab(5).
  private static func judge(_ path: String, among mounts: [SystemFile.Line], at location: Location)
    -> Verdict
  {
    var nearest: (point: Substring, type: Substring) = ("", "")
    for line in mounts {
      if let mount = line.mount(of: path), mount.point.count >= nearest.point.count {
        nearest = mount
      }
    }
    if nearest.type == "tmpfs" || nearest.type == "ramfs" {
      return .fails(
        "stores its data in \(path), which /etc/fstab puts in memory (\(nearest.type))",
        at: location)
    }
    // file-hierarchy(7): directories that are cleared at boot.
    let temporary = ["/tmp/", "/dev/shm/", "/run/", "/var/run/"]
    let isTemporary = temporary.contains { path.isInside($0) }
    return isTemporary
      ? .fails("stores its data in \(path), which is cleared when the host restarts", at: location)
      : .passes
  }
}

extension SystemFile.Line {
  /// What this line of fstab mounts at or above the path. `UUID=…` counts as two words.
  fileprivate func mount(of path: String) -> (point: Substring, type: Substring)? {
    let fields = words.dropFirst(words[0].allSatisfy(\.isUppercase) ? 2 : 1)
    guard let point = fields.first, let type = fields.dropFirst().first, point.hasPrefix("/"),
      path.isInside(String(point)),
      !fields.contains(where: { $0.holds("noauto") && !$0.holds("x-systemd.automount") })
    else { return nil }
    return (point, type)
  }
}
