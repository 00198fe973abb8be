import Flags
import Kubernetes
import Text
import YAML

/// Finds the components that pods, units and process lists run.
enum ComponentReader {
  /// The components among the containers of each workload object.
  static func readPods(into draft: inout Draft) {
    for (index, object) in draft.objects.enumerated() {
      guard let workload = Workload(object) else { continue }
      if object.file.path.holds("bootstrap-manifests"),
        object.file.path.pieces("/").contains("bootstrap-manifests")
      {
        // bootkube runs these until the control plane runs itself, and removes them then.
        draft.staticPods.insert(index)
        continue
      }
      let host =
        HostPath.host(of: object.file.path) ?? workload.template.spec["nodeName"].given?.text
      let isPod = object.kind == "Pod"
      for container in workload.template.containers where container.role == .main {
        guard let invocation = invocation(of: container) else { continue }
        if isPod { draft.staticPods.insert(index) }
        draft.found.append(
          FoundComponent(
            invocation: invocation,
            environment: environment(of: container) + invocation.variables,
            source: isPod ? .staticPod : .workload,
            version: version(of: container.image, running: invocation.program),
            pod: workload.template, isMirror: isPod && isMirror(object),
            gap: invocation.takesWordsFromShell(inUnit: false) ? .flags : .nothing,
            host: isPod ? host : workload.title, file: object.file))
      }
      if isPod, object.file.path.holds("/manifests/"),
        HostPath.host(of: object.file.path) != nil
      {
        draft.staticPods.insert(index)
      }
    }
  }

  /// Whether the object is what the API server shows of a static pod, or a pod that has run.
  private static func isMirror(_ object: Object) -> Bool {
    object.metadata["annotations"]["kubernetes.io/config.mirror"] != nil
      || object.node["status"]["startTime"] != nil
  }

  static func readProcesses(_ file: SourceFile, into draft: inout Draft) -> Bool {
    var invocations = ProcessList.read(file).filter { !startsArrow($0.location) }
    let environment = ProcessList.environment(file).filter { $0.name.hasPrefix("ETCD_") }
    if let first = environment.first, !invocations.contains(where: { $0.program == .etcd }) {
      invocations.append(
        Invocation(
          program: .etcd, words: [], location: first.location, isExact: false, isRunning: true))
    }
    for invocation in invocations {
      draft.found.append(
        FoundComponent(
          invocation: invocation, environment: invocation.program == .etcd ? environment : [],
          source: .process, host: HostPath.host(of: file.path), file: file))
    }
    return !invocations.isEmpty
  }

  /// `etcd -> api` and `etcd -down-> api` are lines of a diagram.
  private static func startsArrow(_ name: Location) -> Bool {
    let rest = name.file.bytes.dropFirst(name.offset).prefix(60)
    return rest.split(separator: 0x20).dropFirst().first.map(Array.init)?.holds("->") == true
  }

  /// Joins units with their environment files, and finds what they run.
  static func readUnits(into draft: inout Draft) {
    let environments = Dictionary(grouping: draft.environments) { HostPath.key(of: $0.file) }
    for (unit, file) in withDropIns(draft.units) {
      var assignments = unit.environment
      var isPartial = false
      var lacksFile = false
      // A shell or a script that starts the program may read the same files.
      let program = unit.execStart.last?.first?.text ?? ""
      let isDirect = Program(rawValue: String(program.lastPiece("/"))) != nil
      for wanted in unit.environmentFiles {
        let matching = (environments[HostPath.key(of: file)] ?? []).filter {
          isSamePath($0.file.path, wanted.path)
        }
        if matching.isEmpty {
          isPartial = true
          lacksFile = lacksFile || !wanted.optional
        }
        assignments += matching.flatMap(\.assignments).filter { !isDirect || !$0.isExported }
      }
      // A variable without any source is set by a drop-in that is not in the input, or by a script.
      if unit.environmentFiles.isEmpty {
        let written: [String] = unit.command(with: assignments, isPartial: true).map(\.text)
        isPartial = written != unit.command(with: assignments).map(\.text)
      }
      let command = unit.command(with: assignments, isPartial: isPartial)
      guard let invocation = Invocation.find(in: command) else {
        // A drop-in of a unit that the distribution brings sets variables only.
        if !unit.environment.isEmpty { draft.environments.append((unit.environment, file)) }
        continue
      }
      // An optional file may be missing on the host too, unless all flags would be in it.
      let hasFlags = invocation.words.contains { $0.text.hasPrefix("-") }
      // The lines have lost their backslashes. Without flags, no API server runs with its defaults.
      let isCutOff =
        !hasFlags && invocation.program == .kubeAPIServer
        && unit.entries.contains { $0.key.hasPrefix("--") }
      // This is the unit of the package. Without the drop-in of kubeadm, a kubelet joins no cluster.
      let isBare = invocation.program == .kubelet && invocation.words.isEmpty
      let lacksArguments =
        isCutOff || isBare || unit.lacksWords(with: assignments) && (lacksFile || !hasFlags)
        || lacksFile && invocation.program == .etcd || invocation.takesWordsFromShell(inUnit: true)
      let lacksOnlyValues: Bool =
        unit.environmentFiles.isEmpty
        && !invocation.words.contains { $0.text.hasPrefix("$") }
      // Drop-ins of the distribution add the flags of a command that has none.
      if invocation.words.isEmpty && assignments.isEmpty { isPartial = true }
      let gap: FoundComponent.Gap =
        if lacksArguments { .flags } else if !isPartial { .nothing } else if lacksOnlyValues {
          .values
        } else { .possibleFlags }
      // `kubelet %(kubelet_args)s` is no unit of a host yet.
      let isTemplate = invocation.words.contains { word in
        !word.text.hasPrefix("-") && (word.text.holds("%(") || word.text.holds("{{"))
      }
      if isTemplate {
        draft.inputs.templates.append(file.path)
        continue
      }
      draft.found.append(
        FoundComponent(
          invocation: invocation, environment: assignments, source: .unit,
          version: imageVersion(invocation.image, assignments, invocation.program),
          gap: gap,
          host: HostPath.host(of: file.path), file: file))
    }
  }

  /// The units, each as the drop-ins in its `NAME.service.d` change it, in the order of their
  /// names; a drop-in whose unit is not in the input stands for itself.
  static func withDropIns(_ units: [(unit: SystemdUnit, file: SourceFile)])
    -> [(unit: SystemdUnit, file: SourceFile)]
  {
    var whole: [(unit: SystemdUnit, file: SourceFile)] = []
    var dropIns: [(key: String, name: Substring, unit: SystemdUnit, file: SourceFile)] = []
    var places: [String: Int] = [:]
    for (unit, file) in units {
      let (folder, name) = (file.path.pieces("/").dropLast().last ?? "", file.path.lastPiece("/"))
      if folder.hasSuffix(".service.d") {
        dropIns.append((HostPath.key(of: file, folder.dropLast(2)), name, unit, file))
      } else {
        let key = HostPath.key(of: file, name)
        if places[key] == nil { places[key] = whole.count }
        whole.append((unit, file))
      }
    }
    dropIns.sort { a, b in (a.key, a.name, a.file.path) < (b.key, b.name, b.file.path) }
    var applied: Set<String> = []
    // A file in /etc replaces that of the same name in /usr.
    for (key, name, dropIn, file) in dropIns where applied.insert("\(key)/\(name)").inserted {
      if let index = places[key] {
        whole[index].unit = whole[index].unit.applying(dropIn)
      } else {
        places[key] = whole.count
        whole.append((dropIn, file))
      }
    }
    return whole
  }

  /// The command line in an arguments file of a snap: `/var/snap/NAME/current/args`.
  static func readArguments(_ file: SourceFile, into draft: inout Draft) -> Bool {
    // A `.rspec` somewhere below a folder `etcd` has options too.
    let name = file.path.lastPiece("/")
    let names = file.path.pieces("/").suffix(name.holds("args") || name.holds("flags") ? 3 : 1)
    guard ArgumentsFile.looksLike(file.bytes),
      let program = names.compactMap({ Program(rawValue: String($0)) }).last
    else { return false }
    let invocation = Invocation(
      program: program, words: ArgumentsFile.read(file), location: file.location())
    draft.found.append(
      FoundComponent(
        invocation: invocation, source: .unit, host: HostPath.host(of: file.path), file: file))
    return true
  }

  /// Whether two files come from one host, by `hosts/NAME` or by the root of their paths.
  static func sameHost(_ a: SourceFile, _ b: SourceFile) -> Bool {
    let first = HostPath.host(of: a.path)
    if first != nil || HostPath.host(of: b.path) != nil {
      return first == HostPath.host(of: b.path)
    }
    return HostPath.root(of: a.path) == HostPath.root(of: b.path)
  }

  /// Whether an input is the file that a host knows by an absolute path: the whole path, or the
  /// file's name when only files of one host's folder were gathered.
  static func isSamePath(_ input: String, _ path: String) -> Bool {
    if input.hasSuffix(path) { return true }
    let name = path.lastPiece("/")
    return !name.isEmpty && input.pieces("/").last == name
  }

  private static func invocation(of container: Container) -> Invocation? {
    let words = container.arguments.compactMap { node in
      node.text.map { Word(text: $0, location: node.location) }
    }
    if let found = Invocation.find(in: words) {
      // In the image of talosctl, `etcd defrag` are arguments of the entry point.
      if container.node["command"].given == nil, words.first?.text == found.program.rawValue,
        found.words.first?.text.first?.isLetter == true,
        container.image?.baseName.contains(found.program.rawValue) == false
      {
        return nil
      }
      let inScript = !Set(words.map(\.text)).isSuperset(of: found.words.map(\.text))
      return isServer(found)
        ? found.filled(from: environment(of: container), inScript: inScript) : nil
    }
    // The image's own entry point runs the component when only flags are given.
    guard container.node["command"].given == nil, let image = container.image,
      let program = Program(rawValue: image.baseName), words.first?.text.hasPrefix("-") == true
    else { return nil }
    return Invocation(program: program, words: words, location: container.location)
      .filled(from: environment(of: container))
  }

  /// `etcd grpc-proxy start` and `etcd gateway start` are no members.
  private static func isServer(_ invocation: Invocation) -> Bool {
    guard invocation.program == .etcd, let first = invocation.words.first else { return true }
    return first.text != "grpc-proxy" && first.text != "gateway"
  }

  private static func environment(of container: Container) -> [Assignment] {
    container.environment.compactMap { entry in
      guard let name = entry["name"]?.text, let value = entry["value"], let text = value.text
      else { return nil }
      return Assignment(name: name, value: text, location: value.location)
    }
  }

  /// The version of the container that a unit starts, as its image or CoreOS' variables tell it.
  private static func imageVersion(
    _ image: String?, _ environment: [Assignment], _ program: Program
  ) -> Version? {
    if let image = image.map({ ImageReference($0) }),
      let version = version(of: image, running: program)
    {
      return version
    }
    return program == .etcd ? etcdVersion(environment) : nil
  }

  /// `ETCD_IMAGE_TAG=v3.3.17` or `ETCD_IMAGE=quay.io/coreos/etcd:v3.2.14`, for CoreOS' etcd-wrapper.
  static func etcdVersion(_ environment: [Assignment]) -> Version? {
    for assignment in environment.reversed() {
      if assignment.name == "ETCD_IMAGE_TAG" { return Version(assignment.value) }
      if assignment.name == "ETCD_IMAGE" {
        return ImageReference(assignment.value).tag.flatMap { Version($0) }
      }
    }
    return nil
  }

  /// The version in the image's tag; providers number their cloud controllers in their own way.
  private static func version(of image: ImageReference?, running program: Program) -> Version? {
    let version = image?.tag.flatMap { Version($0) }
    return program == .cloudControllerManager && version?.major != 1 ? nil : version
  }
}
