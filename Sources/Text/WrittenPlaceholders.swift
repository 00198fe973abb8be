extension String {
  /// To be read as YAML, `{{ name }}` of a template was changed into `${ name }}`. This undoes it.
  public var withPlaceholdersAsWritten: String {
    holds("}}") ? replacing("${ ", with: "{{ ").replacing("${.", with: "{{.") : self
  }
}
