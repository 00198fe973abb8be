/// The forms that Kubernetes asks of names and other short texts.
///
/// apimachinery `pkg/util/validation/validation.go`, where not said otherwise.
enum TextForm {
  /// `IsDNS1123Label`: a namespace, a container, a volume.
  case label
  /// `IsDNS1123Subdomain`: most names.
  case subdomain
  /// The same in any case, as in `ValidateCSIDriverName`.
  case loweredSubdomain
  /// `IsDNS1123SubdomainWithUnderscore`, as in DNS search lists.
  case searchDomain
  /// `IsDNS1035Label`: an API version.
  case word
  /// The same in any case: the name of a kind.
  case kind
  /// `IsWildcardDNS1123Subdomain`: a host with `*.` in front.
  case wildcard
  /// `IsLabelKey` in `pkg/api/validate/content`, also called `IsQualifiedName`: the key of a label,
  /// with or without a domain in front.
  case qualifiedName
  /// `IsLabelValue` in `pkg/api/validate/content`, also called `IsValidLabelValue`.
  case labelValue
  /// `IsValidPortName`.
  case portName
  /// `IsConfigMapKey`.
  case settingKey
  /// `IsRelaxedEnvVarName`, from Kubernetes 1.32 on.
  case variable
  /// `IsEnvVarName`, before.
  case strictVariable
  /// `IsHTTPHeaderName`.
  case header
  /// `IsPathSegmentName` in `pkg/api/validate/content`.
  case segment
  /// `IsDomainPrefixedPath`: `acme.io/foo`.
  case domainPath
  /// kubernetes `pkg/apis/core/validation`, `IsValidSysctlName`.
  case sysctl

  /// What is wrong with the text, to follow "it"; nil when it has the form.
  func problem(_ text: String) -> String? {
    let bytes = Array(text.utf8)
    switch self {
    case .label: return Self.labelProblem(bytes[...], most: 63)
    case .subdomain: return Self.subdomainProblem(bytes)
    case .loweredSubdomain: return Self.subdomainProblem(Array(text.lowercased().utf8))
    case .searchDomain:
      // Each label may begin with one '_'.
      let labels = bytes.split(separator: Self.dot, omittingEmptySubsequences: false)
        .map { $0.first == Self.underscore ? $0.dropFirst() : $0 }
      return Self.subdomainProblem(
        labels.joined(separator: [Self.dot]).map { $0 == Self.underscore ? Self.dash : $0 })
    case .word:
      if let problem = Self.labelProblem(bytes[...], most: 63) { return problem }
      return Self.isLower(bytes.first) ? nil : "must begin with a lower-case letter"
    case .kind:
      return TextForm.word.problem(text.lowercased()) == nil
        ? nil : "must consist of at most 63 letters, digits and '-', and begin with a letter"
    case .wildcard:
      guard bytes.starts(with: "*.".utf8) else {
        return "must begin with '*.', followed by a domain"
      }
      return Self.subdomainProblem(Array(bytes.dropFirst(2)))
    case .qualifiedName: return Self.qualifiedProblem(bytes)
    case .labelValue: return bytes.isEmpty ? nil : Self.nameProblem(bytes[...])
    case .portName: return Self.portProblem(bytes)
    case .settingKey: return Self.keyProblem(bytes)
    case .variable:
      return bytes.allSatisfy { (0x20...0x7E).contains($0) && $0 != UInt8(ascii: "=") }
        ? nil : "must consist of printable ASCII characters other than '='"
    case .strictVariable:
      let isFirstDigit = bytes.first.map { Self.isDigit($0) } ?? false
      return isFirstDigit || !bytes.allSatisfy(Self.isNameByte)
        ? "must consist of letters, digits, '-', '_' and '.', and not begin with a digit" : nil
    case .header:
      return bytes.allSatisfy { Self.isAlphanumeric($0) || $0 == Self.dash }
        ? nil : "must consist of letters, digits and '-'"
    case .segment:
      if text == "." || text == ".." { return "may not be '\(text)'" }
      return bytes.contains { $0 == UInt8(ascii: "/") || $0 == UInt8(ascii: "%") }
        ? "may not contain '/' or '%'" : nil
    case .domainPath:
      let parts = bytes.split(separator: UInt8(ascii: "/"), maxSplits: 1)
      guard parts.count == 2, Self.subdomainProblem(Array(parts[0])) == nil else {
        return "must be a path with a domain prefix, such as acme.io/foo"
      }
      return nil
    case .sysctl:
      let segments = bytes.split(omittingEmptySubsequences: false) {
        $0 == UInt8(ascii: ".") || $0 == UInt8(ascii: "/")
      }
      let isRight = segments.allSatisfy { segment in
        Self.isLowerAlphanumeric(segment.first) && Self.isLowerAlphanumeric(segment.last)
          && segment.allSatisfy {
            Self.isLowerAlphanumeric($0) || $0 == Self.dash || $0 == Self.underscore
          }
      }
      return isRight && bytes.count <= 253 ? nil : "must be the name of a sysctl"
    }
  }
}

extension TextForm {
  private static let dash = UInt8(ascii: "-")
  private static let underscore = UInt8(ascii: "_")
  private static let dot = UInt8(ascii: ".")

  /// `IsDNS1123Label`.
  private static func labelProblem(_ bytes: ArraySlice<UInt8>, most: Int) -> String? {
    if bytes.count > most { return "must have at most \(most) characters" }
    let isRight =
      isLowerAlphanumeric(bytes.first) && isLowerAlphanumeric(bytes.last)
      && bytes.allSatisfy { isLowerAlphanumeric($0) || $0 == dash }
    return isRight
      ? nil
      : "must consist of lower-case letters, digits and '-', and begin and end with a letter or "
        + "digit"
  }

  /// `IsDNS1123Subdomain`.
  private static func subdomainProblem(_ bytes: [UInt8]) -> String? {
    if bytes.count > 253 { return "must have at most 253 characters" }
    let isRight = bytes.split(separator: dot, omittingEmptySubsequences: false)
      .allSatisfy { labelProblem($0, most: 253) == nil }
    return isRight
      ? nil
      : "must consist of lower-case letters, digits, '-' and '.', and begin and end with a letter "
        + "or digit"
  }

  /// `IsLabelKey`.
  private static func qualifiedProblem(_ bytes: [UInt8]) -> String? {
    let parts = bytes.split(separator: UInt8(ascii: "/"), omittingEmptySubsequences: false)
    guard let name = parts.last, parts.count <= 2 else { return "may have only one '/'" }
    if parts.count == 2, subdomainProblem(Array(parts[0])) != nil {
      return "must have a domain in front of the '/'"
    }
    return name.isEmpty ? "must have a name" : nameProblem(name)
  }

  /// `IsLabelValue`, and the part of `IsLabelKey` after the domain.
  private static func nameProblem(_ name: ArraySlice<UInt8>) -> String? {
    if name.count > 63 { return "must have at most 63 characters" }
    guard let first = name.first, let last = name.last, isAlphanumeric(first),
      isAlphanumeric(last), name.allSatisfy(isNameByte)
    else {
      return
        "must consist of letters, digits, '-', '_' and '.', and begin and end with a letter or "
        + "digit"
    }
    return nil
  }

  /// `IsValidPortName`: IANA service names without upper case.
  private static func portProblem(_ bytes: [UInt8]) -> String? {
    if bytes.count > 15 { return "must have at most 15 characters" }
    if !bytes.allSatisfy({ isLowerAlphanumeric($0) || $0 == dash }) {
      return "must consist of lower-case letters, digits and '-'"
    }
    if !bytes.contains(where: { isLower($0) }) { return "must have at least one letter" }
    if bytes.first == dash || bytes.last == dash { return "may not begin or end with '-'" }
    let isDoubled = zip(bytes, bytes.dropFirst()).contains { $0 == dash && $1 == dash }
    return isDoubled ? "may not have two '-' in a row" : nil
  }

  /// `IsConfigMapKey` and `hasChDirPrefix`.
  private static func keyProblem(_ bytes: [UInt8]) -> String? {
    if bytes.count > 253 { return "must have at most 253 characters" }
    if bytes.isEmpty || !bytes.allSatisfy(isNameByte) {
      return "must consist of letters, digits, '-', '_' and '.'"
    }
    if bytes == [dot] { return "may not be '.'" }
    return bytes.starts(with: [dot, dot]) ? "may not begin with '..'" : nil
  }

  private static func isLower(_ byte: UInt8?) -> Bool {
    guard let byte else { return false }
    return (UInt8(ascii: "a")...UInt8(ascii: "z")).contains(byte)
  }

  private static func isDigit(_ byte: UInt8) -> Bool { (0x30...0x39).contains(byte) }

  private static func isLowerAlphanumeric(_ byte: UInt8?) -> Bool {
    guard let byte else { return false }
    return isLower(byte) || isDigit(byte)
  }

  private static func isAlphanumeric(_ byte: UInt8) -> Bool {
    isLowerAlphanumeric(byte) || (UInt8(ascii: "A")...UInt8(ascii: "Z")).contains(byte)
  }

  private static func isNameByte(_ byte: UInt8) -> Bool {
    isAlphanumeric(byte) || byte == dash || byte == underscore || byte == dot
  }
}
