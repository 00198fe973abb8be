import Assessment
import Reports
import Rules
import Testing
import Text

@Suite struct PageTests {
  @Test func everyRuleHasAPage() {
    for rule in Catalog.rules {
      let page = RulePage.text(rule, items: ["G-01"], Style())
      #expect(page.contains(rule.id))
      for heading in ["WHY", "FIX", "FAILS", "PASSES", "CHECKLIST ITEMS"] {
        #expect(page.contains(heading), "\(rule.id)")
      }
    }
  }

  @Test func everyPageEndsWithTheWaiverOfItsRule() {
    for rule in Catalog.rules {
      let page = RulePage.text(rule, items: [], Style())
      #expect(page.contains("\n    - rule: \(rule.id)\n"))
      #expect(page.contains("# kready:waive \(rule.id) ") == (rule.severity < .critical))
      #expect(page.contains("until: YYYY-MM-DD") == (rule.severity >= .high))
      for text in [rule.why, rule.fix.text].map({ $0.lowercased() }) {
        #expect(!text.contains("suppress"), "\(rule.id)")
        #expect(!text.contains("finding (see kready explain"), "\(rule.id)")
      }
      let says = rule.fix.explainingWaiver(of: rule.id).text.contains(
        "finding (see kready explain \(rule.id))")
      #expect(says == rule.fix.text.lowercased().contains("waive the finding"), "\(rule.id)")
    }
  }

  @Test func everyItemHasAPage() throws {
    for checklist in try Library.builtIn().checklists {
      for item in checklist.items {
        let page = ItemPage.text(item, of: checklist, Style())
        #expect(page.hasPrefix(item.id))
        #expect(item.rules.allSatisfy { page.contains($0) })
        #expect(item.acceptsRecords == page.contains("kind: Evidence"), "\(item.id)")
      }
    }
  }

  @Test func theScoreIsExplainedByItsOwnNumbers() {
    let page = ScorePage.text(Style())
    for words in [
      "critical     50 %", "high         11 %", "medium        2 %", "low         0.3 %",
    ] {
      #expect(page.contains(words))
    }
    #expect(page.contains("With an open high finding, the score is at most 89."))
  }

  @Test func ruleListsHoldEveryRule() {
    for text in [
      RuleList.table(Catalog.rules, Style()), RuleList.markdown(Catalog.rules),
      RuleList.json(Catalog.rules, items: [:]),
    ] {
      for rule in Catalog.rules { #expect(text.contains(rule.id)) }
    }
  }
}
