import Text
import YAML

extension Workload {
  /// Why nobody depends on how well it runs, as it reads after "because"; nil for most workloads.
  public var incidentalPurpose: String? {
    let running = template.running
    guard running.count == 1, let container = running.first else { return nil }
    if container.rests, container.ports.isEmpty, template.containers.count == 1 {
      return "its container only sleeps"
    }
    let image = container.image?.baseName ?? ""
    if Self.echoes.contains(image) { return "it only echoes requests" }
    return !isLongRunning
      && (image == "curl" || isHook && Self.commands.contains(image))
      ? "it runs a short command" : nil
  }

  /// Whether Helm or Argo CD creates it again for each release.
  public var isHook: Bool {
    ["argocd.argoproj.io/hook", "helm.sh/hook"].contains { object.annotations[$0] != nil }
  }

  /// Whether a dump shows that it has run to its end, and no schedule or event runs it again.
  public var hasFinished: Bool {
    guard kind == "Job" || kind == "Pod", object.metadata["uid"] != nil else { return false }
    let status = object.node["status"]
    let owner = object.controller
    if kind == "Job" {
      // k3s and RKE2 install each HelmChart with a Job.
      return status["completionTime"].given != nil
        && (owner == nil || owner["kind"]?.text == "HelmChart")
    }
    guard status["phase"]?.text == "Succeeded" else { return false }
    // A CronJob appends the minutes since 1970 to the name of each Job.
    let end = owner["name"]?.text?.lastPiece("-") ?? ""
    return owner == nil || owner["kind"]?.text == "Job" && !(end.count >= 8 && Int(end) != nil)
  }

  /// The images of hooks that end within seconds.
  private static let commands: Set<String> = [
    "busybox", "alpine", "kubectl", "kube-webhook-certgen", "cert-manager-startupapicheck",
  ]

  /// The images that answer each request with what it said.
  static let echoes: Set<String> = [
    "whoami", "http-https-echo", "http-echo", "echoserver", "echo-server", "httpbin", "go-httpbin",
    "hello-kubernetes",
  ]
}

extension Object {
  /// Whether it is a run of Tekton that has ended.
  public var isFinishedRun: Bool {
    group == "tekton.dev" && node["status"]["completionTime"].given != nil
  }
}
