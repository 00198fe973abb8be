import Kubernetes
import Testing
import Text
import YAML

struct HostVolumeTests {
  @Test(arguments: [
    ("/", true, true), ("/./etc//", true, true), ("/var/lib", true, true),
    ("/etc/rancher", true, true), ("/var/lib/k0s", true, true), ("/system/secrets", true, true),
    ("/etc/shadow", true, false), ("/root/.aws", true, false), ("/sys/", true, false),
    ("/var/lib/kubelet/device-plugins", true, false), ("/var/lib/docker/containers", true, false),
    ("/run/k3s", false, true), ("/var/run/cri-dockerd.sock", false, true),
    ("/run/k3s/containerd", false, true), ("/var/run/system-docker.sock", false, true),
    ("/var/run/secrets/k3s", false, false), ("/run/log/containerd", false, false),
    ("/var/lib/rancher/k3s/storage", false, false), ("/etc/kubernetes-notes", false, false),
    ("/home/shop/data", false, false), ("/home/shop/.ssh/known_hosts", false, false),
    ("./etc", false, false),
  ])
  func whatAPodGets(_ path: String, _ isSensitive: Bool, _ opensNode: Bool) throws {
    let file = SourceFile(path: "a.yaml", text: "hostPath: {path: '\(path)'}")
    let host = Stream(reading: file).documents.first.flatMap { HostVolume($0) }
    #expect(host?.isSensitive == isSensitive)
    #expect(host?.opensNode == opensNode)
  }

  @Test func anEmptyPathNamesNothing() throws {
    let file = SourceFile(path: "a.yaml", text: "hostPath: {path: ''}")
    let volume = try #require(Stream(reading: file).documents.first)
    #expect(HostVolume(volume)?.path == nil)
  }
}
