import Inventory
import Kubernetes
import Text
import YAML

extension Objects {
  static let mountedKeys = Rule(
    "objects/mounted-keys",
    title: "Mounted ConfigMaps and Secrets contain the files that containers use",
    problem: "File is not in the mounted ConfigMap or Secret",
    severity: .high,
    why: """
      Each key of a mounted ConfigMap or Secret becomes a file, and the mount hides the image's \
      own files in that directory. A subPath with no matching key is mounted as an empty directory.
      """,
    fix: """
      Add the missing key, or correct the file name. If the file is no longer needed, remove the \
      mount or the setting.
      """,
    needs: [.manifests],
    examples: """
      -- ConfigMap --
      data: {web.yml: "a: 1"}
      # passes
      -- Deployment --
      spec.template.spec.volumes: [{name: conf, configMap: {name: web}}]
      spec.template.spec.containers:
      - name: web
        args: [--config=/etc/web/web.yml]
        volumeMounts: [{name: conf, mountPath: /etc/web}]
      # fails
      -- Deployment --
      spec.template.spec.volumes: [{name: conf, configMap: {name: web}}]
      spec.template.spec.containers:
      - name: web
        args: [↓--config=/etc/web/web.yaml]
        volumeMounts: [{name: conf, mountPath: /etc/web}]
      # fails, mitigated: one page is missing
      -- Deployment --
      spec.template.spec.volumes: [{name: conf, configMap: {name: web}}]
      spec.template.spec.containers:
      - name: web
        volumeMounts: [{name: conf, mountPath: /var/www/about.html, subPath: ↓about.html}]
      """,
    further: """
      # fails
      -- Deployment --
      spec.template.spec.volumes: [{name: conf, configMap: {name: web}}]
      spec.template.spec.containers:
      - name: web
        volumeMounts: [{name: conf, mountPath: /web.yaml, subPath: ↓web.yaml}]
      # passes
      -- Deployment --
      spec.template.spec.volumes: [{name: conf, configMap: {name: web, items: [{key: web.yml, path: web.yaml}]}}]
      spec.template.spec.containers:
      - name: web
        args: [--config=/etc/web/web.yaml]
        volumeMounts: [{name: conf, mountPath: /etc/web}]
      # fails
      -- ConfigMap app --
      data: {app.conf: ""}
      -- Deployment --
      spec.template.spec.volumes: [{name: app, configMap: {name: app}}]
      spec.template.spec.containers:
      - name: web
        args: [↓--config=/etc/app/app.conf]
        volumeMounts: [{name: app, mountPath: /etc/app, subPath: app.conf}]
      # fails: the ConfigMap has the key, but the volume leaves it out
      -- ConfigMap --
      data: {web.yml: "a: 1", log.yml: "a: 1"}
      -- Deployment --
      spec.template.spec.volumes: [{name: conf, configMap: {name: web, items: [{key: web.yml, path: web.yml}]}}]
      spec.template.spec.containers:
      - name: web
        volumeMounts: [{name: conf, mountPath: /log.yml, subPath: ↓log.yml}]
      # fails: the mount is a directory
      -- ConfigMap router --
      data: {router.yaml: "port: 80"}
      -- Deployment --
      spec.template.spec:
        containers: [{name: web, args: [--config=/etc/router.yaml], volumeMounts: [{name: config, mountPath: ↓/etc/router.yaml}]}]
        volumes: [{name: config, configMap: {name: router}}]
      # fails
      -- ConfigMap router --
      data: {router.yaml: "port: 80"}
      -- Deployment --
      spec.template.spec:
        containers: [{name: web, args: [↓--config=/router/config/router.yaml], volumeMounts: [{name: config, mountPath: /router-config}]}]
        volumes: [{name: config, configMap: {name: router}}]
      # fails: cert-manager writes tls.crt
      -- Deployment --
      spec.template.spec.volumes: [{name: tls, secret: {secretName: web-tls}}]
      spec.template.spec.containers:
      - {name: web, args: [↓--cert=/tls/cert.pem], volumeMounts: [{name: tls, mountPath: /tls}]}
      -- certificate.yaml --
      apiVersion: cert-manager.io/v1
      kind: Certificate
      metadata: {name: web, namespace: shop}
      spec: {secretName: web-tls}
      # passes
      -- Deployment --
      spec.template.spec.volumes: [{name: tls, secret: {secretName: web-tls}}]
      spec.template.spec.containers:
      - {name: web, args: [--cert=/tls/tls.crt], volumeMounts: [{name: tls, mountPath: /tls}]}
      -- certificate.yaml --
      apiVersion: cert-manager.io/v1
      kind: Certificate
      metadata: {name: web, namespace: shop}
      spec: {secretName: web-tls}
      # not applicable: a key store adds files
      -- Deployment --
      spec.template.spec.volumes: [{name: tls, secret: {secretName: web-tls}}]
      spec.template.spec.containers:
      - {name: web, args: [--store=/tls/keystore.p12], volumeMounts: [{name: tls, mountPath: /tls}]}
      -- certificate.yaml --
      apiVersion: cert-manager.io/v1
      kind: Certificate
      metadata: {name: web, namespace: shop}
      spec: {secretName: web-tls, keystores: {pkcs12: {create: true}}}
      """,
    judging: \.allContainers
  ) { subject, cluster in
    let container = subject.container
    var verdict = Verdict.notApplicable
    var faults = Faults()
    for mount in container.volumeMounts where mount["subPathExpr"].given == nil {
      guard let volume = cluster.settingsVolume(of: mount, in: subject.workload),
        let files = volume.files,
        let folder = mount["mountPath"]?.text
      else { continue }
      func lacks(_ path: Substring) -> Bool {
        guard let name = path.pieces("/").first(where: { $0 != "." }), !name.hasPrefix("..") else {
          return false
        }
        return !files.contains { $0.pieces("/").first { $0 != "." } == name }
      }
      let isSelected = volume.sources.allSatisfy { !$0.items.isEmpty }
      let fix: Fix? =
        isSelected
        ? "If the key exists, add it to the volume's items. Otherwise, correct the path. The file may take effect for the first time, so review it first."
        : nil
      let holder = isSelected ? "its volume's items include" : "\(volume.title) has"
      let content =
        "\(holder) only \(files.prefix(3).joined(separator: ", "))\(files.count > 3 ? " and others" : "")"
      verdict = .passes
      let detail = "mount \(folder)"
      if let node = mount["subPath"].given, let path = node.text, !path.isEmpty {
        if files.contains(path),
          let below = container.settings.first(where: { $0.value == "\(folder)/\(path)" })
        {
          faults.add(
            Verdict.fails(
              "uses \(below.value), but with its subPath, \(folder) is the file itself",
              at: below.node.location,
              fix: "Remove subPath, or add the file name to mountPath."), as: detail,
            in: container.name)
          continue
        }
        guard lacks(path[...]) else { continue }
        let isPage = path.hasPrefix("README") || path.hasSuffix(".html") && path != "index.html"
        let failure = Verdict.fails("mounts \(path), but \(content)", at: node.location, fix: fix)
        faults.add(failure.mitigated(by: isPage ? "only one document is missing" : nil), as: detail)
        continue
      }
      let last = String(folder.lastPiece("/"))
      let isEntered = container.settings.contains { $0.value.contains(folder + "/") }
      if files.contains(last), last.dropFirst().holds("."), !last.hasSuffix(".d"), !isEntered {
        let failure = Verdict.fails(
          "mounts \(volume.title) at \(folder) as a directory, not as the file of that name",
          at: mount["mountPath"]?.location, fix: Fix("Set subPath: \(last) in the mount."))
        let isRead: Bool = container.settings.contains { $0.value == folder }
        faults.add(
          failure.mitigated(by: isRead ? nil : "the application may look inside the directory"),
          as: detail)
        if isRead { continue }
      }
      // Only the slashes differ, or one letter.
      let near = container.settings.first { setting in
        let name = String(setting.value.lastPiece("/"))
        guard setting.value.hasPrefix("/"), name.holds("."), files.contains(name), !isEntered else {
          return false
        }
        let path = String(setting.value)
        let (own, mounted) = (
          path.folder.filter { !"/-_".contains($0) }, folder.filter { !"/-_".contains($0) }
        )
        return container.mount(of: path) == nil
          && (own == mounted || own.count > 7 && areOneEditApart(own[...], mounted[...]))
      }
      if let near {
        faults.add(
          Verdict.fails(
            "uses \(near.value), but \(volume.title) is mounted at \(folder)",
            at: near.node.location), as: detail, in: container.name)
        continue
      }
      // Images have nothing in this directory.
      let stray = container.settings.first { setting in
        (setting.value.hasPrefix("/run/secrets/") || setting.value.hasPrefix("/run/secret/"))
          && files.contains(String(setting.value.lastPiece("/")))
          && !setting.value.holds(".") && container.mount(of: "/var\(setting.value)") == nil
          && container.mount(of: String(setting.value)) == nil
      }
      if let stray {
        faults.add(
          Verdict.fails(
            "uses \(stray.value), but \(volume.title) is mounted at \(folder)",
            at: stray.node.location), as: detail, in: container.name)
        continue
      }
      for setting in container.settings where setting.value.hasPrefix(folder) {
        // Prometheus starts without its console templates.
        if setting.name.hasPrefix("web.console") { continue }
        let rest = setting.value.dropFirst(folder.count)
        // Some programs add the extension themselves.
        guard rest.allSatisfy({ $0.isLetter || $0.isNumber || "/._-".contains($0) }),
          container.mount(of: String(setting.value))?.location == mount.location, lacks(rest),
          !files.contains(where: { $0.hasPrefix(rest.lastPiece("/") + ".") }),
          !container.volumeMounts.contains(where: {
            $0["mountPath"]?.text?.isInside(String(setting.value)) == true
          })
        else { continue }
        faults.add(
          Verdict.fails(
            "uses \(setting.value), but \(content)", at: setting.node.location, fix: fix),
          as: detail, in: container.name)
      }
    }
    return faults.verdict ?? verdict
  }
}
