import Flags
import Inventory
import Kubernetes
import Text
import YAML

extension Nodes {
  /// Judges an option of a kubelet, unless a configuration file that is not an input may set it.
  static func judge(
    _ option: String, of kubelet: Component, _ verdict: (Option) -> Verdict
  ) -> Verdict {
    let option = kubelet[option]
    if option.isUnknown || !option.isSet && kubelet.lacksConfigFile {
      return .notAssessed(missing: .configuration(of: .kubelet))
    }
    return verdict(option)
  }

  /// Where a value comes from, for options whose default without a configuration file is unsafe.
  static func reason(_ option: Option, of kubelet: Component) -> String {
    if option.isSet { return "" }
    return kubelet.options.hasConfigFile ? " by default" : ", the default without --config"
  }
}
