extension String {
  /// To be read as YAML, `{{ name }}` of a template was changed into `${ name }}`. This undoes it.
  public var withPlaceholdersAsWritten: String {
    guard holds("}}") else { return self }
    let parts = pieces(around: "${")
    return parts.dropFirst().reduce(String(parts.first ?? "")) { text, part in
      // `${NAME}` has only one closing brace.
      text + (part.drop { $0 != "}" }.hasPrefix("}}") ? "{{" : "${") + part
    }
  }
}
