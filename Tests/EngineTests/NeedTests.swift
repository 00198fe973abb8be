import Engine
import Testing

@Suite struct NeedTests {
  @Test func secretsAreCollectedWithoutTheirValues() {
    #expect(Need.objects("Secret").command == "kready collect cluster | sh -s -- cluster/")
    #expect(Need.objects("Pod").command == "kubectl get pod -A -o yaml")
  }
}
