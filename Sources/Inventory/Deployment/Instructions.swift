import Kustomize
import Text

/// Scripts and texts of the repository, which can apply files that no kustomization lists.
struct Instructions {
  let texts: [SourceFile]
  private let readme: SourceFile?
  private let programs: [SourceFile]
  /// nil if the input is only a part of its repository, or too large to read for each question.
  private let allFiles: [SourceFile]?

  init(_ files: [SourceFile], isWholeRepository: Bool = false) {
    let size: Int = files.reduce(0) { $0 + $1.bytes.count }
    allFiles = isWholeRepository && size <= 50_000_000 ? files : nil
    let endings = [
      ".md", ".sh", ".mk", "makefile", "justfile", ".just", "taskfile.yml", "taskfile.yaml",
    ]
    texts = files.filter { file in
      let path = file.path.lowercased()
      return endings.contains(where: path.hasSuffix) || path.contains(".github/workflows/")
        || path.contains(".taskfiles/") && path.isYAMLFile
        || Self.isScript(file)
    }
    programs = files.filter { $0.bytes.starts(with: "#!".utf8) }
    readme = texts.filter { $0.path.hasSuffix("README.md") }.min {
      $0.path.utf8.count < $1.path.utf8.count
    }
  }

  /// Whether it is a shell script. One without an ending counts only if it applies objects.
  static func isScript(_ file: SourceFile) -> Bool {
    if file.path.hasSuffix(".sh") { return true }
    return file.bytes.starts(with: "#!".utf8) && !file.path.lastPiece("/").holds(".")
      && file.bytes.holds("kubectl apply")
  }

  /// Whether users are told to install a file of the documentation: `doc/install.yaml` by the README at
  /// the top, `docs/deploy/driver.yaml` by any of them.
  func install(_ file: SourceFile) -> Bool {
    let parts = file.path.pieces("/").suffix(3)
    let name = file.path.lastPiece("/")
    if parts.first.map({ SetAside.isOfTexts(String($0)) }) == true,
      ["deploy", "releases", "install"].contains(parts.dropFirst().first)
    {
      return EnvironmentRank(String(name)) <= .unknown && mention(parts.joined(separator: "/"))
    }
    guard let readme, ["install", "deploy"].contains(where: name.holds),
      !parts.suffix(2).contains(where: { SetAside.showsUse(String($0)) })
    else { return false }
    let path = file.path.dropFirst(readme.path.count - "README.md".count)
    return readme.bytes.firstRange(of: Array("-f \(path)".utf8)) != nil
  }

  /// Whether one of them names the path in a command with `-f` or `--filename`.
  func apply(_ path: String) -> Bool {
    let bytes = Array(path.utf8)
    return texts.contains { file in
      file.bytes.firstRange(of: bytes) != nil
        && Self.commands(in: file).contains {
          ($0.holds("-f ") || $0.holds("--filename")) && $0.contains(path)
        }
    }
  }

  /// The lines of a file, with those joined that a backslash continues.
  static func commands(in file: SourceFile) -> [Substring] {
    let text = String(decoding: file.bytes, as: UTF8.self)
    return text.replacing("\\\r\n", with: " ").replacing("\\\n", with: " ").pieces("\n")
  }

  /// Whether a script or a workflow writes a file whose path ends so.
  func write(_ ending: String) -> Bool {
    let ending = Array(ending.utf8)
    return texts.contains { file in
      !file.path.hasSuffix(".md") && file.bytes.firstRange(of: ending) != nil
        && file.bytes.split(separator: UInt8(ascii: "\n")).contains { line in
          line.reversed().starts(with: ending.reversed())
            && line.split(separator: 0x20).dropLast().last?.last == UInt8(ascii: ">")
        }
    }
  }

  /// The environment of the job that begins at a line of a workflow; nil for other lines.
  static func rank(ofJob line: Substring) -> EnvironmentRank? {
    guard line.hasPrefix("  "), line.dropFirst(2).first?.isLetter == true,
      case let code = line.prefix(while: { $0 != "#" }), code.pieces(atAnyOf: " \r").count == 1,
      code.holds(":")
    else { return nil }
    // `test-and-deploy` names no environment.
    return code.holds("-and-") ? .unknown : EnvironmentRank(String(code))
  }

  /// Whether a workflow gives the kustomization in a folder its new images; with `orAny`, also one that
  /// does so for the overlay of this name below a folder that a variable names.
  func release(to folder: String, orAny: Bool) -> Bool {
    let end = folder.pieces("/").suffix(3)
    let paths = [end] + (orAny ? [["}"] + end.dropFirst()] : [])
    return texts.contains { file in
      file.path.holds(".github/workflows/") && file.bytes.holds("edit set image")
        && Self.commands(in: file).contains { line in
          !line.holds("#")
            && line.pieces(atAnyOf: " \r\"'").contains { word in
              paths.contains { word.hasSuffix($0.joined(separator: "/")) }
            }
        }
    }
  }

  /// Whether a script installs a chart or names CRDs; those that validate manifests fetch their schemas.
  var installsDefinitions: Bool {
    let signs: [StaticString] = ["helm install", "helm upgrade", "crds"]
    return texts.contains { file in
      !file.path.hasSuffix(".md") && !file.path.holds("validate")
        && signs.contains(where: file.bytes.holds)
    }
  }

  /// Whether one of them has the name of the file.
  func mention(_ name: String) -> Bool { Self.occurs(name, in: texts) }

  /// Whether a script applies `base` in a folder that a variable or `cd` chooses.
  var mayDeployAnyBase: Bool {
    texts.lazy.filter { !$0.path.hasSuffix(".md") && $0.bytes.holds("base") }.contains { file in
      Self.commands(in: file).contains { line in
        line.pieces(" ").drop { $0 != "-k" && $0 != "build" }.dropFirst().prefix(1).contains {
          let steps = $0.filter { !"\";".contains($0) }.pieces("/")
          return steps.last == "base" && (steps.dropLast().last?.holds("$") ?? true)
        }
      }
    }
  }

  /// Whether a script has the path, or a text has it in a line that may tell people to deploy it.
  func deploy(_ path: String) -> Bool {
    let words: [StaticString] = [
      "kubectl", "kustomize", "oc ", "cd ", "apply", "applied", "deploy", "install", "by hand",
    ]
    return texts.filter { Self.occurs(path, in: [$0]) }.contains { file in
      if !file.path.hasSuffix(".md") { return true }
      // The line before a list speaks for its items.
      var introduction: Substring = ""
      return Self.commands(in: file).contains { line in
        let isItem = line.drop { $0 == " " }.first.map { "-*|".contains($0) || $0.isNumber } == true
        if !isItem { introduction = line }
        return line.contains(path)
          && words.contains(where: "\(introduction) \(line)".lowercased().holds)
      }
    }
  }

  /// Whether one of them has the name of the file, and not only as the end of a longer one. A README
  /// beside another file of that name means that one, unless it names the folder too.
  func mention(_ file: SourceFile, in tree: InputTree) -> Bool {
    let name = String(file.path.lastPiece("/"))
    return texts.contains { text in
      guard text.names(file: name) else { return false }
      let (folder, own) = (TreePath.parent(tree.path(of: text)), tree.path(of: file))
      return !text.path.hasSuffix(".md") || own.isInside(folder)
        || !tree.hasFile("\(folder)/\(name)")
        || Self.occurs(TreePath.lastPart(TreePath.parent(own)), in: [text])
    }
  }

  /// Whether a paragraph calls the file opt-in, and nothing tells people to deploy it.
  func onlyOffer(_ name: String) -> Bool {
    texts.contains { text in
      text.bytes.holds("opt-in")
        && String(decoding: text.bytes, as: UTF8.self).pieces(around: "\n\n").contains {
          $0.holds("opt-in") && $0.contains(name) && !$0.holds("\n-") && !$0.holds("\n|")
            && !$0.holds("```")
        }
    } && !deploy(name) && !apply(name)
  }

  /// Whether a program in any language uses the file. Many folders have a `policy.yaml`, so only a name
  /// of three words or more tells.
  func haveProgram(using name: String) -> Bool {
    name.pieces(atAnyOf: "-_").count > 2 && Self.occurs(name, in: programs)
  }

  /// false only if it is certain that no file but a kustomization has the name.
  func mayMention(_ name: String) -> Bool {
    guard let allFiles else { return true }
    return Self.occurs(name, in: allFiles) { ManifestSigns.isKustomization($0.path) }
  }

  static func occurs(
    _ name: String, in files: [SourceFile], besides isKnown: (SourceFile) -> Bool = { _ in false }
  ) -> Bool {
    let name = Array(name.utf8)
    return files.contains { $0.bytes.firstRange(of: name) != nil && !isKnown($0) }
  }
}

extension SourceFile {
  /// Whether it has the name of a file, and not only as the end of a longer one.
  func names(file name: String) -> Bool {
    let name = Array(name.utf8)
    var rest = bytes[...]
    while let found = rest.firstRange(of: name) {
      let before = bytes[..<found.lowerBound].suffix(40).reversed().map {
        Character(Unicode.Scalar($0))
      }
      let start = before.prefix { $0.isLetter || $0 == "-" || $0 == "_" }
      // A variable may come before it: `$APP-deployment.yaml`.
      if !start.contains(where: \.isLetter) || before.dropFirst(start.count).first == "$" {
        return true
      }
      rest = rest[found.upperBound...]
    }
    return false
  }
}
