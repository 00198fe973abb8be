import Flags
public import Inventory
import Text

extension Verdict {
  /// A pass, or "not assessed" if a component has a placeholder in one of the options. Unlike
  /// `Trait.reads`, it also works for components other than the subject.
  public static func passing(reading names: [String], of components: [Component]) -> Verdict {
    // In a workload, variables usually stand for the name or address of each pod.
    for component in components where component.source != .workload {
      for name in names where component[name].isSet && hasPlaceholder(component[name].value ?? "") {
        return .notAssessed(missing: .finalValues)
      }
    }
    return .passes
  }
}
