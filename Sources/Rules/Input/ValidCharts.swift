import Inventory
import Kubernetes
import Text
import YAML

extension Input {
  static let validCharts = Rule(
    "input/valid-charts",
    title: "Helm can load each Chart.yaml",
    problem: "Invalid Chart.yaml",
    severity: .high,
    // helm, `Metadata.Validate` in pkg/chart; the same in Helm 3.19 and 4.2.
    why: """
      Helm cannot render, package or install a chart with invalid metadata. Flux and Argo CD then \
      stop updating its releases.
      """,
    fix: Fix(byMessage: "Correct the field, and check the chart with helm lint."),
    examples: """
      # passes
      -- shop/Chart.yaml --
      apiVersion: v2
      name: shop
      version: 1.4.0
      # fails
      -- shop/Chart.yaml --
      apiVersion: v2
      name: shop
      version: 1.4.0
      dependencies:
        ↓name: redis
      # fails, mitigated: a pipeline may set the version
      -- shop/Chart.yaml --
      apiVersion: v2
      name: shop
      version: ↓latest
      """,
    judging: \.chartMetadata
  ) { chart, _ in
    chart.shapeVerdict ?? chart.dependencyVerdict ?? chart.versionVerdict
  }
}

private struct ChartMetadata: Subject {
  let node: Node

  var title: String { node.location.path }
  var location: Location { node.location }

  var shapeVerdict: Verdict? {
    if (node["name"] ?? node["Name"]).given?.text?.isEmpty ?? true { return .fails("has no name") }
    if let type = node["type"].given, let text = type.text, !hasPlaceholder(text),
      !["", "application", "library"].contains(text)
    {
      return .fails("has a type other than application or library", at: type.location)
    }
    for key in ["dependencies", "maintainers", "keywords", "sources"] {
      guard let list = node[key].given, !hasPlaceholder(list.text ?? "") else { continue }
      if !list.isSequence { return .fails("does not have a list in \(key)", at: list.location) }
      if key == "dependencies" || key == "maintainers",
        let item = list.items.first(where: { !$0.isMapping && !hasPlaceholder($0.text ?? "") })
      {
        return .fails("has an item in \(key) that is not a mapping", at: item.location)
      }
    }
    return nil
  }

  var dependencyVerdict: Verdict? {
    var seen: Set<String> = []
    for item in node["dependencies"].items where item.isMapping {
      guard let name = item["name"].given?.text else {
        return .fails("has a dependency without a name", at: item.location)
      }
      let alias = item["alias"].given?.text ?? ""
      if !hasPlaceholder(alias),
        !alias.allSatisfy({ $0.isLetter || $0.isNumber || "-_".contains($0) })
      {
        return .fails(
          "has an alias with characters other than letters, digits, - and _",
          at: item["alias"]?.location)
      }
      if !seen.insert(alias.isEmpty ? name : alias).inserted {
        return .fails(
          "has two dependencies with the same name or alias", at: item.location,
          fix: "Remove one, or give it an alias and put its values under that key.")
      }
    }
    return nil
  }

  /// Helm also accepts `1`, `v1.2` and leading zeros.
  var versionVerdict: Verdict {
    let text = node["version"].given?.text ?? ""
    if hasPlaceholder(text) || hasCapitalPlaceholder(text) {
      return .notAssessed(missing: .finalValues)
    }
    let numbers = text.dropFirst(text.hasPrefix("v") ? 1 : 0).prefix { $0 != "-" && $0 != "+" }
      .pieces(".", keepingEmpty: true)
    if (1...3).contains(numbers.count), numbers.allSatisfy({ UInt64($0) != nil }),
      text.allSatisfy({ $0.isLetter || $0.isNumber || ".-+".contains($0) })
    {
      return .passes
    }
    return .fails(
      text.isEmpty ? "has no version" : "has a version that is not of the form 1.2.3",
      at: node["version"]?.location
    ).mitigated(by: "a pipeline may set the version")
  }
}

extension Cluster {
  /// input/readable reports syntax errors. People copy a chart such as `_base`, and fill it in.
  fileprivate var chartMetadata: [ChartMetadata] {
    chartFiles.filter { !$0.bytes.holds("{{") && !$0.path.folder.lastPiece("/").hasPrefix("_") }
      .compactMap { file in
        let node = Stream(reading: file).documents.first
        return ["v1", "v2"].contains(node["apiVersion"]?.text) ? node.map(ChartMetadata.init) : nil
      }
  }
}
