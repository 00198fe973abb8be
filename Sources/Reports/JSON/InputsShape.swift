import Assessment
import Inventory
import Text

extension Shape<Audit.Context> {
  /// The inputs that were read or skipped.
  static let inputs = Shape(
    nil, nil,
    [
      .optionalText("root", "the folder or file that was named, if it was one") { $0.root },
      .number("files") { $0.inputs.files },
      .number("documents") { $0.inputs.documents },
      .number("objects") { $0.inputs.objects },
      .texts("hosts") { $0.hosts },
      .objects("unreadable", .unreadable) { $0.inputs.unreadable },
      .objects("unrecognised", .unrecognised) { $0.inputs.unrecognised },
      .objects("encrypted", .unrecognised) { $0.inputs.encrypted },
      .number("excluded") { $0.inputs.excluded },
      .number("ignoredByGit") { $0.inputs.ignoredByGit },
      .texts("templates") { $0.inputs.templates.map(\.shownPath) },
      .number("fragments") { $0.inputs.fragments.count },
      .texts("notices") { $0.inputs.notices },
      .texts("kustomizations", "the kustomizations that were built, by their folder") {
        $0.inputs.deployment.builds.map(\.shownPath)
      },
      .objects("notJudged", "what the inputs deploy from elsewhere", .missing) {
        $0.inputs.deployment.missing
      },
      .texts("notBuilt", "the folders of kustomizations that nothing deploys") {
        $0.inputs.deployment.forgotten.map(\.shownPath)
      },
      .number("notDeployed", "manifests that no GitOps object leads to") {
        $0.inputs.deployment.undeployed.count
      },
      .texts("notDeployedFiles", "the paths of these manifests") {
        $0.inputs.deployment.undeployed.map(\.shownPath)
      },
      .texts("variants", "folders and files left out, since others have the same objects") {
        $0.inputs.deployment.variants.map(\.shownPath)
      },
      .textsIfAny("judgedInstead", "for each variant, what it repeats; empty if not known") {
        let notes = $0.inputs.deployment
        return notes.variants.map { variant -> String in
          guard let path = notes.judgedInstead[variant] else { return "" }
          return path.isEmpty ? "." : path.shownPath
        }
      },
      .textsIfAny("partlyJudged", "variants whose other objects are judged") {
        $0.inputs.deployment.partlyJudged.sorted().map(\.shownPath)
      },
      .textsIfAny("fleetOverlays", "variants that Fleet applies only to other clusters") {
        $0.inputs.deployment.overlaysOfFleet.map(\.shownPath)
      },
      .textsIfAny("unbuildable", "the kustomization of each build error") { context in
        context.inputs.deployment.refused.filter { !$0.isBuilt }.map(\.subject)
      },
      .flagIfSet("partialDump", "whether the input is a dump that leaves out some objects") {
        $0.inputs.isPartialDump
      },
      .flagIfSet("gitOps", "whether a GitOps tool deploys the input") {
        $0.inputs.deployment.isGitOps
      },
      .flag("onlyExamples", "whether there is nothing but examples, which were therefore audited") {
        $0.inputs.deployment.showsOnlyExamples
      },
      .number("setAside", "manifests in folders of examples and test data") {
        $0.inputs.deployment.setAside.values.reduce(0, +)
      },
      .texts("setAsideIn", "these folders, with a slash at the end, or the kinds of files") {
        $0.inputs.deployment.placesSetAside
      },
    ])
}

extension Shape<Inputs.Unreadable> {
  fileprivate static let unreadable = Shape(
    nil, nil, [.object("location", .location) { $0.location }, .text("message") { $0.message }])
}

extension Shape<Inputs.Unrecognised> {
  fileprivate static let unrecognised = Shape(
    nil, nil, [.text("file") { $0.path.shownPath }, .text("reason") { $0.reason }])
}

extension Shape<DeploymentNotes.Missing> {
  fileprivate static let missing = Shape(
    nil, nil,
    [
      .choice("kind") { $0.kind },
      .text("name") { $0.name.withoutCredentials },
      .optionalText("command") { $0.command },
      .object("location", .location) { $0.place },
    ])
}
