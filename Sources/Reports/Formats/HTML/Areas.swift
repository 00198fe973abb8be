import Assessment
import Engine
import Text

extension HTMLWriter {
  /// How many checks of each area passed, failed and could not run.
  mutating func areas(_ audit: Audit) {
    if audit.readiness == .notAudited { return }
    // No manifest of an application could give some areas a check.
    let areas = audit.areas.filter { area in
      area.passed + area.failed > 0 || area.notAssessed > 0 && !audit.context.isOfApplications
    }
    if areas.isEmpty { return }
    section("Areas") { html in
      html.table(["Area", "Passed", "Failed", "Not checked", "Worst"], hasNumbers: true) { html in
        for area in areas { html.row(area) }
      }
      html.element(.p, ["class": "note"]) { html in
        html.write(
          "The bars show each area's checks: a block for failed, a line for passed, and hatching for those that could not run."
        )
      }
    }
  }

  private mutating func row(_ area: AreaScore) {
    element(.tr) { html in
      html.element(.th, ["scope": "row"]) { html in
        html.element(.div, ["class": "measured"]) { html in
          html.element(.span, area.title)
          html.bar(
            "\(area.title): \(area.passed) passed, \(area.failed) failed, \(area.notAssessed) not checked.",
            [
              .init(.failed, area.failed, worst: area.worst?.severity),
              .init(.passed, area.passed), .init(.unchecked, area.notAssessed),
            ], of: area.passed + area.failed + area.notAssessed)
        }
      }
      for count in [area.passed, area.failed, area.notAssessed] {
        html.element(.td, count > 0 ? "\(count)" : "–")
      }
      html.element(.td) { html in
        if let worst = area.worst { html.severity(worst.severity) } else { html.write("–") }
      }
    }
  }
}
