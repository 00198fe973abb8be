import Kubernetes
import Text
import YAML

// kubernetes `pkg/apis/batch/validation/validation.go`

extension Review {
  /// `ValidateJob`, `ValidateJobSpec` and `validateGeneratedSelector`.
  mutating func job() {
    guard let spec = require("spec", in: object.node) else { return }
    jobSpec(spec)
    let isManual = spec["manualSelector"]?.bool == true
    if isManual, spec["selector"]?.isBlank ?? true {
      miss("selector", in: spec, "is required when manualSelector is true")
    } else if !isManual, let selector = spec.field("selector") {
      // `generateSelector` adds to it, and it must match the labels that the server gives.
      let name = object.name
      func generatedLabel(_ key: String) -> String? {
        if Self.nameLabels.contains(key) { return name }
        return Self.uidLabels.contains(key) ? "uid" : nil
      }
      if LabelSelector(selector)?.matches(generatedLabel) != true {
        refuse(
          selector, "must be removed, because Kubernetes generates it unless manualSelector is true"
        )
      }
    } else if let selector = LabelSelector(spec["selector"]) {
      self.selector(selector.node)
      if !selector.matches(Labels(spec["template"]["metadata"]["labels"])) {
        refuse(selector.node, "must match the labels of the template")
      }
    }
    if !isManual, spec.field("selector") == nil {
      generatedLabels(spec["template"]["metadata"]["labels"])
    }
    // `ValidateJob`: each pod has the number of its index in its name.
    if let name = object.metadata["name"], let text = name.string,
      spec["completionMode"]?.text == "Indexed", let count = completions(of: spec), count > 0,
      TextForm.label.problem("\(text)-\(count - 1)") != nil
    {
      refuse(name, "must leave room for '-\(count - 1)' in the 63 characters of a pod's host name")
    } else if let name = object.metadata["name"], let text = name.string, text.utf8.count > 63 {
      refuse(name, "must have at most 63 characters, because its pods get it as a label")
    }
  }

  private static let nameLabels = ["job-name", "batch.kubernetes.io/job-name"]
  private static let uidLabels = ["controller-uid", "batch.kubernetes.io/controller-uid"]

  /// `ValidateHasLabel` in `validateGeneratedSelector`.
  private mutating func generatedLabels(_ labels: Node?) {
    for entry in labels.entries {
      guard let text = entry.value.string, !hasCapitalPlaceholder(text) else { continue }
      if Self.uidLabels.contains(entry.key) {
        refuse(
          entry.value,
          "must be removed, because Kubernetes generates it unless manualSelector is true")
      } else if Self.nameLabels.contains(entry.key), let name = object.metadata["name"]?.string,
        name != text, TextForm.subdomain.problem(name) == nil
      {
        refuse(entry.value, "must be the name of the Job, or be left out")
      }
    }
  }

  /// `SetDefaults_Job`: without parallelism, too, one pod has to complete. The template of a
  /// CronJob gets no defaults.
  private func completions(of spec: Node) -> Int? {
    if let completions = spec.field("completions") { return completions.int }
    return spec.field("parallelism") == nil && object.kind == "Job" ? 1 : nil
  }

  /// `validateCronJobSpec`, `validateScheduleFormat`, `validateConcurrencyPolicy` and
  /// `ValidateJobTemplateSpec`.
  mutating func cronJob() {
    guard let spec = require("spec", in: object.node) else { return }
    if let schedule = require("schedule", in: spec), schedule.text?.contains("TZ") == true,
      server.minor ?? 29 >= 29
    {
      refuse(schedule, "may not have a time zone, which belongs in timeZone")
    }
    if let schedule = spec["schedule"], let text = schedule.string, text.hasPrefix("@"),
      text.last?.isWhitespace == true
    {
      refuse(schedule, "may not end with white space")
    }
    timeZone(spec)
    choose(spec["concurrencyPolicy"], ["Allow", "Forbid", "Replace"])
    for key in [
      "startingDeadlineSeconds", "successfulJobsHistoryLimit", "failedJobsHistoryLimit",
    ] {
      atLeast(0, spec[key])
    }
    guard let job = spec["jobTemplate"]["spec"], job.isMapping else {
      if let template = spec["jobTemplate"], template.isMapping {
        miss("spec", in: template)
      } else {
        miss("jobTemplate", in: spec)
      }
      return
    }
    jobSpec(job)
    if let selector = job.field("selector") {
      refuse(selector, "may not be set, because Kubernetes generates each Job's selector")
    }
    if let manual = job["manualSelector"], manual.bool == true {
      refuse(manual, "may not be true in a CronJob")
    }
  }

  /// `validateTimeZone`; another rule tells of `Local` and of an empty name.
  private mutating func timeZone(_ spec: Node) {
    guard let zone = spec.field("timeZone"), let name = zone.string else { return }
    if !name.isEmpty, name.lowercased() != "local", !TimeZones.isKnown(name) {
      refuse(zone, "must be an IANA time zone, such as Europe/Berlin")
    }
  }

  /// `validateJobSpec` and `validatePodReplacementPolicy`.
  private mutating func jobSpec(_ spec: Node) {
    for key in [
      "parallelism", "completions", "activeDeadlineSeconds", "backoffLimit",
      "ttlSecondsAfterFinished", "backoffLimitPerIndex", "maxFailedIndexes",
    ] {
      atLeast(0, spec[key])
    }
    notEmpty("completionMode", in: spec)
    choose(spec["completionMode"], ["NonIndexed", "Indexed"])
    form(.domainPath, spec["managedBy"])
    indexes(spec, isIndexed: spec["completionMode"]?.text == "Indexed")
    if let policy = spec.field("podFailurePolicy") { failurePolicy(policy, spec) }
    if let policy = spec.field("podReplacementPolicy") {
      if spec.field("podFailurePolicy") != nil {
        if policy.text != "Failed" { refuse(policy, "must be Failed with podFailurePolicy") }
      } else {
        choose(policy, ["Failed", "TerminatingOrFailed"])
      }
    }
    guard let template = spec["template"], template.isMapping else {
      miss("template", in: spec)
      return
    }
    pod(template)
    if let restart = template["spec"]["restartPolicy"], restart.text == "OnFailure",
      spec.field("podFailurePolicy") != nil
    {
      refuse(restart, "must be Never with podFailurePolicy")
    }
  }

  /// What `validateJobSpec` asks of indexes, and `validateSuccessPolicy`.
  private mutating func indexes(_ spec: Node, isIndexed: Bool) {
    let limit = spec.field("backoffLimitPerIndex")
    let failures = spec.field("maxFailedIndexes")
    if isIndexed {
      let completions = self.completions(of: spec)
      if completions == nil, spec.field("completions") == nil {
        miss("completions", in: spec, "is required when completionMode is Indexed")
      }
      if let parallel = spec["parallelism"], let count = parallel.int, count > 100_000 {
        refuse(parallel, "must be at most 100000 when completionMode is Indexed")
      }
      if let failures, let count = failures.int, let all = completions, count > all {
        refuse(failures, "must be at most completions, which is \(all)")
      }
    } else {
      for node in [limit, failures, spec.field("successPolicy")].compactMap({ $0 }) {
        refuse(node, "may only be set when completionMode is Indexed")
      }
    }
    if failures != nil, limit == nil {
      miss("backoffLimitPerIndex", in: spec, "is required with maxFailedIndexes")
    }
    guard isIndexed, let policy = spec.field("successPolicy") else { return }
    let rules = policy["rules"].items
    if rules.isEmpty { miss("rules", in: policy) }
    for rule in rules { successRule(rule, completions: completions(of: spec) ?? 0) }
  }

  /// `validateSuccessPolicyRule` and `validateIndexesFormat`.
  private mutating func successRule(_ rule: Node, completions: Int) {
    let count = rule.field("succeededCount")
    let list = rule.field("succeededIndexes")
    if count == nil, list == nil {
      refuse(rule, "must have succeededCount or succeededIndexes")
    }
    if let count, let number = count.int, number > completions {
      refuse(count, "must be at most completions, which is \(completions)")
    }
    guard let list, let text = list.string, !text.isEmpty else { return }
    var last = -1
    var total = 0
    for part in text.pieces(",", keepingEmpty: true) {
      let ends = part.pieces("-", keepingEmpty: true).map { Int($0) }
      guard ends.count <= 2, let first = ends.first ?? nil, let end = ends.last ?? nil,
        first > last, end >= first, end < completions
      else {
        refuse(list, "must be ascending numbers and ranges below completions, such as 0,2-4")
        return
      }
      last = end
      total += end - first + 1
    }
    if let count, let number = count.int, number > total, number <= completions {
      refuse(count, "must be at most the number of succeededIndexes, which is \(total)")
    }
  }

  /// `validatePodFailurePolicyRule` and `validatePodFailurePolicyRuleOnPodConditions`.
  private mutating func failurePolicy(_ policy: Node, _ spec: Node) {
    let pod = spec["template"]["spec"]
    let names = ["containers", "initContainers"].flatMap { pod[$0].items }
      .compactMap { $0["name"]?.text }
    for rule in policy["rules"].items {
      let action = require("action", in: rule)
      choose(action, ["FailJob", "FailIndex", "Ignore", "Count"])
      if let action, action.text == "FailIndex", spec.field("backoffLimitPerIndex") == nil {
        refuse(action, "may be FailIndex only with backoffLimitPerIndex")
      }
      let codes = rule.field("onExitCodes")
      let conditions = rule["onPodConditions"].items
      if (codes == nil) == conditions.isEmpty {
        refuse(rule, "must have either onExitCodes or onPodConditions")
      }
      if let codes { exitCodes(codes, names) }
      for condition in conditions {
        if let type = require("type", in: condition) { form(.qualifiedName, type) }
        choose(condition["status"], ["True", "False", "Unknown"])
      }
    }
  }

  /// `validatePodFailurePolicyRuleOnExitCodes`.
  private mutating func exitCodes(_ codes: Node, _ containers: [String]) {
    let operation = require("operator", in: codes)
    choose(operation, ["In", "NotIn"])
    if let name = codes.field("containerName"), let text = name.text, !containers.contains(text) {
      refuse(name, "must be the name of a container in the template")
    }
    let values = codes["values"].items
    if values.isEmpty { miss("values", in: codes) }
    var seen: Set<String> = []
    for value in values {
      beUnique(value, among: &seen)
      if value.int == 0, operation?.text == "In" { refuse(value, "may not be 0 with In") }
    }
    let numbers = values.compactMap(\.int)
    if let list = codes["values"], zip(numbers, numbers.dropFirst()).contains(where: { $0 > $1 }) {
      refuse(list, "must be in ascending order")
    }
  }
}
