import Kubernetes
import Text
import YAML

/// Cloud Run reads the format of Knative, but has no pods, service account tokens or security contexts
/// (cloud.google.com/run/docs/reference/yaml/v1).
enum CloudRunServices {
  /// Takes them out of the objects, and names their files.
  static func remove(from draft: inout Draft) -> [Inputs.Unrecognised] {
    let folders = (draft.objects + draft.configurations).filter {
      $0.group == "skaffold" && $0.node["deploy"]["cloudrun"] != nil
    }.map(\.folder)
    var paths: Set<String> = []
    draft.objects.removeAll { object in
      guard object.group == "serving.knative.dev",
        folders.contains(object.folder) || isAnnotated(object), !hasCredential(object)
      else { return false }
      paths.insert(object.file.path)
      return true
    }
    return paths.sorted().map { .init(path: $0, reason: Inputs.Unrecognised.cloudRun) }
  }

  private static func isAnnotated(_ object: Object) -> Bool {
    let own =
      object.annotations.pairs + Labels(object.spec["template"]["metadata"]["annotations"]).pairs
    return own.contains { $0.key.hasPrefix("run.googleapis.com/") }
  }

  /// A password in the repository has to be reported, wherever the service runs.
  private static func hasCredential(_ object: Object) -> Bool {
    object.node.descendants().contains {
      $0.node.text != nil && LiteralCredential.wasTaken(at: $0.node.location)
    }
  }
}
