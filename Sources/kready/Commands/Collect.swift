import Collection
import Reports
import Text

extension Command {
  static let collect = Command(
    name: .collect, aliases: [], synopsis: "cluster|control-plane|node",
    summary: "Print a read-only script that collects the input for kready audit.",
    examples: [
      (
        "kready collect cluster | sh -s -- cluster/",
        "collect the objects with kubectl in the folder cluster"
      ),
      (
        "kready collect control-plane > collect.sh; sudo sh collect.sh cluster/",
        "collect the files and the etcd state of a control-plane host"
      ),
      (
        "kready collect node > collect.sh; sudo sh collect.sh cluster/",
        "collect the files of a node"
      ),
    ]
  ) { request in
    try request.checkWords(atMost: 1, hint: "give the folder to the script: | sh -s -- FOLDER")
    let names = Script.all.map(\.name)
    guard let word = request.words.first else {
      throw UsageError(
        "missing argument",
        hint: "specify cluster, control-plane or node; see kready collect --help")
    }
    guard let script = Script.all.first(where: { $0.name == word }) else {
      throw UsageError(
        "unknown script \(visible(word)) (\(names.joined(separator: ", ")))", word, among: names)
    }
    try Output.print(script.text)
    return .passed
  }
}
