import Text
import YAML

/// An image that the values of a chart name in one of the ways that nearly all charts have:
/// `image: {registry, repository, tag, digest}`, or `image` with a whole reference.
struct ValueImage {
  /// The whole reference; without a tag where the chart has its own.
  var text: String
  let policy: Node?
  /// `controllers.web.containers.app`: where the image is in the values.
  let path: String
  var place: Location

  static func find(in values: ChartValues) -> [ValueImage] {
    var found: [ValueImage] = []
    var steps = 0
    var pending: [(part: ChartValues, path: String)] = [(values, "")]
    let global = values["global"]["imageRegistry"].node?.string ?? ""
    while let (part, path) = pending.popLast(), steps < ChartValues.mostSteps {
      steps += 1
      // What is switched off is not installed.
      if part.isOff { continue }
      let first = pending.count
      for item in part.items where item.text == nil { pending.append((item, path)) }
      for entry in part.entries {
        if isImage(entry.key), !entry.value.isOff {
          let image = ValueImage(entry.key, in: part, path: path, global: global)
          if let image {
            found.append(image)
            continue
          }
        }
        guard entry.value.text == nil else { continue }
        pending.append((entry.value, path.isEmpty ? entry.key : "\(path).\(entry.key)"))
      }
      pending[first...].reverse()
    }
    return found
  }

  /// An image in a chart's default values.
  init(text: String, place: Location, path: String = "") {
    self.text = text
    self.place = place
    self.path = path
    policy = nil
  }

  private static func isImage(_ key: String) -> Bool { key == "image" || key.hasSuffix("Image") }

  private init?(_ key: String, in siblings: ChartValues, path: String, global: String) {
    let part = siblings[key]
    self.path = path
    guard let last = part.node else { return nil }
    if let text = last.string {
      // Some charts have the tag beside the name.
      let hasVersion = text.utf8.contains(UInt8(ascii: "@")) || Self.hasTag(text)
      let tag = siblings["imageTag"].node ?? siblings["tag"].node
      if hasVersion, tag == nil {
        self.text = text
      } else if !hasVersion, key == "image", Self.isWhole(text), let version = tag?.string,
        Self.isVersion(version),
        ["registry", "digest", "imageDigest"].allSatisfy({ siblings[$0].node == nil })
      {
        self.text = "\(text):\(version)"
      } else {
        return nil
      }
      policy = Self.policy(siblings["imagePullPolicy"])
      place = (tag ?? last).location
    } else {
      guard let repository = part["repository"].node?.string, !repository.isEmpty,
        !repository.hasSuffix("/"), part["name"].node == nil, part["image"].node == nil
      else { return nil }
      var text = repository
      if let prefix = Self.registry(part, global: global), !Self.isWhole(repository) {
        text = prefix.hasSuffix("/") ? prefix + text : "\(prefix)/\(text)"
      }
      // The chart of Netdata replaces `.auto` with the version of the cluster.
      if let tag = part["tag"].text, !tag.isEmpty, tag != ".auto" { text += ":\(tag)" }
      if let digest = part["digest"].node?.string, !digest.isEmpty, !text.contains("@") {
        // Some charts add the algorithm themselves.
        text += digest.utf8.count == 64 && !digest.holds(":") ? "@sha256:" : "@"
        text += digest
      }
      self.text = text
      policy = Self.policy(part["pullPolicy"])
      place = (part["tag"].node ?? part["repository"].node ?? last).location
    }
    let isPlain = text.utf8.allSatisfy { $0 > 0x20 && $0 != 0x22 && $0 != 0x5C && $0 < 0x7F }
    guard isPlain else { return nil }
  }

  /// `global.imageRegistry` replaces the default (bitnami/charts, `common/templates/_images.tpl`).
  static func registry(_ image: ChartValues, global: String) -> String? {
    let own = image["registry"].node?.string ?? ""
    return (own == "docker.io" ? [global, own] : [own, global]).first { !$0.isEmpty }
  }

  private static func policy(_ part: ChartValues) -> Node? {
    ["Always", "IfNotPresent", "Never"].contains(part.text) ? part.node : nil
  }

  /// Charts may read other tags in their own way, and `latest` often waits to be replaced.
  private static func isVersion(_ tag: String) -> Bool {
    tag.holds(".") && tag.drop { $0 == "v" }.first?.isNumber == true
      && tag.allSatisfy { $0.isLetter || $0.isNumber || "._-".contains($0) }
  }

  private static func hasTag(_ text: String) -> Bool {
    text.utf8.split(separator: UInt8(ascii: "/")).last?.contains(UInt8(ascii: ":")) ?? false
  }

  /// Whether the name begins with a registry.
  static func isWhole(_ repository: String) -> Bool {
    guard let slash = repository.utf8.firstIndex(of: UInt8(ascii: "/")) else { return false }
    return repository[..<slash].utf8.contains { $0 == UInt8(ascii: ".") || $0 == UInt8(ascii: ":") }
  }
}
