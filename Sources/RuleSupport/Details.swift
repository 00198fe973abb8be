public import Inventory
public import Kubernetes
import Text

// The forms of `Failure.details` that several rules use.
extension [String] {
  /// `ports[].name` and `ports[].name#2` for two such fields, wherever they are in their lists.
  public var asDetails: [String] {
    var counts: [String: Int] = [:]
    return map { (text: String) -> String in
      var name = ""
      for sign in text where !sign.isNumber || !name.hasSuffix("[") { name.append(sign) }
      let count: Int = counts[name, default: 0] + 1
      counts[name] = count
      return count == 1 ? name : "\(name)#\(count)"
    }
  }
}

extension String {
  /// `?` for what cannot be a name or a key: people write the secret itself there by mistake.
  public var ifValidName: String {
    allSatisfy { $0.isLetter || $0.isNumber || $0 == "-" || $0 == "_" || $0 == "." } ? self : "?"
  }

  /// The name of a Secret, which stays the same when kustomize generates it from other data.
  /// Names have no capital letters or underscores, and a long hexadecimal number may be a token.
  public var asSecretName: String {
    let isNumber: Bool = utf8.count >= 16 && allSatisfy { $0.isHexDigit || $0 == "-" }
    return self != lowercased() || holds("_") || isNumber ? "?" : withoutGeneratedHash.ifValidName
  }
}

extension TakenCredential {
  /// Its name, without the file or component of `password of app.ini`.
  public var key: String? { name?.pieces(around: " of ").first.map { String($0) } }
}

extension [TakenCredential] {
  public var details: [String] {
    let names: [String] = map { $0.key ?? "unnamed" }
    return names.asDetails
  }
}

extension Binding {
  /// `ServiceAccount ops robot in *` for each. A dot stands for the namespace of `owner`, or for none.
  public func details(of holders: [Binding.Subject], for owner: Object) -> [String] {
    func word(_ namespace: String?) -> String {
      namespace == owner.namespace ? "." : namespace ?? "."
    }
    let scope: String = isClusterWide ? "*" : word(object.namespace)
    return holders.map { (holder: Binding.Subject) -> String in
      let home: String =
        holder.isServiceAccount ? word(holder.namespace ?? object.namespace) + " " : ""
      // The names of subjects have no wildcards.
      let name: String = holder.name.replacing("*", with: "(*)")
      return "\(holder.kind) \(home)\(name) in \(scope)"
    }
  }

  /// What it grants; `rules` is nil if the role is not in the input.
  public func details(ofRules rules: [PolicyRule]?) -> [String] {
    if roleName == "cluster-admin" { return ["role *", PolicyRule.everyDetail] }
    if let rules { return PolicyRule.details(of: rules) }
    let included: [String] =
      roleName == "admin" ? ["role edit", "role view"] : roleName == "edit" ? ["role view"] : []
    return included + ["role " + roleName]
  }
}

extension Role {
  /// Who gets the role, and where.
  public func details(ofHolders bindings: [Binding]) -> [String] {
    bindings.flatMap { $0.details(of: $0.subjects, for: object) }
  }
}

extension PolicyRule {
  fileprivate static let everyDetail = "* on * * *"

  /// `get on core secrets *`: the verb, API group, resource and name of each permission. With more than
  /// 1000, each rule is one detail, so that any change to it is new.
  public static func details(of rules: [PolicyRule]) -> [String] {
    var total = 0
    for rule in rules {
      var count = 1
      for words in rule.wordsOfDetails { count = min(count * words.count, 1001) }
      total += count
    }
    var all: [String] = []
    for rule in rules { all += rule.details(asOne: total > 1000) }
    return all
  }

  private var wordsOfDetails: [[String]] {
    let groups: [String] = resources.isEmpty ? ["URL"] : apiGroups
    let names: [String] = resourceNames.isEmpty ? ["*"] : resourceNames
    return [verbs, ["on"], groups, resources + nonResourceURLs, names]
  }

  private func details(asOne: Bool) -> [String] {
    var all: [String] = [""]
    for var words in wordsOfDetails {
      if asOne, words.count > 1 {
        let sorted: [String] = words.sorted()
        let digest: [UInt8] = SHA256.digest(Array(sorted.joined(separator: ",").utf8))
        words = ["\(sorted[0])+\(hexadecimal(digest.prefix(8)))"]
      }
      var longer: [String] = []
      for start in all {
        let before: String = start.isEmpty ? "" : start + " "
        for word in words { longer.append(before + (word.isEmpty ? "core" : word)) }
      }
      all = longer
    }
    return all
  }
}
