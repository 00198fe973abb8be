import Assessment
import Kustomize
import Text
import YAML

extension Format {
  /// The report of `-o json` for people who prefer to read YAML.
  public static let yaml = Format(
    name: "yaml", summary: "the -o json report as YAML", showsChecklists: true
  ) { audit, style, out in
    let json = SourceFile(path: "report", text: Format.json.report(audit, style))
    out += Stream(reading: json).documents.first.flatMap(YAMLText.of) ?? ""
  }
}
