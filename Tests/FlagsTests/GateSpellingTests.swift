import Flags
import Testing

@Suite struct GateSpellingTests {
  private func gate(_ gates: String) throws -> Bool? {
    try options("kube-apiserver --feature-gates=\(gates)", version: "1.33.0").gate("HPAScaleToZero")
  }

  @Test func aGateIsSetByItsNameOrItsStage() throws {
    #expect(try gate("HPAScaleToZero=True --feature-gates=KMSv1=true") == true)
    #expect(try gate("AllAlpha=true") == true)
    #expect(try gate("HPAScaleToZero=0,AllAlpha=true") == false)
    #expect(try gate("AllBeta=true") == nil)
  }
}
