import Assessment
import Flags
import Rules
import Testing
import Text

@testable import kready

@Suite struct ArgumentReaderTests {
  private func read(_ line: String, for command: Command = .audit) throws -> Request {
    try ArgumentReader.read(line.split(separator: " ").map(String.init), for: command)
  }

  private func problem(_ line: String, for command: Command = .audit) -> String {
    do {
      _ = try read(line, for: command)
      return "none"
    } catch let error as UsageError {
      return error.message + (error.hint.map { " | \($0)" } ?? "")
    } catch {
      return "\(error)"
    }
  }

  @Test func flagsMayStandAnywhereAndInEveryForm() throws {
    let request = try read(
      "a --fail-on=critical b -o json -ojson=x.json --min-score 80 -qv -f c - --color never")
    #expect(request.words == ["a", "b", "-"])
    #expect(request.paths == ["c"])
    #expect(request.gate.failOn == .critical)
    #expect(request.gate.minScore == 80)
    #expect(request.targets.map(\.format) == ["json", "json"])
    #expect(request.targets.map(\.file) == [nil, "x.json"])
    #expect(request.isQuiet && request.isVerbose)
    #expect(request.color == .never)
  }

  @Test func wordsAfterTwoDashesAreNoFlags() throws {
    #expect(try read("-q -- -v --all").words == ["-v", "--all"])
  }

  @Test func anIDCanHaveABlank() throws {
    #expect(try Flag.rules("etcd tls,CIS 5.2.2") == ["etcd", "tls", "CIS 5.2.2"])
  }

  @Test func noneTurnsTheGateOff() throws {
    #expect(try read("x").gate.failOn == .high)
    #expect(try read("x --fail-on none").gate.failOn == nil)
  }

  @Test func everyFlagReadsItsValue() throws {
    let request = try read(
      "x --complete --kubernetes-version 1.34 --cluster-name eu1 --now 2026-11-20 --include etcd"
        + " --exclude tls/* --min-severity high --min-coverage 30 --all --width 90 --ascii"
        + " --evidence e.yaml --checklist production --no-color")
    #expect(request.isWhole && request.version?.minor == 34 && request.clusterName == "eu1")
    #expect(request.now?.date == "2026-11-20")
    #expect(request.selection.included == ["etcd"] && request.selection.excluded == ["tls/*"])
    #expect(request.minSeverity == .high && request.gate.minCoverage == 30)
    #expect(request.showsAll && request.width == 90 && request.isASCII)
    #expect(request.evidence == ["e.yaml"] && request.checklists == ["production"])
  }

  @Test(arguments: [
    ("--fial-on high", "unknown flag --fial-on | did you mean --fail-on?"),
    ("--zzz", "unknown flag --zzz | see kready audit --help"),
    ("-x", "unknown flag -x | see kready audit --help"),
    (
      "--fail-on hihg",
      "unknown severity hihg (critical, high, medium, low, info, none)"
        + " | did you mean high?"
    ),
    ("--min-score 101", "101 is not a number from 0 to 100"),
    (
      "--now yesterday",
      "yesterday is not a valid time | use 2026-11-20 or 2026-11-20T14:02:00Z"
    ),
    (
      "--kubernetes-version 2.0",
      "there is no Kubernetes 2.0 | the newest known is 1.37"
    ),
    ("--all=yes", "--all does not take a value"),
    ("--include", "--include needs a value (RULE)"),
    ("--write-baseline --all", "--write-baseline needs a value (FILE)"),
    ("--cluster-name -q", "--cluster-name needs a value (NAME)"),
    ("-fail-on high", "unknown flag -fail-on | did you mean --fail-on?"),
    ("-o json=r -o sarif=r", "only one report can go to r"),
    ("--exclude AVD-KSV-0017,cis-5.2.2", "none"),
    ("-f json", "-f needs an input file | did you mean -o json?"),
    ("-o json=", "-o json= has no file name"),
  ])
  func mistakesAreToldWithTheNearestRealWord(_ line: String, _ told: String) {
    #expect(problem(line) == told)
  }

  @Test func aFlagOfAnotherCommandIsSaidToBeOne() {
    #expect(
      problem("--fail-on high", for: .explain)
        == "kready explain has no flag --fail-on"
        + " | it is a flag of kready audit, kready diff, kready checklist")
  }

  @Test func flagsAreDeclaredOnce() {
    let names = Flag.all.flatMap(\.names)
    #expect(Set(names).count == names.count)
    for flag in Flag.all {
      let commands = Command.all.filter { flag.commands.contains($0.name) }
      #expect(commands.first.map(Help.page)?.contains(flag.help) == true)
    }
  }
}
