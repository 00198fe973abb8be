import HCL
import Kustomize
import Text
import YAML

/// The manifests that Ansible, Terraform and Talos bring to a cluster as they are, beside what GitOps deploys.
enum InstalledFiles {
  /// Their paths in the tree. One for another environment than production counts if GitOps deploys
  /// files of its name, such as `dev.generated.yaml`, and none that are named for production.
  static func paths(
    in files: [(path: String, file: SourceFile)], _ tree: InputTree, beside deployed: Set<String>
  ) -> Set<String> {
    var paths: Set<String> = []
    for (path, file) in files {
      let written: [String] =
        path.hasSuffix(".tf")
        ? manifests(ofTerraform: file)
        : sources(file) + listed(in: file) + extraManifests(ofTalos: file)
      guard !written.isEmpty,
        EnvironmentRank(tree.folders(of: file).joined(separator: "/")) <= .unknown,
        EnvironmentRank(TreePath.lastPart(path)) <= .unknown
      else { continue }
      // Ansible looks beside the task, in its role and beside the playbook.
      let above: [String] = Array(TreePath.folders(above: path).prefix(4))
      let folders: [String] = above.flatMap { [$0 + "/files", $0] }
      for name in written where EnvironmentRank(TreePath.parent(name)) <= .unknown {
        let places: [String] = folders.compactMap { TreePath.join($0, name) }
        if let place = places.first(where: tree.hasFile) { paths.insert(place) }
      }
    }
    if paths.isEmpty { return [] }
    let names = Set(deployed.map(TreePath.lastPart))
    let hasProduction = names.contains { EnvironmentRank($0) == .production }
    return paths.filter { path in
      let name = TreePath.lastPart(path)
      return EnvironmentRank(name) <= .unknown || !hasProduction && names.contains(name)
    }
  }

  /// The kustomizations that Applications of Argo CD deploy which are written in HCL.
  static func folders(ofTerraformIn files: [SourceFile], _ tree: InputTree) -> Set<String> {
    var found: Set<String> = []
    for file in files where file.path.hasSuffix(".tf") || file.path.hasSuffix(".hcl") {
      guard file.bytes.holds("\"Application\"") || file.bytes.holds("\"argocd_application\""),
        EnvironmentRank(tree.folders(of: file).joined(separator: "/")) <= .unknown
      else { continue }
      // The paths begin at the top of the repository.
      let above = TreePath.folders(above: tree.path(of: file))
      for part in Block.read(file).expressions {
        guard let path = part["path"]?.string, path.holds("/") else { continue }
        let places = above.compactMap { TreePath.join($0, path) }
        if let place = places.first(where: { tree.kustomization(in: $0) != nil }) {
          found.insert(place)
        }
      }
    }
    return found
  }

  /// What `kubectl_manifest` and `kubernetes_manifest` read with `file`.
  private static func manifests(ofTerraform file: SourceFile) -> [String] {
    guard file.bytes.holds("_manifest\"") else { return [] }
    var names: [String] = []
    for block in Block.read(file).blocks {
      for call in (block["yaml_body"] ?? block["manifest"])?.descendants ?? []
      where call.kind == .call && call.text == "file" {
        names.append(without(["${path.module}/"], call.parts.first?.source ?? ""))
      }
    }
    return names
  }

  /// The paths in the URLs of GitHub from which Talos fetches manifests. One that the repository has
  /// too, at least two folders deep, is taken for the same file.
  private static func extraManifests(ofTalos file: SourceFile) -> [String] {
    guard file.bytes.holds("extraManifests:") else { return [] }
    let urls = Stream(reading: file).documents.flatMap { $0["cluster"]["extraManifests"].items }
    return urls.compactMap(\.text).compactMap { url in
      let parts = url.prefix { $0 != "?" && $0 != "#" }.pieces("/")
      guard parts.count > 5, parts[1] == "raw.githubusercontent.com" else { return nil }
      // After the owner and the repository comes `main` or `refs/heads/main`.
      let path = parts.dropFirst(parts[4] == "refs" ? 7 : 5)
      return path.count > 2 ? path.joined(separator: "/") : nil
    }
  }

  /// What tasks give to the module `k8s`, or copy to where k0s, k3s and RKE2 apply it.
  private static func sources(_ file: SourceFile) -> [String] {
    guard file.path.isYAMLFile, file.bytes.holds(" src: "),
      file.bytes.holds("/manifests") || file.bytes.holds("k8s:")
    else { return [] }
    var names: [String] = []
    var pending: [Node] = Stream(reading: file).documents.flatMap { $0.items }
    // Aliases can repeat a block without end.
    for _ in 0..<10_000 {
      guard let task = pending.popLast() else { break }
      for key in ["tasks", "pre_tasks", "post_tasks", "block"] { pending += task[key].items }
      for entry in task.entries {
        guard let source = entry.value["src"]?.text, entry.value["state"]?.text != "absent" else {
          continue
        }
        let module: Substring = entry.key.lastPiece(".")
        let place: String = entry.value["dest"]?.text ?? ""
        let isApplied = place.holds("/k0s/manifests") || place.holds("/server/manifests")
        guard module == "k8s" || module == "copy" && isApplied else { continue }
        names.append(without(["{{ playbook_dir }}/", "{{ role_path }}/"], source))
      }
    }
    return names
  }

  /// The paths in variables such as `shop_manifest_files`, over which such tasks loop.
  private static func listed(in file: SourceFile) -> [String] {
    guard file.path.holds("group_vars/"), file.bytes.holds("_manifest") else { return [] }
    let lists = Stream(reading: file).documents.flatMap(\.entries).filter {
      $0.key.hasSuffix("_manifest_files")
        && !["remov", "delet", "absent", "obsolete", "legacy", "old_"].contains(where: $0.key.holds)
    }
    return lists.flatMap(\.value.items).compactMap(\.text).map {
      without(["{{ playbook_dir }}/"], $0)
    }
  }

  private static func without(_ starts: [String], _ path: String) -> String {
    let start: String = starts.first { path.hasPrefix($0) } ?? ""
    return String(path.dropFirst(start.count))
  }
}
